import type { Excerpt } from '../facts/excerpt.ts';
import { type Level, type LogEvent, lineNumberAt } from '../logs/event.ts';
import type { SignalAttrs } from '../signals/signal.ts';
import type { PreviousEnd } from './restarts.ts';

/** Characters kept of a line. */
export const MAX_SIGNAL_TEXT = 800;

/** A record that states a signal, as it was found in one stream's log. */
export interface SignalExcerpt extends Excerpt {
  signal: string;
  /** Of words of a start that no phrase knows: which step of one they tell, as the place of their hint in the catalogue. */
  step?: number | undefined;
  stream: string;
  attrs: SignalAttrs;
  /** About where in `text` the words end that state the signal: records of one kind differ by their values. */
  wordsEnd?: number;
  level: Level | undefined;
  templateId: number;
  /** Time of the record or, where it bears none, of the last one before it that does. */
  placedMs: number | undefined;
  /** What is to be quoted in place of `text`, which is what its program wrote: a part of a line of its file. */
  quoted?: Pick<Excerpt, 'line' | 'text'> | undefined;
  /** The first line of the record where the signal stands in a later one (a stack trace). */
  head: string | undefined;
  /** How many records it stands for where a long log was thinned. */
  weight: number;
  /** Which time of trouble it is of, where calm parts several; each is thinned for itself. */
  burst?: number;
  /** The program that wrote it, in a log that tells. */
  program?: string | undefined;
  /** Whether that is a mere neighbour of the node's service: its word counts where it names another node that has a log. */
  isColocated?: boolean;
  /** Id of the process that wrote it, and of the one that wrote the record before it. */
  pid: number | undefined;
  previousPid: number | undefined;
  /** The record of the same stream before it; kept for signals of a process's life. */
  previous: Excerpt | undefined;
  /** What that record was, where it tells of no trouble and its stream is talkative enough to judge. */
  previousEnd?: PreviousEnd | undefined;
}

/** Excerpts kept of one stream in all, and of one signal in one kind of record: at first, and at the least. */
const MAX_IN_ALL = 8_192;
const MOST_OF_A_KIND = 512;
const LEAST_OF_A_KIND = 32;
const FIRST_ONES = 16;

/** Of one signal in one kind of record: the first ones, every `stride`-th after them, and the latest. */
interface Sample {
  first: SignalExcerpt[];
  even: SignalExcerpt[];
  stride: number;
  arrivals: number;
  latest: SignalExcerpt | undefined;
}

/**
 * Excerpts of signals in bounded memory: of each signal in each kind of record the first ones and the latest are
 * kept, and of those between an even share, each standing for several, so that rates over time stay true.
 */
export class ExcerptLog {
  readonly #samples = new Map<string, Sample>();
  #mostOfAKind = MOST_OF_A_KIND;
  #size = 0;

  add(excerpt: SignalExcerpt): void {
    const key = `${excerpt.signal} ${excerpt.templateId} ${excerpt.burst ?? 0}`;
    let sample = this.#samples.get(key);
    if (!sample) {
      sample = { first: [], even: [], stride: 1, arrivals: 0, latest: undefined };
      this.#samples.set(key, sample);
    }
    if (sample.first.length < FIRST_ONES) {
      sample.first.push(excerpt);
      this.#size++;
    } else this.#sample(sample, excerpt);
    while (this.#size > MAX_IN_ALL && this.#mostOfAKind > LEAST_OF_A_KIND) {
      this.#mostOfAKind /= 2;
      for (const each of this.#samples.values())
        while (each.even.length > this.#mostOfAKind) this.#halve(each);
    }
  }

  merge(other: ExcerptLog, idOf: (templateId: number) => number): void {
    for (const excerpt of other.all()) this.add({ ...excerpt, templateId: idOf(excerpt.templateId) });
  }

  all(): SignalExcerpt[] {
    const all: SignalExcerpt[] = [];
    for (const { first, even, latest } of this.#samples.values()) {
      for (const excerpt of first) all.push(excerpt);
      for (const excerpt of even) all.push(excerpt);
      if (latest && latest !== even.at(-1)) all.push(latest);
    }
    return all;
  }

  #sample(sample: Sample, excerpt: SignalExcerpt): void {
    sample.latest = excerpt;
    if (++sample.arrivals % sample.stride !== 0) return;
    sample.even.push(sample.stride === 1 ? excerpt : { ...excerpt, weight: excerpt.weight * sample.stride });
    this.#size++;
    if (sample.even.length > this.#mostOfAKind) this.#halve(sample);
  }

  #halve(sample: Sample): void {
    const kept: SignalExcerpt[] = [];
    for (let i = 1; i < sample.even.length; i += 2) {
      const excerpt = sample.even[i];
      if (excerpt) kept.push({ ...excerpt, weight: excerpt.weight * 2 });
    }
    this.#size -= sample.even.length - kept.length;
    sample.even = kept;
    sample.stride *= 2;
  }
}

/** Lines are strings of their own; only a cut one must be copied, so that the long one is not kept alive. */
export function truncateLine(text: string): string {
  return text.length <= MAX_SIGNAL_TEXT
    ? text
    : Buffer.from(text.slice(0, MAX_SIGNAL_TEXT), 'utf8').toString('utf8');
}

/** So many characters tell where an escaped line begins. */
const FOUND_BY = 12;

/**
 * What is to be quoted of a record's line (0: the first): the line as its file holds it, in colours or escaped, from where
 * its program's words begin. What a shipper says of the machine would fill a quotation before them.
 */
export function quotedLine(event: LogEvent, offset: number): Pick<Excerpt, 'line' | 'text'> {
  const held = lineOf(event, offset);
  const written = lineOf(event.own ?? event, offset);
  const line = lineNumberAt(event, offset);
  if (held.includes(written)) return { line, text: truncateLine(written) };
  const start = held.indexOf(JSON.stringify(written.slice(0, FOUND_BY)).slice(1, -1));
  return { line, text: truncateLine(held.slice(Math.max(0, start))) };
}

function lineOf({ raw, rest }: Pick<LogEvent, 'raw' | 'rest'>, offset: number): string {
  return rest?.[offset - 1] ?? raw;
}

/** The records of one template that state signals, shared by its kinds. */
export interface Tally {
  sighted: number;
  /** So many of them are all remembered. */
  all: number;
  /** How often it began anew, and the times of the first and the latest record since. */
  episode: number;
  firstMs: number;
  lastMs: number;
}

/** So many excerpts of a template are all kept; fewer in a long log, and of those that first come late. */
const ALL_SIGHTED = 64;
const FEW_SIGHTED = 24;
const LATE = 200_000;

/** A tally of a template that is first met after so many records. */
export function newTally(records: number, isLong: boolean): Tally {
  return {
    sighted: 0,
    all: isLong || records > LATE ? FEW_SIGHTED : ALL_SIGHTED,
    episode: 0,
    firstMs: Number.NaN,
    lastMs: Number.NaN,
  };
}

/** A calm lasts so long, and as long as so many records usually take. */
const CALM_MS = 60_000;
const CALM_RECORDS = 200;
const MAX_EPISODES = 16;

/** Notes the time of a record. After a calm all are remembered again: a short incident is not lost behind a long one. */
export function noteTime(tally: Tally, timeMs: number): void {
  const calmMs = timeMs - tally.lastMs;
  const isAfterCalm =
    calmMs >= CALM_MS && calmMs * tally.sighted >= (tally.lastMs - tally.firstMs) * CALM_RECORDS;
  if (isAfterCalm && strideOf(tally) > 1 && tally.episode < MAX_EPISODES) {
    tally.episode++;
    tally.sighted = 0;
  }
  if (tally.sighted === 0) tally.firstMs = timeMs;
  tally.lastMs = timeMs;
}

/** Every how many records of a kind one is remembered: all at first, then ever fewer, by powers of two. */
export function strideOf({ sighted, all }: Tally): number {
  return sighted < all * 2 ? 1 : 1 << (30 - Math.clz32(sighted / all));
}

/** Whether the next record of a kind is one that is remembered. */
export function isNextSighted(tally: Tally): boolean {
  return tally.sighted % strideOf(tally) === 0;
}
