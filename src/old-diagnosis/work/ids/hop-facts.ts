/** Finds the periods in which ids were lost, late, queued or reordered on a hop, with the one test for a change. */

import { distinct, groupBy, maxBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { contains, lengthOf, overlap, type Period } from '../../../common/interval.ts';
import { findShareRises } from '../../../common/statistics/change-test.ts';
import { median, quantile } from '../../../common/statistics/quantile.ts';
import { isRequestName } from '../../../logs/fields/names.ts';
import { type Contrast, compareExcerpts, type StreamExcerpt } from '../../read/excerpt.ts';
import type { FactBase } from '../../read/fact.ts';
import { MIN_OUTAGE_MS, SAME_MOMENT_MS, SUSTAINED_MS } from '../../read/time-scales.ts';
import { quote } from '../entries.ts';
import { type Hop, hopsOf, MIN_TRIES, type Passage } from './hops.ts';
import { type Cohort, countIds, isSetback } from './stories.ts';

export type HopFact = LossFact | DelayFact | QueueFact | OutOfOrderFact;

/** The fields that losses, delays and queues share. `stream` is a receiver. */
interface HopFactBase extends FactBase {
  /** What the records call the ids. */
  field: string;
  /** The nodes that sent the affected ids, and whether those of another sender arrived on time meanwhile. */
  senders: string[];
  isSenderSpecific: boolean;
  count: number;
}

/** Ids never took the step that usually follows, although later ones did. */
interface LossFact extends HopFactBase {
  kind: 'loss';
  /** The number of ids that were sent. */
  total: number;
  /** The senders' records of some of them. */
  excerpts: StreamExcerpt[];
}

/** Ids took much longer than usual from one service to the next. */
interface DelayFact extends HopFactBase {
  kind: 'delay';
  /** The median time, usually and in the period. */
  usualMs: number;
  lateMs: number;
}

/** A backlog between two services. `endMs` is when it was longest, and `count` how long it was then. */
interface QueueFact extends HopFactBase {
  kind: 'queue';
  paces: Pace[];
  /** It grew because more was sent, not because less was processed. */
  isFlood: boolean;
  /** Messages sent per second, before and during the growth. */
  usualPerS: number;
  sentPerS: number;
  usualMs: number;
  longestMs: number;
  /** `drained`: all were processed. `draining`, `growing`: the trend when the logs end. */
  outcome: 'drained' | 'draining' | 'growing';
  /** When the last delayed message was processed, or the end of the logs. */
  untilMs: number;
  /** The senders' records of some messages that were never processed. */
  excerpts: StreamExcerpt[];
  /** The first message, if the receiver keeps failing on it, with its first error. */
  stuckAt: { tries: number; first: StreamExcerpt } | undefined;
  downstream: readonly string[];
}

/** The messages that one receiver processed while a queue grew, and the number that its earlier rate predicts. */
export interface Pace {
  stream: string;
  done: number;
  expected: number;
}

/** Many values of a sequence arrive after higher ones for a while. */
export interface OutOfOrderFact extends FactBase {
  kind: 'out-of-order';
  templateId: number;
  field: string;
  /** The number of late values, and of all values in the interval. */
  late: number;
  among: number;
  /** The median number of positions by which they were late. */
  places: number;
  /** The stream that logged the same values in order, presumably as their sender. */
  sentBy?: string;
}

/** An id is overdue after this many times the usual delay, and at least `SAME_MOMENT_MS`. */
const TIMES_USUAL = 10;
/** This many ids show what is usual, or that a receiver went on. */
const MIN_USUAL = 12;
const MIN_AFFECTED = { lost: 3, late: 6 };
/** The usual rate is taken from this much time before a queue. */
const USUAL_FOR_MS = 300_000;
const MAX_EXCERPTS = 4;

/**
 * The losses, delays, queues and reorderings on the hops of some cohorts.
 * @param periodOf the time that the log of a node covers
 */
export function hopFactsOf(cohorts: readonly Cohort[], periodOf: (stream: string) => Period): HopFact[] {
  const hops = cohorts.flatMap((cohort) => hopsOf(cohort, periodOf));
  const all = hops
    .flatMap((hop) => [...overdueFacts(hop, hops.length), ...reorderings(hop, hops.length)])
    .sort((a, b) => Number(isRequestName(a.field)) - Number(isRequestName(b.field)));
  const queues = all.filter((fact) => fact.kind === 'queue');
  // A queue that drains floods the next one.
  const isCatchUp = (fact: HopFact): boolean =>
    fact.kind === 'queue' &&
    fact.isFlood &&
    queues.some(
      ({ downstream, startMs, untilMs }) =>
        downstream.includes(fact.stream) &&
        contains({ startMs, endMs: untilMs }, fact.startMs, MIN_OUTAGE_MS),
    );
  // A record may have several ids for the same work. That of the message says more than that of the request.
  const isSame = (a: HopFact, b: HopFact): boolean =>
    a.kind === b.kind && a.stream === b.stream && overlap(a, b);
  return all.filter((fact, i) => !isCatchUp(fact) && all.findIndex((other) => isSame(fact, other)) === i);
}

/** The runs of passages that pass a test, where they are far more frequent than elsewhere. */
function spellsAmong(
  passages: readonly Passage[],
  test: (one: Passage) => boolean,
  tried: number,
): Passage[][] {
  const events = passages.flatMap((one, i) => (test(one) ? i : []));
  return findShareRises(events, passages.length, tried)
    .filter(({ events: [first = 0] }) => first >= MIN_USUAL)
    .map((rise) => rise.events.flatMap((i) => passages[i] ?? []));
}

function overdueFacts(hop: Hop, tried: number): HopFact[] {
  const limitMs = Math.max(SAME_MOMENT_MS, TIMES_USUAL * hop.usualMs);
  const isOverdue = ({ waitMs }: Passage): boolean => waitMs > limitMs;
  const due = hop.passages.filter((one) => one.done !== undefined || isOverdue(one));
  const lastDone = due.findLast(({ done }) => done !== undefined);
  return spellsAmong(due, isOverdue, tried).flatMap((spell): HopFact | [] => {
    const sent = periodOfSending(spell);
    const senders = distinct(spell.map((one) => one.sent.entry.stream));
    const others = due.filter(
      (one) => contains(sent, sentMs(one)) && !senders.includes(one.sent.entry.stream),
    );
    const base = {
      ...sent,
      stream:
        spell.find(({ done }) => done && hop.receivers.includes(done.entry.stream))?.done?.entry.stream ??
        hop.receivers[0] ??
        '',
      field: spell[0]?.sent.entry.idName ?? '',
      senders,
      isSenderSpecific: others.length >= MIN_AFFECTED.late,
    };
    const queue = hop.isWithinService ? undefined : queueOf(hop, spell, base);
    const skipped = spell.filter((one) => !one.done && lastDone && sentMs(one) < sentMs(lastDone));
    const wentOn = due.filter((one) => one.done && sentMs(one) > sent.endMs).length >= MIN_USUAL;
    // One of several receivers that hangs also leaves ids behind, while the others go on.
    if (2 * skipped.length > spell.length && (wentOn || !queue?.paces.some(isStalled))) {
      if (skipped.length < MIN_AFFECTED.lost) return [];
      const excerpts = skipped.slice(0, MAX_EXCERPTS).map((one) => quote(one.sent.entry));
      return { ...base, kind: 'loss', count: countOf(skipped), total: countOf(due), excerpts };
    }
    return queue ?? (hop.isWithinService ? [] : delayOf(hop, spell, base));
  });
}

type Base = Omit<HopFactBase, 'count' | 'excerpts'>;

/** The delay that a spell of late arrivals shows. None if the waits hardly vary, as when a wrong clock shifts them. */
function delayOf({ usualMs }: Hop, spell: readonly Passage[], base: Base): DelayFact | [] {
  const late = spell.filter(({ done }) => done && !isSetback(done));
  const waits = late.map(({ waitMs }) => waitMs);
  const lateMs = median(waits);
  if (late.length < MIN_AFFECTED.late || quantile(waits, 0.9) - quantile(waits, 0.1) <= lateMs / 10)
    return [];
  const excerpts = late.slice(0, MAX_EXCERPTS).flatMap(({ done }) => (done ? quote(done.entry) : []));
  const endMs = base.endMs + (waits.at(-1) ?? 0);
  return {
    ...base,
    kind: 'delay',
    endMs,
    count: countOf(late),
    usualMs,
    lateMs,
    excerpts,
    contrasts: contrastsOf(late),
  };
}

/**
 * The queue behind a spell of overdue ids: it grows when departures fall or arrivals rise (Little 1961). Undefined if
 * the waits were short, or stayed long to the end of the spell as a delay in transit does.
 */
function queueOf(hop: Hop, spell: readonly Passage[], base: Base): QueueFact | undefined {
  const { startMs } = base;
  const before = hop.passages.filter((one) => sentMs(one) < startMs && sentMs(one) >= startMs - USUAL_FOR_MS);
  const usual = { startMs: periodOfSending(before).startMs, endMs: startMs };
  if (lengthOf(usual) < SUSTAINED_MS) return undefined;
  const delivered = spell.filter(({ done }) => done);
  const waiting = spell.filter(({ done }) => !done);
  const isDrained = waiting.length === 0 || spell.at(-1)?.done !== undefined;
  const queued = isDrained ? delivered : spell;
  const peak = peakOf(queued);
  const outcome = isDrained ? 'drained' : waiting.length >= peak.depth * NEAR_PEAK ? 'growing' : 'draining';
  const endMs = outcome === 'growing' ? hop.untilMs : peak.atMs;
  // Work in progress still completes at the edges.
  const during = { startMs: startMs + SAME_MOMENT_MS, endMs: endMs - SAME_MOMENT_MS };
  const doneIn = (period: Period, stream: string): number =>
    countOf(
      hop.passages.filter(({ done }) => done?.entry.stream === stream && contains(period, done.entry.timeMs)),
    );
  const paces = hop.receivers.map((stream) => ({
    stream,
    done: doneIn(during, stream),
    expected: (doneIn(usual, stream) * lengthOf(during)) / lengthOf(usual),
  }));
  const waits = delivered.map(({ waitMs }) => waitMs);
  const isLong = waits.filter((ms) => ms >= SUSTAINED_MS).length >= MIN_USUAL;
  const drains = !isDrained || median(waits.slice(-Math.ceil(waits.length / 20))) < quantile(waits, 0.95) / 2;
  if (!(isLong && drains) && !(paces.some(isStalled) && endMs - startMs >= SUSTAINED_MS)) return undefined;
  const longestMs = maxBy(queued, ({ waitMs }) => waitMs)?.waitMs ?? 0;
  const failures = spell[0]?.story.steps.filter(isSetback) ?? [];
  const sent = hop.passages.filter((one) => contains({ startMs, endMs }, sentMs(one)));
  return {
    ...base,
    kind: 'queue',
    endMs,
    count: Math.round(peak.depth),
    paces,
    isFlood: sumBy(paces, ({ done, expected }) => expected - done) < peak.depth / 2,
    usualPerS: (countOf(before) * 1_000) / lengthOf(usual),
    sentPerS: (countOf(sent) * 1_000) / (endMs - startMs),
    usualMs: hop.usualMs,
    longestMs,
    outcome,
    untilMs: queued.reduce((last, one) => Math.max(last, sentMs(one) + one.waitMs), endMs),
    excerpts: (isDrained ? [] : waiting.slice(0, 2)).map((one) => quote(one.sent.entry)),
    contrasts: contrastsOf(delivered.filter(({ waitMs }) => waitMs >= longestMs / 2)),
    stuckAt:
      failures[0] && failures.length >= MIN_TRIES
        ? { tries: failures.length, first: quote(failures[0].entry) }
        : undefined,
    downstream: hop.downstream,
  };
}

/** A queue above this share of its peak has not started to shrink. */
const NEAR_PEAK = 0.9;

/** The time and depth of a queue's peak. The last one wins a tie. */
function peakOf(queued: readonly Passage[]): { atMs: number; depth: number } {
  const moves = queued.flatMap(({ story, sent, done }): [number, number][] => [
    [sent.entry.timeMs, story.weight],
    [done?.entry.timeMs ?? Infinity, -story.weight],
  ]);
  let [depth, peak] = [0, { atMs: 0, depth: 0 }];
  for (const [atMs, by] of moves.sort((a, b) => a[0] - b[0])) {
    if (by < 0 && depth >= peak.depth) peak = { atMs, depth };
    depth += by;
  }
  return peak;
}

/** Whether a receiver processed at most a twentieth of what was expected, which was too much for chance. */
export function isStalled({ done, expected }: Pace): boolean {
  return expected >= MIN_USUAL && done <= expected / 20;
}

/** An id is out of order if it is this many places late, because neighbors swap whenever two are processed at once. */
const MIN_PLACES = 2;

/** Spells in which numbered ids reach one receiver in another order than one sender logged them. */
function reorderings({ passages, isWithinService }: Hop, tried: number): OutOfOrderFact[] {
  if (isWithinService) return [];
  const routes = groupBy(
    passages.filter(({ done }) => done),
    ({ sent, done }) => `${sent.entry.stream} ${done?.entry.stream}`,
  );
  return [...routes.values()].flatMap((own) => {
    const numbers = own.map(({ story }) => story.first.entry.serial);
    // Only ids that count up have an order that the receiver could rely on.
    if (!numbers.every((number, i) => number > (numbers[i - 1] ?? -1))) return [];
    const passed = new Map<Passage, { places: number; by: Passage }>();
    let newest: [number, Passage] | undefined;
    for (const [place, one] of [...own.entries()].sort(
      ([, a], [, b]) => sentMs(a) + a.waitMs - sentMs(b) - b.waitMs,
    )) {
      if (newest === undefined || place > newest[0]) newest = [place, one];
      else if (newest[0] - place >= MIN_PLACES) passed.set(one, { places: newest[0] - place, by: newest[1] });
    }
    return spellsAmong(own, (one) => passed.has(one), tried * routes.size).flatMap(
      (spell): OutOfOrderFact | [] => {
        const [first] = spell;
        if (first?.done === undefined || spell.length < MIN_AFFECTED.late) return [];
        const period = periodOfSending(spell);
        const pairs = spell.slice(0, 2).flatMap((one): Contrast[] => {
          const ahead = passed.get(one)?.by.done;
          return ahead && one.done ? [[quote(ahead.entry), quote(one.done.entry)]] : [];
        });
        return {
          kind: 'out-of-order',
          stream: first.done.entry.stream,
          templateId: first.done.entry.kind.templateId,
          ...period,
          field: first.sent.entry.idName,
          late: countOf(spell),
          among: countOf(own.filter((one) => contains(period, sentMs(one)))),
          places: median(spell.map((one) => passed.get(one)?.places ?? 0)),
          sentBy: first.sent.entry.stream,
          excerpts: pairs.flat().sort(compareExcerpts),
          contrasts: pairs,
        };
      },
    );
  });
}

function sentMs({ sent }: Passage): number {
  return sent.entry.timeMs;
}

/** From the sending of the first of some passages to that of the last. */
function periodOfSending(passages: readonly Passage[]): Period {
  return {
    startMs: passages[0]?.sent.entry.timeMs ?? Infinity,
    endMs: passages.at(-1)?.sent.entry.timeMs ?? 0,
  };
}

function countOf(passages: readonly Passage[]): number {
  return countIds(passages.map(({ story }) => story));
}

function contrastsOf(passages: readonly Passage[]): Contrast[] {
  return passages
    .slice(0, 2)
    .flatMap(({ sent, done }): Contrast[] => (done ? [[quote(sent.entry), quote(done.entry)]] : []));
}
