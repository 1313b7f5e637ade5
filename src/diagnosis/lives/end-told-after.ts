import type { Observation } from '../case.ts';
import { toldEnds } from './told-ends.ts';

/**
 * When a life ended whose last record is of `lastMs`: then, or when systemd or the kernel first tell of an end after it.
 * What they write is no sign of its life, and comes behind its last word.
 */
export function endToldAfter(
  own: readonly Observation[],
  lastMs: number,
  next: Observation | undefined,
): number {
  const after = { fromMs: lastMs, toMs: next?.timeMs ?? Number.POSITIVE_INFINITY };
  return toldEnds(own, after)[0]?.timeMs ?? lastMs;
}
