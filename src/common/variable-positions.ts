/** The rule by which words count as variable, in log lines and in the names of spans. */

import { maxBy } from './collections.ts';

/** One position is variable if the wordings that differ only there are this many, on average. */
const WORDINGS_PER_REST = 8;
/** This many wordings without such a position have several variable words. */
export const MANY_WORDINGS = 256;
/** More than there are months, levels or methods. */
const MIN_WORDS = 16;
/** One of many words stands out if it has this share of the records or this many times the mean, and at least so many. */
const COMMON = { share: 0.1, timesMean: 10, records: 10 };

/**
 * The positions whose words make most of some wordings, in ascending order. Empty if there are too few to tell.
 * @param wordings distinct lists of words or of their hashes, all of one length
 */
export function variablePositions(wordings: readonly (readonly (string | number)[])[]): number[] {
  const sizes = (wordings[0] ?? []).map(
    (_, position) => new Set(wordings.map((words) => words[position])).size,
  );
  const most = maxBy([...sizes.keys()], (position) => sizes[position] ?? 0) ?? 0;
  if ((sizes[most] ?? 0) < MIN_WORDS) return [];
  const rests = new Set(wordings.map((words) => words.with(most, 0).join())).size;
  if (rests * WORDINGS_PER_REST <= wordings.length) return [most];
  if (wordings.length < MANY_WORDINGS) return [];
  return [...sizes.keys()].filter(
    (position) => position === most || 2 * (sizes[position] ?? 0) >= wordings.length,
  );
}

/** Whether a variable word is worth naming, if `count` of `total` records have it, and those have so many `words` in all. */
export function standsOut(count: number, total: number, words: number): boolean {
  return (
    count >= Math.max(COMMON.records, Math.min(COMMON.share * total, (COMMON.timesMean * total) / words))
  );
}
