/**
 * Finds whom a problem affects: the attribute values that separate the bad requests of a period from the good ones,
 * such as `version=2.1`, and within that `region=eu`. Each such condition is a selector. An item is a request, and the
 * caller says which items are bad, for example failed or slow.
 */

import { maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import { limitFor, MIN_FACTOR } from '#common/statistics/change-test';
import { logLikelihoodRatio } from '#common/statistics/significance';
import { isIdName } from '#formats/logs/fields/names';
import type { Attribute, AttributeRole } from './attributes.ts';
import { isOutcome } from './attributes.ts';

export interface Share {
  readonly bad: number;
  readonly all: number;
}

/** Some values of one attribute. */
export interface Selector {
  readonly name: string;
  readonly role: AttributeRole;
  /** The worst first. */
  readonly values: readonly string[];
  /** Set if the values are all numbers from or up to a limit. */
  readonly range?: { readonly from: number; readonly to: number } | undefined;
  /** How many values the attribute has. */
  readonly among: number;
  /** `inside`: the items that match this selector and all earlier ones. `outside`: all other items. */
  readonly inside: Share;
  readonly outside: Share;
}

export interface Split<Item> {
  /** Each selector narrows the one before it. Empty if no attribute separates the bad items. */
  readonly selectors: readonly Selector[];
  /** Whether an item, of any time, is within all selectors. */
  selects(item: Item): boolean;
  /** The same selectors, with their shares among other items, such as those of a corrected period. */
  recount(items: readonly Item[]): Selector[];
}

/** The attributes of an item by name. Where several separate equally well, the earlier is preferred. */
export type AttributeView = ReadonlyMap<string, Attribute>;

export interface SplitInput<Item> {
  readonly items: readonly Item[];
  /** Good items of other times. A value that they have is not merely how a failure is recorded. */
  readonly usual: readonly Item[] | undefined;
  /**
   * A value that is known to have the problem. It becomes the first selector if the search finds none, as when bad
   * items are common anyway.
   */
  readonly segment?: Attribute | undefined;
  /** How many items a sampled item stands for. Shares use this weight; significance uses the unweighted items. */
  readonly weigh?: (item: Item, selectors: readonly string[]) => number;
  isBad(item: Item): boolean;
  attributesOf(item: Item): AttributeView;
  readValue(item: Item, name: string): string | undefined;
}

interface JudgedItem {
  readonly view: AttributeView;
  readonly isBad: boolean;
}

interface Tally {
  readonly value: string;
  bad: number;
  all: number;
}

type Choice = Omit<Selector, 'inside' | 'outside'> &
  Share & {
    /** The log-likelihood ratio, and what is left of it after allowing for the choice of the values. */
    readonly fit: number;
    readonly score: number;
  };

/** The most selectors, and the most single values in one selector. */
const MAX_DEPTH = 3;
const MAX_VALUES = 12;
/** The most bad items, and the most good items, that are searched. More would make a difference no clearer. */
const MAX_SAMPLED = 1_500;
/** A selector must cover at least this share of the bad items. */
const MIN_COVERED = 0.5;
/** A value with this share of the bad items is named, however few good ones were sampled. */
const MAJOR_VALUE_SHARE = 0.1;
/** Attributes whose fit is at least this share of the best one's count as equally good. */
const NEARLY_EQUAL = 0.9;
/** A value is an effect of the failure if at most this share of the items that have it are good. */
const MAX_GOOD_SHARE = 0.05;
/** Among equals, what a release or an operator changes comes before what merely coincides with it. */
const PREFERENCE: readonly AttributeRole[] = ['version', 'instance', 'request', 'related', 'platform'];

/**
 * Finds the attribute that separates best, then another among the items that the first selects. Each must pass a
 * significance test that is corrected for the number of attributes and values tried.
 */
export function splitByAttributes<Item>({
  items,
  usual,
  isBad,
  attributesOf,
  readValue,
  segment,
  weigh = () => 1,
}: SplitInput<Item>): Split<Item> {
  const bad = items.filter(isBad);
  const good = items.filter((item) => !isBad(item));
  const rowsOf = (some: readonly Item[], isBad: boolean): JudgedItem[] =>
    evenSample(some, MAX_SAMPLED).map((item) => ({ view: attributesOf(item), isBad }));
  let rows = [...rowsOf(bad, true), ...rowsOf(good, false)];
  let inside = items;
  const count = (some: readonly Item[], within: readonly Pick<Selector, 'name'>[] = []): Share => {
    const names = within.map(({ name }) => name);
    const share = { bad: 0, all: 0 };
    for (const item of some) {
      const weight = weigh(item, names);
      share.all += weight;
      if (isBad(item)) share.bad += weight;
    }
    return share;
  };
  const whole = count(items);
  const selectors: Selector[] = [];
  const passed = new Set<string>();
  // In a sample, a value with fewer bad items than one good item stands for can look all bad by chance.
  const goodWeight = (whole.all - whole.bad) / Math.max(1, good.length);
  const minBad = Math.min(goodWeight, whole.bad * MAJOR_VALUE_SHARE);
  const withoutChanceValues = (choice: Choice | undefined): Choice | undefined => {
    if (choice === undefined || choice.range || minBad <= 1) return choice;
    const badWith = Map.groupBy(inside.filter(isBad), (item) => readValue(item, choice.name));
    const values = choice.values.filter(
      (value, i) => i === 0 || count(badWith.get(value) ?? []).bad >= minBad,
    );
    return { ...choice, values };
  };
  while (selectors.length < MAX_DEPTH) {
    const isFirst = selectors.length === 0;
    const choice =
      withoutChanceValues(bestChoice(rows, passed)) ??
      (isFirst && segment && !passed.has(segment.name) ? only(segment, rows) : undefined);
    if (choice === undefined) break;
    passed.add(choice.name);
    const has = (item: Item): boolean => matches(choice, readValue(item, choice.name));
    const next = inside.filter(has);
    const now = count(next, [...selectors, choice]);
    const before = selectors.at(-1)?.inside ?? whole;
    if (shareOf(now) < MIN_FACTOR * shareOf(without(before, now))) continue;
    const isEffect =
      (choice.role === 'request' || choice.role === 'related') &&
      now.all - now.bad <= now.all * MAX_GOOD_SHARE &&
      !evenSample(usual ?? [], MAX_SAMPLED).some(has) &&
      // Without other times, only the name of a value tells that it is an effect.
      usual !== undefined;
    if (isEffect) continue;
    const { name, role, values, range, among } = choice;
    const outside = without(whole, now);
    selectors.push({ name, role, values, range, among, inside: now, outside });
    inside = next;
    rows = rows.filter(({ view }) => matches(choice, view.get(choice.name)?.value));
  }
  return {
    selectors,
    selects: (item) => selectors.every((selector) => matches(selector, readValue(item, selector.name))),
    recount: (others) => {
      const total = count(others);
      let selected = others;
      return selectors.map((selector, i) => {
        selected = selected.filter((item) => matches(selector, readValue(item, selector.name)));
        const share = count(selected, selectors.slice(0, i + 1));
        return { ...selector, inside: share, outside: without(total, share) };
      });
    },
  };
}

function only(
  { name, role, value }: Attribute,
  rows: readonly JudgedItem[],
): Omit<Selector, 'inside' | 'outside'> {
  return {
    name,
    role,
    values: [value],
    among: new Set(rows.flatMap(({ view }) => view.get(name)?.value ?? [])).size,
  };
}

export function shareOf({ bad, all }: Share): number {
  return all > 0 ? bad / all : 0;
}

function without(whole: Share, part: Share): Share {
  return { bad: whole.bad - part.bad, all: Math.max(whole.all - part.all, whole.bad - part.bad) };
}

/**
 * A sample of about `limit` items, spread over all. Stepping by the golden ratio avoids any regular pattern in the
 * items, such as replicas that take turns.
 */
export function evenSample<Item>(items: readonly Item[], limit: number): readonly Item[] {
  const share = limit / items.length;
  return share >= 1 ? items : items.filter((_, i) => (i * 0.618_033_988_75) % 1 < share);
}

/** Whether a value is among those that a selector takes. */
export function matches(
  { values, range }: Pick<Selector, 'values' | 'range'>,
  value: string | undefined,
): boolean {
  if (value === undefined) return false;
  return range ? Number(value) >= range.from && Number(value) <= range.to : values.includes(value);
}

function bestChoice(rows: readonly JudgedItem[], passed: ReadonlySet<string>): Choice | undefined {
  const byName = new Map<string, { role: AttributeRole; tallies: Map<string, Tally> }>();
  for (const { view, isBad } of rows)
    for (const [name, { value, role }] of view) {
      if (isOutcome({ role }) || passed.has(name)) continue;
      const known = byName.getOrInsertComputed(name, () => ({ role, tallies: new Map<string, Tally>() }));
      if (role === 'related') known.role = role;
      const tally = known.tallies.getOrInsertComputed(value, () => ({ value, bad: 0, all: 0 }));
      tally.all++;
      tally.bad += Number(isBad);
    }
  const whole = { bad: sumBy(rows, ({ isBad }) => Number(isBad)), all: rows.length };
  const limit = limitFor([...byName.values()].filter(({ tallies }) => tallies.size > 1).length);
  const choices = [...byName]
    .flatMap(([name, { role, tallies }]) => choiceOf(name, role, [...tallies.values()], whole) ?? [])
    .filter(({ score }) => score >= limit);
  const best = maxBy(choices, ({ score }) => score)?.fit ?? 0;
  return maxBy(
    choices.filter(({ fit }) => fit >= best * NEARLY_EQUAL),
    // That an attribute is present at all says less than which value it has.
    ({ role, values, among }) =>
      -PREFERENCE.indexOf(role) - PREFERENCE.length * Number(values.length === among),
  );
}

/** The best values of one attribute: those with the highest bad shares or, of an amount, the highest or the lowest. */
function choiceOf(
  name: string,
  role: AttributeRole,
  tallies: readonly Tally[],
  every: Share,
): Choice | undefined {
  // Which other parts a trace has is often an effect of the problem, so their attributes count only where they exist.
  const whole =
    role === 'related'
      ? { bad: sumBy(tallies, ({ bad }) => bad), all: sumBy(tallies, ({ all }) => all) }
      : every;
  const among = tallies.length;
  const isAmount =
    among > MAX_VALUES && !isIdName(name) && tallies.every(({ value }) => Number.isFinite(Number(value)));
  const rising = isAmount ? tallies.toSorted((a, b) => Number(a.value) - Number(b.value)) : [];
  // The added 1 lowers the share of rare values, so that a value with a single bad item does not come first.
  const worstFirst = tallies
    .toSorted((a, b) => b.bad / (b.all + 1) - a.bad / (a.all + 1))
    .slice(0, MAX_VALUES);
  let best:
    | { order: readonly Tally[]; length: number; fit: number; score: number; inside: Share }
    | undefined;
  for (const order of [worstFirst, rising, rising.toReversed()]) {
    let [bad, all, cost] = [0, 0, 0];
    for (const [i, tally] of order.entries()) {
      bad += tally.bad;
      all += tally.all;
      // The penalty for the search is the logarithm of the number of possible choices: of this many values among all,
      // or of a limit and its direction.
      cost = order === worstFirst ? cost + Math.log((among - i) / (i + 1)) : Math.log(2 * among);
      if (all === whole.all || bad / all <= shareOf(whole)) continue;
      const fit = logLikelihoodRatio(bad, all, whole.bad - bad, whole.all - all);
      const score = fit - cost;
      if (score > (best?.score ?? 0)) best = { order, length: i + 1, fit, score, inside: { bad, all } };
    }
  }
  if (best === undefined || best.inside.bad < every.bad * MIN_COVERED) return undefined;
  const values = best.order.slice(0, best.length).map(({ value }) => value);
  const edge = Number(values.at(-1));
  const range = best.order === rising ? { from: -Infinity, to: edge } : { from: edge, to: Infinity };
  return {
    name,
    role,
    values,
    among,
    range: best.order === worstFirst ? undefined : range,
    fit: best.fit,
    score: best.score,
    ...best.inside,
  };
}
