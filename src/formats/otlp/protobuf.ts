/**
 * Decodes the protobuf encoding of OTLP, OpenTelemetry's protocol, into the objects of its JSON encoding, so
 * that both have the same readers. A signal is traces, logs or metrics. An export nests resources, scopes and
 * items, where an item is a span, a log record or a metric.
 */

import protobuf, { type Reader } from 'protobufjs/minimal.js';
import { errorMessage } from '#common/errors';
import type { JsonObject } from '#common/json';
import { LISTS, MESSAGES, type OtlpSignal } from './schema.ts';

/** The wire types of protobuf. */
const [VARINT, FIXED_64, SIZED, FIXED_32] = [0, 1, 2, 5];
const MAX_DEPTH = 100;

type Scalar = readonly [wireType: number, read: (reader: Reader, bytes: Buffer) => unknown];

interface Field {
  name: string;
  type: string;
  isRepeated: boolean;
  scalar: Scalar | undefined;
}

/** How many more messages and items of lists may be decoded. It is negative if there were too many. */
interface Budget {
  objects: number;
}

/** Moves past some bytes, and returns where they start. @throws RangeError if there are fewer */
const pass = (reader: Reader, length: number): number => reader.skip(length).pos - length;
const readBytes = (reader: Reader, bytes: Buffer, encoding: BufferEncoding): string =>
  bytes.toString(encoding, pass(reader, reader.uint32()), reader.pos);
/** JSON has `NaN` and `Infinity` as strings. */
const finiteOrText = (value: number): number | string => (Number.isFinite(value) ? value : String(value));

const SCALARS: Readonly<Record<string, Scalar>> = {
  bool: [VARINT, (reader) => reader.bool()],
  uint32: [VARINT, (reader) => reader.uint32()],
  sint32: [VARINT, (reader) => reader.sint32()],
  int64: [VARINT, (reader) => String(reader.int64())],
  uint64: [VARINT, (reader) => String(reader.uint64())],
  fixed32: [FIXED_32, (reader) => reader.fixed32()],
  fixed64: [FIXED_64, (reader, bytes) => String(bytes.readBigUInt64LE(pass(reader, 8)))],
  sfixed64: [FIXED_64, (reader, bytes) => String(bytes.readBigInt64LE(pass(reader, 8)))],
  double: [FIXED_64, (reader) => finiteOrText(reader.double())],
  string: [SIZED, (reader) => reader.string()],
  bytes: [SIZED, (reader, bytes) => readBytes(reader, bytes, 'base64')],
  id: [SIZED, (reader, bytes) => readBytes(reader, bytes, 'hex')],
};

/** The fields of each message, by number. */
const FIELDS = new Map<string, Field[]>();
for (const [message, text] of Object.entries(MESSAGES)) {
  const fields: Field[] = [];
  for (const field of text.split(',')) {
    const [number, name = '', given = ''] = field.trim().split(' ');
    const type = given.replace('*', '');
    fields[Number(number)] = { name, type, isRepeated: type !== given, scalar: SCALARS[type] };
  }
  FIELDS.set(message, fields);
}
for (const [signal, [name]] of Object.entries(LISTS))
  FIELDS.set(`export ${signal}`, Object.assign([], { 1: { name, type: signal, isRepeated: true } }));

/**
 * The depth of an item. The export, resources and scopes above it are stored before they are decoded, so that
 * their complete items survive an error.
 */
const ITEM_DEPTH = 3;

/**
 * Decodes an export request. Unknown fields are skipped.
 * @returns with `damage`, `request` has the spans, records or metrics before the damaged one
 */
export function decodeExport(
  bytes: Buffer,
  signal: OtlpSignal,
  budget: Budget = { objects: Infinity },
): { request: JsonObject; damage?: string } {
  const request: JsonObject = {};
  try {
    readMessage(protobuf.Reader.create(bytes), bytes, bytes.length, `export ${signal}`, request, 0, budget);
    return { request };
  } catch (error) {
    return { request, damage: error instanceof RangeError ? 'it ends inside a field' : errorMessage(error) };
  }
}

function readMessage(
  reader: Reader,
  bytes: Buffer,
  end: number,
  type: string,
  into: JsonObject,
  depth: number,
  budget: Budget,
): void {
  if (depth > MAX_DEPTH) throw new Error(`values are nested more than ${MAX_DEPTH} deep`);
  const fields = FIELDS.get(type) ?? [];
  while (reader.pos < end) {
    const tag = reader.uint32();
    // A tag has the wire type in its lowest 3 bits, and the field number above them.
    const wireType = tag & 7;
    const field = fields[tag >>> 3];
    if (tag < 8) throw new Error('a field has the number 0');
    if (field === undefined) reader.skipType(wireType);
    else if (wireType === field.scalar?.[0]) store(into, field, field.scalar[1](reader, bytes), budget);
    else if (wireType !== SIZED || (field.scalar && !field.isRepeated))
      throw new Error(`"${field.name}" has the wrong type`);
    else {
      const fieldEnd = reader.uint32() + reader.pos;
      if (field.scalar)
        while (reader.pos < fieldEnd) store(into, field, field.scalar[1](reader, bytes), budget);
      else {
        const inner: JsonObject = {};
        if (depth + 1 < ITEM_DEPTH) store(into, field, inner, budget);
        readMessage(reader, bytes, fieldEnd, field.type, inner, depth + 1, budget);
        if (depth + 1 >= ITEM_DEPTH) store(into, field, inner, budget);
      }
    }
  }
  if (reader.pos > end) throw new Error('a field is longer than its message');
}

function store(into: JsonObject, { name, isRepeated, scalar }: Field, value: unknown, budget: Budget): void {
  if ((isRepeated || !scalar) && --budget.objects < 0) throw new Error('it has too many objects');
  const list = isRepeated ? into[name] : undefined;
  if (Array.isArray(list)) list.push(value);
  else into[name] = isRepeated ? [value] : value;
}

/**
 * The signal of an export, from its first item, since the lists around the items have the same numbers in all three.
 * Only a span has times in the fields 7 and 8, and a log record has no text in field 1. Undefined without an item.
 */
export function detectSignal(bytes: Buffer): OtlpSignal | undefined {
  const reader = protobuf.Reader.create(bytes);
  const enter = (end: number, depth: number): OtlpSignal | undefined => {
    let signal: OtlpSignal | undefined = depth === ITEM_DEPTH ? 'logs' : undefined;
    while (reader.pos < end) {
      const tag = reader.uint32();
      const [number, wireType] = [tag >>> 3, tag & 7];
      if (depth < ITEM_DEPTH && wireType === SIZED && number === (depth === 0 ? 1 : 2)) {
        const found = enter(reader.uint32() + reader.pos, depth + 1);
        if (found !== undefined) return found;
        continue;
      }
      if (signal && wireType === FIXED_64 && (number === 7 || number === 8)) return 'traces';
      if (signal && wireType === SIZED && number === 1) signal = 'metrics';
      reader.skipType(wireType);
    }
    return signal;
  };
  try {
    return enter(bytes.length, 0);
  } catch {
    // Decoding reports the damage.
    return undefined;
  }
}

/** Encodes the `google.rpc.Status` of a failed request. */
export function encodeStatus(message: string): Uint8Array {
  return protobuf.Writer.create()
    .uint32((2 << 3) | SIZED)
    .string(message)
    .finish();
}
