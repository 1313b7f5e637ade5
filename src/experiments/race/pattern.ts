/**
 * Learns a pattern from the outcomes of repeated, identical runs (the samples), and finds where another outcome does
 * not fit. A value that is equal in all samples is fixed, and must match exactly. A value that varies, such as a time
 * or an id, is a slot, which accepts other values of its type. This keeps ordinary variation from being reported as a
 * race.
 */

import { type Fields, generalPath, hasFields, isList, type Leaf, type Path, type Value } from './outcome.ts';

export type Pattern =
  | { readonly form: 'fixed'; readonly value: Leaf }
  | Slot
  /** A text of which some words vary. */
  | { readonly form: 'words'; readonly parts: readonly Pattern[] }
  | { readonly form: 'fields'; readonly fields: ReadonlyMap<string, Pattern> }
  | Items
  /** The samples disagree in the shape of this value, such as the length of a list. Any value fits. */
  | { readonly form: 'unstable' };

/**
 * A value that varies. Ids that were equal in the samples must stay equal, and ids that differed must still differ.
 */
interface Slot {
  readonly form: 'slot';
  readonly samples: readonly Leaf[];
  readonly isId: boolean;
  /** What stands before the id in all runs, as in `/carts/ID`. The samples lack it. */
  readonly prefix?: string;
}

interface Items {
  readonly form: 'items';
  readonly items: readonly Pattern[];
  /**
   * Set if the order of the items varies: the words that all samples have, by which the items are sorted for
   * comparison.
   */
  readonly stable?: ReadonlySet<string>;
  /** Set for an object whose keys vary. Its items are its entries. */
  readonly isKeyed?: boolean;
}

export interface Difference {
  readonly path: Path;
  /**
   * For an id: the path of the id that it was compared with, and whether the two are equal in the outcome that does
   * not fit.
   */
  readonly other?: { readonly path: Path; readonly isEqual: boolean };
}

/** The separators between words. `split` keeps them because of the group, so words have the even positions. */
const BETWEEN = /([\s"'`,;(){}[\]=]+)/;
const TIME = /\d{4}-\d\d-\d\d|\d\d:\d\d|^[\d.]+[a-zµ]{0,2}$/;
/** Times within half an hour of the samples count as the same reading of the clock. */
const SAME_TIME_MS = 30 * 60_000;
/** A varying text needs this length to count as an id, such as `3f9a07c2`. */
const MIN_ID_CHARS = 8;
/** A larger number is taken for a timestamp: 1e9 seconds since 1970 is the year 2001. */
const MAX_COUNT = 1e9;

/**
 * The pattern of some samples.
 * @param loose paths, with `*` for each index, of numbers and booleans that vary in other runs
 */
export function patternOf(samples: readonly Value[], loose: ReadonlySet<string>, path: Path = []): Pattern {
  const [first] = samples;
  if (samples.every(isList)) return itemsOf(samples, loose, path);
  if (samples.every(hasFields)) {
    const keys = Object.keys(first ?? {});
    const hasKeys = (one: Fields): boolean =>
      Object.keys(one).length === keys.length && keys.every((key) => Object.hasOwn(one, key));
    if (samples.every(hasKeys)) {
      const of = (key: string): Pattern =>
        patternOf(
          samples.map((one) => one[key]),
          loose,
          [...path, key],
        );
      return { form: 'fields', fields: new Map(keys.map((key) => [key, of(key)])) };
    }
    // The result of an operation has either `value` or `error`, so varying keys there mean an unstable shape.
    const entries =
      path[0] === 'results' && path.length === 2
        ? undefined
        : itemsOf(samples.map(Object.entries), loose, path);
    return entries?.form === 'items' ? { ...entries, isKeyed: true } : { form: 'unstable' };
  }
  if (!samples.every(isLeaf)) return { form: 'unstable' };
  if (samples.every((one) => one === first)) {
    const isLoose = loose.has(generalPath(path));
    return isLoose && (typeof first === 'number' || typeof first === 'boolean')
      ? { form: 'slot', samples, isId: false }
      : { form: 'fixed', value: first as Leaf };
  }
  const texts = samples.map((one) => (typeof one === 'string' ? one.split(BETWEEN) : []));
  const [words = []] = texts;
  if (words.length > 1 && texts.every(({ length }) => length === words.length))
    return {
      form: 'words',
      parts: words.map((_, i) =>
        patternOf(
          texts.map((text) => text[i]),
          loose,
          path,
        ),
      ),
    };
  const isToken = (one: Leaf): boolean =>
    typeof one === 'string' && one.length >= MIN_ID_CHARS && !TIME.test(one) && !BETWEEN.test(one);
  const isNew = new Set(samples).size === samples.length;
  const prefix =
    typeof first === 'string'
      ? first.slice(0, Math.max(first.lastIndexOf('/'), first.lastIndexOf(':')) + 1)
      : '';
  const rests = samples.map((one) =>
    String(one).startsWith(prefix) ? String(one).slice(prefix.length) : '',
  );
  if (isNew && prefix !== '' && rests.every(isToken))
    return { form: 'slot', samples: rests, isId: true, prefix };
  return { form: 'slot', samples, isId: isNew && (samples.every(isToken) || isCounter(samples)) };
}

/** Whether the samples are whole numbers below `MAX_COUNT` that grow from run to run. */
export function isCounter(samples: readonly Leaf[]): boolean {
  const counts = samples.map((one) => (/^\d{1,9}$/.test(String(one)) ? Number(one) : Number.NaN));
  return counts.every((count, i) => count < MAX_COUNT && count > (counts[i - 1] ?? -1));
}

/**
 * Whether a value is a time far from the samples' times, which are close together. Such a time is a real difference:
 * an expiry may have been extended once instead of twice.
 */
function isOtherTime({ samples }: Slot, value: Value): boolean {
  const [time = Number.NaN, ...times] = [value, ...samples].map((one) => {
    if (typeof one === 'string') return /^\d{4}-\d\d-\d\d[T ]/.test(one) ? Date.parse(one) : Number.NaN;
    // Numbers below 1e10 are seconds and numbers below 1e13 are milliseconds. Both ranges end in the year 2286.
    return typeof one === 'number' && one > MAX_COUNT && one < 1e13
      ? one < 1e10
        ? 1_000 * one
        : one
      : Number.NaN;
  });
  const isNear = (other: number): boolean => Math.abs(other - (times[0] ?? 0)) < SAME_TIME_MS;
  return times.every(isNear) && !isNear(time);
}

function isLeaf(value: Value): value is Leaf {
  return typeof value !== 'object' || value === null;
}

function itemsOf(lists: readonly (readonly Value[])[], loose: ReadonlySet<string>, path: Path): Pattern {
  const [first = []] = lists;
  if (lists.some(({ length }) => length !== first.length)) return { form: 'unstable' };
  const stable = lists
    .map((list) => new Set(list.flatMap((item) => wordsIn(item))))
    .reduce((a, b) => a.intersection(b));
  const keys = lists.map((list) => list.map((item) => keyOf(item, stable)));
  const agree = (all: readonly string[][]): boolean => new Set(all.map((list) => list.join('\n'))).size === 1;
  const isUnordered = !agree(keys) && agree(keys.map((list) => list.toSorted()));
  const aligned = lists.map((list) =>
    isUnordered ? sortedEntries(list, stable).map(([, item]) => item) : list,
  );
  const items = first.map((_, i) =>
    patternOf(
      aligned.map((list) => list[i]),
      loose,
      [...path, i],
    ),
  );
  return { form: 'items', items, ...(isUnordered && { stable }) };
}

function wordsIn(value: Value, at = ''): string[] {
  if (isLeaf(value))
    return String(value)
      .split(BETWEEN)
      .map((word) => `${at}=${word}`);
  const words = Object.entries(value).flatMap(([key, member]) =>
    wordsIn(member, isList(value) ? at : `${at}.${key}`),
  );
  return words.sort();
}

function keyOf(item: Value, stable: ReadonlySet<string>): string {
  return JSON.stringify(wordsIn(item).filter((word) => stable.has(word)));
}

function sortedEntries(
  list: readonly Value[],
  stable: ReadonlySet<string>,
): [index: number, item: Value, key: string][] {
  const entries = list.map((item, i): [number, Value, string] => [i, item, keyOf(item, stable)]);
  return entries.sort(([, , a], [, , b]) => Number(a > b) - Number(a < b));
}

/** The outermost places at which an outcome does not fit. */
export function differencesOf(pattern: Pattern, outcome: Value): Difference[] {
  /**
   * `met` has the first place and value of each id, keyed by its samples. `taken` has the first id with each field
   * name and value.
   */
  const [met, taken] = [
    new Map<string, { path: Path; value: Value }>(),
    new Map<string, { path: Path; slot: Slot }>(),
  ];

  function ofId(slot: Slot, value: Value, path: Path): Difference[] {
    const first = met.getOrInsert(slot.samples.join('\n'), { path, value });
    if (String(first.value) !== String(value)) return [{ path, other: { path: first.path, isEqual: false } }];
    const twin = taken.getOrInsert(`${generalPath(path.slice(-1))} ${value}`, { path, slot });
    const wereDistinct = twin.slot.samples.every((sample, i) => String(sample) !== String(slot.samples[i]));
    return wereDistinct ? [{ path, other: { path: twin.path, isEqual: true } }] : [];
  }

  function ofItems({ items, stable, isKeyed }: Items, value: Value, path: Path): Difference[] {
    const list = isKeyed ? hasFields(value) && Object.entries(value) : isList(value) && value;
    if (!list || list.length !== items.length) return [{ path }];
    const entries = stable ? sortedEntries(list, stable) : [...list.entries()];
    const found = entries.flatMap(([index, item], i) => compare(items[i] as Pattern, item, [...path, index]));
    // The indexes of sorted items or of an object's entries mean nothing to a reader, so the whole value is reported.
    return found.length > 0 && (stable || isKeyed) ? [{ path }] : found;
  }

  function compare(part: Pattern, value: Value, path: Path): Difference[] {
    switch (part.form) {
      case 'fixed':
        return part.value === value ? [] : [{ path }];
      case 'slot': {
        const typeOf = (one: Value): string => (one === null ? 'null' : typeof one);
        if (!part.samples.some((sample) => typeOf(sample) === typeOf(value))) return [{ path }];
        const { prefix = '' } = part;
        if (!String(value).startsWith(prefix) || isOtherTime(part, value)) return [{ path }];
        return part.isId ? ofId(part, prefix ? String(value).slice(prefix.length) : value, path) : [];
      }
      case 'words': {
        const words = typeof value === 'string' ? value.split(BETWEEN) : [];
        if (words.length !== part.parts.length) return [{ path }];
        return part.parts.flatMap((word, i) => compare(word, words[i], path)).slice(0, 1);
      }
      case 'fields': {
        if (!hasFields(value)) return [{ path }];
        const others = Object.keys(value).filter((key) => !part.fields.has(key));
        if (others.length > 0 && path[0] === 'results' && path.length === 2) return [{ path }];
        return [
          ...part.fields
            .entries()
            .flatMap(([key, field]) =>
              compare(field, Object.hasOwn(value, key) ? value[key] : undefined, [...path, key]),
            ),
          ...others.map((key) => ({ path: [...path, key] })),
        ];
      }
      case 'items':
        return ofItems(part, value, path);
      case 'unstable':
        return [];
    }
  }

  return compare(pattern, outcome, []);
}

/** Each part of a pattern with its path, the outer ones first. */
export function* partsOf(pattern: Pattern, path: Path = []): Generator<[Pattern, Path]> {
  yield [pattern, path];
  if (pattern.form === 'words') for (const part of pattern.parts) yield [part, path];
  if (pattern.form === 'fields')
    for (const [key, field] of pattern.fields) yield* partsOf(field, [...path, key]);
  if (pattern.form === 'items')
    for (const [i, item] of pattern.items.entries()) yield* partsOf(item, [...path, i]);
}
