/** Finds the owners in a header whose columns are named `owner-metric` or `owner_metric`. */

import { maxBy, tally } from '#common/collections';
import { sumBy } from '#common/counting';
import { isPod } from '../../../system/names.ts';
import { roleOf } from '../../metric-names.ts';

const MAX_NAME_CHARS = 200;
/** Words that qualify a quantity, as in `max_latency` or `read_errors`. */
const QUALIFIER =
  /^(?:min|max|avg|mean|median|sum|total|p\d{1,4}|read|write|in|out|rx|tx|user|system|used|cached|buffers|limit|count)$/i;

/**
 * The owner at the start of each name that has one. An owner has several endings that recur under other owners. Of
 * the possible starts of a name, the one whose endings recur most often wins.
 */
export function findOwnerPrefixes(names: readonly string[]): Map<string, string> {
  const splits = names.flatMap((name) =>
    name.length > MAX_NAME_CHARS || /[:{]/.test(name)
      ? []
      : Array.from(name.matchAll(/(?<=.)[-_](?=[a-z])/gi), ({ index }) => ({
          name,
          owner: name.slice(0, index),
          ending: name.slice(index + 1),
        })),
  );
  const uses = tally(splits.map(({ ending }) => ending));
  const scores = new Map<string, number>();
  for (const [owner, ownerSplits] of Map.groupBy(splits, ({ owner }) => owner)) {
    const counts = ownerSplits.map(({ ending }) => uses.get(ending) ?? 0).filter((count) => count > 1);
    const most = maxBy(counts, (count) => count) ?? 0;
    // Rare endings are those of a longer owner: `other-service-cpu` under `order`.
    const score = sumBy(counts, (count) => (count * 2 > most ? count : 0));
    // On a tie, a shared word belongs to the owner (`cart-service`), unless it is a quantity (`cart-cpu`).
    const length = isQuantityName(owner.split(/[-_]/).at(-1) ?? '') ? -owner.length : owner.length;
    if (counts.length > 1) scores.set(owner, score + length / (2 * MAX_NAME_CHARS));
  }
  const possible = splits.filter(({ owner }) => scores.has(owner));
  const chosen = [...Map.groupBy(possible, ({ name }) => name).values()].flatMap(
    (same) => maxBy(same, ({ owner }) => scores.get(owner) ?? 0) ?? [],
  );
  const owners = [...new Set(chosen.map(({ owner }) => owner))];
  const named = owners.filter((owner) => !isQuantityName(owner) && !QUALIFIER.test(owner));
  // `cpu_max` and `disk_used` have the same structure, but there the quantity comes first.
  const isOwned =
    chosen.length * 2 > names.length &&
    named.length > Math.max(1, owners.length / 2) &&
    chosen.some(({ ending }) => isQuantityName(ending));
  return new Map(isOwned ? chosen.map(({ name, owner }) => [name, owner]) : []);
}

/** Whether a file is named after a measure of requests, or after any quantity above pods, so that its columns say whose it is. */
export function areOwnersOf(title: string, names: readonly string[]): boolean {
  if (isQuantityName(title) && names.every(isPod)) return true;
  return ['success', 'errors', 'latency'].includes(roleOf(title)) && mayBeOwners(names);
}

/** Whether a column says only which part or statistic of a quantity it has: `p99`, `used`. */
export const isQualifier = (name: string): boolean => QUALIFIER.test(name);

/** Whether none of some columns is named like a quantity, or like a part or a statistic of one. */
export function mayBeOwners(names: readonly string[]): boolean {
  return names.every(
    (name) => isPod(name) || (/^[a-z][^:{]*$/i.test(name) && !isQuantityName(name) && !QUALIFIER.test(name)),
  );
}

export function isQuantityName(name: string): boolean {
  return roleOf(name) !== 'other';
}
