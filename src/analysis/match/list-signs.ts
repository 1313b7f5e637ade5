/**
 * Lists the failure patterns for an answer without a clear match. Each line has a pattern's id and its sign,
 * which is the symptom that best tells it from the others.
 */

import type { Catalog } from '#catalog/patterns/catalog';
import type { Category } from '#catalog/patterns/categories';
import type { PatternEntry } from '#catalog/patterns/pattern-schema';
import { MAX_SIGN_LINE_CHARS, signLine } from '#catalog/patterns/sign-line';
import type { ProjectPattern } from '#catalog/project/project-pattern';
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

/** The lines of a project's patterns, and then those of the catalog. */
export function signsOf(
  catalog: Catalog,
  project: readonly ProjectPattern[],
  category: Category | undefined,
): string[] {
  const own = project.map((pattern) => ({ ...pattern, sign: pattern.title }));
  return listSigns([...own, ...catalog.patterns.values()], category);
}
