import { type LogEvent, lineIn } from '../logs/event.ts';
import { isMereHeader } from '../logs/formats/is-mere-header.ts';

/** One line that was seen. `text` is a verbatim part of it, at most 800 characters. */
export interface Sighting {
  file: string;
  line: number;
  timeMs: number | undefined;
  text: string;
  /** Why it is quoted, where its words do not tell. */
  note?: string;
  /** The line of its stack trace that names the error, where that was kept. */
  errorLine?: Sighting;
}

/** A line with the speaker that wrote it. */
export type Said = Sighting & { speaker: string };

/** Two records that show a fact only side by side, as an id and its repetition do: the earlier first. */
export type Contrast = readonly [Said, Said];

/** A reader checks one or two, and believes the rest. */
const MAX_CONTRASTS = 2;

type Side = { seen: Sighting | undefined; speaker: string };

/** The first few of some pairs of which both records were kept. */
export function contrastsOf(pairs: readonly (readonly [Side, Side])[]): Contrast[] {
  const contrasts: Contrast[] = [];
  for (const [a, b] of pairs) {
    if (a.seen === undefined || b.seen === undefined) continue;
    contrasts.push([
      { ...a.seen, speaker: a.speaker },
      { ...b.seen, speaker: b.speaker },
    ]);
    if (contrasts.length === MAX_CONTRASTS) break;
  }
  return contrasts;
}

const MAX_TEXT = 800;
/** A slice keeps the whole of a string alive; beyond this a copy is worth its time. */
const LONG_TEXT = 2000;

/** Where a record stands and what its first line says. */
export type Spot = Pick<LogEvent, 'line' | 'timeMs' | 'raw'> &
  Partial<Pick<LogEvent, 'format' | 'rest' | 'isTurned' | 'own'>>;

/** Remembers a record by its first line, or by its second where the first is only a header. Of a long one the beginning is kept. */
export function sightingOf(file: string, event: Spot): Sighting {
  const message = isMereHeader(event) ? event.rest?.[0] : undefined;
  return message === undefined
    ? makeSighting(file, event.line, event.timeMs, event.raw)
    : makeSighting(file, lineIn(event, 1), event.timeMs, message);
}

/** As `sightingOf`, from the parts of a record. */
export function makeSighting(file: string, line: number, timeMs: number | undefined, raw: string): Sighting {
  if (raw.length <= MAX_TEXT) return { file, line, timeMs, text: raw };
  const text = raw.slice(0, MAX_TEXT);
  if (raw.length <= LONG_TEXT) return { file, line, timeMs, text };
  return { file, line, timeMs, text: Buffer.from(text, 'utf8').toString('utf8') };
}

/** Order of time, lines without time last, then of file and line. */
export function compareSightings(a: Sighting, b: Sighting): number {
  const byTime = (a.timeMs ?? Number.MAX_VALUE) - (b.timeMs ?? Number.MAX_VALUE);
  if (byTime !== 0) return byTime;
  return a.file === b.file ? a.line - b.line : a.file < b.file ? -1 : 1;
}

/** The first and the last of some records of one speaker, side by side. */
export function firstAndLast(sightings: readonly (Sighting | undefined)[], speaker: string): Contrast[] {
  const [first, ...later] = sightings.map((seen) => ({ seen, speaker }));
  const last = later.at(-1);
  return first && last ? contrastsOf([[first, last]]) : [];
}
