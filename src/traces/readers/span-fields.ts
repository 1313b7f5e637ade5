import { asNumber, asString, isObject, type JsonObject } from '../../common/json.ts';
import type { Attribute, AttributeTable } from '../../requests/attributes.ts';
import { GRPC_SERVER_ERRORS, grpcCodeOf, RPC_STATUS_NAMES } from '../../requests/rpc-status.ts';
import { joinHostPort } from '../../system/address.ts';
import { isOpaqueId } from '../../system/names.ts';
import type { SpanKind } from '../span.ts';

type End = 'server' | 'far' | 'near';

/** The span attributes that the analysis uses, normalized across conventions. */
interface KnownAttributes {
  error: boolean;
  message: string | undefined;
  peer: string | undefined;
  /** The kind of database or broker that it calls. */
  software: string | undefined;
  /** The server of the call, by the current conventions; by the old ones the far and the near end. */
  addresses: Partial<Record<`${End}${'Host' | 'Port'}` | 'url', string | undefined>>;
  host: string | undefined;
  /** Its pod, or else a `service.instance.id` that is a name and no generated id. */
  instance: string | undefined;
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
  instance: undefined,
  service: undefined,
  kind: undefined,
});

type Handler = (known: KnownAttributes, value: unknown) => void;

const readError: Handler = (known, value) => {
  if (value === true || value === 'true') known.error = true;
  else if (typeof value === 'string' && value !== 'false' && value !== '') {
    known.error = true;
    known.message ??= value;
  }
};
const readMessage: Handler = (known, value) => {
  known.message ??= asString(value);
};
const readHttpStatus: Handler = (known, value) => {
  if (Number(value) >= 500) known.error = true;
};
const readPeer: Handler = (known, value) => {
  known.peer = asString(value) ?? known.peer;
};
const readPeerSystem: Handler = (known, value) => {
  known.software ??= asString(value);
};
const readAddress =
  (part: keyof KnownAttributes['addresses']): Handler =>
  (known, value) => {
    known.addresses[part] ??= asString(value);
  };
const readHost: Handler = (known, value) => {
  known.host ??= asString(value);
};

/** A handler for each attribute name in OpenTelemetry's old and new conventions and in OpenTracing. */
const HANDLERS = new Map<string, Handler>([
  ['error', readError],
  [
    'otel.status_code',
    (known, value) => {
      if (value === 'ERROR') known.error = true;
    },
  ],
  ['otel.status_description', readMessage],
  ['error.message', readMessage],
  ['exception.message', readMessage],
  ['error.object', readMessage],
  ['http.status_code', readHttpStatus],
  ['http.response.status_code', readHttpStatus],
  ...RPC_STATUS_NAMES.map((name): [string, Handler] => [
    name,
    (known, value) => {
      if (GRPC_SERVER_ERRORS.has(grpcCodeOf(name, value))) known.error = true;
    },
  ]),
  ['peer.service', readPeer],
  ['service.peer.name', readPeer],
  ['server.address', readAddress('serverHost')],
  ['server.port', readAddress('serverPort')],
  ['net.peer.name', readAddress('farHost')],
  ['net.peer.ip', readAddress('farHost')],
  ['net.peer.port', readAddress('farPort')],
  ['net.host.name', readAddress('nearHost')],
  ['net.host.port', readAddress('nearPort')],
  ['url.full', readAddress('url')],
  ['http.url', readAddress('url')],
  ['db.system', readPeerSystem],
  ['db.system.name', readPeerSystem],
  ['messaging.system', readPeerSystem],
  [
    'service.name',
    (known, value) => {
      known.service = asString(value);
    },
  ],
  [
    'span.kind',
    (known, value) => {
      known.kind = parseSpanKind(value);
    },
  ],
  ['host.name', readHost],
  [
    'k8s.pod.name',
    (known, value) => {
      known.instance = asString(value);
      readHost(known, value);
    },
  ],
  [
    'service.instance.id',
    (known, value) => {
      if (!isOpaqueId(String(value))) known.instance ??= asString(value);
      readHost(known, value);
    },
  ],
  ['hostname', readHost],
  ['ip', readHost],
]);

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
  forEachAttribute(list, (key, value) => HANDLERS.get(key)?.(known, value));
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

/** Converts nanoseconds to integer microseconds, exactly if they are given as a string. NaN if absent. */
export function nanosToMicros(value: unknown): number {
  if (typeof value === 'string' && value.length > 15 && value.length < 20) {
    const micros = parseDigits(value, value.length - 3);
    if (micros > 0) return micros;
  }
  const nanos = asNumber(value);
  return nanos === undefined || nanos === 0 ? Number.NaN : Math.floor(nanos / 1000);
}

const DIGIT_ZERO = 48;

/** Parses the first `count` characters as an integer. NaN if any is not a digit. */
function parseDigits(text: string, count: number): number {
  let number = 0;
  for (let i = 0; i < count; i++) {
    const digit = text.charCodeAt(i) - DIGIT_ZERO;
    if (digit < 0 || digit > 9) return Number.NaN;
    number = number * 10 + digit;
  }
  return number;
}
