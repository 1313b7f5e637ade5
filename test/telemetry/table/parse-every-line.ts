import { readLines } from '#formats/files/read-lines';
import { createFileContext, isDocument } from '#formats/logs/file-context';
import { fileHead } from '#formats/logs/parsers/probe/file-ends';
import { createRecordJoiner } from '#formats/logs/parsers/records/joiner';
import { RecordLines } from '#formats/logs/record-lines';

/** The records of a log as the parsers give them without any shortcut. The table must agree with these. */
export async function parseEveryLine(file) {
  const events = [];
  const context = createFileContext(file, file.timezone ?? 'UTC');
  if (await isDocument(file, fileHead(file), {})) context.isDocument = true;
  const joiner = createRecordJoiner(context, (event) => void events.push(event));
  const lines = new RecordLines(context, joiner.push, false, file.name);
  await readLines(file, (text, line) => void lines.push(text, line));
  lines.end();
  joiner.end();
  return events;
}
