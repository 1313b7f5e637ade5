/**
 * Reads numbers and booleans from text without losing a digit, so that different values in two snapshots
 * never compare as equal. Character codes 48 to 57 are the digits.
 */
import type { Scalar } from './value.ts';

const NUMBER = /^-?(?:0|[1-9]\d{0,99})(?:\.\d{1,100})?(?:[eE][+-]\d{1,3})?$/;
const INTEGER = /^(-?\d+)(?:\.0+)?$/;

/**
 * The value of up to 15 digits without a leading zero, which a float holds exactly. Most numbers are like
 * that, and this is faster than `Number`.
 */
function smallCount(text: string): number | undefined {
  if (text.length === 0 || text.length > 15 || (text.length > 1 && text.charCodeAt(0) === 48))
    return undefined;
  let count = 0;
  for (let i = 0; i < text.length; i++) {
    const digit = text.charCodeAt(i) - 48;
    if (digit < 0 || digit > 9) return undefined;
    count = count * 10 + digit;
  }
  return count;
}

/** Reads untyped text as a boolean, or as a number if that is written the same way. `007` and `1.10` stay text. */
export function typedScalar(text: string): Scalar {
  if (text.charCodeAt(0) > 57) {
    if (text === 'true' || text === 'TRUE' || text === 'True') return true;
    return text === 'false' || text === 'FALSE' || text === 'False' ? false : text;
  }
  const count = smallCount(text);
  if (count !== undefined) return count;
  if (!NUMBER.test(text)) return text;
  const number = Number(text);
  if (Math.abs(number) <= Number.MAX_SAFE_INTEGER) return String(number) === text ? number : text;
  return /[.e]/i.test(text) ? text : BigInt(text);
}

/** The value of a number in any spelling; any other text as it is. `12e3` may be a hash, and stays text. */
export function numberByValue(text: string): Scalar {
  return NUMBER.test(text) ? exactNumber(text) : text;
}

/** The value of a numeral: a float if that has the same digits, else a bigint, or text without trailing zeros. */
export function exactNumber(numeral: string): number | bigint | string {
  const number = Number(numeral);
  const isSafe = Math.abs(number) <= Number.MAX_SAFE_INTEGER;
  if (isSafe && String(number) === numeral) return number;
  const integer = INTEGER.exec(numeral)?.[1];
  if (integer !== undefined) return isSafe ? number : BigInt(integer);
  if (significantDigits(numeral) === significantDigits(String(number)))
    return isSafe ? number : BigInt(number);
  return /^-?\d+\.\d+$/.test(numeral) ? withoutTrailingZeros(numeral) : numeral;
}

function significantDigits(numeral: string): string {
  return withoutTrailingZeros((numeral.split(/e/i)[0] ?? '').replace('.', '').replace(/^[-0]+/, ''));
}

function withoutTrailingZeros(digits: string): string {
  let end = digits.length;
  while (digits[end - 1] === '0') end--;
  return digits.slice(0, end);
}
