/**
 * Rejoins a stack trace that a logger wrote line by line, each line with its own header (time, level and
 * logger). A title is the line above the first frame, such as `Traceback (most recent call last):`. The error
 * line is the logged message above the title. `current` is the latest record of the caller,
 * `records/joiner.ts`.
 */
import { codeAt, digitsEnd, isDigit, isSpace, skipSpaces, trimEnd } from '#common/chars';
import { type LogEvent, lineNumberAt } from '../../event.ts';
import { appendLine, hasContinuationRules, isSameStream } from '../records/open-record.ts';
import { stripEscapes } from '../text/escapes.ts';
import { isTraceTitle, parseFrame, type StackFrame, startsTrace, TraceGrammar } from './grammar.ts';
import { linksTraces, PYTHON_GROUP_TITLE, pythonErrorOffset, startsPythonTrace } from './python.ts';

/** Lines of one trace are at most this far apart; headers may give the time to the second only. */
const MAX_LINE_GAP_MS = 1_000;
/** Lines from one logging call are at most this far apart. */
const SAME_INSTANT_MS = 100;
/** Further lines of an exception's message that are held back until the end of the trace confirms them. */
const MAX_MESSAGE_LINES = 50;

interface OpenTrace {
  record: LogEvent;
  /** The latest line that joined. */
  last: LogEvent;
  strip: HeaderStripper;
  grammar: TraceGrammar;
}

/**
 * Joins a stack trace into one record when each of its lines carries a log header, so that each parses as a record.
 *
 * The first frame opens a trace, with the line above it as the title. Two kinds of line can only be judged by what follows
 * them, and are held back until then: the error line above a title, and the further lines of a Python exception's message.
 */
export class TraceJoiner {
  readonly #emit: (event: LogEvent) => void;
  /** Records before the joiner's current one that may yet become one record with it. */
  #held: LogEvent[] = [];
  #trace: OpenTrace | undefined;

  constructor(emit: (event: LogEvent) => void) {
    this.#emit = emit;
  }

  /** Whether any next line may belong to the current record. */
  get isOpen(): boolean {
    return this.#trace !== undefined;
  }

  /** The first line of `current` and of the records that are held before it. */
  firstLine(current: LogEvent): number {
    return (this.#held[0] ?? current).line;
  }

  /**
   * Adds `line` to a trace and returns the record that now holds it and `current`; undefined if it is no part
   * of one.
   */
  join(current: LogEvent, line: LogEvent): LogEvent | undefined {
    return this.#trace === undefined ? this.#open(current, line) : this.#extend(this.#trace, current, line);
  }

  /**
   * Emits `current` and what was held before it, unless `next`, the record that starts now, may yet join
   * them.
   */
  close(current: LogEvent, next?: LogEvent): void {
    const trace = this.#trace;
    if (trace !== undefined && next !== undefined && this.#mayContinueMessage(trace, next)) {
      this.#held.push(current);
      return;
    }
    this.#trace = undefined;
    if (trace !== undefined) nameByError(trace.record);
    this.#emitHeld();
    if (next !== undefined && current !== trace?.record && mayIntroduce(current, next))
      this.#held.push(current);
    else this.#emit(current);
  }

  #open(title: LogEvent, line: LogEvent): LogEvent | undefined {
    if (title.rest !== undefined) return undefined;
    const frame = parseFrame(line.message);
    if (frame === undefined || hasContinuationRules(title.format) || !follows(title, line, MAX_LINE_GAP_MS))
      return undefined;
    const strip = headerStripper(title, line, frame);
    const [titleText, first] = [strip?.(title), strip?.(line)];
    if (strip === undefined || titleText === undefined || first === undefined) return undefined;
    const [above] = this.#held;
    // oslo.log, for one, writes a longer header on the error line than on the trace; the process id then decides.
    const isIntroduced = above !== undefined && (strip(above) !== undefined || isSameLogger(above, title));
    const record = isIntroduced ? above : title;
    if (isIntroduced) {
      this.#held = [];
      appendLine(above, title.raw, title.line, titleText);
    } else {
      this.#emitHeld();
      if (startsTrace(titleText))
        title.own = { raw: titleText, rest: undefined, lacksFields: title.own?.lacksFields ?? false };
    }
    const grammar = new TraceGrammar(frame, first);
    appendLine(record, line.raw, line.line, grammar.take(first) ?? first);
    this.#trace = { record, last: line, strip, grammar };
    return record;
  }

  #extend(trace: OpenTrace, current: LogEvent, line: LogEvent): LogEvent | undefined {
    const { record, strip, grammar } = trace;
    const text = follows(trace.last, line, MAX_LINE_GAP_MS) ? strip(line) : undefined;
    if (text === undefined) return undefined;
    // Only the blank line or the link that ends an exception's message confirms the lines held as part of it.
    if (current !== record && text !== '' && !linksTraces(text)) return undefined;
    const taken = grammar.take(text);
    if (taken === undefined) return undefined;
    for (const held of [...this.#held.splice(0), current].slice(1)) {
      appendLine(record, held.raw, held.line, strip(held));
      for (const [i, raw] of (held.rest ?? []).entries()) appendLine(record, raw, lineNumberAt(held, i + 1));
    }
    appendLine(record, line.raw, line.line, taken);
    trace.last = line;
    return record;
  }

  #mayContinueMessage({ grammar, last, strip }: OpenTrace, line: LogEvent): boolean {
    if (!grammar.isInError || this.#held.length >= MAX_MESSAGE_LINES) return false;
    const text = follows(last, line, SAME_INSTANT_MS) ? strip(line) : undefined;
    return text !== undefined && !startsPythonTrace(text) && parseFrame(text) === undefined;
  }

  #emitHeld(): void {
    if (this.#held.length > 0) for (const event of this.#held.splice(0)) this.#emit(event);
  }
}

/**
 * Whether a record may be the start of a trace. The scan in `telemetry/table` must not skip the joiner for
 * such lines.
 */
export function mayStartTrace(event: LogEvent): boolean {
  return isTraceTitle(event) || parseFrame(event.message) !== undefined;
}

/** Whether `line` comes from the same process as `before`, at most `withinMs` away. */
function follows(before: LogEvent, line: LogEvent, withinMs: number): boolean {
  const gapMs = Math.abs((line.timeMs ?? 0) - (before.timeMs ?? 0));
  return gapMs <= withinMs && line.pid === before.pid && isSameStream(line, before);
}

/** Whether `record` may be the error line for the trace that `title` starts. */
function mayIntroduce(record: LogEvent, title: LogEvent): boolean {
  return (
    record.level === title.level &&
    isTraceTitle(title) &&
    follows(record, title, SAME_INSTANT_MS) &&
    !hasContinuationRules(record.format)
  );
}

function isSameLogger(a: LogEvent, b: LogEvent): boolean {
  return a.pid !== undefined && (a.component ?? b.component) === (b.component ?? a.component);
}

/** A Python trace with no error line above it gets its exception as the message. */
function nameByError(record: LogEvent): void {
  const { raw, rest = [] } = record.own ?? record;
  const error = startsPythonTrace(raw) ? rest[pythonErrorOffset(rest)] : undefined;
  if (error !== undefined) record.message = error.replace(/^[\s|]+/, '');
}

const PYTHON_INDENT = 2;
const GROUP_MARGIN = '|';
/** The text before a number that is part of a name (`worker-2`, `pool3`) and not of a time. */
const NAME_BEFORE_NUMBER = /(?:[A-Za-z]{2}|[A-Za-z][-_#])$/;

/**
 * Removes from a line the header that all lines of one trace carry; undefined where the line has another
 * header.
 */
type HeaderStripper = (line: LogEvent) => string | undefined;

/**
 * Derives the header from a trace's first frame: everything before the frame's indentation. This needs no knowledge of the
 * format. Undefined if the lines have no header of their own, only a collector's envelope.
 * @param title the line above the frame, which shows how much white space belongs to the header
 */
function headerStripper(title: LogEvent, first: LogEvent, frame: StackFrame): HeaderStripper | undefined {
  const isWrapped = title.own !== undefined && first.own !== undefined;
  const textOf = ({ raw, own }: LogEvent): string => trimEnd((isWrapped && own?.raw) || stripEscapes(raw));
  const text = textOf(first);
  if (!text.endsWith(frame.text)) {
    // Words before the frame that the line above lacks are no header, but the title of a trace of its own.
    const lead = first.message.slice(0, first.message.indexOf(frame.text)).trim();
    return headerEnd(lead, title.message) < 0 ? undefined : messageStripper(first);
  }
  const titleText = textOf(title);
  let before = text.slice(0, -frame.text.length);
  if (titleText.endsWith(PYTHON_GROUP_TITLE)) before = before.slice(0, before.lastIndexOf(GROUP_MARGIN));
  const header = before.trimEnd();
  const titleStart = headerEnd(header, titleText);
  if (header === '' || titleStart < 0) return undefined;
  const spaces = before.length - header.length;
  const titleSpaces = skipSpaces(titleText, titleStart) - titleStart;
  const isIndented = frame.isPython && spaces >= PYTHON_INDENT && spaces !== titleSpaces;
  const isGroup = titleText.endsWith(PYTHON_GROUP_TITLE);
  const gap = isIndented || isGroup ? Math.max(0, spaces - PYTHON_INDENT) : Math.min(spaces, titleSpaces);
  return (line) => {
    const full = textOf(line);
    const end = headerEnd(header, full);
    if (end < 0 || (gap > 0 && end < full.length && !isSpace(codeAt(full, end)))) return undefined;
    return full.slice(Math.min(end + gap, skipSpaces(full, end)));
  };
}

/** In a structured record the header is the other fields, and the message is the line. */
function messageStripper({ level, component, format }: LogEvent): HeaderStripper {
  return (line) => {
    if (line.level !== level || line.component !== component || line.format !== format) return undefined;
    return line.message === (line.own ?? line).raw ? '' : trimEnd(line.message);
  };
}

/** Where `header` ends in `text`, or -1. Numbers may differ, as times do, unless they are part of a name. */
function headerEnd(header: string, text: string): number {
  let at = 0;
  for (let i = 0; i < header.length;) {
    if (isDigit(codeAt(header, i)) && isDigit(codeAt(text, at))) {
      const expected = header.slice(i, digitsEnd(header, i));
      const found = text.slice(at, digitsEnd(text, at));
      if (found !== expected && NAME_BEFORE_NUMBER.test(header.slice(Math.max(0, i - 2), i))) return -1;
      i += expected.length;
      at += found.length;
    } else if (codeAt(header, i++) !== codeAt(text, at++)) return -1;
  }
  return at;
}
