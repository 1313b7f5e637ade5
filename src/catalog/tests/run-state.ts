/**
 * Collects what a test runner's output says about a *run* as a whole, which is one invocation of the runner:
 * whether it ended, its totals, and its *reasons*, which are errors outside any test, such as those of the
 * compiler.
 */

import { type Counts, joinMessage, MESSAGE_LINES, type TestFailure } from './results.ts';
import { countsIn, type Label } from './totals.ts';

export class RunState {
  /** The sums of the counts in the runner's summaries, by label, such as `passed` or `failed`. */
  readonly #totals: Partial<Record<Label, number>> = {};
  /** The errors outside tests, under the name of the package that they are about. */
  readonly #reasons = new Map<string, { lines: Set<string>; line: number }>();
  /** The package that the output named last. Errors that name no package belong to it. */
  #package = '';
  #failure: TestFailure | undefined;
  /** The number of runs that began and have not ended. Several runs may overlap in one log. */
  #openRuns = 0;
  #phase: 'unseen' | 'running' | 'ended' = 'unseen';
  #planned: number | undefined;
  #results = 0;
  #hasBuildPassed = false;

  begin(): void {
    this.#openRuns++;
    this.goOn();
  }

  /** Notes that a run is in progress, without counting a new run. */
  goOn(): void {
    this.#phase = 'running';
  }

  end(): void {
    this.#openRuns = Math.max(0, this.#openRuns - 1);
    this.#phase = 'ended';
  }

  /** Notes that the build tool reported success, so the errors that it printed before were not fatal. */
  passBuild(): void {
    this.#hasBuildPassed = true;
    this.#reasons.clear();
  }

  /** Notes that a build or a run failed. The first such failure is kept, with the first message that is not empty. */
  fail(failure: TestFailure): void {
    this.#failure = { ...(this.#failure ?? failure), message: this.#failure?.message || failure.message };
    this.#phase = 'ended';
  }

  /**
   * Adds a TAP *plan*, a line such as `1..5` that announces a number of results. Each level of nested tests has its
   * own plan, so the output is complete when the number of results equals the sum of all plans.
   */
  plan(total: number): void {
    this.#planned = (this.#planned ?? 0) + total;
    if (this.#phase === 'unseen' && total === 0) this.end();
  }

  addResult(): void {
    this.#results++;
  }

  /**
   * Adds the counts of a summary line, such as `2 failed, 5 passed`.
   * @param total the number of all tests, if the runner's pattern captured it separately
   * @returns the label of the last count
   */
  addTotals(text: string, total: string | undefined): Label | undefined {
    const counts = countsIn(text).filter(([label]) => label !== 'total' || total === undefined);
    if (total !== undefined) counts.unshift(['total', Number(total)]);
    for (const [label, count] of counts) this.#totals[label] = (this.#totals[label] ?? 0) + count;
    return counts.at(-1)?.[0];
  }

  addReason({ name, message }: Partial<Record<'name' | 'message', string>>, line: number): void {
    this.#package = name ?? this.#package;
    if (!message) return;
    const { lines } = this.#reasons.getOrInsert(this.#package, { lines: new Set(), line });
    if (lines.size < MESSAGE_LINES) lines.add(message.replace(/ {2,200}/g, ' '));
  }

  /**
   * The errors of the named package. If it has none and exactly one other package has errors, those are returned,
   * since the named package presumably failed because it depends on that package.
   */
  reasonFor(name: string): string {
    const [only] = this.#reasons.size === 1 ? this.#reasons.values() : [];
    return joinMessage([...((this.#reasons.get(name) ?? only)?.lines ?? [])]);
  }

  /** Whether the output showed a run, even a run without tests. */
  get isSeen(): boolean {
    return this.#phase !== 'unseen';
  }

  /** Whether the output is whole: all planned results came, or every run ended and its totals add up. */
  get isComplete(): boolean {
    if (this.#results === this.#planned) return true;
    const { total = 0, passed = total, failed = 0, skipped = 0 } = this.#totals;
    return this.#phase === 'ended' && this.#openRuns === 0 && passed + failed + skipped >= total;
  }

  /**
   * The failure that the runner stated. If the output stops in the middle of a run, the first reason becomes the
   * failure.
   */
  failure(runner: string): TestFailure | undefined {
    const [reason] = this.#reasons.values();
    const message = joinMessage([...(reason?.lines ?? [])]);
    if (this.#failure) return { ...this.#failure, message: message || this.#failure.message };
    return reason && this.#phase === 'running' && !this.isComplete
      ? { unit: 'run', name: runner, message, output: [], line: reason.line, period: undefined }
      : undefined;
  }

  /**
   * The counts of the run. The runner's own totals, if it printed any, replace what was counted line by line.
   * @param isFlakyApart whether the runner's `passed` leaves out the flaky tests, which failed and then passed
   */
  countsFrom(counted: Counts, isFlakyApart: boolean): Counts {
    const counts = { ...counted };
    if (Object.keys(this.#totals).length > 0) {
      const { failed = 0, skipped = 0, total = 0, flaky = counted.flaky, reruns = 0 } = this.#totals;
      const { passed = Math.max(0, total - failed - skipped) } = this.#totals;
      // Gradle counts the failed attempts of flaky tests, and then says that the build passed.
      const isForgiven = this.#hasBuildPassed && counted.failed === 0 && flaky > 0;
      counts.failed = isForgiven ? 0 : Math.max(failed, this.isComplete ? 0 : counted.failed);
      counts.passed = passed + (isFlakyApart ? flaky : 0);
      Object.assign(counts, { skipped, flaky, reruns: Math.max(reruns, counted.reruns) });
    }
    // A build that passed without running tests counts as a result of its own.
    counts.passedBuilds = Number(this.#hasBuildPassed && counts.passed + counts.failed === 0);
    return counts;
  }
}
