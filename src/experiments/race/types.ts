/** The types of `race`. They import nothing, which keeps the library's .d.ts files few. */

/** How an operation ended. It has one of the two. */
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
  /** Runs before each run, and puts the state back. Its result is passed to the others. */
  setup?: (() => State | PromiseLike<State>) | undefined;
  /** Two functions, by the names that the report gives them. */
  operations: Operations & RaceOperations<State>;
  /** The state afterward, as plain data. */
  observe?: ((state: State) => Observed | PromiseLike<Observed>) | undefined;
  /** Runs after each run. */
  teardown?: ((state: State) => unknown) | undefined;
  /** Throws, or returns false, if an outcome is wrong. It replaces the comparison with the serial orders. */
  check?: ((outcome: RaceOutcome<Operations, Observed>) => unknown) | undefined;
  /** Says that a rejection is a deliberate refusal. It passes only if it left no trace. */
  allow?: ((error: Error & { code?: unknown }) => unknown) | undefined;
  /** Paths into the outcome that may differ, such as `observed.*.id`. */
  ignore?: readonly string[] | undefined;
  /** How often a run may stop one operation for the other. Default: 1. */
  switches?: 1 | 2 | undefined;
  /** Runs only this order, as a report printed it. */
  schedule?: string | undefined;
  /** Default: 60,000. */
  budgetMs?: number | undefined;
  /** Cancels the call, which then rejects with the signal's reason. */
  signal?: AbortSignal | undefined;
}

export interface RaceFinding {
  /** As plain data, with errors as their names and messages. */
  outcome: RaceOutcome;
  /** That of each serial order, by its schedule. */
  serial: Record<string, RaceOutcome>;
  schedule: string;
  /** In how many of the further runs of its schedule it came again. */
  repeated: number;
  repeats: number;
  /** The steps that bring it about, a line each. */
  sequence: string[];
}

export interface RaceReport {
  verdict: 'passed' | 'found' | 'incomplete';
  /** All of it, for a reader. */
  text: string;
  /** The orders that were run, and those that were planned. */
  tried: number;
  total: number;
  /** The paths that vary between equal serial runs. */
  masked: string[];
  /** The one that repeats best comes first. */
  findings: RaceFinding[];
}

/** What `race` rejects with, unless its verdict is `passed`. */
export interface RaceError extends Error {
  report: RaceReport;
}
