/**
 * Reads the log records of an export in the JSON form of OTLP, OpenTelemetry's protocol. A resource describes
 * the process that wrote the records, and a scope names the logger.
 */
import { decodeBase64Id } from '#common/base64';
import {
  asNumber,
  asString,
  elementsOf,
  isObject,
  type JsonObject,
  membersOf,
  objectsIn,
} from '#common/json';
import { once } from '#common/once';
import type { LogEvent } from '../../event.ts';
import { type ElementReader, type EventParts, type FormatContext, skip } from '../format.ts';
import { levelOfOtelNumber, levelOfWord } from '../text/levels.ts';
import { recordOfBody, unwrapMember } from './envelopes.ts';
import type { RecordList } from './lists.ts';
import { partsOfEnvelope, timeOfValue } from './record.ts';

/**
 * The lists of an OTLP export: `resourceLogs` → `scopeLogs` → `logRecords`. Protobuf's JSON allows the same names in
 * snake case. Empty for spans and metrics, and undefined for any other object.
 */
export function listsOfOtlp(request: JsonObject, context: FormatContext): RecordList[] | undefined {
  const resources = request.resourceLogs ?? request.resource_logs;
  const hasSpans = Array.isArray(request.resourceSpans ?? request.resource_spans);
  const hasMetrics = Array.isArray(request.resourceMetrics ?? request.resource_metrics);
  if (hasSpans) skip('spans', context);
  if (hasMetrics) skip('metrics', context);
  if (!Array.isArray(resources) && !hasSpans && !hasMetrics) return undefined;
  return objectsIn(resources).flatMap((logs) => {
    const resource = partsOfEnvelope(plainAttributes(membersOf(logs.resource).attributes), context);
    return objectsIn(logs.scopeLogs ?? logs.scope_logs ?? logs.instrumentationLibraryLogs).map((scope) => ({
      elements: elementsOf(scope.logRecords ?? scope.log_records ?? scope.logs),
      reader: readerOf(resource, asString(membersOf(scope.scope).name)),
    }));
  });
}

function readerOf(resource: EventParts, scope: string | undefined): ElementReader {
  return {
    key: once(() => JSON.stringify([resource.fields, scope])),
    read: (record, _text, context) => recordOfOtlp(membersOf(record), resource, scope, context),
  };
}

const OTHER_EXPORT = /^\{ ?"resource(?:(Spans|_spans)|Metrics|_metrics)": ?\[/;
/** A further list of resources, or the start of another object or of a record after the export. */
const MORE_THAN_ONE_EXPORT = /"resource(?:Spans|Logs|Metrics|_spans|_logs|_metrics)"|\]\}[^,\]}]/;

/** Notes a line that is one export of spans or metrics, without parsing it, since their own readers do that. */
export function skipOtherExport(text: string, context: FormatContext): boolean {
  const start = OTHER_EXPORT.exec(text);
  if (start === null || !text.endsWith(']}') || MORE_THAN_ONE_EXPORT.test(text.slice(start[0].length)))
    return false;
  skip(start[1] === undefined ? 'metrics' : 'spans', context);
  return true;
}

function recordOfOtlp(
  record: JsonObject,
  resource: EventParts,
  scope: string | undefined,
  context: FormatContext,
): LogEvent {
  const attributes = plainAttributes(record.attributes);
  const body =
    plainValue(record.body) ||
    (record.eventName ?? attributes['event.name'] ?? attributes['exception.message'] ?? attributes);
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  const number = asString(record.severityNumber ?? record.severity_number) ?? '';
  const word =
    asString(record.severityText ?? record.severity_text) ?? /^SEVERITY_NUMBER_([A-Z]+)/.exec(number)?.[1];
  const writer = resource.node === undefined ? partsOfEnvelope(attributes, context) : resource;
  const timeMs = timeOfValue(record.timeUnixNano ?? record.time_unix_nano, context);
  const outer = {
    timeMs: timeMs ?? timeOfValue(record.observedTimeUnixNano ?? record.observed_time_unix_nano, context),
    level: levelOfOtelNumber(Number(number) || 0) ?? (word === undefined ? undefined : levelOfWord(word)),
    node: writer.node,
    resource: writer.resource,
    component: scope,
    pid: resource.pid,
    fields: {
      attributes,
      resource: resource.fields,
      traceId: hexId(record.traceId ?? record.trace_id),
      spanId: hexId(record.spanId ?? record.span_id),
    },
  };
  // A collector that only observed a line knows neither its time nor its level.
  const read = timeMs === undefined && outer.level === undefined ? unwrapMember : recordOfBody;
  return read(text, 'otlp-json', outer, attributes, context);
}

const hexId = (id: unknown): unknown => (typeof id === 'string' ? decodeBase64Id(id) : id);

/** OTLP attributes as a plain object. */
function plainAttributes(value: unknown): JsonObject {
  const attributes: JsonObject = {};
  for (const { key, value: wrapped } of objectsIn(value))
    if (typeof key === 'string') attributes[key] = plainValue(wrapped);
  return attributes;
}

/** The value inside OTLP's `{ stringValue }`, `{ intValue }`, `{ arrayValue }`, `{ kvlistValue }`. */
function plainValue(value: unknown): unknown {
  if (!isObject(value)) return value;
  if (value.stringValue !== undefined) return value.stringValue;
  const [kind = '', inner] = Object.entries(value)[0] ?? [];
  if (kind.startsWith('array')) return objectsIn(membersOf(inner).values).map(plainValue);
  if (kind.startsWith('kvlist')) return plainAttributes(membersOf(inner).values);
  // JSON has 64-bit integers as strings.
  return kind.startsWith('int') && Number.isSafeInteger(asNumber(inner)) ? Number(inner) : inner;
}
