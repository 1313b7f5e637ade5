/**
 * Merges the differences that say the same thing, so that each gets one row of the answer.
 *
 * A separation is a feature (something measured in each run, stretch of time or request) that tells the bad
 * group from the good one. Its `gap` is negative if the bad group has less of it. A kind is one type of line,
 * span or metric. An interleaving is an event that falls between two steps.
 */

import { isBanner, namesFailedTest } from '#catalog/tests/runners';
import { maxBy, memoize } from '#common/collections';
import type { ItemKind, SourceFile } from './evidence/evidence.ts';
import { withoutIncidentals } from './evidence/fields.ts';
import { FEATURE_TYPES, type Feature } from './features/feature.ts';
import type { Unit } from './groups/unit.ts';
import type { Separation } from './separation.ts';

/** Lower for a feature that is easier to read. A value that is there says more than one that is missing. */
export function plainness({ feature, gap }: Separation): number {
  // A port in a value mostly stands for a replica that another value names.
  const isIndirect =
    (gap < 0 || withoutIncidentals(feature.focus ?? '') !== (feature.focus ?? '')) &&
    (feature.type === 'value' || feature.type === 'share');
  return FEATURE_TYPES.indexOf(feature.type) + (isIndirect ? FEATURE_TYPES.length : 0);
}

/** Of several orders that separate alike, the closest two events are the race. */
function distanceMs({ shown }: Separation): number {
  const [first, last] = [shown[0], shown.at(-1)];
  return (first && last && Math.abs(last[0].store.timeOf(last[1]) - first[0].store.timeOf(first[1]))) || 0;
}

/**
 * Keeps the strongest separation for each kind or table column, for each value that several kinds share, and
 * for each block of lines. Two features are not merged just because they split the units alike, since a cause
 * and the failed assertion do that too.
 * @param common the kinds that both groups have
 */
export function fold(all: readonly Separation[], common: readonly ItemKind[]): Separation[] {
  const used = new Set<unknown>();
  const strongest = all.toSorted(
    (a, b) =>
      Number((b.score - a.score).toFixed(6)) || plainness(a) - plainness(b) || distanceMs(a) - distanceMs(b),
  );
  const isRestated = restatements(all);
  const interleaved = new Set<ItemKind | undefined>();
  const kept = strongest.filter((separation) => {
    const { type, kinds, focus } = separation.feature;
    if (type === 'interleaving') {
      const [, event] = kinds;
      if (interleaved.has(event) || isRestated(separation)) return false;
      interleaved.add(event);
      return true;
    }
    const column = kinds[0]?.isTable && focus?.split('=')[0];
    const keys = [
      ...(column ? [`${kinds[0]?.owner}\n${column}`] : kinds),
      ...(type === 'value' || type === 'share' ? [foldedLabel(focus)] : []),
    ];
    const isNew = !keys.some((key) => used.has(key));
    for (const key of isNew || kinds.length === 1 ? keys : []) used.add(key);
    return isNew;
  });
  const isLine = ({ feature, shown }: Separation): boolean =>
    feature.type === 'presence' && shown[0]?.[0].store.noun === 'line';
  return [...kept.filter((separation) => !isLine(separation)), ...foldBlocks(kept.filter(isLine), common)];
}

/**
 * Returns a test of whether an interleaving only restates a plainer feature that separates the groups as
 * well. That is so if the event has another order, is in only one group, or is missing between the steps and
 * has another count. It is also so if the event is rare and one of the steps has itself changed its order.
 */
function restatements(all: readonly Separation[]): (interleaving: Separation) => boolean {
  const byKind = new Map<ItemKind | undefined, Separation[]>();
  for (const separation of all) {
    const { type, kinds } = separation.feature;
    if (type === 'presence' || type === 'count' || (type === 'order' && kinds.length > 1))
      for (const kind of kinds) byKind.getOrInsert(kind, []).push(separation);
  }
  return ({ feature, gap, unit }) => {
    const [first, event, second] = feature.kinds;
    const has = (kind: ItemKind | undefined, type: Feature['type']): boolean =>
      (byKind.get(kind) ?? []).some(
        (other) => other.feature.type === type && Math.abs(other.gap) >= Math.abs(gap) - GAP_TOLERANCE,
      );
    const isRare = event !== undefined && (unit?.itemsOf(event).length ?? 0) < MIN_FREQUENT;
    return (
      has(event, 'order') ||
      has(event, 'presence') ||
      (gap < 0 && has(event, 'count')) ||
      (isRare && (has(first, 'order') || has(second, 'order')))
    );
  };
}

/** An event with fewer items in a unit is rare. */
const MIN_FREQUENT = 3;
/**
 * A gap that is smaller by this much still separates as well, since two features seldom apply to quite the
 * same units.
 */
const GAP_TOLERANCE = 0.1;

/**
 * `api-2` for both `upstream=api-2` and `node=api-2`. A value under 3 characters, or one like `true`, means
 * nothing without its key and keeps it.
 */
function foldedLabel(label = ''): string {
  const value = label.slice(label.indexOf('=') + 1);
  return value.length >= 3 && !/^(?:true|false|null|none)$/i.test(value) ? value : label;
}

/** The lines of one report are at most this far apart. */
const BLOCK_GAP_LINES = 10;
const ERROR_WORDS = [/(?:Error|Exception)\b/, /\b(?:assert|fail|error|panic)/i];

/** How clearly a line states an error: 0 if it does not. */
export function errorWorth(text: string): number {
  return ERROR_WORDS.filter((words) => words.test(text)).length;
}

/**
 * Keeps one line of each block, such as a printed stack trace: the line that states the error best. A block
 * is nearby lines that the same units have, with one time or none, and with no line between them that both
 * groups have.
 */
function foldBlocks(separations: readonly Separation[], common: readonly ItemKind[]): Separation[] {
  const placed = separations.flatMap((separation) =>
    separation.shown.map(([{ store }, item]) => {
      const file = store.fileOf(item);
      const { side, name } = file;
      const key = [side, name, store.timeOf(item), separation.values.join('')].join();
      return { separation, key, file, line: store.lineOf(item), quote: () => store.quote(item) };
    }),
  );
  placed.sort((a, b) => (a.key === b.key ? a.line - b.line : a.key < b.key ? -1 : 1));
  const commonLinesOf = memoize((unit: Unit | undefined) =>
    common.flatMap(
      (kind) =>
        unit?.itemsOf(kind).map((item) => [kind.store.fileOf(item), kind.store.lineOf(item)] as const) ?? [],
    ),
  );
  const isApart = (unit: Unit | undefined, file: SourceFile, from: number, to: number): boolean =>
    to - from > BLOCK_GAP_LINES ||
    (to - from > 1 &&
      commonLinesOf(unit).some(([lineFile, line]) => lineFile === file && line > from && line < to));
  const blocks: (typeof placed)[] = [];
  for (const [i, entry] of placed.entries()) {
    const previous = placed[i - 1];
    if (previous?.key === entry.key && !isApart(entry.separation.unit, entry.file, previous.line, entry.line))
      blocks.at(-1)?.push(entry);
    else blocks.push([entry]);
  }
  const chosen = blocks.flatMap(
    (block) => maxBy(block, ({ quote }) => (block.length > 1 ? reportWorth(quote()) : 0)) ?? [],
  );
  const isHeading = (text: string): boolean => isBanner(text) && !namesFailedTest(text);
  const headings = new Set(
    chosen.filter(({ separation, quote }) => separation.gap > 0 && isHeading(quote())),
  );
  const isNamed = headings.size > 0 && chosen.some(({ quote }) => namesFailedTest(quote()));
  return chosen.flatMap((candidate) => (isNamed && headings.has(candidate) ? [] : candidate.separation));
}

/**
 * How well a line stands for its block. A failed test's name (1.5 or more) ranks above a word of failure (1).
 * A line such as `AssertionError`, which also names an exception, gets 2. A heading (-1) is last.
 */
function reportWorth(text: string): number {
  if (namesFailedTest(text)) return Math.max(1, errorWorth(text)) + 0.5;
  return isBanner(text) ? -1 : errorWorth(text);
}
