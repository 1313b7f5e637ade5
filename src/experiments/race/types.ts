/**
 * The public types of `race`, which runs two operations against each other in many orders. Each outcome is compared
 * with those of the serial orders, in which one operation runs after the other. This file imports nothing, which
 * keeps the library's .d.ts files few.
 */

/** How an operation ended: either `value` or `error` is set. */
export interface RaceResult<Value = unknown> {
  value?: Value;
  error?: unknown;
}

export type RaceOperations<State> = Record<string, (state: State) => unknown>;

export interface RaceOutcome<Operations = RaceOperations<never>, Observed = unknown> {
  results: {
    [Name in keyof Operations]: RaceResult<
      Operations[Name] extends (state: never) => infer Value ? Awaited<Value> : unknown
    >;
  };
  observed: Observed;
}

export interface RaceOptions<
  State = unknown,
  Operations extends RaceOperations<State> = RaceOperations<State>,
  Observed = unknown,
> {
  /** Runs before each run, and resets the state. Its result is passed to the operations, `observe` and `teardown`. */
  setup?: (() => State | PromiseLike<State>) | undefined;
  /** Two functions, by the names that the report gives them. */
  operations: Operations & RaceOperations<State>;
  /** Returns the state after both operations, as plain data. */
  observe?: ((state: State) => Observed | PromiseLike<Observed>) | undefined;
  /** Runs after each run. */
  teardown?: ((state: State) => unknown) | undefined;
  /** Throws, or returns false, if an outcome is wrong. It replaces the comparison with the serial orders. */
  check?: ((outcome: RaceOutcome<Operations, Observed>) => unknown) | undefined;
  /**
   * Says whether an error is a deliberate refusal. A refused operation passes only if it did not change the outcome.
   */
  allow?: ((error: Error & { code?: unknown }) => unknown) | undefined;
  /** Paths into the outcome that may differ, such as `observed.*.id`. */
  ignore?: readonly string[] | undefined;
  /** How often a run may stop one operation for the other. Default: 1. */
  switches?: 1 | 2 | undefined;
  /** Runs only this order, as a report printed it. */
  schedule?: string | undefined;
  /** The time for the search. Default: 60,000. */
  budgetMs?: number | undefined;
  /** Cancels the call, which then rejects with the signal's reason. */
  signal?: AbortSignal | undefined;
}

export interface RaceFinding {
  /** As plain data, with errors as their names and messages. */
  outcome: RaceOutcome;
  /** The outcome of each serial order, by its schedule. */
  serial: Record<string, RaceOutcome>;
  schedule: string;
  /** In how many of the `repeats` further runs of the schedule the failure came again. */
  repeated: number;
  repeats: number;
  /** The steps that lead to the failure, a line each. */
  sequence: string[];
}

export interface RaceReport {
  verdict: 'passed' | 'found' | 'incomplete';
  /** The whole report as text. */
  text: string;
  /** The orders that were run, and those that were planned. */
  tried: number;
  total: number;
  /** The paths that vary between equal serial runs. */
  masked: string[];
  /** The finding that repeats most reliably comes first. */
  findings: RaceFinding[];
}

/** What `race` rejects with, unless its verdict is `passed`. */
export interface RaceError extends Error {
  report: RaceReport;
}
