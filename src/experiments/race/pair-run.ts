/**
 * The types for one run of a race between two operations: the `Order` that the search asks for, and the `PairRun`
 * that it gets back. A step is a request or call that touches data. A stop is the place at which one operation is
 * held while the other runs. A serial run has no stop: one operation runs after the other. The background is all work
 * that belongs to neither operation.
 */

import type { Event } from '../events/event.ts';
import type { Steps } from '../run.ts';
import type { Value } from './outcome.ts';
import type { Schedule } from './schedule.ts';

/** What the serial runs have shown of an operation. */
export interface Profile {
  /** The longest time without an event. */
  readonly silenceMs: number;
  readonly steps: number;
  /** The number of its steps that got the same reply as an earlier step. */
  readonly repeats: number;
}

export interface Pace {
  readonly profiles: ReadonlyMap<string, Profile>;
  /** Whether any work goes on beside the operations, or after their end. */
  readonly hasBackground: boolean;
  readonly longestRunMs: number;
}

/** What the search asks for. */
export interface Order {
  readonly schedule: Schedule;
  /** Undefined until the serial orders have run. */
  readonly pace?: Pace | undefined;
  /** Whether the run follows up a finding, and so may go past the time budget. */
  readonly isProof?: boolean;
  readonly isTraced?: boolean;
  /** Whether an operation that waits for a timer counts as blocked. */
  readonly isImpatient?: boolean;
  /** For a control run: the first stop lasts this long, and the second operation starts only after the first has ended. */
  readonly delayMs?: number;
}

/** A request or a call that touches data. */
export interface Step {
  /** Undefined for the background. */
  readonly who: string | undefined;
  /** How many steps of the same operation came before. */
  readonly index: number;
  readonly event: Event;
  /** A number that is equal for synchronous steps between which nothing else can run. */
  readonly burst: number;
  reply?: Event;
}

/** How an operation is blocked: it gets no reply, it asks again and again, or it waits for something in memory. */
export const BLOCKS = ['unanswered', 'polling', 'idle'] as const;
export type Block = (typeof BLOCKS)[number];

/**
 * One thing that happened in a run, and a line of the report. `empties`: a write has truncated a file and not yet
 * filled it.
 */
export type Entry =
  | {
      readonly what: 'step' | 'late reply' | 'empties';
      readonly who: string | undefined;
      readonly step: Step;
    }
  | { readonly what: Block | 'sleeps' | 'ends'; readonly who: string; readonly step?: undefined };

export interface PairRun {
  readonly order: Order;
  /** `{ results, observed }`, as plain data. */
  readonly outcome: Value;
  /** What each operation that rejected has thrown. */
  readonly errors: ReadonlyMap<string, unknown>;
  /** Set if `observe` or `check` threw. */
  readonly observeError?: { readonly error: unknown } | undefined;
  readonly checkError?: { readonly error: unknown } | undefined;
  /** The operations that did not end. */
  readonly hung: readonly string[];
  /** In the order in which they happened. */
  readonly entries: readonly Entry[];
  /** In a serial run, the steps before the second operation started, in the order in which they were asked for. */
  readonly solo: readonly Step[];
  readonly profiles: ReadonlyMap<string, Profile>;
  /**
   * Why the run did not follow its schedule: the stop was never reached, or a step that cannot be held went past the
   * stop.
   */
  readonly miss: 'unreached' | 'passed' | undefined;
  /** How long the first stop lasted. */
  readonly heldMs: number;
  /** Sentences about work whose steps were not seen. */
  readonly unseen: readonly string[];
  readonly ms: number;
}

export type PairSteps<Result = void> = Steps<Result, Order, PairRun>;

/** Thrown when a run is abandoned because its time is over. */
export class OutOfTime extends Error {}
