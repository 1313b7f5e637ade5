import type { Value } from './value.ts';

/** Whether an operation took effect (`ok`), did not (`fail`), or may have (`info`). */
export type Outcome = 'ok' | 'fail' | 'info';

/** One record of a history: an invocation or a completion. */
export interface HistoryEvent {
  process: string;
  type: 'invoke' | Outcome;
  f: string;
  key?: Value;
  value: Value;
  /** 1-based. */
  line: number;
  index?: number;
  /** In the unit of the history. */
  time?: number;
}

/** An invocation paired with its completion. */
export interface Operation {
  process: string;
  f: string;
  key?: Value;
  input: Value;
  /** The result. Equal to the input unless the outcome is `ok`. */
  output: Value;
  outcome: Outcome;
  /** Positions in the event sequence. `endedAt` is `Infinity` if the outcome is unknown. */
  calledAt: number;
  endedAt: number;
  /** Whether the history has its invocation. Without one the start time is unknown. */
  invoked: boolean;
  line: number;
  endLine?: number;
}
