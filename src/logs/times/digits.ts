import { codeAt } from './code-at.ts';

export const isDigit = (c: number): boolean => c >= 48 && c <= 57;
export const isUpper = (c: number): boolean => c >= 65 && c <= 90;
export const isLetter = (c: number): boolean => (c >= 65 && c <= 90) || (c >= 97 && c <= 122);

/** The value of the two digits at `pos`, or -1. */
export function twoDigits(text: string, pos: number): number {
  if (pos + 1 >= text.length) return -1;
  const a = text.charCodeAt(pos) - 48;
  const b = text.charCodeAt(pos + 1) - 48;
  return a >= 0 && a <= 9 && b >= 0 && b <= 9 ? a * 10 + b : -1;
}

/** The value of exactly four digits at `pos`, or -1. */
export function fourDigits(text: string, pos: number): number {
  const high = twoDigits(text, pos);
  const low = twoDigits(text, pos + 2);
  if (high < 0 || low < 0 || isDigit(codeAt(text, pos + 4))) return -1;
  return high * 100 + low;
}

/** The value of exactly one or two digits at `pos`, or -1. `shortNumberEnd` returns the position after them. */
export function shortNumber(text: string, pos: number): number {
  const a = codeAt(text, pos) - 48;
  if (!(a >= 0 && a <= 9)) return -1;
  const b = codeAt(text, pos + 1) - 48;
  if (!(b >= 0 && b <= 9)) return a;
  return isDigit(codeAt(text, pos + 2)) ? -1 : a * 10 + b;
}

export function shortNumberEnd(text: string, pos: number): number {
  return isDigit(codeAt(text, pos + 1)) ? pos + 2 : pos + 1;
}
