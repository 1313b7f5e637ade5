/**
 * The types of feature. A feature is something that is measured in each unit (a run, a stretch of time or a
 * request), so that bad and good units can be compared. An item is one line, span or metric point, and a kind
 * is all items of one type.
 */

import type { Quantity } from '#common/quantity';
import type { Example, ItemKind } from '../evidence/evidence.ts';
import type { Unit } from '../groups/unit.ts';

/**
 * From the easiest to read to the hardest. The first five are flags, true or false of a unit: it has a kind
 * (`presence`) or a field's value (`value`); an id is repeated or lacks its partner (`repeat`); items come in
 * a certain `order`; or an event falls between two steps (`interleaving`). The others are amounts: the `size`
 * of a number, the `share` of items with a value, and the `count` of items.
 */
export const FEATURE_TYPES = [
  'presence',
  'value',
  'repeat',
  'order',
  'interleaving',
  'size',
  'share',
  'count',
] as const;

export interface Feature {
  readonly type: (typeof FEATURE_TYPES)[number];
  readonly kinds: readonly ItemKind[];
  /** What is true of a unit with the value 1, or the name of a quantity. */
  readonly what: string;
  /**
   * What is true of a unit with the value 0. Without this text, a flag that the bad units lack gets no row.
   */
  readonly opposite?: string | undefined;
  /** The label or the name that a quote must show. */
  readonly focus?: string | undefined;
  readonly unit?: Quantity['unit'] | undefined;
}

export interface FeatureValue {
  readonly value: number;
  /** The items to quote as evidence of the value. */
  readonly shown: readonly Example[];
  /** How many items have the feature, and how many could. */
  readonly count?: number;
  readonly of?: number;
}

/** Features that one pass over the items of a unit measures. */
export interface Probe {
  readonly features: readonly Feature[];
  /** In the order of `features`. A feature is missing if it does not apply, such as a value of a line that the unit lacks. */
  read(unit: Unit): readonly (FeatureValue | undefined)[];
}

export function isFlag({ type }: Feature): boolean {
  return FEATURE_TYPES.indexOf(type) <= FEATURE_TYPES.indexOf('interleaving');
}
