/** The text of a record without its header, which answers show apart. */

import { isMaskedByContext, maskRewritten } from '#common/safety/mask-secrets';
import { MAX_QUOTE_CHARS, quoteLine } from '#common/safety/quote-line';
import type { LogEvent } from '#formats/logs/event';
import { eventAttributes, withoutTraceIds } from '#formats/logs/fields/attributes';
import {
  exactNumber,
  type FieldValue,
  hasNoMessage,
  isJsonRecord,
  ownLine,
} from '#formats/logs/fields/record-values';

/** The time in an access log line: in brackets after the empty identity columns, in ISO 8601, or as W3C columns. */
const ACCESS_LOG_TIME =
  /(?: - -)? ?\[\d[^\]]{8,40}\]| ?\d{4}-\d\d-\d\dT[\d:.]{8,18}Z|^\d{4}-\d\d-\d\d\s[\d:.]{8,18}/;
const ACCESS_LOG_FORMATS: ReadonlySet<string> = new Set(['access-log', 'aws-alb', 'aws-elb']);
/** A member this long that the message contains is a copy of it; a shorter one may match by chance. */
const MIN_COPY_CHARS = 20;
const EXCEPTION_BEFORE = /[\w.$]{1,100}(?:Error|Exception): $/;
const MAX_CLASS_CHARS = 112;
/** Far more than any quote shows. Masking a line of many megabytes takes seconds. */
const MAX_MASKED_CHARS = 100_000;

/** The text of a record without its header and trace ids, masked and shortened. */
export function compactText(event: LogEvent, maxChars: number = MAX_QUOTE_CHARS): string {
  const line = ownLine(event).slice(0, 2 * MAX_MASKED_CHARS);
  const [message = '', body = ''] = [event.message, recordBody(event)].map((text) =>
    text.slice(0, MAX_MASKED_CHARS),
  );
  // What was read as the end of the header may be the key of a secret: `INFO password: ...`.
  return quoteLine(isMaskedByContext(message, line) ? line : maskRewritten(body, line), maxChars);
}

/** Like `compactText`, but whole and not masked. */
export function recordBody(event: LogEvent): string {
  const line = ownLine(event);
  const { message, format } = event;
  if (isJsonRecord(event) || format === 'logfmt') return structuredBody(event);
  // The message of these is the request alone; the client, upstream and status surround it.
  if (ACCESS_LOG_FORMATS.has(format)) {
    const hasSyslogHeader = event.own === undefined && event.component !== undefined;
    return line
      .slice(hasSyslogHeader ? line.indexOf(': ') + 1 : 0)
      .replace(ACCESS_LOG_TIME, '')
      .trim();
  }
  let start = line.endsWith(message) ? line.length - message.length : line.indexOf(message);
  if (start < 0) return event.own?.lacksFields === true ? message : structuredBody(event);
  // The class of an exception is no header, although it stands where the name of a logger does.
  const before = line.slice(Math.max(0, start - MAX_CLASS_CHARS), start);
  if (/(?:Error|Exception): $/.test(before)) start -= EXCEPTION_BEFORE.exec(before)?.[0].length ?? 0;
  // A quoted message keeps its opening marks: `["became leader"] [term=12]`.
  while (start > 0 && '["'.includes(line.charAt(start - 1))) start--;
  return withoutTraceIds(line.slice(start));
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
