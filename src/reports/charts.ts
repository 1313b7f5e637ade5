/**
 * The data of the incident report's charts, as the browser gets it. Times are milliseconds since the epoch. A node is a
 * process, pod or machine, and has one lane in the timeline. A detail is a section of the page that opens in a dialog.
 */

import type { Tone } from './document.ts';

export type NodeState = 'running' | 'paused' | 'silent' | 'down' | 'stopped' | 'leader';

export interface Period {
  startMs: number;
  endMs: number;
}

/** The lines, and the warnings and errors among them, in equal parts of a period. */
export interface Rates {
  lines: number[];
  problems: number[];
}

export interface Lane {
  node: string;
  /** Later states are drawn over earlier ones. Empty for a node without timed records. */
  states: (Period & { state: NodeState })[];
  /** One for each view. */
  rates: Rates[];
}

export interface TimelineChart {
  /** The periods that can be shown, the default first. */
  views: (Period & { name: string })[];
  lanes: (Lane & { isCulprit: boolean })[];
  /** `opens` is the id of a detail. */
  spans: (Period & { label: string; tone: Tone; opens: string })[];
  /** Injected partitions. `hit` and `apart` are the indexes of the lanes on the two sides. */
  partitions?: (Period & { label: string; hit: number[]; apart: number[] })[];
  marks: { lane: number; timeMs: number; change: string; isProblem: boolean; label: string; opens: string }[];
}
