/** Compares the words of kinds with each other and with a symptom. */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import { memoizeWeakly } from '#common/collections';
import { increment, sumBy } from '#common/counting';
import { stemsIn } from '#common/stems';
import type { KindLog } from '../run/run.ts';

export const stemsOf: (log: KindLog) => ReadonlySet<string> = memoizeWeakly((log: KindLog) =>
  stemsIn(textOf(log)),
);

/** The cosine of two kinds' sets of stems: 1 if they have the same words. */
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

/** The stems of a symptom's words, without those that any sentence has. */
export function askedIn(symptom: string): string[] {
  const { fillers, negators } = loadCatalog().words;
  const ignored = stemsIn([...fillers, ...negators].join(' '));
  return [...stemsIn(symptom)].filter((stem) => !ignored.has(stem));
}

/** Whether a symptom has a word of a name. */
export function isNamedIn(symptom: string, name: string): boolean {
  const stems = stemsIn(name);
  return askedIn(symptom).some((stem) => stems.has(stem));
}

/** How well a kind fits a symptom, from 0 to 1. A shared word counts less the more kinds have it. */
export function symptomFit(symptom: string, kinds: readonly KindLog[]): (log: KindLog) => number {
  const asked = askedIn(symptom);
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
