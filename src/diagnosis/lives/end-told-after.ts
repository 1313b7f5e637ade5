import { isOverseer } from '../../scan/programs.ts';
import { type Observation, observationsOf } from '../case.ts';

const ENDS = ['panic', 'oom-killed', 'process-killed', 'process-stopping'];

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
  const told = observationsOf({ observations: own }, ENDS, after).find(({ program }) => isOverseer(program));
  return told?.timeMs ?? lastMs;
}
