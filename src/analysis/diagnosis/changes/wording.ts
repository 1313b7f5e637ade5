/**
 * Compares the words of kinds of log line with each other, and with the symptom (the user's description of
 * what went wrong). Words are reduced to stems, so that inflected forms match. `folds.ts` and `relevance.ts`
 * use the likeness of two kinds, and the fit to the symptom raises the rank of lines and episodes.
 */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import { memoizeWeakly } from '#common/collections';
import { increment, sumBy } from '#common/counting';
import { stemsIn } from '#common/stems';
import type { KindLog } from '../run/run.ts';

export const stemsOf: (log: KindLog) => ReadonlySet<string> = memoizeWeakly((log: KindLog) =>
  stemsIn(textOf(log)),
);

/**
 * The cosine similarity of two kinds' sets of stems: 1 for the same words, and 0.5 if they share 2 of 4 each.
 */
export function likeness(a: KindLog, b: KindLog): number {
  const [ours, theirs] = [stemsOf(a), stemsOf(b)];
  let shared = 0;
  for (const stem of ours) if (theirs.has(stem)) shared++;
  return shared / (Math.sqrt(ours.size * theirs.size) || 1);
}

/** The words of a kind whose stems another kind lacks. */
export function wordsBeyond(log: KindLog, other: KindLog): string[] {
  const known = stemsOf(other);
  return textOf(log)
    .split(/\W+/)
    .filter((word) => [...stemsIn(word)].some((stem) => !known.has(stem)));
}

function textOf({ kind }: KindLog): string {
  return [kind.template, kind.exception, kind.cause].join(' ');
}

/** The stems of a symptom's words, without filler words and negations. */
export function symptomStems(symptom: string): string[] {
  const { fillers, negators } = loadCatalog().words;
  const ignored = stemsIn([...fillers, ...negators].join(' '));
  return [...stemsIn(symptom)].filter((stem) => !ignored.has(stem));
}

/** Whether a symptom contains any word of a name, such as `checkout` of the route `POST /checkout`. */
export function isNamedIn(symptom: string, name: string): boolean {
  const stems = stemsIn(name);
  return symptomStems(symptom).some((stem) => stems.has(stem));
}

/**
 * Returns a function that says how well a kind fits a symptom, from 0 to 1. A shared word counts less the
 * more kinds have it: among 99 kinds, a word of one kind adds 0.5, and a word of 10 kinds adds 0.25.
 */
export function symptomFit(symptom: string, kinds: readonly KindLog[]): (log: KindLog) => number {
  const asked = symptomStems(symptom);
  if (asked.length === 0) return () => 0;
  const uses = new Map<string, number>();
  for (const log of kinds) for (const stem of asked) if (stemsOf(log).has(stem)) increment(uses, stem);
  const rarity = (count: number): number => 1 - Math.log(count) / Math.log(kinds.length + 1);
  return (log) =>
    Math.min(
      1,
      sumBy(uses, ([stem, count]) => (stemsOf(log).has(stem) ? rarity(count) / 2 : 0)),
    );
}
