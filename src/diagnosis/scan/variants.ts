import type { Signal } from '../../catalog/patterns/names.ts';
import { isProblem, type Level, type LogEvent } from '../../logs/event.ts';
import { errorTexts } from '../../logs/fields/attributes.ts';
import { LazyEvent, parseAt, type RecordLocation } from '../../logs/lazy-event.ts';
import { isFrame, parseStackTrace, type StackTrace } from '../../logs/stack-trace.ts';
import { formOf } from '../../logs/templates/message-form.ts';
import type { Template } from '../../logs/templates/template-miner.ts';
import { type Excerpt, makeExcerpt } from '../facts/excerpt.ts';
import type { Omitted } from '../facts/omitted.ts';
import { isPlausibleTime } from '../facts/time-bins.ts';
import { quotedLine } from './excerpt-log.ts';

/** A record, reduced to what answers show. */
export interface RecordSample
  extends Pick<LogEvent, 'line' | 'timeMs' | 'level' | 'node' | 'resource' | 'component' | 'fields'> {
  file: string;
  message: string;
  trace: StackTrace | undefined;
  /** Its continuation lines, unless they are a stack trace. */
  continuation: readonly string[];
  /** The physical line that names its error, or else its first line. Findings quote it verbatim. */
  quote: Excerpt;
}

type LocatedRecord = RecordLocation & { file: string };

/** Reads the record at a location. */
export function sampleAt(located: LocatedRecord): RecordSample {
  return sampleOf(located.file, parseAt(located));
}

/** Records of one variant in one log stream without a long gap between them. */
export interface Episode {
  /** Its first record. Few are ever quoted, so of an indexed one only the location is kept, and of JSON only the line. */
  first: RecordSample | Excerpt | LocatedRecord;
  /** Position of the first record in its stream, from 1. */
  ordinal: number;
  /** An untimed record takes the time of the record before it. Undefined if there is none. */
  startMs: number | undefined;
  endMs: number | undefined;
  count: number;
}

/**
 * Records with the same level, message form and error. A variant is finer than a template, which would hide a new
 * exception behind a routine message.
 */
export interface VariantKind {
  /** Equal for the same variant in another scan. */
  key: string;
  templateId: number;
  level: Level | undefined;
  /** The form of its root cause, error field or continuation lines. Empty if it has none. */
  detail: string;
  signals: readonly Signal[];
}

/** A variant and when it was logged. */
export interface Variant extends VariantKind {
  /** By the key of the log stream. */
  streams: Map<string, Occurrences>;
}

export const MAX_VARIANTS = 20_000;
/** Extra capacity for errors, so that a flood of other templates cannot hide them. */
const MAX_ERROR_VARIANTS = 5_000;
const MAX_EPISODES = 12;
/** For records below warning level in a long log. */
const MAX_ROUTINE_EPISODES = 5;
const FIRST_GAP_MS = 3_000;
const MAX_MESSAGE_CHARS = 2_000;
const CONTINUATION_LINES = 12;
const DETAIL_LINES = 3;
const DETAIL_TOKENS = 40;
/** Formats whose line holds the entire record, with no envelope around it. */
const PLAIN_JSON = new Set(['json', 'pino', 'zap-json']);

/** The variants of a scan with their episodes, in bounded memory. Tables merge in any order. */
export class VariantTable {
  readonly byKey = new Map<string, Variant>();
  /** Whether records went uncounted because the table was full. */
  isFull = false;

  /** Finds or creates a variant. Undefined if the table is full. */
  of({ key, templateId, level, detail, signals }: VariantKind): Variant | undefined {
    const known = this.byKey.get(key);
    if (known !== undefined) return known;
    const isError = level === 'error' || level === 'fatal';
    if (this.byKey.size >= MAX_VARIANTS + (isError ? MAX_ERROR_VARIANTS : 0)) {
      this.isFull = true;
      return undefined;
    }
    const variant = { key, templateId, level, detail, signals, streams: new Map() };
    this.byKey.set(key, variant);
    return variant;
  }

  /** Takes over the episodes of a table with the same template ids. */
  merge(other: VariantTable): void {
    this.isFull ||= other.isFull;
    for (const theirs of other.byKey.values()) {
      const ours = this.of(theirs);
      for (const [stream, occurrences] of theirs.streams) {
        const earlier = ours?.streams.get(stream);
        if (earlier !== undefined) occurrences.prepend(earlier);
        ours?.streams.set(stream, occurrences);
      }
    }
  }
}

/** The variant of a record with a known template and signals. */
export function variantKind(event: LogEvent, template: Template, signals: readonly Signal[]): VariantKind {
  const { level } = event;
  const detail = errorDetail(event);
  return {
    key: `${level ?? ''}\0${template.text}\0${detail}`,
    templateId: template.id,
    level,
    detail,
    signals,
  };
}

/** When one log stream logged a variant. */
class Occurrences {
  #episodes: Episode[] = [];
  /** A longer gap starts a new episode. It doubles whenever there are too many episodes. */
  #gapMs = FIRST_GAP_MS;
  /** The end of the last episode, or NaN, and its records that it does not count yet. Most records change only these. */
  #endMs = Number.NaN;
  #uncounted = 0;

  /** In time order. */
  get episodes(): readonly Episode[] {
    const last = this.#episodes.at(-1);
    if (last !== undefined && this.#uncounted > 0) {
      last.count += this.#uncounted;
      if (!Number.isNaN(this.#endMs)) last.endMs = this.#endMs;
      this.#uncounted = 0;
    }
    return this.#episodes;
  }

  /** Counts a record in the last episode, if it belongs there. `timeMs` is NaN if it has no time. */
  extend(timeMs: number): boolean {
    if (timeMs - this.#endMs > this.#gapMs) return false;
    this.#uncounted++;
    if (timeMs > this.#endMs || Number.isNaN(this.#endMs)) this.#endMs = timeMs;
    return true;
  }

  /** Adds records to the last episode, however far they reach. */
  extendTo(timeMs: number, count: number): void {
    this.#uncounted += count;
    if (timeMs > this.#endMs) this.#endMs = timeMs;
  }

  /** Removes and returns the episodes that start after a time, except the first. */
  takeAfter(timeMs: number): Episode[] {
    const kept =
      1 +
      Math.max(
        0,
        this.episodes.findLastIndex(({ startMs = timeMs }) => startMs <= timeMs),
      );
    const later = this.#episodes.splice(kept);
    this.#endMs = this.#episodes.at(-1)?.endMs ?? Number.NaN;
    return later;
  }

  begin(episode: Episode, limit: number): void {
    if (this.episodes.length === 0) this.#episodes = [episode];
    else this.#episodes.push(episode);
    this.#endMs = episode.endMs ?? Number.NaN;
    while (this.#episodes.length > limit) this.#coarsen();
  }

  prepend(earlier: Occurrences): void {
    this.#episodes = [...earlier.episodes, ...this.episodes];
  }

  #coarsen(): void {
    this.#gapMs *= 2;
    const episodes = this.#episodes;
    let kept = 0;
    for (const episode of episodes) {
      const last = kept === 0 ? undefined : episodes[kept - 1];
      if (last === undefined || (episode.startMs ?? 0) - (last.endMs ?? 0) > this.#gapMs)
        episodes[kept++] = episode;
      else {
        last.count += episode.count;
        last.endMs = episode.endMs;
      }
    }
    episodes.length = kept;
  }
}

/** Counts the latest record of a stream. `clockMs` is its timestamp, or that of the last timestamped record. */
export function countRecord(
  variant: Variant,
  stream: { key: string; file: string; records: number },
  event: LogEvent,
  clockMs: number | undefined,
  isLong = false,
): void {
  const timeMs = clockMs !== undefined && isPlausibleTime(clockMs) ? clockMs : undefined;
  let own = variant.streams.get(stream.key);
  if (own?.extend(timeMs ?? Number.NaN) === true) return;
  if (own === undefined) {
    own = new Occurrences();
    variant.streams.set(stream.key, own);
  }
  const first = firstRecord(stream.file, event);
  const isRoutine = isLong && !isProblem(variant.level);
  own.begin(
    { first, ordinal: stream.records, startMs: timeMs, endMs: timeMs, count: 1 },
    isRoutine ? MAX_ROUTINE_EPISODES : MAX_EPISODES,
  );
}

/** Counts omitted records. `like` is a record of the same variant, which is quoted if they begin an episode. */
export function countOmitted(
  variant: Variant,
  stream: { key: string; file: string; records: number },
  like: LogEvent,
  { fromMs, toMs, count }: Omitted,
): void {
  const marginMs = (toMs - fromMs) / count / 2;
  // The records that the log has from this period were counted before, and seemed to follow a gap.
  const later = variant.streams.get(stream.key)?.takeAfter(fromMs) ?? [];
  countRecord(variant, stream, like, Math.min(fromMs + marginMs, later[0]?.startMs ?? toMs));
  const own = variant.streams.get(stream.key);
  own?.extendTo(toMs - marginMs, count - 1);
  for (const episode of later) own?.extendTo(episode.endMs ?? toMs, episode.count);
}

function firstRecord(file: string, event: LogEvent): Episode['first'] {
  if (event instanceof LazyEvent) {
    const { source, start, end, line, timeMs } = event;
    return { file, source, start, end, line, timeMs };
  }
  const { line, timeMs, raw, rest, own } = event;
  if (
    rest === undefined &&
    own === undefined &&
    PLAIN_JSON.has(event.format) &&
    raw.startsWith('{') &&
    raw.length <= MAX_MESSAGE_CHARS
  )
    return { file, line, timeMs, text: raw };
  return sampleOf(file, event);
}

/** Reduces a record to a sample. */
export function sampleOf(file: string, event: LogEvent): RecordSample {
  const { line, timeMs, level, node, resource, component } = event;
  const trace = parseStackTrace(event);
  const quoted = quotedLine(
    event,
    trace?.causeOffset ?? 0,
    trace?.cause ?? errorTexts(event).findLast((text) => text.includes(' ')),
  );
  return {
    file,
    line,
    timeMs,
    level,
    node,
    resource,
    component,
    message: event.message.slice(0, MAX_MESSAGE_CHARS),
    fields: event.fields,
    trace,
    continuation: trace === undefined ? continuationLines(event) : [],
    quote: makeExcerpt(file, quoted.line, timeMs, quoted.text),
  };
}

function continuationLines(event: LogEvent): string[] {
  return ((event.own ?? event).rest ?? [])
    .filter((line) => /[a-z]{2}/i.test(line) && !isFrame(line) && line.trim() !== event.message)
    .slice(0, CONTINUATION_LINES)
    .map((line) => line.trim().slice(0, MAX_MESSAGE_CHARS));
}

function errorDetail(event: LogEvent): string {
  const trace = parseStackTrace(event);
  const texts =
    trace && trace.cause !== event.message
      ? [trace.cause]
      : [...errorTexts(event), ...continuationLines(event)];
  return texts
    .slice(0, DETAIL_LINES)
    .map((text) => formOf(text).tokens.slice(0, DETAIL_TOKENS).join(' '))
    .join(' ');
}
