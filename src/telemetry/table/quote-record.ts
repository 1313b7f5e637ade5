/**
 * The text of a record for an answer: masked, without its header, and whole if it is not too long. A quote is made of
 * the record's lines, in their order. Within a line, `…` stands wherever something between two pieces is missing.
 *
 * A record is one log entry with its further lines, such as a stack trace. Its header is the time, level and logger
 * before the message. An inner failure is one that only a further line states (failure-lines.ts).
 */

import { withoutSource } from '#catalog/tests/source-lines';
import { memoizeWeakly } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import { omitRanges, truncateText } from '#common/shorten';
import { isProblem, type LogEvent, lineNumberAt } from '#formats/logs/event';
import { ownLine } from '#formats/logs/fields/record-values';
import { linesBeforeTrailer } from '#formats/logs/parsers/crash';
import {
  CAUSED_BY,
  isCauseLine,
  isGoLocation,
  isStackLine,
  isTraceFiller,
  isTraceKey,
  parseStackTrace,
} from '#formats/logs/stack-trace';
import {
  type FailureLine,
  failureLinesOf,
  innerFailureOf,
  linesBeyond,
  statesFailure,
} from './failure-lines.ts';
import { compactText, labeledText, messageLineOf } from './record-body.ts';
import { failureOf } from './scan/forms.ts';
import { fieldsIn, omitFields, omitFrames, omitPadding } from './shorten-quote.ts';

/** A quote of a record up to this length is never cut. */
export const MAX_RECORD_CHARS = 600;
/** How much of a line is read. */
const MAX_READ_CHARS = 2_000;
const MAX_FURTHER_LINES = 40;
/** Less room than this is not worth a further line of the record. */
const MIN_REST_CHARS = 40;
/** The share of a quote that its message keeps, however long its error is. */
const MESSAGE_SHARE = 0.4;
/** This much of an error identifies it. */
const ERROR_START_CHARS = 30;

/** What stands before an exception or a cause, and before any other line. */
const MARKS = { cause: ' <- ', line: ' | ' } as const;

/** A further line of a record, or an error among its members. */
interface Line {
  /** Masked. */
  readonly text: string;
  /** The line's distance from the first line of the record. */
  readonly offset: number;
  readonly mark: (typeof MARKS)[keyof typeof MARKS];
}

/** What a quote is made of. */
interface Parts {
  /** The first line, with its fields. Masked. */
  readonly head: string;
  /** The exception and its deepest cause. */
  readonly errors: readonly Line[];
  /** ` at Store.java:88`, or nothing. */
  readonly source: string;
  /** The further line that states a failure of its own, if there is one. */
  readonly inner: readonly Line[];
}

/**
 * `message <- exception <- deepest cause at Store.java:88`, or `message | further lines`. A quote that is too long
 * loses its frames, then the packages of its classes, then its fields, then the exception around its cause, and then
 * its end.
 */
export function quoteRecord(event: LogEvent, maxChars: number = MAX_RECORD_CHARS): string {
  const parts = partsOf(event);
  return fit(parts, maxChars, () => detailsOf(event, parts));
}

/** Like `quoteRecord`, for a sentence: it says what failed and why, and has neither frames nor source code. */
export function quoteReason(event: LogEvent, maxChars: number = MAX_RECORD_CHARS): string {
  const whole = partsOf(event);
  const parts = withoutFrames(whole);
  const details = (): Line[] => {
    const said = new Set(withoutSource(linesBeforeTrailer(event).map(marginAsCaret)));
    return detailsOf(event, parts).filter(({ offset }) => said.has(restOf(event)[offset - 1] ?? ''));
  };
  if (!isStackLine(whole.head)) return fit(parts, maxChars, details);
  const head = parts.errors.length + parts.inner.length > 0 ? '' : whole.head;
  return fit({ ...parts, head }, maxChars, details);
}

/** A compiler's line without a number points at code, whatever its label: `  |   ^^^ expected i32`. */
function marginAsCaret(line: string): string {
  return line.startsWith(' ') && line.trimStart().startsWith('|') ? '^' : line;
}

/** All lines of a record that are not blank, frames too. The first line loses its header only if it has the message. */
export function quoteWhole(event: LogEvent, maxChars: number, hasLabels: boolean): string {
  const first =
    messageLineOf(event) > 0
      ? quoteLine(ownLine(event), maxChars)
      : (hasLabels ? labeledText : compactText)(event, maxChars);
  const lines = [first, ...restOf(event).map((line) => quoteLine(line, maxChars))];
  return lines.flatMap((line) => line.trim() || []).join(MARKS.line) + (event.isCut ? ' …' : '');
}

/** The lines of a record after its first, masked, without the frames of a stack trace. */
export function furtherLines(event: LogEvent): string[] {
  return linesOf(event, () => true).map(({ text }) => text);
}

/** The number of the line that a quote rests on: that of its failure, if the start of the record does not tell of it. */
export function quotedLineOf(event: LogEvent): number {
  const ofTrace = isProblem(event.level) ? undefined : parseStackTrace(event)?.causeOffset;
  return lineNumberAt(event, innerFailureOf(event)?.offset ?? ofTrace ?? messageLineOf(event));
}

/** The further lines of a record that state a failure, and that its quote neither has nor stands for. */
export function unquotedFailures(event: LogEvent, quote: string): FailureLine[] {
  const lines = failureLinesOf(event);
  const { exception, cause } = failureOf(event);
  // The quote has these, though perhaps shortened.
  const others = linesBeyond(lines, [exception, cause, innerFailureOf(event, lines)?.text]);
  return others.filter(({ text }) => !includesText(quote, quoteLine(text, MAX_READ_CHARS)));
}

/** @param readDetails gives the further lines to add if there is room */
function fit(whole: Parts, maxChars: number, readDetails: () => Line[]): string {
  const quote = join(whole);
  if (quote.length <= maxChars) {
    let room = maxChars - quote.length;
    const details = room < MIN_REST_CHARS ? [] : readDetails();
    const shown = details.flatMap((line) => {
      const chars = room - line.mark.length;
      if (chars < 1 || includesText(quote, line.text)) return [];
      room = chars - line.text.length;
      return { ...line, text: truncateText(line.text, chars) };
    });
    return join(whole, shown);
  }
  const steps = [withoutFrames, withoutPadding, withoutFields, withoutWrapper, withoutEnds];
  const shorten = (parts: Parts, step: (typeof steps)[number]): Parts =>
    join(parts).length <= maxChars ? parts : step(parts, maxChars);
  return truncateText(join(steps.reduce(shorten, whole)), maxChars);
}

function join({ head, errors, source, inner }: Parts, details: readonly Line[] = []): string {
  const unsaid = errors.flatMap((error) => unlessSaid(error, head));
  const lines = [
    ...unsaid.map((error) => (error === unsaid.at(-1) ? { ...error, text: error.text + source } : error)),
    ...inner.filter(({ text }) => !includesText(head, text)),
    ...details,
  ].sort((a, b) => a.offset - b.offset);
  const start = unsaid.length > 0 ? head : head + source;
  return lines.reduce((quote, { text, mark }) => (quote === '' ? text : quote + mark + text), start);
}

/** Leaves out an error that the message already contains, and keeps only its class if the message contains its text. */
function unlessSaid(error: Line, message: string): Line[] {
  if (includesText(message, error.text)) return [];
  const [, name, text = ''] = /^(…?[\w.$]{1,200}): (.+)/.exec(error.text) ?? [];
  return [name !== undefined && includesText(message, text) ? { ...error, text: name } : error];
}

/** A record is quoted again for each length that a page tries. */
const partsOf = memoizeWeakly(readParts);

function readParts(event: LogEvent): Parts {
  const [trace, failure, innerLine] = [parseStackTrace(event), failureOf(event), innerFailureOf(event)];
  const [exception = '', cause = '', inner = ''] = [failure.exception, failure.cause, innerLine?.text].map(
    (line) => line && quoteLine(line, MAX_READ_CHARS).trim(),
  );
  const offsetOf = (text = ''): number => restOf(event).findIndex((line) => line.includes(text)) + 1;
  const causeOffset = trace?.causeOffset ?? offsetOf(failure.cause);
  // Python prints a cause above its exception.
  const errors = [
    {
      text: exception === cause ? '' : ownPart(exception, cause),
      offset: Math.min(offsetOf(failure.exception), causeOffset),
    },
    { text: cause, offset: causeOffset },
  ];
  // Where frames follow the message at once, the message is its own exception.
  const isMessage = (text: string): boolean => event.rest !== undefined && text === event.message.trim();
  const body = compactText(event, MAX_READ_CHARS).trim();
  return {
    head: trace === undefined ? body : withoutTraceFields(body),
    errors: errors.flatMap(({ text, offset }) =>
      text === '' || text === inner || isMessage(text) ? [] : { text, offset, mark: MARKS.cause },
    ),
    source: sourceOf(trace?.frame),
    inner: innerLine ? [{ text: inner, offset: innerLine.offset, mark: MARKS.line }] : [],
  };
}

/** The exception, the cause and the frame of a field that holds a stack trace are quoted apart. */
function withoutTraceFields(body: string): string {
  const fields = fieldsIn(body).filter(({ name, value }) => isTraceKey(name) && value.includes('\\n'));
  const shorter = omitRanges(body, fields);
  return fields.at(-1)?.end === body.length ? shorter.slice(0, -1).trimEnd() : shorter;
}

/**
 * The further lines that a quote shows if it has room. For a stack trace, these are the rest of the deepest cause's
 * message, and the causes between the exception and that cause.
 */
function detailsOf(event: LogEvent, { inner, errors }: Parts): Line[] {
  const trace = parseStackTrace(event);
  if (trace === undefined || sourceOf(trace.frame) === '') {
    // The lines between a record and a failure that only joined it say nothing about either.
    const isJoined = inner.length > 0 && !statesFailure(event.message) && !isProblem(event.level);
    const failures = isJoined ? failureLinesOf(event).map(({ offset }) => offset) : undefined;
    const messageLine = messageLineOf(event);
    return linesOf(event, (_, offset) => offset !== messageLine && (failures?.includes(offset) ?? true));
  }
  const after = restOf(event).slice(trace.causeOffset);
  const length = after.findIndex(
    (line, i) => line === '' || /^\s/.test(line) || isTraceFiller(line) || isGoLocation(after[i + 1] ?? ''),
  );
  const end = length < 0 ? Infinity : trace.causeOffset + length;
  const deepest = errors.at(-1)?.text.slice(0, ERROR_START_CHARS);
  // A wrapper that repeats the deepest cause adds nothing.
  const causes = linesOf(event, isCauseLine)
    .filter(({ text }) => deepest === undefined || !includesText(text, deepest))
    .map(({ text, offset }) => ({ text: text.replace(CAUSED_BY, ''), offset, mark: MARKS.cause }));
  return [...linesOf(event, (_, offset) => offset > trace.causeOffset && offset <= end), ...causes];
}

/** Some of the further lines of a record, without frames and carets. */
function linesOf(event: LogEvent, isWanted: (line: string, offset: number) => boolean): Line[] {
  const rest = restOf(event);
  const hasWords = (line: string, i: number): boolean =>
    /[\p{L}\d]/u.test(line) && !isTraceFiller(line, rest[i - 1]) && !isStackLine(line);
  return rest
    .entries()
    .filter(([i, line]) => isWanted(line, i + 1) && hasWords(line, i))
    .take(MAX_FURTHER_LINES)
    .map(([i, line]) => ({ text: quoteLine(line, MAX_RECORD_CHARS).trim(), offset: i + 1, mark: MARKS.line }))
    .toArray();
}

function restOf(event: LogEvent): readonly string[] {
  return (event.own ?? event).rest ?? [];
}

const WRAPPED = /: [\w.$]{1,200}(?:Exception|Error)\b/;

/** A wrapping exception without the cause that it repeats, and without the exceptions in between. */
function ownPart(exception: string, cause: string): string {
  const at = exception.indexOf(cause.slice(0, ERROR_START_CHARS));
  if (at <= 0) return exception;
  const wrapped = exception.search(WRAPPED);
  return exception.slice(0, wrapped > 0 ? Math.min(at, wrapped) : at).replace(/:? ?$/, '');
}

function withoutFrames(parts: Parts): Parts {
  return { ...mapTexts(parts, omitFrames), source: '' };
}

function withoutPadding(parts: Parts): Parts {
  return mapTexts(parts, omitPadding);
}

function withoutFields(parts: Parts, maxChars: number): Parts {
  const fits = (head: string): boolean => join({ ...parts, head }).length <= maxChars;
  const isRepeated = (value: string): boolean =>
    parts.errors.some(({ text }) => includesText(value, text.slice(0, ERROR_START_CHARS)));
  return { ...parts, head: omitFields(parts.head, fits, isRepeated) };
}

function withoutWrapper(parts: Parts): Parts {
  return { ...parts, errors: parts.errors.slice(-1) };
}

/** Cuts the message so that the failure after it has room. The caller cuts the end of the failure. */
function withoutEnds(parts: Parts, maxChars: number): Parts {
  const { head, inner } = parts;
  const errors = inner.length === 0 ? parts.errors : [];
  const cut = { ...parts, errors, head: truncateText(head, maxChars) };
  if (join(cut) === cut.head) return cut;
  const room = maxChars - MARKS.cause.length - ((errors[0] ?? inner[0])?.text.length ?? 0);
  return { ...cut, head: truncateText(head, Math.max(room, Math.floor(MESSAGE_SHARE * maxChars))) };
}

function mapTexts({ head, errors, source, inner }: Parts, change: (text: string) => string): Parts {
  const changeLine = (line: Line): Line => ({ ...line, text: change(line.text) });
  return { head: change(head), errors: errors.map(changeLine), source, inner: inner.map(changeLine) };
}

const FILE_AND_LINE = /([\w$-]{1,80}\.[a-z]{1,6})(?::|", line |:line )(\d{1,7})/;

/** ` at Store.java:88` for a frame, or nothing. */
function sourceOf(frame: string | undefined): string {
  const [, file, line] = FILE_AND_LINE.exec(quoteLine(frame ?? '')) ?? [];
  return file === undefined ? '' : ` at ${file}:${line}`;
}

/** Whether a quote has a text. A structured record has its error in quotation marks, with escapes. */
function includesText(quote: string, text: string): boolean {
  const [outer = '', inner = ''] = [quote, text].map((version) =>
    version
      .replace(/[\\"…]/g, '')
      .replace(/\s+/g, ' ')
      .trim(),
  );
  return outer.includes(inner);
}
