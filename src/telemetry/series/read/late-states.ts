/**
 * Text that is constant in the first rows of a table may be a label of a file that is sorted by it, or a state that
 * changes late. Its series are read apart, and joined here if they follow each other.
 */

import { firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import type { SeriesIdentity } from './identity.ts';
import type { Labels } from './labels.ts';
import { joinPoints, type SortedPoints } from './points.ts';
import { type FinishedTrack, keyOf } from './series-store.ts';

/** A state that returns lasts for at least this many points on average. */
const MIN_STRETCH = 4;
/** The share of a state's points that may have the time of another state's, where times are coarser than rows. */
const MAX_CLASHING = 0.05;

export function joinLateStates(tracks: readonly FinishedTrack[]): FinishedTrack[] {
  return [...Map.groupBy(tracks, ({ origin }) => origin).values()].flatMap((ofOrigin) => {
    const traits = [...new Set(ofOrigin.flatMap(({ identity }) => identity.traits ?? []))];
    // Several columns may change in the same row.
    const trials =
      traits.length > 1 ? [traits, ...traits.map((name) => [name])] : traits.map((name) => [name]);
    return trials.reduce(joinOver, ofOrigin);
  });
}

/** The tracks without some labels, if these only cut series into successive parts. Otherwise the same tracks. */
function joinOver(tracks: FinishedTrack[], names: readonly string[]): FinishedTrack[] {
  const groups = [...Map.groupBy(tracks, ({ identity }) => keyOf(withoutTraits(identity, names))).values()];
  const cut = groups.filter(({ length }) => length > 1);
  if (cut.length === 0 || !cut.every((parts) => followEachOther(parts.map(({ column }) => column))))
    return tracks;
  const changing = names.filter((name) =>
    cut.some((parts) => new Set(parts.map(({ identity }) => identity.labels.get(name))).size > 1),
  );
  return groups.flatMap((parts): FinishedTrack | [] => {
    const [first] = parts;
    if (first === undefined) return [];
    const identity = withoutTraits(first.identity, changing);
    return {
      ...first,
      identity,
      key: keyOf(identity),
      column: joinPoints(parts.map(({ column }) => column)),
      present: sumBy(parts, ({ present }) => present),
      parts: firstOfEach(
        parts.flatMap((part) => part.parts).sort((a, b) => a.start - b.start),
        ({ file }) => file,
      ),
    };
  });
}

function withoutTraits(identity: SeriesIdentity, names: readonly string[]): SeriesIdentity {
  const { labels, shown, traits = [] } = identity;
  const rest = (all: Labels): Labels =>
    new Map([...all].filter(([name]) => !(names.includes(name) && traits.includes(name))));
  return { ...identity, labels: rest(labels), shown: rest(shown) };
}

/** Series that run side by side share times, or take turns at every few points. */
function followEachOther(columns: readonly SortedPoints[]): boolean {
  const { times, values: owners } = joinPoints(
    columns.map(({ times }, i) => ({
      times,
      values: new Float64Array(times.length).fill(i),
      thinned: undefined,
    })),
  );
  const counts = columns.map(({ times }) => ({ points: times.length, stretches: 0, clashes: 0 }));
  for (const [i, owner] of owners.entries()) {
    const count = counts[owner];
    if (count === undefined || owner === owners[i - 1]) continue;
    count.stretches++;
    if (times[i] === times[i - 1]) count.clashes++;
  }
  return counts.every(
    ({ points, stretches, clashes }) =>
      stretches <= Math.max(2, points / MIN_STRETCH) && clashes <= MAX_CLASHING * points,
  );
}
