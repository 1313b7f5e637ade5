/**
 * The types of an unfinished series. Each format's reader describes a series with a `SeriesIdentity`. assemble.ts
 * adds the points to make a `SeriesDraft`, and turns the drafts into the final `Series`.
 */

import type { Series } from '../series.ts';
import type { Labels } from './labels.ts';
import type { SortedPoints } from './points.ts';
import type { Unit } from './units.ts';

/**
 * What a reader knows about a series besides its points. The id is `prefix`, `metric` and `shown` in a row:
 * `cart:latency{path="/a"}`.
 */
export interface SeriesIdentity {
  readonly metric: string;
  readonly labels: Labels;
  /**
   * The owner (node or service) and a separator, such as `cart:`, or `cart-` for a column named `cart-cpu`. Empty
   * if the id shows no owner.
   */
  readonly prefix: string;
  /** The labels that the id shows. */
  readonly shown: Labels;
  readonly kind: Series['kind'];
  readonly unit: Unit | undefined;
  readonly clock: Series['clock'];
  /** For a series from a table: its name as written there. */
  readonly header?: string | undefined;
  /**
   * The labels that do not change within a series in the first rows of a table, but may change later. See
   * late-states.ts.
   */
  readonly possibleStates?: readonly string[];
  /** Whether the values of several processes add up to that of their service. */
  readonly isAdditive?: boolean;
}

/** A complete series that has no id yet. */
export interface SeriesDraft extends SeriesIdentity, SortedPoints {
  readonly node: string | undefined;
  readonly group: string | undefined;
  readonly file: string;
  readonly parts?: Series['parts'];
  readonly points: number;
  readonly derived?: Series['derived'];
  readonly resets?: Series['resets'];
}
