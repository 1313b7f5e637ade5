/** Even and fair choices among rows, for the work that is too costly to do on all. */

/** The highest level at which demands, each cut to that level, fit a total (max-min fairness). */
export function fairLevel(demands: readonly number[], total: number): number {
  let [left, waiting] = [total, demands.length];
  for (const demand of demands.toSorted((a, b) => a - b)) {
    if (demand * waiting > left) return left / waiting;
    left -= demand;
    waiting--;
  }
  return Number.POSITIVE_INFINITY;
}

const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

/** Whether an index is in a sample of one in `stride`. It is even but aperiodic, since backends may take turns. */
export function isPicked(index: number, stride: number): boolean {
  return ((index * GOLDEN_RATIO) % 1) * stride < 1;
}

/** The positions from `from` up to `to`, or `limit` of them: one from each equal part, at an aperiodic offset. */
export function evenPositions(from: number, to: number, limit: number): number[] {
  const count = Math.min(to - from, Math.ceil(limit));
  const edge = (i: number): number => from + Math.floor((i * (to - from)) / count);
  const positions: number[] = [];
  for (let i = 0; i < count; i++)
    positions.push(edge(i) + Math.floor(((i * GOLDEN_RATIO) % 1) * (edge(i + 1) - edge(i))));
  return positions;
}

/** Up to `limit` evenly spaced items. */
export function evenly<Item>(items: readonly Item[], limit: number, from = 0, to = items.length): Item[] {
  return evenPositions(from, to, limit).map((i) => items[i] as Item);
}
