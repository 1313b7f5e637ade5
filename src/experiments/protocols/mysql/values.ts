/** Reads MySQL's column definitions, and writes its parameters and rows, in text or binary format, as text. */

import { isUtf8 } from 'node:buffer';
import { sizeWords, wordsOf } from '../words.ts';
import { MARK, Packet } from './packets.ts';

export interface ValueType {
  readonly code: number;
  readonly isUnsigned: boolean;
}

export interface Column extends ValueType {
  /** The column's name in the result and its name in its table, separated by a space. */
  readonly names: string;
}

const TYPE = { float: 4, double: 5, null: 6, timestamp: 7, bigint: 8, date: 10, time: 11, datetime: 12 };
/** The sizes in bytes of TINYINT, SMALLINT, INT, MEDIUMINT and YEAR, by type code. */
const INTEGER_SIZES: Readonly<Record<number, number>> = { 1: 1, 2: 2, 3: 4, 9: 4, 13: 2 };
const UNSIGNED_COLUMN = 0x20;
const UNSIGNED_PARAMETER = 0x80;
/** A column's definition ends with its type, flags, decimals and two bytes of filler. */
const COLUMN_TAIL_BYTES = 6;
const MAX_NAME_BYTES = 256;
const MAX_HEX_BYTES = 32;
const NULL_IN_TEXT = MARK.localFile;
/** The bitmap of a binary row begins with two unused bits. */
const ROW_BITMAP_OFFSET = 2;

export function readColumn(packet: Packet): Column {
  // Skips the catalog, the schema, and two names of the table.
  for (let skipped = 0; skipped < 4; skipped++) packet.string();
  const name = (): string => packet.string().toString('utf8', 0, MAX_NAME_BYTES);
  const names = `${name()} ${name()}`;
  const tail = new Packet(packet.bytes.subarray(-COLUMN_TAIL_BYTES));
  return { names, code: tail.integer(1), isUnsigned: (tail.integer(2) & UNSIGNED_COLUMN) !== 0 };
}

export function readParameterType(packet: Packet): ValueType {
  return { code: packet.integer(1), isUnsigned: (packet.integer(1) & UNSIGNED_PARAMETER) !== 0 };
}

export function isBitSet(bitmap: Buffer, index: number): boolean {
  return (((bitmap[index >> 3] ?? 0) >> (index & 7)) & 1) === 1;
}

export function textRow(packet: Packet): string[] {
  const values: string[] = [];
  while (!packet.isRead)
    if (packet.mark === NULL_IN_TEXT) {
      packet.take(1);
      values.push('NULL');
    } else values.push(stringWords(packet.string()));
  return values;
}

export function binaryRow(packet: Packet, columns: readonly Column[]): string[] {
  packet.take(1);
  const nulls = packet.take((columns.length + ROW_BITMAP_OFFSET + 7) >> 3);
  const values: string[] = [];
  for (const column of columns)
    if (isBitSet(nulls, values.length + ROW_BITMAP_OFFSET)) values.push('NULL');
    else if (packet.isRead) break;
    else values.push(binaryValue(packet, column));
  return values;
}

/** A value in binary format as text. Empty if a number is cut short. */
export function binaryValue(packet: Packet, { code, isUnsigned }: ValueType): string {
  const fixed = (size: number, read: (bytes: Buffer) => number | bigint): string => {
    const bytes = packet.take(size);
    return bytes.length < size ? '' : String(read(bytes));
  };
  const size = INTEGER_SIZES[code];
  if (size)
    return fixed(size, (bytes) => (isUnsigned ? bytes.readUIntLE(0, size) : bytes.readIntLE(0, size)));
  switch (code) {
    case TYPE.null:
      return 'NULL';
    case TYPE.bigint:
      return fixed(8, (bytes) => (isUnsigned ? bytes.readBigUInt64LE() : bytes.readBigInt64LE()));
    case TYPE.float:
      return fixed(4, (bytes) => shortestFloat(bytes.readFloatLE()));
    case TYPE.double:
      return fixed(8, (bytes) => bytes.readDoubleLE());
    case TYPE.date:
      return dateWords(new Packet(packet.string()));
    case TYPE.timestamp:
    case TYPE.datetime: {
      const fields = new Packet(packet.string());
      return `${dateWords(fields)} ${clockWords(fields, 0)}`;
    }
    case TYPE.time: {
      const fields = new Packet(packet.string());
      return `${fields.integer(1) ? '-' : ''}${clockWords(fields, fields.integer(4))}`;
    }
    default:
      return stringWords(packet.string());
  }
}

/** Short binary strings, such as UUIDs and bits, are written in hexadecimal. */
function stringWords(bytes: Buffer): string {
  const isBinary = bytes.length <= MAX_HEX_BYTES && (!isUtf8(bytes) || bytes.some((byte) => byte < 9));
  if (isBinary) return `0x${bytes.toString('hex')}`;
  return wordsOf(bytes) || (bytes.length > 0 ? `(${sizeWords(bytes.length)})` : "''");
}

/**
 * The shortest decimal that gives the same 32-bit float: 0.1 for 0.10000000149011612. Nine digits are always enough.
 */
function shortestFloat(value: number): number {
  for (let digits = 6; digits < 9; digits++) {
    const rounded = Number(value.toPrecision(digits));
    if (Math.fround(rounded) === value) return rounded;
  }
  return Number(value.toPrecision(9));
}

function padded(value: number, digits = 2): string {
  return String(value).padStart(digits, '0');
}

function dateWords(fields: Packet): string {
  return `${padded(fields.integer(2), 4)}-${padded(fields.integer(1))}-${padded(fields.integer(1))}`;
}

function clockWords(fields: Packet, days: number): string {
  const clock = [days * 24 + fields.integer(1), fields.integer(1), fields.integer(1)];
  const microseconds = fields.integer(4);
  return `${clock.map((part) => padded(part)).join(':')}${microseconds ? `.${padded(microseconds, 6)}` : ''}`;
}
