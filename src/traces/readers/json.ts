export type JsonObject = Record<string, unknown>;

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The objects in an array. Empty for any other value. */
export const objectsIn = (value: unknown): JsonObject[] =>
  Array.isArray(value) ? value.filter(isObject) : [];

/** A non-empty string, or a number as a string. */
export function asString(value: unknown): string | undefined {
  if (typeof value === 'string') return value === '' ? undefined : value;
  return typeof value === 'number' && Number.isFinite(value) ? String(value) : undefined;
}

/** A finite number, given as a number or a numeric string. */
export function asNumber(value: unknown): number | undefined {
  const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : value;
  return typeof number === 'number' && Number.isFinite(number) ? number : undefined;
}

export const QUOTE = 34;
export const BACKSLASH = 92;
export const OPEN_BRACE = 123;
export const CLOSE_BRACE = 125;
export const OPEN_BRACKET = 91;
export const CLOSE_BRACKET = 93;
export const NEWLINE = 10;
export const COLON = 58;
export const COMMA = 44;

/** The index of the closing quote or of a line feed inside the string. -1 if the bytes end first. */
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

/** Returns undefined for invalid JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * The index of the next quote, backslash or line feed, or else the length. This is the hot loop, because most of a
 * document is inside strings.
 */
export function skipPlain(bytes: Buffer, from: number): number {
  let at = from;
  for (; at < bytes.length; at++) {
    const byte = bytes[at];
    if (byte === QUOTE || byte === BACKSLASH || byte === NEWLINE) return at;
  }
  return at;
}
