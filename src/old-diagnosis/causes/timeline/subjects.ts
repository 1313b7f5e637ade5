import type { Signal } from '../../../catalog/patterns/names.ts';
import { groupBy, soleItem } from '../../../common/collections.ts';
import { arePeers, type Node } from '../../../system/node.ts';
import { mayBeCalled, protocolCalledIn } from '../../../system/products.ts';
import { LONG_TIMEOUT_MS, REACTION_MS, SAME_MOMENT_MS, SETTLE_MS } from '../../read/time-scales.ts';
import { placeOf } from '../../records/nodes/evidence.ts';
import { firstFrom, isAfter, type Observation, recordOf } from '../../records/observations/observation.ts';
import type { Observed } from '../../records/observations/observed.ts';
import {
  CONNECTION_CLOSED,
  PEER_SUSPECTED,
  TIMED_OUT,
  UNREACHABLE,
} from '../../records/observations/signal-groups.ts';
import { lastOf, type Spell, spellsOf } from '../../records/observations/spells.ts';
import { dependenciesOf, dependsOn } from './dependencies.ts';
import { leadershipOf } from './leadership.ts';
import { type LogGaps, unavailableDuring } from './log-gaps.ts';

/** Infers the subject of a record that names no node. */
type Inference = (observation: Observation) => Node | undefined;

/** Prepares an inference. Each rule reads only the subjects that the records name themselves. */
type Rule = (observed: Observed, gaps: LogGaps) => Inference;

const SOCKET_FAILURES: readonly Signal[] = [...UNREACHABLE, 'connect-unanswered', 'read-unanswered'];
const REPLICATION: readonly Signal[] = ['replication-broken', 'replication-resumed'];
const CONNECT_FAILURES: readonly Signal[] = [
  'connection-refused',
  'connection-timeout',
  'no-route',
  'connect-unanswered',
];
/** The fewest failures that are matched to a gap in a log, because fewer can fall into one by chance. */
const MIN_FAILURES = 3;

/** The rules in the order in which they are tried: from the most direct evidence to the most circumstantial. */
const RULES: readonly Rule[] = [
  sameRecord,
  precedingAttempt,
  replicationSource,
  onlyPeer,
  sameMoment,
  otherEnd,
  calledPrimary,
  silentNode,
];

/** Fills in the subject of the records that name no other node, by the first rule that finds one. */
export function inferSubjects(observed: Observed, gaps: LogGaps): Observation[] {
  const inferences = RULES.map((rule) => rule(observed, gaps));
  return observed.observations.all.map((observation) => {
    const isAboutSelf = observed.catalog.signals.get(observation.signal)?.about === 'self';
    if (observation.subjects.length > 0 || isAboutSelf) return observation;
    for (const infer of inferences) {
      const subject = infer(observation);
      if (subject === undefined || subject === observation.observer) continue;
      const named = [...observation.named, subject];
      return { ...observation, subjects: [subject], named, inferredSubject: subject };
    }
    return observation;
  });
}

/** Infers the node that another phrase of the same line, or another line of the same stack trace, names. */
function sameRecord({ observations }: Observed): Inference {
  const signals: readonly Signal[] = [...SOCKET_FAILURES, 'replication-broken', 'replication-lag'];
  const named = observations.all.filter(({ subjects, tone }) => subjects.length > 0 && tone === 'bad');
  const byTime = groupBy(named, ({ timeMs }) => timeMs);
  const byRecord = new Map<number, Map<string, Observation[]>>();
  return (observation) => {
    const simultaneous = signals.includes(observation.signal) ? byTime.get(observation.timeMs) : undefined;
    if (simultaneous === undefined) return undefined;
    const records = byRecord.get(observation.timeMs) ?? groupBy(simultaneous, recordOf);
    byRecord.set(observation.timeMs, records);
    return soleItem((records.get(recordOf(observation)) ?? []).flatMap(({ subjects }) => subjects));
  };
}

/** Infers the node of the preceding attempt, as in `Connecting to kv-2:2181` and then `Connection refused`. */
function precedingAttempt({ observations }: Observed): Inference {
  return (failure) => {
    const { signal, observer, timeMs, file, position } = failure;
    if (!CONNECT_FAILURES.includes(signal)) return undefined;
    const attempts = observations
      .find(['connection-attempt'], { observer, fromMs: timeMs - SETTLE_MS, toMs: timeMs })
      .filter((attempt) => isAfter(failure, attempt));
    const adjacent = attempts.filter((attempt) => attempt.file === file && attempt.position === position - 1);
    return soleItem((adjacent.length > 0 ? adjacent : attempts).flatMap(({ subjects }) => subjects));
  };
}

/** Infers the source of a replica that loses or resumes its stream: the peer it last named, or else its primary. */
function replicationSource({ observations, nodes }: Observed): Inference {
  const lines = new Set(observations.find(REPLICATION).map(placeOf));
  const replicas = new Set(observations.find(['role-replica']).map(({ observer }) => observer));
  return (observation) => {
    if (lines.size === 0 || !lines.has(placeOf(observation))) return undefined;
    const { observer, timeMs } = observation;
    const recent = { observer, fromMs: timeMs - LONG_TIMEOUT_MS, toMs: timeMs };
    const named = observations
      .find([...REPLICATION, 'leader-lost', 'connection-attempt'], recent)
      .findLast(
        ({ subjects }) => subjects.length === 1 && subjects.every((node) => arePeers(node, observer)),
      );
    if (named || !replicas.has(observer)) return named?.subjects[0];
    const promoted = observations.find(['role-primary'], { toMs: timeMs });
    const primary = promoted.findLast((line) => line.observer.cluster === observer.cluster)?.observer;
    return primary ?? soleItem(nodes.filter((node) => arePeers(node, observer) && !replicas.has(node)));
  };
}

/** Infers the other member of a cluster of two for a record about a lost or rejoined member. */
function onlyPeer({ observations, knownNodes }: Observed): Inference {
  const lines = new Set(observations.find(['member-suspected', 'member-joined']).map(placeOf));
  const clusters = groupBy(knownNodes, ({ cluster }) => cluster);
  return (observation) => {
    const { observer, named } = observation;
    const members = clusters.get(observer.cluster) ?? [];
    const applies = members.length === 2 && named.length === 0 && lines.has(placeOf(observation));
    return applies ? members.find((node) => node !== observer) : undefined;
  };
}

/** Infers for a timeout the one node that its observer reports as lost at the same moment. */
function sameMoment({ observations }: Observed): Inference {
  return ({ signal, observer, timeMs, untimed }) => {
    if (signal !== 'connection-timeout' || untimed) return undefined;
    const moment = { observer, fromMs: timeMs - SAME_MOMENT_MS, toMs: timeMs + SAME_MOMENT_MS };
    return soleItem(
      observations.find([...PEER_SUSPECTED, 'member-left'], moment).flatMap(({ subjects }) => subjects),
    );
  };
}

/** Infers for a timeout the one peer that times out on the observer at the same moment, as both ends of a link do. */
function otherEnd({ observations }: Observed): Inference {
  const bySubject = groupBy(observations.find(['connection-timeout']), ({ subjects }) => subjects[0]);
  return ({ signal, observer, timeMs, untimed }) => {
    if (signal !== 'connection-timeout' || untimed) return undefined;
    const reports = bySubject.get(observer) ?? [];
    const [from, to] = [-SAME_MOMENT_MS, SAME_MOMENT_MS + 1].map((ms) => firstFrom(reports, timeMs + ms));
    const other = soleItem(reports.slice(from, to).map((report) => report.observer));
    return other && arePeers(other, observer) ? other : undefined;
  };
}

/** Infers for a client's timeouts the only server of its protocol, or else the one that led when they began. */
function calledPrimary(observed: Observed): Inference {
  const timeouts = observed.observations
    .find(TIMED_OUT)
    .filter(({ subjects, observer }) => subjects.length === 0 && observer.kind === undefined);
  const byProtocol = groupBy(timeouts, protocolCalledIn);
  byProtocol.delete(undefined);
  const terms = byProtocol.size > 0 ? leadershipOf(observed).terms : [];
  const subjects = new Map<Observation, Node | undefined>();
  for (const [protocol, own] of byProtocol) {
    const onlyServer = soleItem(observed.knownNodes.filter((node) => node.protocol === protocol));
    for (const spell of spellsOf(own)) {
      const term = terms.findLast(
        ({ leader, startMs }) => leader.protocol === protocol && startMs <= spell[0].timeMs,
      );
      for (const timeout of spell) subjects.set(timeout, onlyServer ?? term?.leader);
    }
  }
  return (observation) => subjects.get(observation);
}

/** Infers the one node whose log stops when a spell of failures begins and resumes when it ends. */
function silentNode(observed: Observed, gaps: LogGaps): Inference {
  const unnamed = observed.observations
    .find([...TIMED_OUT, ...CONNECTION_CLOSED, 'peer-unreachable'])
    .filter(({ subjects, untimed }) => subjects.length === 0 && !untimed);
  const spells = [...groupBy(unnamed, ({ observer }) => observer).values()]
    .flatMap((own) => spellsOf(own))
    .filter(({ length }) => length >= MIN_FAILURES);
  if (spells.length === 0) return () => undefined;
  const isPlausible = plausibilityTest(observed);
  const subjects = new Map<Observation, Node | undefined>();
  for (const spell of spells) {
    const node = unavailableDuring(
      gaps,
      spell,
      (each) => isPlausible(spell, each) && !followsPeer(gaps, each, spell),
    );
    for (const failure of spell) subjects.set(failure, node);
  }
  return (observation) => subjects.get(observation);
}

/** Whether a peer exited well before some failures and was still down. That peer is then the first suspect. */
function followsPeer(gaps: LogGaps, node: Node, [{ timeMs }]: Spell): boolean {
  return [...gaps].some(
    ([peer, own]) =>
      arePeers(peer, node) &&
      own.some((gap) => gap.kind === 'exit' && gap.startMs < timeMs - LONG_TIMEOUT_MS && gap.endMs > timeMs),
  );
}

/**
 * Returns a test for whether some failures can be about a node. It rules out the observer's own callers, and any node
 * in whose place another is reported by name at that time: by the observer, or from the node's own cluster.
 */
function plausibilityTest(observed: Observed): (spell: Spell, node: Node) => boolean {
  const dependencies = dependenciesOf(observed);
  const reports = observed.observations
    .find(UNREACHABLE)
    .flatMap(({ observer, subjects, timeMs }) => subjects.map((subject) => ({ observer, subject, timeMs })));
  const byObserver = groupBy(reports, ({ observer }) => observer);
  const bySubject = groupBy(reports, ({ subject }) => subject);
  const byCluster = groupBy(reports, ({ subject }) => subject.cluster);
  return (spell, node) => {
    const { observer, timeMs } = spell[0];
    const isConcurrent = (list: readonly { timeMs: number }[] = []): boolean =>
      (list[firstFrom(list, timeMs - REACTION_MS)]?.timeMs ?? Infinity) <= lastOf(spell).timeMs + REACTION_MS;
    const isAnotherReported =
      isConcurrent(byObserver.get(observer)) || isConcurrent(byCluster.get(node.cluster));
    return (
      (isConcurrent(bySubject.get(node)) || !isAnotherReported) &&
      !dependsOn(dependencies, node, observer) &&
      mayBeCalled(node, spell)
    );
  };
}
