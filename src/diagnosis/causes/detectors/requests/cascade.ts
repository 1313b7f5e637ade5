import type { Signal } from '../../../../catalog/patterns/names.ts';
import { distinct, maxBy } from '../../../../common/collections.ts';
import { lengthOf, overlap, spanOf } from '../../../../common/interval.ts';
import { baseName } from '../../../../system/names.ts';
import { arePeers, hasOwnLog } from '../../../../system/node.ts';
import { factsOf } from '../../../read/fact.ts';
import { MIN_OUTAGE_MS, QUIET_GAP_MS } from '../../../read/time-scales.ts';
import { placeOf, placesOf } from '../../../records/nodes/evidence.ts';
import { TIMED_OUT } from '../../../records/observations/signal-groups.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { type Candidate, citeFact, type Detector, ramp, WEIGHT } from '../detector.ts';
import {
  calleeOrObserver,
  calleesOf,
  citeSymptoms,
  deepestSymptoms,
  groupConcurrent,
  intervalOf,
  isLasting,
  isPlanned,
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

/** `responses`: a node's own request log shows server errors. `calls`: callers log that a callee returned errors. */
type Failure = Symptom<'responses' | 'calls'> & { readonly tookMs?: number };

const CALL_FAILED: readonly Signal[] = ['upstream-failed', 'circuit-open'];
/** The signals of calls that got no response, and so do not show that the callee fails. */
const NOT_REACHED: readonly Signal[] = [
  'connection-refused',
  'connection-timeout',
  'no-route',
  'dns-failure',
  'auth-failure',
  'tls-failure',
];
const MIN_FAILED_CALLS = 10;
const MIN_SERVER_ERRORS = { count: 15, share: 0.08 };

/** Errors that propagate up a call chain, blamed on the service where they begin. */
export const cascade: Detector = {
  id: 'cascade',
  patterns: ['cascading-failure'],
  detect: (timeline) =>
    groupConcurrent([...serverErrors(timeline), ...failedCalls(timeline)]).flatMap(
      (group) => cascadingFailure(timeline, group) ?? [],
    ),
};

function serverErrors(timeline: ClusterTimeline): Failure[] {
  return factsOf(timeline, 'bad-requests')
    .filter(
      (fact) =>
        fact.problem === 'error' &&
        !namesUpstream(fact) &&
        fact.count >= Math.max(MIN_SERVER_ERRORS.count, fact.among * MIN_SERVER_ERRORS.share) &&
        isLasting(fact) &&
        !isPlanned(timeline, [fact.node], fact),
    )
    .map((fact) => ({
      ...symptomOf('responses', fact),
      ...(fact.usualMs !== undefined && { tookMs: fact.tookMs }),
    }));
}

function failedCalls(timeline: ClusterTimeline): Failure[] {
  const { observations } = timeline;
  const notReached = placesOf(observations.find(NOT_REACHED));
  // The access log of a proxy shows its failed calls more exactly.
  const lines = observations
    .find(CALL_FAILED)
    .filter(({ observer }) => !(observer.kind === 'proxy' && observer.datesByRequest))
    .filter((line) => !notReached.has(placeOf(line)) && !arePeers(calleeOrObserver(line), line.observer));
  return symptomsIn(timeline, lines, {
    kind: 'calls',
    minLines: MIN_FAILED_CALLS,
    suspectOf: calleeOrObserver,
  });
}

/** Whether the lines name no callee, so that the errors begin somewhere below the suspect. */
function hasUnknownCallee({ kind, suspect, reporters }: Failure): boolean {
  return kind === 'calls' && reporters.every((node) => node === suspect);
}

/** The failure that is closest to the cause, of those whose nodes call no other failing node. */
function sourceOf(timeline: ClusterTimeline, group: readonly Failure[]): Failure | undefined {
  const callers = new Set(group.flatMap(({ kind, reporters }) => (kind === 'calls' ? reporters : [])));
  const callees = calleesOf(timeline, group);
  const closest = preferred(deepestSymptoms(timeline, group), [
    ({ suspect }) => suspect.kind !== 'proxy',
    ({ suspect }) => callees.has(suspect),
    // A service whose own calls fail only passes the errors on.
    ({ suspect }) => !callers.has(suspect),
    ({ tookMs }) => tookMs !== undefined,
  ]);
  // A caller's request includes that of its callee, so the deepest one fails fastest. It also fails for most requests.
  return maxBy(closest, (failure) => (failure.tookMs === undefined ? shareOf(failure) : -failure.tookMs));
}

function shareOf({ fact }: Failure): number {
  return fact?.kind === 'bad-requests' ? fact.count / fact.among : 0;
}

function cascadingFailure(timeline: ClusterTimeline, group: readonly Failure[]): Candidate | undefined {
  const source = sourceOf(timeline, group);
  if (source === undefined) return undefined;
  const service = baseName(source.suspect.name);
  const own = deepestSymptoms(timeline, group).filter(({ suspect }) => baseName(suspect.name) === service);
  const culprits = suspectsOf(own);
  const period = spanOf(own);
  // The access logs of the tiers above show the same requests.
  const accessLogs = factsOf(timeline, 'bad-requests').filter(
    (fact) => fact.problem !== 'slow' && fact.problem !== 'rejected' && overlap(fact, period),
  );
  const affected = distinct(
    nodesOf(group),
    accessLogs.map(({ node }) => node),
  );
  const responses = own.filter(({ kind }) => kind === 'responses');
  const range = { fromMs: period.startMs, toMs: period.endMs };
  const timeouts = culprits.flatMap((node) => [
    ...timeline.observations.find(TIMED_OUT, { ...range, observer: node }),
    ...timeline.observations.find(TIMED_OUT, { ...range, subject: node }),
  ]);
  const count = Math.max(totalOf(responses), totalOf(own) - totalOf(responses));
  return {
    pattern: 'cascading-failure',
    message: {
      id: 'errors',
      data: {
        ...worstRoute(timeline, period),
        count,
        unknownCallee: own.some(hasUnknownCallee),
        noLog: !culprits.some(hasOwnLog),
        isProxy: source.suspect.kind === 'proxy',
        healthy: timeline.nodes.filter((node) => arePeers(node, source.suspect) && !affected.includes(node)),
      },
    },
    culprits,
    affected,
    interval: intervalOf(timeline, period),
    evidence: [...citeSymptoms(group, own), ...accessLogs.flatMap((fact) => citeFact(fact, WEIGHT.context))],
    support: totalOf(group),
    features: {
      errors: ramp(count, MIN_FAILED_CALLS, 50),
      sustained: ramp(lengthOf(period), MIN_OUTAGE_MS, QUIET_GAP_MS),
      propagates: affected.length > culprits.length,
      // Errors that are timeouts point to slowness or to a lost connection.
      timeouts: timeouts.length >= count / 2,
      stopped: culprits.every((node) => wasDown(timeline, node, period)),
    },
    caveats: { nonspecific: true },
  };
}
