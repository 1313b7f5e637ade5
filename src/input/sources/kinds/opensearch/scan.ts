/** Pages through a window of a point in time with `search_after`. */

import { UserError } from '../../../../common/user-error.ts';
import { HttpError, ResponseTooLarge } from '../../http.ts';
import type { Batch, Hit, PointInTime } from './client.ts';

const FIRST_SIZE = 500;
const MAX_SIZE = 5000;
const BATCH_CHARS = 4 * 2 ** 20;
/** A search covers this many times the span of the batch before it. */
const HORIZON_FACTOR = 8;

export interface Window {
  timeField: string;
  sinceMs: number;
  untilMs: number;
  selector: string;
}

export interface Scanned {
  hits: Hit[];
  /** The documents in the whole window. */
  total: number;
  isLast: boolean;
}

/** A document's identity. An id is unique only within its index. */
export function keyOf({ _index, _id }: Hit): string {
  return `${_index}/${_id}`;
}

/**
 * Each document of a window once, ordered by its millisecond. The tiebreaker may repeat across shards, so a search
 * starts just before the last sort key, and the documents that were seen with that key are dropped.
 */
export async function* scan(view: PointInTime, window: Window): AsyncGenerator<Scanned> {
  let { sinceMs, untilMs } = window;
  let size = FIRST_SIZE;
  let maxSize = MAX_SIZE;
  let total: number | undefined;
  let after: Hit['sort'] | undefined;
  let seen = new Set<string>();
  for (;;) {
    let batch: Batch;
    try {
      batch = await view.search({
        size,
        query: queryOf({ ...window, sinceMs, untilMs }),
        sort: [
          // Milliseconds also for `date_nanos`, whose own values a JSON number cannot hold.
          { [window.timeField]: { order: 'asc', numeric_type: 'date', unmapped_type: 'date' } },
          { [view.tiebreaker]: 'asc' },
        ],
        track_total_hits: total === undefined,
        ...(after && { search_after: [after[0], after[1] - 1] }),
      });
    } catch (error) {
      if (size === 1 || !isTooLarge(error)) throw error;
      size = Math.ceil(size / 4);
      maxSize = size;
      continue;
    }
    total ??= batch.total ?? 0;
    const hits = batch.hits.filter((hit) => !seen.has(keyOf(hit)));
    const last = batch.hits.length < size ? undefined : batch.hits.at(-1);
    const isLast = last === undefined && untilMs === window.untilMs;
    yield { hits, total, isLast };
    if (isLast) return;
    if (last === undefined) {
      [sinceMs, untilMs, after] = [untilMs, window.untilMs, undefined];
    } else if (hits.length === 0) {
      if (size >= maxSize)
        throw new UserError(
          'More shards than a page has documents tie at one time. Narrow the index pattern.',
        );
      size = Math.min(size * 2, maxSize);
    } else {
      const [lastMs, lastTie] = last.sort;
      const tied = batch.hits.filter(({ sort }) => sort[0] === lastMs && sort[1] === lastTie);
      if (after?.[0] !== lastMs || after[1] !== lastTie) seen = new Set();
      for (const hit of tied) seen.add(keyOf(hit));
      after = last.sort;
      size = Math.min(Math.ceil((BATCH_CHARS * size) / batch.chars) + seen.size, maxSize);
      // Without a near end, each search would sort all that is left of the window.
      const spanMs = lastMs - (batch.hits[0]?.sort[0] ?? lastMs) + 1;
      sinceMs = Math.max(lastMs, sinceMs);
      untilMs = Math.min(sinceMs + spanMs * HORIZON_FACTOR, window.untilMs);
    }
  }
}

function queryOf({ timeField, sinceMs, untilMs, selector }: Window): object {
  const range = { range: { [timeField]: { gte: sinceMs, lt: untilMs, format: 'epoch_millis' } } };
  const lucene = { query_string: { query: selector, default_operator: 'AND' } };
  return { bool: { filter: selector.trim() === '' ? [range] : [range, lucene] } };
}

function isTooLarge(error: unknown): boolean {
  return (
    error instanceof ResponseTooLarge ||
    (error instanceof HttpError && error.body.includes('max_result_window'))
  );
}
