/** Reads spans in Jaeger's JSON format. A process is Jaeger's description of the service that recorded a span. */

import { asString, isObject, type JsonObject, objectsIn } from '#common/json';
import { createSpan, type ServiceName, type Span } from '../span.ts';
import { noAttributes, peerOf, readAttributes, readMicros } from './span-fields.ts';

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
  const { startUs, durationUs } = readMicros(value.startTime, value.duration, onUnit);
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
    startUs,
    durationUs,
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

/** The parent is the first CHILD_OF reference within the trace, or else the first FOLLOWS_FROM. The others are links. */
function findParent(
  value: JsonObject,
  traceId: string,
): { id: string | undefined; follows: boolean; links: string[] | undefined } {
  const references = objectsIn(value.references).filter(({ spanID }) => asString(spanID) !== undefined);
  const inTrace = references.filter(({ traceID }) => (asString(traceID) ?? traceId) === traceId);
  const parent = inTrace.find(({ refType }) => refType !== 'FOLLOWS_FROM') ?? inTrace[0];
  const links = references
    .filter((reference) => reference !== parent)
    .map(({ traceID, spanID }) =>
      (asString(traceID) ?? traceId) === traceId ? `${spanID}` : `${traceID}:${spanID}`,
    );
  const id = asString(parent?.spanID ?? value.parentSpanID);
  return {
    id: id === '0' && parent === undefined ? undefined : id,
    follows: parent?.refType === 'FOLLOWS_FROM',
    links: links.length > 0 ? links : undefined,
  };
}

function loggedError(logs: unknown): string | undefined {
  for (const log of objectsIn(logs))
    for (const { key, value } of objectsIn(log.fields))
      if (key === 'message' || key === 'error.object' || key === 'error') return asString(value);
  return undefined;
}
