import { isProblem } from '../../logs/is-problem.ts';
import { FIRST_LINES_AGAIN } from '../../scan/unworded-excerpt.ts';
import { STARTS } from '../../signals/starts.ts';
import { groupBy } from '../../statistics/group-by.ts';
import type { Observation } from '../case.ts';

/** Lines so close together are of one moment. */
const MOMENT_MS = 2_000;
/** A start or two may fail before their banner. */
const FAILED_EARLY = 2;

/**
 * The templates that a log begins with and that are its everyday work: it does not open with a start, and they come again more
 * often than the banners of its node. Just before a banner they would pass for the beginning of that start, and hide the goodbye.
 * `lines`: a node's banners, and first lines come again; `opening`: the words of a start that its logs begin with.
 */
export function routineKinds(lines: readonly Observation[], opening: readonly Observation[]): number[] {
  const restarts = lines.filter((seen) => STARTS.includes(seen.signal) && !opening.includes(seen));
  const [first] = restarts;
  if (first === undefined) return [];
  // The lines of starts in vain are many too, but end with the one that succeeds.
  const isRoutine = (all: readonly Observation[]): boolean =>
    slotsOf(all) > momentsOf(restarts) + FAILED_EARLY &&
    slotsOf(all.filter(({ timeMs }) => timeMs > first.timeMs + MOMENT_MS)) > 1;
  const again = lines.filter(
    ({ signal, file, level }) =>
      signal === FIRST_LINES_AGAIN && !isProblem(level) && !opening.some((start) => start.file === file),
  );
  const kinds = [...groupBy(again, ({ templateId }) => templateId)];
  return kinds.flatMap(([kind, all]) => (isRoutine(all) ? kind : []));
}

/** Steady talk has no gaps that would part it into moments. */
function slotsOf(lines: readonly Observation[]): number {
  return new Set(lines.map(({ timeMs }) => Math.floor(timeMs / MOMENT_MS))).size;
}

function momentsOf(lines: readonly Observation[]): number {
  return lines.filter(({ timeMs }, i) => timeMs - (lines[i - 1]?.timeMs ?? 0) > MOMENT_MS).length;
}
