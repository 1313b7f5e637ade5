/**
 * Pages through a time window of OpenSearch documents with `search_after`. It reads from a point in time, a view of the
 * indices that does not change. Documents are sorted by their millisecond and then by a tiebreaker, a number that the
 * server gives each.
 */

import { UserError } from '#common/user-error';
import type { Missing } from '#formats/captures/entry';
import { HttpError } from '../../http.ts';
import { SliceSize } from '../../slices.ts';
import type { PointInTime, SearchHit } from './client.ts';

const FIRST_SIZE = 500;
const MAX_SIZE = 5000;
/** The size of answer that the number of documents in a batch is adjusted to. */
const BATCH_CHARS = 4 * 2 ** 20;
/** A search covers this many times the span of the batch before it. */
const HORIZON_FACTOR = 8;

export interface IndexWindow {
  timeField: string;
  sinceMs: number;
  untilMs: number;
  selector: string;
}

export interface Scanned {
  hits: SearchHit[];
  /** The documents in the whole window. */
  total: number;
  missing: Missing[];
  isLast: boolean;
}

/** A document's identity. An id is unique only within its index. */
export function keyOf({ _index, _id }: SearchHit): string {
  return `${_index}/${_id}`;
}

/**
 * Each document of a window once, ordered by its millisecond. The tiebreaker may repeat across shards, so a search
 * starts just before the last sort key, and the documents that were seen with that key are dropped.
 */
export async function* scan(view: PointInTime, window: IndexWindow): AsyncGenerator<Scanned> {
  let { sinceMs, untilMs } = window;
  let size = FIRST_SIZE;
  const sizes = new SliceSize(MAX_SIZE, 1, isTooLarge);
  let total: number | undefined;
  let after: SearchHit['sort'] | undefined;
  let seen = new Set<string>();
  for (;;) {
    const wanted = size;
    const batch = await sizes.run((allowed) => {
      size = allowed;
      return view.search({
        size,
        query: queryOf({ ...window, sinceMs, untilMs }),
        sort: [sortOf(window.timeField, 'asc'), { [view.tiebreaker]: 'asc' }],
        track_total_hits: total === undefined,
        ...(after && { search_after: [after[0], after[1] - 1] }),
      });
    }, wanted);
    total ??= batch.total?.value ?? 0;
    const hits = batch.hits.filter((hit) => !seen.has(keyOf(hit)));
    const last = batch.hits.length < size ? undefined : batch.hits.at(-1);
    const isLast = last === undefined && untilMs === window.untilMs;
    yield { hits, total, missing: batch.missing, isLast };
    if (isLast) return;
    if (last === undefined) {
      [sinceMs, untilMs, after] = [untilMs, window.untilMs, undefined];
    } else if (hits.length === 0) {
      if (size < wanted || size === MAX_SIZE)
        throw new UserError(
          'Too many shards have documents with the same timestamp to page through them. Narrow the index pattern.',
        );
      size = Math.min(size * 2, MAX_SIZE);
    } else {
      const [lastMs, lastTie] = last.sort;
      const tied = batch.hits.filter(({ sort }) => sort[0] === lastMs && sort[1] === lastTie);
      if (after?.[0] !== lastMs || after[1] !== lastTie) seen = new Set();
      for (const hit of tied) seen.add(keyOf(hit));
      after = last.sort;
      size = Math.min(Math.ceil((BATCH_CHARS * size) / batch.chars) + seen.size, MAX_SIZE);
      // Without a near end, each search would sort all that is left of the window.
      const spanMs = lastMs - (batch.hits[0]?.sort[0] ?? lastMs) + 1;
      sinceMs = Math.max(lastMs, sinceMs);
      untilMs = Math.min(sinceMs + spanMs * HORIZON_FACTOR, window.untilMs);
    }
  }
}

/** Milliseconds also for `date_nanos`, whose own values a JSON number cannot hold. */
export function sortOf(timeField: string, order: 'asc' | 'desc'): object {
  return { [timeField]: { order, numeric_type: 'date', unmapped_type: 'date' } };
}

export function queryOf({ timeField, sinceMs, untilMs, selector }: IndexWindow): object {
  const range = { range: { [timeField]: { gte: sinceMs, lt: untilMs, format: 'epoch_millis' } } };
  const lucene = { query_string: { query: selector, default_operator: 'AND' } };
  return { bool: { filter: selector.trim() === '' ? [range] : [range, lucene] } };
}

function isTooLarge(error: unknown): boolean {
  return error instanceof HttpError && /max_result_window|circuit_breaking/.test(error.body);
}
