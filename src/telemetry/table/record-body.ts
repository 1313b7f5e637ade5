/**
 * Extracts the body of a log record: its text without the header. The header is the time, the level and labels such as
 * the thread and the logger. Answers show the time and the level separately, so a quote need not repeat them.
 */

import { isMaskedByContext, maskRewritten } from '#common/safety/mask-secrets';
import { MAX_QUOTE_CHARS, quoteLine } from '#common/safety/quote-line';
import { omitQuietly } from '#common/shorten';
import type { LogEvent } from '#formats/logs/event';
import { eventAttributes, TRACE_ID_IN_TEXT } from '#formats/logs/fields/attributes';
import {
  exactNumber,
  type FieldValue,
  hasNoMessage,
  isJsonRecord,
  ownLine,
} from '#formats/logs/fields/record-values';
import { levelNamed } from '#formats/logs/parsers/text/levels';

/** The time in an access log line: in brackets after the empty identity columns, in ISO 8601, or as W3C columns. */
const ACCESS_LOG_TIME =
  /(?: - -)? ?\[\d[^\]]{8,40}\]| ?\d{4}-\d\d-\d\dT[\d:.]{8,18}Z|^\d{4}-\d\d-\d\d\s[\d:.]{8,18}/g;
const ACCESS_LOG_FORMATS: ReadonlySet<string> = new Set(['access-log', 'aws-alb', 'aws-elb']);
/** A member this long that the message contains is a copy of it; a shorter one may match by chance. */
const MIN_COPY_CHARS = 20;
const EXCEPTION_BEFORE = /[\w.$]{1,100}(?:Error|Exception): $/;
/** How far `EXCEPTION_BEFORE` can reach back: 100 characters of a name, and `Exception: `. */
const MAX_CLASS_CHARS = 112;
/** Far more than any quote shows. Masking a line of many megabytes takes seconds. */
const MAX_MASKED_CHARS = 100_000;

/** The text of a record without its header and trace ids, masked and shortened. */
export function compactText(event: LogEvent, maxChars: number = MAX_QUOTE_CHARS): string {
  return quotePart(event, bodyOf(event, omitQuietly), maxChars);
}

/** Like `compactText`, but for analysis: whole, not masked, and without marks where a time or an id was. */
export function recordBody(event: LogEvent): string {
  return bodyOf(event, (text, pattern) => text.replace(pattern, '').trim());
}

/** A time of day with its zone, and all that stands before it. */
const THROUGH_TIME =
  /^.{0,200}\d\d:\d\d:\d\d[\d.,]{0,10}(?:Z| ?[+-]\d\d:?\d\d| UTC| [A-Z]{1,3}T\b)?(?: \d{4}\])?/;
const LEADING_WORD = /^[\s|:\]-]{0,9}[[<]?([A-Za-z]{1,11}) {0,3}[\]>]?(?![\w.-])/;

/** What the header of a line of text has after its time and level, such as `[worker-2] Ledger - `. Not masked. */
export function headerLabels(event: LogEvent): string {
  const isText = !isStructured(event) && !ACCESS_LOG_FORMATS.has(event.format);
  const afterTime = isText
    ? ownLine(event)
        .slice(0, Math.max(0, bodyStart(event)))
        .replace(THROUGH_TIME, '')
    : '';
  const [level = '', word] = LEADING_WORD.exec(afterTime) ?? [];
  const labels = afterTime.slice(levelNamed(word) ? level.length : 0).replace(/^[\s|:/\]-]{1,20}/, '');
  return /[\p{L}\d]/u.test(labels) ? labels : '';
}

/** Like `compactText`, but from the labels of its header on. */
export function labeledText(event: LogEvent, maxChars: number): string {
  const labels = headerLabels(event);
  if (labels === '') return compactText(event, maxChars);
  return quotePart(event, labels + ownLine(event).slice(bodyStart(event)), maxChars);
}

/** The line of a record that has its message: 0, unless the first is only a header. */
export function messageLineOf(event: LogEvent): number {
  if (isStructured(event) || bodyStart(event) >= 0) return 0;
  return ((event.own ?? event).rest ?? []).findIndex((line) => line.includes(event.message)) + 1;
}

function quotePart(event: LogEvent, part: string, maxChars: number): string {
  const line = ownLine(event).slice(0, 2 * MAX_MASKED_CHARS);
  const [message = '', body = ''] = [event.message, part].map((text) => text.slice(0, MAX_MASKED_CHARS));
  // What was read as the end of the header may be the key of a secret: `INFO password: ...`.
  return quoteLine(isMaskedByContext(message, line) ? line : maskRewritten(body, line), maxChars);
}

function bodyOf(event: LogEvent, drop: (text: string, pattern: RegExp) => string): string {
  const line = ownLine(event);
  if (isStructured(event)) return structuredBody(event);
  // In an access log the message is the request alone. The client, upstream and status around it are kept too.
  if (ACCESS_LOG_FORMATS.has(event.format)) {
    const hasSyslogHeader = event.own === undefined && event.component !== undefined;
    return drop(line.slice(hasSyslogHeader ? line.indexOf(': ') + 1 : 0), ACCESS_LOG_TIME);
  }
  const start = bodyStart(event);
  if (start >= 0) return drop(line.slice(start), TRACE_ID_IN_TEXT);
  return event.own?.lacksFields === true ? event.message : structuredBody(event);
}

function isStructured(event: LogEvent): boolean {
  return isJsonRecord(event) || event.format === 'logfmt';
}

/** Where the header of a line of text ends. -1 if the line does not have its message as it was parsed. */
function bodyStart(event: LogEvent): number {
  const [line, { message }] = [ownLine(event), event];
  let start = line.endsWith(message) ? line.length - message.length : line.indexOf(message);
  if (start < 0) return start;
  // The class of an exception is no header, although it stands where the name of a logger does.
  const before = line.slice(Math.max(0, start - MAX_CLASS_CHARS), start);
  if (/(?:Error|Exception): $/.test(before)) start -= EXCEPTION_BEFORE.exec(before)?.[0].length ?? 0;
  // A quoted message keeps its opening marks: `["became leader"] [term=12]`.
  while (start > 0 && '["'.includes(line.charAt(start - 1))) start--;
  return start;
}

/** The message, then the members that are not part of the header as `key=value`. */
function structuredBody(event: LogEvent): string {
  const text = hasNoMessage(event) ? '' : event.message;
  const pairs = eventAttributes(event).flatMap(({ name, value }) => {
    if (typeof value === 'number') return formatPair([name, exactNumber(event, name, value)]);
    if (typeof value !== 'string') return `${name}=${JSON.stringify(value)}`;
    return value.length >= MIN_COPY_CHARS && text.includes(value) ? [] : formatPair([name, value]);
  });
  return [text, ...pairs].join(' ').trim();
}

/** Quotes a value that has separators in it, so that masking sees where it ends. */
export function formatPair([name, value]: [string, FieldValue]): string {
  const needsQuotes = typeof value === 'string' && /[\s"'\\,;&(){}[\]<>]|^[=:]/.test(value);
  return `${name}=${needsQuotes ? JSON.stringify(value) : value}`;
}
