import { isProblem } from '../../logs/is-problem.ts';
import { UNREACHABLE } from '../absences/absences.ts';
import { type Case, observationsAbout, observationsOf } from '../case.ts';
import type { Life } from './lives.ts';

const MOMENT_MS = 200;
const WELL_FOR_MS = 30_000;
const SETTLING_MS = 12_000;
const ENDS_WITHIN_MS = 10_000;

/**
 * A life as one that ended in order, where its member was taken out of the cluster on purpose: nobody had missed it, it
 * learns of its removal as the others do and before any connection breaks, and it ends there.
 */
export function withRemoval(input: Case, life: Life): Life {
  const { node, startMs, endMs } = life;
  const removal = observationsOf(input, ['member-removed'], {
    observer: node,
    fromMs: Math.max(startMs + SETTLING_MS, endMs - ENDS_WITHIN_MS),
    toMs: endMs,
  }).find(({ subjects, named, level }) => subjects.length === 0 && named.includes(node) && !isProblem(level));
  if (removal === undefined) return life;
  const sinceMs = Math.max(removal.timeMs - WELL_FOR_MS, startMs + SETTLING_MS);
  const wasMissed = observationsAbout(input, node).some(
    ({ signal, timeMs }) =>
      UNREACHABLE.includes(signal) && timeMs >= sinceMs && timeMs < removal.timeMs - MOMENT_MS,
  );
  return wasMissed ? life : { ...life, ending: 'orderly', endBy: removal };
}
