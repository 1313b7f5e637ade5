/**
 * The data of the metrics report's charts, as the browser gets it. Times are on the clock of their series. The baseline
 * is a series' normal behavior, and its peers are the same metric on other nodes.
 */

export type AxisRange = [from: number, to: number];

/** A stretch of a series. A null value breaks the line. */
export interface Trace {
  /** Milliseconds since the epoch or since the start, or row numbers. */
  clock: 'epoch' | 'elapsed' | 'rows';
  range: AxisRange;
  points: [time: number, value: number | null][];
}

export interface SeriesChart {
  unit: string | undefined;
  whole: Trace;
  /** The time around a change that is a small part of the whole. */
  closeUp: Trace | undefined;
  /** The same series in the baseline files. */
  baselineRun: Trace | undefined;
  /** The baseline's level, and its usual range: the 5th to the 95th percentile. */
  level: number | undefined;
  band: AxisRange | undefined;
  /** The median of the peers, if the series stands out from them. */
  peerLevel: number | undefined;
  anomalies: AxisRange[];
  thresholds: { rule: string; limit: number }[];
  /** The ends of the time in question. */
  bounds: { name: 'since' | 'until'; time: number }[];
}

export interface ScalingChart {
  /** What the size and the cost are called. */
  sizeName: string;
  unit: string | undefined;
  /** The median cost at each size, in ascending order of size, and the range of repeated measurements. */
  measured: { size: number; cost: number; low: number; high: number }[];
  /** The best first. Points beyond the largest measured size are extrapolated. */
  models: { name: string; points: [size: number, cost: number][] }[];
}
