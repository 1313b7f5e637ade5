/** Runs the command of `dsdebug record --repeat`, sorts the runs by their exit status, and says what they show. */

import { join } from 'node:path';
import { counted } from '../../../common/plural.ts';
import { shellQuote } from '../../../common/safety/command-line.ts';
import { SUBFOLDERS } from '../../../experiments/recording/folders.ts';
import type { CommandOutcome, Recorder } from '../../../experiments/recording/recorder.ts';
import type { FinishedRun } from '../../../experiments/runs.ts';
import { Runs } from '../../../experiments/runs.ts';
import { describeEnding } from '../../../input/files/recording-manifest.ts';
import type { Terminal } from '../define-command.ts';
import { runProgram } from '../program.ts';
import { describeFaults } from './describe-faults.ts';

/** The chance of passing all runs at the failure rate that is said to be ruled out. */
const CHANCE = 0.05;
const BAR_CHARS = 20;

export class Repeats {
  readonly #recorder: Recorder;
  readonly #out: string;
  readonly #wanted: number;
  readonly #say: (message: string) => void;
  /** The folders of the finished runs. */
  readonly #runs: Record<'failed' | 'passed', string[]> = { failed: [], passed: [] };
  readonly #outcomes: CommandOutcome[] = [];
  /** For each service that ended with an error, the first run that lacked it at its end. */
  readonly #crashes = new Map<string, number>();

  constructor(recorder: Recorder, out: string, wanted: number, say: (message: string) => void) {
    this.#recorder = recorder;
    this.#out = asOperand(out);
    this.#wanted = wanted;
    this.#say = say;
  }

  get hasFailed(): boolean {
    return this.#runs.failed.length > 0;
  }

  get isComplete(): boolean {
    return this.#finished === this.#wanted;
  }

  get progress(): string {
    const { failed, passed } = this.#runs;
    return `${this.#finished} of ${counted(this.#wanted, 'run')}: ${failed.length} failed, ${passed.length} passed`;
  }

  /** `██████░░░░ 3 of 5 runs: 1 failed, 2 passed` */
  get bar(): string {
    const done = Math.round((BAR_CHARS * this.#finished) / this.#wanted);
    return `${'█'.repeat(done)}${'░'.repeat(BAR_CHARS - done)} ${this.progress}`;
  }

  get #finished(): number {
    return this.#runs.failed.length + this.#runs.passed.length;
  }

  /** A run that a signal cuts short stays `unfinished`. @throws UserError if the command cannot be started */
  async runAll(): Promise<void> {
    const { interruption, system } = this.#recorder;
    const runs = new Runs(this.#recorder);
    await runs.begin();
    try {
      while (this.#finished < this.#wanted && !interruption.aborted) {
        const run = await runs.run(system.faults, this.#finished + 1 === this.#wanted);
        if (run !== undefined) this.#keep(run);
      }
    } finally {
      runs.end();
    }
  }

  #keep({ number, folder, outcome, crashed }: FinishedRun): void {
    const result = outcome.exit_status === 0 ? 'passed' : 'failed';
    const name = `run-${String(number).padStart(Math.max(2, String(this.#wanted).length), '0')}`;
    folder.moveTo(join(this.#out, SUBFOLDERS[result], name));
    this.#runs[result].push(folder.path);
    this.#outcomes.push(outcome);
    // With a restart for each run, a crash does not reach the next.
    for (const service of this.#recorder.system.fresh ? [] : crashed)
      if (!this.#crashes.has(service.name)) this.#crashes.set(service.name, number);
    const ending = outcome.timed_out ? `did not end within ${outcome.timed_out} s` : describeEnding(outcome);
    if (result === 'failed') this.#say(`${name} ${ending} (${this.progress})`);
  }

  /** Prints the counts, and the differences if there are runs of both sorts. */
  async printResult(terminal: Terminal): Promise<void> {
    const { failed, passed } = this.#runs;
    const replayed = this.#outcomes.filter((outcome) => outcome.replayed).length;
    const faults = describeFaults(this.#outcomes.map((outcome) => outcome.faults ?? []));
    const sentences = [
      ...(this.isComplete ? [] : [`Interrupted after ${this.#finished} of ${counted(this.#wanted, 'run')}.`]),
      ...(this.#finished > 0 ? [describeResult(failed.length, passed.length, replayed)] : []),
      ...Array.from(this.#crashes, ([name, run]) => `Service ${name} was down from run ${run} on.`),
    ];
    terminal.out(`${[...faults, sentences.join(' ')].join('\n')}\n`);
    if (failed.length === 0) return;
    if (passed.length > 0) {
      const { command: diff } = await import('../diff.ts');
      const [bad, good] = [SUBFOLDERS.failed, SUBFOLDERS.passed].map((name) =>
        asOperand(join(this.#out, name)),
      );
      await runProgram([diff], ['diff', bad ?? '', '--baseline', good ?? '', '--unit', 'folder'], terminal);
    }
    terminal.err(`Next: dsdebug analyze ${shellQuote(this.#out)}\n`);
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

/** A path that a command does not take for an option. */
export function asOperand(path: string): string {
  return path.startsWith('-') ? `./${path}` : path;
}
