/**
 * Lists the labels and scopes (namespaces, tables and the like) that a source holds. The lists serve the answer to
 * `describe`, and suggest similar names after a fetch that found nothing.
 */

import { distinct } from '#common/collections';
import { iso } from '#common/iso';
import { editDistance } from '#common/nearest-name';
import { listAndCount, truncateText } from '#common/shorten';
import type { ListingRow } from './answer-schema.ts';
import type { SourceConnection } from './connection.ts';
import type { LabelListing, SourceDescription, SourceQuery } from './source.ts';

const MAX_VALUE_CHARS = 100;
/** The most suggestions for one unknown word. */
const NEAREST = 3;
/** The most labels, values of a label, and scopes that the advice lists. */
const HINT = { labels: 6, values: 4, scopes: 8 };
const WORD = /[\p{L}\p{N}][\p{L}\p{N}_./:-]{1,100}/gu;
/** Names after this many are compared only by containment, since an edit distance is slow. */
const MAX_COMPARED = 2_000;

/** Asks a source, and orders each listing by count. */
export async function describeSource(
  { source }: SourceConnection,
  request: SourceQuery,
): Promise<SourceDescription> {
  const description = await source.describe(request);
  const ordered = (listing: LabelListing): LabelListing => ({
    ...listing,
    values: listing.values.toSorted((a, b) => (b.count ?? 0) - (a.count ?? 0)),
  });
  const { labels, scopes } = description;
  return { ...description, labels: labels.map(ordered), ...(scopes && { scopes: ordered(scopes) }) };
}

export function listingRow({ name, values, total = values.length }: LabelListing, limit: number): ListingRow {
  const shown = values
    .slice(0, limit)
    .map(
      ({ value, count }) =>
        `${truncateText(value, MAX_VALUE_CHARS)}${count === undefined ? '' : ` (${count})`}`,
    );
  return {
    name: truncateText(name, MAX_VALUE_CHARS),
    values: shown,
    ...(total > shown.length && { more: total - shown.length }),
  };
}

/** Sentences on what the source has instead of what a request named. Empty if the source cannot tell. */
export async function suggestNames(connection: SourceConnection, request: SourceQuery): Promise<string[]> {
  const whole = { ...request, selector: '' };
  const described = await describeSource(connection, whole)
    .catch(() => describeSource(connection, { ...whole, scope: undefined }))
    .catch(() => undefined);
  if (described === undefined) return [];
  const { labels, scopes, newestMs } = described;
  const listings = [...(scopes ? [scopes] : []), ...labels].filter(({ values }) => values.length > 0);
  const near = nearestNames(`${request.selector} ${request.scope ?? ''}`, listings);
  const list = ({ values }: LabelListing, limit: number): string =>
    listAndCount(values, limit, ({ value }) => truncateText(value, MAX_VALUE_CHARS / 2));
  // The labels that the selector names are the ones that its author cares about.
  const isNamed = ({ name }: LabelListing): number => Number(request.selector.includes(name));
  const shown = labels
    .filter(({ values }) => values.length > 0)
    .toSorted((a, b) => isNamed(b) - isNamed(a))
    .slice(0, HINT.labels);
  return [
    near.length > 0 && `Nearest: ${near.join(', ')}.`,
    newestMs !== undefined && newestMs < request.sinceMs && `Its newest record is from ${iso(newestMs)}.`,
    scopes?.values.length && `Each ${scopes.name} is a "scope": ${list(scopes, HINT.scopes)}.`,
    shown.length > 0 &&
      `It has ${shown.map((label) => `${label.name}: ${list(label, HINT.values)}`).join('; ')}.`,
    '"describe" lists what it holds.',
  ].flatMap((sentence) => (sentence ? connection.scrub(sentence) : []));
}

/** The names and values most like those words of a selector that the source does not have. */
function nearestNames(selector: string, listings: readonly LabelListing[]): string[] {
  const known = listings.flatMap(({ name, values }) => [
    { text: name, shown: name },
    ...values.map(({ value }) => ({ text: value, shown: `${name}=${value}` })),
  ]);
  const unknown = distinct(selector.match(WORD) ?? [])
    .filter((word) => !known.some(({ text }) => text === word))
    .slice(0, 2 * NEAREST);
  return distinct(
    unknown.flatMap((word) => {
      const wanted = word.toLowerCase();
      const distanceTo = (text: string, i: number): number => {
        const [short = '', long = ''] = [wanted, text].sort((a, b) => a.length - b.length);
        // Containment counts as less than one edit. Words of one or two letters would be contained in too many names.
        if (short.length > 2 && long.includes(short)) return 1 - short.length / long.length;
        return i < MAX_COMPARED ? editDistance(wanted, text.slice(0, MAX_VALUE_CHARS)) : Infinity;
      };
      // One edit is allowed for every three letters: `chekout` finds `checkout`.
      return known
        .map(({ text, shown }, i) => ({ shown, distance: distanceTo(text.toLowerCase(), i) }))
        .filter(({ distance }) => distance <= Math.max(1, wanted.length / 3))
        .sort((a, b) => a.distance - b.distance)
        .slice(0, NEAREST)
        .map(({ shown }) => truncateText(shown, MAX_VALUE_CHARS));
    }),
  );
}
