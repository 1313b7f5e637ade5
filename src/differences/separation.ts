import type { Example } from './evidence/evidence.ts';
import type { Feature, Probe } from './features/feature.ts';
import type { Unit } from './groups/unit.ts';
import type { Cut } from './significance.ts';

/** A feature that tells the groups apart. */
export interface Separation extends Cut {
  readonly feature: Feature;
  readonly probe: Probe;
  /** Its value in each unit that was tested, the bad ones first. */
  readonly values: Float64Array;
  /** How many times as large the median of one group is as that of the other. */
  readonly ratio: number;
  /** From a bad unit, or from a good one if the bad ones have nothing to show. */
  readonly shown: readonly Example[];
  /** The unit that `shown` is from. */
  readonly unit: Unit | undefined;
  /** How far into its unit it shows, from 0 to 1. */
  readonly when: number;
}
