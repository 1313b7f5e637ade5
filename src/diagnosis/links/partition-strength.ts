import { isProblem } from '../../logs/is-problem.ts';
import type { Node } from '../../nodes/node-directory.ts';
import type { Observation } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import { WAITED } from '../signal-groups.ts';
import type { Edge } from './reachability.ts';

/** One that loses so many others at once, which nobody else misses, has lost itself. */
const LOST_ALL = 3;

/** What is said of one who does not answer, unlike one who refuses. */
const LOST = [
  'connection-timeout',
  'peer-unreachable',
  'request-timeout',
  'no-route',
  'partition-detected',
  'member-suspected',
  'member-removed',
];

/**
 * Evidence for a partition against a crash, an overload or a bad client, 0..1. `own`: what those who are `cut` off say of
 * being alone; `named`: records that call it a partition.
 */
export function partitionStrength(
  edges: readonly Edge[],
  cut: readonly Node[],
  own: readonly Observation[],
  named: readonly Observation[],
  flapping: boolean,
): number {
  const share = (signals: readonly string[]): number =>
    edges.filter((edge) => signals.includes(edge.seen.signal)).length / edges.length;
  // A node that finds no route says so of itself, whomever it meant.
  const ownNoRoute = own.some((seen) => seen.signal === 'no-route');
  const noRoute = ownNoRoute || share(['no-route']) > 0;
  const outward = ownNoRoute || (edges.some((edge) => cut.includes(edge.observer)) && !isOneSlowCall(edges));
  const witnesses = distinct(edges.map((edge) => edge.observer)).length;
  // Of two that lost each other, both tell of it.
  const inward =
    (cut.length === 2 && witnesses === 2) ||
    edges.some((edge) => cut.includes(edge.subject) && !cut.includes(edge.observer));
  // Both ends tell of a connection that broke, and the one that was cut off of what it could not do without it.
  const isFelt = outward && inward && own.some(({ level }) => isProblem(level));
  let strength = 0.35;
  if (noRoute) strength += 0.25;
  if (outward && inward) strength += 0.15;
  if (witnesses > 1) strength += 0.1;
  if (own.length > 0) strength += 0.05;
  const removed = share(['member-removed']) > 0;
  if (named.length > 0 || removed) strength += 0.2;
  if (flapping) strength += 0.1;
  if (share(LOST) > 0.5) strength += 0.1;
  const alone = witnesses === 1 && outward && distinct(edges.map((edge) => edge.subject)).length >= LOST_ALL;
  if (alone) strength += 0.25;
  else if (share(['connection-refused']) > 0.3) strength -= refuseEachOther(edges) ? 0 : 0.3;
  else if (share(['connection-reset']) > 0.7 && !isFelt && edges[0]?.seen.signal !== 'connection-timeout')
    strength -= 0.25;
  if (edges.length < 3 && named.length === 0 && !removed && !ownNoRoute)
    strength -= isFelt || edges.some(({ seen }) => isProblem(seen.level)) ? 0.1 : 0.2;
  // Who tells each return of a node watches it: those requests are its probes.
  if (!flapping && edges.every((edge) => edge.seen.signal === 'request-timeout')) strength -= 0.25;
  return Math.max(0.05, Math.min(0.96, strength));
}

const SAME_TIME_MS = 2_000;
const TIME_AND_AGAIN = 3;

/** Whether all there is, is a caller that gives up waiting and a server that then finds it gone: its hanging up came through. */
function isOneSlowCall([first, ...later]: readonly Edge[]): boolean {
  return (
    first !== undefined &&
    WAITED.includes(first.seen.signal) &&
    first.observer.cluster !== first.subject.cluster &&
    later.length > 0 &&
    later.every(
      ({ seen, observer, timeMs }) =>
        seen.signal === 'connection-reset' &&
        observer === first.subject &&
        timeMs - first.timeMs <= SAME_TIME_MS,
    )
  );
}

/** Whether two find nothing listening at each other at the same times: both run, and a firewall answers for them. */
function refuseEachOther(edges: readonly Edge[]): boolean {
  const all = edges.filter(({ seen }) => seen.signal === 'connection-refused');
  // The thousands of refusals by a dead node need not be compared with each other.
  const callers = new Set(all.map(({ observer }) => observer));
  const refusals = all.filter(({ subject }) => callers.has(subject));
  const isReturned = (one: Edge): boolean =>
    refusals.some(
      ({ observer, subject, timeMs }) =>
        observer === one.subject && subject === one.observer && Math.abs(timeMs - one.timeMs) <= SAME_TIME_MS,
    );
  return refusals.filter(isReturned).length >= 2 * TIME_AND_AGAIN;
}
