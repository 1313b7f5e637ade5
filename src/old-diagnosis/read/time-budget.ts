import { sumBy } from '../../common/counting.ts';
import type { RunContext } from '../../common/run-context.ts';

/** The share of the budget after which each stage stops. The rest is for ranking and for building the answer. */
const STAGE_ENDS = { reading: 0.75, diagnosis: 0.93 };
/** The diagnosis gets at least this long, however late it starts: logs that were read should yield findings. */
const MIN_DIAGNOSIS_MS = 2_000;
/** Reading gets at least this long, or all of a shorter budget, since the diagnosis has its own minimum. */
const MIN_READING_MS = 1_000;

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
    if (stage === 'diagnosis') return Math.max(endMs, (this.#diagnosisStartMs ?? 0) + MIN_DIAGNOSIS_MS);
    return Math.max(endMs, Math.min(deadlineMs, this.#startMs + MIN_READING_MS));
  }
}

const MANY_FILES = 1_000;
const SMALL_FILE_BYTES = 64 * 1024;
/** The share of the time left for scanning many small logs. Identifying and diagnosing their nodes takes the rest. */
const SMALL_FILES_SHARE = 0.4;

/** The context for scanning some files. Its deadline is earlier if they are many and small. */
export function withTimeForNodes(context: RunContext, files: readonly { bytes: number }[]): RunContext {
  const bytes = sumBy(files, (file) => file.bytes);
  if (files.length <= MANY_FILES || bytes > files.length * SMALL_FILE_BYTES) return context;
  return withBudgetShare(context, SMALL_FILES_SHARE);
}

/** A context whose deadline comes after a share of the time that is left. */
export function withBudgetShare<Context extends RunContext>(context: Context, share: number): Context {
  if (context.deadlineMs === undefined) return context;
  const nowMs = performance.now();
  return { ...context, deadlineMs: nowMs + (context.deadlineMs - nowMs) * share };
}
