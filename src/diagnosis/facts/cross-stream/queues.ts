import { median, quantile } from '../../../common/statistics/quantile.ts';
import { isProblem } from '../../../logs/event.ts';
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

/** An event at one service affects the next within this time. */
const NEAR_MS = 5_000;
/** Fewer messages may just have been in progress, and forwarded before they were logged. */
const MIN_REACHED = 5;

/**
 * Finds backlogs between services from the ids that they pass on. A queue grows when departures fall or arrivals
 * rise (Little 1961). One that grew only because an upstream queue drained into it is not reported.
 * @param repeated fields in which a few ids recur many times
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
  // A service with incomplete ids would be missing from the flow, and the next one would be blamed instead.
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
    return waits.spells.flatMap((late): QueueFact[] => {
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

function downstreamHops({ to: { service } }: Hop, hops: readonly Hop[]): Hop[] {
  const reached = reachableFrom(service, hops);
  return hops.filter(({ from, to }) => reached.has(from.service) && to.service !== service);
}

/** Whether two steps of one receiver show the same queue. */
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

/** Queues with a retry limit give up after fewer attempts. */
const MIN_TRIES = 6;
const STUCK_WITHIN_MS = 5_000;

/**
 * The message that the receiver keeps logging errors about from when the queue starts to grow, if there is exactly
 * one.
 */
function stuckAt({ from, to }: Hop, sources: readonly IdSource[], startMs: number): Queue['stuckAt'] {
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
interface Passage {
  hash: number;
  sent: Visit;
  /** Undefined if the receiver never logged it as processed. */
  done: Visit | undefined;
  /** The time until it was processed, or until the logs end. */
  waitMs: number;
}

/** The messages of a hop in send order, and the spells of late ones. */
interface Waits {
  all: Passage[];
  /** Messages from other senders that the receiver processed. */
  fromOtherSenders: Visit[];
  usualMs: number;
  /** A message that waits longer is late. */
  limitMs: number;
  /** One list per spell with significantly more late messages than usual. */
  spells: Passage[][];
}

const MIN_LATE_MS = 2_000;
/** A multiple of the 10th percentile of the delay. A consumer that polls in batches stays below it. */
const TIMES_USUAL = 10;
const MIN_PASSAGES = 12;

/**
 * Measures how long each message of a hop waited, up to `endMs`. `steps` are searched for other outcomes that the
 * receiver logs.
 */
function measureWaits({ from, to }: Hop, steps: readonly Step[], endMs: number): Waits {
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
    spells: delays.length < MIN_PASSAGES ? [] : denseRuns(due, ({ waitMs }) => waitMs > limitMs),
  };
}

/** Whether a step replaces the usual one, like a failure or rejection. A preceding step would share its first ids. */
function isOutcome(step: Step, usual: Step): boolean {
  if (step === usual || step.service !== usual.service) return false;
  const first = [...usual.visits.keys()].slice(0, MIN_PASSAGES);
  return first.filter((hash) => step.visits.has(hash)).length < first.length / 2;
}

/** The first messages are used to estimate the share that is not meant for this receiver. */
const FIRST_PASSAGES = 100;
const MIN_STRAY = 0.02;
/** The share of normally timely messages that is late in an incident, as when one instance in five stalls. */
const AFFECTED_SHARE = 0.2;
/** The log-likelihood ratio that a run needs: it occurs by chance about once in e^14. */
const BEYOND_CHANCE = 14;

/** Finds runs with far more late messages than usual, by a cumulative sum of log-likelihood ratios (Page 1954). */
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
/** The baseline rate uses at most this much time and at least `MIN_USUAL` messages. */
const USUAL_FOR_MS = 300_000;
const MIN_USUAL = 12;
/** Ignored at both ends of the interval, because work in progress still completes. */
const EDGE_MS = 1_000;

/**
 * Describes the queue behind a spell of late messages. Undefined if the waits were short or were only transit
 * delay.
 */
function describeQueue(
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
    outcome,
    untilMs,
  };
}

/** A queue above this share of its peak has not started to shrink. */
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

/** The share of late messages that can be absent without a loss: those for other receivers, plus half of the rest. */
function lostShare(all: readonly Passage[], late: readonly Passage[]): number {
  const before = all.filter(({ sent }) => sent.timeMs < (late[0]?.sent.timeMs ?? 0));
  return (1 + before.filter(({ done }) => !done).length / before.length) / 2;
}

/** The time and depth of the queue's peak. The last one wins a tie. */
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

/** Whether the last messages waited only briefly, as in a draining queue. A transit delay would affect them equally. */
function drains(delivered: readonly Passage[]): boolean {
  const waits = delivered.map(({ waitMs }) => waitMs);
  return median(waits.slice(-Math.ceil(waits.length / 20))) < quantile(waits, 0.95) / 2;
}

/** `ratio` is the length of the spell divided by that of the baseline. */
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
/** With this many expected, a count of zero has a probability below 1 in 100,000. */
const MIN_EXPECTED = 12;

/** Whether an instance processed almost nothing. */
export function isStalled({ done, expected }: Pace): boolean {
  return expected >= MIN_EXPECTED && done <= expected * STALLED;
}
