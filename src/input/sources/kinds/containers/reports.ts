/** What Kubernetes and Docker report alike: events, objects, labels, and what is not well. */

import { groupBy, tally } from '../../../../common/collections.ts';
import { listAndCount } from '../../../../common/shorten.ts';
import type { Entry } from '../../../captures/entry.ts';
import type { Listing } from '../../source.ts';

const TROUBLED_SHOWN = 6;

/** Events as `kubectl get events --output=json` prints them, which the analysis reads as reports about nodes. */
export function eventEntries(items: readonly object[]): Entry[] {
  const text = JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, undefined, 2);
  return items.length === 0 ? [] : [{ file: ['events.json'], text, records: 0 }];
}

/** A JSON document in the capture's folder of objects. It holds no log records. */
export function objectsEntry(path: readonly string[], document: object): Entry {
  return { file: ['objects', ...path], text: JSON.stringify(document, undefined, 2), records: 0 };
}

export function listingOf(name: string, values: readonly string[]): Listing {
  return { name, values: [...tally(values)].map(([value, count]) => ({ value, count })) };
}

/** The labels that most objects have come first. */
export function labelListings(pairs: readonly [name: string, value: string][]): Listing[] {
  return [...groupBy(pairs, ([name]) => name)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([name, own]) =>
      listingOf(
        name,
        own.map(([, value]) => value),
      ),
    );
}

/** One warning that names the objects that have problems, or none. */
export function troubleWarnings(
  objects: readonly { name: string; problems: (string | false)[] }[],
): string[] {
  const troubled = objects.filter(({ problems }) => problems.some(Boolean));
  const list = listAndCount(
    troubled,
    TROUBLED_SHOWN,
    ({ name, problems }) => `${name} (${problems.filter(Boolean).join(', ')})`,
  );
  return troubled.length === 0 ? [] : [`Restarted or not well now: ${list}.`];
}
