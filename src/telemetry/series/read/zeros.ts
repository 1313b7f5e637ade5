/**
 * Adds the zeros that exporters leave out, as a last step of assemble.ts. A counter has no point before its first
 * event, and a delta (a count per interval) has no point for an interval without events. Without the zeros, the
 * first errors of a service would not show as a rise.
 *
 * The siblings of a series, which supply the missing times, have the same metric, owner and stream:
 * `requests{code="200"}` is a sibling of `requests{code="500"}`.
 */

import { countBelow } from '#common/binary-search';
import { maxBy } from '#common/collections';
import { concatenate } from '#common/statistics/robust';
import { usualInterval } from '../signal.ts';
import type { SeriesDraft } from './identity.ts';
import { STREAM } from './streams.ts';

/**
 * A counter that appears late is taken to start from zero only if its first value is at most this multiple of the
 * largest step of any sibling. With steps of up to 5, a first value above 50 was counted up before collection
 * began.
 */
const MAX_FIRST_VALUE_IN_STEPS = 10;
/** Bounds the memory that many sparse series take. */
const MAX_ADDED_POINTS = 2_000_000;

/** Gives each counter and delta the zeros that it lacks at the times of its siblings. */
export function withImpliedZeros(drafts: readonly SeriesDraft[]): SeriesDraft[] {
  const counts = drafts.filter(
    ({ kind, clock }) => (kind === 'counter' || kind === 'delta') && clock !== 'rows',
  );
  const filled = new Map<SeriesDraft, SeriesDraft>();
  let room = MAX_ADDED_POINTS;
  for (const family of Map.groupBy(counts, ({ kind, clock, metric, node, group, labels }) =>
    [kind, clock, metric, node, group, labels.get(STREAM)].join('\n'),
  ).values()) {
    // Thinning has dropped points that were not zero.
    if (family.length < 2 || family.some(({ thinned }) => thinned)) continue;
    const siblings = family.map(withoutMissing);
    const longest = maxBy(siblings, ({ times }) => times.length)?.times ?? new Float64Array(0);
    // The points of one export may differ slightly in time.
    const nearMs = (usualInterval(longest) || 0) / 2;
    const exports = distinctTimes(siblings, nearMs);
    const old = siblings.filter(({ times }) => (times[0] ?? 0) <= (exports[0] ?? 0) + nearMs);
    const oldEnd = old.reduce((end, { times }) => Math.max(end, times.at(-1) ?? end), -Infinity);
    const gain = siblings.reduce(
      (most, { values }) =>
        values.reduce((max, value, i) => Math.max(max, value - (values[i - 1] ?? value)), most),
      0,
    );
    for (const [i, sibling] of siblings.entries()) {
      const [first = 0, isDelta] = [sibling.times[0], sibling.kind === 'delta'];
      // A counter that begins after the earliest siblings have ended belongs to a new process, and gets no zeros.
      const isNew =
        oldEnd >= first - nearMs && (sibling.values[0] ?? 0) <= MAX_FIRST_VALUE_IN_STEPS * Math.max(1, gain);
      if (room < exports.length || !(isDelta || isNew)) continue;
      const zeros = exports.filter(
        (time) =>
          (sibling.times[isDelta ? countBelow(sibling.times, time - nearMs) : 0] ?? Infinity) > time + nearMs,
      );
      room -= zeros.length;
      if (zeros.length > 0) filled.set(family[i] ?? sibling, withZerosAt(sibling, zeros));
    }
  }
  return drafts.map((draft) => filled.get(draft) ?? draft);
}

export function withoutMissing(draft: SeriesDraft): SeriesDraft {
  const keep = (column: Float64Array): Float64Array =>
    column.filter((_, i) => !Number.isNaN(draft.values[i]));
  return draft.values.includes(Number.NaN)
    ? { ...draft, times: keep(draft.times), values: keep(draft.values) }
    : draft;
}

/** The sorted times of all drafts, without the times that follow a kept time by at most `nearMs`. */
export function distinctTimes(drafts: readonly SeriesDraft[], nearMs: number): Float64Array {
  let last = -Infinity;
  return concatenate(drafts.map(({ times }) => times))
    .sort()
    .filter((time) => {
      const isNext = time - last > nearMs;
      if (isNext) last = time;
      return isNext;
    });
}

function withZerosAt(draft: SeriesDraft, zeros: Float64Array): SeriesDraft {
  const times = concatenate([draft.times, zeros]).sort();
  let at = 0;
  return {
    ...draft,
    times,
    values: times.map((time) => (draft.times[at] === time ? (draft.values[at++] ?? 0) : 0)),
  };
}
