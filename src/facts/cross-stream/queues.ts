import { isProblem } from '../../logs/event.ts';
import { median, quantile } from '../../statistics/quantile.ts';
import { toContrasts } from '../excerpt.ts';
import type { Pace, Queue, QueueFact } from '../fact.ts';
import {
  findHops,
  firstVisitMs,
  groupSteps,
  type Hop,
  instanceNames,
  reachableFrom,
  type Step,
  type Visit,
} from './hops.ts';
import { type IdSource, pairIds, type ServiceOf } from './id-sources.ts';

/** What befalls one service shows at the next so soon. */
const NEAR_MS = 5_000;
/** Fewer were in hand, and handed on before they were logged. */
const MIN_REACHED = 5;

/**
 * Queues that grew between services, read off the ids that these hand on. A queue grows where less leaves it or more comes
 * (Little 1961). One that grew only because the one before it was worked off is not told. `repeated`: fields in which few ids
 * come again and again.
 */
export function queues(
  sources: readonly IdSource[],
  repeated: readonly IdSource[],
  serviceOf: ServiceOf,
): QueueFact[] {
  const steps = groupSteps(
    sources.filter(({ set }) => !set.sampled),
    serviceOf,
  );
  // A service whose ids are not all known would be missing from the way, and the next one blamed in its place.
  const gapped = sources.filter(({ set }) => set.sampled);
  const hops = findHops(steps).filter(
    ({ to }) => !gapped.some((source) => to.sources.some((own) => pairIds(own, source))),
  );
  const endMs = steps.reduce(
    (lastMs, step) =>
      Math.max(lastMs, ...step.sources.map(({ collector }) => collector.activity.lastMs ?? 0)),
    0,
  );
  const found = hops.flatMap((hop) => {
    const waits = measureWaits(hop, steps, endMs);
    const later = downstreamHops(hop, hops).map(({ to }) => to);
    const reachedDownstream = ({ hash, done }: Passage): boolean =>
      !done && later.some(({ visits }) => visits.has(hash));
    return waits.episodes.flatMap((late): QueueFact[] => {
      const queue = describeQueue(hop, waits, late);
      if (queue === undefined) return [];
      return [
        {
          ...queue,
          stuckAt: stuckAt(hop, [...sources, ...repeated], queue.startMs),
          downstream: [...new Set(later.flatMap(instanceNames))],
          reachedDownstream: late.filter(reachedDownstream).length >= MIN_REACHED,
        },
      ];
    });
  });
  found.sort((a, b) => b.depth - a.depth);
  return found.filter(
    (queue, i) =>
      !found.slice(0, i).some((other) => isSameQueue(other, queue)) &&
      !found.some((before) => isCatchUpSurge(before, queue)),
  );
}

/** The hops that come after one, near or far. */
function downstreamHops({ to: { service } }: Hop, hops: readonly Hop[]): Hop[] {
  const reached = reachableFrom(service, hops);
  return hops.filter(({ from, to }) => reached.has(from.service) && to.service !== service);
}

/** Whether two steps of one receiver show one queue. */
function isSameQueue(one: QueueFact, other: QueueFact): boolean {
  return one.stream === other.stream && one.startMs <= other.endMs && other.startMs <= one.endMs;
}

function isCatchUpSurge(before: QueueFact, queue: QueueFact): boolean {
  return (
    queue.isFlood &&
    before.downstream.includes(queue.stream) &&
    queue.startMs >= (before.isFlood ? before.startMs : before.endMs) - NEAR_MS &&
    queue.startMs <= before.untilMs + NEAR_MS
  );
}

/** Queues that give up do so after fewer tries. */
const MIN_TRIES = 6;
const STUCK_WITHIN_MS = 5_000;

/** The message of which a receiver complains again and again from when its queue begins to grow, where it does so of no other. */
export function stuckAt({ from, to }: Hop, sources: readonly IdSource[], startMs: number): Queue['stuckAt'] {
  const receivers = instanceNames(to);
  const errors = sources.filter(
    ({ collector, templateId }) =>
      receivers.includes(collector.stream) && isProblem(collector.templates.get(templateId)?.level),
  );
  const tried = errors.flatMap(({ collector, set }) =>
    [...set.ids].flatMap(([hash, { count, firstMs, excerpt }]) =>
      from.visits.has(hash) && count >= MIN_TRIES && Math.abs(firstMs - startMs) <= STUCK_WITHIN_MS && excerpt
        ? { hash, tries: count, first: { ...excerpt, stream: collector.stream } }
        : [],
    ),
  );
  const [one] = tried;
  return one && tried.every(({ hash }) => hash === one.hash)
    ? { tries: one.tries, first: one.first }
    : undefined;
}

/** One message on a hop. */
export interface Passage {
  hash: number;
  sent: Visit;
  /** Undefined where no record tells that the receiver got it done. */
  done: Visit | undefined;
  /** Until it was done, or until the logs end. */
  waitMs: number;
}

/** The messages of a hop in the order in which they were sent, and among them those that were not done in time. */
export interface Waits {
  all: Passage[];
  /** What the receiver got done of other senders. */
  fromOtherSenders: Visit[];
  usualMs: number;
  /** What takes longer is late. */
  limitMs: number;
  /** One list for each time in which clearly more were not than usual. */
  episodes: Passage[][];
}

const MIN_LATE_MS = 2_000;
/** Times the tenth percentile: one that takes its messages in rounds lets none wait longer. */
const TIMES_USUAL = 10;
const MIN_PASSAGES = 12;

/** Which messages waited on a hop, or are not done by `endMs`. `steps`: where else the receiver may tell what became of one. */
export function measureWaits({ from, to }: Hop, steps: readonly Step[], endMs: number): Waits {
  const outcomes = [to, ...steps.filter((step) => isOutcome(step, to))];
  const all: Passage[] = [];
  for (const [hash, sent] of from.visits) {
    if (sent.timeMs < firstVisitMs(to) || (hash & to.mask) !== 0) continue;
    const done = outcomes.find(({ visits }) => visits.has(hash))?.visits.get(hash);
    all.push({ hash, sent, done, waitMs: (done?.timeMs ?? endMs) - sent.timeMs });
  }
  const delays = all.flatMap(({ done, waitMs }) => (done ? waitMs : []));
  const limitMs = Math.max(MIN_LATE_MS, TIMES_USUAL * quantile(delays, 0.1));
  const due = all.filter(({ done, waitMs }) => done !== undefined || waitMs > limitMs);
  return {
    all,
    fromOtherSenders: [...to.visits].flatMap(([hash, visit]) =>
      hash & from.mask || from.visits.has(hash) ? [] : visit,
    ),
    usualMs: Math.max(0, median(delays.filter((ms) => ms <= limitMs))),
    limitMs,
    episodes: delays.length < MIN_PASSAGES ? [] : denseRuns(due, ({ waitMs }) => waitMs > limitMs),
  };
}

/** Whether a service logs one step in place of another: a failure, a refusal. A step before the other begins with the same ids. */
function isOutcome(step: Step, usual: Step): boolean {
  if (step === usual || step.service !== usual.service) return false;
  const first = [...usual.visits.keys()].slice(0, MIN_PASSAGES);
  return first.filter((hash) => step.visits.has(hash)).length < first.length / 2;
}

/** Of the first so many messages it is taken how many are for this receiver at all. */
const FIRST_PASSAGES = 100;
const MIN_STRAY = 0.02;
/** In trouble this share of those that usually are done in time is not: one instance in five may stand still. */
const AFFECTED_SHARE = 0.2;
/** Chance gives such a run once in e to the power of this. */
const BEYOND_CHANCE = 14;

/** The runs in which far more are late than usual, by the cumulative sum of log-likelihood ratios (Page 1954). */
function denseRuns(due: readonly Passage[], isLate: (one: Passage) => boolean): Passage[][] {
  const first = due.slice(0, FIRST_PASSAGES);
  const last = first.findLastIndex(({ done }) => done);
  const stray = Math.max(MIN_STRAY, first.slice(0, last).filter(({ done }) => !done).length / (last + 1));
  const [lateScore, timelyScore] = [
    Math.log((stray + (1 - stray) * AFFECTED_SHARE) / stray),
    Math.log(1 - AFFECTED_SHARE),
  ];
  const runs: Passage[][] = [];
  let run = { from: 0, to: 0, sum: 0, max: 0 };
  for (let i = 0; i <= due.length; i++) {
    const one = due[i];
    if (one) run.sum += isLate(one) ? lateScore : timelyScore;
    if (run.sum > run.max) Object.assign(run, { to: i + 1, max: run.sum });
    if (one && run.sum > 0 && run.sum > run.max - BEYOND_CHANCE) continue;
    if (run.max >= BEYOND_CHANCE) runs.push(due.slice(run.from, run.to).filter(isLate));
    run = { from: i + 1, to: i + 1, sum: 0, max: 0 };
  }
  return runs.filter(({ length }) => length >= MIN_PASSAGES);
}

const MIN_WAIT_MS = 8_000;
/** The pace before is that of so long a time at most, and of so many messages at least. */
const USUAL_FOR_MS = 300_000;
const MIN_USUAL = 12;
/** What was in hand is still done. */
const EDGE_MS = 1_000;

/** The queue in which some messages of a hop waited; undefined where they waited little, or were merely slow on their way. */
export function describeQueue(
  { from, to }: Hop,
  waits: Waits,
  late: readonly Passage[],
): Omit<QueueFact, 'downstream' | 'reachedDownstream' | 'stuckAt'> | undefined {
  const startMs = late[0]?.sent.timeMs ?? 0;
  const before = waits.all.filter(
    ({ sent }) => sent.timeMs < startMs && sent.timeMs >= startMs - USUAL_FOR_MS,
  );
  const [scale, beforeMs] = [(from.mask | to.mask) + 1, startMs - (before[0]?.sent.timeMs ?? 0)];
  if (before.length < MIN_USUAL || beforeMs < MIN_WAIT_MS) return undefined;
  const { outcome, endMs, untilMs } = findOutcome(waits, late);
  const work = [...waits.all.flatMap(({ done }) => done ?? []), ...waits.fromOtherSenders];
  const paces = measurePaces(
    work.filter(({ timeMs }) => isWithin(timeMs, startMs - beforeMs, startMs)),
    work.filter(({ timeMs }) => isWithin(timeMs, startMs + EDGE_MS, endMs - EDGE_MS)),
    (endMs - startMs - 2 * EDGE_MS) / beforeMs,
  );
  const delivered = late.filter(({ done }) => done);
  const isQueue = outcome !== 'lost' && isLong(delivered) && (outcome !== 'drained' || drains(delivered));
  if (!isQueue && !(paces.some(isStalled) && endMs - startMs >= MIN_WAIT_MS)) return undefined;
  const sent = waits.all.filter((one) => isWithin(one.sent.timeMs, startMs, endMs));
  const share = before.filter(({ done }) => done).length / before.length;
  const depth = sent.length * share - sent.filter(({ done }) => done && done.timeMs < endMs).length;
  const longestMs = Math.max(...late.map(({ waitMs }) => waitMs));
  return {
    kind: 'queue',
    stream: paces[0]?.stream ?? '',
    startMs,
    endMs,
    excerpts: [],
    unprocessed: late
      .flatMap(({ sent: { excerpt, stream }, done }) => (excerpt && !done ? { ...excerpt, stream } : []))
      .slice(0, 2),
    contrasts: toContrasts(
      delivered.flatMap(({ sent, done, waitMs }) => (done && waitMs >= longestMs / 2 ? [[sent, done]] : [])),
    ),
    senders: instanceNames(from),
    field: to.field,
    paces: paces.map((pace) => ({ ...pace, done: pace.done * scale, expected: pace.expected * scale })),
    isFlood: paces.reduce((lacking, { done, expected }) => lacking + expected - done, 0) < depth / 2,
    usualPerS: (before.length * scale * 1_000) / beforeMs,
    sentPerS: (sent.length * scale * 1_000) / (endMs - startMs),
    depth: Math.round(depth * scale),
    usualWaitMs: waits.usualMs,
    longestWaitMs: longestMs,
    outcome: outcome,
    untilMs,
  };
}

/** A queue that is no shorter than this share of its longest has not begun to shrink. */
const NEAR_PEAK = 0.9;

function findOutcome(
  { all, limitMs }: Waits,
  late: readonly Passage[],
): Pick<QueueFact, 'outcome' | 'endMs' | 'untilMs'> {
  const lastSentMs = late.at(-1)?.sent.timeMs ?? 0;
  const unprocessed = late.filter(({ done }) => !done);
  const wentOn = all.filter(({ sent, done }) => done && sent.timeMs > lastSentMs).length >= MIN_USUAL;
  if (wentOn && unprocessed.length > late.length * lostShare(all, late))
    return { outcome: 'lost', endMs: lastSentMs, untilMs: lastSentMs };
  const waiting = wentOn ? late.filter(({ done }) => done) : late;
  const untilMs = Math.max(...waiting.map(({ sent, waitMs }) => sent.timeMs + waitMs));
  const peak = findPeak(waiting);
  if (wentOn || unprocessed.length === 0) return { outcome: 'drained', endMs: peak.atMs, untilMs };
  const grows = unprocessed.length >= peak.depth * NEAR_PEAK || untilMs - peak.atMs <= 2 * limitMs;
  return grows
    ? { outcome: 'growing', endMs: untilMs, untilMs }
    : { outcome: 'draining', endMs: peak.atMs, untilMs };
}

/** Of the late ones no more than this share lack where they were not lost: those for other receivers, and half of the rest. */
function lostShare(all: readonly Passage[], late: readonly Passage[]): number {
  const before = all.filter(({ sent }) => sent.timeMs < (late[0]?.sent.timeMs ?? 0));
  return (1 + before.filter(({ done }) => !done).length / before.length) / 2;
}

/** When the most waited at once; of several such times the last. */
function findPeak(waiting: readonly Passage[]): { atMs: number; depth: number } {
  const changes = waiting.flatMap(({ sent, done }): [number, number][] => [
    [sent.timeMs, 1],
    [done?.timeMs ?? Number.POSITIVE_INFINITY, -1],
  ]);
  let [depth, peak] = [0, { atMs: 0, depth: 0 }];
  for (const [atMs, by] of changes.sort((a, b) => a[0] - b[0])) {
    if (by < 0 && depth >= peak.depth) peak = { atMs, depth };
    depth += by;
  }
  return peak;
}

function isLong(delivered: readonly Passage[]): boolean {
  return delivered.filter(({ waitMs }) => waitMs >= MIN_WAIT_MS).length >= MIN_USUAL;
}

/** Whether the last to wait waited little. Messages that are slow on their way are as slow to the last. */
function drains(delivered: readonly Passage[]): boolean {
  const waits = delivered.map(({ waitMs }) => waitMs);
  return median(waits.slice(-Math.ceil(waits.length / 20))) < quantile(waits, 0.95) / 2;
}

/** `ratio`: how much longer the time meanwhile is than the time before. */
function measurePaces(before: readonly Visit[], during: readonly Visit[], ratio: number): Pace[] {
  const streams = new Set([...before, ...during].map(({ stream }) => stream));
  return [...streams].sort().map((stream) => {
    const countOf = (some: readonly Visit[]): number =>
      some.filter((visit) => visit.stream === stream).length;
    return { stream, done: countOf(during), expected: countOf(before) * ratio };
  });
}

function isWithin(timeMs: number, fromMs: number, toMs: number): boolean {
  return timeMs >= fromMs && timeMs <= toMs;
}

const STALLED = 0.05;
/** By chance so many are not missed once in 100,000 times. */
const MIN_EXPECTED = 12;

/** Whether an instance got next to nothing done. */
export function isStalled({ done, expected }: Pace): boolean {
  return expected >= MIN_EXPECTED && done <= expected * STALLED;
}
