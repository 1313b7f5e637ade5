import { type LogEvent, lineNumberAt } from '../logs/event.ts';
import { hasMessageOnNextLine } from '../logs/formats/records/open-record.ts';

/** One line that was seen. `text` is a verbatim part of it, at most 800 characters. */
export interface Excerpt {
  file: string;
  line: number;
  timeMs: number | undefined;
  text: string;
  /** Why it is quoted, where its words do not tell. */
  note?: string;
  /** The line of its stack trace that names the error, where that was kept. */
  errorLine?: Excerpt;
}

/** A line with the stream that wrote it. */
export type StreamExcerpt = Excerpt & { stream: string };

/** Two records that show a fact only side by side, as an id and its repetition do: the earlier first. */
export type Contrast = readonly [StreamExcerpt, StreamExcerpt];

/** A reader checks one or two, and believes the rest. */
const MAX_CONTRASTS = 2;

type Side = { excerpt: Excerpt | undefined; stream: string };

/** The first few of some pairs of which both records were kept. */
export function toContrasts(pairs: readonly (readonly [Side, Side])[]): Contrast[] {
  const contrasts: Contrast[] = [];
  for (const [a, b] of pairs) {
    if (a.excerpt === undefined || b.excerpt === undefined) continue;
    contrasts.push([
      { ...a.excerpt, stream: a.stream },
      { ...b.excerpt, stream: b.stream },
    ]);
    if (contrasts.length === MAX_CONTRASTS) break;
  }
  return contrasts;
}

const MAX_TEXT = 800;
/** A slice keeps the whole of a string alive; beyond this a copy is worth its time. */
const LONG_TEXT = 2000;

/** Where a record stands and what its first line says. */
export type RecordRef = Pick<LogEvent, 'line' | 'timeMs' | 'raw'> &
  Partial<Pick<LogEvent, 'format' | 'rest' | 'isTurned' | 'own'>>;

/** Remembers a record by its first line, or by its second where the first is only a header. Of a long one the beginning is kept. */
export function excerptOf(file: string, event: RecordRef): Excerpt {
  const message = hasMessageOnNextLine(event) ? event.rest?.[0] : undefined;
  return message === undefined
    ? makeExcerpt(file, event.line, event.timeMs, event.raw)
    : makeExcerpt(file, lineNumberAt(event, 1), event.timeMs, message);
}

/** As `excerptOf`, from the parts of a record. */
export function makeExcerpt(file: string, line: number, timeMs: number | undefined, raw: string): Excerpt {
  if (raw.length <= MAX_TEXT) return { file, line, timeMs, text: raw };
  const text = raw.slice(0, MAX_TEXT);
  if (raw.length <= LONG_TEXT) return { file, line, timeMs, text };
  return { file, line, timeMs, text: Buffer.from(text, 'utf8').toString('utf8') };
}

/** Order of time, lines without time last, then of file and line. */
export function compareExcerpts(a: Excerpt, b: Excerpt): number {
  const byTime = (a.timeMs ?? Number.MAX_VALUE) - (b.timeMs ?? Number.MAX_VALUE);
  if (byTime !== 0) return byTime;
  return a.file === b.file ? a.line - b.line : a.file < b.file ? -1 : 1;
}

/** The first and the last of some records of one stream, side by side. */
export function firstAndLast(excerpts: readonly (Excerpt | undefined)[], stream: string): Contrast[] {
  const [first, ...later] = excerpts.map((excerpt) => ({ excerpt, stream }));
  const last = later.at(-1);
  return first && last ? toContrasts([[first, last]]) : [];
}
