/** The text of a record for an answer: masked, without its header, and shortened so that its message and its error stay. */

import { isWordedAsFailure } from '../catalog/signals/failure-words.ts';
import { MAX_QUOTE_CHARS, quoteLine } from '../common/safety/quote-line.ts';
import { truncateText } from '../common/shorten.ts';
import { stemsIn } from '../common/stems.ts';
import type { LogEvent } from '../logs/event.ts';
import { isFrame, parseStackTrace } from '../logs/stack-trace.ts';
import { compactText } from './record-body.ts';
import { failureOf } from './scan/forms.ts';

/** How much of a line is searched for its error. */
const MAX_READ_CHARS = 2_000;
/** Less room than this is not worth a further line of the record. */
const MIN_REST_CHARS = 40;
/** The shares of `maxChars` in a record with an exception, which tells more than its message. */
const SHARES = { message: 0.6, wrapper: 0.35, cause: 0.9 };

/** `message <- exception <- deepest cause at Store.java:88`, or `message | further lines`. */
export function quoteRecord(event: LogEvent, maxChars: number = MAX_QUOTE_CHARS): string {
  const body = compactText(event, MAX_READ_CHARS);
  const failure = failureOf(event);
  const [exception = '', cause = ''] = [failure.exception, failure.cause].map(
    (line) => line && withoutPackages(quoteLine(line, MAX_READ_CHARS)),
  );
  const frame = sourceOf(parseStackTrace(event)?.frame);
  const message = clip(body, maxChars);
  // Where frames follow the message at once, the message is its own exception.
  if (
    cause === '' ||
    includesText(message, cause) ||
    cause.startsWith(withoutPackages(event.message).slice(0, MAX_QUOTE_CHARS))
  ) {
    const room = maxChars - message.length;
    const rest = cause === '' && room >= MIN_REST_CHARS ? furtherLines(event).join(' | ') : '';
    return message + (rest && ` | ${clip(rest, room)}`) + frame;
  }
  const isInMessage =
    cause.includes(': ') && includesText(event.message, cause.slice(cause.indexOf(': ') + 2));
  const room = isInMessage ? maxChars : Math.max(SHARES.message * maxChars, maxChars - cause.length);
  const pairs = withoutPairOf(body, exception);
  // The other members of a structured record are the first to go.
  const head = clip(pairs.length > room && pairs.startsWith(event.message) ? event.message : pairs, room);
  const wrapper =
    exception === cause ? [] : [unlessSaid(ownPart(exception, cause), head, SHARES.wrapper * maxChars)];
  return (
    [head, ...wrapper, unlessSaid(cause, isInMessage ? event.message : head, SHARES.cause * maxChars)]
      .filter(Boolean)
      .join(' <- ') + frame
  );
}

const QUOTED_PAIR = / [\w.@-]{1,60}="(?:[^"\\]|\\.){0,2000}(?:"|…?$)/g;
/** This much of an error identifies it. */
const ERROR_START_CHARS = 30;

/** The text of a structured record without the member that holds its error, which is quoted apart. */
function withoutPairOf(body: string, error: string): string {
  const start = error.slice(0, ERROR_START_CHARS);
  return body.replace(QUOTED_PAIR, (pair) => (includesText(withoutPackages(pair), start) ? '' : pair));
}

const WRAPPED = /: [\w$]{1,100}(?:Exception|Error)\b/;

/** A wrapping exception without the exceptions that it repeats. */
function ownPart(exception: string, cause: string): string {
  const ends = [exception.search(WRAPPED), exception.indexOf(cause.slice(0, ERROR_START_CHARS))].filter(
    (at) => at > 0,
  );
  return exception.slice(0, Math.min(exception.length, ...ends)).trimEnd();
}

/** Only the class of an exception if the message has its text. */
function unlessSaid(error: string, message: string, maxChars: number): string {
  const [, name, text = ''] = /^([\w$]{1,100}): (.+)/.exec(error) ?? [];
  return name !== undefined && includesText(message, text) ? name : clip(error, maxChars);
}

const PACKAGE = /\b(?:[a-z][a-z\d_]{0,40}\.){2,12}(?=[A-Z][a-z]|[A-Z]{2,8}[a-z])/g;

const NAMESPACE = /\b(?:[A-Z]\w{1,40}\.){1,8}(?=[A-Z]\w{0,80}Exception\b)/g;

/** `TimeoutException` for `org.apache.kafka.common.errors.TimeoutException`. */
function withoutPackages(text: string): string {
  return text.replace(PACKAGE, '').replace(NAMESPACE, '');
}

const FILE_AND_LINE = /([\w$-]{1,80}\.[a-z]{1,6})(?::|", line |:line )(\d{1,7})/;

/** A quote without the frame that it may end with. */
export function withoutSource(quote: string): string {
  return quote.replace(/ at [\w$-]{1,80}\.[a-z]{1,6}:\d{1,7}$/, '');
}

/** ` at Store.java:88` for a frame, or nothing. */
function sourceOf(frame: string | undefined): string {
  const [, file, line] = FILE_AND_LINE.exec(quoteLine(frame ?? '')) ?? [];
  return file === undefined ? '' : ` at ${file}:${line}`;
}

const MAX_FURTHER_LINES = 40;

/** The lines of a record after its first, masked, without the frames of a stack trace. */
export function furtherLines(event: LogEvent): string[] {
  const { rest = [] } = event.own ?? event;
  const lines = rest.filter((line) => /[\p{L}\d]/u.test(line) && !isFrame(line));
  return lines.slice(0, MAX_FURTHER_LINES).map((line) => quoteLine(line).trim());
}

/** A structured record has its error in quotes, with escapes. */
function includesText(whole: string, part: string): boolean {
  const [outer = '', inner = ''] = [whole, part].map((text) => text.replace(/[\\"…]/g, ''));
  return outer.includes(inner);
}

const LONG_ID = /\b([\da-f]{8})(?:-[\da-f-]{27}|[\da-f]{12,120})\b/g;
const LONG_WORD = /[^\s"'(),=[\]{}]{45,}/g;

/**
 * Shortens ids and the names of classes, and if need be long words. If that is not enough, it keeps the beginning, and the later stretch that has the
 * most failure words and words not yet said. An error text usually ends with its reason.
 */
function clip(text: string, maxChars: number): string {
  const plain = withoutPackages(text).replace(/\s+/g, ' ').replace(LONG_ID, '$1…');
  if (plain.length <= maxChars) return plain;
  const lean = plain.replace(LONG_WORD, (word) => `${word.slice(0, 12)}…${word.slice(-28)}`);
  if (lean.length <= maxChars) return lean;
  const space = lean.lastIndexOf(' ', maxChars / 2);
  const head = lean.slice(0, space > maxChars / 4 ? space : Math.floor(maxChars / 2));
  const said = stemsIn(head);
  const room = Math.floor(maxChars) - head.length - 2;
  let best = { worth: -1, at: head.length };
  for (let at = head.length; at >= 0; at = lean.indexOf(' ', at + 1)) {
    const part = lean.slice(at, at + room);
    const fresh = [...stemsIn(part)].filter((stem) => !said.has(stem)).length;
    // The stretch that follows the beginning needs no gap, which is worth two words.
    const worth = fresh + 2 * part.split(' ').filter(isWordedAsFailure).length + (at === head.length ? 2 : 0);
    if (worth > best.worth) best = { worth, at };
  }
  return head + (best.at > head.length ? ' …' : '') + truncateText(lean.slice(best.at), room);
}
