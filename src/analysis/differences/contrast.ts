/**
 * Measures all features in a bad and a good group, and keeps those that tell the groups apart, the most
 * telling first.
 *
 * A unit is one member of a group: a run, a stretch of time or a request, as `scale` says. An item is one
 * line, span or metric point, and a kind is all items of one type. A feature is something measured in each
 * unit: a flag (true or false, such as "logs this line") or an amount. A probe measures several features in
 * one pass.
 *
 * A cut is the threshold that splits a feature's values best. Its gap is the share of the bad units above the
 * cut, minus that of the good units. A separation is a feature that passes, with its cut and an example.
 */

import { distinct, maxBy } from '#common/collections';
import { sum } from '#common/counting';
import type { RunContext } from '#common/run-context';
import { median } from '#common/statistics/quantile';
import { takeTurns } from '#common/take-turns';
import { withoutRandomWords } from '#telemetry/system/names';
import { foldConsequences } from './consequences.ts';
import type { ItemField, ItemKind } from './evidence/evidence.ts';
import { isVersionName } from './evidence/fields.ts';
import { type Feature, isFlag, type Probe } from './features/feature.ts';
import { probesOfInterleavings } from './features/of-interleavings.ts';
import { examples, probesOfKind, type Scale } from './features/of-kind.ts';
import { pairKinds, probesOfPairs } from './features/of-pairs.ts';
import { fold, plainness } from './fold.ts';
import type { Group, Groups, Unit } from './groups/unit.ts';
import type { Separation } from './separation.ts';
import { type Column, type Cut, type Family, testColumns } from './significance.ts';

export interface Contrast {
  readonly separations: readonly Separation[];
  /**
   * The fewest bad units that must have a flag for the test to find it. Undefined if the groups are too small
   * for a test, and were compared directly.
   */
  readonly detectable: number | undefined;
  /** The number of bad units that were tested. */
  readonly tested: number;
  /** The number of kinds whose order was not compared, and of those that the time budget left out. */
  readonly unpaired: number;
  readonly unmeasured: number;
}

export interface ContrastOptions {
  readonly scale: Scale;
  readonly context: RunContext;
  /** Whether a field only restates how the groups were chosen. */
  readonly isGiven?: ((kind: ItemKind, field: ItemField) => boolean) | undefined;
}

/**
 * Larger groups are sampled, since more units make a difference no clearer. A row's figures still count all
 * units.
 */
const MAX_TESTED = 300;
/** With fewer units in a group there is no test. */
export const MIN_TESTED = 3;
/** The share of the bad units that have a feature must differ from that of the good ones by this much. */
export const MIN_GAP = 1 / 3;
/** A feature whose shares differ by this much splits the units as a cause would. */
const CLEAN_GAP = 0.85;
/**
 * The least gap of a possible cause that every bad run has. It is below `CLEAN_GAP` because a race also
 * occurs, without harm, in some good runs.
 */
const NECESSARY_GAP = 0.6;
/**
 * For ranking, a missing line counts as later by `MISSING_DELAY`, and a race as earlier by `RACE_LEAD`. Both
 * are shares of the number of items in a good run; see `lateness`.
 */
const MISSING_DELAY = 0.25;
const RACE_LEAD: Partial<Record<Feature['type'], number>> = { order: 0.05, interleaving: 0.01 };
/** A shorter run counts as this many items, or a few stray lines would outweigh those shares. */
const MIN_LENGTH = 20;
/**
 * The `when` of an item without a time, such as a line of a test runner's report. Such items come last, in
 * line order.
 */
const UNTIMED = 1e9;
/**
 * An amount must differ by this factor between periods, because neighboring stretches of time are alike and a
 * slow drift passes the test. The factor also applies when there is no test.
 */
const MIN_RATIO = 2;
/** The time past the budget in which what was read is still measured. */
const GRACE_MS = 5_000;

/** @throws the reason of the signal when aborted */
export async function contrast(groups: Groups, options: ContrastOptions): Promise<Contrast> {
  const { scale, context, isGiven } = options;
  const [bad, good] = [sampleOf(groups.bad), sampleOf(groups.good)];
  const units = [...bad, ...good];
  const kinds = distinct(units.flatMap((unit) => [...unit.kinds]));
  const measured: (Column & Pick<Separation, 'feature' | 'probe' | 'ratio'>)[] = [];
  const measure = (probe: Probe): void => {
    const readings = units.map((unit) => probe.read(unit));
    for (const [i, feature] of probe.features.entries()) {
      const values = Float64Array.from(readings, (reading) => reading[i]?.value ?? Number.NaN);
      const first = values.find((value) => !Number.isNaN(value));
      if (values.some((value) => value !== first && !Number.isNaN(value)))
        measured.push({
          feature,
          probe,
          values,
          family: familyOf(feature),
          ratio: isFlag(feature)
            ? ratioOfCounts(
                readings.map((reading) => reading[i]?.count ?? 0),
                bad.length,
              )
            : ratioOf(values, bad.length),
        });
    }
  };
  let done = 0;
  for (const kind of kinds) {
    if (performance.now() > (context.deadlineMs ?? Infinity) + GRACE_MS) break;
    const fields = kind.items.length > 1 ? kind.fields().filter((field) => !isGiven?.(kind, field)) : [];
    probesOfKind(kind, fields, scale).forEach(measure);
    done++;
    await takeTurns();
    context.signal?.throwIfAborted();
  }
  const events = kinds.slice(0, done).filter(({ store }) => store.noun !== 'test');
  const pairing = pairKinds(scale === 'time' ? [] : events, units, scale === 'run');
  probesOfPairs(pairing).forEach(measure);
  // Any two runs interleave differently somewhere, so several good runs must show what is usual.
  if (scale === 'run' && good.length >= MIN_TESTED) probesOfInterleavings(pairing, units).forEach(measure);

  const test = testColumns(measured, bad.length, good.length);
  const detectable = Math.min(bad.length, good.length) >= MIN_TESTED ? test.detectable : undefined;
  const found = measured.flatMap((column, i): Separation | [] => {
    const cut = test.cuts[i];
    const passes = detectable === undefined ? Math.abs(cut?.gap ?? 0) === 1 : test.passes(i);
    if (cut === undefined || !passes || Math.abs(cut.gap) < MIN_GAP) return [];
    if (isFlag(column.feature) && cut.gap < 0 && column.feature.opposite === undefined) return [];
    // An event between two steps can only be what saves a run if nearly all good runs have it there.
    if (column.family === 'interleaving' && cut.gap < 0 && !isClean(cut)) return [];
    if (!isFlag(column.feature) && (scale === 'time' || detectable === undefined) && column.ratio < MIN_RATIO)
      return [];
    // A random-looking value differs between any two runs, which only a test would reveal.
    if (detectable === undefined && isRandom(column.feature)) return [];
    const holders = [...bad.keys()].filter((unit) =>
      cut.gap > 0 ? Number(column.values[unit]) >= cut.above : Number(column.values[unit]) <= cut.below,
    );
    return { ...column, ...cut, holders, ...exampleOf(column, cut, bad, good, scale) };
  });
  // Without a test, rows are ranked by how easily they differ by chance: amounts and interleavings (2) most,
  // then values without a key (1), then other flags (0).
  const doubt = ({ feature }: Separation): number =>
    detectable !== undefined
      ? 0
      : familyOf(feature) !== 'flag'
        ? 2
        : Number(feature.focus?.includes('=') === false);
  const common = kinds.filter((kind) =>
    [bad, good].every((group) => group.some((unit) => unit.itemsOf(kind).length > 0)),
  );
  const sorted = fold(scale === 'run' ? withoutRecounts(found) : found, common).sort(
    (a, b) => doubt(a) - doubt(b) || ORDERS[scale](a, b, bad.length) || b.score - a.score,
  );
  return {
    separations: scale === 'time' ? sorted : (scale === 'run' ? foldConsequences : withFirstOmission)(sorted),
    detectable,
    tested: bad.length,
    unpaired: pairing.skipped,
    unmeasured: kinds.length - done,
  };
}

function familyOf(feature: Feature): Family {
  return feature.type === 'interleaving' ? feature.type : isFlag(feature) ? 'flag' : 'amount';
}

function isRandom({ focus = '', type }: Feature): boolean {
  const [name = '', value = name] = focus.split('=');
  return type !== 'size' && !isVersionName(name) && withoutRandomWords(value) !== value;
}

/**
 * Drops a size without a unit of measure if the bad runs also have fewer lines of its kind, and that count
 * separates as well. A run that stops early has other medians and final numbers only because it lacks the
 * later lines.
 */
function withoutRecounts(found: readonly Separation[]): Separation[] {
  const fewer = found.filter(({ feature, gap }) => feature.type === 'count' && gap < 0);
  const scores = new Map(fewer.map(({ feature, score }) => [feature.kinds[0], score]));
  return found.filter(
    ({ feature: { type, unit, kinds }, score }) =>
      type !== 'size' || unit || score > (scores.get(kinds[0]) ?? 0) + 1e-6,
  );
}

/**
 * Whether a separation could be the cause: it splits the runs cleanly, or is a flag that every bad run shows.
 */
function mayBeCause(separation: Separation, bad: number): boolean {
  return (
    isClean(separation) ||
    (isFlag(separation.feature) &&
      separation.holders.length === bad &&
      Math.abs(separation.gap) >= NECESSARY_GAP)
  );
}

function isClean({ gap }: Cut): boolean {
  return Math.abs(gap) >= CLEAN_GAP;
}

/** 2 for a warning, an error or a bad status that the bad group has more of, 1 for other lines and spans, 0 for metrics. */
function weightOf({ feature: { kinds, focus = '' }, gap }: Separation): number {
  if (gap > 0 && (kinds.some(({ isProblem }) => isProblem) || BAD_OUTCOME.test(focus))) return 2;
  return Number(kinds.some(({ store }) => store.noun !== 'metric'));
}

const BAD_OUTCOME = /^error=(?!none)|(?:status|code)=[45]\d\d$/i;

/**
 * The position by which possible causes are ranked. A missing line is moved back, since the line that is
 * there in its place says more. A race is moved forward, ahead of an effect of the same moment.
 */
function lateness({ when, feature, gap }: Separation): number {
  const isMissing =
    gap < 0 && (feature.type === 'presence' || feature.type === 'count' || feature.type === 'interleaving');
  return when + (isMissing ? MISSING_DELAY : -(RACE_LEAD[feature.type] ?? 0));
}

/**
 * How rows are sorted. Among runs, the earliest difference is the likeliest cause. Between periods, errors
 * come first, and then the largest ratio. Among requests, gaps are rounded to tenths, so that of two similar
 * gaps the plainer feature wins.
 */
const ORDERS: Record<Scale, (a: Separation, b: Separation, bad: number) => number> = {
  run: (a, b, bad) =>
    Number(mayBeCause(b, bad)) - Number(mayBeCause(a, bad)) ||
    (mayBeCause(a, bad) ? lateness(a) - lateness(b) : 0),
  time: (a, b) => weightOf(b) - weightOf(a) || b.ratio - a.ratio,
  request: (a, b) =>
    Math.round(10 * Math.abs(b.gap)) - Math.round(10 * Math.abs(a.gap)) || plainness(a) - plainness(b),
};

/**
 * A request that ends early lacks all later steps. Only the first missing step keeps a row, after the other
 * rows.
 */
function withFirstOmission(separations: readonly Separation[]): Separation[] {
  const omissions = separations.filter(({ feature, gap }) => feature.type === 'presence' && gap < 0);
  const first = maxBy(omissions.some(isClean) ? omissions.filter(isClean) : omissions, ({ when }) => -when);
  return [...separations.filter((separation) => !omissions.includes(separation)), ...(first ? [first] : [])];
}

/**
 * Up to `MAX_TESTED` evenly spread units. Offsets by the golden ratio (0.618) keep the sample from falling in
 * step with a rotation among replicas.
 */
function sampleOf(group: Group): Unit[] {
  const step = Math.max(1, group.length / MAX_TESTED);
  const length = Math.min(group.length, MAX_TESTED);
  return Array.from({ length }, (_, i) =>
    group.at(Math.floor(i * step + (step - 1) * ((i * 0.618_034) % 1))),
  ).filter((unit) => unit !== undefined);
}

/**
 * The ratio between the groups' mean numbers of items that have a flag. 1 is added to each sum, which may be
 * zero.
 */
function ratioOfCounts(counts: readonly number[], bad: number): number {
  const [ours = 1, theirs = 1] = [counts.slice(0, bad), counts.slice(bad)].map(
    (groupCounts) => (sum(groupCounts) + 1) / groupCounts.length,
  );
  return Math.max(ours / theirs, theirs / ours);
}

function ratioOf(values: Float64Array, bad: number): number {
  const [low = 0, high = 0] = [values.subarray(0, bad), values.subarray(bad)]
    .map((groupValues) => Math.abs(median(groupValues.filter((value) => !Number.isNaN(value)))))
    .sort((a, b) => a - b);
  // A rise from zero has no ratio. It counts as `MIN_RATIO`, times the higher median if that is over 1.
  return low > 0 ? high / low : high > 0 ? MIN_RATIO * Math.max(1, high) : 1;
}

/**
 * Picks the items to quote from a typical bad unit on its group's side of the cut, or else from a good unit.
 */
function exampleOf(
  { feature, probe, values }: Pick<Separation, 'feature' | 'probe' | 'values'>,
  { above, below, gap }: Cut,
  bad: readonly Unit[],
  good: readonly Unit[],
  scale: Scale,
): Pick<Separation, 'shown' | 'unit' | 'when'> {
  const typical = (units: readonly Unit[], offset: number, isHigh: boolean) => {
    const read = (i: number): number => values[offset + i] ?? Number.NaN;
    const extreme = [...units.keys()].filter((i) => (isHigh ? read(i) >= above : read(i) < above));
    // Counts are shown in the same unit, so that their times can be compared.
    if (feature.type !== 'count') extreme.sort((a, b) => read(a) - read(b));
    const unit = units[extreme[extreme.length >> 1] ?? -1];
    if (unit === undefined) return undefined;
    // Two counts begin to differ at the first item that the group with fewer never reaches.
    const shown =
      feature.type === 'count'
        ? feature.kinds.flatMap((kind) => examples(kind, unit.itemsOf(kind)[below]))
        : probe.read(unit)[probe.features.indexOf(feature)]?.shown;
    return shown?.[0] && { unit, shown, first: shown[0] };
  };
  const example = typical(bad, 0, gap > 0) ?? typical(good, bad.length, gap < 0);
  if (example === undefined) return { shown: [], unit: undefined, when: UNTIMED };
  const { unit, shown } = example;
  // The rows of periods are not ordered by time, so `when`, which takes a pass over all kinds, is not
  // computed.
  if (scale === 'time') return { shown, unit, when: UNTIMED };
  const showsAtEnd =
    feature.type === 'interleaving' || (feature.type === 'repeat' && feature.kinds.length === 1);
  const [kind, item] = (showsAtEnd ? shown.at(-1) : undefined) ?? example.first;
  const timeMs = kind.store.timeOf(item);
  if (Number.isNaN(timeMs)) return { shown, unit, when: UNTIMED + 1e-6 * kind.store.lineOf(item) };
  // The position is measured in items and not in time, since a held message or a time-out stretches a bad
  // run.
  return {
    shown,
    unit,
    when: unit.countBefore(timeMs) / Math.max(MIN_LENGTH, good[0]?.countBefore(Infinity) ?? 0),
  };
}
