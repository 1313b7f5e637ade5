/** Runs the command of `dsdebug record --repeat`, sorts the runs by their exit status, and says what they show. */

import { join } from 'node:path';
import { counted } from '../../../common/plural.ts';
import { shellQuote } from '../../../common/safety/command-line.ts';
import { SUBFOLDERS } from '../../../experiments/recording/folders.ts';
import type { Recorder } from '../../../experiments/recording/recorder.ts';
import { describeEnding } from '../../../input/files/recording-manifest.ts';
import type { Terminal } from '../define-command.ts';
import { runProgram } from '../program.ts';

/** The chance of passing all runs at the failure rate that is said to be ruled out. */
const CHANCE = 0.05;

export class Repeats {
  readonly #recorder: Recorder;
  readonly #out: string;
  readonly #wanted: number;
  readonly #say: (message: string) => void;
  /** The folders of the finished runs. */
  readonly #runs: Record<'failed' | 'passed', string[]> = { failed: [], passed: [] };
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

  get #finished(): number {
    return this.#runs.failed.length + this.#runs.passed.length;
  }

  /** A run that a signal cuts short stays `unfinished`. @throws UserError if the command cannot be started */
  async runAll(hasServices: boolean): Promise<void> {
    const recorder = this.#recorder;
    const { folders, receiver, interruption } = recorder;
    try {
      for (let number = 1; number <= this.#wanted && !interruption.aborted; number++) {
        const folder = folders.startRun();
        const outcome = await recorder.runCommand();
        const isFinished = !interruption.aborted;
        // Where nothing is left that could send, the wait would take longer than many tests do.
        if (hasServices || number === 1 || receiver.hasReceived)
          await receiver.settle(number === this.#wanted || !isFinished);
        await recorder.endCommand();
        // A run counts in the comparison even if it printed nothing.
        folder.append(outcome.command_log ?? '', '');
        folder.finish({ run: number, ...outcome, ...recorder.outcome });
        if (!isFinished) return;
        const result = outcome.exit_status === 0 ? 'passed' : 'failed';
        const name = `run-${String(number).padStart(Math.max(2, String(this.#wanted).length), '0')}`;
        folder.moveTo(join(this.#out, SUBFOLDERS[result], name));
        this.#runs[result].push(folder.path);
        for (const { name, exit_status: status } of recorder.outcome.services ?? [])
          if (status && !this.#crashes.has(name)) this.#crashes.set(name, number);
        this.#say(`${name} ${result === 'passed' ? result : describeEnding(outcome)} (${this.progress})`);
      }
    } finally {
      if (hasServices) folders.endRuns();
    }
  }

  /** Prints the counts, and the differences if there are runs of both sorts. */
  async printResult(terminal: Terminal): Promise<void> {
    const { failed, passed } = this.#runs;
    const sentences = [
      ...(this.isComplete ? [] : [`Interrupted after ${this.#finished} of ${counted(this.#wanted, 'run')}.`]),
      ...(this.#finished > 0 ? [describeResult(failed.length, passed.length)] : []),
      ...Array.from(this.#crashes, ([name, run]) => `Service ${name} was down from run ${run} on.`),
    ];
    terminal.out(`${sentences.join(' ')}\n`);
    if (failed[0] === undefined) return;
    if (passed.length > 0) {
      const { command: diff } = await import('../diff.ts');
      const [bad, good] = [SUBFOLDERS.failed, SUBFOLDERS.passed].map((name) =>
        asOperand(join(this.#out, name)),
      );
      await runProgram([diff], ['diff', bad ?? '', '--baseline', good ?? '', '--unit', 'folder'], terminal);
    }
    terminal.err(`Next: dsdebug analyze ${shellQuote(asOperand(failed[0]))}\n`);
  }
}

function describeResult(failed: number, passed: number): string {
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
