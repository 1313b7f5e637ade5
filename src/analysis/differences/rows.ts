/**
 * Words a separation (a measured feature that tells the bad group from the good one) as a row of the answer.
 * The row's two figures count all units (runs, stretches of time or requests), even if the test used a
 * sample. A flag is a feature that is true or false; any other feature is an amount, which the row states
 * with a threshold.
 */

import { posix } from 'node:path';
import { duration, grouped, percent } from '#common/format-numbers';
import { counted } from '#common/plural';
import { median } from '#common/statistics/quantile';
import type { Example, Side } from './evidence/evidence.ts';
import { type Feature, type FeatureValue, isFlag } from './features/feature.ts';
import type { Group, Groups, Unit } from './groups/unit.ts';
import type { Separation } from './separation.ts';

export interface ContrastRow {
  readonly what: string;
  readonly bad: string;
  readonly good: string;
  /** Up to three real lines. */
  readonly text: string;
  readonly file: string;
  readonly line: number;
}

/** A row that is only worded if there is room for it, since that takes a pass over all units. */
export type PendingRow = () => ContrastRow;

/** The text and the place of some items. All but the first have their places in the text. */
export function showing(
  shown: readonly Example[],
  sides: readonly Side[],
  focus?: string,
): Omit<ContrastRow, 'what' | 'bad' | 'good'> {
  const [first, ...others] = shown.map(([{ store }, item]) => {
    const { side, name } = store.fileOf(item);
    return {
      text: store.quote(item, focus),
      file: posix.join(sides[side]?.prefix ?? '', name),
      line: store.lineOf(item),
    };
  });
  const { text = '', file = '', line = 0 } = first ?? {};
  const further = others.map((other) => `${other.text} (${other.file}:${other.line})`);
  return { text: [text, ...further].join(' | '), file, line };
}

export function share(count: number, of: number): string {
  return `${grouped(count)} of ${grouped(of)}`;
}

/** `3 of 3` against `0 of 37`: the units of which the row is true, among those to which it applies. */
export function rowOfUnits(separation: Separation, groups: Groups, sides: readonly Side[]): ContrastRow {
  const { feature, above, below, gap, shown } = separation;
  const figureOf = (group: Group): string => {
    const values: number[] = [];
    for (let i = 0; i < group.length; i++) {
      const value = readingOf(separation, group.at(i))?.value;
      if (value !== undefined) values.push(value);
    }
    const having = values.filter((value) => (gap > 0 ? value >= above : value <= below)).length;
    return (
      share(having, values.length) + (isFlag(feature) ? '' : ` (median ${amount(median(values), feature)})`)
    );
  };
  const limit = gap > 0 ? `${exact(above, feature)} or more` : `${exact(below, feature)} or less`;
  return {
    what:
      (isFlag(feature) ? statement(separation) : `${feature.what} is ${limit}`) +
      clockNote(separation) +
      foldedNote(separation),
    bad: figureOf(groups.bad),
    good: figureOf(groups.good),
    ...showing(shown, sides, feature.focus),
  };
}

/** `412 times in 5 min` against `0 times in 20 min`: the figures of two whole periods, which a reader can check. */
export function rowOfPeriods(
  separation: Separation,
  [bad, good]: readonly Unit[],
  sides: readonly Side[],
): ContrastRow {
  const { feature, shown } = separation;
  const figureOf = (unit: Unit | undefined): string => {
    const { value = Number.NaN, count, of } = readingOf(separation, unit) ?? {};
    if (count === undefined)
      return Number.isNaN(value) ? 'none' : isFlag(feature) ? (value ? 'yes' : 'no') : amount(value, feature);
    if (of !== undefined) return share(count, of);
    const lengthMs = (unit?.endMs ?? 0) - (unit?.startMs ?? 0);
    return counted(count, 'time') + (lengthMs > 0 ? ` in ${duration(lengthMs)}` : '');
  };
  return {
    what: feature.what + clockNote(separation) + foldedNote(separation),
    bad: figureOf(bad),
    good: figureOf(good),
    ...showing(shown, sides, feature.focus),
  };
}

function readingOf({ probe, feature }: Separation, unit: Unit | undefined): FeatureValue | undefined {
  return unit && probe.read(unit)[probe.features.indexOf(feature)];
}

function statement({ feature, gap }: Separation): string {
  return (gap < 0 && feature.opposite) || feature.what;
}

/** The clocks of two writers may differ, so all that is known of an order across files is how it was stamped. */
function clockNote({ feature: { type }, shown }: Separation): string {
  const files = new Set(shown.map(([{ store }, item]) => store.fileOf(item).name));
  return (type === 'order' || type === 'interleaving') && files.size > 1 ? ', by their timestamps' : '';
}

function foldedNote({ followers = [] }: Separation): string {
  return followers.length > 0
    ? ` (${counted(followers.length, 'later difference is', 'later differences are')} folded into this row)`
    : '';
}

/** A limit is not rounded, since the counts hold for exactly that value. */
function exact(value: number, { type, unit }: Feature): string {
  return type === 'share'
    ? `${Number((100 * value).toFixed(2))}%`
    : [Number(value.toPrecision(9)), unit].join(' ').trim();
}

function amount(value: number, feature: Feature): string {
  if (feature.type === 'share') return percent(value);
  return exact(Math.abs(value) >= 1_000 ? Math.round(value) : Number(value.toPrecision(3)), feature);
}
