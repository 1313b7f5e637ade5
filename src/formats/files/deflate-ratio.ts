/**
 * Measures how well gzip data is compressed at any position, without decoding what comes before. Decoding can start at
 * any block if only the length of the text matters, since that does not depend on the earlier text that a block copies.
 */

import { constants, inflateRawSync } from 'node:zlib';
import { MIB } from '#common/quantity';
import { type OpenContent, readPart } from './content.ts';

/** Common compressors write shorter blocks. */
const MAX_BLOCK_BYTES = 256 * 1024;
/** Enough for the header of a block. Most bits that only look like a header fail within it. */
const HEADER_BYTES = 320;
const INFLATE = {
  dictionary: Buffer.alloc(32 * 1024),
  finishFlush: constants.Z_SYNC_FLUSH,
  maxOutputLength: 32 * MIB,
};
/**
 * A block with fixed codes and one literal. Its length in bits is odd, so a series of fillers can end at any bit of a
 * byte.
 */
const FILLER = { value: 0xffan, bits: 19 };
/**
 * From RFC 1951: the type of a block with its own codes, the largest valid HLIT and HDIST, and the longest code for a
 * code length.
 */
const DYNAMIC_CODES = 2;
const MAX_EXTRA_CODES = 29;
const MAX_CODE_BITS = 7;

/**
 * The bytes of text for each compressed byte in a part of a file. Too low, or 0, if a gzip member ends in the part or
 * it cannot be decoded.
 */
export function deflateRatioAt(content: OpenContent, position: number, length: number): number {
  const from = Math.max(0, position - MAX_BLOCK_BYTES);
  const bytes = readPart(content, from, position - from + length);
  const start = position - from;
  for (let bit = start * 8 - 1; bit >= 0; bit--) {
    if (!mayStartBlock(bytes, bit)) continue;
    if (inflatedLength(bytes, bit, (bit >> 3) + HEADER_BYTES) === undefined) continue;
    const [before, after] = [start, bytes.length].map((end) => inflatedLength(bytes, bit, end));
    return before === undefined || after === undefined ? 0 : (after - before) / length;
  }
  return 0;
}

/** Whether the header of a block with its own codes (RFC 1951, 3.2.7) may start at a bit. Its first code must be complete. */
function mayStartBlock(bytes: Buffer, bit: number): boolean {
  if (bitsAt(bytes, bit + 1, 2) !== DYNAMIC_CODES) return false;
  if (bitsAt(bytes, bit + 3, 5) > MAX_EXTRA_CODES || bitsAt(bytes, bit + 8, 5) > MAX_EXTRA_CODES)
    return false;
  let room = 1 << MAX_CODE_BITS;
  for (let i = bitsAt(bytes, bit + 13, 4) + 3; i >= 0 && room >= 0; i--) {
    const length = bitsAt(bytes, bit + 17 + 3 * i, 3);
    if (length > 0) room -= 1 << (MAX_CODE_BITS - length);
  }
  return room === 0;
}

function bitsAt(bytes: Buffer, bit: number, count: number): number {
  const pair = (bytes[bit >> 3] ?? 0) | ((bytes[(bit >> 3) + 1] ?? 0) << 8);
  return (pair >> (bit & 7)) & ((1 << count) - 1);
}

/** The length of what the data from a bit to a byte decodes to, with that of the fillers. Undefined if it is invalid. */
function inflatedLength(bytes: Buffer, bit: number, end: number): number | undefined {
  // The data cannot be shifted to the start of a byte, since stored blocks are aligned to bytes.
  let [head, headBits] = [0n, 0];
  for (; headBits % 8 !== bit % 8; headBits += FILLER.bits) head |= FILLER.value << BigInt(headBits);
  head |= BigInt((bytes[bit >> 3] ?? 0) >> (bit % 8)) << BigInt(headBits);
  const first = Uint8Array.from({ length: (headBits >> 3) + 1 }, (_, i) =>
    Number((head >> BigInt(8 * i)) & 0xffn),
  );
  try {
    return inflateRawSync(Buffer.concat([first, bytes.subarray((bit >> 3) + 1, end)]), INFLATE).length;
  } catch {
    return undefined;
  }
}
