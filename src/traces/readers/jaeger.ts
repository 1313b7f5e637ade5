import { asNumber, asString, isObject, type JsonObject, objectsIn } from '../../common/json.ts';
import { createSpan, type ServiceName, type Span } from '../span.ts';
import { detectOtherUnit, noAttributes, peerOf, readAttributes } from './span-fields.ts';

export function isJaegerSpan(value: JsonObject): boolean {
  return 'spanID' in value && ('startTime' in value || 'operationName' in value);
}

/**
 * Reads a Jaeger span. Its service is in the trace's `processes`, later in the document, or in the span itself (as
 * Elasticsearch stores it). Calls `onUnit` if the times are not in microseconds.
 */
export function readJaegerSpan(value: JsonObject, onUnit: (unit: string) => void): Span | undefined {
  const spanId = asString(value.spanID);
  const traceId = asString(value.traceID);
  if (spanId === undefined || traceId === undefined) return undefined;
  const given = asNumber(value.startTime);
  const unit = given === undefined ? undefined : detectOtherUnit(given, 'microseconds');
  if (unit !== undefined) onUnit(unit.unit);
  const factor = unit?.factor ?? 1;
  const known = readAttributes(value.tags, readAttributes(value.tag, noAttributes()));
  const parent = findParent(value, traceId);
  const process = isObject(value.process) ? readProcess(value.process) : undefined;
  return createSpan(traceId, spanId, {
    parentId: parent.id,
    follows: parent.follows,
    links: parent.links,
    service: process?.service ?? '',
    processKey: process === undefined ? asString(value.processID) : undefined,
    operation: asString(value.operationName) ?? '',
    kind: known.kind ?? 'internal',
    startUs: given === undefined ? Number.NaN : Math.round(given * factor),
    durationUs: Math.round((asNumber(value.duration) ?? Number.NaN) * factor),
    error: known.error,
    message: known.message ?? (known.error ? loggedError(value.logs) : undefined),
    host: process?.host ?? known.host,
    peer: peerOf(known, known.kind ?? 'internal'),
  });
}

/** The services of a trace, by process key. */
export function readProcesses(processes: unknown): Map<string, ServiceName> {
  const services = new Map<string, ServiceName>();
  if (!isObject(processes)) return services;
  for (const [key, process] of Object.entries(processes)) {
    const service = isObject(process) ? readProcess(process) : undefined;
    if (service !== undefined) services.set(key, service);
  }
  return services;
}

function readProcess(process: JsonObject): ServiceName | undefined {
  const service = asString(process.serviceName);
  return service === undefined
    ? undefined
    : { service, host: readAttributes(process.tags).host, attributes: process.tags };
}

interface Parent {
  id: string | undefined;
  follows: boolean;
  links: string[] | undefined;
}

/**
 * The parent is the first CHILD_OF reference within the trace, or else the first FOLLOWS_FROM. Other references
 * are links.
 */
function findParent(value: JsonObject, traceId: string): Parent {
  const parent: Parent = { id: undefined, follows: false, links: undefined };
  const { references } = value;
  if (Array.isArray(references)) for (const reference of references) addReference(parent, reference, traceId);
  if (parent.id !== undefined) return parent;
  const id = asString(value.parentSpanID);
  return { ...parent, id: id === '0' ? undefined : id };
}

function addReference(parent: Parent, reference: unknown, traceId: string): void {
  if (!isObject(reference)) return;
  const id = asString(reference.spanID);
  if (id === undefined) return;
  const trace = asString(reference.traceID) ?? traceId;
  if (trace !== traceId) {
    parent.links = [...(parent.links ?? []), `${trace}:${id}`];
    return;
  }
  const follows = reference.refType === 'FOLLOWS_FROM';
  if (parent.id !== undefined && (follows || !parent.follows)) {
    parent.links = [...(parent.links ?? []), id];
    return;
  }
  if (parent.id !== undefined) parent.links = [...(parent.links ?? []), parent.id];
  parent.id = id;
  parent.follows = follows;
}

function loggedError(logs: unknown): string | undefined {
  for (const log of objectsIn(logs))
    for (const { key, value } of objectsIn(log.fields))
      if (key === 'message' || key === 'error.object' || key === 'error') return asString(value);
  return undefined;
}
