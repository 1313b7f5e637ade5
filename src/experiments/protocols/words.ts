/**
 * Turns bytes into "words": their printable text on one line, with single spaces in place of white space and control
 * characters. Logs show a message as its words, and faults select messages by them.
 */

import { isUtf8 } from 'node:buffer';
import { MAX_MESSAGE_BYTES } from './dissector.ts';

const SPACE = 0x20;
/** Maps each byte to itself, or to a space if it separates words. */
const IN_TEXT = Uint8Array.from({ length: 256 }, (_, byte) => (byte < SPACE || byte === 0x7f ? SPACE : byte));
const IN_BINARY = IN_TEXT.map((byte) => (byte > 0x7f ? SPACE : byte));
const scratch = Buffer.alloc(MAX_MESSAGE_BYTES + 1);

/** The words of UTF-8 text, or the runs of two or more printable characters in other bytes. */
export function wordsOf(bytes: Buffer): string {
  // Only long input can have been cut at a message's limit, perhaps within a character.
  const end = bytes.length > 1024 ? lastWholeCharacter(bytes) : bytes.length;
  const isText = isUtf8(end < bytes.length ? bytes.subarray(0, end) : bytes);
  const table = isText ? IN_TEXT : IN_BINARY;
  const keepsLetters = isText ? 1 : 0;
  let length = 0;
  let last = 0;
  let beforeLast = 0;
  // Arithmetic on flags of 0 and 1 takes the place of branches, which binary data would make unpredictable.
  for (let index = 0; index < end; index++) {
    const byte = table[bytes[index] ?? 0] ?? SPACE;
    const isInWord = (SPACE - byte) >>> 31;
    const endsWord = last & ~isInWord;
    scratch[length] = byte;
    const isKept = beforeLast | keepsLetters;
    length = (length + isInWord + (endsWord & isKept) - (endsWord & ~isKept)) | 0;
    beforeLast = last;
    last = isInWord;
  }
  if (last && !beforeLast && !isText) length--;
  return scratch.toString('utf8', 0, scratch[length - 1] === SPACE ? length - 1 : length);
}

/** The length of the bytes that fit the limit of a message, without a last character that was cut in two. */
function lastWholeCharacter(bytes: Buffer): number {
  const end = Math.min(bytes.length, MAX_MESSAGE_BYTES);
  for (let back = 1; back <= 3; back++) {
    const leadingOnes = Math.clz32(~((bytes[end - back] ?? 0) << 24));
    if (leadingOnes !== 1) return leadingOnes > back ? end - back : end;
  }
  return end;
}

/** Joins the parts that are not empty. */
export function joinWords(parts: readonly (string | undefined)[]): string {
  return parts.filter(Boolean).join(' ');
}

export function sizeWords(count: number): string {
  return count === 1 ? '1 byte' : `${count} bytes`;
}

/** A set of the names in some lists, each of which is a text with spaces between the names. */
export function setOf(...lists: string[]): ReadonlySet<string> {
  return new Set(lists.join(' ').split(' '));
}
