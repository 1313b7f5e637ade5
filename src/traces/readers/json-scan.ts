export const QUOTE = 34;
export const BACKSLASH = 92;
export const OPEN_BRACE = 123;
export const CLOSE_BRACE = 125;
export const OPEN_BRACKET = 91;
export const CLOSE_BRACKET = 93;
export const NEWLINE = 10;
export const COLON = 58;
export const COMMA = 44;

/** The index of the quote that ends a string, or of a line feed inside it; -1 when the bytes end before. */
export function endOfString(bytes: Buffer, from: number): number {
  for (let at = from; at < bytes.length; at++) {
    const byte = bytes[at];
    if (byte === BACKSLASH) at++;
    else if (byte === QUOTE || byte === NEWLINE) return at;
  }
  return -1;
}

/** The nearest byte before `end` that is not white space. */
export function lastTokenBefore(bytes: Buffer, end: number): number | undefined {
  let at = end - 1;
  while (at >= 0 && (bytes[at] ?? 0) <= 32) at--;
  return bytes[at];
}

/** Whether JSON allows a value after this token. */
export function precedesValue(token: number): boolean {
  return token === COLON || token === COMMA || token === OPEN_BRACKET;
}

/** The value of a JSON text; undefined where it is none. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * The index of the next quote, backslash or line feed; the length where there is none. Most of a document is inside
 * strings: this loop is where the time goes.
 */
export function skipPlain(bytes: Buffer, from: number): number {
  let at = from;
  for (; at < bytes.length; at++) {
    const byte = bytes[at];
    if (byte === QUOTE || byte === BACKSLASH || byte === NEWLINE) return at;
  }
  return at;
}
