import { isUtf8 } from 'node:buffer';
import type { FormatContext } from './format.ts';
import { createRecordJoiner } from './join-records.ts';

/**
 * The times of the records in some lines that are looked at before a log is read, UTC ms. Of the context only its parser
 * of times learns from them.
 */
export function timesIn(lines: readonly string[], context: FormatContext): number[] {
  const { margin } = context;
  const times: number[] = [];
  const joiner = createRecordJoiner({ ...context }, ({ timeMs }) => {
    if (timeMs !== undefined) times.push(timeMs);
  });
  for (const line of lines.map(decoded))
    joiner.push(margin === undefined ? line : line.replace(margin, ''), 0);
  joiner.end();
  return times;
}

/** The ends of a file come one character per byte, but month names and the space before `PM` need not be ASCII. */
function decoded(line: string): string {
  if (!/[\xc2-\xf4][\x80-\xbf]/.test(line) || /[\u0100-\uffff]/.test(line)) return line;
  const bytes = Buffer.from(line, 'latin1');
  return isUtf8(bytes) ? bytes.toString('utf8') : line;
}
