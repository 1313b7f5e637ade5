/**
 * Rejoins series that were split by a column that turned out to be a state. assemble.ts calls this first.
 *
 * A label, such as `disk`, tells apart series that run side by side. A state, such as `follower` then `leader`,
 * changes within one series. A column that is constant in the first rows of a table may be either, since the file
 * may be sorted by a label. The table reader treats such a column as a label. If the resulting series follow each
 * other in time, the column was a state, and the series are joined here.
 */

import { firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import type { SeriesIdentity } from './identity.ts';
import type { Labels } from './labels.ts';
import { joinPoints, type SortedPoints } from './points.ts';
import { type FinishedTrack, keyOf } from './series-store.ts';

/**
 * A stretch is a run of points with the same state. A value that has more than 2 stretches is a state only if they
 * average at least this number of points: 40 points may form up to 10 stretches.
 */
const MIN_POINTS_PER_STRETCH = 4;
/**
 * Where times are coarser than rows, a state may begin at the time at which the previous state ends. This share of
 * a state's points may do so: 2 of 40.
 */
const MAX_SAME_TIME_SHARE = 0.05;

export function joinLateStates(tracks: readonly FinishedTrack[]): FinishedTrack[] {
  return [...Map.groupBy(tracks, ({ origin }) => origin).values()].flatMap((ofOrigin) => {
    const possibleStates = [...new Set(ofOrigin.flatMap(({ identity }) => identity.possibleStates ?? []))];
    // Several columns may change in the same row.
    const trials =
      possibleStates.length > 1
        ? [possibleStates, ...possibleStates.map((name) => [name])]
        : possibleStates.map((name) => [name]);
    return trials.reduce(joinAcrossLabels, ofOrigin);
  });
}

/**
 * Removes the labels in `names` and joins the tracks, if those labels only cut series into successive parts.
 * Otherwise returns the tracks unchanged.
 */
function joinAcrossLabels(tracks: FinishedTrack[], names: readonly string[]): FinishedTrack[] {
  const groups = [
    ...Map.groupBy(tracks, ({ identity }) => keyOf(withoutPossibleStates(identity, names))).values(),
  ];
  const cut = groups.filter(({ length }) => length > 1);
  if (cut.length === 0 || !cut.every((parts) => followEachOther(parts.map(({ column }) => column))))
    return tracks;
  const changing = names.filter((name) =>
    cut.some((parts) => new Set(parts.map(({ identity }) => identity.labels.get(name))).size > 1),
  );
  return groups.flatMap((parts): FinishedTrack | [] => {
    const [first] = parts;
    if (first === undefined) return [];
    const identity = withoutPossibleStates(first.identity, changing);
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

function withoutPossibleStates(identity: SeriesIdentity, names: readonly string[]): SeriesIdentity {
  const { labels, shown, possibleStates = [] } = identity;
  const rest = (all: Labels): Labels =>
    new Map([...all].filter(([name]) => !(names.includes(name) && possibleStates.includes(name))));
  return { ...identity, labels: rest(labels), shown: rest(shown) };
}

/**
 * Whether the series follow each other in time. Series that run side by side share times, or alternate every few
 * points.
 */
function followEachOther(columns: readonly SortedPoints[]): boolean {
  const { times, values: owners } = joinPoints(
    columns.map(({ times }, i) => ({
      times,
      values: new Float64Array(times.length).fill(i),
      thinned: undefined,
    })),
  );
  const counts = columns.map(({ times }) => ({ points: times.length, stretches: 0, sameTimes: 0 }));
  for (const [i, owner] of owners.entries()) {
    const count = counts[owner];
    if (count === undefined || owner === owners[i - 1]) continue;
    count.stretches++;
    if (times[i] === times[i - 1]) count.sameTimes++;
  }
  return counts.every(
    ({ points, stretches, sameTimes }) =>
      stretches <= Math.max(2, points / MIN_POINTS_PER_STRETCH) && sameTimes <= MAX_SAME_TIME_SHARE * points,
  );
}
