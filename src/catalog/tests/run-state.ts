/** What a runner says of its run as a whole: whether it ended, its totals, and why it failed outside its tests. */

import { type Counts, joinMessage, MESSAGE_LINES, type TestFailure } from './results.ts';
import { countsIn, type Label } from './totals.ts';

export class RunState {
  readonly #totals: Partial<Record<Label, number>> = {};
  /** The errors outside tests, under the name of the package that they are about. */
  readonly #reasons = new Map<string, { lines: Set<string>; line: number }>();
  #package = '';
  #failure: TestFailure | undefined;
  /** Runs may overlap, so the ends are counted off against the beginnings. */
  #openRuns = 0;
  #phase: 'unseen' | 'running' | 'ended' = 'unseen';
  #planned: number | undefined;
  #results = 0;
  #hasBuildPassed = false;

  begin(): void {
    this.#openRuns++;
    this.goOn();
  }

  goOn(): void {
    this.#phase = 'running';
  }

  end(): void {
    this.#openRuns = Math.max(0, this.#openRuns - 1);
    this.#phase = 'ended';
  }

  passBuild(): void {
    this.#hasBuildPassed = true;
    this.#reasons.clear();
  }

  /** The runner says that a build or a run failed. The first such line counts, and the first message. */
  fail(failure: TestFailure): void {
    this.#failure = { ...(this.#failure ?? failure), message: this.#failure?.message || failure.message };
    this.#phase = 'ended';
  }

  /** A plan covers the results of its own level, so all plans add up to all results. */
  plan(total: number): void {
    this.#planned = (this.#planned ?? 0) + total;
    if (this.#phase === 'unseen' && total === 0) this.end();
  }

  addResult(): void {
    this.#results++;
  }

  /** @returns the label of the last count */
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

  /** The errors of a package. If it has none and only one other has, it depends on that one. */
  reasonFor(name: string): string {
    const [only] = this.#reasons.size === 1 ? this.#reasons.values() : [];
    return joinMessage([...((this.#reasons.get(name) ?? only)?.lines ?? [])]);
  }

  /** Whether a run showed itself, even if it has no tests. */
  get isSeen(): boolean {
    return this.#phase !== 'unseen';
  }

  get isComplete(): boolean {
    if (this.#results === this.#planned) return true;
    const { total = 0, passed = total, failed = 0, skipped = 0 } = this.#totals;
    return this.#phase === 'ended' && this.#openRuns === 0 && passed + failed + skipped >= total;
  }

  /** The failure that the runner states, or the error after which its output stops. */
  failure(runner: string): TestFailure | undefined {
    const [reason] = this.#reasons.values();
    const message = joinMessage([...(reason?.lines ?? [])]);
    if (this.#failure) return { ...this.#failure, message: message || this.#failure.message };
    return reason && this.#phase === 'running' && !this.isComplete
      ? { unit: 'run', name: runner, message, output: [], line: reason.line, period: undefined }
      : undefined;
  }

  /**
   * The runner's totals in place of what was counted line by line.
   * @param isFlakyApart whether its `passed` leaves out the flaky tests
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
    counts.passedBuilds = Number(this.#hasBuildPassed && counts.passed + counts.failed === 0);
    return counts;
  }
}
