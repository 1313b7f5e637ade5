/**
 * Tells whether a count of failures in a log line is a running total. A line that reports `failed=0, 1, 2, 3,
 * 3, 3` has no new failure in its last two records, although they still look like complaints. `behavior.ts`
 * and `answer/calm-verdict.ts` use this to end the complaint at the last rise.
 */

import type { Rows } from '#common/time-order';
import type { KindLog, NodeLog, Run } from '../run/run.ts';

/** A count is a total if it never falls, and rises at least 3 times on one node: 1, 2, 5. */
const MIN_RISES = 3;

/**
 * The records of a kind up to the last rise of its total. Undefined if the count is not a total, or if the
 * last record still raises the total.
 */
export function untilLastRise(run: Run, { decidedBy, rows }: KindLog): Rows | undefined {
  if (decidedBy === undefined) return undefined;
  const counts = new Map(
    decidedBy.variants.map(({ rows: [first = 0], outcomes }) => [
      run.variant[first],
      outcomes.find(({ name, type }) => name === decidedBy.name && type === 'count'),
    ]),
  );
  const countAt = (row: number): number => {
    const { positions, text } = counts.get(run.variant[row]) ?? {};
    // A count without a slot is the same in all records of its variant.
    if (positions?.length === 0) return Number(text);
    return positions?.length === 1 ? run.table.valueAt(row, positions[0] ?? 0) : Number.NaN;
  };
  const totals = new Map<NodeLog, { value: number; rises: number }>();
  let [end, isTotal] = [0, false];
  for (const [i, row] of rows.entries()) {
    const { value: last, rises } = totals.get(run.nodeOf(row)) ?? { value: 0, rises: 0 };
    const value = countAt(row);
    if (!(value >= last)) return undefined;
    if (value === last) continue;
    totals.set(run.nodeOf(row), { value, rises: rises + 1 });
    isTotal ||= rises + 1 >= MIN_RISES;
    end = i + 1;
  }
  return isTotal && end < rows.length ? rows.subarray(0, end) : undefined;
}
