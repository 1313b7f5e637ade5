import { type LogEvent } from '../event.ts';
import { isProblem } from '../event.ts';
import { codeAt } from '../times/code-at.ts';
import { createEvent } from './format.ts';
import { SLASH } from './text/chars.ts';
import { pythonErrorOffset, startsPythonTrace } from './traces/python.ts';

/** First lines of what runtimes print when a process dies without a log: Go, Rust, Java, Python, PHP, Erlang, V8, C++, sanitizers, a shell. */
const FATAL =
  /^(?:panic: |fatal error: |FATAL ERROR: |Fatal Python error: |thread '[^']*' (?:\(\d+\) )?panicked at |terminate called |Segmentation fault|Killed$|\*\*\* (?:stack smashing|Error in)|PHP Fatal error: |Unhandled [Ee]xception|# A fatal error has been detected|#\s+There is insufficient memory|\[signal SIG|SIG[A-Z]{3,6}: |Runtime terminating during boot|Error occurred during initialization of (?:VM|boot layer)|Error: (?:Could not find or load main class|Unable to access jarfile) )/;
const ERROR = /^(?:Exception in thread "|Uncaught |unhandledRejection|Unhandled promise rejection)/;
/** Node prints the place of the throw first; what it parsed for the program (a JSON text) has no file. */
const NODE =
  /^(?:node:[\w/]{1,80}|<anonymous_script>|file:\/\/\S{1,300}|\/\S{1,300}\.[cm]?[jt]s|internal\/\S{1,120}\.js):\d+$/;
const RUBY = /^\/\S{1,300}\.rb:\d+:in [`'].{1,2000} \([A-Z][\w:]{0,100}\)$/;

/** First two characters of the wordings above, so that other lines cost a glance. */
const PREFIXES = new Set(
  [
    'pa',
    'fa',
    'FA',
    'Fa',
    'th',
    'te',
    'Se',
    '**',
    'PH',
    'Un',
    '# ',
    '[s',
    'SI',
    'no',
    'fi',
    'in',
    '<a',
    'Ru',
    'Er',
    'Ki',
  ].map((two) => (two.charCodeAt(0) << 8) | two.charCodeAt(1)),
);

/** Reads the first line of a crash report; the lines behind it belong to it. */
export function readCrash(text: string): LogEvent | undefined {
  if (codeAt(text, 0) !== SLASH && !PREFIXES.has((codeAt(text, 0) << 8) | codeAt(text, 1))) return undefined;
  if (FATAL.test(text)) return createEvent('crash', text, { level: 'fatal' });
  if (NODE.test(text) || RUBY.test(text)) return createEvent('crash', text, { level: 'fatal' });
  return undefined;
}

/** First lines of a stack trace, which continue a record where one is open and are a crash of their own where none is. */
export function readTrace(text: string): LogEvent | undefined {
  return ERROR.test(text) || startsPythonTrace(text)
    ? createEvent('crash', text, { level: 'error' })
    : undefined;
}

/** Node's report begins with the place of the throw, and Python's with its frames: the error stands in a later line. */
const NODE_ERROR = /^(?:\[?\w*(?:Error|Exception)\b|Uncaught )/;
/** Rust and C++ tell first where or what was thrown, and in the next line why. */
const REASON_FOLLOWS = /^(?:thread '.{1,300} panicked at \S{1,300}:$|terminate called after throwing )/;
const TRAILER = /^(?:$|note: |stack backtrace:|Aborted)/;
/** The first line of a trace that reaches up to where its program began, or of Python's the first frame. */
const MAIN_THREAD =
  /^(?:Exception in thread "main" |[\s|]{1,8}File ".{1,300}", line \d+, in (?:<module>|_run_module_as_main)$)/;
const ENTRY_CALL = /^[\s|]{1,10}(?:sys\.exit\(|asyncio\.run\(|main\(\))/;

/** Gives a crash report whose lines are all there its error for a message. */
export function finishCrash(event: LogEvent): void {
  const { raw, rest = [] } = event.own ?? event;
  const offset = errorOffset([raw, ...rest], 0);
  if (offset > 0) event.message = rest[offset - 1]?.trim() ?? event.message;
}

/**
 * In which line of a record (0: the first) the error stands that nobody handled, so that its process ended; undefined where
 * it holds none. A trace has no header and joins whatever was logged before it; one behind a warning or an error may be its own,
 * unless it reaches up to the call of the whole program.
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
  // Whoever is told to stop from a keyboard has not crashed.
  return lines[offset]?.startsWith('KeyboardInterrupt') ? undefined : offset;
}

/** Whether the frame at which a trace begins is one around which no program catches errors and goes on. */
function isOutermost(lines: readonly string[], at: number): boolean {
  return !lines[at]?.endsWith('<module>') || ENTRY_CALL.test(lines[at + 1] ?? '');
}

/** The time of a record's line (0: the first). A report that has only joined the record has none: that may be hours older. */
export function timeOfLine(event: LogEvent, offset: number): number | undefined {
  const hasJoined = offset > 0 && event.format !== 'crash' && unhandledErrorOffset(event) !== undefined;
  return hasJoined ? undefined : event.timeMs;
}

/** Where the error stands of a report that begins at `from`. */
function errorOffset(lines: readonly string[], from: number): number {
  const first = lines[from] ?? '';
  if (startsPythonTrace(first)) return Math.max(from, pythonErrorOffset(lines));
  if (NODE.test(first))
    return Math.max(
      from,
      lines.findIndex((line) => NODE_ERROR.test(line)),
    );
  return REASON_FOLLOWS.test(first) && !TRAILER.test(lines[from + 1] ?? '') ? from + 1 : from;
}
