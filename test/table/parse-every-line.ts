import { readLines } from '../../src/input/files/read-lines.ts';
import { createFileContext, isDocument } from '../../src/logs/file-context.ts';
import { fileHead } from '../../src/logs/formats/probe/file-ends.ts';
import { createRecordJoiner } from '../../src/logs/formats/records/joiner.ts';
import { RecordLines } from '../../src/logs/record-lines.ts';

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
