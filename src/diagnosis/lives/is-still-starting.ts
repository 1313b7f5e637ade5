import { FIRST_LINES_AGAIN } from '../../scan/unworded-excerpt.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsOf, placesOf } from '../case.ts';

const SLOW_START_MS = 120_000;

/**
 * Whether two signs of a start in one log are steps of one slow start: the process is ready only after the second, and until
 * then says none of its first words twice, as it would if it began anew. `own`: what the node states.
 */
export function isStillStarting(own: readonly Observation[], first: Observation, next: Observation): boolean {
  const log = { observations: own.filter(({ file }) => file === first.file) };
  const [ready] = observationsOf(log, ['process-ready'], { fromMs: first.timeMs });
  if (next.file !== first.file || ready === undefined) return false;
  if (ready.timeMs < next.timeMs || ready.timeMs - first.timeMs > SLOW_START_MS) return false;
  const steps = observationsOf(log, ['process-started', FIRST_LINES_AGAIN], {
    fromMs: first.timeMs,
    toMs: ready.timeMs,
  });
  return [...groupBy(steps, ({ templateId }) => templateId).values()].every(
    (kind) => placesOf(kind).size === 1,
  );
}
