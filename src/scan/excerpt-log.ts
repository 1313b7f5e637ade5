import type { Excerpt } from '../facts/excerpt.ts';
import type { Level } from '../logs/event.ts';
import type { SignalAttrs } from '../signals/signal.ts';
import type { WordsBefore } from './words-before.ts';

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
  episode?: number;
  /** The program that wrote it, in a log that tells. */
  program?: string | undefined;
  /** Whether that is a mere neighbour of the node's service: its word counts where it names another node that has a log. */
  isOfNeighbour?: boolean;
  /** Id of the process that wrote it, and of the one that wrote the record before it. */
  pid: number | undefined;
  previousPid: number | undefined;
  /** The record of the same stream before it; kept for signals of a process's life. */
  previous: Excerpt | undefined;
  /** What that record was, where it tells of no trouble and its stream is talkative enough to judge. */
  before?: WordsBefore | undefined;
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
    const key = `${excerpt.signal} ${excerpt.templateId} ${excerpt.episode ?? 0}`;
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
export function cut(text: string): string {
  return text.length <= MAX_SIGNAL_TEXT
    ? text
    : Buffer.from(text.slice(0, MAX_SIGNAL_TEXT), 'utf8').toString('utf8');
}
