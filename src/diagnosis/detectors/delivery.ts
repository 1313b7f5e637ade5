import type { Signal } from '../../catalog/patterns/names.ts';
import { sumBy } from '../../common/counting.ts';
import { isIdName, isRequestName, isWaitName } from '../../logs/fields/names.ts';
import { type FactOf, factsOf, type NodeFact } from '../evidence/evidence.ts';
import type { Observation } from '../evidence/observation.ts';
import { GENERIC_FAILURE } from '../evidence/signal-groups.ts';
import { MIN_OUTAGE_MS, overlap, QUIET_GAP_MS, SAME_MOMENT_MS } from '../evidence/time.ts';
import { lineCount } from '../timeline/spells.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import { arePeers } from '../topology/node.ts';
import { asNonspecific, type Candidate, citeAll, type Detector, ramp, WEIGHT } from './detector.ts';
import { errorsDuring, fromFact, nodesNamed, reorderings } from './fact-candidate.ts';
import { type StatedFault, statedFaults } from './stated-fault.ts';

/** Messages that were lost, duplicated, reordered or late: from IDs and sequence numbers, and from lines that say so. */
export const delivery: Detector = {
  id: 'delivery',
  patterns: [
    'message-loss',
    'message-duplication',
    'message-reordering',
    'message-delay',
    'causal-order-violation',
  ],
  detect: (timeline) => [
    // Any crash, partition or pause disturbs delivery, so a fault at the same time is the better root cause.
    ...[
      ...factsOf(timeline, 'duplicate').flatMap((fact) => repeatedIds(timeline, fact)),
      ...factsOf(timeline, 'sequence-hole').flatMap((fact) => sequenceGap(timeline, fact)),
      ...factsOf(timeline, 'missing-answer').flatMap((fact) => unhandledIds(timeline, fact)),
      ...reorderings(timeline).flatMap((fact) => outOfOrder(timeline, fact)),
      ...factsOf(timeline, 'late-transfer').flatMap((fact) => lateArrivals(timeline, fact)),
      ...reports(timeline).flatMap((fault) => statedFaults(timeline, fault)),
    ].map(asNonspecific),
    ...DISCARDED.flatMap((fault) => statedFaults(timeline, fault)),
  ],
};

/** Fewer repeated or missing IDs occur in normal operation. */
const MIN_IDS = 3;
const MANY_IDS = 30;
const REDELIVERED: readonly Signal[] = ['redelivery', 'duplicate'];
const HANDLER_FAILED: readonly Signal[] = [
  ...GENERIC_FAILURE,
  'program-error',
  'unreadable-data',
  'schema-mismatch',
];

/** A broker or consumer states that accepted messages were thrown away. One such line is enough. */
const DISCARDED: readonly StatedFault[] = [
  { pattern: 'message-loss', message: 'truncated', signals: ['messages-gone'], culprit: 'observer' },
  { pattern: 'message-loss', message: 'slow-consumer', signals: ['backlog-dropped'], culprit: 'observer' },
];

function reports({ observations }: ClusterTimeline): StatedFault[] {
  // A message that is redelivered after its handler failed was not processed twice.
  const failures = new Set(observations.find(HANDLER_FAILED, { baseline: true }).map(templateOf));
  // A unique key also rejects a name that is taken, and it keeps a repeated message from having an effect.
  const rejections = new Set(observations.find(['key-taken'], { baseline: true }).map(templateOf));
  const isRepeat = (line: Observation): boolean =>
    !(line.signal === 'duplicate' ? rejections : failures).has(templateOf(line));
  const reported = { message: 'reported', culprit: 'observer' } as const;
  return [
    { ...reported, pattern: 'message-duplication', signals: REDELIVERED, minLines: 5, accepts: isRepeat },
    { ...reported, pattern: 'message-loss', signals: ['message-dropped'], minLines: 3 },
    { ...reported, pattern: 'message-reordering', signals: ['message-reordered'], minLines: 3 },
    { ...reported, pattern: 'message-delay', signals: ['message-delayed'], minLines: 3 },
    { ...reported, pattern: 'causal-order-violation', signals: ['causal-violation'], minLines: 2 },
  ];
}

function templateOf({ observer, templateId }: Observation): string {
  return `${observer.name} ${templateId}`;
}

/** IDs that normally appear once in a template appear again. */
function repeatedIds(timeline: ClusterTimeline, fact: FactOf<'duplicate'>): Candidate[] {
  const { ids, extra, field } = fact;
  if (ids < MIN_IDS) return [];
  const base = fromFact(fact, 'duplicate');
  const redeliveries = linesDuring(timeline, REDELIVERED, fact);
  const timeouts = linesDuring(timeline, ['request-timeout'], fact).filter(({ subjects }) =>
    subjects.includes(fact.node),
  );
  return [
    {
      ...base,
      pattern: 'message-duplication',
      message: { id: 'repeated-ids', data: { ids, extra, field } },
      affected: redeliveries.map(({ observer }) => observer),
      evidence: [...base.evidence, ...citeAll(redeliveries, WEIGHT.supporting)],
      support: extra,
      features: {
        many: ramp(extra, MIN_IDS, MANY_IDS),
        namedAsId: isIdName(field),
        redelivered: redeliveries.length > 0,
        retriedRequests: isRequestName(field) || (!isIdName(field) && lineCount(timeouts) >= extra / 2),
        duringMaintenance: isDuringMaintenance(timeline, fact),
      },
    },
  ];
}

/** Values are missing from a sequence that normally has no gaps. */
function sequenceGap(timeline: ClusterTimeline, fact: FactOf<'sequence-hole'>): Candidate[] {
  const { node, missing, received, field, sentBy, startMs } = fact;
  if (missing < MIN_IDS || lacksLogLines(timeline, fact)) return [];
  const logStartMs = timeline.activity.get(node)?.firstMs ?? timeline.startMs;
  return [
    {
      ...fromFact(fact),
      pattern: 'message-loss',
      message: { id: 'sequence-gap', data: { missing, total: received + missing, field, sender: sentBy } },
      affected: nodesNamed(timeline, [sentBy]),
      support: missing,
      features: {
        many: ramp(missing, MIN_IDS, MANY_IDS),
        loggedBySender: sentBy !== undefined,
        sharedCounter: sentBy === undefined && startMs <= logStartMs + SAME_MOMENT_MS,
        failedInstead: sentBy === undefined && failuresDuring(timeline, fact) >= missing / 2,
      },
    },
  ];
}

/** Whether each end lacks values that the other has. Nothing arrives unsent, so log lines were lost, not messages. */
function lacksLogLines(timeline: ClusterTimeline, { node, field, sentBy }: FactOf<'sequence-hole'>): boolean {
  return factsOf(timeline, 'sequence-hole').some(
    (other) => other.field === field && other.node.name === sentBy && other.sentBy === node.name,
  );
}

/** IDs of one template never appear in the template that normally follows it. */
function unhandledIds(timeline: ClusterTimeline, fact: FactOf<'missing-answer'>): Candidate[] {
  const { node, missing, field, sent, isSenderSpecific, startMs, endMs } = fact;
  if (missing < MIN_IDS || isDuringBacklog(timeline, fact)) return [];
  const base = fromFact(fact);
  const senders = nodesNamed(timeline, [sent.stream]);
  return [
    {
      ...base,
      pattern: 'message-loss',
      message: {
        id: 'unhandled',
        data: { receiver: node, senders, missing, total: sent.ids, field, isSenderSpecific },
      },
      culprits: isSenderSpecific && senders.length > 0 ? senders : [node],
      affected: [node, ...senders],
      evidence: base.evidence.map((line) => ({
        ...line,
        note: { kind: 'never-reached', receiver: node.name },
      })),
      support: missing,
      features: {
        many: ramp(missing, MIN_IDS, MANY_IDS),
        betweenPeers: senders.some((sender) => arePeers(sender, node)),
        momentary: endMs - startMs < SAME_MOMENT_MS,
        // A request that ends early never reaches the later services, and its caller knows.
        requestIds: isRequestName(field),
        failedInstead: failuresDuring(timeline, fact) >= missing / 2,
        duringMaintenance: isDuringMaintenance(timeline, fact),
      },
    },
  ];
}

/** Sequence numbers arrive after higher ones. */
function outOfOrder(timeline: ClusterTimeline, fact: FactOf<'out-of-order'>): Candidate[] {
  const { node, late, among, places, field, sentBy } = fact;
  // Requests are numbered when they start and logged when they end.
  if (node.datesByRequest || (sentBy === undefined && isRequestName(field))) return [];
  const base = fromFact(fact, 'reordering');
  const reported = linesDuring(timeline, ['message-reordered'], fact);
  return [
    {
      ...base,
      pattern: 'message-reordering',
      message: { id: 'out-of-order', data: { late, among, places, field, sender: sentBy } },
      affected: nodesNamed(timeline, [sentBy]),
      evidence: [...base.evidence, ...citeAll(reported, WEIGHT.supporting)],
      support: late,
      features: {
        sentInOrder: sentBy !== undefined,
        reported: reported.length > 0,
        lateShare: late / among,
        duringMaintenance: isDuringMaintenance(timeline, fact),
      },
    },
  ];
}

/** The time between the sender's and the receiver's line for an ID is much longer than usual. */
function lateArrivals(timeline: ClusterTimeline, fact: FactOf<'late-transfer'>): Candidate[] {
  const { node, from, field, usualMs, lateMs, count, isSenderSpecific, startMs, endMs } = fact;
  if (isDuringBacklog(timeline, fact)) return [];
  const senders = nodesNamed(timeline, [from]);
  const isSameTime = (other: NodeFact): boolean => other.node === node && overlap(other, fact);
  return [
    {
      ...fromFact(fact, 'late-arrival'),
      pattern: 'message-delay',
      message: {
        id: 'late-arrivals',
        data: { receiver: node, from, usual: Math.max(0, usualMs), late: lateMs, count },
      },
      culprits: isSenderSpecific && senders.length > 0 ? senders : [node],
      affected: [node, ...senders],
      support: count,
      features: {
        delay: ramp(lateMs, SAME_MOMENT_MS, MIN_OUTAGE_MS),
        sustained: ramp(endMs - startMs, MIN_OUTAGE_MS, QUIET_GAP_MS),
        oneSender: isSenderSpecific,
        betweenPeers: senders.some((sender) => arePeers(sender, node)),
        requestIds: isRequestName(field),
        // A receiver logs a message when it is done with it, so its own processing time looks like a delay.
        slowReceiver: factsOf(timeline, 'latency-shift').some(
          (shift) =>
            isSameTime(shift) && !isWaitName(shift.field) && shift.shiftedMs >= (lateMs - usualMs) / 2,
        ),
        reordered: reorderings(timeline).some((other) => isSameTime(other) && other.sentBy),
        duringMaintenance: isDuringMaintenance(timeline, fact),
      },
    },
  ];
}

function linesDuring(
  { observations }: ClusterTimeline,
  signals: readonly Signal[],
  fact: NodeFact,
): Observation[] {
  return observations.find(signals, {
    fromMs: fact.startMs - MIN_OUTAGE_MS,
    toMs: fact.endMs + MIN_OUTAGE_MS,
  });
}

/** The number of failed requests, and of errors on the fact's node, at the time of a fact. */
function failuresDuring(timeline: ClusterTimeline, fact: NodeFact): number {
  const requests = [...factsOf(timeline, 'bad-requests'), ...factsOf(timeline, 'bad-route')];
  const failed = requests.filter((one) => one.problem === 'error' && overlap(one, fact));
  const { node, startMs, endMs } = fact;
  const log = errorsDuring(timeline, node, fact).length > 0 ? timeline.activity.get(node) : undefined;
  return sumBy(failed, ({ count }) => count) + (log?.problems(startMs, endMs) ?? 0);
}

/** Whether a queue was backed up at the time. Its messages are late or missing at every later stage. */
function isDuringBacklog(timeline: ClusterTimeline, fact: NodeFact): boolean {
  return factsOf(timeline, 'queue').some(({ startMs, untilMs }) =>
    overlap({ startMs, endMs: untilMs }, fact, MIN_OUTAGE_MS),
  );
}

/** Whether any node was restarted or stopped on purpose as the fact began, which disturbs the messages in flight. */
function isDuringMaintenance({ maintenance }: ClusterTimeline, { startMs }: NodeFact): boolean {
  return [...maintenance.values()].some((windows) =>
    windows.some((window) => overlap(window, { startMs, endMs: startMs }, SAME_MOMENT_MS)),
  );
}
