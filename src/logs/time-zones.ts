import type { LogFile } from './event.ts';
import type { FormatContext } from './formats/format.ts';
import { END_BYTES, fileHead, fileTail } from './formats/probe/file-ends.ts';
import { detectMargin, inferYear, recordTimes } from './formats/probe/tail.ts';
import { readLine } from './formats/registry.ts';
import { DAY_MS } from './times/calendar.ts';
import { TimestampParser } from './times/timestamp-parser.ts';
import { fixedZone, roundToZoneOffset } from './times/zones.ts';

/** More files are hardly the nodes of one incident, and looking into each takes its time. */
const MAX_FILES = 200;
const NEAR_MS = 60_000;
/** Busy logs that were taken together end so close to each other. */
const AT_ONCE_MS = 5_000;

/** When the first and the last record of a file were written, by its own clock. */
interface Span {
  file: LogFile;
  firstMs: number;
  lastMs: number;
  zoneless: boolean;
  /** The zone of its envelopes, where they name none and the records in them tell it; minutes east. */
  toldMinutes?: number;
}

/**
 * Finds logs whose clock shows another zone than that of the others and does not say so: read as UTC they begin and
 * end whole hours beside them, or at least end so, to the second; or a journal's times stand so beside those of the
 * records in it. Such a file gets a `timezone`; the others are given back as they are.
 */
export function inferTimeZones(files: readonly LogFile[]): LogFile[] {
  if (files.length > MAX_FILES) return [...files];
  const spans = files.flatMap((file) => spanOf(file) ?? []);
  const reference = referenceOf(spans, overlaps);
  const atEnd = minutesAtEnd(spans);
  return files.map((file) => {
    const span = spans.find((each) => each.file === file);
    if (span?.toldMinutes !== undefined) return { ...file, timezone: fixedZone(span.toldMinutes) };
    if (span === undefined || !span.zoneless) return file;
    const minutes = minutesBeside(span, reference, spans) ?? atEnd.get(span);
    return minutes === undefined ? file : { ...file, timezone: fixedZone(minutes) };
  });
}

function spanOf(file: LogFile): Span | undefined {
  const tail = fileTail(file);
  if (tail === '') return undefined;
  const latestMs = file.modifiedMs + DAY_MS;
  const context: FormatContext = {
    time: new TimestampParser({ timezone: 'UTC', latestMs, dateOrders: file.dates }),
    writtenMs: file.modifiedMs,
    depth: 0,
    continues: false,
    readLine,
    envelopesAhead: new Set(),
  };
  context.margin = detectMargin(tail, context);
  inferYear(tail, context);
  const ends = file.bytes <= END_BYTES ? [tail] : [fileHead(file), tail.slice(tail.indexOf('\n') + 1)];
  const times = ends.flatMap((text) => recordTimes(text.split('\n'), context));
  const [firstMs] = times;
  if (firstMs === undefined || context.time.sawDateless) return undefined;
  const span = { file, firstMs, lastMs: Math.max(...times), zoneless: context.time.sawZoneless };
  const [toldMinutes, ...others] = context.envelopesAhead ?? [];
  if (!span.zoneless || toldMinutes === undefined || others.length > 0) return span;
  const aheadMs = toldMinutes * 60_000;
  return { file, firstMs: firstMs - aheadMs, lastMs: span.lastMs - aheadMs, zoneless: false, toldMinutes };
}

/** The logs that others are compared with: those that name their zone, else the most that are of one time. */
function referenceOf(spans: readonly Span[], areOfOneTime: (a: Span, b: Span) => boolean): readonly Span[] {
  const sure = spans.filter(({ zoneless }) => !zoneless);
  if (sure.length > 0) return sure;
  const groups = spans.map((span) => spans.filter((other) => areOfOneTime(span, other)));
  return groups.reduce((most, group) => (group.length > most.length ? group : most), []);
}

const overlaps = (a: Span, b: Span): boolean => a.firstMs <= b.lastMs && b.firstMs <= a.lastMs;

/** How far east of the others' zone a log's clock is, minutes; undefined where it is of their time, or really of another. */
function minutesBeside(span: Span, reference: readonly Span[], all: readonly Span[]): number | undefined {
  if (reference.some((other) => overlaps(span, other)) || all.some((other) => goesOn(span, other)))
    return undefined;
  const shifts = reference.flatMap((other) => shiftOf(span, other) ?? []);
  const [shift] = shifts;
  return shifts.every((each) => each === shift) ? shift : undefined;
}

/** Pieces of one log follow each other; their hours are real. */
function goesOn(a: Span, b: Span): boolean {
  return a !== b && (Math.abs(a.firstMs - b.lastMs) < NEAR_MS || Math.abs(b.firstMs - a.lastMs) < NEAR_MS);
}

function shiftOf(span: Span, other: Span): number | undefined {
  const minutes = zonesApart(span.firstMs - other.firstMs, NEAR_MS, [span, other]);
  return minutes !== undefined && span.lastMs - minutes * 60_000 < other.lastMs + NEAR_MS
    ? minutes
    : undefined;
}

/** A distance as that of two zones, minutes; undefined where it is none, or is not within `nearMs` of one. */
function zonesApart(apartMs: number, nearMs: number, [a, b]: [Span, Span]): number | undefined {
  const minutes = roundToZoneOffset(apartMs, nearMs);
  if (!minutes) return undefined;
  const shiftMs = minutes * 60_000;
  // Where the files were really written so far apart, the file system knows it.
  return Math.abs(a.file.modifiedMs - b.file.modifiedMs) < Math.abs(shiftMs) / 2 ? minutes : undefined;
}

/**
 * Logs that are longer than their zones are apart overlap, and begin wherever they were rotated: the moment at which all were
 * taken tells. A quiet log has no record of that moment; it has the zone that all others without one were found to have.
 */
function minutesAtEnd(spans: readonly Span[]): Map<Span, number> {
  const [last] = referenceOf(spans, endTogether).toSorted((a, b) => b.lastMs - a.lastMs);
  const open = spans.filter(({ zoneless }) => zoneless);
  if (last === undefined) return new Map();
  const found = new Map(
    open.flatMap((span) => {
      const apartMs = span.lastMs - last.lastMs;
      const isAlike = Math.abs(span.firstMs - last.firstMs - apartMs) < NEAR_MS;
      const minutes = zonesApart(apartMs, isAlike ? NEAR_MS : AT_ONCE_MS, [span, last]);
      const isReal = wasStepped(span, last) || spans.some((other) => goesOn(span, other));
      return minutes === undefined || isReal ? [] : [[span, minutes] as const];
    }),
  );
  const [minutes, ...others] = new Set(found.values());
  if (minutes === undefined || others.length > 0 || open.some((span) => endTogether(span, last)))
    return found;
  const fitting = open.filter(({ lastMs }) => lastMs - minutes * 60_000 < last.lastMs + NEAR_MS);
  return new Map(fitting.map((span) => [span, minutes]));
}

const endTogether = (a: Span, b: Span): boolean => Math.abs(a.lastMs - b.lastMs) < NEAR_MS;

/** Whether a log begins with another and outlasts it by more than that lasts at all: its clock was set forward meanwhile. */
function wasStepped(span: Span, other: Span): boolean {
  return (
    Math.abs(span.firstMs - other.firstMs) < NEAR_MS &&
    span.lastMs - other.lastMs > other.lastMs - other.firstMs
  );
}
