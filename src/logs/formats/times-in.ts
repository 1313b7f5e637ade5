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
  for (const line of lines) joiner.push(margin === undefined ? line : line.replace(margin, ''), 0);
  joiner.end();
  return times;
}
