import type { Absence } from '../absences/absences.ts';
import { observationsBy } from '../case.ts';
import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import { withReason } from '../with-reason.ts';
import { LAST_WORDS_MS, SAME_MS } from './why-no-start.ts';

/**
 * Starts in vain (`ends`) with the reason that their last words give. What the node also says at other times is none: many
 * programs complain of a file or a setting at every start, and go on.
 */
export function withStartReason(
  { input }: ClusterModel,
  fault: Hypothesis,
  ends: readonly Absence[],
): Hypothesis {
  const said = fault.culprits.flatMap((node) => observationsBy(input, node));
  const isLast = (timeMs: number): boolean =>
    ends.some(
      ({ fromMs, life }) => timeMs >= fromMs - LAST_WORDS_MS && timeMs <= (life?.endMs ?? fromMs) + SAME_MS,
    );
  const usual = new Set(said.filter(({ timeMs }) => !isLast(timeMs)).map(({ signal }) => signal));
  const last = said.filter(({ timeMs, signal }) => isLast(timeMs) && !usual.has(signal));
  return withReason({ catalogue: input.catalogue, observations: last }, fault, last, 'crash-loop');
}
