// Scans and repairs JSON that is already in memory as text.

/** The offset after the string that opens at `start`, or the end of the text. */
export function endOfString(text: string, start: number): number {
  for (let at = start + 1; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === 34) return at + 1;
    if (code === 92) at++;
  }
  return text.length;
}

/** The offset of the comma or bracket after a member's value; undefined if it is not before `limit`. */
export function endOfValue(text: string, start: number, limit: number): number | undefined {
  let depth = 0;
  for (let at = start; at < limit && at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === 34) at = endOfString(text, at) - 1;
    else if (code === 123 || code === 91) depth++;
    else if (code === 125 || code === 93 ? depth-- === 0 : code === 44 && depth === 0) return at;
  }
  return undefined;
}

/** @param pattern global, and without groups */
export function replaceOutsideStrings(
  text: string,
  pattern: RegExp,
  replace: (match: string) => string,
): string {
  let stringEnd = 0;
  let nextQuote = text.indexOf('"');
  return text.replace(pattern, (match: string, at: number) => {
    while (nextQuote >= 0 && nextQuote < at) {
      stringEnd = endOfString(text, nextQuote);
      nextQuote = text.indexOf('"', stringEnd);
    }
    return at < stringEnd ? match : replace(match);
  });
}

const NOT_FINITE = /(?<![\w"-])(?:NaN|-?Infinity)(?![\w"])/g;

/** Turns `NaN` and `Infinity` into strings. Python writes them, although JSON has no such numbers. */
export function quoteNonFinite(text: string): string {
  return replaceOutsideStrings(text, NOT_FINITE, (word) => `"${word}"`);
}

const ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})?/g;

/** Repairs strings that were written without escaping: a control character becomes a space, a stray backslash stays. */
export function repairStrings(text: string): string {
  return text.replace(/[^ -\uffff]/g, ' ').replace(ESCAPE, (found) => (found === '\\' ? '\\\\' : found));
}
