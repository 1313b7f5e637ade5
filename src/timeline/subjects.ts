import { placeOf } from '../evidence/evidence.ts';
import { isAfter, type Observation, recordOf } from '../evidence/observation.ts';
import { CONNECTION_CLOSED, TIMED_OUT, UNREACHABLE } from '../evidence/signal-groups.ts';
import { LONG_TIMEOUT_MS, SETTLE_MS } from '../evidence/time.ts';
import { groupBy, soleItem } from '../statistics/collections.ts';
import { mayBeCalled } from '../topology/client-libraries.ts';
import { arePeers, type Node } from '../topology/node.ts';
import { episodesOf } from './episodes.ts';
import { type LogGaps, silentDuring } from './log-gaps.ts';
import type { Observed } from './observed.ts';

/** Infers the subject of a record that names no node. */
type Inference = (observation: Observation) => Node | undefined;

/** Prepares an inference. Each rule reads only the subjects that the records name themselves. */
type Rule = (observed: Observed, gaps: LogGaps) => Inference;

const SOCKET_FAILURES = [...UNREACHABLE, 'connect-unanswered', 'read-unanswered'];
const REPLICATION = ['replication-broken', 'replication-resumed'];
const CONNECT_FAILURES = ['connection-refused', 'connection-timeout', 'no-route', 'connect-unanswered'];

/** From the most direct evidence to the most circumstantial. */
export const RULES: readonly Rule[] = [sameRecord, precedingAttempt, replicationSource, onlyPeer, silentNode];

/** Fills in the subject of the records that name no other node, by the first rule that finds one. */
export function inferSubjects(observed: Observed, gaps: LogGaps): Observation[] {
  const inferences = RULES.map((rule) => rule(observed, gaps));
  return observed.observations.all.map((observation) => {
    if (observation.subjects.length > 0) return observation;
    for (const infer of inferences) {
      const subject = infer(observation);
      if (subject === undefined || subject === observation.observer) continue;
      const named = [...observation.named, subject];
      return { ...observation, subjects: [subject], named, inferredSubject: subject };
    }
    return observation;
  });
}

/** Another phrase of the same line, or another line of the same stack trace, names the node. */
function sameRecord({ observations }: Observed): Inference {
  const signals = [...SOCKET_FAILURES, 'replication-broken', 'replication-lag'];
  const named = observations.all.filter(({ subjects, tone }) => subjects.length > 0 && tone === 'bad');
  const byRecord = groupBy(named, recordOf);
  return (observation) =>
    signals.includes(observation.signal)
      ? soleItem((byRecord.get(recordOf(observation)) ?? []).flatMap(({ subjects }) => subjects))
      : undefined;
}

/** `Connecting to kv-2:2181`, then `Connection refused`. */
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

/** A replica that loses or resumes its stream means the peer that it last named, or else the only peer that is no replica. */
function replicationSource({ observations, nodes }: Observed): Inference {
  const lines = new Set(observations.find(REPLICATION).map(placeOf));
  const replicas = new Set(observations.find(['role-replica']).map(({ observer }) => observer));
  return (observation) => {
    if (!lines.has(placeOf(observation))) return undefined;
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

/** In a cluster of two, a member that is lost or rejoins is the other one. */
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

const MIN_FAILURES = 3;

/** Failures that begin when one node's log stops, and end when it resumes, are about that node. */
function silentNode({ observations }: Observed, gaps: LogGaps): Inference {
  const unnamed = observations
    .find([...TIMED_OUT, ...CONNECTION_CLOSED, 'peer-unreachable'])
    .filter(({ subjects, untimed }) => subjects.length === 0 && !untimed);
  const subjects = new Map<Observation, Node>();
  for (const own of groupBy(unnamed, ({ observer }) => observer).values())
    for (const episode of episodesOf(own).filter(({ length }) => length >= MIN_FAILURES)) {
      const node = soleItem(silentDuring(gaps, episode).filter((each) => mayBeCalled(each, episode)));
      if (node) for (const failure of episode) subjects.set(failure, node);
    }
  return (observation) => subjects.get(observation);
}
