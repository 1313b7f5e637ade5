/**
 * Recognizes the lines of Java, .NET, Node.js and Python stack traces, for logs in which every line of a
 * trace has its own header (time and level). A title is the line above the first frame. An `at` frame is one
 * that starts with `at `. A link is Python's sentence between two chained traces, and a group is Python's
 * exception group.
 */
import { CLOSE_BRACKET, CLOSE_PAREN, codeAt, isDigit, SPACE } from '#common/chars';
import { isProblem, type LogEvent } from '../../event.ts';
import { isPythonError, linksTraces, PYTHON_TITLE, startsPythonTrace } from './python.ts';

/**
 * A frame starts the message, or is indented after a part of the header that the parser left in the message.
 */
const FRAME_START = /(?:^ ?|\t| {2})(?=File "|at )/;
const PYTHON_FRAME = /^File "[^"]{1,500}", line \d/;
/** Java and .NET, then V8 with and without a function name. */
const AT_FRAME =
  /^at (?:[\w$/@-]{1,100}\.[\w$.<>/@`+-]{1,300}\(|[^()]{1,200} \((?:<anonymous>|native|[^()]{1,400}:\d{1,9}:\d{1,9})\)|(?:async )?[^\s\d]\S{0,400}:\d{1,9}:\d{1,9}$)/;
const EXCEPTION =
  /^(?:Exception in thread "|(?:[\w$]{1,60}\.){0,12}[\w$]{0,80}(?:Exception|Error)(?: \[\w{1,60}\])?(?::|$))/;
const AT_TRACE_PART = /^(?:\s|Caused by: |Suppressed: |\.\.\. \d{1,9} |\}$)/;
const CARETS = /^[~^]+$/;
/** Without indentation, a lone lower-case word (`raise`) or a block opener (`else:`) is source code. */
const STATEMENT = /^[a-z_]+:?$/;

export interface StackFrame {
  /** The frame without indentation. */
  text: string;
  isPython: boolean;
}

/** The stack frame that a message consists of, if any. */
export function parseFrame(message: string): StackFrame | undefined {
  if (!mayEndAtFrame(message) && !message.includes('File "')) return undefined;
  const start = FRAME_START.exec(message);
  // A message that has its title before its frames is a whole trace.
  if (start === null || message.slice(0, start.index).trimStart().includes('\n')) return undefined;
  const text = message.slice(start.index).trim();
  if (PYTHON_FRAME.test(text)) return { text, isPython: true };
  return AT_FRAME.test(text) ? { text, isPython: false } : undefined;
}

/**
 * A quick test, since it runs on every line. An `at` frame ends in a bracket, a line number or white space.
 */
function mayEndAtFrame(message: string): boolean {
  const last = codeAt(message, message.length - 1);
  const isEnd = last === CLOSE_PAREN || last === CLOSE_BRACKET || isDigit(last) || last <= SPACE;
  return isEnd && message.includes('at ');
}

/** Whether a warning or error reads like the line above the first frame: Python's title, or an exception. */
export function isTraceTitle({ level, message, component }: LogEvent): boolean {
  if (!isProblem(level)) return false;
  // If the header has no logger, the parser takes the class in `TypeError: x` for one.
  return message.endsWith(PYTHON_TITLE) || namesException(message) || namesException(component ?? '');
}

/** Whether a line without its header is the first line of a trace. */
export function startsTrace(text: string): boolean {
  return startsPythonTrace(text) || namesException(text);
}

/** Whether a text starts with the class of an exception. */
export function namesException(text: string): boolean {
  return (text.includes('Error') || text.includes('Exception')) && EXCEPTION.test(text);
}

/** Follows one trace from its first frame on, and decides which lines belong to it. */
export class TraceGrammar {
  #state: 'at-frames' | 'frames' | 'error' | 'ended' | 'linked';
  /** Whether the logger stripped the indentation, which is then restored. */
  readonly #isFlat: boolean;
  #followsFrame = false;

  /** @param first the first frame without its header; in an exception group it has a margin */
  constructor(frame: StackFrame, first: string) {
    this.#isFlat = first === frame.text;
    // Every line of a group is indented, its errors too, so it reads like the text after an error.
    const isGroup = first.trimStart().startsWith('|');
    this.#state = !frame.isPython ? 'at-frames' : isGroup ? 'error' : 'frames';
  }

  /** Whether the last line was a Python error, whose message may go on in further lines. */
  get isInError(): boolean {
    return this.#state === 'error';
  }

  /**
   * Takes the next line without its header; returns it as the runtime printed it, or undefined if it is no
   * part of the trace.
   */
  take(text: string): string | undefined {
    if (this.#state === 'at-frames') {
      if (AT_FRAME.test(text)) return `\t${text}`;
      return AT_TRACE_PART.test(text) ? text : undefined;
    }
    if (this.#state === 'frames') return this.#takeInFrames(this.#isFlat ? this.#indent(text) : text);
    if (text === '') {
      if (this.#state === 'error') this.#state = 'ended';
    } else if (linksTraces(text)) this.#state = 'linked';
    else if (this.#state === 'linked' && startsPythonTrace(text))
      this.#state = text[0] === ' ' ? 'error' : 'frames';
    else if (this.#state !== 'error' || text === text.trimStart()) return undefined;
    return text;
  }

  #takeInFrames(text: string): string | undefined {
    if (isPythonError(text)) this.#state = 'error';
    else if (text !== '' && text === text.trimStart()) return undefined;
    return text;
  }

  #indent(text: string): string {
    const followsFrame = this.#followsFrame;
    this.#followsFrame = PYTHON_FRAME.test(text);
    if (this.#followsFrame) return `  ${text}`;
    const isSource = followsFrame && (!isPythonError(text) || STATEMENT.test(text));
    return isSource || CARETS.test(text) ? `    ${text}` : text;
  }
}
