/** A search from its settings to its answer, as the command line, the server and the library run it. */

import { ACTIONS, type Action, type Fault, formatFault, isDelay } from '#common/fault';
import { shellQuote } from '#common/safety/command-line';
import { UserError } from '#common/user-error';
import { isPossible, NO_PAUSE } from './faults/check.ts';
import type { Recorder } from './recording/recorder.ts';
import { Runs } from './runs.ts';
import { answerOf, type SearchAnswer } from './search/answer.ts';
import { type Budget, Lab } from './search/lab.ts';
import { type Found, Search } from './search/search.ts';
import type { System } from './system.ts';

export const DEFAULT_MAX_MS = 300_000;
/** Enough runs for a verification. */
export const REPEATS = 6;

export interface ProvokeSettings extends Budget {
  readonly out: string;
  readonly actions: readonly Action[];
  readonly failsWith: string | undefined;
  readonly seed: number;
  /** The words of `dsdebug record` before the faults, and those after them. */
  readonly options: readonly string[];
  readonly operands: readonly string[];
  /** Told of each failure once it is confirmed. */
  readonly onFound?: (failure: string) => void;
}

/** @param given those that were asked for, if any @throws UserError if the system cannot be searched with them */
export function chooseActions(system: System, given: readonly Action[] | undefined): readonly Action[] {
  if (system.command.length === 0)
    throw new UserError('a search needs a test that passes: "command" in the system file, or -- COMMAND...');
  const wanted = given ?? system.actions ?? ACTIONS.filter(isDelay);
  const actions = wanted.filter(isPossible);
  // A system file may be shared with other machines, so it only loses the action.
  if (actions.length < wanted.length && (given !== undefined || actions.length === 0))
    throw new UserError(`${NO_PAUSE}. Choose other actions, such as isolate.`);
  return actions;
}

export class Provocation {
  readonly runs: Runs;
  readonly #recorder: Recorder;
  readonly #settings: ProvokeSettings;
  readonly #lab: Lab;
  readonly #search: Search;

  /** @param say shows a message to the user at once */
  constructor(recorder: Recorder, settings: ProvokeSettings, say: (message: string) => void) {
    const { out, actions, failsWith, seed, onFound } = settings;
    const started = recorder.system.services.filter(({ command }) => command !== undefined);
    const services = new Set(started.map(({ name }) => name));
    this.#recorder = recorder;
    this.#settings = settings;
    this.runs = new Runs(recorder);
    this.#lab = new Lab(recorder, this.runs, out, settings, failsWith);
    this.#search = new Search(this.#lab, {
      actions,
      services,
      seed,
      isNamed: failsWith !== undefined,
      say,
      onFound,
    });
  }

  get found(): readonly Found[] {
    return [...this.#search.found.values()];
  }

  /** `Run 9: 12 of 40 points tried, 0 found, about 35 s left` */
  get progress(): string {
    const { tried, points, found, pending, plannedMs } = this.#search;
    const run = `Run ${this.#lab.runs + 1}`;
    if (plannedMs === undefined) return `${run}: without faults, to learn the messages`;
    const leftMs = Math.max(0, Math.min(plannedMs, this.#lab.leftMs));
    const state = pending ? 'confirming a failure, then' : `${found.size} found,`;
    return `${run}: ${tried.size} of ${points.length} points tried, ${state} about ${Math.ceil(leftMs / 1_000)} s left`;
  }

  /** @throws UserError if the system cannot run, or always fails */
  async runAll(): Promise<void> {
    await this.runs.begin();
    await this.#search.run().finally(() => this.runs.end());
  }

  /** What was found so far. @param isSuspended whether it may go on */
  answer(isSuspended: boolean = false): SearchAnswer {
    const ending = this.#recorder.interruption.aborted ? 'was interrupted' : 'ran out of its budget';
    return answerOf(this.#search, {
      ...this.#settings,
      runs: this.#lab.runs,
      seconds: Math.round(this.runs.activeMs / 1_000),
      cutShortBy: isSuspended ? 'is not finished' : ending,
      commandOf: (faults) => this.#commandOf(faults),
    });
  }

  #commandOf(faults: readonly Fault[]): string {
    const { options, operands } = this.#settings;
    const ofFaults = faults.flatMap((fault) => ['--fault', formatFault(fault)]);
    return ['dsdebug', 'record', ...options, '--repeat', String(REPEATS), ...ofFaults, ...operands]
      .map(shellQuote)
      .join(' ');
  }
}
