import type { KnownEncoding } from '../../input/files/line-decoder.ts';

/** Some bytes of a file's text, from `offset` on. */
export interface BlockBytes {
  offset: number;
  bytes: Buffer;
  encoding: KnownEncoding;
}

/** The position in a block's bytes of the first match at or after `from`, or their length if there is none. */
export type ByteSearch = (block: BlockBytes, from: number) => number;

/** Setting this bit makes an ASCII letter lower case. */
const CASE_BIT = 0x20;
const CASE_BITS = 0x2020;
const MAX_WORD_BYTES = 64;
const SAMPLE_BYTES = 2 ** 16;
/** Measured: a call of `indexOf` takes as long as this many steps of `findWord`. */
const CALL_STEPS = 16;

/**
 * Finds exactly a text. It is fastest if the first byte is rare.
 * @param accepts tests the bytes around an occurrence
 */
export function exactSearch(text: string, accepts?: (bytes: Buffer, at: number) => boolean): ByteSearch {
  const encoded = Buffer.from(text);
  const isAscii = encoded.length === text.length;
  const wanted = encoded.length === 1 ? text.charCodeAt(0) : encoded;
  return ({ bytes, encoding }, from) => {
    let at = isAscii || encoding !== 'latin1' ? bytes.indexOf(wanted, from) : -1;
    while (at >= 0 && accepts?.(bytes, at) === false) at = bytes.indexOf(wanted, at + 1);
    return at < 0 ? bytes.length : at;
  };
}

/**
 * Searches for words of at least two bytes that ignore ASCII case, the fastest first. They may also find other bytes that
 * differ only in the case bit, and only the start of a long word.
 * @param sample bytes like those that will be searched
 */
export function caselessSearches(words: readonly string[], sample: Buffer): ByteSearch[] {
  const length = Math.min(sample.length, SAMPLE_BYTES);
  const counts = new Uint32Array(256);
  for (const byte of sample.subarray(0, length)) counts[byte | CASE_BIT] = (counts[byte | CASE_BIT] ?? 0) + 1;
  const plans = words.map((text) => {
    const word = Uint8Array.from(Buffer.from(text).subarray(0, MAX_WORD_BYTES), (byte) => byte | CASE_BIT);
    const costs = Array.from(word, (byte) => (counts[byte] ?? 0) * CALL_STEPS);
    const [byByte, byPairs] = [Math.min(...costs), length / (word.length - 1)];
    const search = byByte < byPairs ? rareByteSearch(word, costs.indexOf(byByte)) : pairSearch(word);
    return { search, cost: Math.min(byByte, byPairs) };
  });
  return plans.sort((a, b) => a.cost - b.cost).map(({ search }) => search);
}

/** Jumps between the occurrences of one byte of a word, in each case. */
function rareByteSearch(word: Uint8Array, place: number): ByteSearch {
  const lower = word[place] ?? 0;
  const cases = [lower, lower ^ CASE_BIT].map((byte) => {
    // One case may be absent, and must not be searched for again after each match of the other.
    const known: { block?: BlockBytes; from: number; at: number } = { from: 0, at: 0 };
    return (block: BlockBytes, from: number): number => {
      if (known.block === block && known.from <= from && from <= known.at) return known.at;
      const { bytes } = block;
      let at = bytes.indexOf(byte, from + place);
      while (at >= 0 && !hasWordAt(bytes, at - place, word)) at = bytes.indexOf(byte, at + 1);
      return Object.assign(known, { block, from, at: at < 0 ? bytes.length : at - place }).at;
    };
  });
  return (block, from) => Math.min(...cases.map((search) => search(block, from)));
}

/** Horspool's algorithm on pairs of bytes, which nearly always skips the length of the word. */
function pairSearch(word: Uint8Array): ByteSearch {
  const last = word.length - 1;
  // How far the word can move if it ends at a pair.
  const skips = new Uint8Array(2 ** 16).fill(last);
  for (let i = 1; i <= last; i++) skips[(word[i - 1] ?? 0) | ((word[i] ?? 0) << 8)] = last - i;
  return ({ bytes }, from) => findWord(bytes, from, word, skips);
}

function findWord(bytes: Uint8Array, from: number, word: Uint8Array, skips: Uint8Array): number {
  const last = word.length - 1;
  const length = bytes.length | 0;
  const view = new DataView(bytes.buffer, bytes.byteOffset, length);
  for (let end = (from + last) | 0; end < length; ) {
    const skip = skips[view.getUint16(end - 1, true) | CASE_BITS] ?? 0;
    // A branch of its own lets the processor read ahead, without waiting for the table.
    if (skip === last) end = (end + last) | 0;
    else if (skip > 0) end = (end + skip) | 0;
    else if (hasWordAt(bytes, end - last, word)) return end - last;
    else end++;
  }
  return length;
}

function hasWordAt(bytes: Uint8Array, start: number, word: Uint8Array): boolean {
  if (start + word.length > bytes.length) return false;
  for (let i = 0; i < word.length; i++) if (((bytes[start + i] ?? 0) | CASE_BIT) !== word[i]) return false;
  return true;
}
