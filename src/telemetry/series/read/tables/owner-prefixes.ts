/**
 * Finds owners in the column names of a wide table. An owner is the node or service that was measured. With the
 * columns `cart-cpu`, `cart-latency`, `web-cpu` and `web-latency`, the owners are `cart` and `web`, and the endings
 * are `cpu` and `latency`. series-names.ts and panels.ts use these functions to name series.
 */

import { maxBy, tally } from '#common/collections';
import { sumBy } from '#common/counting';
import { isPod } from '../../../system/names.ts';
import { roleOf } from '../../metric-names.ts';

const MAX_NAME_CHARS = 200;
/** Words that qualify a quantity, as in `max_latency` or `read_errors`. */
const QUALIFIER =
  /^(?:min|max|avg|mean|median|sum|total|p\d{1,4}|read|write|in|out|rx|tx|user|system|used|cached|buffers|limit|count)$/i;

/**
 * Maps each column name to the owner at its start. An owner has at least two endings that also occur under other
 * owners. If a name can be split in several places, the owner whose endings recur most often wins. The result is
 * empty unless more than half of the names have an owner.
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
    // An ending that is at most half as common as the owner's commonest ending belongs to a longer owner, and does
    // not count: `order-other-service-cpu` is not of `order`.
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

/**
 * Whether the columns `names` are owners of the quantity that the file's `title` names. That holds for
 * `latency.csv` with the columns `cart` and `web`, and for any quantity if all columns are pods.
 */
export function areOwnersOf(title: string, names: readonly string[]): boolean {
  if (isQuantityName(title) && names.every(isPod)) return true;
  return ['success', 'errors', 'latency'].includes(roleOf(title)) && mayBeOwners(names);
}

/** Whether a column name gives only a part or a statistic of a quantity: `p99`, `used`. */
export const isQualifier = (name: string): boolean => QUALIFIER.test(name);

/** Whether all the column names could be owners: no name is a quantity (`cpu`) or a qualifier (`p99`). */
export function mayBeOwners(names: readonly string[]): boolean {
  return names.every(
    (name) => isPod(name) || (/^[a-z][^:{]*$/i.test(name) && !isQuantityName(name) && !QUALIFIER.test(name)),
  );
}

export function isQuantityName(name: string): boolean {
  return roleOf(name) !== 'other';
}
