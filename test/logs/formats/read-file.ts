import type { FileReport, LogEvent, LogFile } from '../../../src/logs/event.ts';
import { findFiles } from '../../../src/logs/find-files.ts';
import { type ReadEventsOptions, readEvents } from '../../../src/logs/read-events.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';

/**
 * Writes a text to `a.log` and reads its records.
 * @param arrangement what an earlier pass would have found out about the file.
 */
export async function readFile(
  text: string,
  options: ReadEventsOptions = {},
  arrangement: Pick<LogFile, 'newestFirst'> = {},
): Promise<{ events: LogEvent[]; report: FileReport }> {
  const baseFolder = temporaryFolder({ 'a.log': text });
  const [file] = (await findFiles(['.'], { baseFolder })).files;
  if (file === undefined) throw new Error('a.log was not found');
  const events: LogEvent[] = [];
  const collect = (event: LogEvent): void => {
    events.push(event);
  };
  const report = await readEvents({ ...file, ...arrangement }, collect, options);
  return { events, report };
}
