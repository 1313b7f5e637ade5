/**
 * Rules for the open record, which is the latest record of a log and may still get lines: which lines it
 * takes, and how it is completed. An envelope is what a collector such as Docker puts around each line, and a
 * wrapped line is a line in an envelope. `own` holds the lines as the program wrote them.
 */
import { CLOSE_BRACE, codeAt, isSpace, OPEN_BRACE, trimEnd } from '#common/chars';
import type { LogEvent } from '../../event.ts';
import { isFrame } from '../../stack-trace.ts';
import { repeatsCrash } from '../crash.ts';
import type { FormatContext } from '../format.ts';
import { formatNamed } from '../registry.ts';
import { stripEscapes } from '../text/escapes.ts';
import { namesException } from '../traces/grammar.ts';
import { linksTraces, startsPythonTrace } from '../traces/python.ts';
import { finishTracingPretty } from './tracing-pretty.ts';

/** Shorter lines, such as braces and rulers, repeat in any output. */
const MIN_REPEAT_CHARS = 30;
/** Continuation lines kept per record. A Java trace gives its cause last, after hundreds of frames. */
export const MAX_KEPT_LINES = 10_000;

/** Adds a physical line to a record; `own` is the line as its program wrote it. */
export function appendLine(record: LogEvent, raw: string, line: number, own = stripEscapes(raw)): void {
  if (line < record.line) record.isTurned = true;
  if (own !== raw) record.own ??= { raw: record.raw, rest: record.rest?.slice(), lacksFields: false };
  const offset = record.restLines?.push(line) ?? Math.abs(line - record.line);
  if (offset > MAX_KEPT_LINES && own.trim() !== '') record.isCut = true;
  addLine(record, raw, offset);
  if (record.own !== undefined) addLine(record.own, own, offset);
  if (record.message === '') record.message = own.trim();
}

/** Prepares a record for lines that do not directly follow its last one. */
export function numberLines(record: LogEvent): void {
  record.restLines ??= (record.rest ?? []).map((_, i) => record.line + 1 + i);
}

/** Pads skipped blank lines, so that `rest[i]` is `i + 1` lines after the first. */
function addLine(lines: Pick<LogEvent, 'rest'>, text: string, offset: number): void {
  lines.rest ??= [];
  while (lines.rest.length < Math.min(MAX_KEPT_LINES, offset - 1)) lines.rest.push('');
  if (lines.rest.length < MAX_KEPT_LINES) lines.rest.push(text);
}

/**
 * Whether a line repeats the previous one exactly, as when successive processes fail before they can log a
 * header.
 */
export function repeatsLastLine(record: LogEvent, line: string): boolean {
  const { raw, rest } = record.own ?? record;
  return line.length >= MIN_REPEAT_CHARS && (rest?.at(-1) ?? raw) === line;
}

/**
 * Whether a wrapped line may be from the open record's stream. An envelope without a name matches any stream.
 */
export function isSameStream(line: LogEvent, record: LogEvent): boolean {
  const isOfFile = line.origin === undefined || line.origin === record.origin;
  return isOfFile && (line.node === undefined || line.node === record.node);
}

/** Whether records of a format take further lines by rules of their own. */
export function hasContinuationRules(format: string): boolean {
  return format === 'unknown' || formatNamed(format)?.takesLine !== undefined;
}

/**
 * Whether a stack trace that starts with `text` cannot belong to the open record. One-line JSON contains its
 * own trace, and a line without a header has none. An earlier trace ends with its error, unless a chained
 * trace is announced, which Python does after a blank line.
 */
export function endsBeforeTrace(record: LogEvent, text: string): boolean {
  // An indented trace is the output of another program, unless a record with a level reports it.
  if (record.level === undefined && (record.format === 'unknown' || isSpace(codeAt(text, 0)))) return true;
  if (record.format === 'crash' && !startsPythonTrace(text) && repeatsCrash(record, text)) return true;
  const { raw, rest } = record.own ?? record;
  const last = rest?.at(-1) ?? '';
  if (linksTraces(last)) return false;
  if (last !== '' && [raw, ...(rest ?? [])].some(startsPythonTrace)) return true;
  if (record.format !== 'crash')
    return codeAt(raw, 0) === OPEN_BRACE && codeAt(raw, raw.length - 1) === CLOSE_BRACE;
  return /^[A-Za-z]\w*(?:\.\w+)*(?:$|: )/.test(last);
}

/**
 * Whether the open record takes a line by the rules of its format, before the line is checked for a header.
 */
export function takesLine(record: LogEvent, text: string): boolean {
  return formatNamed(record.format)?.takesLine?.(record, text) === true;
}

/** Whether a record may take a line that is a whole record anywhere else. */
export function mayTakeLine(record: LogEvent, line: () => string): boolean {
  if (formatNamed(record.format)?.takesLine === undefined) return false;
  return record.own !== undefined || takesLine(record, trimEnd(stripEscapes(line())));
}

/**
 * Whether a line without a header continues a fatal report, or a Python trace that still lacks its error or
 * is chained.
 */
export function continuesCrashReport(record: LogEvent, text: string): boolean {
  if (record.format === 'crash' && record.level === 'fatal') return true;
  const { raw, rest = [] } = record.own ?? record;
  return (
    [raw, ...rest].some(startsPythonTrace) && (isSpace(codeAt(rest.at(-1) ?? '', 0)) || linksTraces(text))
  );
}

/** Completes a record once all its lines are read. */
export function finishRecord(event: LogEvent, context: FormatContext): void {
  const { raw, rest } = event.own ?? event;
  if (event.level === undefined && rest?.some(isFrame) && namesException(raw.trimStart()))
    event.level = 'error';
  const finish = formatNamed(event.format)?.finish;
  if (finish !== undefined) finish(event, context);
  else if (event.message === '') event.message = raw.trim();
  else if (event.rest !== undefined) finishTracingPretty(event);
}
