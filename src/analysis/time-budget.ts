import type { RunContext } from './types.ts';

/** The share of the budget after which each stage stops. The rest is for ranking and for building the answer. */
const STAGE_ENDS = { reading: 0.75, rereading: 0.82, diagnosis: 0.93 };
/** The diagnosis gets at least this long, however late it starts: logs that were read should yield findings. */
const MIN_DIAGNOSIS_MS = 2_000;

/** Divides the time of an analysis among its stages, and records the work that was given up. */
export class TimeBudget {
  /** What was skipped, as noun phrases. */
  readonly skipped = new Set<string>();
  readonly #context: RunContext;
  readonly #startMs = performance.now();
  #diagnosisStartMs: number | undefined;

  constructor(context: RunContext) {
    this.#context = context;
  }

  /** The context of a stage, with its own deadline. */
  contextOf(stage: keyof typeof STAGE_ENDS): RunContext {
    const endMs = (): number => this.#endOf(stage);
    return {
      ...this.#context,
      onSkipped: (what) => this.skipped.add(what),
      get deadlineMs() {
        return endMs();
      },
    };
  }

  /**
   * Whether there is time for another step of the diagnosis.
   * @throws the reason of the signal when aborted
   */
  allowsStep(): boolean {
    this.#context.signal?.throwIfAborted();
    this.#diagnosisStartMs ??= performance.now();
    return performance.now() <= this.#endOf('diagnosis');
  }

  #endOf(stage: keyof typeof STAGE_ENDS): number {
    const { deadlineMs = Infinity } = this.#context;
    const endMs = this.#startMs + (deadlineMs - this.#startMs) * STAGE_ENDS[stage];
    return stage === 'diagnosis' ? Math.max(endMs, (this.#diagnosisStartMs ?? 0) + MIN_DIAGNOSIS_MS) : endMs;
  }
}
