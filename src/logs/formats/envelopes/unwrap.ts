import { type LogEvent } from '../../event.ts';
import { isWeekdayAt, monthAt } from '../../times/calendar.ts';
import { codeAt } from '../../times/code-at.ts';
import { roundToZoneOffset } from '../../times/zones.ts';
import { readCrash, readTrace } from '../crash.ts';
import { createEvent, type EventParts, type FormatContext } from '../format.ts';
import { isObject } from '../json/parse.ts';
import { isDigit, isLower, isSpace, isUpper, trimEnd } from '../text/chars.ts';
import { stripEscapes } from '../text/escapes.ts';
import { levelInside, levelOfMessage } from '../text/levels.ts';

const MAX_DEPTH = 4;
const MAX_WRITERS = 1_000;
const WORDS_SEARCHED = 3;
/** A line is in its envelope so soon after it was written. */
const MAX_FORWARD_DELAY_MS = 5_000;
const HALF_DAY_MS = 43_200_000;
/** A precise time that happens to fall on a whole second. */
const ZERO_FRACTION = /:\d\d[.,]000/;

/**
 * The record inside an envelope (a container runtime's line, syslog, an export).
 * The inner record's own time (in the envelope's zone) and level win; the envelope fills what is missing, and its node wins, since it names the machine.
 */
export function unwrap(inner: string, format: string, outer: EventParts, context: FormatContext): LogEvent {
  const text = trimEnd(stripEscapes(inner));
  // Syslog's header is a program's own, unless that writes one itself: then it was its output that syslog took.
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
    context.continues = isCollected ? isContinuation(text) : isStackFrame(text);
    context.isBare = isCollected;
    context.isTimedByEnvelope = true;
    const event = createEvent(format, text, outer);
    event.program = program;
    if (isCollected) event.own = { raw: text, rest: undefined, lacksFields: true };
    // All that a program prints is passed on as news, whatever it says itself.
    if (event.level === undefined || event.level === 'info')
      event.level = levelOfMessage(text.trimStart()) ?? levelInside(text, WORDS_SEARCHED) ?? event.level;
    return event;
  }
  // A proxy tells syslog of a request with its time.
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
  record.node = outer.node ?? record.node;
  record.component ??= outer.component;
  record.program = program ?? record.program;
  record.pid ??= outer.pid;
  record.fields ??= outer.fields;
  return record;
}

/** Whether a line is of a runtime's report, which goes to the standard error whether or not its program logs there. */
export function isCrashOutput(text: string, context: FormatContext): boolean {
  return context.isInReport === true || (readCrash(text) ?? readTrace(text)) !== undefined;
}

/** Forgets what `unwrap` has noted of a line that has turned out to stand in no envelope. */
export function rejectEnvelope(context: FormatContext): undefined {
  context.continues = context.isBare = false;
  return undefined;
}

function readInner(text: string, outerMs: number | undefined, context: FormatContext): LogEvent | undefined {
  const { time } = context;
  const { latestMs, sawZoneless } = time;
  if (outerMs !== undefined && startsYearless(text)) time.setLatest(outerMs + HALF_DAY_MS, true);
  context.depth++;
  const found = context.readLine(text, context);
  context.depth--;
  if (time.latestMs !== latestMs) time.setLatest(latestMs, false);
  const record = Array.isArray(found) ? found[0] : found;
  if (record?.timeMs === undefined || outerMs === undefined) return record;
  // Lines without a header have the envelope's time alone: all of a log must be on one clock.
  const minutes = roundToZoneOffset(outerMs - record.timeMs, MAX_FORWARD_DELAY_MS);
  if (minutes === undefined) return record;
  record.timeMs += minutes * 60_000;
  // A time to the second would put the record before lines that it follows.
  if (record.timeMs === outerMs - (outerMs % 1_000) && !ZERO_FRACTION.test(text)) record.timeMs = outerMs;
  time.sawZoneless = sawZoneless;
  if (minutes !== 0) context.envelopesAhead?.add(minutes);
  return record;
}

/** Times without a year begin with a letter (klog's level, a month), or with a clock or month and day. */
function startsYearless(text: string): boolean {
  return !isDigit(codeAt(text, 0)) || !isDigit(codeAt(text, 2));
}

/** A glance at the first characters: an ordinary sentence has no header of its own. */
function mayHaveHeader(text: string): boolean {
  const a = codeAt(text, 0);
  if (!isUpper(a) && !isLower(a)) return a > 32;
  const b = codeAt(text, 1);
  if (isUpper(a)) return isUpper(b) || isDigit(b) || !isLower(b) || isDateName(text);
  for (let at = 1; at < 24; at++) {
    const c = codeAt(text, at);
    if (c === 61) return true;
    if (c === 58) return at === 4 || at === 5;
    if (isSpace(c)) return codeAt(text, at + 1) === 124 || codeAt(text, at + 1) === 50;
    if (c < 0) return false;
  }
  return false;
}

/** `Jan 1 ...`, `Mon Jan 1 ...`. */
function isDateName(text: string): boolean {
  return monthAt(text, 0) > 0 || isWeekdayAt(text, 0);
}

const FRAME =
  /^(?:\t|\s{2,}\S|(?:[A-Za-z_$][\w$]{0,60}\.){1,12}[\w$]{0,80}(?:Exception|Error)(?:: |$)|Caused by:|During handling of |Traceback \(most recent call last\):|\.\.\. \d+ more|goroutine \d+ \[|[})\]]+[,;]?$)/;

/** Whether a line is a frame of a stack trace, whatever stands around it. */
function isStackFrame(text: string): boolean {
  const c = codeAt(text, 0);
  if (c > 32 && c !== 67 && c !== 46) return false;
  return /^(?:\s+at |\s+File "|Caused by: |\s*\.\.\. \d+ more$)/.test(text);
}

/** Whether a line can only continue the record before it: indented, a stack frame, a closing bracket. */
export function isContinuation(text: string): boolean {
  return FRAME.test(text);
}

/** Envelopes whose component is the tag of syslog, or a container. */
const TAGGED = new Set(['syslog', 'papertrail', 'kubectl', 'stern']);

/** Which program of a machine, or which container of a pod, an envelope says that it is of. */
export function programName(format: string, parts: EventParts): string | undefined {
  const tag = envelopeTag(format, parts);
  // Each login has a systemd of its own, which runs no server.
  return tag === 'systemd' && (parts.pid ?? 1) !== 1 ? 'systemd-user' : tag;
}

function envelopeTag(format: string, { component, fields }: EventParts): string | undefined {
  if (TAGGED.has(format)) return component;
  const pod = fields?.kubernetes;
  const told = isObject(pod)
    ? (pod.container_name ?? (isObject(pod.container) ? pod.container.name : undefined))
    : journalTag(fields);
  return typeof told === 'string' ? told : undefined;
}

/** What runs many a program, and gives each its own name. */
const INTERPRETER = /^(?:python[\d.]{0,5}|node|java|ruby|perl|php|dotnet|npm|env|bash|sh)$/;

/** The journal knows the unit too, which tells two programs of one interpreter apart. */
function journalTag(fields: EventParts['fields']): unknown {
  const tag = fields?.SYSLOG_IDENTIFIER ?? fields?._COMM;
  const unit = fields?._SYSTEMD_UNIT;
  const isVague = typeof tag === 'string' && INTERPRETER.test(tag);
  return isVague && typeof unit === 'string' && unit.endsWith('.service')
    ? unit.slice(0, -'.service'.length)
    : tag;
}
