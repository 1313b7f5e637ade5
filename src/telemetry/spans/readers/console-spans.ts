/**
 * Converts spans to OTLP, the OpenTelemetry format, from what the console exporters of the SDKs for Python, Go and
 * Node.js print. The exports of AI agents (agents/exports.ts) are converted through the same functions.
 */

import { asNumber, asString, isObject, type JsonObject, membersOf, objectsIn } from '#common/json';
import { agentConverterOf } from '../agents/exports.ts';

export function isConsoleSpan(value: JsonObject): boolean {
  return converterOf(value) !== undefined;
}

/** Converts a console span to an OTLP span that has its own `resource`. Undefined for any other object. */
export function consoleSpanToOtlp(value: JsonObject): JsonObject | undefined {
  return converterOf(value)?.(value);
}

function converterOf(value: JsonObject): ((span: JsonObject) => JsonObject) | undefined {
  if (
    'start_time' in value &&
    ('parent_id' in value || 'parent' in value) &&
    'span_id' in membersOf(value.context)
  )
    return fromPython;
  if ('StartTime' in value && 'SpanID' in membersOf(value.SpanContext)) return fromGo;
  const hasIds = 'id' in value && 'traceId' in value;
  return hasIds && 'duration' in value && isObject(value.status) && typeof value.kind === 'number'
    ? fromNode
    : agentConverterOf(value);
}

/** Libraries that serialize the SDK's objects themselves give ids and times as integers. */
function fromPython(span: JsonObject): JsonObject {
  const id = (value: unknown): string | undefined => {
    const text = asString(value);
    // A long integer arrives as its digits. Hexadecimal ids without `0x` have exactly 16 or 32.
    const isInteger = Number.isSafeInteger(value) || /^(?:\d{17,31}|\d{33,39})$/.test(text ?? '');
    return text !== undefined && isInteger ? BigInt(text).toString(16) : text?.replace(/^0x/, '');
  };
  const ids = ({ context }: JsonObject): JsonObject => ({
    traceId: id(membersOf(context).trace_id),
    spanId: id(membersOf(context).span_id),
  });
  const status = membersOf(span.status);
  return {
    ...ids(span),
    parentSpanId: id(span.parent_id ?? membersOf(span.parent).span_id),
    name: span.name,
    kind: asString(span.kind)?.replace('SpanKind.', ''),
    startTimeUnixNano: isoToNanos(span.start_time),
    endTimeUnixNano: isoToNanos(span.end_time),
    status: { code: status.status_code, message: status.description },
    attributes: span.attributes,
    events: objectsIn(span.events).map(({ name, timestamp, attributes }) => ({
      name,
      timeUnixNano: isoToNanos(timestamp),
      attributes,
    })),
    links: objectsIn(span.links).map(ids),
    // Older releases print the attributes directly.
    resource: { attributes: membersOf(span.resource).attributes ?? span.resource },
  };
}

function fromGo(span: JsonObject): JsonObject {
  const pairs = (list: unknown): JsonObject[] =>
    objectsIn(list).map((pair) => ({ key: pair.Key, value: membersOf(pair.Value).Value }));
  const ids = (holder: JsonObject): JsonObject => ({
    traceId: membersOf(holder.SpanContext).TraceID,
    spanId: membersOf(holder.SpanContext).SpanID,
  });
  const status = membersOf(span.Status);
  return {
    ...ids(span),
    parentSpanId: membersOf(span.Parent).SpanID,
    name: span.Name,
    kind: span.SpanKind,
    startTimeUnixNano: isoToNanos(span.StartTime),
    endTimeUnixNano: isoToNanos(span.EndTime),
    status: { code: status.Code, message: status.Description },
    attributes: pairs(span.Attributes),
    events: objectsIn(span.Events).map((event) => ({
      name: event.Name,
      timeUnixNano: isoToNanos(event.Time),
      attributes: pairs(event.Attributes),
    })),
    links: objectsIn(span.Links).map(ids),
    resource: { attributes: pairs(span.Resource) },
  };
}

function fromNode(span: JsonObject): JsonObject {
  const startUs = asNumber(span.timestamp) ?? Number.NaN;
  return {
    traceId: span.traceId,
    spanId: span.id,
    parentSpanId: span.parentId ?? membersOf(span.parentSpanContext).spanId,
    name: span.name,
    // OTLP counts from "unspecified", which the API does not have.
    kind: Number(span.kind) + 1,
    startTimeUnixNano: microsToNanos(startUs),
    endTimeUnixNano: microsToNanos(startUs + (asNumber(span.duration) ?? Number.NaN)),
    status: span.status,
    attributes: span.attributes,
    events: objectsIn(span.events).map(({ name, time, attributes }) => ({
      name,
      timeUnixNano: Array.isArray(time) ? microsToNanos(time[0] * 1e6 + time[1] / 1e3) : undefined,
      attributes,
    })),
    links: objectsIn(span.links).map(({ context }) => context),
    resource: span.resource,
  };
}

/** An ISO time as nanoseconds. The microseconds are read separately, because `Date.parse` drops them. */
export function isoToNanos(value: unknown): string | undefined {
  if (typeof value === 'number') return microsToNanos(value / 1000);
  const text = asString(value) ?? '';
  const micros = /\.\d{3}(\d{1,3})/.exec(text)?.[1] ?? '';
  return microsToNanos(Date.parse(text) * 1_000 + Number(micros.padEnd(3, '0')));
}

/** The nanoseconds as a string of digits, because a number cannot hold nanoseconds since the epoch exactly. */
export function microsToNanos(micros: number): string | undefined {
  return Number.isFinite(micros) ? `${Math.round(micros)}000` : undefined;
}
