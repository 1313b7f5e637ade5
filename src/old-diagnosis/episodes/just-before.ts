/** Finds what came just before an incident: rare lines, new instances and moved values, by closeness and place. */

import { distinct, groupBy, memoize } from '../../common/collections.ts';
import type { Period } from '../../common/interval.ts';
import { contains, lengthOf } from '../../common/interval.ts';
import type { SystemMap } from '../../system/map.ts';
import { workloadOf } from '../../system/names.ts';
import type { Change } from '../changes/change.ts';
import { inTimeOrder, isError, isErrorBurst } from '../changes/change.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import type { RareLine } from '../changes/rare-lines.ts';
import { literalWord } from '../changes/recount.ts';
import { AFTERMATH_MS, QUIET_GAP_MS, REACTION_MS } from '../read/time-scales.ts';
import { areSimultaneous, saysTheSame } from './choose-lines.ts';
import type { Episode } from './episode.ts';
import type { Symptom } from './symptom.ts';
import { textOf } from './symptom.ts';

/** Something that preceded the onset. */
export interface Precursor extends Partial<Omit<RareLine, 'change'>> {
  readonly change: Change;
}

/** When an incident began, and the components that it points to. */
export interface Onset {
  /** Its first change. Undefined if only a finding shows it. */
  readonly first: Change | undefined;
  /** The time of that change, then any earlier signs. Empty without timestamps. */
  readonly timesMs: readonly number[];
  readonly names: readonly string[];
}

const MAX_SHOWN = 5;
const MAX_LEAD_MS = 3_600_000;
/** A line that recurs is left out if one of its occurrences would come this close by chance more often than this. */
const MAX_CHANCE = 0.1;
/** One point is worth ten times the distance. They are chosen, not fitted. */
const POINTS = { own: 1, neighbor: 0.5, words: 1, opening: 0.3, verbose: -0.5, complaint: 0.3 };

/** The onset of an episode, or else of a finding. */
export function onsetOf(
  episode: Episode | undefined,
  finding?: { startMs: number | undefined; culprits: readonly string[] },
): Onset | undefined {
  const isAside = episode?.background === 'startup' ? finding?.startMs !== undefined : episode?.background;
  const own = isAside ? undefined : episode;
  if (own === undefined && finding?.startMs === undefined) return undefined;
  const [latestMs = Infinity, ...earlier] = [own?.first.startMs, own?.startMs, finding?.startMs].flatMap(
    (ms) => ms ?? [],
  );
  const suspects =
    own?.circumstances.suspects.slice(0, 1).flatMap((one) => [one.component, one.service]) ?? [];
  return {
    first: own?.first,
    timesMs: [latestMs, ...earlier].filter((ms) => ms <= latestMs && Number.isFinite(ms)),
    names: distinct(finding?.culprits ?? [], suspects, own?.suspect?.nodes ?? [], own?.first.nodes ?? []),
  };
}

/** What preceded an onset, the most telling first. */
export function justBefore(onset: Onset | undefined, list: ChangeList, symptom: Symptom): Precursor[] {
  if (onset === undefined) return [];
  const {
    first,
    timesMs: [onsetMs],
  } = onset;
  const earlier = list.changes.filter(
    (one) =>
      (one.change === 'new' || one.change === 'value') &&
      !(one.metric || one.requests || one.ids || isErrorBurst(one)) &&
      one !== first &&
      // A value that grows is quoted at its peak.
      (one.sample.timeMs ?? 0) <= (onsetMs ?? Infinity) &&
      (first ? inTimeOrder(one, first) < 0 : (one.startMs ?? Infinity) <= (onsetMs ?? 0)),
  );
  if (onsetMs === undefined)
    return earlier
      .filter((one) => one.sample.file === first?.sample.file && !isError(one))
      .slice(-MAX_SHOWN)
      .reverse()
      .map((change) => ({ change }));

  // What lies before the end of earlier errors belongs to those.
  const previous = list.changes.filter(
    (one) => isErrorBurst(one) && (one.endMs ?? Infinity) + 2 * list.gapMs < Math.min(...onset.timesMs),
  );
  const startMs = Math.max(
    onsetMs - MAX_LEAD_MS,
    list.span.startMs,
    ...previous.map(({ endMs = 0 }) => endMs),
  );
  const leadOf = ({ change }: Precursor): number => {
    const atMs = lastMoveOf(change, onsetMs);
    return Math.min(...onset.timesMs.flatMap((ms) => (ms >= atMs ? ms - atMs : [])));
  };
  const chanceOf = (one: Precursor): number =>
    ((one.occurrences ?? 1) *
      Math.max(REACTION_MS, one.job ? Math.min(leadOf(one), QUIET_GAP_MS) : leadOf(one))) /
    lengthOf(list.span);
  const all = candidatesOf(earlier, list, { startMs, endMs: onsetMs }).filter(
    (one) =>
      (!first || (one.change.family ?? one) !== first.family) &&
      (!first || inTimeOrder(one.change, first) < 0) &&
      ((one.occurrences ?? 1) === 1 || (!one.isPeriodic && chanceOf(one) <= MAX_CHANCE)),
  );
  const isNear = (one: Precursor): boolean => leadOf(one) < AFTERMATH_MS;
  const near = all.some(isNear) ? all.filter((one) => isNear(one) || one.job) : all;

  const placeOf = placeTest(onset.names, list.map);
  const opens = ({ change }: Precursor): boolean =>
    !near.some((other) => areSimultaneous(other.change, change) && inTimeOrder(other.change, change) < 0);
  const scoreOf = memoize(
    (one: Precursor): number =>
      -Math.log10(chanceOf(one)) +
      placeOf(one.change) +
      POINTS.words * symptom.fit(one.change) +
      POINTS.opening * Number(opens(one)) +
      POINTS.complaint * Number(one.change.severity !== 'plain') +
      POINTS.verbose * Number(one.change.sample.level === 'debug' || one.change.sample.level === 'trace'),
  );
  const best: Precursor[] = [];
  for (const one of near.toSorted((a, b) => scoreOf(b) - scoreOf(a))) {
    // Two lines are enough to recognize one event.
    const isTold = best.filter((other) => areSimultaneous(other.change, one.change)).length >= 2;
    if (best.length < MAX_SHOWN && !isTold && !best.some((other) => saysTheSame(other.change, one.change)))
      best.push(one);
  }
  return best;
}

/** When a change began, or when a value that kept moving was last seen before the onset. */
function lastMoveOf(
  { change, value, startMs = Number.NaN, endMs = Infinity }: Change,
  onsetMs: number,
): number {
  return change === 'value' && value?.after === undefined && endMs <= onsetMs ? endMs : startMs;
}

/** The rare lines of a period, as the listed change if that is the same, and the other changes that begin in it. */
function candidatesOf(earlier: readonly Change[], list: ChangeList, period: Period): Precursor[] {
  const listed = groupBy(list.changes, ({ family }) => family);
  const usual = new Set([...list.steady, ...list.expected].map(({ family }) => family));
  const rare = list.rareLines(period).flatMap((one): Precursor | [] => {
    const { family, startMs = 0, endMs } = one.change;
    const same = listed
      .get(family)
      ?.find(
        (other) =>
          other.change !== 'stopped' &&
          contains({ startMs: other.startMs ?? 0, endMs: other.endMs }, startMs),
      );
    if (usual.has(family) || (same && !same.untested)) return [];
    return same?.startMs === startMs && same.endMs === endMs ? { ...one, change: same } : one;
  });
  const covered = new Set(rare.map(({ change }) => change.family));
  const others = earlier.filter(
    (one) =>
      (one.untested === undefined || (one.untested === 'rare' && !covered.has(one.family))) &&
      literalWord(one) !== 'surge' &&
      contains(period, lastMoveOf(one, period.endMs)),
  );
  return [...rare, ...others.map((change) => ({ change }))];
}

/** Returns the points of a change for being on or about one of some components, or on one next to them. */
function placeTest(names: readonly string[], map: SystemMap): (change: Change) => number {
  const own = new Set(names.flatMap((name) => [name, map.serviceOf(name), workloadOf(name)]));
  const neighbors = new Set(
    names.flatMap((name) => [...map.calleesOf(name), ...map.callersOf(name), ...map.hostsOf(name)]),
  );
  return (change) => {
    const writers = change.nodes.flatMap((node) => [node, map.serviceOf(node)]);
    const words = (textOf(change).match(/[\w.-]{2,120}/g) ?? []).map((word) => word.replace(/\.$/, ''));
    const isNamed = words.some(
      (word) => own.has(word) || own.has(workloadOf(word)) || own.has(word.replace(/-\w{8,10}$/, '')),
    );
    if (isNamed || writers.some((name) => own.has(name))) return POINTS.own;
    return writers.some((name) => neighbors.has(name)) ? POINTS.neighbor : 0;
  };
}
