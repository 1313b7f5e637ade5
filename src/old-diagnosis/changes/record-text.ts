import { isSecretField, maskFields, maskSecrets } from '../../common/safety/mask-secrets.ts';
import { MAX_QUOTE_CHARS } from '../../common/safety/quote-line.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import {
  eventAttributes,
  type Field,
  flattenFields,
  isErrorName,
  withoutTraceIds,
} from '../../logs/fields/attributes.ts';
import { createEvent } from '../../logs/formats/format.ts';
import { eventsOfText } from '../../logs/read-events.ts';
import type { Excerpt } from '../read/excerpt.ts';
import type { KeptRecord } from '../records/statements/kept-record.ts';
import { type RecordSample, sampleOf } from '../records/stores/record-sample.ts';
import type { RecordSeverity } from './change.ts';
import { FAILURE_WORDS, MAX_READ_CHARS, PACKAGE, shorten } from './shorten-text.ts';

const MAX_FIELDS = 40;
const MAX_VALUE_CHARS = 1_000;

/** A record on one line: message, attributes and continuation lines, without header, trace IDs and stack frames. */
export function recordBody(sample: RecordSample): string {
  return bodyParts(sample).join('');
}

/** The message with the error attributes, and all that follows them. */
function bodyParts(sample: RecordSample): [main: string, rest: string] {
  const { message, trace, continuation } = sample;
  const first = trace === undefined ? message : (message.split('\n', 1)[0] ?? '');
  // In `DB_PASSWORD: x` the key is parsed as a logger name.
  const text = !first.includes(' ') && isSecretField(sample.component ?? '', first) ? REDACTED : first;
  const attributes = eventAttributes(sample);
  const masked = new Map(
    flattenFields(maskFields(sample.fields ?? {})).map(({ name, value }) => [name, value]),
  );
  const format = ({ name }: Field): string => {
    const value = masked.get(name) ?? REDACTED;
    const whole = typeof value === 'object' ? JSON.stringify(value) : String(value);
    const shown = whole.length > MAX_VALUE_CHARS ? maskSecrets(whole).slice(0, MAX_VALUE_CHARS) : whole;
    const isInTrace =
      trace !== undefined && (shown.includes('\n') || (isErrorName(name) && trace.cause.includes(shown)));
    const pair = formatField(name, shown);
    const isRepeated = text.includes(pair) || (shown.length > 12 && text.includes(shown.trim()));
    return isInTrace || isRepeated || shown === '[]' ? '' : ` ${pair}`;
  };
  const pairs = (isError: boolean): string =>
    attributes
      .filter(({ name }) => isErrorName(name) === isError)
      .slice(0, MAX_FIELDS)
      .map(format)
      .join('');
  const rest = withoutTraceIds([pairs(false), ...continuation].join(' | '));
  const errors = pairs(true);
  const main = withoutTraceIds(text + errors);
  return errors === '' ? [`${main} ${rest}`.trim(), ''] : [main, rest && ` ${rest}`];
}

/** The least room in which the rest of a body is shown. */
const MIN_REST_CHARS = 24;

/** Shortens the body of a record. Its message and error get their room first. */
function shortenBody([main, rest]: readonly [string, string], maxChars: number): string {
  const shown = shorten(main, maxChars);
  const room = maxChars - shown.length;
  return rest === '' || room < Math.min(rest.length, MIN_REST_CHARS) ? shown : shown + shorten(rest, room);
}

/** Formats `key=value`, quoting a value with spaces. Secrets are masked here, while their end is still known. */
function formatField(key: string, value: string): string {
  if (isSecretField(key, value)) return `${key}=${REDACTED}`;
  return `${key}=${/\s/.test(value) ? `"${value.replaceAll('"', "'")}"` : value}`;
}

/** The record of an excerpt. A line that the scan kept only as text is parsed again. */
export function parseSample({ file, line, timeMs, text, content }: Excerpt): RecordSample {
  const event = content ? undefined : eventsOfText(text).events[0];
  return sampleOf(file, {
    ...(event ?? createEvent('unknown', text, {})),
    ...content,
    line,
    timeMs,
    raw: text,
  });
}

/** Like `parseSample`, for a record that the scan kept with its message and fields. */
export function parseKeptSample({
  file,
  event: { raw, message, fields, ...place },
}: KeptRecord): RecordSample {
  return { ...parseSample({ file, ...place, text: raw }), message, fields };
}

/** `java.io.IOException: ...` or `KeyError: ...` inside a message. */
const INLINE_EXCEPTION = /\b[A-Z]\w{1,60}(?:Exception|Error)(?:: |\(\S)/;

/** Rates a record by its level, then its stack trace, then its words. */
export function recordSeverity(sample: RecordSample, hasFailureSignal = false): RecordSeverity {
  const { level } = sample;
  if (level === 'fatal' || level === 'error') return level;
  const body = recordBody(sample);
  const isVerbose = level === 'debug' || level === 'trace';
  if (sample.trace !== undefined || INLINE_EXCEPTION.test(body)) return isVerbose ? 'suspect' : 'exception';
  if (level === 'warn') return 'warning';
  return !isVerbose && (hasFailureSignal || FAILURE_WORDS.test(body)) ? 'suspect' : 'plain';
}

const MAX_LOGGER_CHARS = 40;
/** The minimum share of a quote that the message keeps next to a long cause. */
const MESSAGE_SHARE = 0.4;

/** Quotes a record for an answer: its body and the root cause of its stack trace. */
export function quoteRecord(sample: RecordSample, maxChars: number = MAX_QUOTE_CHARS): string {
  const parts = bodyParts(sample);
  const body = parts.join('');
  const cause = sample.trace?.cause;
  if (cause === undefined || body.includes(cause)) return shortenBody(parts, maxChars);
  if (cause.includes(body) || body.startsWith('Traceback (')) return shorten(cause, maxChars);
  const room = maxChars - ' | '.length;
  const shortCause = shorten(cause, room - Math.min(body.length, Math.floor(room * MESSAGE_SHARE)));
  return `${shortenBody(parts, room - shortCause.length)} | ${shortCause}`;
}

/** Like `quoteRecord`, prefixed with the logger or source file, which is often the only mention of the subsystem. */
export function quoteWithLogger(
  sample: RecordSample,
  nodes: readonly string[],
  maxChars: number = MAX_QUOTE_CHARS,
): string {
  const logger = shorten((sample.component ?? '').replace(PACKAGE, ''), MAX_LOGGER_CHARS);
  const prefix =
    logger.length < 2 || [sample.message, ...nodes].some((text) => text.includes(logger))
      ? ''
      : `${logger}: `;
  return prefix + quoteRecord(sample, Math.min(maxChars, MAX_QUOTE_CHARS - prefix.length));
}

/** A value, masked and shortened. It is masked with its key, because by itself it would not look like a secret. */
export function maskedValue(field: string, value: string): string {
  const pair = shorten(formatField(field, value));
  return pair.slice(pair.indexOf('=') + 1);
}

/** Quotes a record in a sentence: its innermost cause if the message does not fit too. */
export function quoteBriefly(sample: RecordSample, maxChars: number): string {
  const whole = quoteRecord(sample, MAX_READ_CHARS).replace(PACKAGE, '');
  const cause = sample.trace?.cause;
  if (whole.length <= maxChars) return whole;
  if (cause === undefined) return shortenBody(bodyParts(sample), maxChars);
  return shorten((cause.includes(' ') ? cause : whole).replace(PACKAGE, ''), maxChars);
}
