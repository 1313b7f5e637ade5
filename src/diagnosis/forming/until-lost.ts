import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { isBetween } from '../links/link-testimony.ts';
import type { Life } from '../lives/lives.ts';
import { MET } from '../signal-groups.ts';
import type { Span } from '../span.ts';

/** Who has met another so long before has waited for it in vain, and is not telling of a try from before. */
const WAITED_MS = 2_000;

/**
 * The time that a node is given to settle after a start, ended where it and a fellow that it had met both time out on each
 * other. A start explains refusals and closed connections, not a link that stood and went dead.
 */
export function untilLost(
  input: Case,
  lives: ReadonlyMap<Node, readonly Life[]>,
  node: Node,
  excuse: Span,
): Span {
  const startMs = lives.get(node)?.findLast((life) => life.startMs <= excuse.toMs)?.startMs;
  if (startMs === undefined || startMs < excuse.fromMs) return excuse;
  const timeouts = observationsOf(input, ['connection-timeout'], { fromMs: startMs, toMs: excuse.toMs });
  const isMutual = ({ observer, subjects: [subject], timeMs }: Observation): boolean => {
    if (subject === undefined || (observer !== node && subject !== node)) return false;
    const sinceMs = Math.max(...[observer, subject].map((end) => startBefore(lives.get(end), timeMs)));
    return (
      timeouts.some((other) => other.observer === subject && other.subjects[0] === observer) &&
      observationsOf(input, MET, { fromMs: sinceMs, toMs: timeMs - WAITED_MS }).some((met) =>
        isBetween(met, observer, subject),
      )
    );
  };
  const lost = timeouts.find(isMutual);
  return lost ? { ...excuse, toMs: lost.timeMs - 1 } : excuse;
}

function startBefore(lives: readonly Life[] = [], timeMs: number): number {
  return lives.findLast(({ startMs }) => startMs <= timeMs)?.startMs ?? Number.NEGATIVE_INFINITY;
}
