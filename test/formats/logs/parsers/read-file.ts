import type { FileReport, LogEvent } from '#formats/logs/event';
import { findFiles } from '#formats/logs/find-files';
import { temporaryFolder } from '../../files/temporary-folder.ts';
import { readRecords } from '../read-records.ts';

/** Writes a text to `a.log` and reads its records. */
export async function readFile(
  text: string,
  options = {},
): Promise<{ events: LogEvent[]; report: FileReport }> {
  const baseFolder = temporaryFolder({ 'a.log': text });
  const [file] = (await findFiles(['.'], { baseFolder })).files;
  if (file === undefined) throw new Error('a.log was not found');
  const events: LogEvent[] = [];
  const collect = (event: LogEvent): void => {
    events.push(event);
  };
  const report = await readRecords(file, collect, options);
  return { events, report };
}
