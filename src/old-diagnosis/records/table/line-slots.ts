/** Splits the bytes of a line into its variable words, the slots, and a hash of all else, the layout. */

import { mix } from '../../../logs/templates/record-shape.ts';

const SEPARATOR = 0;
const LETTER = 1;
const DIGIT = 2;
const SPACE = 32;
const QUOTE = 34;
const MINUS = 45;
const DOT = 46;
const ZERO = 48;
const COLON = 58;
const BACKSLASH = 92;
const UNDERSCORE = 95;
/** The `v` of `v7`. */
const VERSION_MARK = 118;
const CLASSES = Uint8Array.from({ length: 256 }, (_, code) => {
  const char = String.fromCharCode(code);
  return /\d/.test(char) ? DIGIT : /[\w.-]/.test(char) || code > 127 ? LETTER : SEPARATOR;
});
const SEED = -0x7ee3623b;
const PRIME = 0x01000193;
const MAX_SLOTS = 256;
const MAX_BYTES = 8_192;
/** The longest unit, `milliseconds`. */
const MAX_UNIT_BYTES = 12;
const MAX_SERIAL_DIGITS = 15;

/** One hash below 2^53 from two of 32 bits. */
function joined(low: number, high: number): number {
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

/** A slot is a word with a digit, or a JSON string of one word. An instance is reused for all lines. */
export class LineSlots {
  count = 0;
  layout = 0;
  /** For each slot: the hash of its text, and its number or NaN. */
  readonly hashes = new Float64Array(MAX_SLOTS);
  readonly numbers = new Float64Array(MAX_SLOTS);
  readonly #ends = new Int32Array(MAX_SLOTS);
  readonly #buffer = Buffer.alloc(MAX_BYTES);
  #bytes: Uint8Array = this.#buffer;
  #from = 0;
  /** The hash of the unit of the number that was read last. */
  #unit = 0;

  readText(text: string): void {
    this.read(this.#buffer, 0, this.#buffer.write(text));
  }

  read(bytes: Uint8Array, from: number, to: number): void {
    const end = Math.min(to, from + MAX_BYTES);
    // A module constant would be looked up again for each byte.
    const classes = CLASSES;
    let low = SEED;
    let high = 7;
    let count = 0;
    for (let at = from; at < end && count < MAX_SLOTS; ) {
      let byte = bytes[at] ?? 0;
      let kind = classes[byte] ?? 0;
      if (kind === SEPARATOR) {
        low = Math.imul(low ^ byte, PRIME);
        at += byte === BACKSLASH ? 2 : 1;
        continue;
      }
      const start = at;
      let wordLow = SEED;
      let wordHigh = 0;
      let seen = 0;
      do {
        seen |= kind;
        wordLow = Math.imul(wordLow ^ byte, PRIME);
        wordHigh = ((wordHigh << 5) - wordHigh + wordLow) | 0;
        byte = bytes[++at] ?? 0;
        kind = classes[byte] ?? 0;
        // A dot joins two parts of a word, but does not end one.
        if (byte === DOT && classes[bytes[at + 1] ?? 0] === SEPARATOR) break;
      } while (kind !== SEPARATOR && at < end);
      if (seen >= DIGIT || (byte === QUOTE && opensValue(bytes, start))) {
        const number = seen >= DIGIT ? this.#numberIn(bytes, start, at) : Number.NaN;
        this.hashes[count] = joined(wordLow, wordHigh);
        this.numbers[count] = number;
        this.#ends[count++] = at;
        wordLow = !Number.isNaN(number) ? this.#unit : seen > DIGIT ? prefixOf(bytes, start) : 0;
        wordHigh = 0;
      }
      low = Math.imul(low ^ wordLow, PRIME);
      high = (Math.imul(high, 31) + low + wordHigh) | 0;
    }
    this.count = count;
    this.layout = joined(low, high);
    this.#bytes = bytes;
    this.#from = from;
  }

  /** A decimal with an optional unit, or NaN. Hexadecimal letters make it an id, except for the `b` of bytes. */
  #numberIn(bytes: Uint8Array, start: number, end: number): number {
    const isNegative = bytes[start] === MINUS;
    const first = isNegative || bytes[start] === VERSION_MARK ? start + 1 : start;
    let at = first;
    let digits = 0;
    let scale = 0;
    for (; at < end; at++) {
      const byte = bytes[at] ?? 0;
      if (byte === DOT && scale === 0 && at > first) scale = 1;
      else if (CLASSES[byte] !== DIGIT) break;
      else {
        digits = digits * 10 + (byte - ZERO);
        scale *= 10;
      }
    }
    if (at === first || end - at > MAX_UNIT_BYTES) return Number.NaN;
    let unit = isNegative ? 1 : 1 + first - start;
    let isUnit = at === end || (end - at === 1 && ((bytes[at] ?? 0) | 32) === 98);
    for (; at < end; at++) {
      const byte = bytes[at] ?? 0;
      if (byte < 65 || byte === UNDERSCORE) return Number.NaN;
      isUnit ||= (byte | 32) > 102;
      unit = Math.imul(unit ^ byte, PRIME);
    }
    this.#unit = unit;
    return isUnit ? (isNegative ? -digits : digits) / (scale || 1) : Number.NaN;
  }

  /** The number at the end of a slot, as in `job-17`, or NaN. */
  serialAt(slot: number): number {
    const bytes = this.#bytes;
    const end = this.#ends[slot] ?? 0;
    let at = end;
    let serial = 0;
    for (let place = 1; at > this.#from && CLASSES[bytes[at - 1] ?? 0] === DIGIT; place *= 10)
      serial += ((bytes[--at] ?? 0) - ZERO) * place;
    const before = at > this.#from ? (bytes[at - 1] ?? 0) | 32 : 0;
    return at === end || end - at > MAX_SERIAL_DIGITS || (before >= 97 && before <= 122)
      ? Number.NaN
      : serial;
  }

  /** The hash of a word that is made of some slots and a frame around them. */
  wordAt(first: number, slots: number, frame: number | undefined): number {
    if (frame === undefined) return this.hashes[first] ?? 0;
    let hash = frame;
    for (let i = 0; i < slots; i++) hash = mix(hash, this.hashes[first + i] ?? 0, i);
    return hash;
  }
}

/** The hash of the `job-` of `job-17`, which tells what kind of id it is. 0 for a word without such a prefix. */
function prefixOf(bytes: Uint8Array, start: number): number {
  let hash = SEED;
  let at = start;
  for (; CLASSES[bytes[at] ?? 0] === LETTER; at++) hash = Math.imul(hash ^ (bytes[at] ?? 0), PRIME);
  return at > start && (bytes[at - 1] === MINUS || bytes[at - 1] === UNDERSCORE) ? hash : 0;
}

/** Whether a word follows `":"` or `": "`. */
function opensValue(bytes: Uint8Array, start: number): boolean {
  const colon = start - (bytes[start - 2] === SPACE ? 3 : 2);
  return bytes[start - 1] === QUOTE && bytes[colon] === COLON && bytes[colon - 1] === QUOTE;
}

/** A word such as `10.0.0.1:80`, which is made of some slots. */
export interface HashedWord {
  readonly slots: number;
  /** The hash of the rest, if there is any. */
  readonly frame: number | undefined;
  readonly hash: number;
  readonly serial: number;
  /** Without a digit, it may be a part of the layout. */
  readonly isConstant: boolean;
}

const alone = new LineSlots();

/** The hash of a text, which is the same as that of its slots in any line. */
export function hashWord(text: string): HashedWord {
  const isOneWord = /^[\w.\u0080-\uffff-]+$/.test(text) && !text.endsWith('.');
  alone.readText(isOneWord ? `":"${text}"` : text);
  const slots = alone.count;
  const frame = isOneWord ? undefined : alone.layout;
  const serial = slots > 0 ? alone.serialAt(slots - 1) : Number.NaN;
  return { slots, frame, hash: alone.wordAt(0, slots, frame), serial, isConstant: !/\d/.test(text) };
}
