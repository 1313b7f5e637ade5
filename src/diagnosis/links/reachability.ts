import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsOf, placeOf, placesOf, recordOf } from '../case.ts';
import { joinPaced, sayingOf } from '../join-paced.ts';
import { quotesServerError } from '../server-error.ts';
import { GIVEN_UP, UNREACHABLE } from '../signal-groups.ts';
import { splitAtCalm } from '../split-at-calm.ts';

/** One testimony that a node could not be reached. */
export interface Edge {
  observer: Node;
  subject: Node;
  timeMs: number;
  seen: Observation;
}

/** A time of trouble between nodes: all unexplained testimonies that lie close together. */
export interface Outage {
  startMs: number;
  endMs: number;
  edges: Edge[];
}

const CALM_MS = 25_000;

/** Testimonies of lost reachability that nothing else explains, in order of time. */
export function edgesOf(
  input: Case,
  isExplained: (node: Node, timeMs: number) => boolean,
  isHandover: (a: Node, b: Node, timeMs: number) => boolean,
): Edge[] {
  const answers = observationsOf(input, ['upstream-failed', 'overload']).filter(quotesServerError);
  const answered = placesOf(answers);
  const leavers = observationsOf(input, ['member-left']).filter(({ subjects }) => subjects.length === 0);
  const edges: Edge[] = [];
  for (const seen of observationsOf(input, [...UNREACHABLE, 'partition-detected'])) {
    if (isOffTheLine(input, seen)) continue;
    // A callee that answers with an error is reachable; the words about lost connections are its own.
    if (isExplained(seen.observer, seen.timeMs) || answered.has(placeOf(seen))) continue;
    for (const subject of seen.subjects.slice(0, 3)) {
      if (isExplained(subject, seen.timeMs)) continue;
      // No link lies between the servers of one machine.
      if (subject.colocated?.servers.includes(seen.observer)) continue;
      if (isReadySoon(input, seen, subject) || hasLeft(leavers, seen, subject)) continue;
      if (isOfStoppedClient(input, seen, subject)) continue;
      if (isBetween(input, ['process-stopping'], seen, subject, STOPPED_NEAR_MS)) continue;
      if (isAnswering(answers, seen, subject) || isRefusedLogin(input, seen, subject)) continue;
      if (CLOSED.has(seen.signal) && isHandover(seen.observer, subject, seen.timeMs)) continue;
      if (CLOSED.has(seen.signal) && isDropped(input, seen, subject)) continue;
      if (CLOSED.has(seen.signal) && followsPlannedWork(input, seen, subject)) continue;
      if (seen.signal === 'connection-reset' && isShedding(input, subject, seen.timeMs)) continue;
      edges.push({ observer: seen.observer, subject, timeMs: seen.timeMs, seen });
    }
  }
  return oneARecord(edges);
}

/** Whether it has no place on the time line: its node bears no times while others do (notes, a document beside the logs). */
function isOffTheLine({ activity }: Case, { untimed, observer }: Observation): boolean {
  return untimed && activity.size > 0 && !activity.has(observer);
}

/** The most telling first: one record may state several. */
const TELLING = [
  'no-route',
  'connection-refused',
  'connection-timeout',
  'partition-detected',
  'member-removed',
  'member-suspected',
  'connection-reset',
  'peer-unreachable',
  'request-timeout',
];

/** A record is one testimony about a node, whatever its words and however many lines of a stack trace repeat them. */
function oneARecord(edges: readonly Edge[]): Edge[] {
  const best = new Map<string, Edge>();
  const traces = new Set(edges.flatMap(({ seen }) => (seen.head === undefined ? [] : [recordOf(seen)])));
  for (const edge of edges) {
    const { seen, subject } = edge;
    const record = traces.has(recordOf(seen)) ? recordOf(seen) : placeOf(seen);
    const key = `${record} ${subject.name}`;
    const known = best.get(key);
    if (!known || TELLING.indexOf(seen.signal) < TELLING.indexOf(known.seen.signal)) best.set(key, edge);
  }
  return [...best.values()].sort((a, b) => a.timeMs - b.timeMs);
}

const ANSWERED_NEAR_MS = 10_000;

/** Whether a subject answers the same observer, if only with errors, about that time. */
function isAnswering(answers: readonly Observation[], seen: Observation, subject: Node): boolean {
  return answers.some(
    (answer) =>
      answer.observer === seen.observer &&
      Math.abs(answer.timeMs - seen.timeMs) <= ANSWERED_NEAR_MS &&
      answer.subjects.includes(subject),
  );
}

const LEFT_WITHIN_MS = 5_000;

/** Whether one that is struck off the list has said before that it leaves. */
function hasLeft(leavers: readonly Observation[], { signal, timeMs }: Observation, subject: Node): boolean {
  return (
    signal === 'member-removed' &&
    leavers.some(
      (leaver) =>
        leaver.observer === subject && leaver.timeMs <= timeMs && leaver.timeMs >= timeMs - LEFT_WITHIN_MS,
    )
  );
}

/** Kafka keeps a consumer that does not answer for 45 s (`session.timeout.ms`). */
const SESSION_MS = 50_000;

/** Whether a broker strikes off a client that was stopped within a session's time: that is the process before, which did not sign off. */
function isOfStoppedClient(input: Case, { signal, observer, timeMs }: Observation, subject: Node): boolean {
  if (!GIVEN_UP.includes(signal) || observer.kind !== 'broker' || subject.kind !== undefined) return false;
  const session = { observer: subject, fromMs: timeMs - SESSION_MS, toMs: timeMs };
  return observationsOf(input, ['process-stopping'], session).length > 0;
}

const READY_WITHIN_MS = 1_000;

/** What takes a testimony back. */
const TAKEN_BACK_BY = new Map([
  ['connection-refused', 'connection-established'],
  ['peer-unreachable', 'connection-established'],
  ['member-removed', 'member-joined'],
]);

/** Whether one is there a moment later: who has just been chosen leader needs one to listen, who is rumoured dead to refute it. */
function isReadySoon(input: Case, { signal, observer, timeMs }: Observation, subject: Node): boolean {
  const back = TAKEN_BACK_BY.get(signal);
  if (back === undefined) return false;
  return observationsOf(input, [back], { observer, fromMs: timeMs, toMs: timeMs + READY_WITHIN_MS }).some(
    ({ subjects }) => subjects.includes(subject),
  );
}

const REFUSED_NEAR_MS = 20_000;

/** Whether the two refuse each other's logins about that time: then the network between them works. */
function isRefusedLogin(input: Case, seen: Observation, subject: Node): boolean {
  return isBetween(input, ['tls-failure', 'auth-failure'], seen, subject, REFUSED_NEAR_MS);
}

/** Whoever says of another that it is being stopped says next that it is gone. */
const STOPPED_NEAR_MS = 1_000;

/** A replica finds that it was dropped once it has read what was sent. */
const DROPPED_NEAR_MS = 2_000;
const EACH_OTHER_MS = 10_000;

/**
 * Whether a replica is too far behind and is dropped by its source: the connection is closed, not cut. Of two that find
 * each other behind neither is the slow one.
 */
function isDropped(input: Case, seen: Observation, subject: Node): boolean {
  const near = { fromMs: seen.timeMs - EACH_OTHER_MS, toMs: seen.timeMs + EACH_OTHER_MS };
  const findsBehind = (observer: Node, other: Node): boolean =>
    observationsOf(input, ['replication-lag'], { ...near, observer }).some(({ subjects }) =>
      subjects.includes(other),
    );
  // A source may tell by its address whom it drops, and by its name whom it has lost.
  const moment = { fromMs: seen.timeMs - DROPPED_NEAR_MS, toMs: seen.timeMs + DROPPED_NEAR_MS };
  const dropsUnknown = observationsOf(input, ['replication-lag'], moment).some(
    ({ observer, subjects: [replica] }) =>
      (observer === seen.observer || observer === subject) && replica?.streams.length === 0,
  );
  return (
    (dropsUnknown || isBetween(input, ['replication-lag'], seen, subject, DROPPED_NEAR_MS)) &&
    !(findsBehind(seen.observer, subject) && findsBehind(subject, seen.observer))
  );
}

const OBEYED_MS = 1_500;

/** Whether a third has just announced planned work, in known words or not: a cut takes a time-out to be noticed. */
function followsPlannedWork(input: Case, { timeMs, observer }: Observation, subject: Node): boolean {
  const before = { fromMs: timeMs - OBEYED_MS, toMs: timeMs };
  // Who has just waited for the same node in vain shuts down its own part for that.
  const isResponse = (plan: Observation): boolean =>
    observationsOf(input, ['connection-timeout'], {
      ...before,
      toMs: plan.timeMs,
      observer: plan.observer,
    }).some(({ subjects }) => subjects.includes(subject));
  return [input, { observations: input.unworded?.() ?? [] }]
    .flatMap((said) => observationsOf(said, ['planned-maintenance'], before))
    .some((plan) => plan.observer !== observer && plan.observer !== subject && !isResponse(plan));
}

/** Whether a server has just said that it is overloaded: it closes connections on purpose. */
function isShedding(input: Case, observer: Node, timeMs: number): boolean {
  return (
    observationsOf(input, ['overload'], { observer, fromMs: timeMs - DROPPED_NEAR_MS, toMs: timeMs }).length >
    0
  );
}

/** Whether one of two nodes states something of the other about the time of a testimony. */
function isBetween(
  input: Case,
  signals: readonly string[],
  { observer, timeMs }: Observation,
  subject: Node,
  nearMs: number,
): boolean {
  const states = (one: Node, other: Node): boolean =>
    observationsOf(input, signals, { observer: one, fromMs: timeMs - nearMs, toMs: timeMs + nearMs }).some(
      ({ subjects }) => subjects.includes(other),
    );
  return states(observer, subject) || states(subject, observer);
}

/** What a change of roles does to connections. */
const CLOSED = new Set(['connection-reset', 'peer-unreachable']);

/** Groups testimonies into outages separated by calm. `returns`: what says that a node is reached again, in order of time. */
export function outagesOf(edges: readonly Edge[], returns: readonly Observation[] = []): Outage[] {
  const episodes = splitAtCalm(edges, CALM_MS, ({ seen }) => seen);
  const pairs = groupBy(returns, ({ observer, subjects }) => `${observer.name} ${subjects[0]?.name}`);
  // What is lost after a return is lost anew.
  const kindOf = ({ observer, subject, timeMs, seen }: Edge): string =>
    `${sayingOf(seen)} ${pairs.get(`${observer.name} ${subject.name}`)?.findLast((back) => back.timeMs < timeMs)?.timeMs}`;
  return joinPaced(episodes, kindOf).map((own) => ({
    startMs: own[0]?.timeMs ?? 0,
    endMs: own.at(-1)?.timeMs ?? 0,
    edges: own,
  }));
}
