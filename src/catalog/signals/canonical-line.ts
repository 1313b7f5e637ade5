/**
 * Normalizes a log line for comparison with the catalog's *phrases* (patterns of log text), so that case, spacing
 * and JSON escapes do not matter. Positions in the normalized line can be mapped back to the original.
 */

import { partitionPoint } from '#common/binary-search';
import { BACKSLASH, QUOTE, SPACE } from '#common/chars';

const NO_BREAK_SPACE = 0xa0;

/** `<`, `>` and `&` as Go's encoding/json escapes them. */
const HTML_ESCAPES = new Map([
  ['u003c', 60],
  ['u003e', 62],
  ['u0026', 38],
]);
const HTML_ESCAPE_LENGTH = 6;

/** The lower case of each code below 256. 0 marks special handling: white space, controls and the backslash. */
const FOLDED = Uint8Array.from({ length: 256 }, (_, code) => {
  if (code <= SPACE || code === BACKSLASH || code === NO_BREAK_SPACE) return 0;
  return code >= 65 && code <= 90 ? code + 32 : code;
});

/**
 * A line normalized for phrase matching: ASCII lower case, with each run of white space as one space. JSON escapes
 * are decoded: `\"` counts as `"`, `\u003e` as `>`, and `\n`, `\r` and `\t` as white space. An instance is reused
 * for many lines and never shrinks.
 */
export class CanonicalLine {
  /** UTF-16 codes. The only zero is at `length`, so a scan needs no other bounds check. */
  codes = new Uint16Array(1024);
  length = 0;
  #line = '';
  /** The original codes. Copying the string at once costs a third of calling `charCodeAt` for each. */
  #buffer = Buffer.alloc(2048);
  #source = new Uint16Array(this.#buffer.buffer, this.#buffer.byteOffset, 1024);
  /** From `#shiftPositions[k]` on, the index in the original line is the position plus `#shifts[k]`. */
  readonly #shiftPositions: number[] = [];
  readonly #shifts: number[] = [];
  #shiftCount = 0;

  fill(line: string): void {
    const size = line.length;
    if (size >= this.codes.length) this.#grow(size * 2);
    this.#shiftCount = 0;
    this.#line = line;
    this.#buffer.write(line, 0, 'utf16le');
    const source = this.#source;
    source[size] = 0;
    const codes = this.codes;
    let length = 0;
    for (let i = 0; i < size; i++) {
      const code = source[i] ?? 0;
      const folded = code < 256 ? (FOLDED[code] ?? 0) : code;
      if (folded !== 0) {
        codes[length++] = folded;
        continue;
      }
      if (code === SPACE && (length === 0 || codes[length - 1] !== SPACE)) {
        codes[length++] = SPACE;
        continue;
      }
      const escaped =
        code === BACKSLASH ? HTML_ESCAPES.get(line.slice(i + 1, i + HTML_ESCAPE_LENGTH)) : undefined;
      const last =
        escaped !== undefined ? i + HTML_ESCAPE_LENGTH - 1 : code === BACKSLASH ? escapeEnd(source, i) : i;
      const literal = last === i ? code : source[last];
      if (escaped !== undefined) codes[length++] = escaped;
      else if (literal === BACKSLASH || literal === QUOTE) codes[length++] = literal;
      else if (length === 0 || codes[length - 1] !== SPACE) codes[length++] = SPACE;
      i = last;
      this.#shift(length, i + 1 - length);
    }
    codes[length] = 0;
    this.length = length;
  }

  #grow(size: number): void {
    this.codes = new Uint16Array(size);
    this.#buffer = Buffer.alloc(size * 2);
    this.#source = new Uint16Array(this.#buffer.buffer, this.#buffer.byteOffset, size);
  }

  #shift(position: number, by: number): void {
    const count = this.#shiftCount;
    if (by === (count === 0 ? 0 : this.#shifts[count - 1])) return;
    this.#shiftPositions[count] = position;
    this.#shifts[count] = by;
    this.#shiftCount = count + 1;
  }

  /** Converts a position in `codes` to an index in the original line. */
  indexOf(position: number): number {
    const count = partitionPoint(this.#shiftCount, (k) => (this.#shiftPositions[k] ?? 0) <= position);
    return position + (count === 0 ? 0 : (this.#shifts[count - 1] ?? 0));
  }

  /** The original text between two positions in `codes`. */
  textBetween(from: number, to: number): string {
    return this.#line.slice(this.indexOf(from), this.indexOf(to));
  }
}

/**
 * The index of the `"`, `n`, `r` or `t` that a run of backslashes escapes, or else the index of the first
 * backslash.
 */
function escapeEnd(source: Uint16Array, backslash: number): number {
  let after = backslash + 1;
  while (source[after] === BACKSLASH) after++;
  const escaped = source[after];
  return escaped === QUOTE || escaped === 110 || escaped === 114 || escaped === 116 ? after : backslash;
}

/** Whether the code is an ASCII letter (lower case) or digit. */
export function isAlphanumeric(code: number | undefined): boolean {
  return code !== undefined && ((code >= 97 && code <= 122) || (code >= 48 && code <= 57));
}
