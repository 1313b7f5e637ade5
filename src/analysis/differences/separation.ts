/**
 * The result of a comparison for one feature. A feature is something measured in each unit (a run, a stretch
 * of time or a request) of a bad and a good group. The `Cut` is the threshold that splits its values best.
 */
import type { Example } from './evidence/evidence.ts';
import type { Feature, Probe } from './features/feature.ts';
import type { Unit } from './groups/unit.ts';
import type { Cut } from './significance.ts';

/** A feature that tells the groups apart. */
export interface Separation extends Cut {
  readonly feature: Feature;
  readonly probe: Probe;
  /** The feature's value in each unit that was tested, the bad units first. */
  readonly values: Float64Array;
  /** The positions of the bad units that show the difference. */
  readonly holders: readonly number[];
  /** How many times as large the median of one group is as that of the other. */
  readonly ratio: number;
  /**
   * The items (lines, spans or points) to quote: from a bad unit, or from a good one if the bad units have
   * nothing to show.
   */
  readonly shown: readonly Example[];
  /** The unit that `shown` is from. */
  readonly unit: Unit | undefined;
  /**
   * How early the difference shows: the number of items before it in its unit, as a share of the items of a
   * good unit.
   */
  readonly when: number;
  /** The later differences that are folded into it. */
  readonly followers?: readonly Separation[];
}
