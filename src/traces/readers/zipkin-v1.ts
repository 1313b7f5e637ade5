import type { SpanKind } from '../span.ts';
import { isObject, type JsonObject, numberOf, objectsIn, textOf } from './json-value.ts';

/** The additional fields read from a Zipkin v1 span. */
export const ZIPKIN_V1_MEMBERS = ['annotations', 'binaryAnnotations', 'endpoint'];

/** Annotations that begin and end each side of a call. */
const SIDES: readonly { kind: SpanKind; begins: string; ends: string }[] = [
  { kind: 'server', begins: 'sr', ends: 'ss' },
  { kind: 'client', begins: 'cs', ends: 'cr' },
  { kind: 'consumer', begins: 'mr', ends: 'wr' },
  { kind: 'producer', begins: 'ms', ends: 'ws' },
];

/** Version 1 gives the side of a call in annotations. */
export function isZipkinV1(value: JsonObject): boolean {
  return (
    'binaryAnnotations' in value || objectsIn(value.annotations).some(({ endpoint }) => isObject(endpoint))
  );
}

/** Converts a v1 span to v2. Kind, service and tags come from its annotations. */
export function asVersion2(value: JsonObject): JsonObject {
  const annotations = objectsIn(value.annotations);
  const find = (wanted: string): JsonObject | undefined => annotations.find((one) => one.value === wanted);
  const side = SIDES.find(({ begins, ends }) => find(begins) !== undefined || find(ends) !== undefined);
  const begins = side && find(side.begins);
  const startUs = numberOf(begins?.timestamp);
  const endUs = side && numberOf(find(side.ends)?.timestamp);
  const tags: JsonObject = {};
  let remote: unknown;
  let local = (begins ?? annotations[0])?.endpoint;
  for (const { key, value: told, endpoint } of objectsIn(value.binaryAnnotations)) {
    // The server, client or broker address is the remote endpoint.
    if (key === 'sa' || key === 'ca' || key === 'ma') remote = endpoint;
    else if (typeof key === 'string') {
      tags[key] = textOf(told) ?? told;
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
