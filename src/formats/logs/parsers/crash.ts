/**
 * Parses crash reports: the text without a log header that a runtime prints when a process dies, such as a Go
 * panic or a Python traceback. Also finds the error line of a report, which is the line that says what went
 * wrong.
 */

import { isProblem, type LogEvent } from '../event.ts';
import { createEvent, type LogFormat } from './format.ts';
import { pythonErrorOffset, startsPythonTrace } from './traces/python.ts';

/** First lines of crash output from Go, Rust, Java, Python, PHP, Erlang, V8, C++, sanitizers and shells. */
const FATAL =
  /^(?:panic: |fatal error: |FATAL ERROR: |Fatal Python error: |thread '[^']*' (?:\(\d+\) )?panicked at |terminate called |Segmentation fault|Killed$|\*\*\* (?:stack smashing|Error in)|PHP Fatal error: |Unhandled [Ee]xception|# A fatal error has been detected|#\s+There is insufficient memory|\[signal SIG|SIG[A-Z]{3,6}: (?!.{0,200}mask(?:\[0\])?=)|Runtime terminating during boot|Error occurred during initialization of (?:VM|boot layer)|Error: (?:Could not find or load main class|Unable to access jarfile) )/;
const ERROR = /^(?:Exception in thread "|Uncaught |unhandledRejection|Unhandled promise rejection)/;
/**
 * Node prints the location of the throw first. Text that it parsed for the program, such as JSON, has no
 * file.
 */
const NODE =
  /^(?:node:[\w/]{1,80}|<anonymous_script>|file:\/\/\S{1,300}|\/\S{1,300}\.[cm]?[jt]s|internal\/\S{1,120}\.js):\d+$/;
const RUBY = /^\/\S{1,300}\.rb:\d+:in [`'].{1,2000} \([A-Z][\w:]{0,100}\)$/;

/** Reads the first line of a crash report. */
export function readCrash(text: string): LogEvent | undefined {
  const isCrash = FATAL.test(text) || NODE.test(text) || RUBY.test(text);
  return isCrash ? createEvent('crash', text, { level: 'fatal' }) : undefined;
}

/**
 * Reads the first line of a stack trace. The trace continues the open record, or else is a crash report
 * itself.
 */
export function readTrace(text: string): LogEvent | undefined {
  return ERROR.test(text) || startsPythonTrace(text)
    ? createEvent('crash', text, { level: 'error' })
    : undefined;
}

/** The error line of a Node report, which comes after the location of the throw. */
const NODE_ERROR = /^(?:\[?\w*(?:Error|Exception)\b|Uncaught )/;
/** The signal or assertion that ended a JVM. */
const JVM_ERROR = /^#\s{1,4}(?:SIG[A-Z]|EXCEPTION_|Internal Error)/;
/** Rust and C++ print where or what was thrown first, and the reason on the next line. */
const REASON_FOLLOWS = /^(?:thread '.{1,300} panicked at \S{1,300}:$|terminate called after throwing )/;
const TRAILER = /^(?:$|note: |stack backtrace:|Aborted)/;
/** The first line of a Java trace of the main thread, or a Python frame at the top level of the program. */
const MAIN_THREAD =
  /^(?:Exception in thread "main" |[\s|]{1,8}File ".{1,300}", line \d+, in (?:<module>|_run_module_as_main)$)/;
const ENTRY_CALL = /^[\s|]{1,10}(?:sys\.exit\(|asyncio\.run\(|main\(\))/;

/** Makes the error line the message of a crash report. */
function finishCrash(event: LogEvent): void {
  const { raw, rest = [] } = event.own ?? event;
  const offset = errorOffset([raw, ...rest], 0);
  if (offset > 0) event.message = rest[offset - 1]?.trim() ?? event.message;
}

/**
 * The offset of the line in a record that holds the unhandled error that ended the process, if there is one.
 * A trace has no header, so it joins whatever was logged before it. After a warning or an error it may be
 * that record's own trace, and counts only if it reaches the program's entry point.
 */
export function unhandledErrorOffset(event: LogEvent): number | undefined {
  const { raw, rest = [] } = event.own ?? event;
  const isReport = event.format === 'crash';
  if (!isReport && rest.length === 0) return undefined;
  const lines = [raw, ...rest];
  if (isReport && event.level === 'fatal') return errorOffset(lines, 0);
  const at = lines.findIndex(
    (line, i) => MAIN_THREAD.test(line) && (line[0] === 'E' || startsPythonTrace(lines[i - 1])),
  );
  if (at < 0 || (!isReport && isProblem(event.level) && !isOutermost(lines, at))) return undefined;
  const offset = errorOffset(lines, startsPythonTrace(lines[at - 1]) ? at - 1 : at);
  // Ctrl-C is not a crash.
  return lines[offset]?.startsWith('KeyboardInterrupt') ? undefined : offset;
}

/** Whether the first frame of a trace is one around which programs do not catch errors and continue. */
function isOutermost(lines: readonly string[], at: number): boolean {
  return !lines[at]?.endsWith('<module>') || ENTRY_CALL.test(lines[at + 1] ?? '');
}

/** The offset of the error line of the report that starts at `from`. */
function errorOffset(lines: readonly string[], from: number): number {
  const first = lines[from] ?? '';
  if (startsPythonTrace(first)) return Math.max(from, pythonErrorOffset(lines));
  if (first[0] === '#')
    return Math.max(
      from,
      lines.findIndex((line) => JVM_ERROR.test(line)),
    );
  if (NODE.test(first))
    return Math.max(
      from,
      lines.findIndex((line) => NODE_ERROR.test(line)),
    );
  return REASON_FOLLOWS.test(first) && !TRAILER.test(lines[from + 1] ?? '') ? from + 1 : from;
}

/** The further lines of a record, up to the hint or the backtrace that a runtime prints below the error of a crash. */
export function linesBeforeTrailer(event: LogEvent): readonly string[] {
  const { raw, rest = [] } = event.own ?? event;
  if (event.format !== 'crash') return rest;
  const from = errorOffset([raw, ...rest], 0);
  const end = rest.findIndex((line, i) => i >= from && line !== '' && TRAILER.test(line));
  return end < 0 ? rest : rest.slice(0, end);
}

/** Two crash reports start alike if their first 7 characters are equal, such as `panic: `. */
const CRASH_PREFIX_CHARS = 7;

/** Whether a line starts like the open crash report, which means that the restarted process crashed again. */
export function repeatsCrash(record: LogEvent, text: string): boolean {
  return (record.own ?? record).raw.slice(0, CRASH_PREFIX_CHARS) === text.slice(0, CRASH_PREFIX_CHARS);
}

function continuesCrash(record: LogEvent, text: string): boolean {
  // Each line of a JVM's report begins with `#`.
  if (text[0] === '#' && (record.own ?? record).raw[0] === '#') return !repeatsCrash(record, text);
  return /^[ \t]/.test(text) || (readCrash(text) !== undefined && !repeatsCrash(record, text));
}

/** What a runtime prints, without a log header, when a process crashes. */
export const crashFormat: LogFormat = {
  name: 'crash',
  parse: readCrash,
  takesLine: continuesCrash,
  finish: finishCrash,
  samples: [
    {
      text: '# A fatal error has been detected by the Java Runtime Environment:\n#\n#  SIGBUS (0x7) at pc=0x1',
      level: 'fatal',
      message: '#  SIGBUS (0x7) at pc=0x1',
    },
    { text: 'panic: nil map\n\ngoroutine 1 [running]:', level: 'fatal', message: 'panic: nil map' },
    {
      text: '/srv/api.js:12\n  throw error;\n  ^\nTypeError: boom',
      level: 'fatal',
      message: 'TypeError: boom',
    },
  ],
};
