/**
 * The features that involve three kinds of item (types of line or span): whether an event falls between two
 * steps, as a flush between a write and its read. A race often shows only in this way. The steps are two
 * kinds that follow each other, and the event is any third kind. A unit is one run, and a probe measures the
 * features of one pair of steps in a unit.
 */

import { partitionPoint } from '#common/binary-search';
import { distinct, maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import type { Example, ItemKind } from '../evidence/evidence.ts';
import type { Unit } from '../groups/unit.ts';
import type { FeatureValue, Probe } from './feature.ts';
import { type End, firstsOf, idNameOf, leadOf, MAX_KINDS, type Pairing, pairsOf } from './of-pairs.ts';
import { eventOf, subjectOf } from './wording.ts';

/** A step is paired with this many of the next steps of its service, since other work may log among them. */
const REACH = 3;
/** The most searches for an event between two steps, in all units together. The rarest steps come first. */
const MAX_SEARCHES = 3_000_000;

/** Two steps that follow each other. */
interface Steps {
  readonly first: ItemKind;
  readonly second: ItemKind;
  /** The name of the id that pairs their items, if one does. */
  readonly id?: string;
  /** The items that belong together in a unit. */
  itemsIn(unit: Unit): readonly (readonly [first: number, second: number])[];
}

/** The choice of the steps does not depend on which units are bad, or the test would not hold. */
export function probesOfInterleavings({ once, repeated, linked }: Pairing, units: readonly Unit[]): Probe[] {
  const events = [...repeated.slice(0, MAX_KINDS), ...once.slice(0, MAX_KINDS)];
  const isLinked = (a: ItemKind, b: ItemKind): boolean =>
    linked.some((ends) => ends.every(({ kind }) => kind === a || kind === b));
  const steps = [
    ...neighborsAmong(once, units),
    ...linked.flatMap(([a, b]) => [stepsById(a, b), stepsById(b, a)]),
    ...pairsOf(repeated.slice(0, MAX_KINDS))
      .filter(([a, b]) => !isLinked(a, b))
      .flatMap(([a, b]) => [stepsInTurn(a, b), stepsInTurn(b, a)])
      .filter((pair) => units.every((unit) => alternate(pair, unit))),
  ];
  let searches = 0;
  return steps
    .filter(({ first }) => {
      searches += events.length * sumBy(units, (unit) => Math.max(1, unit.itemsOf(first).length));
      return searches <= MAX_SEARCHES;
    })
    .map((pair) =>
      interleavingProbe(
        pair,
        events.filter((kind) => kind !== pair.first && kind !== pair.second),
      ),
    );
}

/**
 * Pairs the kinds that occur once with their close successors, by their order in the unit that has the most
 * of these kinds.
 */
function neighborsAmong(kinds: readonly ItemKind[], units: readonly Unit[]): Steps[] {
  const stepsOf = (unit: Unit): Example[] =>
    kinds.flatMap((kind) =>
      unit
        .itemsOf(kind)
        .slice(0, 1)
        .map((item): Example => [kind, item]),
    );
  const ordered = (maxBy(units.map(stepsOf), ({ length }) => length) ?? [])
    .sort((a, b) => leadOf(...b, ...a))
    .map(([kind]) => kind);
  const byOwner = Map.groupBy(ordered, ({ owner }) => owner);
  return ordered.flatMap((first, i) => {
    const ofOwner = byOwner.get(first.owner) ?? [];
    const next = ofOwner.indexOf(first) + 1;
    return distinct(ordered.slice(i + 1, i + 2), ofOwner.slice(next, next + REACH)).map((second) =>
      stepsById({ kind: first }, { kind: second }),
    );
  });
}

function stepsById(a: End, b: End): Steps {
  return {
    first: a.kind,
    second: b.kind,
    ...(a.field && { id: idNameOf(a) }),
    itemsIn(unit) {
      const seconds = firstsOf(b, unit);
      return [...firstsOf(a, unit)].flatMap(([id, item]) => {
        const partner = seconds.get(id);
        return partner === undefined ? [] : [[item, partner] as const];
      });
    },
  };
}

/** Without an id, the nth item of one kind belongs to the nth of the other. */
function stepsInTurn(first: ItemKind, second: ItemKind): Steps {
  return {
    first,
    second,
    itemsIn: (unit) => unit.itemsOf(second).map((item, i) => [unit.itemsOf(first)[i] ?? 0, item]),
  };
}

/** Whether two steps take turns in a unit. The last turn may be unfinished. */
function alternate({ first, second }: Steps, unit: Unit): boolean {
  const [firsts, seconds] = [unit.itemsOf(first), unit.itemsOf(second)];
  return (
    [0, 1].includes(firsts.length - seconds.length) &&
    seconds.every((item, i) => {
      const [before = 0, after] = [firsts[i], firsts[i + 1]];
      return (
        leadOf(first, before, second, item) > 0 &&
        (after === undefined || leadOf(second, item, first, after) > 0)
      );
    })
  );
}

const NOT_BETWEEN: FeatureValue = { value: 0, shown: [] };

function interleavingProbe({ first, second, id, itemsIn }: Steps, events: readonly ItemKind[]): Probe {
  const nameOf = (kind: ItemKind, position: string): string =>
    kind.name === '' ? `the ${position}` : subjectOf(kind, 'the', false);
  const between = `between ${nameOf(first, 'first')} and ${nameOf(second, 'third')}${id ? `, which have the same ${id}` : ''}`;
  return {
    features: events.map((kind) => ({
      type: 'interleaving',
      kinds: [first, kind, second],
      what: `${eventOf(kind, 'second')} ${between}`,
      opposite: `nothing like ${nameOf(kind, 'second line')} comes ${between}`,
    })),
    read(unit) {
      const pairs = itemsIn(unit).filter(([start, end]) => leadOf(first, start, second, end) > 0);
      if (pairs.length === 0) return [];
      return events.map((kind): FeatureValue => {
        const items = unit.itemsOf(kind);
        for (const [start, end] of pairs) {
          const item =
            items[partitionPoint(items.length, (i) => leadOf(first, start, kind, items[i] ?? 0) <= 0)];
          if (item !== undefined && leadOf(kind, item, second, end) > 0)
            return {
              value: 1,
              shown: [
                [first, start],
                [kind, item],
                [second, end],
              ],
            };
        }
        return NOT_BETWEEN;
      });
    },
  };
}
