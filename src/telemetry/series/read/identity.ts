import type { Series } from '../series.ts';
import type { Labels } from './labels.ts';
import type { SortedPoints } from './points.ts';
import type { Unit } from './units.ts';

/** What a reader knows about a series besides its points. Its id is `prefix`, `metric` and `shown`. */
export interface SeriesIdentity {
  readonly metric: string;
  readonly labels: Labels;
  /** The owner and a colon or the separator that its column has, or empty. */
  readonly prefix: string;
  /** The labels that the id shows. */
  readonly shown: Labels;
  readonly kind: Series['kind'];
  readonly unit: Unit | undefined;
  readonly clock: Series['clock'];
  /** For a series from a table: its name as written there. */
  readonly header?: string | undefined;
  /** The labels that are constant in the first rows of its table, and may turn out to be states. */
  readonly traits?: readonly string[];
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
