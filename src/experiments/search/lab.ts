/** Runs the system for a search, one trial at a time and within its budget. */

import { join } from 'node:path';
import type { Fault } from '../../common/fault.ts';
import type { FaultRecord } from '../../input/files/recording-manifest.ts';
import type { RecordingFolder } from '../recording/folder.ts';
import type { Recorder } from '../recording/recorder.ts';
import { Runs } from '../runs.ts';
import type { Passage } from '../taps/passage.ts';
import { type Failure, FailureReader } from './failure.ts';

/** Of one run, this many messages and lines are kept. */
const MAX_KEPT = 5_000;
/** Without a timeout of its own, a run may take this many times as long as a plain one, and its delays. */
const PATIENCE = { factor: 5, minMs: 15_000 };

export interface Budget {
  readonly maxRuns: number;
  readonly maxMs: number;
}

interface OutputLine {
  readonly writer: string;
  readonly text: string;
}

/** One run of the command, and what it showed. */
export interface Trial {
  /** The faults that fired, each with its record. */
  readonly fired: ReadonlyMap<Fault, FaultRecord>;
  /** Undefined if it passed. */
  readonly failure: Failure | undefined;
  /** In the order of their delivery. */
  readonly passages: readonly Passage[];
  /** Those of the services. */
  readonly lines: readonly OutputLine[];
  readonly commandMs: number;
  readonly folder: RecordingFolder;
  readonly number: number;
}

/** Thrown in place of a run once the budget is spent or the user has interrupted. */
export class SearchEnded extends Error {}

export class Lab {
  runs = 0;
  readonly startMs: number = performance.now();
  readonly #recorder: Recorder;
  readonly #runs: Runs;
  readonly #out: string;
  readonly #budget: Budget;
  readonly #failures: FailureReader;
  #longestPlainMs: number | undefined;
  #needsRestart = false;

  /** @param failsWith the text of the only failure that is of interest */
  constructor(recorder: Recorder, out: string, budget: Budget, failsWith: string | undefined) {
    this.#recorder = recorder;
    this.#runs = new Runs(recorder);
    this.#out = out;
    this.#budget = budget;
    this.#failures = new FailureReader(failsWith);
  }

  get leftMs(): number {
    return this.startMs + this.#budget.maxMs - performance.now();
  }

  /** @throws UserError if a service does not get ready */
  begin(): Promise<void> {
    return this.#runs.begin();
  }

  end(): void {
    this.#runs.end();
  }

  /**
   * Runs the command under some faults, besides those of the system.
   * @param isDue whether it is run although the time is over, to confirm what was found
   * @throws SearchEnded, or UserError if the system cannot be started
   */
  async run(faults: readonly Fault[], isDue: boolean = false): Promise<Trial> {
    const recorder = this.#recorder;
    const isSpent = this.runs >= this.#budget.maxRuns || (this.leftMs <= 0 && !isDue);
    if (isSpent || recorder.interruption.aborted) throw new SearchEnded();
    // A failure may leave a service stuck, or its data broken.
    if (this.#needsRestart) await this.#runs.restart();
    const [passages, lines, output]: [Passage[], OutputLine[], string[]] = [[], [], []];
    recorder.observer = {
      onMessage: (passage) => passages.length < MAX_KEPT && passages.push(passage),
      onLine: (writer, text) => lines.length < MAX_KEPT && lines.push({ writer, text }),
      onOutput: (text) => output.push(text) > MAX_KEPT && output.splice(MAX_KEPT / 2, MAX_KEPT / 4),
    };
    const run = await this.#runs.run([...faults, ...recorder.system.faults], false, this.#timeoutOf(faults));
    if (run === undefined) throw new SearchEnded();
    this.runs++;
    const { outcome, folder, number, crashed } = run;
    const commandMs =
      Date.parse(outcome.command_ended_at ?? '') - Date.parse(outcome.command_started_at ?? '');
    const failure = this.#failures.read(outcome, output);
    if (faults.length === 0 && !failure)
      this.#longestPlainMs = Math.max(commandMs, this.#longestPlainMs ?? 0);
    this.#needsRestart =
      failure !== undefined ||
      crashed.length > 0 ||
      faults.some(({ action }) => action === 'kill' || action === 'cut');
    const fired = faults.flatMap((fault, i): [Fault, FaultRecord][] => {
      const record = outcome.faults?.[i];
      return record?.fired ? [[fault, record]] : [];
    });
    const trial = { fired: new Map(fired), failure, passages, lines, commandMs, folder, number };
    this.keep(trial, faults.length === 0 ? 'plain' : 'tried');
    return trial;
  }

  /** Moves the recording of a trial into a subfolder, laid out as by `record --repeat`. @returns that subfolder */
  keep({ folder, failure, number }: Trial, name: string): string {
    folder.moveTo(
      join(this.#out, name, failure ? 'failed' : 'passed', `run-${String(number).padStart(3, '0')}`),
    );
    return join(this.#out, name);
  }

  #timeoutOf(faults: readonly Fault[]): number {
    const own = this.#recorder.system.timeoutMs;
    if (own !== undefined || this.#longestPlainMs === undefined) return own ?? this.#budget.maxMs;
    const delaysMs = faults.reduce((sum, { ms = 0 }) => sum + ms, 0);
    return (
      1_000 * Math.ceil((Math.max(PATIENCE.minMs, PATIENCE.factor * this.#longestPlainMs) + delaysMs) / 1_000)
    );
  }
}
