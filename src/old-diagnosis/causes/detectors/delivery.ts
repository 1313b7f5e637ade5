import type { Signal } from '../../../catalog/patterns/names.ts';
import { sumBy } from '../../../common/counting.ts';
import { contains, overlap, type Period, spanOf } from '../../../common/interval.ts';
import { isIdName, isRequestName, isWaitName, isWorkName } from '../../../logs/fields/names.ts';
import { countOf } from '../../../requests/weights.ts';
import { arePeers } from '../../../system/node.ts';
import type { Contrast } from '../../read/excerpt.ts';
import { factsOf } from '../../read/fact.ts';
import {
  AFTERMATH_MS,
  LONG_TIMEOUT_MS,
  MIN_OUTAGE_MS,
  QUIET_GAP_MS,
  SAME_MOMENT_MS,
} from '../../read/time-scales.ts';
import type { Observation } from '../../records/observations/observation.ts';
import { GENERIC_FAILURE } from '../../records/observations/signal-groups.ts';
import { lineCount } from '../../records/observations/spells.ts';
import { quote } from '../../work/entries.ts';
import { type Case, countCases, type Deviation } from '../../work/ids/deviations.ts';
import { isSetback } from '../../work/ids/stories.ts';
import type { ClusterTimeline, FactOf, NodeFact } from '../timeline/timeline.ts';
import { asNonspecific, type Candidate, citeAll, type Detector, ramp, WEIGHT } from './detector.ts';
import { citeStreamLine, errorsDuring, fromFact, nodesNamed, pairsOf } from './fact-candidate.ts';
import { type StatedFault, statedFaults } from './stated-fault.ts';

/** Messages that were lost, duplicated, reordered or late: from their IDs, and from lines that say so. */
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
      ...timeline.deviations.flatMap((deviation) => repeatedIds(timeline, deviation)),
      ...factsOf(timeline, 'loss').flatMap((fact) => unhandledIds(timeline, fact)),
      ...factsOf(timeline, 'out-of-order').flatMap((fact) => outOfOrder(timeline, fact)),
      ...factsOf(timeline, 'delay').flatMap((fact) => lateArrivals(timeline, fact)),
      ...reports(timeline).flatMap((fault) => statedFaults(timeline, fault)),
    ].map(asNonspecific),
    ...DISCARDED.flatMap((fault) => statedFaults(timeline, fault)),
  ],
};

/** The fewest repeated ids that are reported, because a few occur in normal operation. */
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
  // A server that keeps running is not at fault for a client that it cuts off.
  {
    pattern: 'message-loss',
    message: 'slow-consumer',
    signals: ['backlog-dropped'],
    culprit: ({ subjects }) => subjects[0],
    gapMs: 2 * AFTERMATH_MS,
  },
];

function reports({ observations }: ClusterTimeline): StatedFault[] {
  // A message that is redelivered after its handler failed was not processed twice.
  const failures = new Set(observations.find(HANDLER_FAILED, { steady: true }).map(templateOf));
  // A unique key also rejects a name that is taken, and it keeps a repeated message from having an effect.
  const rejections = new Set(observations.find(['key-taken'], { steady: true }).map(templateOf));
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

/** The duplication candidate for ids that repeat a step that each normally takes once. */
function repeatedIds(timeline: ClusterTimeline, deviation: Deviation): Candidate[] {
  const { type, cases, hasOnset } = deviation;
  const ids = countCases(deviation);
  const [node] = nodesNamed(timeline, [cases[0].step.entry.stream]);
  if (type !== 'twice' || !hasOnset || ids < MIN_IDS || node === undefined) return [];
  const repeats = cases.map(({ story, step }) => story.steps.filter(({ kind }) => kind === step.kind));

  if (cases.filter(isReusedId).length * 2 > cases.length) return [];
  const extra = Math.round((sumBy(repeats, ({ length }) => length - 1) * ids) / cases.length);
  const field = cases[0].step.entry.idName;
  const contrasts = repeats
    .slice(0, 2)
    .flatMap(([first, again]): Contrast[] =>
      first && again ? [[quote(first.entry), quote(again.entry)]] : [],
    );
  const fact = {
    node,
    ...spanOf(cases.map(({ step: { entry } }) => ({ startMs: entry.timeMs, endMs: entry.timeMs }))),
  };
  const base = {
    culprits: [node],
    interval: { startMs: fact.startMs, endMs: fact.endMs },
    evidence: contrasts.flatMap(([, again]) => citeStreamLine(timeline, again, WEIGHT.key)),
    pairs: pairsOf({ contrasts }, 'duplicate'),
  };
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

/**
 * Whether a node reaches the repeated step by a way that it did not take the first time. The ID then names other work,
 * since a message that arrives twice is handled twice in the same way.
 */
function isReusedId({ story: { steps }, step }: Case): boolean {
  const own = steps.filter(({ entry }) => entry.stream === step.entry.stream);
  const [first = 0, again = 0] = own.flatMap(({ kind }, i) => (kind === step.kind ? i : []));
  const before = own[again - 1];
  return (
    before !== undefined && !isSetback(before) && own.findIndex(({ kind }) => kind === before.kind) > first
  );
}

/** The loss candidate for ids that never take the step that normally follows. */
function unhandledIds(timeline: ClusterTimeline, fact: FactOf<'loss'>): Candidate[] {
  const { node, count: missing, total, field, isSenderSpecific, startMs, endMs } = fact;
  if (isDuringBacklog(timeline, fact)) return [];
  const base = fromFact(fact);
  const senders = nodesNamed(timeline, fact.senders);
  return [
    {
      ...base,
      pattern: 'message-loss',
      message: {
        id: 'unhandled',
        data: { receiver: node, senders, missing, total, field, isSenderSpecific },
      },
      culprits: isSenderSpecific && senders.length > 0 ? senders : [node],
      affected: [node, ...senders],
      evidence: fact.excerpts.flatMap((line) =>
        citeStreamLine(timeline, line, WEIGHT.key, { kind: 'never-reached', receiver: node.name }),
      ),
      support: missing,
      features: {
        many: ramp(missing, MIN_IDS, MANY_IDS),
        betweenPeers: senders.some((sender) => arePeers(sender, node)),
        namedAsWork: isWorkName(field),
        momentary: endMs - startMs < SAME_MOMENT_MS,
        // A request that ends early never reaches the later services, and its caller knows.
        requestIds: isRequestName(field),
        failedInstead: failuresDuring(timeline, fact) >= missing / 2,
        duringMaintenance: isDuringMaintenance(timeline, fact),
      },
    },
  ];
}

/** The reordering candidate for numbered ids or versions that arrive after higher ones. */
function outOfOrder(timeline: ClusterTimeline, fact: FactOf<'out-of-order'>): Candidate[] {
  const { node, late, among, places, field, sentBy } = fact;
  // Requests are numbered when they start and logged when they end.
  if (node.datesByRequest || isRequestName(field)) return [];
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

/** The delay candidate for ids that take much longer than usual from the sender's line to the receiver's. */
function lateArrivals(timeline: ClusterTimeline, fact: FactOf<'delay'>): Candidate[] {
  const { node, field, usualMs, lateMs, count, isSenderSpecific, startMs, endMs } = fact;
  if (isDuringBacklog(timeline, fact)) return [];
  const senders = nodesNamed(timeline, fact.senders);
  const isSameTime = (other: NodeFact): boolean => other.node === node && overlap(other, fact);
  return [
    {
      ...fromFact(fact, 'late-arrival'),
      pattern: 'message-delay',
      message: {
        id: 'late-arrivals',
        data: { receiver: node, from: senders, usual: Math.max(0, usualMs), late: lateMs, count },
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
        reordered: factsOf(timeline, 'out-of-order').some((other) => isSameTime(other) && other.sentBy),
        duringMaintenance: isDuringMaintenance(timeline, fact),
      },
    },
  ];
}

function linesDuring(
  { observations }: ClusterTimeline,
  signals: readonly Signal[],
  fact: Period,
): Observation[] {
  return observations.find(signals, {
    fromMs: fact.startMs - MIN_OUTAGE_MS,
    toMs: fact.endMs + MIN_OUTAGE_MS,
  });
}

/** The number of failed requests, and of errors on the fact's node, at the time of a fact. */
function failuresDuring(timeline: ClusterTimeline, fact: NodeFact): number {
  const failed = timeline.requestFaults.filter((one) => one.problem === 'error' && overlap(one, fact));
  const { node, startMs, endMs } = fact;
  const log = errorsDuring(timeline, node, fact).length > 0 ? timeline.activity.get(node) : undefined;
  return sumBy(failed, ({ bad }) => countOf(bad)) + (log?.problems(startMs, endMs) ?? 0);
}

/** Whether a queue was backed up at the time. Its messages are late or missing at every later stage. */
function isDuringBacklog(timeline: ClusterTimeline, fact: NodeFact): boolean {
  return factsOf(timeline, 'queue').some(({ startMs, untilMs }) =>
    overlap({ startMs, endMs: untilMs }, fact, MIN_OUTAGE_MS),
  );
}

/** Whether a fact began and ended with the planned start or stop of any node, which disturbs the messages in flight. */
function isDuringMaintenance({ maintenance }: ClusterTimeline, { startMs, endMs }: Period): boolean {
  return [...maintenance.values()].some((windows) =>
    windows.some(
      (window) => contains(window, startMs, SAME_MOMENT_MS) && contains(window, endMs, LONG_TIMEOUT_MS),
    ),
  );
}
