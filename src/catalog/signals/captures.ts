/**
 * Reads the values of *captures*: placeholders such as `<ms>` or `<peer>` in the catalog's patterns of log text
 * (see `patterns/phrase.ts`). The input is a line as lower-case character codes that end with a zero.
 */

import { COMMA, DOT, MINUS, SPACE } from '#common/chars';

import { BYTES_PER_UNIT, MS_PER_UNIT } from '#common/units';
import type { CaptureName } from '../patterns/phrase.ts';
import { isAlphanumeric } from './canonical-line.ts';

export interface CaptureValue extends Quantity {
  /** Bounds of the value itself, without its quotes. */
  from: number;
  to: number;
}

/** A host name is never longer than this. */
const MAX_NAME_CHARS = 255;
/** No capture is longer: neither a name in quotation marks, nor a duration of several parts. */
export const MAX_CAPTURE_CHARS = 400;

/**
 * Reads one capture from zero-terminated lower-case codes into `result`, without backtracking.
 * @returns its end, or -1 if there is no match
 */
export function scanCapture(
  capture: CaptureName,
  codes: Uint16Array,
  start: number,
  result: CaptureValue,
): number {
  if (capture === 'peer' || capture === 'word' || capture === 'any')
    return scanName(capture, codes, start, result);
  const end = scanQuantity(capture, codes, start, result);
  result.from = start;
  result.to = end;
  return end;
}

function scanQuantity(capture: CaptureName, codes: Uint16Array, start: number, result: CaptureValue): number {
  if (capture === 'ms') return scanDuration(codes, start, result);
  if (capture === 'bytes') return scanBytes(codes, start, result);
  if (capture === 'term') return scanInteger(codes, start, result);
  const end = scanNumber(codes, start, result);
  if (capture === 's') result.value *= 1000;
  return end;
}

/** Reads a name, including its closing quote if it has an opening one. */
function scanName(
  capture: 'peer' | 'word' | 'any',
  codes: Uint16Array,
  start: number,
  result: CaptureValue,
): number {
  const quote = capture !== 'any' && isQuote(codes[start]) ? codes[start] : undefined;
  const from = quote === undefined ? start : start + 1;
  let to = from;
  while (to - from < MAX_NAME_CHARS && isNameCode(capture, codes[to] ?? 0)) to++;
  result.from = from;
  result.to = capture === 'any' ? to : trimmedEnd(codes, from, to);
  if (result.to === from) return -1;
  return quote !== undefined && codes[to] === quote ? to + 1 : result.to;
}

/** The end of a name without trailing punctuation and unmatched closing brackets. */
function trimmedEnd(codes: Uint16Array, from: number, to: number): number {
  let end = to;
  while (end > from) {
    const code = codes[end - 1] ?? 0;
    // . : - / @ are trimmed, and so is ] unless the name starts with [
    const punctuation = code === 46 || code === 58 || code === 45 || code === 47 || code === 64;
    if (!punctuation && (code !== 93 || codes[from] === 91)) break;
    end--;
  }
  return end;
}

function isNameCode(capture: 'peer' | 'word' | 'any', code: number): boolean {
  // 95, 45 and 46 are _ - and the dot. Codes from 128 on are outside ASCII.
  if (isAlphanumeric(code) || code === 95 || code === 45 || code === 46 || code >= 128) return true;
  if (capture === 'any') return code > 32;
  // : / @ % [ ]
  return (
    capture === 'peer' &&
    (code === 58 || code === 47 || code === 64 || code === 37 || code === 91 || code === 93)
  );
}

/** Whether the code is a double quote, a single quote or a backtick. */
function isQuote(code: number | undefined): boolean {
  return code === 34 || code === 39 || code === 96;
}

/** A parsed number. Instances are reused. */
interface Quantity {
  value: number;
  /** Whether the number had a unit. */
  unit: boolean;
}

const MAX_UNIT_CHARS = 12;
const MAX_DIGITS = 20;
const MAX_DURATION_PARTS = 6;
const ZERO = 48;

/**
 * A bare number in this range is 1 s to about 15 min in nanoseconds. As milliseconds it would be weeks, or a date
 * long past.
 */
const NANOS_FROM = 1e9;
const NANOS_TO = 1e12;

/**
 * Reads `1m2.5s`, `3024 ms`, `PT30S`, `250` (milliseconds) or `9594745097` (nanoseconds).
 * @returns its end, or -1; `quantity.value` is in milliseconds
 */
function scanDuration(codes: Uint16Array, start: number, quantity: Quantity): number {
  // An ISO 8601 duration starts with `pt`.
  const iso = codes[start] === 112 && codes[start + 1] === 116;
  let at = iso ? start + 2 : start;
  let total = 0;
  for (let part = 0; part < MAX_DURATION_PARTS; part++) {
    const numberEnd = scanNumber(codes, at, quantity);
    if (numberEnd < 0) return -1;
    at = scanUnit(MS_PER_UNIT, codes, numberEnd, quantity);
    if (at < 0) return -1;
    total += quantity.value;
    if (!quantity.unit || !isDigit(codes[at])) break;
  }
  quantity.value = !quantity.unit && total >= NANOS_FROM && total < NANOS_TO ? total / 1e6 : total;
  return at;
}

/** Reads `512`, `4 KiB`, `1.5gb`; `quantity.value` is in bytes. */
function scanBytes(codes: Uint16Array, start: number, quantity: Quantity): number {
  const end = scanNumber(codes, start, quantity);
  return end < 0 ? -1 : scanUnit(BYTES_PER_UNIT, codes, end, quantity);
}

/** Reads `-12`, `1,024`, `3.5`. */
function scanNumber(codes: Uint16Array, start: number, quantity: Quantity): number {
  const negative = codes[start] === MINUS;
  const first = negative ? start + 1 : start;
  let at = first;
  let value = 0;
  while (at - first < MAX_DIGITS) {
    const code = codes[at] ?? 0;
    if (isDigit(code)) value = value * 10 + code - ZERO;
    else if (code !== COMMA || at === first || !isThousandsComma(codes, at)) break;
    at++;
  }
  if (at === first) return -1;
  if (codes[at] === DOT && isDigit(codes[at + 1])) {
    let scale = 1;
    for (at++; isDigit(codes[at]); at++) {
      // Decimals after the ninth are skipped.
      if (scale >= 1e9) continue;
      value = value * 10 + (codes[at] ?? ZERO) - ZERO;
      scale *= 10;
    }
    value /= scale;
  }
  quantity.value = negative ? -value : value;
  quantity.unit = false;
  return at;
}

/** Reads `12` or `0x1f`. */
function scanInteger(codes: Uint16Array, start: number, quantity: Quantity): number {
  const hex = codes[start] === ZERO && codes[start + 1] === 120;
  const first = hex ? start + 2 : start;
  let at = first;
  let value = 0;
  while (at - first < MAX_DIGITS) {
    const code = codes[at] ?? 0;
    if (isDigit(code)) value = value * (hex ? 16 : 10) + code - ZERO;
    else if (hex && code >= 97 && code <= 102) value = value * 16 + code - 87;
    else break;
    at++;
  }
  quantity.value = value;
  quantity.unit = false;
  return at === first ? -1 : at;
}

/**
 * Reads a unit directly after a number or after one space, and scales the value. Returns -1 if letters that are
 * not a unit are attached to the number.
 */
function scanUnit(
  factors: ReadonlyMap<string, number>,
  codes: Uint16Array,
  numberEnd: number,
  quantity: Quantity,
): number {
  const spaced = codes[numberEnd] === SPACE;
  const from = spaced ? numberEnd + 1 : numberEnd;
  let to = from;
  let unit = '';
  while (to - from <= MAX_UNIT_CHARS && isUnitLetter(codes[to]))
    unit += String.fromCharCode(codes[to++] ?? 0);
  if (unit === '') return numberEnd;
  const factor = factors.get(unit);
  if (factor === undefined || (spaced && isDigit(codes[to]))) return spaced ? numberEnd : -1;
  quantity.value *= factor;
  quantity.unit = true;
  return to;
}

function isThousandsComma(codes: Uint16Array, comma: number): boolean {
  return (
    isDigit(codes[comma + 1]) &&
    isDigit(codes[comma + 2]) &&
    isDigit(codes[comma + 3]) &&
    !isDigit(codes[comma + 4])
  );
}

function isDigit(code: number | undefined): boolean {
  return code !== undefined && code >= 48 && code <= 57;
}

/** Whether the code is a letter from `a` to `z`, or either form of `µ`. */
function isUnitLetter(code: number | undefined): boolean {
  return code !== undefined && ((code >= 97 && code <= 122) || code === 0xb5 || code === 0x3bc);
}
