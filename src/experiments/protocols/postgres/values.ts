/** The values of PostgreSQL in binary format, written as the server would write them as text. */

import { isUtf8 } from 'node:buffer';
import { wordsOf } from '../words.ts';

/** Dates and times count from the year 2000. */
const EPOCH_MS = Date.UTC(2000, 0, 1);
const DAY_MS = 86_400_000;
const MAX_HEX_BYTES = 64;
const NUMERIC_SIGNS: Readonly<Record<number, string>> = {
  49152: 'NaN',
  53248: 'Infinity',
  61440: '-Infinity',
};
const NEGATIVE = 0x4000;
/**
 * The most groups of four digits that are written out. A few bytes can stand for 131,072 digits, since trailing zeros
 * are not sent.
 */
const MAX_NUMERIC_GROUPS = 64;
const MAX_DIMENSIONS = 6;

type Read = (bytes: Buffer) => string;

const sized =
  (length: number, read: Read): Read =>
  (bytes) =>
    bytes.length === length ? read(bytes) : unknown(bytes);

/** The reader of each type, by its object id in `pg_type`, which is fixed for the built-in types. */
const TYPES: Readonly<Record<number, Read>> = {
  16: sized(1, (bytes) => (bytes[0] ? 't' : 'f')),
  17: hex,
  20: sized(8, (bytes) => String(bytes.readBigInt64BE())),
  21: sized(2, (bytes) => String(bytes.readInt16BE())),
  23: sized(4, (bytes) => String(bytes.readInt32BE())),
  26: sized(4, (bytes) => String(bytes.readUInt32BE())),
  650: address,
  700: sized(4, (bytes) => String(Number(bytes.readFloatBE().toPrecision(7)))),
  701: sized(8, (bytes) => String(bytes.readDoubleBE())),
  869: address,
  1082: sized(
    4,
    (bytes) => instant(BigInt(bytes.readInt32BE()) * BigInt(DAY_MS) * 1_000n).split(' ', 1)[0] ?? '',
  ),
  1083: sized(8, (bytes) => clock(bytes.readBigInt64BE())),
  1114: sized(8, (bytes) => instant(bytes.readBigInt64BE())),
  1184: sized(8, (bytes) => instant(bytes.readBigInt64BE(), '+00')),
  1186: sized(16, interval),
  1700: numeric,
  2950: sized(16, (bytes) => bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')),
  // A version comes before the text of jsonb.
  3802: (bytes) => wordsOf(bytes.subarray(1)),
};
/** The arrays of the types above, and of the types of text. */
const ARRAYS = new Set([
  199, 651, 1000, 1001, 1003, 1005, 1007, 1009, 1014, 1015, 1016, 1021, 1022, 1028, 1041, 1115, 1182, 1183,
  1185, 1187, 1231, 2951, 3807,
]);

/** @param type 0 if it is not known */
export function binaryValue(type: number, bytes: Buffer): string {
  try {
    return ARRAYS.has(type) ? array(bytes) : (TYPES[type] ?? unknown)(bytes);
  } catch (error) {
    // The value was cut at the limit of a message.
    if (error instanceof RangeError) return hex(bytes);
    throw error;
  }
}

/**
 * A value of any other type. Text types and enums are plain text in binary format too, and the rest is shown in
 * hexadecimal.
 */
function unknown(bytes: Buffer): string {
  return isUtf8(bytes) && !bytes.some((byte) => byte < 0x09) ? wordsOf(bytes) : hex(bytes);
}

function hex(bytes: Buffer): string {
  return `\\x${bytes.toString('hex', 0, MAX_HEX_BYTES)}${bytes.length > MAX_HEX_BYTES ? '…' : ''}`;
}

function instant(micros: bigint, zone: string = ''): string {
  const ofDay = BigInt(DAY_MS) * 1_000n;
  const time = ((micros % ofDay) + ofDay) % ofDay;
  const day = new Date(EPOCH_MS + Number((micros - time) / 1_000n));
  if (Number.isNaN(day.getTime())) return micros < 0n ? '-infinity' : 'infinity';
  return `${day.toISOString().split('T', 1)[0]} ${clock(time)}${zone}`;
}

function clock(micros: bigint): string {
  const size = micros < 0n ? -micros : micros;
  const seconds = size / 1_000_000n;
  const parts = [seconds / 3_600n, (seconds / 60n) % 60n, seconds % 60n].map((part) =>
    String(part).padStart(2, '0'),
  );
  const fraction = String(Number(size % 1_000_000n) + 1_000_000)
    .slice(1)
    .replace(/0{1,6}$/, '');
  return `${micros < 0n ? '-' : ''}${parts.join(':')}${fraction && `.${fraction}`}`;
}

function interval(bytes: Buffer): string {
  const [days, months] = [bytes.readInt32BE(8), bytes.readInt32BE(12)];
  return [months && `${months} mons`, days && `${days} days`, clock(bytes.readBigInt64BE())]
    .filter(Boolean)
    .join(' ');
}

/** The digits of a `numeric` come in groups of four. `weight` is the power of 10,000 of the first group. */
function numeric(bytes: Buffer): string {
  const [count, weight, sign, scale] = [
    bytes.readInt16BE(),
    bytes.readInt16BE(2),
    bytes.readUInt16BE(4),
    bytes.readUInt16BE(6),
  ];
  const special = NUMERIC_SIGNS[sign];
  if (special !== undefined) return special;
  if (weight > MAX_NUMERIC_GROUPS || scale > 4 * MAX_NUMERIC_GROUPS) return hex(bytes);
  const groups = (from: number, length: number): string =>
    Array.from({ length }, (_, i) => from + i)
      .map((at) => String(at >= 0 && at < count ? bytes.readUInt16BE(8 + 2 * at) : 0).padStart(4, '0'))
      .join('');
  const whole = BigInt(groups(0, Math.max(0, weight + 1)));
  const fraction = groups(weight + 1, Math.ceil(scale / 4)).slice(0, scale);
  return `${sign === NEGATIVE ? '-' : ''}${whole}${fraction && `.${fraction}`}`;
}

function address(bytes: Buffer): string {
  const [bits, octets] = [bytes.readUInt8(1), bytes.subarray(4)];
  const host =
    octets.length === 4 ? octets.join('.') : (octets.toString('hex', 0, 16).match(/.{4}/g) ?? []).join(':');
  return bits === 8 * octets.length ? host : `${host}/${bits}`;
}

/** The elements of an array in a flat list, whatever its dimensions. */
function array(bytes: Buffer): string {
  const [dimensions, type] = [bytes.readUInt32BE(), bytes.readUInt32BE(8)];
  if (dimensions > MAX_DIMENSIONS || ARRAYS.has(type)) return hex(bytes);
  const elements: string[] = [];
  for (let at = 12 + 8 * dimensions; at + 4 <= bytes.length;) {
    const length = bytes.readInt32BE(at);
    const end = at + 4 + Math.max(0, length);
    elements.push(length < 0 ? 'NULL' : binaryValue(type, bytes.subarray(at + 4, end)));
    at = end;
  }
  return `{${elements.join(',')}}`;
}
