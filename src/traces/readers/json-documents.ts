import type { LogEvent } from '../../logs/event.ts';
import { isJaegerSpan } from './jaeger.ts';
import { isObject, type JsonObject, numberOf } from './json-value.ts';
import { isZipkinSpan } from './zipkin.ts';

/** Top-level fields of a log record that no span format has. */
export const LOG_MEMBERS = ['message', 'msg', 'level', 'severity', 'body'];

const OTLP_SPANS = ['resourceSpans', 'resource_spans'];
const OTLP_LOGS = ['resourceLogs', 'resource_logs'];
const OTLP_METRICS = ['resourceMetrics', 'resource_metrics'];

const hasList = (value: JsonObject, keys: readonly string[]): boolean =>
  keys.some((key) => Array.isArray(value[key]));

/** Whether a document is an OTLP export of spans, logs or metrics. */
export function isOtlpExport(value: JsonObject): boolean {
  return hasList(value, OTLP_SPANS) || hasList(value, OTLP_LOGS) || hasList(value, OTLP_METRICS);
}

/** Whether a document is a log record or an OTLP export of logs. */
export function isLogDocument(value: unknown): boolean {
  if (!isObject(value) || hasOwnSpanMembers(value)) return false;
  return LOG_MEMBERS.some((key) => Boolean(value[key])) || hasList(value, OTLP_LOGS);
}

/**
 * Whether an element of a list named `spans` is a span of an export. Some loggers list the enclosing spans of a record
 * under the same name, but without times.
 */
export function isTimedSpan(value: JsonObject): boolean {
  if (hasOwnSpanMembers(value) || isJaegerSpan(value)) return true;
  return isZipkinSpan(value) && numberOf(value.timestamp ?? value.duration) !== undefined;
}

/** Whether a document is itself a span, and not a log record that carries ids. */
export function isSpanDocument(value: unknown): boolean {
  if (!isObject(value)) return false;
  if (hasOwnSpanMembers(value)) return true;
  const isSpan = isJaegerSpan(value) || (isTimedSpan(value) && ('duration' in value || 'kind' in value));
  return isSpan && !isLogDocument(value);
}

/** Whether an entire log line is a span or an OTLP export of spans. */
export function isSpanLine({ fields, raw, own }: LogEvent): boolean {
  if (fields === undefined || own !== undefined || !raw.startsWith('{')) return false;
  return hasList(fields, OTLP_SPANS) || isSpanDocument(fields);
}

/** Whether an object has fields that occur only in OTLP, Jaeger or Zipkin spans. */
export function hasOwnSpanMembers(value: JsonObject): boolean {
  if ('localEndpoint' in value || 'binaryAnnotations' in value) return isZipkinSpan(value);
  if ('operationName' in value && 'startTime' in value) return isJaegerSpan(value);
  return 'startTimeUnixNano' in value || 'start_time_unix_nano' in value;
}

/** Unwraps the documents of an Elasticsearch dump or search response. Any other value is returned as it is. */
export function unwrapHits(value: unknown): unknown[] {
  const hits = isObject(value) && isObject(value.hits) ? value.hits.hits : undefined;
  return (Array.isArray(hits) ? hits : [value]).map((hit: unknown) =>
    isObject(hit) && isObject(hit._source) ? hit._source : hit,
  );
}
