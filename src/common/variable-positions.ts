/**
 * Decides which words are variable in log lines or span names, so that `login of alice` and `login of bob` can be
 * grouped. A *wording* is one distinct list of words, and a *position* is an index in it. The *rest* of a wording
 * is what remains without the word at one position.
 */

import { maxBy } from './collections.ts';

/** A single position is variable if, on average, at least this many wordings differ only at that position. */
const WORDINGS_PER_REST = 8;
/** If there are this many wordings and no single position explains them, several positions are taken as variable. */
export const MANY_WORDINGS = 256;
/**
 * A variable position has at least this many different words, which is more than there are months, log levels or
 * HTTP methods.
 */
const MIN_WORDS = 16;
/**
 * A word stands out if it is in `share` of the records or has `timesMean` times the mean count. It must also be in
 * at least `records` records.
 */
const COMMON = { share: 0.1, timesMean: 10, records: 10 };

/**
 * The variable positions of some wordings, in ascending order. Empty if there are too few wordings to tell.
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
  // Besides the most varied position, take each position with at least half as many different words as there are
  // wordings.
  return [...sizes.keys()].filter(
    (position) => position === most || 2 * (sizes[position] ?? 0) >= wordings.length,
  );
}

/**
 * Whether a variable word is frequent enough to name: `count` of `total` records have it, and these records have
 * `words` different words at its position.
 */
export function standsOut(count: number, total: number, words: number): boolean {
  return (
    count >= Math.max(COMMON.records, Math.min(COMMON.share * total, (COMMON.timesMean * total) / words))
  );
}
