/** Counts the values of labels, for the answer in which `fetch_telemetry` describes what a source holds. */

import { tally } from '#common/collections';
import type { LabelListing } from './source.ts';

/** Each distinct value with the number of its occurrences. */
export function countedListing(name: string, values: readonly string[]): LabelListing {
  return { name, values: [...tally(values)].map(([value, count]) => ({ value, count })) };
}

/** A counted listing for each name among some pairs, the commonest name first. */
export function labelListings(pairs: readonly [name: string, value: unknown][]): LabelListing[] {
  const valuesOf = (named: typeof pairs): string[] => named.map(([, value]) => `${value}`);
  return [...Map.groupBy(pairs, ([name]) => name)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([name, named]) => countedListing(name, valuesOf(named)));
}
