import type { Category } from '#catalog/patterns/categories';
import type { PatternEntry } from '#catalog/patterns/pattern-schema';
import { MAX_SIGN_LINE_CHARS, signLine } from '#catalog/patterns/sign-line';
import { quoteLine } from '#common/safety/quote-line';

/** A line for each pattern, or for each of one category, from which the reader can choose by meaning. */
export function listSigns(
  patterns: Iterable<Pick<PatternEntry, 'id' | 'sign' | 'category'>>,
  category: Category | undefined,
): string[] {
  return [...patterns]
    .filter((pattern) => (category ?? pattern.category) === pattern.category)
    .map(signLine)
    .map((line) => (line.length > MAX_SIGN_LINE_CHARS ? quoteLine(line, MAX_SIGN_LINE_CHARS) : line));
}
