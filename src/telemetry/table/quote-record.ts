/** The text of a record for an answer: masked, without its header, and whole if it is not too long. */

import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { memoizeWeakly } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import { truncateText } from '#common/shorten';
import { isProblem, type LogEvent, lineNumberAt } from '#formats/logs/event';
import { isErrorName } from '#formats/logs/fields/attributes';
import {
  CAUSED_BY,
  isCauseLine,
  isGoLocation,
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
import { compactText } from './record-body.ts';
import { failureOf } from './scan/forms.ts';

/** A quote of a record up to this length is never cut. */
export const MAX_RECORD_CHARS = 600;
/** How much of a line is read. */
const MAX_READ_CHARS = 2_000;
/** Less room than this is not worth a further line of the record. */
const MIN_REST_CHARS = 40;
/** The share of a quote that its message keeps, however long its error is. */
const MESSAGE_SHARE = 0.4;

/** What a quote is made of. All texts are masked. */
interface Parts {
  /** The first line, with its fields. */
  readonly head: string;
  /** The exception and its deepest cause. */
  readonly errors: readonly string[];
  /** ` at Store.java:88`, or nothing. */
  readonly source: string;
  /** The further line that states a failure of its own, or nothing. */
  readonly inner: string;
}

/**
 * `message <- exception <- deepest cause at Store.java:88`, or `message | further lines`. One that is too long loses its
 * frames, then the packages of its classes, then its fields, then the exception around its cause, and then its end.
 */
export function quoteRecord(event: LogEvent, maxChars: number = MAX_RECORD_CHARS): string {
  const whole = partsOf(event);
  const quote = join(whole);
  if (quote.length <= maxChars) {
    const room = maxChars - quote.length - ' | '.length;
    const rest =
      room < MIN_REST_CHARS ? [] : detailsOf(event, whole).filter((line) => !includesText(quote, line));
    return rest.length > 0 ? `${quote} | ${truncateText(rest.join(' | '), room)}` : quote;
  }
  const steps = [withoutFrames, withoutPackages, withoutFields, withoutWrapper, withoutEnds];
  const fit = (parts: Parts, step: (typeof steps)[number]): Parts =>
    join(parts).length <= maxChars ? parts : step(parts, maxChars);
  return truncateText(join(steps.reduce(fit, whole)), maxChars);
}

/** The number of the line that a quote rests on: that of its failure, if the start of the record does not tell of it. */
export function quotedLineOf(event: LogEvent): number {
  const ofTrace = isProblem(event.level) ? undefined : parseStackTrace(event)?.causeOffset;
  return lineNumberAt(event, innerFailureOf(event)?.offset ?? ofTrace ?? 0);
}

/** The further lines of a record that state a failure, and that its quote neither has nor stands for. */
export function unquotedFailures(event: LogEvent, quote: string): FailureLine[] {
  const lines = failureLinesOf(event);
  const { exception, cause } = failureOf(event);
  // The quote has these, though perhaps shortened.
  const others = linesBeyond(lines, [exception, cause, innerFailureOf(event, lines)?.text]);
  return others.filter(({ text }) => !includesText(quote, quoteLine(text, MAX_READ_CHARS)));
}

/** A record is quoted again for each length that a page tries. */
const partsOf = memoizeWeakly(readParts);

function readParts(event: LogEvent): Parts {
  const trace = parseStackTrace(event);
  const failure = failureOf(event);
  const [exception = '', cause = '', inner = ''] = [
    failure.exception,
    failure.cause,
    innerFailureOf(event)?.text,
  ].map((line) => line && oneSpaced(quoteLine(line, MAX_READ_CHARS)));
  const body = oneSpaced(compactText(event, MAX_READ_CHARS));
  // Where frames follow the message at once, the message is its own exception.
  const isMessage = (error: string): boolean =>
    event.rest !== undefined && error === oneSpaced(event.message);
  return {
    head: trace === undefined ? body : body.replace(FIELD, (field) => (holdsTrace(field) ? '' : field)),
    errors: [exception === cause ? '' : ownPart(exception, cause), cause].filter(
      (error) => error !== '' && error !== inner && !isMessage(error),
    ),
    source: sourceOf(trace?.frame),
    inner,
  };
}

/** The further lines that a quote shows if it has room. Those of a stack trace are the rest of its cause's message, and the causes in between. */
function detailsOf(event: LogEvent, { source, inner, errors }: Parts): string[] {
  if (source === '') {
    // The lines between a record and a failure that only joined it say nothing about either.
    const isJoined = inner !== '' && !statesFailure(event.message) && !isProblem(event.level);
    return isJoined ? quoteLines(failureLinesOf(event).map(({ text }) => text)) : furtherLines(event);
  }
  const after = (event.own ?? event).rest?.slice(parseStackTrace(event)?.causeOffset) ?? [];
  const end = after.findIndex(
    (line, i) => line === '' || /^\s/.test(line) || isTraceFiller(line) || isGoLocation(after[i + 1] ?? ''),
  );
  const deepest = errors.at(-1)?.slice(0, ERROR_START_CHARS);
  const causes = ((event.own ?? event).rest ?? [])
    .filter(isCauseLine)
    .map((line) => line.replace(CAUSED_BY, ''));
  // A wrapper that repeats the deepest cause adds nothing.
  const others = quoteLines(causes).filter((line) => deepest === undefined || !includesText(line, deepest));
  return [...quoteLines(end < 0 ? after : after.slice(0, end)), ...others];
}

function join({ head, errors, source, inner }: Parts): string {
  const chain = [head, ...errors.map((error) => unlessSaid(error, head))].filter(Boolean).join(' <- ');
  return chain + source + (inner === '' || includesText(head, inner.replace(/^…/, '')) ? '' : ` | ${inner}`);
}

/** Nothing if the message has an error, and only its class if the message has its text. */
function unlessSaid(error: string, message: string): string {
  if (includesText(message, error)) return '';
  const [, name, text = ''] = /^([\w.$]{1,200}): (.+)/.exec(error) ?? [];
  return name !== undefined && includesText(message, text) ? name : error;
}

const WRAPPED = /: [\w.$]{1,200}(?:Exception|Error)\b/;
/** This much of an error identifies it. */
const ERROR_START_CHARS = 30;

/** A wrapping exception without the cause that it repeats, and without the exceptions in between. */
function ownPart(exception: string, cause: string): string {
  const at = exception.indexOf(cause.slice(0, ERROR_START_CHARS));
  if (at <= 0) return exception;
  const wrapped = exception.search(WRAPPED);
  return exception.slice(0, wrapped > 0 ? Math.min(at, wrapped) : at).replace(/:? ?$/, '');
}

/** A frame of Java, .NET or Node.js in a trace that was written on one line. */
const INLINE_FRAME = / ?(?:\\[nt]|[|↵] ?){0,3}\bat [\w$.<>/]{1,300} ?\([^()]{1,300}\)/g;

function withoutFrames(parts: Parts): Parts {
  return { ...mapTexts(parts, (text) => text.replace(INLINE_FRAME, '')), source: '' };
}

const PACKAGE = /\b(?:[a-z][a-z\d_]{0,40}\.){2,12}(?=[A-Z][a-z]|[A-Z]{2,8}[a-z])/g;
const NAMESPACE = /\b(?:[A-Z]\w{1,40}\.){1,8}(?=[A-Z]\w{0,80}Exception\b)/g;

/** `TimeoutException` for `org.apache.kafka.common.errors.TimeoutException`. */
function withoutPackages(parts: Parts): Parts {
  return mapTexts(parts, (text) => text.replace(PACKAGE, '').replace(NAMESPACE, ''));
}

/** `key=value`, `key="a value"` or `[key=value]`, with the space before it. */
const FIELD = /(?:^| )\[?[\w.@-]{1,60}=(?:"(?:[^"\\]|\\.){0,2000}(?:"\]?|$)|[^\s"]\S{0,2000})/g;

function nameOf(field: string): string {
  return field.slice(0, field.indexOf('=')).replace(/^ ?\[?/, '');
}

/** The exception, the cause and the frame of such a field are quoted apart. */
function holdsTrace(field: string): boolean {
  return isTraceKey(nameOf(field)) && field.includes('\\n');
}

/** Drops the longest fields until the quote fits. Those that state a failure stay, unless it is among the errors. */
function withoutFields(parts: Parts, maxChars: number): Parts {
  const { head, errors } = parts;
  const found = [...head.matchAll(FIELD)].map(({ 0: text, index }) => ({
    text,
    start: index,
    end: index + text.length,
  }));
  // A lone pair in the middle of a sentence is part of it.
  const fields = found.filter(
    ({ start, end }, i) => end === head.length || found[i - 1]?.end === start || found[i + 1]?.start === end,
  );
  const isFailure = (text: string): boolean =>
    isErrorName(nameOf(text)) || isWordedAsFailure(text.slice(text.indexOf('=') + 1));
  const isRepeated = (text: string): boolean =>
    errors.some((error) => includesText(text, error.slice(0, ERROR_START_CHARS)));
  const dispensable = [
    ...fields.filter(({ text }) => !isFailure(text)).sort((a, b) => b.text.length - a.text.length),
    ...fields.filter(({ text }) => isFailure(text) && isRepeated(text)),
  ];
  // A dropped field is blanked, so that the others keep their positions.
  let blanked = head;
  let lean = parts;
  for (const { start, end } of dispensable) {
    if (join(lean).length <= maxChars) break;
    blanked = blanked.slice(0, start) + ' '.repeat(end - start) + blanked.slice(end);
    lean = { ...parts, head: `${oneSpaced(blanked)} …`.trimStart() };
  }
  return lean;
}

function withoutWrapper(parts: Parts): Parts {
  return { ...parts, errors: parts.errors.slice(-1) };
}

/** Cuts the message so that the failure after it has room. The caller cuts the end of that. */
function withoutEnds(parts: Parts, maxChars: number): Parts {
  const { head, inner } = parts;
  const errors = inner === '' ? parts.errors : [];
  const cut = { ...parts, errors, head: truncateText(head, maxChars) };
  if (join(cut) === cut.head) return cut;
  const room = maxChars - ' <- '.length - (errors[0] ?? inner).length;
  return { ...cut, head: truncateText(head, Math.max(room, Math.floor(MESSAGE_SHARE * maxChars))) };
}

function mapTexts({ head, errors, source, inner }: Parts, change: (text: string) => string): Parts {
  return { head: change(head), errors: errors.map(change), source, inner: change(inner) };
}

const FILE_AND_LINE = /([\w$-]{1,80}\.[a-z]{1,6})(?::|", line |:line )(\d{1,7})/;

/** ` at Store.java:88` for a frame, or nothing. */
function sourceOf(frame: string | undefined): string {
  const [, file, line] = FILE_AND_LINE.exec(quoteLine(frame ?? '')) ?? [];
  return file === undefined ? '' : ` at ${file}:${line}`;
}

const MAX_FURTHER_LINES = 40;

/** The lines of a record after its first, masked, without the frames of a stack trace. */
export function furtherLines(event: LogEvent): string[] {
  return quoteLines((event.own ?? event).rest ?? []);
}

function quoteLines(rest: readonly string[]): string[] {
  const lines = rest.filter((line, i) => /[\p{L}\d]/u.test(line) && !isTraceFiller(line, rest[i - 1]));
  return lines.slice(0, MAX_FURTHER_LINES).map((line) => oneSpaced(quoteLine(line, MAX_RECORD_CHARS)));
}

/** Whether a quote has a text. A structured record has its error in quotation marks, with escapes. */
function includesText(quote: string, text: string): boolean {
  const [outer = '', inner = ''] = [quote, text].map((version) => oneSpaced(version.replace(/[\\"…]/g, '')));
  return outer.includes(inner);
}

function oneSpaced(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}
