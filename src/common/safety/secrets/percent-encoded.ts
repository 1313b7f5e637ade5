// A URL that is the parameter of another is percent-encoded, which hides the punctuation that marks its secrets.
import type { TextRange } from '../../text-range.ts';

/** A printable ASCII character, encoded up to three times. */
const ESCAPE = /%(?:25){0,2}([2-6][\da-f]|7[\da-e])/gi;
/** `=`, `:` and `/`, one of which precedes any secret in a URL. */
const ENCODED_SEPARATOR = /%(?:25){0,2}(?:3[ad]|2f)/i;

/** The ranges that `find` returns for the decoded text, as ranges of the text itself. */
export function findPercentEncoded(text: string, find: (decoded: string) => TextRange[]): TextRange[] {
  if (!ENCODED_SEPARATOR.test(text)) return [];
  /** For each decoded character, and for the end, its index in the text. */
  const origins: number[] = [];
  let at = 0;
  const decoded = text.replace(ESCAPE, (written: string, hex: string, index: number) => {
    while (at <= index) origins.push(at++);
    at = index + written.length;
    return String.fromCharCode(Number.parseInt(hex, 16));
  });
  while (at <= text.length) origins.push(at++);
  return find(decoded).map(({ start, end }) => ({
    start: origins[start] ?? text.length,
    end: origins[end] ?? text.length,
  }));
}
