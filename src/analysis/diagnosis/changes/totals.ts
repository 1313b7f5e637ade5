/** Tells a running total of failures from a count of each record's own. */

import type { Rows } from '#common/time-order';
import type { KindLog, NodeLog, Run } from '../run/run.ts';

/** A count that only ever rises, and does so this often on one node, is a total. */
const MIN_RISES = 3;

/** The records up to the last rise of a total. Later ones only repeat it. Undefined if the count is no total. */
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
