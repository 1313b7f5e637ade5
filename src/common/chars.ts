// Character codes, and the small scans that all parsers share.

export const TAB = 9;
export const NEWLINE = 10;
export const CARRIAGE_RETURN = 13;
export const SPACE = 32;
export const QUOTE = 34;
export const HASH = 35;
const OPEN_PAREN = 40;
export const CLOSE_PAREN = 41;
export const COMMA = 44;
export const MINUS = 45;
export const DOT = 46;
export const COLON = 58;
export const LETTER_T = 84;
export const OPEN_BRACKET = 91;
export const BACKSLASH = 92;
export const CLOSE_BRACKET = 93;
export const OPEN_BRACE = 123;
export const CLOSE_BRACE = 125;

export const isDigit = (c: number): boolean => c >= 48 && c <= 57;
export const isUpper = (c: number): boolean => c >= 65 && c <= 90;
const isLower = (c: number): boolean => c >= 97 && c <= 122;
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

/** The position of the bracket that closes the one at `pos`, or -1 if it is not within `limit` characters. */
export function closingBracket(text: string, pos: number, limit = 300): number {
  const open = codeAt(text, pos);
  // In ASCII, `]`, `}` and `>` come two codes after their opening brackets.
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

/**
 * The character code at `pos`, or -1 outside the text. `charCodeAt` returns NaN there, which makes V8 deoptimize the
 * caller permanently.
 */
export function codeAt(text: string, pos: number): number {
  return pos >= 0 && pos < text.length ? text.charCodeAt(pos) : -1;
}
