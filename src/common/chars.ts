// Character codes, and the small scans that all parsers share.

export const TAB = 9;
export const NEWLINE = 10;
export const CARRIAGE_RETURN = 13;
export const SPACE = 32;
export const EXCLAMATION = 33;
export const QUOTE = 34;
export const HASH = 35;
export const DOLLAR = 36;
export const APOSTROPHE = 39;
export const OPEN_PAREN = 40;
export const CLOSE_PAREN = 41;
export const ASTERISK = 42;
export const COMMA = 44;
export const MINUS = 45;
export const DOT = 46;
export const SLASH = 47;
export const COLON = 58;
export const LESS = 60;
export const EQUALS = 61;
export const UNDERSCORE = 95;
export const GREATER = 62;
export const AT = 64;
export const LETTER_T = 84;
export const OPEN_BRACKET = 91;
export const BACKSLASH = 92;
export const CLOSE_BRACKET = 93;
export const OPEN_BRACE = 123;
export const PIPE = 124;
export const CLOSE_BRACE = 125;

export const isDigit = (c: number): boolean => c >= 48 && c <= 57;
export const isUpper = (c: number): boolean => c >= 65 && c <= 90;
export const isLower = (c: number): boolean => c >= 97 && c <= 122;
export const isLetter = (c: number): boolean => isUpper(c) || isLower(c);
export const isSpace = (c: number): boolean => c === 32 || c === 9;
export const isLetterOrDigit = (c: number): boolean => isLetter(c) || isDigit(c);

// The scans below run on every line. V8 is fastest with in-bounds `charCodeAt` and literal codes.

/** The position of the first character from `pos` on that is not a space or a tab. */
export function skipSpaces(text: string, pos: number): number {
  const end = text.length;
  for (let at = pos; at < end; at++) {
    const c = text.charCodeAt(at);
    if (c !== 32 && c !== 9) return at;
  }
  return Math.max(end, pos);
}

/** The position after the digits at `pos`. */
export function digitsEnd(text: string, pos: number): number {
  const end = text.length;
  for (let at = pos; at < end; at++) {
    const c = text.charCodeAt(at);
    if (c < 48 || c > 57) return at;
  }
  return Math.max(end, pos);
}

/** The value of the digits in `[start, end)`. */
export function numberBetween(text: string, start: number, end: number): number {
  let value = 0;
  for (let at = start; at < end; at++) value = value * 10 + codeAt(text, at) - 48;
  return value;
}

/** The position of the next space or tab, or the end of the text. */
export function tokenEnd(text: string, pos: number): number {
  const end = text.length;
  for (let at = pos; at < end; at++) {
    const c = text.charCodeAt(at);
    if (c === 32 || c === 9) return at;
  }
  return end;
}

/** The position of the bracket that closes the one at `pos`, or -1 if it is not within `limit` characters. */
export function closingBracket(text: string, pos: number, limit = 300): number {
  const open = codeAt(text, pos);
  const close = open === OPEN_PAREN ? CLOSE_PAREN : open + 2;
  const end = Math.min(text.length, pos + limit);
  let depth = 0;
  for (let at = pos; at < end; at++) {
    const c = text.charCodeAt(at);
    if (c === open) depth++;
    else if (c === close && --depth === 0) return at;
  }
  return -1;
}

/** Trims only if needed, which is faster than `String.trimEnd` for most lines. */
export function trimEnd(text: string): string {
  const last = codeAt(text, text.length - 1);
  return last <= SPACE ? text.trimEnd() : text;
}

/** The first text in double quotes, or the line if it has none. */
export function firstQuoted(text: string): string {
  const open = text.indexOf('"');
  const close = open < 0 ? -1 : text.indexOf('"', open + 1);
  return close < 0 ? text : text.slice(open + 1, close);
}

/**
 * The character code at `pos`, or -1 outside the text. `charCodeAt` returns NaN there, which makes V8 deoptimize the
 * caller permanently.
 */
export function codeAt(text: string, pos: number): number {
  return pos >= 0 && pos < text.length ? text.charCodeAt(pos) : -1;
}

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
