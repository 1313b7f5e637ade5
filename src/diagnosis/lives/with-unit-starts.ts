import { byTime, isAfter, type Observation, observationsOf } from '../case.ts';
import { toldEnds } from './told-ends.ts';

/** A process writes its banner so soon after systemd has started it. */
const BANNER_MS = 40_000;
/** What systemd says so close to the server's first record is of its first start. */
const SAME_MS = 1_000;

/**
 * The starts of a node with those that systemd alone tells of: it starts the server's unit after an end, and the server has
 * no words for that. `own`: what the node states; `firstMs`: when the server first wrote.
 */
export function withUnitStarts(
  own: readonly Observation[],
  firstMs: number,
  starts: readonly Observation[],
): Observation[] {
  const since = { fromMs: firstMs + SAME_MS };
  const told = observationsOf({ observations: own }, ['unit-started'], since);
  if (told.length === 0) return [...starts];
  const boots = observationsOf({ observations: own }, ['machine-booted'], since);
  const ends = [...toldEnds(own, since), ...boots].sort(byTime);
  const untold = told.filter((start, i) => {
    const end = ends.findLast((seen) => isAfter(start, seen));
    const before = told[i - 1];
    if (end === undefined || (before !== undefined && isAfter(before, end))) return false;
    const toMs = Math.min(
      start.timeMs + BANNER_MS,
      ends.find((seen) => isAfter(seen, start))?.timeMs ?? Number.POSITIVE_INFINITY,
    );
    return !starts.some((seen) => isAfter(seen, end) && seen.timeMs <= toMs);
  });
  return [...starts, ...untold].sort(byTime);
}

/**
 * The starts of a node, each from when systemd started its unit, where that has written since and its first banner comes only
 * then: a supervisor (Patroni) waits for its store before it starts the server, and nothing has ended in between.
 */
export function sinceUnitStarts(own: readonly Observation[], starts: readonly Observation[]): Observation[] {
  const told = observationsOf({ observations: own }, ['unit-started']);
  if (told.length === 0) return [...starts];
  const ends = [...toldEnds(own, {}), ...observationsOf({ observations: own }, ['machine-booted'])].sort(
    byTime,
  );
  return starts.map((start, i) => {
    const end = ends.findLast((seen) => isAfter(start, seen));
    const unit = told.find((seen) => end === undefined || isAfter(seen, end));
    const before = starts[i - 1];
    const isFirstSince = before === undefined || (end !== undefined && isAfter(end, before));
    if (unit === undefined || !isFirstSince || start.timeMs - unit.timeMs > BANNER_MS) return start;
    return (start.previous?.timeMs ?? 0) >= unit.timeMs + SAME_MS ? unit : start;
  });
}
