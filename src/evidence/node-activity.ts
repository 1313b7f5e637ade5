import type { Activity } from '../facts/activity.ts';
import type { Node } from '../topology/node.ts';
import type { NodeActivity } from './evidence.ts';
import type { Kept } from './kept-from.ts';

/** When a node wrote, as diagnosis asks for it; none for a node without times. `startMs`: when all logs begin. */
export function activityOf(
  node: Node,
  activity: Activity,
  startMs: number,
  kept: Kept,
): [Node, NodeActivity][] {
  const { firstMs, lastMs } = activity;
  if (firstMs === undefined || lastMs === undefined || !activity.tellsTimes) return [];
  const count = (fromMs: number, toMs: number): number => Math.round(activity.countBetween(fromMs, toMs));
  const lastBefore = (ms: number): number | undefined => {
    if (ms < firstMs) return undefined;
    let low = firstMs;
    let high = Math.min(ms, lastMs);
    while (high - low > activity.binMs) {
      const middle = (low + high) / 2;
      if (activity.countBetween(middle, high) > 0) low = middle;
      else high = middle;
    }
    return high;
  };
  const firstAfter = (ms: number): number | undefined => {
    if (ms > lastMs) return undefined;
    let low = Math.max(ms, firstMs);
    let high = lastMs;
    while (high - low > activity.binMs) {
      const middle = (low + high) / 2;
      if (activity.countBetween(low, middle) > 0) high = middle;
      else low = middle;
    }
    return low;
  };
  const silentSince = (ms: number): number => lastBefore(ms) ?? Math.min(ms, startMs);
  return [[node, { firstMs, lastMs, ...kept, count, lastBefore, silentSince, firstAfter }]];
}
