import type { LogEvent } from '../event.ts';
import { codeAt } from '../times/code-at.ts';
import { createEvent } from './format.ts';
import { SLASH } from './text.ts';

/** First lines of what runtimes print when a process dies without a log: Go, Rust, Java, Python, PHP, Erlang, V8, C++, sanitizers. */
const FATAL =
  /^(?:panic: |fatal error: |FATAL ERROR: |thread '[^']*' (?:\(\d+\) )?panicked at |terminate called |Segmentation fault|\*\*\* (?:stack smashing|Error in)|PHP Fatal error: |Unhandled [Ee]xception|# A fatal error has been detected|#\s+There is insufficient memory|\[signal SIG|SIG[A-Z]{3,6}: |Runtime terminating during boot|Error occurred during initialization of (?:VM|boot layer)|Error: (?:Could not find or load main class|Unable to access jarfile) )/;
const ERROR =
  /^(?:Exception in thread "|Traceback \(most recent call last\):|Uncaught |unhandledRejection|Unhandled promise rejection)/;
/** Node prints the place of the throw first; what it parsed for the program (a JSON text) has no file. */
const NODE =
  /^(?:node:[\w/]{1,80}|<anonymous_script>|file:\/\/\S{1,300}|\/\S{1,300}\.[cm]?[jt]s|internal\/\S{1,120}\.js):\d+$/;

/** First two characters of the wordings above, so that other lines cost a glance. */
const BEGINNINGS = new Set(
  [
    'pa',
    'fa',
    'FA',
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
  ].map((two) => (two.charCodeAt(0) << 8) | two.charCodeAt(1)),
);

/** Reads the first line of a crash report; the lines behind it belong to it. */
export function readCrash(text: string): LogEvent | undefined {
  if (codeAt(text, 0) !== SLASH && !BEGINNINGS.has((codeAt(text, 0) << 8) | codeAt(text, 1)))
    return undefined;
  if (FATAL.test(text)) return createEvent('crash', text, { level: 'fatal' });
  if (NODE.test(text)) return createEvent('crash', text, { level: 'fatal' });
  return undefined;
}

/** First lines of a stack trace, which continue a record where one is open and are a crash of their own where none is. */
export function readTrace(text: string): LogEvent | undefined {
  return ERROR.test(text) ? createEvent('crash', text, { level: 'error' }) : undefined;
}

/** Node's report begins with the place of the throw, and Python's with its frames: the error stands in a later line. */
const NODE_ERROR = /^(?:\[?\w*(?:Error|Exception)\b|Uncaught )/;
const PYTHON_ERROR = /^[A-Za-z_][\w.]{0,200}(?:Error|Exception|Exit|Interrupt|Warning|Configured)\b/;
const OF_MAIN = /^Exception in thread "main" |, in (?:<module>|_run_module_as_main)$/;

/** Gives a crash report whose lines are all there its error for a message. */
export function finishCrash(event: LogEvent): void {
  const { raw, rest = [] } = event.own ?? event;
  const isPython = raw.startsWith('Traceback');
  const error = isPython
    ? rest.findLast((line) => PYTHON_ERROR.test(line))
    : /:\d+$/.test(event.message)
      ? rest.find((line) => NODE_ERROR.test(line))
      : undefined;
  if (error !== undefined) event.message = error.trim();
}

/** Whether a record is a trace that reaches up to where its program began: nobody caught it, and the process ended. */
export function isOfMain(event: LogEvent): boolean {
  const { raw, rest } = event.own ?? event;
  return event.format === 'crash' && OF_MAIN.test(raw.startsWith('Traceback') ? (rest?.[0] ?? '') : raw);
}
