/** Small OTLP exports in protobuf, encoded without the library under test. */

const varint = (n: number): number[] => (n < 128 ? [n] : [(n % 128) + 128, ...varint(Math.floor(n / 128))]);

export function field(number: number, ...parts: (Buffer | string)[]): Buffer {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.concat([Buffer.from([...varint(number * 8 + 2), ...varint(body.length)]), body]);
}

function fixed(number: number, value: bigint | number): Buffer {
  const bytes = Buffer.alloc(9, number * 8 + 1);
  if (typeof value === 'bigint') bytes.writeBigUInt64LE(value, 1);
  else bytes.writeDoubleLE(value, 1);
  return bytes;
}

const TIME = 1_700_000_000_000_000_001n;
const RESOURCE = field(1, field(1, field(1, 'service.name'), field(2, field(1, 'shop'))));

export const exportOf = (items: readonly Buffer[], resource: Buffer = RESOURCE): Buffer =>
  field(1, resource, field(2, ...items.map((item) => field(2, item))));

export const span = (n: number): Buffer =>
  Buffer.concat([
    field(1, Buffer.alloc(16, n)),
    field(2, Buffer.alloc(8, n)),
    field(5, 'GET /orders'),
    fixed(7, TIME),
    fixed(8, TIME + 1_000_000n),
  ]);

export const log = (text: string): Buffer => Buffer.concat([fixed(1, TIME), field(5, field(1, text))]);

/** Its name and description are as long as the ids of a span, which have the same field numbers. */
export const gauge = (value: number): Buffer =>
  Buffer.concat([
    field(1, 'queue_depth_jobs'),
    field(2, 'its jobs'),
    field(5, field(1, fixed(3, TIME), fixed(4, value))),
  ]);

export function withLength(message: Buffer): Buffer {
  const prefix = Buffer.alloc(4);
  prefix.writeUInt32BE(message.length);
  return Buffer.concat([prefix, message]);
}
