/**
 * Detects from the first and last bytes of a file whether it holds only JSON, and whether as one document or
 * a sequence of values.
 */
import type { FormatContext } from '../format.ts';
import { END_BYTES } from './file-ends.ts';

const OPENS_JSON = /^(?:\{\s{0,64}["}]|\[\s{0,64}[{[]|\[ ?\]\s{0,64}$)/;
/** A line that is neither indented nor starts with a bracket or a key. */
const TEXT_LINE = /\n(?:[^\s"[\]{}]|\[[^\s[{])/;
/** A line that opens another value at the top. */
const NEXT_VALUE = /\n[[{]/;

/** Whether a file is all JSON, and one object or several, by the text at its ends. */
export function detectJsonLayout(head: string, tail: string): FormatContext['json'] {
  const ends = [head.trimStart(), tail.trimEnd()] as const;
  if (!OPENS_JSON.test(ends[0]) || ends.some((text) => TEXT_LINE.test(text))) return undefined;
  // A long line that fills the head may be the first of many.
  const isCut = head.length >= END_BYTES && !head.includes('\n');
  return isCut || ends[0].startsWith('[') || ends.some((text) => NEXT_VALUE.test(text))
    ? 'sequence'
    : 'document';
}
