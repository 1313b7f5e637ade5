import { FIRST_LINES_AGAIN } from '../../scan/unworded-excerpt.ts';
import { type Observation, observationsOf } from '../case.ts';
import { GAP_MS } from './first-lines-again.ts';

/** A supervisor tries again within this time. */
const AGAIN_MS = 60_000;

/**
 * Starts in vain before the starts that are known: the line with which such a start begins comes several times before it,
 * each after a pause, while others complain of the node, and at no other time.
 */
export function earlierTries(
  own: readonly Observation[],
  starts: readonly Observation[],
  complaints: readonly Observation[],
): Observation[] {
  const again = observationsOf({ observations: own }, [FIRST_LINES_AGAIN]);
  return starts.flatMap((start) => {
    const tries = again.filter(
      ({ templateId, timeMs }) =>
        templateId === start.templateId && !starts.some((known) => known.timeMs === timeMs),
    );
    const isSeries = tries.every(({ timeMs, previous }, i) => {
      const stepMs = (tries[i + 1] ?? start).timeMs - timeMs;
      return stepMs > 0 && stepMs <= AGAIN_MS && timeMs - (previous?.timeMs ?? timeMs) >= GAP_MS;
    });
    const fromMs = tries[0]?.timeMs ?? 0;
    const isNext = !starts.some(({ timeMs }) => timeMs > fromMs && timeMs < start.timeMs);
    const isMissed = complaints.some(
      ({ timeMs }) => timeMs >= fromMs && timeMs < (tries.at(-1)?.timeMs ?? 0),
    );
    return isSeries && isNext && isMissed ? tries : [];
  });
}
