/** Reads spans in Zipkin's JSON formats, versions 1 and 2. */

import { asNumber, asString, isObject, type JsonObject, membersOf, objectsIn } from '#common/json';
import { createSpan, type Span, type SpanKind } from '../span.ts';
import { parseSpanKind, peerOf, readAttributes, readMicros } from './span-fields.ts';

/** Annotations that begin and end each side of a call. */
const SIDES: readonly { kind: SpanKind; begins: string; ends: string }[] = [
  { kind: 'server', begins: 'sr', ends: 'ss' },
  { kind: 'client', begins: 'cs', ends: 'cr' },
  { kind: 'consumer', begins: 'mr', ends: 'wr' },
  { kind: 'producer', begins: 'ms', ends: 'ws' },
];

/** Version 1 gives the side of a call in annotations. */
function isZipkinV1(value: JsonObject): boolean {
  return (
    'binaryAnnotations' in value || objectsIn(value.annotations).some(({ endpoint }) => isObject(endpoint))
  );
}

/** Converts a v1 span to v2. Kind, service and tags come from its annotations. */
function asVersion2(value: JsonObject): JsonObject {
  const annotations = objectsIn(value.annotations);
  const find = (wanted: string): JsonObject | undefined =>
    annotations.find((annotation) => annotation.value === wanted);
  const side = SIDES.find(({ begins, ends }) => find(begins) !== undefined || find(ends) !== undefined);
  const begins = side && find(side.begins);
  const startUs = asNumber(begins?.timestamp);
  const endUs = side && asNumber(find(side.ends)?.timestamp);
  const tags: JsonObject = {};
  let remote: unknown;
  let local = (begins ?? annotations[0])?.endpoint;
  for (const { key, value: tagValue, endpoint } of objectsIn(value.binaryAnnotations)) {
    // The server, client or broker address is the remote endpoint.
    if (key === 'sa' || key === 'ca' || key === 'ma') remote = endpoint;
    else if (typeof key === 'string') {
      tags[key] = asString(tagValue) ?? tagValue;
      local ??= endpoint;
    }
  }
  return {
    ...value,
    kind: side?.kind,
    timestamp: value.timestamp ?? startUs,
    duration: value.duration ?? (startUs !== undefined && endUs !== undefined ? endUs - startUs : undefined),
    localEndpoint: local,
    remoteEndpoint: remote,
    tags,
  };
}

/** Besides its ids, a span of v1 or v2 has at least one of these. */
const SPAN_KEYS =
  /^(?:timestamp|duration|name|kind|tags|(?:local|remote)Endpoint|annotations|binaryAnnotations)$/;

export function isZipkinSpan(value: JsonObject): boolean {
  return 'traceId' in value && 'id' in value && Object.keys(value).some((key) => SPAN_KEYS.test(key));
}

/** Reads a Zipkin v1 or v2 span. Calls `onUnit` if the times are not in microseconds. */
export function readZipkinSpan(given: JsonObject, onUnit: (unit: string) => void): Span | undefined {
  const value = isZipkinV1(given) ? asVersion2(given) : given;
  const traceId = asString(value.traceId);
  const spanId = asString(value.id);
  if (traceId === undefined || spanId === undefined) return undefined;
  const { startUs, durationUs } = readMicros(value.timestamp, value.duration, onUnit);
  const local = membersOf(value.localEndpoint);
  const remote = membersOf(value.remoteEndpoint);
  const known = readAttributes(value.tags);
  const tags = membersOf(value.tags);
  const kind = parseSpanKind(value.kind) ?? 'internal';
  return createSpan(traceId, spanId, {
    parentId: asString(value.parentId),
    service: asString(local.serviceName) ?? '',
    operation: asString(value.name) ?? '',
    kind,
    startUs,
    durationUs,
    // In Zipkin the presence of the tag is the error, whatever its value.
    error: known.error || 'error' in tags,
    message: known.message,
    host: asString(local.ipv4) ?? asString(local.ipv6),
    peer: (kind === 'server' ? undefined : asString(remote.serviceName)) ?? peerOf(known, kind),
    shared: value.shared === true,
    isPartial: !(startUs && value.duration && value.name && local.serviceName),
  });
}
