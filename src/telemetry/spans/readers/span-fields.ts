/**
 * Reads the fields that all span formats share: attributes, kinds and timestamps. The same fact has different attribute
 * names in OpenTelemetry's old and current conventions and in OpenTracing. The peer of a span is the service or address
 * that it calls.
 */

import { asNumber, asString, isObject, type JsonObject } from '#common/json';
import { DECLARED_PLACES } from '#common/writer-keys';
import type { Attribute, AttributeTable } from '../../requests/attributes.ts';
import { GRPC_SERVER_ERRORS, grpcCodeOf, RPC_STATUS_NAMES } from '../../requests/rpc-status.ts';
import { joinHostPort } from '../../system/address.ts';
import { isOpaqueId } from '../../system/names.ts';
import type { SpanKind } from '../span.ts';

type CallEnd = 'server' | 'far' | 'near';

/** The span attributes that the analysis uses, normalized across conventions. */
interface KnownAttributes {
  error: boolean;
  message: string | undefined;
  peer: string | undefined;
  /** The kind of database or broker that the span calls. */
  software: string | undefined;
  /** The server of the call, by the current conventions; by the old ones the far and the near end. */
  addresses: Partial<Record<`${CallEnd}${'Host' | 'Port'}` | 'url', string | undefined>>;
  /**
   * The most specific place where the span ran, such as a pod or a host, and the rank of its attribute; lower is
   * better. Generated ids rank after all names and in reverse order, so that a host's id comes first among them.
   */
  host: string | undefined;
  hostRank: number;
  service: string | undefined;
  kind: SpanKind | undefined;
}

export const noAttributes = (): KnownAttributes => ({
  error: false,
  message: undefined,
  peer: undefined,
  software: undefined,
  addresses: {},
  host: undefined,
  hostRank: Infinity,
  service: undefined,
  kind: undefined,
});

/** The attributes whose first value counts, in OpenTelemetry's old and new conventions and in OpenTracing. */
const TEXTS = new Map<string, 'message' | 'software'>([
  ['otel.status_description', 'message'],
  ['error.message', 'message'],
  ['exception.message', 'message'],
  ['error.object', 'message'],
  ['db.system', 'software'],
  ['db.system.name', 'software'],
  ['messaging.system', 'software'],
]);
/** Jaeger's clients report an `ip`. */
const PLACES = new Map([...DECLARED_PLACES.map(({ name }) => name), 'ip'].map((name, rank) => [name, rank]));
const ADDRESSES = new Map<string, keyof KnownAttributes['addresses']>([
  ['server.address', 'serverHost'],
  ['server.port', 'serverPort'],
  ['network.peer.address', 'farHost'],
  ['network.peer.port', 'farPort'],
  ['net.peer.name', 'farHost'],
  ['net.peer.ip', 'farHost'],
  ['net.peer.port', 'farPort'],
  ['net.host.name', 'nearHost'],
  ['net.host.port', 'nearPort'],
  ['url.full', 'url'],
  ['http.url', 'url'],
]);

function readAttribute(known: KnownAttributes, key: string, value: unknown): void {
  const text = TEXTS.get(key);
  const address = ADDRESSES.get(key);
  const place = PLACES.get(key);
  if (place !== undefined) readPlace(known, asString(value), place);
  if (text !== undefined) known[text] ??= asString(value);
  if (address !== undefined) known.addresses[address] ??= asString(value);
  else if (key === 'peer.service' || key === 'service.peer.name') known.peer = asString(value) ?? known.peer;
  else if (key === 'service.name') known.service = asString(value);
  else if (key === 'span.kind') known.kind = parseSpanKind(value);
  else if (marksError(key, value)) {
    known.error = true;
    if (key === 'error' && typeof value === 'string' && value !== 'true') known.message ??= value;
  }
}

function readPlace(known: KnownAttributes, name: string | undefined, position: number): void {
  if (name === undefined) return;
  const rank = isOpaqueId(name) ? PLACES.size * 2 - position : position;
  if (rank < known.hostRank) [known.host, known.hostRank] = [name, rank];
}

function marksError(key: string, value: unknown): boolean {
  if (key === 'error')
    return value === true || (typeof value === 'string' && value !== 'false' && value !== '');
  if (key === 'otel.status_code') return value === 'ERROR';
  // Micrometer leaves the status of such a span unset.
  if (key === 'outcome') return value === 'SERVER_ERROR';
  if (key === 'http.status_code' || key === 'http.response.status_code') return Number(value) >= 500;
  return RPC_STATUS_NAMES.includes(key) && GRPC_SERVER_ERRORS.has(grpcCodeOf(key, value));
}

const URL_AUTHORITY = /^[a-z]{2,10}:\/\/(?:[^@/]{0,300}@)?([^/?#]{1,260})/i;

/**
 * The `peer` of a span. An address comes before the name of a software, since several servers may run the same. For a
 * server span it is the address at which it was called.
 */
export function peerOf({ peer, software, addresses }: KnownAttributes, kind: SpanKind): string | undefined {
  const end = addresses.serverHost !== undefined ? 'server' : kind === 'server' ? 'near' : 'far';
  const [host, port] = [addresses[`${end}Host`], addresses[`${end}Port`]];
  const address =
    host && port && !host.endsWith(`:${port}`)
      ? joinHostPort(host, port)
      : (host ?? URL_AUTHORITY.exec(addresses.url ?? '')?.[1]);
  return kind === 'server' ? address : (peer ?? address ?? software);
}

/** Indexed by OTLP's enum value. */
const KINDS: readonly (SpanKind | undefined)[] = [
  undefined,
  'internal',
  'server',
  'client',
  'producer',
  'consumer',
];

/** Parses a span kind from OTLP's enum value or any spelling of its name. */
export function parseSpanKind(value: unknown): SpanKind | undefined {
  if (typeof value === 'number') return KINDS[value];
  if (typeof value !== 'string') return undefined;
  const name = value.toLowerCase().replace('span_kind_', '');
  return KINDS.find((kind) => kind === name) ?? KINDS[Number(value)];
}

/**
 * Reads attributes from OTLP (`[{ key, value: { stringValue } }]`), Jaeger (`[{ key, value }]`) or a plain object.
 */
export function readAttributes(list: unknown, known: KnownAttributes = noAttributes()): KnownAttributes {
  forEachAttribute(list, (key, value) => readAttribute(known, key, value));
  return known;
}

export function forEachAttribute(list: unknown, visit: (key: string, value: unknown) => void): void {
  if (isObject(list)) for (const key in list) visit(key, list[key]);
  else if (Array.isArray(list))
    for (const entry of list)
      if (isObject(entry) && typeof entry.key === 'string')
        visit(entry.key, isObject(entry.value) ? unwrapAnyValue(entry.value) : entry.value);
}

const MAX_ATTRIBUTES = 64;

/** The scalar attributes in some lists, in any of the layouts of `readAttributes`. */
export function internAttributes(
  table: AttributeTable,
  lists: readonly unknown[],
  isResource: boolean,
): Attribute[] {
  const attributes: Attribute[] = [];
  for (const list of lists)
    forEachAttribute(list, (key, value) => {
      const attribute = attributes.length < MAX_ATTRIBUTES ? table.intern(key, value, isResource) : undefined;
      if (attribute !== undefined) attributes.push(attribute);
    });
  return attributes;
}

/** A list or a map stays in OTLP's form, in which equal values can still be compared. */
function unwrapAnyValue(value: JsonObject): unknown {
  return (
    value.stringValue ??
    value.intValue ??
    value.boolValue ??
    value.doubleValue ??
    value.string_value ??
    value.int_value ??
    value.bool_value ??
    value.double_value ??
    value.kvlistValue ??
    value.arrayValue ??
    value.kvlist_value ??
    value.array_value
  );
}

/** 2000-01-01 and 2100-01-01 in seconds. */
const EARLIEST_S = 946_684_800;
const LATEST_S = 4_102_444_800;

const UNITS = [
  { unit: 'seconds', perSecond: 1 },
  { unit: 'milliseconds', perSecond: 1e3 },
  { unit: 'microseconds', perSecond: 1e6 },
  { unit: 'nanoseconds', perSecond: 1e9 },
] as const;

type TimeUnit = (typeof UNITS)[number]['unit'];

/**
 * Infers the unit of a timestamp from its magnitude. If it is not the expected one, returns it with its factor to
 * microseconds.
 */
export function detectOtherUnit(
  value: number,
  expected: TimeUnit,
): { factor: number; unit: TimeUnit } | undefined {
  for (const { unit, perSecond } of UNITS)
    if (value >= EARLIEST_S * perSecond && value < LATEST_S * perSecond)
      return unit === expected ? undefined : { factor: 1e6 / perSecond, unit };
  return undefined;
}

/** The start and duration of a span whose format counts microseconds. Calls `onUnit` if they are in another unit. */
export function readMicros(
  start: unknown,
  duration: unknown,
  onUnit: (unit: string) => void,
): { startUs: number; durationUs: number } {
  const given = asNumber(start) ?? Number.NaN;
  const { unit, factor = 1 } = detectOtherUnit(given, 'microseconds') ?? {};
  if (unit !== undefined) onUnit(unit);
  return {
    startUs: Math.round(given * factor),
    durationUs: Math.round((asNumber(duration) ?? Number.NaN) * factor),
  };
}

/** Converts nanoseconds to integer microseconds, exactly if they are given as a string. NaN if absent. */
export function nanosToMicros(value: unknown): number {
  // Nanoseconds since the epoch have 19 digits, and a double holds only 15 exactly, so the last three are cut as text.
  if (typeof value === 'string' && value.length > 15 && value.length < 20) {
    const micros = Number(value.slice(0, -3));
    if (micros > 0) return micros;
  }
  const nanos = asNumber(value);
  return nanos === undefined || nanos === 0 ? Number.NaN : Math.floor(nanos / 1000);
}
