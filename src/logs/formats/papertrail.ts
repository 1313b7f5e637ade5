import { unwrap } from './envelopes/unwrap.ts';
import { type FormatContext, type ReadResult } from './format.ts';
import { MAX_PREFIX } from './grep.ts';
import { levelOfWord } from './text/levels.ts';

/** Papertrail's archives: id, times, source, severity and program, parted by tabs, before the text. */
const COLUMNS =
  /^\d{5,24}\t(\d{4}-\d\d-\d\dT[^\t]{8,24})\t[^\t]{1,40}\t\d{1,20}\t([^\t]{1,120})\t[\d.:a-f]{0,40}\t\w{0,20}\t(\w{0,20})\t([^\t]{0,120})\t/;

/** Reads a line of an archive of Papertrail's. */
export function readPapertrail(text: string, context: FormatContext): ReadResult {
  const match = COLUMNS.exec(text.slice(0, 2 * MAX_PREFIX));
  if (!match || !context.time.readAt(match[1] ?? '', 0)) return undefined;
  const parts = {
    timeMs: context.time.ms,
    node: match[2],
    level: levelOfWord(match[3] ?? ''),
    component: match[4],
  };
  return unwrap(text.slice(match[0].length), 'papertrail', parts, context);
}
