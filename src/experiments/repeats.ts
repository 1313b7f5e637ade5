/** Runs a command some times under the same faults, sorts the runs by their exit status, and says what they show. */

import { join } from 'node:path';
import { counted } from '#common/plural';
import { describeEnding } from '#formats/files/recording-manifest';
import { type Failure, FailureReader } from './failure.ts';
import { describeFaults } from './faults/describe.ts';
import { SUBFOLDERS } from './recording/folders.ts';
import type { CommandOutcome, Recorder } from './recording/recorder.ts';
import { type FinishedRun, Runs } from './runs.ts';

/** The chance of passing all runs at the failure rate that is said to be ruled out. */
const CHANCE = 0.05;
const FAILURES_SHOWN = 5;

export class Repeats {
  readonly runs: Runs;
  readonly wanted: number;
  readonly #recorder: Recorder;
  readonly #out: string;
  readonly #say: (message: string) => void;
  readonly #reader = new FailureReader(undefined);
  readonly #failures: Failure[] = [];
  readonly #outcomes: CommandOutcome[] = [];
  /** For each service that ended with an error, the first run that lacked it at its end. */
  readonly #crashes = new Map<string, number>();

  /** @param say is told of each run that fails */
  constructor(recorder: Recorder, out: string, wanted: number, say: (message: string) => void) {
    this.runs = new Runs(recorder);
    this.wanted = wanted;
    this.#recorder = recorder;
    this.#out = out;
    this.#say = say;
  }

  get finished(): number {
    return this.#outcomes.length;
  }

  get failed(): number {
    return this.#failures.length;
  }

  get passed(): number {
    return this.finished - this.failed;
  }

  get progress(): string {
    return `${this.finished} of ${counted(this.wanted, 'run')}: ${this.failed} failed, ${this.passed} passed`;
  }

  /** Whether some fault has fired in no run. Runs that pass then show nothing about it. */
  get hasIdleFault(): boolean {
    const [first] = this.#outcomes;
    return (first?.faults ?? []).some((_, i) => this.#outcomes.every(({ faults }) => !faults?.[i]?.fired));
  }

  /** What became of each fault. */
  get faults(): string[] {
    return describeFaults(this.#outcomes.map((outcome) => outcome.faults ?? []));
  }

  /** The command's own words for its most frequent failures. */
  get failedWith(): string[] {
    const groups = [
      ...Map.groupBy(
        this.#failures.filter(({ isQuoted }) => isQuoted),
        ({ kind }) => kind,
      ).values(),
    ].sort((a, b) => b.length - a.length);
    return groups
      .slice(0, FAILURES_SHOWN)
      .map((own) => `${counted(own.length, 'run')} failed like "${own[0]?.line}"`);
  }

  /** The counts, and what they rule out. */
  get summary(): string[] {
    const replayed = this.#outcomes.filter((outcome) => outcome.replayed).length;
    const result =
      this.hasIdleFault && this.failed === 0
        ? 'No run failed, but that shows nothing, since a fault never fired.'
        : describeResult(this.failed, this.passed, replayed);
    return [
      ...(this.finished > 0 ? [result] : []),
      ...Array.from(this.#crashes, ([name, run]) => `Service ${name} was down from run ${run} on.`),
    ];
  }

  /** A run that a signal cuts short stays `unfinished`. @throws UserError if the command cannot be started */
  async runAll(): Promise<void> {
    const { interruption, system } = this.#recorder;
    this.#recorder.observer = { onOutput: (line) => this.#reader.add(line) };
    await this.runs.begin();
    try {
      while (this.finished < this.wanted && !interruption.aborted) {
        const run = await this.runs.run(system.faults, this.finished + 1 === this.wanted);
        if (run !== undefined) this.#keep(run);
      }
    } finally {
      this.runs.end();
    }
  }

  #keep({ number, folder, outcome, crashed }: FinishedRun): void {
    const failure = this.#reader.read(outcome);
    const name = `run-${String(number).padStart(Math.max(2, String(this.wanted).length), '0')}`;
    folder.moveTo(join(this.#out, failure ? SUBFOLDERS.failed : SUBFOLDERS.passed, name));
    this.#outcomes.push(outcome);
    // With a restart for each run, a crash does not reach the next.
    for (const service of this.#recorder.system.fresh ? [] : crashed)
      this.#crashes.getOrInsert(service.name, number);
    if (failure === undefined) return;
    this.#failures.push(failure);
    const ending = outcome.timed_out ? `did not end within ${outcome.timed_out} s` : describeEnding(outcome);
    this.#say(`${name} ${ending} (${this.progress})`);
  }
}

function describeResult(failed: number, passed: number, replayed: number): string {
  if (replayed > 0)
    return `${counted(failed, 'run')} failed and ${passed} passed, but ${replayed} of those only replayed a cached result, so this shows no failure rate. Turn off the cache of the test runner.`;
  const all = failed + passed === 1 ? 'The one run' : `All ${counted(failed + passed, 'run')}`;
  if (passed === 0) return `${all} failed, so there is no passing run to compare with.`;
  if (failed > 0) return `${counted(failed, 'run')} failed and ${passed} passed.`;
  const percent = Number((100 * (1 - CHANCE ** (1 / passed))).toPrecision(2));
  return `${all} passed. That rules out a failure rate above ${percent}%, with ${100 * (1 - CHANCE)}% confidence, if the runs are independent.`;
}
