import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf, placesOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import type { Span } from '../span.ts';

const LEAST_SILENCE_MS = 5_000;
const AT_ONCE_MS = 1_500;
const WAKING_MS = 500;
const SEVERAL = 2;

/**
 * Silences that end with a worker that finds at once that several pieces of work it held were taken from it: it stood still
 * with the work in its hands. One that was cut off says that it does not reach the giver. Where several workers find it at
 * one moment, it is the giver of the work that stood still.
 */
export function lostClaims(input: Case, node: Node): Span[] {
  return observationsOf(input, ['claim-lost']).flatMap((first) => {
    const fromMs = silentSince(input, first);
    if (fromMs === undefined || first.timeMs - fromMs < LEAST_SILENCE_MS) return [];
    const span = { fromMs, toMs: first.timeMs };
    const together = { fromMs: first.timeMs - AT_ONCE_MS, toMs: first.timeMs + AT_ONCE_MS };
    const lost = observationsOf(input, ['claim-lost'], together);
    const isOwn = first.observer === node && isAlone(input, node, lost, span);
    return isOwn || isGiver(input, node, lost, span) ? [span] : [];
  });
}

/** The last record before a worker woke; other things may have ended just before it finds its work taken. */
function silentSince({ activity }: Case, { observer, timeMs, previous }: Observation): number | undefined {
  const beforeMs = previous?.timeMs;
  return beforeMs !== undefined && timeMs - beforeMs < WAKING_MS
    ? activity.get(observer)?.lastBefore(timeMs - WAKING_MS)
    : beforeMs;
}

function isAlone(input: Case, node: Node, lost: readonly Observation[], { fromMs, toMs }: Span): boolean {
  const lines = placesOf(lost).size;
  const missed = observationsOf(input, UNREACHABLE, {
    observer: node,
    fromMs: fromMs - WAKING_MS,
    toMs: toMs + AT_ONCE_MS,
  });
  // Its own timers have run out meanwhile.
  const reachesAll = missed.every(
    ({ signal, subjects }) => signal === 'request-timeout' && subjects.length === 0,
  );
  return lines >= SEVERAL && reachesAll && lost.every(({ observer }) => observer === node);
}

function isGiver({ activity }: Case, node: Node, lost: readonly Observation[], span: Span): boolean {
  const told = lost.filter(({ observer, subjects }) => observer !== node && subjects.includes(node));
  const wrote = activity.get(node)?.count(span.fromMs + AT_ONCE_MS, span.toMs - AT_ONCE_MS) ?? 0;
  return wrote === 0 && distinct(told.map(({ observer }) => observer)).length >= SEVERAL;
}
