/**
 * Reads and masks the attributes and events of a span in any format, for showing that span in an answer. The analysis
 * does not keep them, so they are read from the span's JSON when needed.
 */

import { asNumber, asString, isObject, type JsonObject, membersOf, objectsIn } from '#common/json';
import { isSecretField, maskArguments } from '#common/safety/mask-secrets';
import { quoteLine } from '#common/safety/quote-line';
import { isSecretNeighbor } from '#common/safety/secrets/neighbors';
import { REDACTED } from '#common/safety/secrets/redaction';
import { truncateText } from '#common/shorten';
import { summarizeStack } from '#formats/logs/stack-trace';
import type { Span } from '../span.ts';
import { detectOtherUnit, nanosToMicros } from './span-fields.ts';

/** Cleaned, masked and truncated. */
export type Attribute = readonly [key: string, value: string];

export interface SpanEvent {
  /** Microseconds since the Unix epoch. NaN if it has no timestamp. */
  timeUs: number;
  name: string;
  attributes: Attribute[];
}

export interface Annotations {
  attributes: Attribute[];
  events: SpanEvent[];
  /** The attributes of the process that recorded the span. */
  resource: Attribute[];
  /** The number of attributes and events beyond the limits. */
  omitted: number;
}

const MAX_ATTRIBUTES = 128;
export const MAX_EVENTS = 128;
const MAX_KEY_CHARS = 120;
/** Enough for a query, or the top of a stack trace. */
const MAX_VALUE_CHARS = 2000;
const MAX_DEPTH = 6;

/** Reads OTLP's attributes and events, Jaeger's tags and logs, or Zipkin's tags and annotations. */
export function readAnnotations(value: JsonObject): Annotations {
  const all = [value.attributes, value.tags, value.tag, value.binaryAnnotations].flatMap((list) =>
    flatten(list),
  );
  const events = [value.events, value.logs, value.annotations].flatMap(objectsIn);
  let omitted = Math.max(0, events.length - MAX_EVENTS);
  const limit = (pairs: readonly Pair[]): Attribute[] => {
    omitted += Math.max(0, pairs.length - MAX_ATTRIBUTES);
    return pairs.slice(0, MAX_ATTRIBUTES).flatMap(withStackSummary).map(mask);
  };
  const attributes = limit(all);
  const kept = events.slice(0, MAX_EVENTS).map((event) => {
    const pairs = flatten(event.attributes ?? event.fields);
    const named = pairs.find(([key]) => key === 'event');
    return {
      timeUs: eventTime(event),
      name: quoteLine(asString(event.name ?? event.value) ?? named?.[1] ?? 'log'),
      attributes: limit(pairs.filter((pair) => pair !== named)),
    };
  });
  return {
    attributes,
    events: kept,
    resource: limit(flatten(membersOf(value.process).tags ?? membersOf(value.resource).attributes)),
    omitted,
  };
}

/** The attributes of a span's process, if the object that encloses the span has them. */
export function readResourceAttributes(envelope: JsonObject, { processKey }: Span): Attribute[] | undefined {
  const { resource, processes } = envelope;
  const holder = processKey === undefined ? resource : isObject(processes) && processes[processKey];
  return isObject(holder) ? flatten(holder.attributes ?? holder.tags).map(mask) : undefined;
}

function eventTime(event: JsonObject): number {
  const micros = asNumber(event.timestamp);
  if (micros === undefined) return nanosToMicros(event.timeUnixNano ?? event.time_unix_nano);
  return Math.round(micros * (detectOtherUnit(micros, 'microseconds')?.factor ?? 1));
}

type Pair = [key: string, value: string];

/** Flattens a list of keys and values, or a plain object. Nested keys are joined with dots, so each is masked by name. */
export function flatten(list: unknown, prefix = '', depth = 0): Pair[] {
  const entries = isObject(list)
    ? Object.entries(list)
    : objectsIn(list).map(({ key, value }) => [asString(key) ?? '', value] as const);
  return entries.flatMap(([key, value]) => flattenValue(prefix + key, value, depth));
}

/** The only member of OTLP's `AnyValue`. */
const ANY_VALUE = /^(string|int|bool|double|bytes|array|kvlist)(?:Value|_value)$/;

/** Each item of an array becomes a pair of its own. */
function flattenValue(key: string, value: unknown, depth: number): Pair[] {
  if (typeof value !== 'object' || value === null) return [[key, String(value ?? '')]];
  if (depth >= MAX_DEPTH) return [[key, '…']];
  if (Array.isArray(value)) return maskItems(value.flatMap((item) => flattenValue(key, item, depth + 1)));
  const [name = '', inner] = Object.entries(value)[0] ?? [];
  if (name === '' && inner === undefined) return [[key, '']];
  const type = ANY_VALUE.exec(name)?.[1];
  if (type === undefined) return flatten(value, `${key}.`, depth + 1);
  if (!isObject(inner)) return flattenValue(key, inner, depth + 1);
  return type === 'kvlist'
    ? flatten(inner.values, `${key}.`, depth + 1)
    : flattenValue(key, inner.values, depth);
}

/** Masks the items of a list while they are together, since one may name the next: `--password`, `x`. */
function maskItems(pairs: readonly Pair[]): Pair[] {
  return maskArguments(pairs.map(([, item]) => item)).map((item, i) => [
    pairs[i]?.[0] ?? '',
    isSecretNeighbor(pairs[i - 1]?.[1] ?? '', item) ? REDACTED : item,
  ]);
}

/** Precedes a stack trace with its innermost cause and application frame, which truncation would remove. */
function withStackSummary(pair: Pair, _: number, all: readonly Pair[]): Pair[] {
  const [key, value] = pair;
  const stack = key.toLowerCase().includes('stack') ? summarizeStack(value.split('\n')) : undefined;
  if (stack?.frame === undefined) return [pair];
  const { exception, cause, frame } = stack;
  const isStated =
    cause === exception &&
    all.some(([name, text]) => name.endsWith('message') && text !== '' && cause.endsWith(text));
  const causes: Pair[] = isStated ? [] : [[`${key}.cause`, cause]];
  return [...causes, [`${key}.frame`, frame], pair];
}

/** A value is masked as a field, and as a line after its name, which is how headers such as cookies are recognized. */
export function mask([key, value]: Pair): Attribute {
  const shownKey = quoteLine(key, MAX_KEY_CHARS);
  const name = shownKey.slice(shownKey.lastIndexOf('.') + 1);
  if (isSecretField(shownKey, value) || isSecretField(name, value)) return [shownKey, REDACTED];
  // On its own too, because the name in front may hide how the value starts. The intermediate limits are wider, so that
  // only the last step cuts what is shown.
  const line = quoteLine(`${name}: ${quoteLine(value, 2 * MAX_VALUE_CHARS)}`, 3 * MAX_VALUE_CHARS);
  const shown = line.startsWith(`${name}:`) ? line.slice(name.length + 2) : REDACTED;
  return [shownKey, truncateText(shown, MAX_VALUE_CHARS)];
}
