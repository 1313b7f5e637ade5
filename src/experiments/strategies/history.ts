/** The runs of a search so far. It asks for further ones within the budget, and decides how their services start. */

import { sumBy } from '#common/counting';
import type { Fault } from '#common/fault';
import type { Failures } from '#common/statistics/fisher';
import type { FaultRecord } from '#formats/files/recording-manifest';
import type { Unseen } from '../events/unseen.ts';
import { durationOf, KINDS } from '../faults/actions.ts';
import type { PlannedFault } from '../faults/firing.ts';
import { repeatable } from '../faults/quiet.ts';
import { type Plan, perform, type Run, type Sight, type Steps } from '../run.ts';

/** Without a timeout of its own, a run may take this many times as long as a plain one, and its delays. */
const PATIENCE = { factor: 5, minMs: 15_000 };
/** After so many failures in a row without a fault, no fault can be told from that. */
const BROKEN_RUNS = 12;

export interface Budget {
  readonly maxRuns: number;
  readonly maxMs: number;
}

/** The state of the services at the start of a run: just started, or after one plain run. */
export type Start = 'new' | 'warm';

/** What is remembered of every run. */
export interface Entry extends Pick<Run, 'failure' | 'folder' | 'hasNewServices'> {
  /** The faults that fired. */
  readonly fired: readonly Fault[];
}

/** Thrown in place of a run. `broken` if the command has come to fail without any fault. */
export class SearchEnded extends Error {
  readonly reason: 'budget' | 'broken';

  constructor(reason: SearchEnded['reason']) {
    super(reason);
    this.reason = reason;
  }
}

export class History {
  /** How many runs can go side by side. */
  readonly lanes: number;
  readonly #budget: Budget;
  #entries: Entry[] = [];
  /** For each fault of the system, its record from the last run, or from one in which it fired. */
  readonly #given: FaultRecord[] = [];
  #bypasses: readonly string[] = [];
  #runs = 0;
  #elapsedMs = 0;
  #plainMs = 0;
  #longestPlainMs: number | undefined;
  #needsRestart = false;
  #isAlwaysFresh = false;

  constructor(budget: Budget, lanes: number) {
    this.lanes = lanes;
    this.#budget = budget;
  }

  get runs(): number {
    return this.#runs;
  }

  /** The most that a run has said about links that no partition cuts. */
  get bypasses(): readonly string[] {
    return this.#bypasses;
  }

  get entries(): readonly Entry[] {
    return this.#entries;
  }

  /** Those in which no fault fired. */
  get plain(): Entry[] {
    return this.#entries.filter(({ fired }) => fired.length === 0);
  }

  /** How long the last run took that passed without a fault. */
  get plainMs(): number {
    return this.#plainMs;
  }

  get left(): Budget {
    return { maxRuns: this.#budget.maxRuns - this.#runs, maxMs: this.#budget.maxMs - this.#elapsedMs };
  }

  /** The faults that the user gave, and that have fired in no run. */
  get idleFaults(): FaultRecord[] {
    return this.#given.filter(({ fired }) => !fired);
  }

  /** How many runs without a fault have failed since any run passed. */
  get failingStreak(): number {
    const since = this.#entries.slice(this.#entries.findLastIndex(({ failure }) => !failure) + 1);
    return since.filter(({ fired }) => fired.length === 0).length;
  }

  /** How often a kind of failure has come without a fault. */
  byItself(kind: string): Failures {
    const { plain } = this;
    return { failed: plain.filter(({ failure }) => failure?.kind === kind).length, runs: plain.length };
  }

  isFlaky(kind: string): boolean {
    return this.byItself(kind).failed > 0;
  }

  /** Gives every further run new services. The runs that had used ones say nothing about those. */
  keepFresh(): void {
    this.#isAlwaysFresh = this.#needsRestart = true;
    this.#entries = this.#entries.filter(({ hasNewServices }) => hasNewServices);
  }

  /** A run that looks for a failure. @throws SearchEnded */
  *explore(faults: readonly PlannedFault[], more: Pick<Plan, 'sight'> = {}): Steps<Run> {
    if (this.left.maxMs <= 0) throw new SearchEnded('budget');
    return yield* this.#run(faults, this.#needsRestart ? 'new' : 'any', more);
  }

  /** A run that follows a failure up, even if the time is over. It restarts the services only if it must. */
  *probe(faults: readonly PlannedFault[], start: Start): Steps<Run> {
    return yield* this.#needsRestart ? this.trial(faults, start) : this.#run(faults, 'any');
  }

  /** A run of a proof. All with the same `start` begin alike, whatever came before. */
  *trial(faults: readonly PlannedFault[], start: Start, sight: Sight = 'usual'): Steps<Run> {
    if (start === 'warm') yield* this.#run([], 'new', { sight });
    return yield* this.#run(faults, start === 'warm' ? 'same' : 'new', { sight });
  }

  /** Runs on new services, each under its own faults. Their time counts once if they go side by side. @throws SearchEnded */
  *together(sets: readonly (readonly PlannedFault[])[]): Steps<readonly Run[]> {
    if (this.left.maxRuns < sets.length) throw new SearchEnded('budget');
    if (sets.length === 0) return [];
    const runs = yield sets.map((faults) => this.#planOf(faults, 'new'));
    this.#elapsedMs +=
      Math.max(...runs.map(({ endedMs }) => endedMs)) -
      Math.min(...runs.map(({ endedMs, totalMs }) => endedMs - totalMs));
    for (const run of runs) this.#note(run);
    return runs;
  }

  /** A last run that looks for connections which are not recorded. That slows it down, so its outcome counts for nothing. */
  *findUnseen(): Steps<readonly Unseen[]> {
    if (this.left.maxRuns <= 0) return [];
    const services = this.#needsRestart ? 'new' : 'any';
    const plan = {
      faults: [],
      group: 'watched',
      needsEvents: false,
      findsUnseen: true,
      timeoutMs: this.#timeoutOf([]),
    };
    const { unseen } = yield* perform({ ...plan, services });
    this.#runs++;
    return unseen;
  }

  *#run(faults: readonly PlannedFault[], services: Plan['services'], more: Partial<Plan> = {}): Steps<Run> {
    if (this.left.maxRuns <= 0) throw new SearchEnded('budget');
    const run = yield* perform({ ...more, ...this.#planOf(faults, services) });
    this.#elapsedMs += run.totalMs;
    this.#note(run);
    return run;
  }

  #planOf(faults: readonly PlannedFault[], services: Plan['services']): Plan {
    const group = faults.length === 0 ? 'plain' : 'tried';
    return { faults, services, group, needsEvents: true, timeoutMs: this.#timeoutOf(faults) };
  }

  #note(run: Run): void {
    const { faults, failure, folder, hasNewServices, commandMs } = run;
    const fired = run.firings.map(repeatable);
    this.#runs++;
    for (const [i, record] of run.records.slice(faults.length).entries())
      if (!this.#given[i]?.fired) this.#given[i] = record;
    // Peers may only be silent because a fault has ended the run early.
    if (fired.length === 0 && run.bypasses.join().length > this.#bypasses.join().length)
      this.#bypasses = run.bypasses;
    this.#entries.push({ fired, failure, folder, hasNewServices });
    // A failure may leave a service stuck, or its data broken.
    this.#needsRestart =
      this.#isAlwaysFresh ||
      failure !== undefined ||
      run.crashed.length > 0 ||
      fired.some(({ action }) => KINDS[action].isHarmful);
    if (faults.length === 0 && failure === undefined) {
      this.#plainMs = commandMs;
      this.#longestPlainMs = Math.max(commandMs, this.#longestPlainMs ?? 0);
    }
    if (this.failingStreak >= BROKEN_RUNS) throw new SearchEnded('broken');
  }

  #timeoutOf(faults: readonly PlannedFault[]): number {
    if (this.#longestPlainMs === undefined) return Math.max(PATIENCE.minMs, this.#budget.maxMs);
    const delaysMs = sumBy(faults, (fault) => durationOf(fault) ?? 0);
    const patienceMs = Math.max(PATIENCE.minMs, PATIENCE.factor * this.#longestPlainMs);
    return 1_000 * Math.ceil((patienceMs + delaysMs) / 1_000);
  }
}
