import type { Signal } from '../../../../catalog/patterns/names.ts';
import { maxBy } from '../../../../common/collections.ts';
import { lengthOf, overlap, type Period, spanOf } from '../../../../common/interval.ts';
import { isBareDuration, isWaitName } from '../../../../logs/fields/names.ts';
import { baseName } from '../../../../system/names.ts';
import { arePeers, type Node } from '../../../../system/node.ts';
import { factsOf } from '../../../read/fact.ts';
import { AFTERMATH_MS, MIN_OUTAGE_MS, QUIET_GAP_MS, SETTLE_MS } from '../../../read/time-scales.ts';
import { placeOf, placesOf } from '../../../records/nodes/evidence.ts';
import type { Observation } from '../../../records/observations/observation.ts';
import { PEER_SUSPECTED } from '../../../records/observations/signal-groups.ts';
import { lineCount } from '../../../records/observations/spells.ts';
import type { ClusterTimeline, FactOf } from '../../timeline/timeline.ts';
import { type Candidate, citeFact, type Detector, ramp, WEIGHT } from '../detector.ts';
import { pairsOf } from '../fact-candidate.ts';
import {
  calleeOrObserver,
  calleesOf,
  callersIn,
  citeSymptoms,
  deepestSymptoms,
  groupConcurrent,
  intervalOf,
  isExpected,
  isLasting,
  isPlanned,
  loadFactor,
  logsDuring,
  NOTICEABLE_MS,
  namesUpstream,
  nodesOf,
  preferred,
  type Symptom,
  suspectsOf,
  symptomOf,
  symptomsIn,
  totalOf,
  wasDown,
  worstRoute,
} from './symptoms.ts';

/** `durations`: the times that a node logs have risen. The others are spells of lines. */
type Kind = 'durations' | 'timeouts' | 'slow-operations' | 'held-workers';
type Slowness = Symptom<Kind> & { readonly usualMs?: number; readonly slowMs?: number };

const NOT_CONNECTED: readonly Signal[] = [
  'connection-refused',
  'connect-unanswered',
  'no-route',
  'dns-failure',
];
/** The smallest rise in logged durations that counts. */
const MIN_SHIFT = { factor: 3, ms: 50, records: 5 };
/** The fewest lines of each kind that count, because every system has a few timeouts and slow operations. */
const MIN_LINES = { timeouts: 8, slowOperations: 8, heldWorkers: 4, connectionFailures: 3 };
/** The shortest slow operation that counts, because some servers report ones that no user would notice. */
const MIN_SLOW_OPERATION_MS = 250;

/** Instances are equally affected if their slowdowns differ by at most this factor. */
const ALIKE_FACTOR = 2;
/** From this many times the normal rate of records on, the load is worth mentioning. */
const HIGH_LOAD_FACTOR = 3;
const NS_PER_MS = 1e6;

/** Rising durations, timeouts and slow operations, blamed on the deepest slow service of the call graph. */
export const latency: Detector = {
  id: 'latency',
  patterns: ['latency-spike'],
  detect(timeline) {
    const symptoms = [
      ...risingDurations(timeline),
      ...slowResponses(timeline),
      ...reportedSlowness(timeline),
    ];
    return groupConcurrent(symptoms).flatMap((group) => latencySpike(timeline, group) ?? []);
  },
};

function risingDurations(timeline: ClusterTimeline): Slowness[] {
  return factsOf(timeline, 'latency-shift').flatMap((fact) => {
    const unit = isInNanoseconds(timeline, fact) ? NS_PER_MS : 1;
    const [usualMs, slowMs] = [fact.usualMs / unit, fact.shiftedMs / unit];
    // A duration in whole seconds is 1 whenever the second changes during the operation.
    const isRounding = usualMs === 0 && slowMs === 1_000;
    const hasRisen = slowMs > Math.max(usualMs * MIN_SHIFT.factor, usualMs + MIN_SHIFT.ms);
    if (!hasRisen || isRounding || fact.count < MIN_SHIFT.records) return [];
    // Time spent in a queue is a delay of messages, not of the service that logs it.
    if (isWaitName(fact.field) || isExpected(timeline, [fact.node], fact)) return [];
    // An operation is logged when it ends, so the first slow one began earlier.
    const startMs = fact.startMs - Math.min(fact.initialMs / unit, AFTERMATH_MS);
    return { ...symptomOf('durations', fact), startMs, usualMs, slowMs };
  });
}

/** Slow responses in a node's own request log. */
function slowResponses(timeline: ClusterTimeline): Slowness[] {
  return factsOf(timeline, 'bad-requests')
    .filter((fact) => fact.problem === 'slow' && !namesUpstream(fact))
    .filter((fact) => isLasting(fact) && !isPlanned(timeline, [fact.node], fact))
    .map((fact) => ({ ...symptomOf('durations', fact), usualMs: fact.usualMs ?? 0, slowMs: fact.tookMs }));
}

/** Whether a duration without a unit is in nanoseconds: read as milliseconds, its operations would outlast the logs. */
function isInNanoseconds(timeline: ClusterTimeline, fact: FactOf<'latency-shift'>): boolean {
  return isBareDuration(fact.field) && fact.usualMs >= AFTERMATH_MS && fact.shiftedMs > lengthOf(timeline);
}

function reportedSlowness(timeline: ClusterTimeline): Slowness[] {
  const { observations } = timeline;
  const observerOf = ({ observer }: Observation): Node => observer;
  const slowOperations = observations
    .find(['slow-operation', 'lock-wait'])
    .filter(({ attrs }) => (attrs.ms ?? Infinity) >= MIN_SLOW_OPERATION_MS);
  const symptoms: Slowness[] = [
    ...symptomsIn(timeline, requestTimeouts(timeline), {
      kind: 'timeouts',
      minLines: MIN_LINES.timeouts,
      suspectOf: (line) => (isStore(line.observer) ? line.observer : calleeOrObserver(line)),
    }),
    ...symptomsIn(timeline, slowOperations, {
      kind: 'slow-operations',
      minLines: MIN_LINES.slowOperations,
      suspectOf: observerOf,
    }),
    ...symptomsIn(timeline, observations.find(['worker-held']), {
      kind: 'held-workers',
      minLines: MIN_LINES.heldWorkers,
      suspectOf: observerOf,
    }),
  ];
  return symptoms.map((symptom) => {
    const waitedMs = Math.min(symptom.lines[0]?.attrs.ms ?? 0, SETTLE_MS);
    return { ...symptom, startMs: symptom.startMs - waitedMs };
  });
}

/** Requests that reached their server and got no response in time. Between peers that is a loss of contact. */
function requestTimeouts({ observations }: ClusterTimeline): Observation[] {
  const unconnected = placesOf(observations.find([...NOT_CONNECTED, 'connection-reset']));
  return observations
    .find(['request-timeout'])
    .filter(
      (line) => !unconnected.has(placeOf(line)) && !line.subjects.some((one) => arePeers(one, line.observer)),
    );
}

/** Whether a node is a database or a cache. Those end a call chain, whether or not the logs show the calls. */
function isStore({ kind }: Node): boolean {
  return kind === 'database' || kind === 'cache';
}

/** The symptom that is closest to the cause, of those whose nodes call no other slow node. */
function sourceOf(timeline: ClusterTimeline, group: readonly Slowness[]): Slowness | undefined {
  const callees = calleesOf(timeline, group);
  const closest = preferred(deepestSymptoms(timeline, group), [
    ({ suspect }) => isStore(suspect),
    ({ suspect }) => suspect.kind !== 'proxy',
    ({ suspect }) => callees.has(suspect),
    // The durations of a caller include the waits that its callees report.
    ({ kind }) => kind !== 'durations',
  ]);
  // For the same reason, the service that is normally the fastest is the deepest.
  const deepest = maxBy(closest, ({ usualMs, count }) => (usualMs === undefined ? count : -usualMs));
  return maxBy(
    closest.filter((symptom) => deepest && isOfSameService(symptom, deepest)),
    severityOf,
  );
}

function isOfSameService(a: Slowness, b: Slowness): boolean {
  return a.kind === b.kind && baseName(a.suspect.name) === baseName(b.suspect.name);
}

/** The slow duration of a symptom, or else its count. It is comparable only between symptoms of one kind. */
function severityOf({ slowMs, count }: Slowness): number {
  return slowMs ?? count;
}

function latencySpike(timeline: ClusterTimeline, group: readonly Slowness[]): Candidate | undefined {
  const source = sourceOf(timeline, group);
  if (source === undefined) return undefined;
  const culprits = suspectsOf(
    deepestSymptoms(timeline, group).filter(
      (symptom) =>
        isOfSameService(symptom, source) && severityOf(symptom) * ALIKE_FACTOR >= severityOf(source),
    ),
  );
  const own = group.filter(({ suspect }) => culprits.includes(suspect));
  const period = spanOf(own);
  const measured = maxBy(ofKind('durations', own), ({ count }) => count);
  const timeouts = ofKind('timeouts', own);
  const callers = callersIn(timeline, group, culprits);
  const load = loadFactor(timeline, source.suspect, period) ?? 1;
  // The access logs of the tiers above show the same requests.
  const accessLogs = factsOf(timeline, 'bad-requests').filter(
    (fact) => (fact.problem === 'slow' || fact.problem === 'timeout') && overlap(fact, period),
  );
  const features = {
    slowdown: ramp((measured?.slowMs ?? 0) - (measured?.usualMs ?? 0), MIN_SHIFT.ms, NOTICEABLE_MS),
    timeouts: ramp(totalOf(ofKind('timeouts', group)), 2, 100),
    slowOperations: ramp(totalOf(ofKind('slow-operations', own)), 4, 50),
    heldWorkers: ofKind('held-workers', own).length > 0,
    callersWait: callers.length > 0,
    sustained: ramp(lengthOf(period), MIN_OUTAGE_MS, QUIET_GAP_MS),
    // A proxy is as slow as its backends, and its access log says which of them is.
    onlyProxy: accessLogs.some((fact) => namesUpstream(fact) && culprits.includes(fact.node)),
    keptLogging: culprits.some((node) => logsDuring(timeline, node, period)),
    stopped: culprits.every((node) => wasDown(timeline, node, period)),
    unreachable: wasUnreachable(timeline, culprits, period),
  };
  // Any fault of a callee makes its callers wait. Only the culprit's own log can show that it worked, but slowly.
  const isSlowItself =
    features.slowOperations > 0 || features.heldWorkers || (measured !== undefined && features.callersWait);
  return {
    pattern: 'latency-spike',
    message: {
      id: 'slow',
      data: {
        ...worstRoute(timeline, period),
        usualMs: measured?.usualMs,
        slowMs: measured?.slowMs,
        timeoutCount: totalOf(timeouts) || undefined,
        waiting: nodesOf(timeouts).filter((node) => !culprits.includes(node)),
        callers,
        load: measured && load >= HIGH_LOAD_FACTOR ? Math.round(load) : undefined,
      },
    },
    culprits,
    affected: [...nodesOf(group), ...accessLogs.map(({ node }) => node)],
    interval: intervalOf(timeline, period),
    evidence: [...citeSymptoms(group, own), ...accessLogs.flatMap((fact) => citeFact(fact, WEIGHT.context))],
    pairs: measured?.fact && pairsOf(measured.fact, 'slowdown'),
    support: totalOf(group),
    features,
    caveats: { nonspecific: !isSlowItself || features.stopped },
  };
}

function ofKind(kind: Kind, symptoms: readonly Slowness[]): Slowness[] {
  return symptoms.filter((symptom) => symptom.kind === kind);
}

/** Whether connections from or to some nodes failed in a period. A slow server still accepts them. */
function wasUnreachable({ observations }: ClusterTimeline, nodes: readonly Node[], period: Period): boolean {
  const failures = observations
    .find([...NOT_CONNECTED, ...PEER_SUSPECTED], { fromMs: period.startMs, toMs: period.endMs })
    .filter(({ observer, subjects }) => [observer, ...subjects].some((node) => nodes.includes(node)));
  return lineCount(failures) >= MIN_LINES.connectionFailures;
}
