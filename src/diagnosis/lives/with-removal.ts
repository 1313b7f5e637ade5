import { isProblem } from '../../logs/is-problem.ts';
import { type Case, observationsAbout, observationsOf } from '../case.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import type { Life } from './lives.ts';

const MOMENT_MS = 200;
const AGREED_MS = 2_000;
const WELL_FOR_MS = 30_000;
const SETTLING_MS = 12_000;
const ENDS_WITHIN_MS = 10_000;

/**
 * A life as one that ended in order, where its member was taken out of the cluster on purpose: nobody had missed it, it
 * learns of its removal as the others do and before any connection breaks, and it ends there.
 */
export function withRemoval(input: Case, life: Life): Life {
  const { node, startMs, startBy, endMs } = life;
  const settledMs = startBy === undefined ? startMs : startMs + SETTLING_MS;
  const removal = observationsOf(input, ['member-removed'], {
    observer: node,
    fromMs: Math.max(settledMs, endMs - ENDS_WITHIN_MS),
    toMs: endMs,
  }).find(({ subjects, named, level }) => subjects.length === 0 && named.includes(node) && !isProblem(level));
  if (removal === undefined) return life;
  const then = { fromMs: removal.timeMs - AGREED_MS, toMs: removal.timeMs + AGREED_MS };
  const isAgreed = observationsOf(input, ['member-removed'], then).some(({ observer }) => observer !== node);
  const sinceMs = Math.max(removal.timeMs - WELL_FOR_MS, startBy === undefined ? 0 : settledMs);
  const wasMissed = observationsAbout(input, node).some(
    ({ signal, timeMs }) =>
      UNREACHABLE.includes(signal) && timeMs >= sinceMs && timeMs < removal.timeMs - MOMENT_MS,
  );
  return wasMissed || !isAgreed ? life : { ...life, ending: 'orderly', endBy: removal };
}
