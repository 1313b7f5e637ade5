import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsAbout, observationsOf } from '../case.ts';

/** So long a member that has just joined for the first time may leave others without an answer. */
const SETTLES_MS = 12_000;
/** One that has been let in listens, and has what it lacked, so soon. */
const LISTENS_MS = 1_000;
const UNANSWERED = new Set(['peer-unreachable', 'connection-timeout', 'request-timeout']);
const NOT_YET = new Set([...UNANSWERED, 'connection-refused', 'replication-broken', 'replication-lag']);

/**
 * Without what members say of one that does not answer because it has only just joined: their lists did not hold it at
 * first, and then held it for the first time. One that comes back after a loss is no newcomer.
 */
export function forgiveNewcomers(input: Case): Case {
  const joined = firstListed(input);
  const arrivals = firstJoins(input);
  if (joined.size === 0 && arrivals.size === 0) return input;
  const isNewcomer = (observer: Node, subject: Node, timeMs: number): boolean => {
    const joinedMs = joined.get(observer)?.get(subject);
    return joinedMs !== undefined && timeMs >= joinedMs && timeMs - joinedMs <= SETTLES_MS;
  };
  const isArriving = (subject: Node, timeMs: number): boolean =>
    Math.abs(timeMs - (arrivals.get(subject) ?? Number.POSITIVE_INFINITY)) <= LISTENS_MS;
  const isForgiven = ({ signal, observer, subjects, timeMs }: Observation): boolean =>
    subjects.length > 0 &&
    subjects.every(
      (subject) =>
        (UNANSWERED.has(signal) && isNewcomer(observer, subject, timeMs)) ||
        (NOT_YET.has(signal) && isArriving(subject, timeMs)),
    );
  const observations = input.observations.filter((seen) => !isForgiven(seen));
  return { ...input, observations };
}

/** When nodes say that they have joined, of which nobody had spoken ill since they were up. */
function firstJoins(input: Case): Map<Node, number> {
  const joins = new Map<Node, number>();
  for (const { observer, timeMs, untimed } of observationsOf(input, ['member-joined'])) {
    if (untimed || joins.has(observer)) continue;
    const upMs = (input.activity.get(observer)?.firstMs ?? 0) + SETTLES_MS;
    const wasMissed = observationsAbout(input, observer).some(
      (seen) => seen.tone === 'bad' && seen.timeMs > upMs && seen.timeMs < timeMs - LISTENS_MS,
    );
    joins.set(observer, wasMissed ? Number.POSITIVE_INFINITY : timeMs);
  }
  return joins;
}

/** When each member's lists first held each other one; those of its first list were there before, as far as it tells. */
function firstListed(input: Case): Map<Node, Map<Node, number>> {
  const joined = new Map<Node, Map<Node, number>>();
  for (const { observer, named, timeMs } of observationsOf(input, ['members-listed'])) {
    const known = joined.get(observer);
    const first = known ?? new Map<Node, number>();
    for (const node of named)
      if (!first.has(node)) first.set(node, known ? timeMs : Number.NEGATIVE_INFINITY);
    joined.set(observer, first);
  }
  return joined;
}
