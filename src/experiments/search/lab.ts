/** Runs the system for a search, one trial at a time and within its budget. */

import { join } from 'node:path';
import { increment } from '#common/counting';
import type { Fault } from '#common/fault';
import type { FaultRecord } from '#formats/files/recording-manifest';
import { nowMs } from '../clock.ts';
import { type Failure, FailureReader } from '../failure.ts';
import type { RecordingFolder } from '../recording/folder.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { Runs } from '../runs.ts';
import type { Passage } from '../taps/passage.ts';

/** Of one run, this many messages and lines are kept. */
const MAX_KEPT = 5_000;
/** Without a timeout of its own, a run may take this many times as long as a plain one, and its delays. */
const PATIENCE = { factor: 5, minMs: 15_000 };

export interface Budget {
  readonly maxRuns: number;
  readonly maxMs: number;
}

interface OutputLine {
  readonly timeMs: number;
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
  readonly folder: RecordingFolder;
  /** Whether its services were restarted for it, although they can serve several runs. */
  readonly isFirst: boolean;
}

/** Thrown in place of a run once the budget is spent or the user has interrupted. */
export class SearchEnded extends Error {}

export class Lab {
  runs = 0;
  /** The runs without a fault, and by kind the failures among them. */
  plainRuns = 0;
  readonly flakyKinds = new Map<string, Failure[]>();
  /** Gets each trial while it is set. */
  history: Trial[] | undefined;
  /** How long the last run took that passed without a fault. */
  plainMs = 0;
  readonly #recorder: Recorder;
  readonly #runs: Runs;
  readonly #out: string;
  readonly #budget: Budget;
  readonly #failures: FailureReader;
  /** The number of runs in each subfolder. */
  readonly #kept = new Map<string, number>();
  #longestPlainMs: number | undefined;
  #needsRestart = false;
  #failureFolders = 0;

  /** @param failsWith the text of the only failure that is of interest */
  constructor(recorder: Recorder, runs: Runs, out: string, budget: Budget, failsWith: string | undefined) {
    this.#recorder = recorder;
    this.#runs = runs;
    this.#out = out;
    this.#budget = budget;
    this.#failures = new FailureReader(failsWith);
  }

  get leftMs(): number {
    return this.#budget.maxMs - this.#runs.activeMs;
  }

  get leftRuns(): number {
    return this.#budget.maxRuns - this.runs;
  }

  /**
   * Runs the command under some faults, besides those of the system.
   * @param isDue whether it is run although the time is over, to confirm what was found
   * @throws SearchEnded, or UserError if the system cannot be started
   */
  async run(faults: readonly Fault[], isDue: boolean = false): Promise<Trial> {
    const recorder = this.#recorder;
    const isSpent = this.leftRuns <= 0 || (this.leftMs <= 0 && !isDue);
    if (isSpent || recorder.interruption.aborted) throw new SearchEnded();
    // A failure may leave a service stuck, or its data broken.
    const isFirst = this.#needsRestart && !recorder.system.fresh && recorder.system.services.length > 0;
    if (isFirst) await this.#runs.restart();
    const [passages, lines]: [Passage[], OutputLine[]] = [[], []];
    recorder.observer = {
      onMessage: (passage) => passages.length < MAX_KEPT && passages.push(passage),
      onLine: (writer, text) => lines.length < MAX_KEPT && lines.push({ timeMs: nowMs(), writer, text }),
      onOutput: (text) => this.#failures.add(text),
    };
    const run = await this.#runs.run([...faults, ...recorder.system.faults], false, this.#timeoutOf(faults));
    if (run === undefined) throw new SearchEnded();
    this.runs++;
    const { outcome, folder, crashed } = run;
    const commandMs =
      Date.parse(outcome.command_ended_at ?? '') - Date.parse(outcome.command_started_at ?? '');
    const failure = this.#failures.read(outcome);
    if (faults.length === 0) this.plainRuns++;
    if (faults.length === 0 && failure) this.flakyKinds.getOrInsert(failure.kind, []).push(failure);
    else if (faults.length === 0) {
      this.plainMs = commandMs;
      this.#longestPlainMs = Math.max(commandMs, this.#longestPlainMs ?? 0);
    }
    this.#needsRestart =
      failure !== undefined ||
      crashed.length > 0 ||
      faults.some(({ action }) => action === 'kill' || action === 'cut');
    const fired = faults.flatMap((fault, i): [Fault, FaultRecord][] => {
      const record = outcome.faults?.[i];
      return record?.fired ? [[fault, record]] : [];
    });
    const trial = { fired: new Map(fired), failure, passages, lines, folder, isFirst };
    this.#keep(trial, faults.length === 0 ? 'plain' : 'tried');
    this.history?.push(trial);
    return trial;
  }

  /** Moves the recordings that confirm a failure into a subfolder of their own. @returns its path */
  keepFailure(trials: readonly Trial[]): string {
    const name = `failure-${++this.#failureFolders}`;
    for (const trial of trials) this.#keep(trial, name);
    return join(this.#out, name);
  }

  /** Moves the recording of a trial into a subfolder, which is laid out and numbered as by `record --repeat`. */
  #keep({ folder, failure }: Trial, name: string): void {
    increment(this.#kept, name);
    const run = this.#kept.get(name) ?? 1;
    folder.moveTo(
      join(this.#out, name, failure ? 'failed' : 'passed', `run-${String(run).padStart(3, '0')}`),
    );
    folder.update({ run });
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
