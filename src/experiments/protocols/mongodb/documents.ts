/** Reads BSON, also where a message is cut short in the middle of a document. */

import { createRequire } from 'node:module';
import type * as Bson from 'bson';

export type Document = Readonly<Record<string, unknown>>;

const TYPE = { string: 2, document: 3, array: 4, regex: 11 } as const;
/** The sizes of values by their types. */
const FIXED_SIZES: Readonly<Record<number, number>> = {
  1: 8,
  6: 0,
  7: 12,
  8: 1,
  9: 8,
  10: 0,
  16: 4,
  17: 8,
  18: 8,
  19: 16,
  127: 0,
  255: 0,
};
/** By type, for values that begin with a length: how many of the value's bytes that length does not count. */
const UNCOUNTED: Readonly<Record<number, number>> = { 2: 4, 3: 0, 4: 0, 5: 5, 12: 16, 13: 4, 14: 4, 15: 0 };
const MIN_DOCUMENT_BYTES = 5;
const MAX_DEPTH = 100;
const OPTIONS = { useBigInt64: true, bsonRegExp: true, validation: { utf8: false } } as const;

let library: typeof Bson | undefined;

/** The `bson` package, which is loaded when the first document is seen. */
export function bson(): typeof Bson {
  library ??= createRequire(import.meta.url)('bson') as typeof Bson;
  return library;
}

export function isDocument(value: unknown): value is Document {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

/** The value if it is a document, and otherwise an empty one. */
export function documentOf(value: unknown): Document {
  return isDocument(value) ? value : {};
}

/** The size that a document or a section states, which is infinite if the bytes end before that. */
export function sizeAt(bytes: Buffer, at: number): number {
  if (at + 4 > bytes.length) return Infinity;
  const size = bytes.readInt32LE(at);
  if (size < MIN_DOCUMENT_BYTES) throw new Error('Not the size of a document');
  return size;
}

/**
 * Reads the document at the start of some bytes, or as much of it as they hold. Its binary values may be views of
 * those bytes.
 */
export function readDocument(bytes: Buffer): Document {
  const size = sizeAt(bytes, 0);
  return bson().deserialize(size <= bytes.length ? bytes.subarray(0, size) : closed(bytes), OPTIONS);
}

/**
 * Turns the start of a document into a valid one: the last value is shortened or dropped, and each open level is
 * ended.
 */
function closed(bytes: Buffer): Buffer {
  /** Where the lengths are that must be corrected, from the outermost on. */
  const open = [0];
  let end = 4;
  let isInString = false;
  while (end < bytes.length && open.length < MAX_DEPTH) {
    const type = bytes[end] ?? 0;
    const value = bytes.indexOf(0, end + 1) + 1;
    if (value === 0) break;
    const next = endOfValue(bytes, type, value);
    if (next <= bytes.length) {
      end = next;
      continue;
    }
    isInString = type === TYPE.string && value + 4 <= bytes.length;
    if (!isInString && ((type !== TYPE.document && type !== TYPE.array) || value + 4 > bytes.length)) break;
    open.push(value);
    end = isInString ? bytes.length : value + 4;
  }
  const whole = Buffer.alloc(end + open.length);
  bytes.copy(whole, 0, 0, end);
  for (const [depth, at] of open.entries()) {
    const uncounted = isInString && depth === open.length - 1 ? 4 : 0;
    whole.writeInt32LE(whole.length - depth - at - uncounted, at);
  }
  return whole;
}

function endOfValue(bytes: Buffer, type: number, at: number): number {
  const [size, uncounted] = [FIXED_SIZES[type], UNCOUNTED[type]];
  if (size !== undefined) return at + size;
  if (uncounted !== undefined)
    return at + 4 > bytes.length ? Infinity : at + uncounted + bytes.readUInt32LE(at);
  if (type !== TYPE.regex) throw new Error('Not a type of BSON');
  const flags = bytes.indexOf(0, at) + 1;
  return (flags && bytes.indexOf(0, flags) + 1) || Infinity;
}
