import type { FeatureOf } from '../../../catalog/patterns/names.ts';
import { sumBy } from '../../../common/counting.ts';
import { overlap } from '../../../common/interval.ts';
import { isWaitName } from '../../../logs/fields/names.ts';
import type { Node } from '../../../system/node.ts';
import { isInMaintenance } from '../../lifecycle/maintenance.ts';
import { factsOf } from '../../read/fact.ts';
import { MIN_OUTAGE_MS, QUIET_GAP_MS, REACTION_MS, TIMEOUT_MS } from '../../read/time-scales.ts';
import { isStalled, type Pace } from '../../work/ids/hop-facts.ts';
import type { ClusterTimeline, FactOf } from '../timeline/timeline.ts';
import {
  type Candidate,
  type Detector,
  type EvidenceLine,
  type Features,
  type MessageData,
  type Occurrence,
  ramp,
  WEIGHT,
} from './detector.ts';
import { citeChange, citeStreamLine, errorsDuring, nodesNamed, pairsOf } from './fact-candidate.ts';

/** A queue that grew between two services, measured by the message IDs in their logs, and what held it up. */
export const backlog: Detector = {
  id: 'backlog',
  patterns: ['message-delay', 'throughput-collapse', 'poison-message'],
  detect: (timeline) => factsOf(timeline, 'queue').map((queue) => explainQueue(timeline, queue)),
};

type Queue = FactOf<'queue'>;

/** An instance fell behind if it processed less than this share of its usual rate. */
const SLOW_SHARE = 0.8;
/** Retries of one message are assumed only below this many errors for each waiting message. */
const ERRORS_PER_MESSAGE = 0.7;
const MIN_RETRIES = 10;

function explainQueue(timeline: ClusterTimeline, queue: Queue): Candidate {
  const paces = laggingInstances(queue);
  const { data, ...base } = measureQueue(timeline, queue, paces);
  const isStopped = paces.every(isStalled);
  const retries = queue.isFlood ? [] : retriesAtHead(timeline, queue, base.culprits, isStopped);
  if (retries.length > 0)
    return {
      ...base,
      pattern: 'poison-message',
      message: { id: 'head-of-line', data },
      evidence: [...retries, ...base.evidence],
      // Pairs are quoted first and would crowd out the error.
      pairs: base.pairs?.slice(0, 1),
      features: { sameMessage: queue.stuckAt !== undefined },
      caveats: { nonspecific: queue.stuckAt === undefined },
    };
  return isStopped && !queue.isFlood
    ? { ...base, pattern: 'throughput-collapse', message: { id: 'stalled-consumer', data } }
    : { ...base, pattern: 'message-delay', message: { id: 'backlog', data } };
}

/** The instances that processed less than before, or all of them if more was sent. */
function laggingInstances({ paces, isFlood }: Queue): Pace[] {
  const slow = paces.filter(({ done, expected }) => done < expected * SLOW_SHARE);
  return isFlood || slow.length === 0 ? paces : slow;
}

/** What every explanation of a queue has in common. */
function measureQueue(
  timeline: ClusterTimeline,
  queue: Queue,
  paces: readonly Pace[],
): Occurrence & { data: MessageData; features: Features<FeatureOf<'stalled-consumer'>> } {
  const { startMs, endMs, untilMs, outcome, count: depth, isFlood, longestMs } = queue;
  const consumers = nodesNamed(
    timeline,
    paces.map(({ stream }) => stream),
  );
  const senders = nodesNamed(timeline, queue.senders);
  const pairs = pairsOf(queue, 'late-processing');
  const sumOf = (key: 'done' | 'expected'): number => Math.round(sumBy(paces, (pace) => pace[key]));
  const endsEarly = (node: Node): boolean =>
    (timeline.activity.get(node)?.lastMs ?? untilMs) < untilMs - MIN_OUTAGE_MS;
  const data = {
    senders,
    depth,
    isFlood,
    rate: queue.sentPerS,
    usualRate: queue.usualPerS,
    done: sumOf('done'),
    expected: sumOf('expected'),
    wait: longestMs,
    usualWait: queue.usualMs,
    drained: outcome === 'drained' ? untilMs : undefined,
    tries: queue.stuckAt?.tries,
  };
  return {
    data,
    culprits: consumers,
    affected: [...senders, ...nodesNamed(timeline, queue.downstream)],
    interval: { startMs, endMs: outcome === 'growing' ? undefined : endMs },
    evidence: [
      ...queue.excerpts.flatMap((line) => citeStreamLine(timeline, line, WEIGHT.key, 'never-processed')),
      ...pairs.flatMap(({ lines: [, processed] }) => citeStreamLine(timeline, processed, WEIGHT.key)),
    ],
    pairs,
    support: depth,
    features: {
      longWait: ramp(longestMs, TIMEOUT_MS, 2 * QUIET_GAP_MS),
      // Then the slowdown is the fault, and the backlog its symptom.
      slowerHandler: factsOf(timeline, 'latency-shift').some(
        (shift) => consumers.includes(shift.node) && !isWaitName(shift.field) && overlap(shift, queue),
      ),
      absorbedBurst: isFlood && outcome === 'drained',
      logEndsEarly: outcome === 'growing' && consumers.every(endsEarly),
      duringMaintenance:
        outcome !== 'growing' &&
        consumers.every((node) => isInMaintenance(timeline.maintenance, node, (startMs + endMs) / 2)),
    },
    // A consumer falls behind in any fault of its own, of its broker or of a dependency.
    caveats: { nonspecific: true },
  };
}

/** Lines that show a consumer retrying the first message: errors with its id, or errors throughout a full stop. */
function retriesAtHead(
  timeline: ClusterTimeline,
  { stuckAt, startMs, endMs, count: depth }: Queue,
  consumers: readonly Node[],
  isStopped: boolean,
): EvidenceLine[] {
  if (stuckAt) return citeStreamLine(timeline, stuckAt.first, WEIGHT.cause, 'first-attempt');
  const errors = consumers
    .flatMap((node) => errorsDuring(timeline, node, { startMs, endMs }))
    .filter(
      (one) => (one.startMs ?? endMs) <= startMs + REACTION_MS && (one.endMs ?? 0) >= endMs - MIN_OUTAGE_MS,
    );
  const count = sumBy(consumers, (node) => timeline.activity.get(node)?.problems(startMs, endMs) ?? 0);
  return isStopped && count >= MIN_RETRIES && count < depth * ERRORS_PER_MESSAGE
    ? errors.flatMap((one) => citeChange(timeline, one, WEIGHT.cause))
    : [];
}
