// Finds and repairs the strings in JSON that is in memory as text.

/** The offset after the string that opens at `start`, or the end of the text. */
export function endOfString(text: string, start: number): number {
  for (let at = text.indexOf('"', start + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let before = at - 1;
    // A quote ends the string only after an even number of backslashes (code 92).
    while (before > start && text.charCodeAt(before) === 92) before--;
    if ((at - before) % 2 === 1) return at + 1;
  }
  return text.length;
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

const HAS_LONG_ID = /(?:id|trace|span)"\s{0,8}:\s{0,8}-?\d{16}/i;
const LONG_ID = /(?<=(?:id|trace|span)"\s{0,8}:\s{0,8})-?\d{16,40}(?![\w.])/gi;

/**
 * Turns ids that are integers beyond 2^53, which has 16 digits, into strings. Parsing would round them, and
 * different ids would become equal.
 */
export function quoteLongIds(text: string): string {
  if (!HAS_LONG_ID.test(text)) return text;
  return replaceOutsideStrings(text, LONG_ID, (id) => (Number.isSafeInteger(Number(id)) ? id : `"${id}"`));
}

const ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})?/g;

/** Repairs strings that were written without escaping: a control character becomes a space, a stray backslash stays. */
export function repairStrings(text: string): string {
  return text.replace(/[^ -\uffff]/g, ' ').replace(ESCAPE, (found) => (found === '\\' ? '\\\\' : found));
}
