import { type LogEvent } from '../../event.ts';
import { codeAt } from '../../times/code-at.ts';
import { CEPH_DUMP, continuesCephDump } from '../ceph.ts';
import { finishCrash, readCrash } from '../crash.ts';
import { PLAIN_REPORT } from '../erlang-report.ts';
import { type FormatContext } from '../format.ts';
import { julSecondLine } from '../java-util-logging.ts';
import { finishJournaldExport } from '../journald-export.ts';
import { continuesMinio, finishMinio } from '../minio.ts';
import { continuesMysqlSlow, finishMysqlSlow } from '../mysql-slow.ts';
import { CLOSE_BRACE, isSpace, OPEN_BRACE } from '../text/chars.ts';
import { stripEscapes } from '../text/escapes.ts';
import { linksTraces, startsPythonTrace } from '../traces/python.ts';
import { finishLog4jXml } from '../xml.ts';
import { finishTracingPretty, TRACING_PRETTY } from './tracing-pretty.ts';

// What is asked of the record that is being read: which further lines it takes, and what it says once it has them.

/** Shorter lines are repeated in any output: braces, rulers. */
const MIN_REPEAT_CHARS = 30;
/** Lines that a record keeps beside its first: a Java trace tells its cause last, behind some hundred frames. */
const MAX_KEPT_LINES = 1_000;

/** Adds a physical line to a record; `own` is the line as its program wrote it. */
export function appendLine(record: LogEvent, raw: string, line: number, own = stripEscapes(raw)): void {
  if (line < record.line) record.isTurned = true;
  if (own !== raw) record.own ??= { raw: record.raw, rest: record.rest?.slice(), lacksFields: false };
  const offset = Math.abs(line - record.line);
  addLine(record, raw, offset);
  if (record.own !== undefined) addLine(record.own, own, offset);
  if (record.message === '') record.message = own.trim();
}

/** Blank lines that were passed over keep their place, so that `rest[i]` is the line `i + 1` after the first. */
function addLine(lines: Pick<LogEvent, 'rest'>, text: string, offset: number): void {
  lines.rest ??= [];
  while (lines.rest.length < Math.min(MAX_KEPT_LINES, offset - 1)) lines.rest.push('');
  if (lines.rest.length < MAX_KEPT_LINES) lines.rest.push(text);
}

/** Whether a line repeats the one before, word for word: one process after the other says it before it can write a header. */
export function repeatsLastLine(record: LogEvent, line: string): boolean {
  const { raw, rest } = record.own ?? record;
  return line.length >= MIN_REPEAT_CHARS && (rest?.at(-1) ?? raw) === line;
}

/** Whether a line inside an envelope can be of the stream of the open record: an envelope that names none tells nothing of it. */
export function isSameStream(line: LogEvent, record: LogEvent): boolean {
  const isOfFile = line.origin === undefined || line.origin === record.origin;
  return isOfFile && (line.node === undefined || line.node === record.node);
}

/** Whether records of a format take further lines by rules of their own. */
export function hasContinuationRules(format: string): boolean {
  return /^(?:journald-export|mysql-slow|minio|ceph-dump|log4j-xml|java-util-logging|crash|unknown)$/.test(
    format,
  );
}

/**
 * Whether a record is over when a stack trace begins with `text`: JSON on one line holds its own; a line without a header has
 * none; another trace ended with its error, unless it says that a further one follows. Python leaves a line blank before one
 * that does.
 */
export function endsBeforeTrace(record: LogEvent, text: string): boolean {
  if (record.format === 'unknown' && record.level === undefined) return true;
  if (record.format === 'crash' && !startsPythonTrace(text) && repeatsCrash(record, text)) return true;
  const { raw, rest } = record.own ?? record;
  const last = rest?.at(-1) ?? '';
  if (linksTraces(last)) return false;
  if (last !== '' && [raw, ...(rest ?? [])].some(startsPythonTrace)) return true;
  if (record.format !== 'crash')
    return codeAt(raw, 0) === OPEN_BRACE && codeAt(raw, raw.length - 1) === CLOSE_BRACE;
  return /^[A-Za-z]\w*(?:\.\w+)*(?:$|: )/.test(last);
}

/** Whether an open record takes a line by its own rules, before any header is looked for. */
export function takesLine(current: LogEvent, text: string): boolean {
  if (current.format === 'journald-export') return !text.startsWith('__CURSOR=');
  if (current.format === 'mysql-slow') return codeAt(text, 0) !== 50 && continuesMysqlSlow(current, text);
  if (current.format === 'minio') return continuesMinio(text);
  if (current.format === CEPH_DUMP) return continuesCephDump(current, text);
  if (current.format === 'log4j-xml') return !text.startsWith('<log4j:event');
  if (current.format === 'java-util-logging' && current.rest === undefined) {
    const second = julSecondLine(text);
    if (second === undefined) return false;
    current.level = second.level;
    current.message = second.message;
    return true;
  }
  return (
    current.format === 'crash' &&
    (isSpace(codeAt(text, 0)) || (readCrash(text) !== undefined && !repeatsCrash(current, text)))
  );
}

/** Whether a line without a header goes on with a report that is not over: a fatal one, or a trace of Python before its error or its sequel. */
export function continuesCrashReport(record: LogEvent, text: string): boolean {
  if (record.format === 'crash' && record.level === 'fatal') return true;
  const { raw, rest = [] } = record.own ?? record;
  return (
    [raw, ...rest].some(startsPythonTrace) && (isSpace(codeAt(rest.at(-1) ?? '', 0)) || linksTraces(text))
  );
}

const CRASH_PREFIX_CHARS = 7;

/** Whether a crash report begins as the open one did: a process that was started again died again. */
function repeatsCrash(record: LogEvent, text: string): boolean {
  return (record.own ?? record).raw.slice(0, CRASH_PREFIX_CHARS) === text.slice(0, CRASH_PREFIX_CHARS);
}

/** Completes a record whose lines are all there. */
export function finishRecord(event: LogEvent, context: FormatContext): void {
  if (event.format === 'journald-export') finishJournaldExport(event, context);
  else if (event.format === 'crash') finishCrash(event);
  else if (event.format === 'mysql-slow') finishMysqlSlow(event);
  else if (event.format === 'minio') finishMinio(event);
  else if (event.format === 'log4j-xml') finishLog4jXml(event);
  else if (event.format === 'erlang-report' && hasMessageOnNextLine(event))
    event.message = (event.own ?? event).rest?.[0]?.trim() || event.message;
  else if (event.format === 'java-util-logging' && event.message === '')
    event.message = event.component ?? '';
  else if (event.message === '') event.message = (event.own ?? event).raw.trim();
  else if (event.rest !== undefined) finishTracingPretty(event);
}

/** Whether the message of a record stands in its second line. */
export function hasMessageOnNextLine(
  event: Pick<LogEvent, 'raw'> & Partial<Pick<LogEvent, 'format' | 'own'>>,
): boolean {
  const { format } = event;
  if (format === 'dotnet-console') return (event.own ?? event).raw.endsWith(']');
  if (format === 'erlang-report') return PLAIN_REPORT.test((event.own ?? event).raw);
  return format === TRACING_PRETTY;
}
