/**
 * For a weak match, chooses one check that the user can make to tell a candidate pattern from its rival, the
 * pattern next to it in the ranking.
 */

import type { PatternEntry } from '#catalog/patterns/pattern-schema';
import { maxBy } from '#common/collections';
import type { WordFit } from './word-fit.ts';

/**
 * The one check that tells a candidate from its rival. It is the catalog's, if either lists the other as confusable.
 * Otherwise it is the candidate's expectation whose words are the least like the rival's.
 */
export function distinguishingCheck(
  words: WordFit,
  candidate: PatternEntry,
  rival: PatternEntry | undefined,
): string {
  if (rival === undefined) return `Look for its sign, "${candidate.expects[0]}".`;
  const tell = tellOf(candidate, rival) ?? tellOf(rival, candidate);
  if (tell !== undefined) return `Against ${rival.id}: ${tell}`;
  const expectation = maxBy(candidate.expects, (text) => {
    const fits = words.fit(text);
    return (fits.get(candidate.id) ?? 0) - (fits.get(rival.id) ?? 0);
  });
  return `Against ${rival.id}: look for its sign, "${expectation}".`;
}

function tellOf({ confusable }: PatternEntry, other: PatternEntry): string | undefined {
  return confusable.find(({ pattern }) => pattern === other.id)?.tell;
}
