/**
 * The features that involve two kinds of item (types of line or span), in any files: which kind comes first,
 * and whether one kind is missing for an id of the other. A feature is measured in each unit, which is a run
 * or a request. An `End` is one half of a pair.
 */

import { sumBy } from '#common/counting';
import type { Example, ItemField, ItemKind } from '../evidence/evidence.ts';
import type { Unit } from '../groups/unit.ts';
import type { Feature, FeatureValue, Probe } from './feature.ts';
import { actorOf, eventOf } from './wording.ts';

/**
 * At most this many kinds are paired, the rarest first. The limit applies separately to kinds that occur
 * about once and to kinds with ids.
 */
export const MAX_KINDS = 60;
/** Kinds are joined by their ids, the rarest first, until they have this many items in all. */
const MAX_JOINED_ITEMS = 3_000_000;
/** A kind occurs "about once" if the units that have it have at most this many of its items on average. */
const ABOUT_ONCE = 1.2;
/** Two fields hold the same ids if this share of the smaller set of ids is also in the larger set. */
const MIN_SHARED = 0.5;

/** A kind, and its id if items are paired by that. */
export interface End {
  readonly kind: ItemKind;
  readonly field?: ItemField;
}

/** The kinds that at least half of all units have, the rarest first. */
export interface Pairing {
  /** `once` has the kinds that a unit has about once, and `repeated` the others. */
  readonly once: readonly ItemKind[];
  readonly repeated: readonly ItemKind[];
  /** The pairs of repeated kinds that have the same ids. */
  readonly linked: readonly (readonly [End, End])[];
  /** How many kinds are beyond the limits. */
  readonly skipped: number;
}

/** @param joinsIds false for requests, whose items all have the same id */
export function pairKinds(kinds: readonly ItemKind[], units: readonly Unit[], joinsIds: boolean): Pairing {
  const common = kinds
    .filter(({ store }) => store.noun !== 'metric')
    .map((kind) => {
      const having = units.filter((unit) => unit.itemsOf(kind).length > 0);
      return { kind, having, items: sumBy(having, (unit) => unit.itemsOf(kind).length) };
    })
    .filter(({ having }) => 2 * having.length >= units.length)
    .sort((a, b) => a.items - b.items);
  const single = common.filter(({ having, items }) => items <= ABOUT_ONCE * having.length);
  const keyed = common.flatMap((entry) =>
    joinsIds && !single.includes(entry)
      ? entry.kind
          .fields()
          .flatMap((field) =>
            field.isId && isKey({ ...entry, field }, entry.having[0]) ? { ...entry, field } : [],
          )
      : [],
  );
  let joined = 0;
  const affordable = keyed.slice(0, MAX_KINDS).filter(({ items }) => {
    joined += items;
    return joined <= MAX_JOINED_ITEMS;
  });
  const linked = pairsOf(affordable).filter(([a, b]) => {
    const unit = a.having.find((candidate) => candidate.itemsOf(b.kind).length > 0);
    if (unit === undefined || a.kind === b.kind) return false;
    const [ours, theirs] = [firstsOf(a, unit), firstsOf(b, unit)];
    return (
      sumBy(ours.keys(), (id) => Number(theirs.has(id))) >= MIN_SHARED * Math.min(ours.size, theirs.size)
    );
  });
  return {
    once: single.map(({ kind }) => kind),
    repeated: common.flatMap((entry) => (single.includes(entry) ? [] : entry.kind)),
    linked,
    skipped: Math.max(0, single.length - MAX_KINDS) + keyed.length - affordable.length,
  };
}

export function probesOfPairs({ once, linked }: Pairing): Probe[] {
  const ends = once.slice(0, MAX_KINDS).map((kind): End => ({ kind }));
  return [...pairsOf(ends), ...linked].map(([a, b]) => pairProbe(a, b));
}

export function pairsOf<Item>(items: readonly Item[]): [Item, Item][] {
  return items.flatMap((item, i) => items.slice(0, i).map((other): [Item, Item] => [other, item]));
}

/** Whether most items of a unit have an id of their own. */
function isKey(end: End, unit: Unit | undefined): boolean {
  return unit !== undefined && 2 * firstsOf(end, unit).size > unit.itemsOf(end.kind).length;
}

/** The first item with each id. Without a field, all items have the same. */
export function firstsOf({ kind, field }: End, unit: Unit): Map<number, number> {
  const firsts = new Map<number, number>();
  for (const item of unit.itemsOf(kind)) {
    const id = field?.read(item) ?? 0;
    if (!firsts.has(id) && !Number.isNaN(id)) firsts.set(id, item);
  }
  return firsts;
}

export function idNameOf({ field }: End): string {
  return field?.name ? `"${field.name}"` : 'id';
}

function pairProbe(a: End, b: End): Probe {
  const id = idNameOf(a);
  const featuresOf = ({ kind: first }: End, { kind: second }: End): Feature[] => {
    const [one, other] = [eventOf(first, 'first'), eventOf(second, 'second')];
    const kinds = [first, second];
    return [
      {
        type: 'order',
        kinds,
        what: `${one} before ${other.replace(`${actorOf(first)} `, '')}${a.field ? `, for the same ${id}` : ''}`,
      },
      {
        type: 'repeat',
        kinds,
        what: `${one} for an id${a.field?.name ? ` in ${id}` : ''}, but ${other} only for other ids`,
      },
    ];
  };
  return {
    features: [...featuresOf(a, b), ...featuresOf(b, a)],
    read(unit) {
      const [ours, theirs] = [firstsOf(a, unit), firstsOf(b, unit)];
      if (ours.size === 0 || theirs.size === 0) return [];
      return [...compare(a, ours, b, theirs), ...compare(b, theirs, a, ours)];
    },
  };
}

/** Whether an item of one end comes before its partner, and whether one has none. */
function compare(
  a: End,
  ours: ReadonlyMap<number, number>,
  b: End,
  theirs: ReadonlyMap<number, number>,
): (FeatureValue | undefined)[] {
  let [before, alone]: (Example[] | undefined)[] = [];
  let isOrdered = false;
  for (const [id, item] of ours) {
    const partner = theirs.get(id);
    const lead = partner === undefined ? Number.NaN : leadOf(a.kind, item, b.kind, partner);
    isOrdered ||= Boolean(lead);
    if (partner === undefined)
      alone ??= [
        [a.kind, item],
        [b.kind, theirs.values().next().value ?? 0],
      ];
    else if (lead > 0)
      before ??= [
        [a.kind, item],
        [b.kind, partner],
      ];
  }
  const readingOf = (shown: Example[] = []): FeatureValue => ({ value: Number(shown.length > 0), shown });
  return [isOrdered ? readingOf(before) : undefined, a.field && readingOf(alone)];
}

/**
 * Positive if `item` comes before `other`, and negative if after. Zero if that is unknown: they are in two
 * files, and have the same time or none.
 */
export function leadOf(
  { store: ours }: ItemKind,
  item: number,
  { store: theirs }: ItemKind,
  other: number,
): number {
  const isOneFile = ours.fileOf(item) === theirs.fileOf(other);
  return (
    theirs.timeOf(other) - ours.timeOf(item) || (isOneFile ? theirs.lineOf(other) - ours.lineOf(item) : 0)
  );
}
