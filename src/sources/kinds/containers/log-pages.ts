/**
 * Turns the logs of several containers into the pages of a fetch, one log after the other in the order of their keys.
 * Each page has a cursor, from which a later call can continue.
 */

import { z } from 'zod';
import { counted } from '#common/plural';
import { UserError } from '#common/user-error';
import type { FetchCursor, FetchedPage } from '../../source.ts';
import { advance, type ContainerLog, type LineBatch, positionSchema, START } from './container-log.ts';

/** The number of logs that are requested at a time. */
const CONCURRENCY = 4;

/** The cursor names a log by its key and not by its index, because containers are listed anew in every call. */
export const logCursorSchema = z.object({
  /** The key of the last log that was begun, and the position in it unless it was finished. */
  log: z.string(),
  position: positionSchema.optional(),
  /** The number of unfinished logs, which shows whether some vanish before the next call. */
  logsLeft: z.number(),
});
type LogCursor = z.infer<typeof logCursorSchema>;

export function parseCursor<Value>(cursor: FetchCursor, schema: z.ZodType<Value>): Value {
  const { data } = schema.safeParse(cursor);
  if (data === undefined)
    throw new UserError('The position of the earlier fetch cannot be read. Fetch the window again.');
  return data;
}

/**
 * Yields the pages after the cursor `from`, and copies its further members into each new cursor. Returns the last
 * cursor, or undefined if `maxRecords` ended the fetch.
 */
export async function* logPages(
  all: readonly ContainerLog[],
  { position: begun, ...from }: LogCursor,
  maxRecords: number,
): AsyncGenerator<FetchedPage, FetchCursor | undefined> {
  const logs = all
    .filter(({ origin: { key } }) => (begun ? key >= from.log : key > from.log))
    .sort((a, b) => (a.origin.key < b.origin.key ? -1 : 1))
    .map((log) => {
      const start = (log.origin.key === from.log && begun) || START;
      return { origin: log.origin, start, batches: log.read(start) };
    });
  let cursor = { ...from, logsLeft: logs.length };
  if (logs.length < from.logsLeft) {
    const what = counted(from.logsLeft - logs.length, 'container log');
    const why = 'Containers were removed or restarted before the fetch was continued.';
    yield { entries: [], cursor: { ...cursor, position: begun }, missing: [{ what, why }] };
  }
  let recordsLeft = maxRecords;
  const firsts: Promise<IteratorResult<LineBatch>>[] = [];
  for (const [index, { origin, start, batches }] of logs.entries()) {
    // The first batches of the next logs are requested ahead. An error of such a request is thrown only when its log
    // has its turn.
    for (const next of logs.slice(index + firsts.length, index + CONCURRENCY)) {
      const first = next.batches.next();
      first.catch(() => {});
      firsts.push(first);
    }
    const progress = index / logs.length;
    let position = start;
    for (let batch = await firsts.shift(); batch && !batch.done; batch = await batches.next()) {
      const { lines, missing, warnings } = batch.value;
      const taken = lines.slice(0, recordsLeft);
      recordsLeft -= taken.length;
      position = advance(position, taken);
      const text = taken.join('\n');
      const entries = taken.length === 0 ? [] : [{ file: origin.file, text, records: taken.length }];
      yield { entries, cursor: { ...cursor, log: origin.key, position }, missing, warnings, progress };
      if (taken.length < lines.length) return undefined;
    }
    cursor = { ...cursor, log: origin.key, logsLeft: cursor.logsLeft - 1 };
    yield { entries: [], cursor, progress };
  }
  return cursor;
}
