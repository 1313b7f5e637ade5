/**
 * The types of metric data. A series is the values of one quantity over time, and a state is a column of text beside
 * such values, like `Running` or `down`.
 */

/** One measured quantity of one owner. */
export interface Series {
  /** Unique among the series of a call, and shown in answers: `cart:latency_ms`, `up{job="api"}`. */
  readonly id: string;
  /** The quantity without its owner or labels. Equal for the same quantity on different nodes. */
  readonly metric: string;
  /** The instance that the series belongs to: a pod, host or node, or else the service. */
  readonly node: string | undefined;
  /** The service or job of the node. */
  readonly group: string | undefined;
  /** All labels, including those that name the node and the group. */
  readonly labels: Readonly<Record<string, string>>;
  /** As the file declares it. A table declares nothing. A `delta` counts events since the previous point. */
  readonly kind: 'gauge' | 'counter' | 'delta' | 'unknown';
  /** The unit of `values`, if the file gives one. */
  readonly unit: string | undefined;
  /** Relative to the root. */
  readonly file: string;
  /** Set if several files hold the series' points. */
  readonly parts?: readonly Part[] | undefined;
  /**
   * Ascending and distinct. Epoch milliseconds, or milliseconds since the start if `clock` is `elapsed`, or row numbers
   * if it is `rows`. Series of one table may share the array.
   */
  readonly times: Float64Array;
  readonly clock: 'epoch' | 'elapsed' | 'rows';
  /** As long as `times`. NaN marks a missing value. */
  readonly values: Float64Array;
  /** The number of values in the input. It exceeds the number kept if the series was thinned. */
  readonly points: number;
  /**
   * Set if points were dropped to bound memory. The kept ones are then a uniform sample; those of a `delta` still count
   * the events of one original interval.
   */
  readonly thinned?: Thinned | undefined;
  /** Set for a statistic per interval (`p50`, `p95`, `p99` or `mean`) of the histogram or summary named `from`. */
  readonly derived?: { readonly from: string; readonly statistic: string } | undefined;
  /** Set for the sum of several processes, which does not fall when one of them starts again. */
  readonly resets?: readonly Reset[] | undefined;
}

/** A file with some of the points of a series, and the time of the first of those points. */
export interface Part {
  readonly file: string;
  start: number;
}

/** A counter that fell back. */
export interface Reset {
  readonly time: number;
  readonly before: number;
  readonly after: number;
}

/** The extremes that would be lost when a series is thinned, that is, when points are dropped to bound memory. */
export interface Thinned {
  /** For each kept point, the extremes from it up to the next kept one. */
  readonly min: Float64Array;
  readonly max: Float64Array;
}

/** A column of text that changes within a series, or tells of a failure. */
export interface State {
  /** The name of the column. */
  readonly name: string;
  readonly node: string | undefined;
  readonly group: string | undefined;
  /** The other labels that say what has the state, such as the name of an interface. */
  readonly of: readonly string[];
  readonly clock: Series['clock'];
  /** `report`: each value is a cell with the text of an error. `lasting`: its only value is a word of failure. */
  readonly kind?: 'report' | 'lasting';
  /** For a `lasting` state: the value on each node where the state is healthy. */
  readonly peers?: readonly string[];
  /** In time order. Without a `kind` there are at least two, and each differs from the one before. */
  readonly values: readonly StateValue[];
}

/** A value of a state, with the first row that has it. */
export interface StateValue {
  readonly value: string;
  readonly time: number;
  readonly file: string;
  readonly line: number;
}

/** The file that holds the point of a time. */
export function fileAt({ file, parts }: Series, time: number): string {
  return parts?.findLast(({ start }) => start <= time)?.file ?? file;
}

/** The service that a series belongs to, or else its node. */
export function serviceOf({ group, node }: Series): string | undefined {
  return group ?? node;
}
