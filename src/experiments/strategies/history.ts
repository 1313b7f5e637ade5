/** The runs of a search so far. It asks for further ones within the budget, and decides how their services start. */

import { sumBy } from '#common/counting';
import type { Failures } from '#common/statistics/fisher';
import type { FaultRecord } from '#formats/files/recording-manifest';
import type { Unseen } from '../events/unseen.ts';
import { ACTIONS, durationOf, type Fault } from '../faults/actions.ts';
import { TIMER_SLACK_MS } from '../faults/effect.ts';
import type { PlannedFault } from '../faults/firing.ts';
import { repeatable } from '../faults/quiet.ts';
import { type Failure, type Plan, perform, type Run, type Sight, type Steps } from '../run.ts';
import { digest } from './digest.ts';
import { opaqueRivalsIn } from './opaque-programs.ts';
import type { Progress } from './progress.ts';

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
export interface Entry extends Pick<Run, 'folder' | 'hasNewServices'> {
  readonly failure: Pick<Failure, 'line' | 'kind' | 'isWanted'> | undefined;
  /** Set if the run lasted until the search's own time limit, which is this long. */
  readonly timeoutMs?: number | undefined;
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
  readonly slots: number;
  readonly #budget: Budget;
  #entries: Entry[] = [];
  /** The runs of the search that this one resumes, as far as they tell of failures that are still unexplained. */
  readonly #earlier: readonly Entry[];
  readonly #earlierRuns: number;
  /** Runs that are no evidence for or against a fault, such as the watched one. Their failures are still reported. */
  readonly #aside = new Set<Entry>();
  readonly #unseen = new Map<string, Unseen>();
  /** The programs in other languages of which two ran at once in any run. */
  readonly opaqueRivals: Set<string>;
  /** Whether a run has looked for connections that are not recorded. */
  hasLooked = false;
  /** The most that a run has said about links that no partition cuts. */
  bypasses: readonly string[] = [];
  /** How long the last run took that passed without a fault. */
  plainMs = 0;
  /** For each fault of the system, its record from the last run, or from one in which it fired. */
  readonly #given: FaultRecord[] = [];
  #runs = 0;
  #elapsedMs = 0;
  #longestPlainMs: number | undefined;
  #needsRestart = false;
  #isAlwaysFresh = false;

  constructor(budget: Budget, slots: number, earlier?: Progress) {
    this.#earlierRuns = earlier?.runs ?? 0;
    this.#earlier = earlier?.unconfirmed.flatMap(entriesOf) ?? [];
    this.#noteUnseen(earlier?.unseen ?? []);
    this.opaqueRivals = new Set(earlier?.opaqueRivals);
    this.slots = slots;
    this.#budget = budget;
  }

  /** With those of the search that this one resumes. */
  get runs(): number {
    return this.#earlierRuns + this.#runs;
  }

  /** The programs and connections that any run could not see. */
  get unseen(): Unseen[] {
    return [...this.#unseen.values()];
  }

  /** Whether it has made runs, and all have failed. */
  get hasNeverPassed(): boolean {
    return this.#entries.length > 0 && this.#entries.every(({ failure }) => failure);
  }

  get entries(): readonly Entry[] {
    return [...this.#earlier, ...this.#entries];
  }

  /** With the runs that are no evidence. */
  get allEntries(): readonly Entry[] {
    return [...this.entries, ...this.#aside];
  }

  /** Those in which no fault fired. */
  get plain(): Entry[] {
    return this.entries.filter(({ fired }) => fired.length === 0);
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
    for (const entry of this.#entries) if (!entry.hasNewServices) this.#aside.add(entry);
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
    // If a signal ends the others, those that have ended are never handed back.
    const ended: Entry[] = [];
    const plans = sets.map((faults): Plan => {
      const plan = this.#planOf(faults, 'new');
      const onEnded = (run: Run): void => {
        const entry = entryOf(withDigest(run), plan);
        ended.push(entry);
        this.#aside.add(entry);
      };
      return { ...plan, onEnded };
    });
    const runs = (yield plans).map(withDigest);
    for (const entry of ended) this.#aside.delete(entry);
    this.#elapsedMs +=
      Math.max(...runs.map(({ endedMs }) => endedMs)) -
      Math.min(...runs.map(({ endedMs, totalMs }) => endedMs - totalMs));
    for (const [i, run] of runs.entries()) this.#note(run, plans[i]);
    this.#endIfBroken();
    return runs;
  }

  /** A last run that looks for connections which are not recorded. That slows it down, so it is no evidence about a fault. */
  *findUnseen(): Steps {
    if (this.left.maxRuns <= 0) return;
    const services = this.#needsRestart ? 'new' : 'any';
    const plan = { ...this.#planOf([], services), group: 'watched', needsEvents: false, findsUnseen: true };
    const run = withDigest(yield* perform(plan));
    this.#runs++;
    this.hasLooked = true;
    this.#noteUnseen(run.unseen);
    if (run.failure) this.#aside.add(entryOf(run, plan));
  }

  *#run(faults: readonly PlannedFault[], services: Plan['services'], more: Partial<Plan> = {}): Steps<Run> {
    if (this.left.maxRuns <= 0) throw new SearchEnded('budget');
    const plan = { ...more, ...this.#planOf(faults, services) };
    const run = withDigest(yield* perform(plan));
    this.#elapsedMs += run.totalMs;
    this.#note(run, plan);
    this.#endIfBroken();
    return run;
  }

  #planOf(faults: readonly PlannedFault[], services: Plan['services']): Plan {
    const group = faults.length === 0 ? 'plain' : 'tried';
    return { faults, services, group, needsEvents: true, timeoutMs: this.#timeoutOf(faults) };
  }

  #noteUnseen(unseen: readonly Unseen[]): void {
    for (const one of unseen) this.#unseen.set(JSON.stringify(one), one);
  }

  #note(run: Run, plan: Plan | undefined): void {
    for (const name of opaqueRivalsIn(run.events)) this.opaqueRivals.add(name);
    const { faults, failure, commandMs } = run;
    const entry = entryOf(run, plan);
    const { fired } = entry;
    this.#runs++;
    this.#noteUnseen(run.unseen);
    for (const [i, record] of run.records.slice(faults.length).entries())
      if (!this.#given[i]?.fired) this.#given[i] = record;
    // Peers may only be silent because a fault has ended the run early.
    if (fired.length === 0 && run.bypasses.join().length > this.bypasses.join().length)
      this.bypasses = run.bypasses;
    this.#entries.push(entry);
    // A failure may leave a service stuck, or its data broken.
    this.#needsRestart =
      this.#isAlwaysFresh ||
      failure !== undefined ||
      run.crashed.length > 0 ||
      fired.some(({ action }) => ACTIONS[action].isHarmful);
    if (faults.length === 0 && failure === undefined) {
      this.plainMs = commandMs;
      this.#longestPlainMs = Math.max(commandMs, this.#longestPlainMs ?? 0);
    }
  }

  #endIfBroken(): void {
    if (this.failingStreak >= BROKEN_RUNS) throw new SearchEnded('broken');
  }

  #timeoutOf(faults: readonly PlannedFault[]): number {
    if (this.#longestPlainMs === undefined) return Math.max(PATIENCE.minMs, this.#budget.maxMs);
    const delaysMs = sumBy(faults, (fault) => durationOf(fault) ?? 0);
    const patienceMs = Math.max(PATIENCE.minMs, PATIENCE.factor * this.#longestPlainMs);
    return 1_000 * Math.ceil((patienceMs + delaysMs) / 1_000);
  }
}

/** A failure's kind is made of its text, which is not masked. A digest tells kinds apart as well, and can be stored. */
function withDigest(run: Run): Run {
  return run.failure ? { ...run, failure: { ...run.failure, kind: digest(run.failure.kind) } } : run;
}

function entryOf(run: Run, { timeoutMs = Infinity }: Pick<Plan, 'timeoutMs'> = {}): Entry {
  const { firings, failure, folder, hasNewServices, commandMs } = run;
  const isTimedOut = commandMs >= timeoutMs - TIMER_SLACK_MS;
  return {
    fired: firings.map(repeatable),
    failure,
    folder,
    hasNewServices,
    ...(isTimedOut && { timeoutMs }),
  };
}

function entriesOf(seen: Progress['unconfirmed'][number]): Entry[] {
  const { kind, isWanted, failure: line, faults: fired, failed, runs, folder: path, timeoutMs } = seen;
  return Array.from({ length: runs }, (_, i) => ({
    fired,
    failure: i < failed ? { line, kind, isWanted } : undefined,
    folder: { path },
    hasNewServices: true,
    timeoutMs,
  }));
}
