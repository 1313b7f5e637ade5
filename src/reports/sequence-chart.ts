/**
 * The data of an experiment's sequence diagram, and its steps as text. An experiment runs a program and injects faults,
 * such as a delayed message or a partition.
 */

export interface SequenceStep {
  /** Since the first step. */
  timeMs: number;
  /** The sender of a message, or the process at which something else happened. */
  from: string;
  /** The receiver of a message, and the number of its connection. */
  to?: string | undefined;
  connection?: number | undefined;
  text: string;
  /** A fault acts at a `place`, begins with `fault`, and is over at `end`. A delayed or cut message is its own `fault`. */
  role?: 'place' | 'fault' | 'end';
  /** For the `fault` of a partition, which lasts until the next `end`: the processes on its two sides. */
  sides?: { hit: readonly string[]; apart: readonly string[] };
}

/** Runs that are drawn side by side. */
export interface SequenceChart {
  runs: { title: string; hasFailed: boolean; steps: readonly SequenceStep[] }[];
}

/** `+61 ms    agent-1 -> board #4: GET /tasks/lint = 200` */
export function formatStep({ timeMs, from, to, connection, text, role }: SequenceStep): string {
  const isMark = to === undefined && (role === 'fault' || role === 'end');
  const route = to === undefined ? `${from} ` : `${from} -> ${to} #${connection}: `;
  return `${`+${timeMs} ms`.padEnd(9)} ${isMark ? '' : route}${text}`;
}
