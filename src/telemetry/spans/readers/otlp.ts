/**
 * Reads spans in the JSON form of OTLP, the OpenTelemetry format. A resource describes the process that recorded them.
 */

import { decodeBase64Id } from '#common/base64';
import { memoizeWeakly } from '#common/collections';
import { asNumber, asString, isObject, type JsonObject, membersOf, objectsIn } from '#common/json';
import { DECLARED_PLACES } from '#common/writer-keys';
import { workloadOf } from '../../system/names.ts';
import { createSpan, type ServiceName, type Span } from '../span.ts';
import { detectOtherUnit, nanosToMicros, parseSpanKind, peerOf, readAttributes } from './span-fields.ts';

/** A time before the year 2000 is probably in another unit. */
const PLAUSIBLE_US = 946_684_800e6;

/** Accepts both camel case and snake case. */
export function isOtlpSpan(value: JsonObject): boolean {
  return (
    'startTimeUnixNano' in value ||
    'start_time_unix_nano' in value ||
    ('spanId' in value && 'traceId' in value && 'name' in value && !('timestamp' in value))
  );
}

/**
 * Reads a span of an OTLP export or a Tempo response. Its service comes from its own or the enclosing resource. Calls
 * `onUnit` if the times are not in nanoseconds.
 */
export function readOtlpSpan(value: JsonObject, onUnit: (unit: string) => void): Span | undefined {
  // A span that was not recorded has zeros for both ids. One with an id of its own is real.
  const traceId = decodeBase64Id(asString(value.traceId ?? value.trace_id) ?? '') || undefined;
  const spanId = readId(value.spanId ?? value.span_id);
  if (traceId === undefined || spanId === undefined) return undefined;
  const start = value.startTimeUnixNano ?? value.start_time_unix_nano;
  const end = value.endTimeUnixNano ?? value.end_time_unix_nano;
  let startUs = nanosToMicros(start);
  let endUs = nanosToMicros(end);
  if (startUs > 0 && startUs < PLAUSIBLE_US) {
    const unit = detectOtherUnit(asNumber(start) ?? 0, 'nanoseconds');
    if (unit !== undefined) {
      onUnit(unit.unit);
      startUs = Math.round((asNumber(start) ?? Number.NaN) * unit.factor);
      endUs = Math.round((asNumber(end) ?? Number.NaN) * unit.factor);
    }
  }
  const known = readAttributes(value.attributes);
  const resource = readResource(value.resource);
  const status = membersOf(value.status);
  // OTLP's status codes are 0 for unset, 1 for ok and 2 for error.
  const failed = hasStatus(status.code, 2, 'error');
  const message = failed ? (asString(status.message) ?? known.message) : known.message;
  const links = readLinks(value.links, traceId);
  const kind = parseSpanKind(value.kind) ?? 'internal';
  return createSpan(traceId, spanId, {
    parentId: readId(value.parentSpanId ?? value.parent_span_id),
    service: known.service ?? resource?.service ?? '',
    operation: asString(value.name) ?? '',
    kind,
    startUs,
    durationUs: endUs - startUs,
    // An explicit "ok" outweighs the attributes.
    error: failed || (known.error && !hasStatus(status.code, 1, 'ok')),
    message: message ?? (failed ? exceptionMessage(value.events) : undefined),
    host: known.host ?? resource?.host,
    peer: peerOf(known, kind),
    links,
  });
}

/** The same object for the same resource. */
export function readResource(resource: unknown): ServiceName | undefined {
  return isObject(resource) ? namesOf(resource)[0] : undefined;
}

const namesOf = memoizeWeakly(({ attributes }: JsonObject): ServiceName[] => {
  const { service, host, hostRank } = readAttributes(attributes);
  if (service === undefined) return [];
  const kind = DECLARED_PLACES[hostRank]?.kind;
  const instance = kind === 'pod' || kind === 'instance' ? host : undefined;
  // `unknown_service`, the SDKs' default, is the same for all programs of a language, so the instance's name is used.
  const name = service.startsWith('unknown_service') ? workloadOf(instance ?? service) : service;
  return [{ service: name, host, attributes }];
});

function exceptionMessage(events: unknown): string | undefined {
  for (const event of objectsIn(events)) {
    const { message } = readAttributes(event.attributes);
    if (message !== undefined) return message;
  }
  return undefined;
}

function readLinks(value: unknown, traceId: string): string[] | undefined {
  if (!Array.isArray(value) || value.length === 0) return undefined;
  const ids = objectsIn(value).flatMap((link) => {
    const id = readId(link.spanId ?? link.span_id);
    const trace = readId(link.traceId ?? link.trace_id) ?? traceId;
    return id === undefined ? [] : [trace === traceId ? id : `${trace}:${id}`];
  });
  return ids.length > 0 ? ids : undefined;
}

/** An id in hexadecimal. Zeros stand for none. */
function readId(value: unknown): string | undefined {
  const id = decodeBase64Id(asString(value) ?? '');
  return /^0*$/.test(id) ? undefined : id;
}

/** Whether a status code is the given one, as a number, as digits or by any spelling of its name. */
function hasStatus(code: unknown, number: number, name: string): boolean {
  if (typeof code !== 'string') return code === number;
  return Number(code) === number || code.toLowerCase().replace('status_code_', '') === name;
}
