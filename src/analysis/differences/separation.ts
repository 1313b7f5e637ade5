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
  /** The positions of the bad units of which it is true. */
  readonly holders: readonly number[];
  /** How many times as large the median of one group is as that of the other. */
  readonly ratio: number;
  /** From a bad unit, or from a good one if the bad ones have nothing to show. */
  readonly shown: readonly Example[];
  /** The unit that `shown` is from. */
  readonly unit: Unit | undefined;
  /** How many items come before it in its unit, as a share of those of a good unit. */
  readonly when: number;
  /** The later differences that are folded into it. */
  readonly followers?: readonly Separation[];
}
