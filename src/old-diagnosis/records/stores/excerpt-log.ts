import type { Signal } from '../../../catalog/patterns/names.ts';
import type { SignalAttrs } from '../../../catalog/signals/signal.ts';
import { type Level, type LogEvent, lineNumberAt } from '../../../logs/event.ts';
import { ownText } from '../../../logs/own-text.ts';
import { type Excerpt, excerptStart } from '../../read/excerpt.ts';
import { LIMITS } from '../../read/limits.ts';
import { isPicked } from '../table/choose-rows.ts';
import { thinFairly } from './thinning.ts';

/** The maximum number of characters kept of a line. */
export const MAX_SIGNAL_TEXT = 800;

/**
 * How a log ended before a startup line. `routine`: in the middle of routine output, as after a kill. `shutdown`:
 * with a line that it logs only before restarts, as after a graceful shutdown.
 */
export type PreviousEnd = 'routine' | 'shutdown';

/** A record of one log stream that matches a signal. */
export interface SignalExcerpt extends Excerpt {
  signal: Signal;
  stream: string;
  attrs: SignalAttrs;
  /** Roughly where the matched phrase ends in `text`. Records of one shape differ in the length of their values. */
  wordsEnd?: number | undefined;
  level: Level | undefined;
  templateId: number;
  /** The record's timestamp, or that of the last timestamped record before it. */
  placedMs: number | undefined;
  /** The part of the physical line to quote, if it differs from `text`, which is what the program wrote. */
  quoted?: Pick<Excerpt, 'line' | 'text'> | undefined;
  /** The record's first line, if the match is in a later one, as in a stack trace. */
  head: string | undefined;
  /** The number of records that it represents after sampling. */
  weight: number;
  /** It stands for matches that were dropped to fit a budget. */
  isThinned?: boolean | undefined;
  /** The index of its burst. Quiet gaps separate bursts, and each is sampled separately. */
  burst?: number | undefined;
  /** The program that wrote it, if the log names programs. */
  program?: string | undefined;
  /** Written by a co-located process. It counts only if it names another node that has a log. */
  isColocated?: boolean | undefined;
  /** The ID of the process that wrote it. `previousPid` is that of the record before. */
  pid: number | undefined;
  previousPid: number | undefined;
  /** The stream's previous record. Kept only for signals where the gap before them matters. */
  previous: Excerpt | undefined;
  /** For a startup line: how the log ended before it, if that can be inferred. */
  previousEnd?: PreviousEnd | undefined;
}

const MAX_PER_SAMPLE = 512;
const HEAD_EXCERPTS = 16;

/** The excerpts of one signal, template and burst: the first ones, every `stride`-th after them, and the latest. */
interface Sample {
  first: SignalExcerpt[];
  middle: SignalExcerpt[];
  stride: number;
  arrivals: number;
  latest: SignalExcerpt | undefined;
}

/** Limits the excerpts of all streams of a scan together. */
export class ExcerptBudget {
  readonly #logs = new Set<ExcerptLog>();
  readonly #limit: number;
  /** How many more excerpts may be added before the logs are thinned. */
  #credit: number;

  constructor(limit: number = LIMITS.observations) {
    this.#limit = limit;
    this.#credit = 2 * limit;
  }

  /** Makes a log share this budget. */
  include(log: ExcerptLog): void {
    if (this.#logs.has(log)) return;
    this.#logs.add(log);
    log.onGrowth = (count) => this.#spend(count);
    this.#spend(log.all().length);
  }

  #spend(count: number): void {
    this.#credit -= count;
    if (this.#credit >= 0) return;
    const logs = [...this.#logs];
    const kept = thinFairly(
      logs.map((log) => log.all()),
      this.#limit,
    );
    for (const [i, log] of logs.entries()) log.replace(kept[i] ?? []);
    // Very many streams stay above the limit. They must not be thinned again at once.
    this.#credit = Math.max(this.#limit, kept.flat().length);
  }
}

/**
 * Stores the excerpts of one stream. For each signal and template it keeps the first ones, the latest, and an even
 * sample of the rest. Sampled excerpts are weighted, so that rates over time stay correct.
 */
export class ExcerptLog {
  readonly #samples = new Map<string, Sample>();
  /** The excerpts left by the last thinning. */
  #thinned: readonly SignalExcerpt[] = [];
  /** Told of each change in the number of excerpts. Set by an `ExcerptBudget`. */
  onGrowth: ((count: number) => void) | undefined;

  add(excerpt: SignalExcerpt): void {
    const key = `${excerpt.signal} ${excerpt.templateId} ${excerpt.burst ?? 0}`;
    let sample = this.#samples.get(key);
    if (!sample) {
      sample = { first: [], middle: [], stride: 1, arrivals: 0, latest: undefined };
      this.#samples.set(key, sample);
    }
    if (sample.first.length < HEAD_EXCERPTS) {
      sample.first.push(excerpt);
      this.onGrowth?.(1);
    } else this.#sample(sample, excerpt);
  }

  /** Replaces all excerpts with a thinned version of them. */
  replace(excerpts: readonly SignalExcerpt[]): void {
    this.#thinned = excerpts;
    this.#samples.clear();
  }

  merge(other: ExcerptLog): void {
    for (const excerpt of other.all()) this.add(excerpt);
  }

  all(): SignalExcerpt[] {
    const all = [...this.#thinned];
    for (const { first, middle, latest } of this.#samples.values()) {
      for (const excerpt of first) all.push(excerpt);
      for (const excerpt of middle) all.push(excerpt);
      if (latest && latest !== middle.at(-1)) all.push(latest);
    }
    return all;
  }

  #sample(sample: Sample, excerpt: SignalExcerpt): void {
    sample.latest = excerpt;
    if (++sample.arrivals % sample.stride !== 0) return;
    const before = sample.middle.length;
    sample.middle.push(
      sample.stride === 1 ? excerpt : { ...excerpt, weight: excerpt.weight * sample.stride },
    );
    if (sample.middle.length > MAX_PER_SAMPLE) this.#halve(sample);
    this.onGrowth?.(sample.middle.length - before);
  }

  #halve(sample: Sample): void {
    const kept: SignalExcerpt[] = [];
    for (let i = 1; i < sample.middle.length; i += 2) {
      const excerpt = sample.middle[i];
      if (excerpt) kept.push({ ...excerpt, weight: excerpt.weight * 2 });
    }
    sample.middle = kept;
    sample.stride *= 2;
  }
}

/**
 * Truncates a line to `MAX_SIGNAL_TEXT`. The result is a copy, because a slice would keep the long line in memory.
 */
export function truncateLine(text: string): string {
  return text.length <= MAX_SIGNAL_TEXT
    ? text
    : Buffer.from(text.slice(0, MAX_SIGNAL_TEXT), 'utf8').toString('utf8');
}

/**
 * A line of a record (offset 0 is the first) as the file holds it, with color codes or escapes but without an envelope.
 * @param words what the quote should include
 */
export function quotedLine(event: LogEvent, offset: number, words = ''): Pick<Excerpt, 'line' | 'text'> {
  const text = ownText(event, offset, words);
  const start = excerptStart(text, event);
  const at = words === '' ? -1 : text.indexOf(words);
  const isCut = at >= 0 && (at < start || at + words.length > start + MAX_SIGNAL_TEXT);
  // A cut between members or lines separates no secret from its key.
  const from = isCut ? Math.max(text.lastIndexOf(',"', at) + 1, text.lastIndexOf('\\n', at)) : start;
  return { line: lineNumberAt(event, offset), text: truncateLine(text.slice(from)) };
}

/** Decides which matching records of one template become excerpts. Shared by the template's shapes. */
export interface Sampling {
  /** The template's records in this log, matching or not. */
  records: number;
  matched: number;
  /** Up to twice this many records of a burst are all kept. */
  fullRate: number;
  /** The index of the current burst. `firstMs` and `lastMs` are its bounds. */
  burst: number;
  firstMs: number;
  lastMs: number;
}

const FULL_RATE_RECORDS = { most: 64, least: 24 };

/** The sampling state of a template in a log with some stride; see `stridesFor`. */
export function newSampling(stride: number): Sampling {
  return {
    records: 0,
    matched: 0,
    fullRate: Math.max(FULL_RATE_RECORDS.least, Math.floor(FULL_RATE_RECORDS.most / stride)),
    burst: 0,
    firstMs: Number.NaN,
    lastMs: Number.NaN,
  };
}

/** A quiet gap lasts at least this long, and at least this many mean intervals between records. */
const QUIET_GAP_MS = 60_000;
const QUIET_GAP_INTERVALS = 200;
const MAX_BURSTS = 16;

/** Restarts sampling after a quiet gap, so that a short incident is not lost behind a long one. */
export function trackBursts(sampling: Sampling, timeMs: number): void {
  const gapMs = timeMs - sampling.lastMs;
  const isNewBurst =
    gapMs >= QUIET_GAP_MS &&
    gapMs * sampling.matched >= (sampling.lastMs - sampling.firstMs) * QUIET_GAP_INTERVALS;
  if (isNewBurst && samplingStride(sampling) > 1 && sampling.burst < MAX_BURSTS) {
    sampling.burst++;
    sampling.matched = 0;
  }
  if (sampling.matched === 0) sampling.firstMs = timeMs;
  sampling.lastMs = timeMs;
}

/** One in this many records is kept: 1 at first, then growing powers of two. */
export function samplingStride({ matched, fullRate }: Sampling): number {
  return matched < fullRate * 2 ? 1 : 1 << (30 - Math.clz32(matched / fullRate));
}

/** Whether the template's next record is kept. */
export function shouldSample(sampling: Sampling): boolean {
  return isPicked(sampling.matched, samplingStride(sampling));
}
