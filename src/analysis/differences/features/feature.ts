/** What can be measured in a unit. */

import type { Quantity } from '#common/quantity';
import type { Example, ItemKind } from '../evidence/evidence.ts';
import type { Unit } from '../groups/unit.ts';

/** From the plainest to the least plain. The first five are true or false of a unit. */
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
  /** What is true of a unit with the value 0. Without it, that is not worth a row. */
  readonly opposite?: string | undefined;
  /** The label or the name that a quote must show. */
  readonly focus?: string | undefined;
  readonly unit?: Quantity['unit'] | undefined;
}

export interface FeatureValue {
  readonly value: number;
  /** The items that show it. */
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
