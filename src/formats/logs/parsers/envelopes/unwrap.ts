/**
 * Parses the text inside an envelope, which is what a collector such as Docker or syslog puts around a
 * program's line. The text may have its own header (time and level), or may continue the previous record.
 * Text is "collected" if it is a program's output that was wrapped later, and not a message that the program
 * sent to syslog itself. The envelope's timestamp, its "stamp", also reveals the zone of a record that states
 * none.
 */
import { isObject } from '#common/json';
import type { LogEvent } from '../../event.ts';
import { MINUTE_MS } from '../../times/calendar.ts';
import { isDateName } from '../../times/date-names.ts';
import { NO_ZONE, roundToZoneOffset } from '../../times/zones.ts';
import { readCrash, readTrace } from '../crash.ts';
import { createEvent, type EventParts, type FormatContext } from '../format.ts';
import { stripEscapes } from '../text/escapes.ts';
import { levelInside, levelOfMessage } from '../text/levels.ts';

/** The most envelopes that are unwrapped inside one another. */
const MAX_DEPTH = 4;
/** Bounds the memory of `context.selfTimed`. */
const MAX_WRITERS = 1_000;
/** In a text without a header, a level is looked for in this many leading words. */
const WORDS_SEARCHED = 3;
/** A collector stamps a line at most this long after it was written. */
const MAX_FORWARD_DELAY_MS = 5_000;
/**
 * Buffered output is stamped later, by up to this long. Zones are mostly 30 minutes or more apart, so a
 * longer delay cannot be told from another zone.
 */
const MAX_BUFFER_DELAY_MS = 15 * MINUTE_MS;
const HALF_DAY_MS = 43_200_000;
/** A precise timestamp that happens to fall on a full second. */
const ZERO_FRACTION = /:\d\d[.,]000/;

/**
 * Parses the record inside an envelope (a container runtime's line, syslog, an export).
 * The record's own time (in the envelope's zone) and level win, and the envelope fills in what is missing.
 * The envelope's node wins, since it names the machine, unless it is only the id of a stream.
 */
export function unwrap(inner: string, format: string, outer: EventParts, context: FormatContext): LogEvent {
  const text = stripEscapes(inner).trimEnd();
  // The syslog header is the program's own, unless the program writes another: then syslog collected its
  // output.
  const writer = outer.component ?? format;
  const program = programName(format, outer);
  let isCollected =
    format !== 'syslog' || context.selfTimed?.has(writer) === true || isCrashOutput(text, context);
  const record =
    context.depth < MAX_DEPTH && (isCollected || mayHaveHeader(text))
      ? readInner(text, outer.timeMs, context)
      : undefined;
  if (outer.timeMs !== undefined) context.envelopeMs = outer.timeMs;
  if (record === undefined) {
    context.continues = isCollected ? isContinuation(text) : SYSLOG_FRAME.test(text);
    context.isBare = isCollected;
    context.isTimedByEnvelope = true;
    const event = createEvent(format, text, outer);
    event.program = program;
    event.envelope = outer.fields;
    event.fields = undefined;
    if (isCollected) event.own = { raw: text, rest: undefined, lacksFields: true };
    // Collectors forward all output at level info, whatever the text says.
    if (event.level === undefined || event.level === 'info')
      event.level = levelOfMessage(text.trimStart()) ?? levelInside(text, WORDS_SEARCHED) ?? event.level;
    return event;
  }
  // Proxies include the request time in what they send to syslog, so it is not a second header.
  const hasHeader = record.timeMs !== undefined && record.format !== 'access-log';
  if (hasHeader && (format === 'stamped' || !isCollected)) {
    isCollected = true;
    context.selfTimed ??= new Set();
    if (context.selfTimed.size < MAX_WRITERS) context.selfTimed.add(writer);
  }
  if (isCollected) record.own ??= { raw: text, rest: undefined, lacksFields: record.fields === undefined };
  context.isTimedByEnvelope = record.timeMs === undefined;
  record.timeMs ??= outer.timeMs;
  record.level ??= outer.level;
  if (outer.isStream !== true || record.node === undefined) {
    record.node = outer.node ?? record.node;
    record.resource = outer.resource ?? record.resource;
  }
  record.component ??= outer.component;
  record.program = program ?? record.program;
  record.pid ??= outer.pid;
  if (outer.fields !== undefined)
    record.envelope = record.envelope ? { ...outer.fields, ...record.envelope } : outer.fields;
  return record;
}

/** Like `unwrap`, for an envelope that gives only the name of the writer. */
export function unwrapLabeled(inner: string, format: string, node: string, context: FormatContext): LogEvent {
  return Object.assign(unwrap(inner, format, { node }, context), { isWrapped: true });
}

/**
 * Whether a line is part of a crash report. That goes to standard error even if the program logs elsewhere.
 */
export function isCrashOutput(text: string, context: FormatContext): boolean {
  return context.isInReport === true || (readCrash(text) ?? readTrace(text)) !== undefined;
}

/** Resets what `unwrap` has set, for a line that turned out to have no envelope. */
export function rejectEnvelope(context: FormatContext): undefined {
  context.continues = context.isBare = false;
  return undefined;
}

function readInner(text: string, outerMs: number | undefined, context: FormatContext): LogEvent | undefined {
  const { time } = context;
  const { latestMs, sawZoneless, sawDateless } = time;
  // A time that did not come from the parser is a number, and so is in UTC.
  const outerOffset = time.ms === outerMs ? time.offset : 0;
  if (outerMs !== undefined && startsYearless(text)) time.setLatest(outerMs + HALF_DAY_MS, true);
  const { enclosingMs } = context;
  context.enclosingMs = outerMs ?? enclosingMs;
  context.depth++;
  const found = context.readLine(text, context);
  context.enclosingMs = enclosingMs;
  context.depth--;
  if (time.latestMs !== latestMs) time.setLatest(latestMs, false);
  const record = Array.isArray(found) ? found[0] : found;
  if (record?.timeMs === undefined || outerMs === undefined) return record;
  // Lines without a header have only the envelope's time, so all records are moved to the envelope's zone.
  let minutes = roundToZoneOffset(outerMs - record.timeMs, MAX_FORWARD_DELAY_MS);
  if (minutes !== undefined) {
    time.sawDateless = sawDateless;
    if (time.offset === NO_ZONE) context.recordShift = minutes;
  } else if (outerOffset !== NO_ZONE && time.offset === NO_ZONE && time.ms === record.timeMs)
    minutes = shiftOfLateRecord(record.timeMs, outerMs, outerOffset, context);
  if (minutes === undefined) return record;
  record.timeMs = preciseTime(record.timeMs + minutes * MINUTE_MS, outerMs, text);
  time.sawZoneless = sawZoneless;
  if (minutes !== 0 && outerOffset === NO_ZONE) context.envelopesAhead?.add(minutes);
  return record;
}

/** A time in whole seconds would sort the record before lines that it follows, so it gets the envelope's fraction. */
function preciseTime(recordMs: number, outerMs: number, text: string): number {
  return recordMs === outerMs - (outerMs % 1_000) && !ZERO_FRACTION.test(text) ? outerMs : recordMs;
}

/** The time that `unwrap` gives a text that states `recordMs`. Undefined unless its envelope was stamped at once. */
export function timeInEnvelope(recordMs: number, outerMs: number, text: string): number | undefined {
  const minutes = roundToZoneOffset(outerMs - recordMs, MAX_FORWARD_DELAY_MS);
  return minutes === undefined ? undefined : preciseTime(recordMs + minutes * MINUTE_MS, outerMs, text);
}

/**
 * The minutes to add to a record's time that has no zone, if its envelope has a zone but was stamped late.
 * The candidates are the zones of the earlier records, of the envelope and of the file. The zone that puts
 * the record latest, but less than `MAX_BUFFER_DELAY_MS` after its stamp, wins. Undefined if the record stays
 * in the file's zone.
 */
function shiftOfLateRecord(
  recordMs: number,
  outerMs: number,
  outerOffset: number,
  { time, recordShift = 0 }: FormatContext,
): number | undefined {
  const fileOffset = Math.round((recordMs - time.local.toUtc(recordMs, 0)) / MINUTE_MS);
  const delayMs = outerMs - recordMs;
  const shifts = [recordShift, outerOffset === 0 ? 0 : fileOffset - outerOffset, 0];
  const possible = shifts.filter((minutes) => minutes * MINUTE_MS < delayMs + MAX_BUFFER_DELAY_MS);
  const shift = possible.length > 0 ? Math.max(...possible) : roundToZoneOffset(delayMs, MAX_BUFFER_DELAY_MS);
  return shift === 0 ? undefined : shift;
}

/** Timestamps without a year start with a letter (klog's level, a month), a time of day, or a month and day. */
function startsYearless(text: string): boolean {
  return !/^\d.\d/.test(text);
}

/**
 * How a header may start: with anything but a word, a word in capitals, a key, a level and a colon, or a name
 * before a bar or a year.
 */
const HEADER_START =
  /^(?:[^A-Za-z\0- ]|[A-Z](?![a-z])|[a-z](?:[^=: \t]{0,22}(?:=|[ \t][|2])|[^=: \t]{3,4}:))/;

/** Whether a message starts unlike an ordinary sentence. */
function mayHaveHeader(text: string): boolean {
  return HEADER_START.test(text) || (/^[A-Z]/.test(text) && isDateName(text));
}

const FRAME =
  /^(?:\t|\s{2,}\S|(?:[A-Za-z_$][\w$]{0,60}\.){1,12}[\w$]{0,80}(?:Exception|Error)(?:: |$)|Caused by:|During handling of |Traceback \(most recent call last\):|\.\.\. \d+ more|goroutine \d+ \[|[})\]]+[,;]?$)/;

/** The only lines that continue a message that a program sent to syslog itself. */
const SYSLOG_FRAME = /^(?:\s+at |\s+File "|Caused by: |\s*\.\.\. \d+ more$)/;

/** Whether a line can only continue the record before it: indented, a stack frame, a closing bracket. */
export function isContinuation(text: string): boolean {
  return FRAME.test(text);
}

/** Envelopes whose component is a syslog tag or a container name. */
const TAGGED = new Set(['syslog', 'papertrail', 'kubectl', 'stern']);

/** The program on a machine, or the container in a pod, that an envelope names. */
function programName(format: string, parts: EventParts): string | undefined {
  const tag = envelopeTag(format, parts);
  // Each login session has its own systemd, which runs no servers.
  return tag === 'systemd' && (parts.pid ?? 1) !== 1 ? 'systemd-user' : tag;
}

function envelopeTag(format: string, { component, fields }: EventParts): string | undefined {
  if (TAGGED.has(format)) return component;
  const pod = fields?.kubernetes;
  const name = isObject(pod)
    ? (pod.container_name ?? (isObject(pod.container) ? pod.container.name : undefined))
    : journalTag(fields);
  return typeof name === 'string' ? name : undefined;
}

/** Tags that many different programs share. */
const INTERPRETER = /^(?:python[\d.]{0,5}|node|java|ruby|perl|php|dotnet|npm|env|bash|sh)$/;

/** For an interpreter, the journal's unit name identifies the program better than the tag. */
function journalTag(fields: EventParts['fields']): unknown {
  const tag = fields?.SYSLOG_IDENTIFIER ?? fields?._COMM;
  const unit = fields?._SYSTEMD_UNIT;
  const isVague = typeof tag === 'string' && INTERPRETER.test(tag);
  return isVague && typeof unit === 'string' && unit.endsWith('.service')
    ? unit.slice(0, -'.service'.length)
    : tag;
}

/** Regular expression source for a word that marks a step of some work, and so names no host: `START RequestId: 8f5`. */
export const STEP_WORD = '(?:START|BEGIN|END|STOP|DONE|REPORT) ';
