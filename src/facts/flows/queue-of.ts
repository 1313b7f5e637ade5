import { median, quantile } from '../../statistics/quantile.ts';
import { contrastsOf } from '../excerpt.ts';
import type { QueueFact } from '../fact.ts';
import type { Hop } from './hops-of.ts';
import { isStalled, type Pace } from './queue.ts';
import { streamsOf, type Visit } from './steps-of.ts';
import type { Passage, Waits } from './waits-of.ts';

const MIN_WAIT_MS = 8_000;
/** The pace before is that of so long a time at most, and of so many messages at least. */
const USUAL_FOR_MS = 300_000;
const MIN_USUAL = 12;
/** What was in hand is still done. */
const EDGE_MS = 1_000;

/** The queue in which some messages of a hop waited; undefined where they waited little, or were merely slow on their way. */
export function queueOf(
  { from, to }: Hop,
  waits: Waits,
  late: readonly Passage[],
): Omit<QueueFact, 'behind' | 'cameFurther' | 'flowsElsewhere' | 'stuckAt'> | undefined {
  const startMs = late[0]?.sent.timeMs ?? 0;
  const before = waits.all.filter(
    ({ sent }) => sent.timeMs < startMs && sent.timeMs >= startMs - USUAL_FOR_MS,
  );
  const [scale, beforeMs] = [(from.mask | to.mask) + 1, startMs - (before[0]?.sent.timeMs ?? 0)];
  if (before.length < MIN_USUAL || beforeMs < MIN_WAIT_MS) return undefined;
  const { fate, endMs, untilMs } = courseOf(waits, late);
  const work = [...waits.all.flatMap(({ done }) => done ?? []), ...waits.ofOthers];
  const paces = pacesOf(
    work.filter(({ timeMs }) => isWithin(timeMs, startMs - beforeMs, startMs)),
    work.filter(({ timeMs }) => isWithin(timeMs, startMs + EDGE_MS, endMs - EDGE_MS)),
    (endMs - startMs - 2 * EDGE_MS) / beforeMs,
  );
  const came = late.filter(({ done }) => done);
  const isQueue = fate !== 'lost' && isLong(came) && (fate !== 'drained' || drains(came));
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
    undone: late
      .flatMap(({ sent: { seen, stream }, done }) => (seen && !done ? { ...seen, stream } : []))
      .slice(0, 2),
    contrasts: contrastsOf(
      came.flatMap(({ sent, done, waitMs }) => (done && waitMs >= longestMs / 2 ? [[sent, done]] : [])),
    ),
    senders: streamsOf(from),
    field: to.field,
    paces: paces.map((pace) => ({ ...pace, done: pace.done * scale, expected: pace.expected * scale })),
    isFlood: paces.reduce((lacking, { done, expected }) => lacking + expected - done, 0) < depth / 2,
    usualPerS: (before.length * scale * 1_000) / beforeMs,
    sentPerS: (sent.length * scale * 1_000) / (endMs - startMs),
    depth: Math.round(depth * scale),
    usualWaitMs: waits.usualMs,
    longestWaitMs: longestMs,
    fate,
    untilMs,
  };
}

/** A queue that is no shorter than this share of its longest has not begun to shrink. */
const AS_LONG = 0.9;

function courseOf(
  { all, limitMs }: Waits,
  late: readonly Passage[],
): Pick<QueueFact, 'fate' | 'endMs' | 'untilMs'> {
  const lastSentMs = late.at(-1)?.sent.timeMs ?? 0;
  const undone = late.filter(({ done }) => !done);
  const wentOn = all.filter(({ sent, done }) => done && sent.timeMs > lastSentMs).length >= MIN_USUAL;
  if (wentOn && undone.length > late.length * lostShare(all, late))
    return { fate: 'lost', endMs: lastSentMs, untilMs: lastSentMs };
  const waiting = wentOn ? late.filter(({ done }) => done) : late;
  const untilMs = Math.max(...waiting.map(({ sent, waitMs }) => sent.timeMs + waitMs));
  const peak = peakOf(waiting);
  if (wentOn || undone.length === 0) return { fate: 'drained', endMs: peak.atMs, untilMs };
  const grows = undone.length >= peak.depth * AS_LONG || untilMs - peak.atMs <= 2 * limitMs;
  return grows
    ? { fate: 'growing', endMs: untilMs, untilMs }
    : { fate: 'draining', endMs: peak.atMs, untilMs };
}

/** Of the late ones no more than this share lack where they were not lost: those for other receivers, and half of the rest. */
function lostShare(all: readonly Passage[], late: readonly Passage[]): number {
  const before = all.filter(({ sent }) => sent.timeMs < (late[0]?.sent.timeMs ?? 0));
  return (1 + before.filter(({ done }) => !done).length / before.length) / 2;
}

/** When the most waited at once; of several such times the last. */
function peakOf(waiting: readonly Passage[]): { atMs: number; depth: number } {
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

function isLong(came: readonly Passage[]): boolean {
  return came.filter(({ waitMs }) => waitMs >= MIN_WAIT_MS).length >= MIN_USUAL;
}

/** Whether the last to wait waited little. Messages that are slow on their way are as slow to the last. */
function drains(came: readonly Passage[]): boolean {
  const waits = came.map(({ waitMs }) => waitMs);
  return median(waits.slice(-Math.ceil(waits.length / 20))) < quantile(waits, 0.95) / 2;
}

/** `ratio`: how much longer the time meanwhile is than the time before. */
function pacesOf(before: readonly Visit[], meanwhile: readonly Visit[], ratio: number): Pace[] {
  const streams = new Set([...before, ...meanwhile].map(({ stream }) => stream));
  return [...streams].sort().map((stream) => {
    const countOf = (some: readonly Visit[]): number =>
      some.filter((visit) => visit.stream === stream).length;
    return { stream, done: countOf(meanwhile), expected: countOf(before) * ratio };
  });
}

function isWithin(timeMs: number, fromMs: number, toMs: number): boolean {
  return timeMs >= fromMs && timeMs <= toMs;
}
