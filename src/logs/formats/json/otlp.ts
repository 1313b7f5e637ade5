import { isObject, type JsonObject, membersOf, objectsIn } from '../../../common/json.ts';
import type { LogEvent } from '../../event.ts';
import { createEvent, type FormatContext, setRawJson } from '../format.ts';
import { levelOfMessage, levelOfOtelNumber, levelOfWord } from '../text/levels.ts';
import { timeOfValue } from './record.ts';

/** Resource attributes that name the node, most reliable first (OpenTelemetry's semantic conventions). */
const NODE_KEYS = [
  'host.name',
  'k8s.pod.name',
  'service.instance.id',
  'container.name',
  'k8s.node.name',
  'service.name',
];

/** Reads an export of OTLP logs as JSON: `resourceLogs` → `scopeLogs` → `logRecords`, one record each. */
export function recordsOfOtlp(request: JsonObject, context: FormatContext): LogEvent[] {
  const events: LogEvent[] = [];
  for (const resourceLogs of objectsIn(request.resourceLogs)) {
    const resource = plainAttributes(membersOf(resourceLogs.resource).attributes);
    for (const scopeLogs of objectsIn(resourceLogs.scopeLogs ?? resourceLogs.instrumentationLibraryLogs)) {
      const scope = membersOf(scopeLogs.scope);
      for (const record of objectsIn(scopeLogs.logRecords ?? scopeLogs.logs))
        events.push(setRawJson(recordOfOtlp(record, resource, scope, context), record));
    }
  }
  return events;
}

function recordOfOtlp(
  record: JsonObject,
  resource: JsonObject,
  scope: JsonObject,
  context: FormatContext,
): LogEvent {
  const attributes = plainAttributes(record.attributes);
  const body = plainValue(record.body);
  const message = typeof body === 'string' ? body : JSON.stringify(body ?? attributes);
  const number = Number(record.severityNumber ?? 0);
  const word = typeof record.severityText === 'string' ? levelOfWord(record.severityText) : undefined;
  const node = NODE_KEYS.map((key) => resource[key]).find((value) => typeof value === 'string');
  const time = timeOfValue(record.timeUnixNano, context) ?? timeOfValue(record.observedTimeUnixNano, context);
  return createEvent('otlp-json', message, {
    timeMs: time,
    level: levelOfOtelNumber(number) ?? word ?? levelOfMessage(message),
    node: typeof node === 'string' ? node : undefined,
    component: typeof scope.name === 'string' ? scope.name : undefined,
    fields: { ...resource, ...attributes, traceId: record.traceId, spanId: record.spanId },
  });
}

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
  if (isObject(value.arrayValue)) return objectsIn(value.arrayValue.values).map(plainValue);
  if (isObject(value.kvlistValue)) return plainAttributes(value.kvlistValue.values);
  const plain = value.stringValue ?? value.intValue ?? value.doubleValue ?? value.boolValue;
  return plain ?? undefined;
}
