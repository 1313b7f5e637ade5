/**
 * Recognizes the lines of stack traces from the common runtimes, and summarizes a trace as its exception, its
 * deepest cause and its first frame in the application's code. A record's `own` lines are those that the
 * program wrote, without a collector's additions.
 */
import type { LogEvent } from './event.ts';
import { unhandledErrorOffset } from './parsers/crash.ts';
import { leadingLevel } from './parsers/text/levels.ts';
import { isPythonError, linksTraces, pythonErrorOffset, startsPythonTrace } from './parsers/traces/python.ts';

/** A summary of a stack trace. */
interface StackTrace {
  /** The line that names the exception that was logged. */
  exception: string;
  /** The line that names its deepest cause; the same as `exception` where there is no chain. */
  cause: string;
  /** The line offset of `cause` in the record; 0 if the trace is in a JSON field. */
  causeOffset: number;
  /** The innermost frame that is not the runtime's or a library's. */
  frame: string | undefined;
}

export const CAUSED_BY = /^\s{0,16}(?:Caused by: |\[cause\]: |---> )/;
const EXCEPTION_LINE =
  /^\s{0,8}[\w.$:\\]{0,200}(?:Exception|Error|Throwable|Fault)[\w$]{0,40}(?:[:;(]| \[| \(|$)/;
/** A frame of Java, .NET or Node.js; of Python; of Go; of Ruby or PHP. */
const FRAME = /^\s{1,16}at \S|^\s{1,8}File "|^\t\S{1,300}\.go:\d|^\s{1,8}from \S{1,300}:\d|^#\d{1,3} \//;
const LIBRARY_FRAME =
  /\bat (?:java|javax|jakarta|jdk|sun|com\.sun|scala|kotlin|System|Microsoft|org\.springframework|org\.junit|io\.netty)[./]|node:|node_modules|(?:site|dist)-packages|\/lib\/python|\/runtime\/|\/pkg\/mod\/|\/gems\/|\/vendor\/|<anonymous>\)?$/;
const TRACE_FIELD = /stack|trace(?:back)?$|^exc|exception|^err(?:or)?$|throwable/i;
const MAX_LINE_CHARS = 1_000;

/** Whether a member of this name may hold a stack trace. */
export function isTraceKey(key: string): boolean {
  return TRACE_FIELD.test(key);
}

/** Whether a line is a frame of a stack trace. */
export function isFrame(line: string): boolean {
  return FRAME.test(line);
}

/** Whether a line is a frame, the source that Python shows below one, or a fixed sentence between frames. */
export function isTraceFiller(line: string, lineBefore: string = ''): boolean {
  const isSource = line.startsWith('    ') && lineBefore.startsWith('  File "');
  return isFrame(line) || isSource || startsPythonTrace(line) || linksTraces(line);
}

/** A frame without its indentation. `at least one replica is down` is none. */
const BARE_FRAME =
  /^(?:at (?:async |new )?[^\s(]{1,300}(?: \[as \S{1,80}\])? ?\(.{0,600}\)(?: in .{1,400}| ~?\[\S{1,200}\])?$|at (?:async )?\S{0,300}\.[a-z]{1,6}:\d[\d:]{0,12}$|from \S{1,300}:\d{1,7}:in |#\d{1,3} (?:\/|0x|\{main\})|\.\.\. \d{1,4} (?:more|common frames omitted)$)/;
const PYTHON_FRAME = /^File "[^"]{1,400}", line \d/;
const GO_LOCATION = /^\S{1,300}\.go:\d{1,7}(?: \+0x[\da-f]{1,8})?$/;
/** A line of carets or tildes that marks a place in the line above it. */
export const POINTER = /^[\s|│]{0,400}[~^]{1,400}\s{0,8}$/;

/** Whether a line is a frame, a caret or a fixed sentence of a stack trace. A log's header may have taken its indentation. */
export function isStackLine(line: string): boolean {
  const text = line.trim();
  const isFixed = startsPythonTrace(text) || linksTraces(text);
  return isFixed || [BARE_FRAME, PYTHON_FRAME, GO_LOCATION, POINTER].some((pattern) => pattern.test(text));
}

/** Whether a line only says where a failure happened: it is a stack line, or the code that a line beside it refers to. */
export function isLocation(line: string, before = '', after = ''): boolean {
  const isBelowFrame = PYTHON_FRAME.test(before.trim()) && !isPythonError(line.trim());
  const isGoCall = line.trimEnd().endsWith(')') && GO_LOCATION.test(after.trim());
  return isStackLine(line) || isBelowFrame || isGoCall || POINTER.test(after);
}

/** Whether a line is the second of a frame of Go. The first names the function, and looks like any other text. */
export function isGoLocation(line: string): boolean {
  return line.startsWith('\t') && line.includes('.go:') && isFrame(line);
}

/** Whether a line names the cause of the exception above it. */
export function isCauseLine(line: string): boolean {
  return CAUSED_BY.test(line);
}

/** The stack trace of a record, from its continuation lines or from a JSON field; undefined where it has none. */
export function parseStackTrace(event: LogEvent): StackTrace | undefined {
  const { raw, rest } = event.own ?? event;
  if (rest !== undefined) return summarizeStack([event.format === 'crash' ? raw : event.message, ...rest]);
  const text = traceField(event.fields ?? {}, 0) ?? event.message;
  if (!text.includes('\n')) return undefined;
  const lines = text.split('\n');
  // Go's loggers put only the frames into the field.
  const hasError = text === event.message || /\s|Error|Exception/.test(lines[0] ?? '');
  const trace = summarizeStack(hasError ? lines : [event.message, ...lines]);
  return trace && { ...trace, causeOffset: 0 };
}

function traceField(fields: object, depth: number): string | undefined {
  for (const [key, value] of Object.entries(fields)) {
    if (typeof value === 'string' && value.includes('\n') && TRACE_FIELD.test(key)) return value;
    const nested = depth < 2 && typeof value === 'object' && value !== null && traceField(value, depth + 1);
    if (nested) return nested;
  }
  return undefined;
}

/** Summarizes the lines of a stack trace; undefined if they are none. */
export function summarizeStack(lines: readonly string[]): StackTrace | undefined {
  const { outer, deepest, frames } = lines.some(startsPythonTrace)
    ? pythonChain(lines)
    : causedByChain(lines);
  if (outer < 0) return undefined;
  const realFrames = frames.filter(isFrame);
  const frame = realFrames.find((line) => !LIBRARY_FRAME.test(line)) ?? realFrames[0];
  const textAt = (index: number): string =>
    (lines[index] ?? '').replace(CAUSED_BY, '').trim().slice(0, MAX_LINE_CHARS);
  return {
    exception: textAt(outer),
    cause: textAt(deepest),
    causeOffset: deepest,
    frame: frame?.trim().replace(/^at /, '').slice(0, MAX_LINE_CHARS),
  };
}

/** Line indexes of the outermost exception and its deepest cause, and the frames of that cause, innermost first. */
interface Chain {
  outer: number;
  deepest: number;
  frames: readonly string[];
}

/** Python prints the cause first, and the innermost frame last. */
function pythonChain(lines: readonly string[]): Chain {
  const outer = pythonErrorOffset(lines);
  const link = lines.findIndex(linksTraces);
  const first = link < 0 ? -1 : pythonErrorOffset(lines.slice(0, link));
  const deepest = first < 0 ? outer : first;
  return { outer, deepest, frames: lines.slice(0, deepest).reverse() };
}

/** Other runtimes print the cause last, and the innermost frame first. */
function causedByChain(lines: readonly string[]): Chain {
  const firstFrame = lines.findIndex(isFrame);
  const named = lines.findIndex((line, i) => i > 0 && EXCEPTION_LINE.test(line));
  const isNamedFirst = named >= 0 && (firstFrame < 0 || named < firstFrame);
  const outer = isNamedFirst ? named : firstFrame > 0 ? 0 : -1;
  const deepest = Math.max(
    outer,
    lines.findLastIndex((line) => CAUSED_BY.test(line)),
  );
  return { outer, deepest, frames: [...lines.slice(deepest), ...lines.slice(0, deepest)] };
}

/** A stack trace line that names an exception or its cause. */
const EXCEPTION = /^\s{0,8}(?:Caused by: )?[A-Za-z_][\w.$]{0,200}(?:Exception|Error)[\w$]{0,40}(?:[:;] |$)/;
const CAUSE = /^\s{0,8}Caused by: /;

/**
 * The offset within a record (0 is its first line) of the line that states the error; undefined if there is none. For a
 * stack trace this is the innermost cause. The output of a crashing program has no header, so it is part of the record
 * logged before it.
 */
export function errorLine(event: LogEvent): number | undefined {
  const { raw, rest = [] } = event.own ?? event;
  const lines = [raw, ...rest];
  const offset =
    unhandledErrorOffset(event) ??
    (event.level === 'error' || event.level === 'fatal'
      ? 0
      : lines.findIndex((line, i) => (i > 0 || event.level === undefined) && startsWithErrorLevel(line)));
  // A Python traceback after a warning may belong to the warning or to an unhandled exception.
  if (offset < 0 && !lines.some(startsPythonTrace)) return undefined;
  const cause = lines.findLastIndex((line) => CAUSE.test(line));
  const isException = (line: string, i: number): boolean => i > 0 && EXCEPTION.test(line);
  const thrown = lines.some(startsPythonTrace) ? pythonErrorOffset(lines) : lines.findIndex(isException);
  return Math.max(0, offset, cause, thrown);
}

function startsWithErrorLevel(line: string): boolean {
  const level = leadingLevel(line);
  return level === 'error' || level === 'fatal';
}
