/**
 * Infers the time zone of logs whose timestamps state none, so that logs from different zones line up. An
 * envelope is what a collector such as Docker puts around a line, with a timestamp of its own. A period is
 * the time from a file's first record to its last. A log may consist of several rotated files, which share a
 * `source`.
 */
import type { LogFile } from '../event.ts';
import { latestTimeMs } from '../file-context.ts';
import type { FormatContext } from '../parsers/format.ts';
import { END_BYTES, fileHead, fileTail, tryReading } from '../parsers/probe/file-ends.ts';
import { adoptYear, detectMargin, inferYear, recordTimes } from '../parsers/probe/tail.ts';
import { readLine } from '../parsers/registry.ts';
import { DAY_MS } from './calendar.ts';
import { withoutStrays } from './stray-times.ts';
import { TimestampParser } from './timestamp-parser.ts';
import { fixedZone, roundToZoneOffset } from './zones.ts';

/**
 * Zones are not inferred for more files than this: each must be sampled, and they are unlikely to be of one
 * incident.
 */
const MAX_FILES = 200;
/** The number of lines at each end of a file that are read to see whether it states its zone. */
const PROBED_LINES = 8;
/** The number of lines sampled at the start of a file, enough to get past a start-up banner. */
const SAMPLE_LINES = 50;
/** Two times within this distance count as the same moment, such as the starts of two logs. */
const NEAR_MS = 60_000;
/** Busy logs that were collected together end within this time of each other. */
const SAME_END_MS = 5_000;

/** The times of a file's first and last record, by its own clock. */
interface LogPeriod {
  file: LogFile;
  firstMs: number;
  lastMs: number;
  zoneless: boolean;
  /** The UTC offset in minutes of times without a zone, if the records in envelopes or the last write reveal it. */
  ownOffset?: number;
}

/**
 * Sets `timezone` on logs whose timestamps have no zone, if there is proof: envelopes that state their zone,
 * which then holds for all files of that log, or a modification time that differs from the last record by a
 * zone offset. Other logs are no proof, since work may be done an hour after it was ordered. A log whose
 * start or end differs from theirs by a zone offset only gets a `fittingZone`, and its times are not shifted.
 */
export function inferTimeZones(files: readonly LogFile[]): LogFile[] {
  if (files.length > MAX_FILES) return [...files];
  const stated = files.map(statedPeriod);
  if (!stated.includes(undefined)) return [...files];
  const periods = files.flatMap((file, i) => stated[i] ?? readPeriod(file) ?? []);
  const reference = referencePeriods(periods, overlaps);
  const atEnd = offsetsFromEnds(periods);
  const revealed = offsetsFromEnvelopes(files, periods);
  for (const { file, ownOffset } of periods)
    if (ownOffset !== undefined) revealed.set(file.source ?? file.name, ownOffset);
  return files.map((file) => {
    const period = periods.find((each) => each.file === file);
    const fileOffset = period?.ownOffset ?? revealed.get(file.source ?? file.name);
    if (fileOffset !== undefined) return { ...file, timezone: fixedZone(fileOffset) };
    if (period === undefined || !period.zoneless) return file;
    const fitting = offsetFromReference(period, reference, periods) ?? atEnd.get(period);
    return fitting === undefined ? file : { ...file, fittingZone: fixedZone(fitting) };
  });
}

/** The period of a file whose first and last records have times with a zone. */
function statedPeriod(file: LogFile): LogPeriod | undefined {
  const context = utcContext(file);
  const head = recordTimes(fileHead(file).split('\n', PROBED_LINES), context);
  if (head.length === 0 || context.time.sawZoneless) return undefined;
  const tail = recordTimes(fileTail(file).split('\n').slice(-PROBED_LINES), context);
  const times = timesOf(file, [head, tail]);
  const [firstMs] = times;
  if (tail.length === 0 || firstMs === undefined || context.time.sawZoneless) return undefined;
  return { file, firstMs, lastMs: Math.max(...times), zoneless: false };
}

/** By log: the UTC offset of the times inside envelopes that state their zone. */
function offsetsFromEnvelopes(files: readonly LogFile[], periods: readonly LogPeriod[]): Map<string, number> {
  const offsets = new Map<string, number>();
  for (const [source, pieces] of Map.groupBy(files, ({ name, source = name }) => source)) {
    if (pieces.every((piece) => periods.some(({ file, zoneless }) => file === piece && !zoneless))) continue;
    for (const file of pieces.length > 1 ? pieces : []) {
      const context = utcContext(file);
      for (const line of fileHead(file).split('\n', SAMPLE_LINES))
        if (context.recordShift === undefined) readLine(line, context);
      if (context.recordShift && context.envelopesAhead?.size === 0)
        offsets.set(source, -context.recordShift);
    }
  }
  return offsets;
}

function utcContext(file: LogFile): FormatContext {
  const latestMs = (file.writtenMs ?? file.modifiedMs) + DAY_MS;
  return {
    time: new TimestampParser({ timezone: 'UTC', latestMs, dateOrders: file.dates }),
    writtenMs: file.modifiedMs,
    depth: 0,
    continues: false,
    readLine,
    envelopesAhead: new Set(),
  };
}

/** The times at the start and at the end of a file. None of a compressed one. */
function sampleEnds(file: LogFile, context: FormatContext): number[][] {
  const tail = fileTail(file);
  if (tail === '') return [];
  context.margin = detectMargin(tail, context);
  inferYear(tail, context);
  adoptYear(fileHead(file), tail, context);
  const ends = file.bytes <= END_BYTES ? [tail] : [fileHead(file), tail.slice(tail.indexOf('\n') + 1)];
  return ends.map((text) => recordTimes(text.split('\n'), context));
}

function timesOf(file: LogFile, samples: readonly number[][]): number[] {
  return samples.flatMap((sample) => withoutStrays(sample, latestTimeMs(file)));
}

function readPeriod(file: LogFile): LogPeriod | undefined {
  const context = utcContext(file);
  const times = timesOf(file, sampleEnds(file, context));
  const [firstMs] = times;
  if (firstMs === undefined || context.time.sawDateless) return undefined;
  const period = { file, firstMs, lastMs: Math.max(...times), zoneless: context.time.sawZoneless };
  const [envelopeOffset, ...others] = context.envelopesAhead ?? [];
  if (!period.zoneless || others.length > 0) return period;
  const ownOffset = envelopeOffset ?? offsetFromLastWrite(period);
  if (ownOffset === undefined) return period;
  const aheadMs = ownOffset * 60_000;
  return {
    file,
    firstMs: firstMs - aheadMs,
    lastMs: period.lastMs - aheadMs,
    zoneless: false,
    ownOffset,
  };
}

/**
 * The zone offset by which a log's last record differs from the file's modification time. A copy or a checkout is newer
 * than its content, which looks like a zone west of UTC. So the offset counts only if it is this machine's, or if the
 * log is ahead by it to within seconds.
 */
function offsetFromLastWrite({ file, lastMs }: LogPeriod): number | undefined {
  const aheadMs = lastMs - file.modifiedMs;
  const isLocal = roundToZoneOffset(aheadMs, NEAR_MS) === -new Date(file.modifiedMs).getTimezoneOffset();
  const minutes = roundToZoneOffset(aheadMs, isLocal ? NEAR_MS : SAME_END_MS);
  if (!minutes || (minutes < 0 && !isLocal)) return undefined;
  // Only a file on disk has a version. A zip archive stores times without their zone, and a pipe has none.
  return tryReading(file, ({ version }) => version) === undefined ? undefined : minutes;
}

/** The logs that others are compared with: those with an explicit zone, else the largest concurrent group. */
function referencePeriods(
  periods: readonly LogPeriod[],
  areConcurrent: (a: LogPeriod, b: LogPeriod) => boolean,
): readonly LogPeriod[] {
  const zoned = periods.filter(({ zoneless }) => !zoneless);
  if (zoned.length > 0) return zoned;
  const groups = periods.map((period) => periods.filter((other) => areConcurrent(period, other)));
  return groups.reduce((largest, group) => (group.length > largest.length ? group : largest), []);
}

const overlaps = (a: LogPeriod, b: LogPeriod): boolean => a.firstMs <= b.lastMs && b.firstMs <= a.lastMs;

/**
 * A log's zone offset from the reference logs, in minutes. Undefined if it overlaps them or really covers another time.
 */
function offsetFromReference(
  period: LogPeriod,
  reference: readonly LogPeriod[],
  all: readonly LogPeriod[],
): number | undefined {
  if (
    reference.some((other) => overlaps(period, other)) ||
    all.some((other) => isContinuation(period, other))
  )
    return undefined;
  const shifts = reference.flatMap((other) => offsetFromStart(period, other) ?? []);
  const [shift] = shifts;
  return shifts.every((each) => each === shift) ? shift : undefined;
}

/** Whether one log continues the other, as rotated files do. Their time difference is then real. */
function isContinuation(a: LogPeriod, b: LogPeriod): boolean {
  return a !== b && (Math.abs(a.firstMs - b.lastMs) < NEAR_MS || Math.abs(b.firstMs - a.lastMs) < NEAR_MS);
}

function offsetFromStart(period: LogPeriod, other: LogPeriod): number | undefined {
  const minutes = asZoneOffset(period.firstMs - other.firstMs, NEAR_MS, [period, other]);
  return minutes !== undefined && period.lastMs - minutes * 60_000 < other.lastMs + NEAR_MS
    ? minutes
    : undefined;
}

/** A time difference as a nonzero zone offset in minutes; undefined if it is not within `nearMs` of one. */
function asZoneOffset(apartMs: number, nearMs: number, [a, b]: [LogPeriod, LogPeriod]): number | undefined {
  const minutes = roundToZoneOffset(apartMs, nearMs);
  if (!minutes) return undefined;
  const shiftMs = minutes * 60_000;
  // If the files were really written that far apart, their modification times show it.
  return Math.abs(a.file.modifiedMs - b.file.modifiedMs) < Math.abs(shiftMs) / 2 ? minutes : undefined;
}

/**
 * Infers zone offsets from the ends of the logs. Logs that are longer than their offset overlap and start wherever they
 * were rotated, but all end when they were collected. A quiet log has no record at that moment, so it gets the offset
 * on which the other logs without a zone agree.
 */
function offsetsFromEnds(periods: readonly LogPeriod[]): Map<LogPeriod, number> {
  const [last] = referencePeriods(periods, endTogether).toSorted((a, b) => b.lastMs - a.lastMs);
  const undecided = periods.filter(({ zoneless }) => zoneless);
  if (last === undefined) return new Map();
  const found = new Map(
    undecided.flatMap((period) => {
      const apartMs = period.lastMs - last.lastMs;
      const isAlike = Math.abs(period.firstMs - last.firstMs - apartMs) < NEAR_MS;
      const minutes = asZoneOffset(apartMs, isAlike ? NEAR_MS : SAME_END_MS, [period, last]);
      const isReal = wasStepped(period, last) || periods.some((other) => isContinuation(period, other));
      return minutes === undefined || isReal ? [] : [[period, minutes] as const];
    }),
  );
  const [minutes, ...others] = new Set(found.values());
  if (minutes === undefined || others.length > 0 || undecided.some((period) => endTogether(period, last)))
    return found;
  const fitting = undecided.filter(({ lastMs }) => lastMs - minutes * 60_000 < last.lastMs + NEAR_MS);
  return new Map(fitting.map((period) => [period, minutes]));
}

const endTogether = (a: LogPeriod, b: LogPeriod): boolean => Math.abs(a.lastMs - b.lastMs) < NEAR_MS;

/** Whether a log starts with another and lasts more than twice as long, which suggests that its clock was stepped. */
function wasStepped(period: LogPeriod, other: LogPeriod): boolean {
  return (
    Math.abs(period.firstMs - other.firstMs) < NEAR_MS &&
    period.lastMs - other.lastMs > other.lastMs - other.firstMs
  );
}
