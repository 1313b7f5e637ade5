import { isProblem } from '../../logs/is-problem.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsAbout, observationsOf } from '../case.ts';
import { CLOCKS_APART_MS } from '../clocks/clocks-apart.ts';
import { UNREACHABLE } from '../signal-groups.ts';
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
  const { node, startMs, startBy, endMs } = life;
  const settledMs = startBy === undefined ? startMs : startMs + SETTLING_MS;
  const removal = observationsOf(input, ['member-removed'], {
    observer: node,
    fromMs: Math.max(settledMs, endMs - ENDS_WITHIN_MS),
    toMs: endMs,
  }).find(({ subjects, named, level }) => subjects.length === 0 && named.includes(node) && !isProblem(level));
  if (removal === undefined) return life;
  const then = { fromMs: removal.timeMs - CLOCKS_APART_MS, toMs: removal.timeMs + CLOCKS_APART_MS };
  const agreed = observationsOf(input, ['member-removed'], then).filter(({ observer }) => observer !== node);
  // What a member told first is known by its own clock alone.
  const learntMs = (member: Node): number =>
    (agreed.find(({ observer }) => observer === member) ?? removal).timeMs;
  const sinceMs = Math.max(removal.timeMs - WELL_FOR_MS, startBy === undefined ? 0 : settledMs);
  const wasMissed = observationsAbout(input, node).some(
    ({ signal, observer, timeMs }) =>
      UNREACHABLE.includes(signal) && timeMs >= sinceMs && timeMs < learntMs(observer) - MOMENT_MS,
  );
  return wasMissed || agreed.length === 0 ? life : { ...life, ending: 'orderly', endBy: removal };
}
