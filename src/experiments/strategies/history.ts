/**
 * Keeps the runs of a search, and requests further runs within its budget. It also decides when services restart and
 * how long a run may take. A plain run has no fault. A probe is a run that may reuse the services, and a trial is a run
 * of a proof, which always starts from the same state.
 */

import { firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import type { Failures } from '#common/statistics/fisher';
import type { FaultRecord } from '#formats/files/recording-manifest';
import type { Unseen } from '../events/unseen.ts';
import { ACTIONS, durationOf, type Fault } from '../faults/actions.ts';
import { TIMER_SLACK_MS } from '../faults/effect.ts';
import type { PlannedFault } from '../faults/firing.ts';
import { repeatable } from '../faults/quiet.ts';
import {
  type FailedTest,
  type Failure,
  type Plan,
  perform,
  type Run,
  type Sight,
  type Steps,
} from '../run.ts';
import { isSuiteRun } from '../suite/suite-run.ts';
import type { CommandSpec } from '../system/spec.ts';
import { BROKEN, isStreak, type Streak } from '../verdicts/streak.ts';
import { digest } from './digest.ts';
import { opaqueRivalsIn } from './opaque-programs.ts';
import type { Progress } from './progress.ts';

/**
 * The default time limit of a run is five times the longest plain run, at least 15 s, plus its delays. After a plain
 * run of 4 s, a run with 1 s of delays gets 21 s.
 */
const PATIENCE = { factor: 5, minMs: 15_000 };
/** A suite's time varies less than one test's, so a suite of 60 s gets 120 s. */
const PATIENCE_OF_SUITE = { factor: 2, minMs: 15_000 };
/** While a hang is shrunk, a plain run of 2 s gives a limit of 6 s. The proof has the full limit again. */
const IMPATIENCE = { factor: 3, minMs: 4_000 };

/**
 * Once two runs have failed beside others and passed alone, all later runs go alone. A single such run may be chance,
 * and is listed as unconfirmed.
 */
const FAILURES_BESIDE = 2;

export interface Budget {
  readonly maxRuns: number;
  readonly maxMs: number;
}

/** The state of the services at the start of a run: just started, or after one plain run. */
export type Start = 'new' | 'warm';

/** What is remembered of every run. */
export interface Entry extends Pick<Run, 'folder' | 'hasNewServices'> {
  readonly failure: Pick<Failure, 'line' | 'kind' | 'isWanted' | 'test'> | undefined;
  /** Set if the run lasted until the search's own time limit, which is this long. */
  readonly timeoutMs?: number | undefined;
  /** The faults that fired. */
  readonly fired: readonly Fault[];
}

/**
 * Thrown when a run is requested and the search cannot go on. The reason is `broken` if the command now keeps failing
 * without any fault, and `empty` if `--shard` has left it no test.
 */
export class SearchEnded extends Error {
  readonly reason: 'budget' | 'broken' | 'empty';

  constructor(reason: SearchEnded['reason']) {
    super(reason);
    this.reason = reason;
  }
}

/** What the search of a suite and those of its single tests have spent together, and the state of their services. */
interface Spent {
  runs: number;
  ms: number;
  needsRestart: boolean;
}

export class History {
  /** How many runs can go side by side. */
  slots: number;
  /**
   * Whether runs are isolated by design, as in a cluster. Otherwise only the plain runs suggest that they share
   * nothing.
   */
  readonly areRunsApart: boolean;
  /** Set if runs have failed beside others and passed alone, so that the further ones go alone. */
  failureBeside: string | undefined;
  /**
   * The line of a test that failed under a fault while the command passed, and the kinds that also do so without a
   * fault.
   */
  hiddenFailure: string | undefined;
  readonly #usuallyHidden = new Set<string>();
  /** Whether the command runs several files of tests. */
  isSuite = false;
  /** In a suite: the tests that have failed in every run. */
  brokenTests: readonly FailedTest[] = [];
  /** Whether the first plain runs are over. */
  hasBegun = false;
  /** Set while the runs only need to show whether a hang comes again. */
  isImpatient = false;
  /** Set if its runs are those of one test of a suite. */
  readonly command: CommandSpec | undefined;
  readonly #budget: Budget;
  readonly #spent: Spent;
  #entries: Entry[] = [];
  /** The runs of the search that this one resumes, as far as they tell of failures that are still unexplained. */
  readonly #earlier: readonly Entry[];
  readonly #earlierRuns: number;
  /** Runs that are no evidence for or against a fault, such as those on used services. Their failures are still reported. */
  readonly #aside = new Set<Entry>();
  /** The kinds of failure that occurred in a run alone, and the runs whose failures did not repeat alone. */
  readonly #cameAlone = new Set<string>();
  readonly #onlyBeside: Entry[] = [];
  readonly #unseen = new Map<string, Unseen>();
  /** The programs in other languages of which two ran at once in any run. */
  readonly opaqueRivals: Set<string>;
  /** Whether a run has looked for connections that are not recorded. */
  hasLooked = false;
  /** The longest report of any fault-free run on links that no partition can cut. */
  bypasses: readonly string[] = [];
  /** How long the last run took that passed without a fault. */
  plainMs = 0;
  /** For each fault of the system, its record from the last run, or from one in which it fired. */
  readonly #given: FaultRecord[] = [];
  /** `plainMs` plus the time to start the services. */
  #plainTotalMs = 0;
  #longestPlainMs: number | undefined;
  #isAlwaysFresh = false;

  constructor(
    budget: Budget,
    slots: number,
    earlier?: Progress,
    part?: { of: History; command: CommandSpec },
  ) {
    this.#spent = part ? part.of.#spent : { runs: 0, ms: 0, needsRestart: false };
    this.command = part?.command;
    this.areRunsApart = slots > 1;
    this.#earlierRuns = earlier?.runs ?? 0;
    this.#earlier = earlier?.unconfirmed.flatMap(entriesOf) ?? [];
    this.#noteUnseen(earlier?.unseen ?? []);
    this.hiddenFailure = earlier?.hiddenFailure;
    this.opaqueRivals = new Set(earlier?.opaqueRivals);
    this.slots = slots;
    this.#budget = budget;
  }

  /** The number of runs, including those before the search was resumed. */
  get runs(): number {
    return this.#earlierRuns + this.#spent.runs;
  }

  /** The programs and connections that any run could not see. */
  get unseen(): Unseen[] {
    return [...this.#unseen.values()];
  }

  /** Whether there were runs, and all have failed. In a suite, the same test must have failed in each. */
  get hasNeverPassed(): boolean {
    if (this.isSuite) return this.brokenTests.length > 0;
    return this.#entries.length > 0 && this.#entries.every(({ failure }) => failure);
  }

  get entries(): readonly Entry[] {
    return [...this.#earlier, ...this.#entries];
  }

  /** `entries`, plus the runs that were set aside as no evidence. */
  get allEntries(): readonly Entry[] {
    return [...this.entries, ...this.#aside];
  }

  /** The runs in which no fault fired. */
  get plain(): Entry[] {
    return this.entries.filter(({ fired }) => fired.length === 0);
  }

  get left(): Budget {
    return { maxRuns: this.#budget.maxRuns - this.#spent.runs, maxMs: this.#budget.maxMs - this.#spent.ms };
  }

  /** The faults that the user gave, and that have fired in no run. */
  get idleFaults(): FaultRecord[] {
    return this.#given.filter(({ fired }) => !fired);
  }

  get streak(): Streak {
    const end = this.#entries.findLastIndex(({ failure }) => !failure) + 1;
    const isPlain = ({ fired }: Entry): boolean => fired.length === 0;
    const before = this.#entries.slice(0, end).filter(isPlain);
    return {
      length: this.#entries.slice(end).filter(isPlain).length,
      before: { failed: before.filter(({ failure }) => failure).length, runs: before.length },
    };
  }

  /** Whether the budget has room for some further runs, each with this much delay. */
  affords(runs: number, delayMs: number): boolean {
    const { maxRuns, maxMs } = this.left;
    return runs <= maxRuns && Math.ceil(runs / this.slots) * (this.#plainTotalMs + delayMs) <= maxMs;
  }

  /** How often a kind of failure has come without a fault. */
  byItself(kind: string): Failures {
    const { plain } = this;
    return { failed: plain.filter(({ failure }) => failure?.kind === kind).length, runs: plain.length };
  }

  /** Whether a run had this failure because it reached the search's own time limit. */
  isHang(kind: string): boolean {
    return this.#entries.some(({ failure, timeoutMs }) => failure?.kind === kind && timeoutMs !== undefined);
  }

  isFlaky(kind: string): boolean {
    return this.byItself(kind).failed > 0;
  }

  /**
   * Gives every further run new services, and sets aside the earlier runs on used services, which are not comparable.
   */
  keepFresh(): void {
    this.#isAlwaysFresh = this.#spent.needsRestart = true;
    for (const entry of this.#entries) if (!entry.hasNewServices) this.#aside.add(entry);
    this.#entries = this.#entries.filter(({ hasNewServices }) => hasNewServices);
  }

  /** A run that restarts the services only if it must. @throws SearchEnded */
  *probe(
    faults: readonly PlannedFault[],
    start: Start = 'new',
    more: Pick<Plan, 'sight' | 'findsUnseen'> = {},
  ): Steps<Run> {
    if (this.#spent.needsRestart && start === 'warm') return yield* this.trial(faults, start);
    return yield* this.#run(faults, this.#spent.needsRestart ? 'new' : 'any', more);
  }

  /**
   * Makes a probe for each set of faults, side by side if there is more than one slot.
   * @throws SearchEnded
   */
  *probeAll(sets: readonly (readonly PlannedFault[])[], start: Start = 'new'): Steps<readonly Run[]> {
    if (this.slots > 1 && sets.length > 1) return yield* this.together(sets);
    const runs: Run[] = [];
    for (const faults of sets) runs.push(yield* this.probe(faults, start));
    return runs;
  }

  /** A run of a proof. All with the same `start` begin alike, whatever came before. */
  *trial(faults: readonly PlannedFault[], start: Start, sight: Sight = 'usual'): Steps<Run> {
    if (start === 'warm') yield* this.#run([], 'new', { sight });
    return yield* this.#run(faults, start === 'warm' ? 'same' : 'new', { sight });
  }

  /** Runs on new services, each under its own faults. Their time counts once if they go side by side. @throws SearchEnded */
  *together(sets: readonly (readonly PlannedFault[])[]): Steps<readonly Run[]> {
    this.#checkBudget(sets.length);
    if (sets.length === 0) return [];
    // If a signal interrupts the batch, the yield never returns, so each run is noted as soon as it ends.
    const ended = new Map<Plan, Entry>();
    const plans = sets.map((faults): Plan => {
      const plan: Plan = {
        ...this.#planOf(faults, 'new'),
        slots: this.slots,
        notAfterMs: this.#budget.maxMs,
      };
      return Object.assign(plan, {
        onEnded: (run: Run) =>
          void this.#aside.add(ended.getOrInsert(plan, entryOf(this.#digested(run), plan))),
      });
    });
    const made = (yield plans).map((run) => this.#digested(run));
    for (const entry of ended.values()) this.#aside.delete(entry);
    const doubtful = new Map<Run, Entry>();
    for (const run of made) {
      const plan = plans.find(({ faults }) => faults === run.faults);
      const isDoubtful =
        !this.areRunsApart && !this.isSuite && run.failure && !this.#cameAlone.has(run.failure.kind);
      const entry = this.#note(run, plan, Boolean(isDoubtful));
      if (isDoubtful) doubtful.set(run, entry);
    }
    if (made.length < sets.length) throw new SearchEnded('budget');
    const runs: Run[] = [];
    for (const run of made) {
      const entry = doubtful.get(run);
      runs.push(entry ? yield* this.#repeatAlone(run, entry) : run);
    }
    this.#endIfBroken();
    return runs;
  }

  /**
   * Runs that only seem to share nothing may fail because of each other. So a failure counts only once it has come in a run alone.
   * @returns the run that counts
   */
  *#repeatAlone(run: Run, entry: Entry): Steps<Run> {
    const { kind = '' } = run.failure ?? {};
    const alone = this.#cameAlone.has(kind) ? undefined : yield* this.#run(run.faults, 'new');
    if (this.#cameAlone.has(kind)) {
      this.#aside.delete(entry);
      this.#entries.push(entry);
      return alone ?? run;
    }
    this.#onlyBeside.push(entry);
    if (this.#onlyBeside.length >= FAILURES_BESIDE) {
      this.slots = 1;
      this.failureBeside ??= entry.failure?.line;
      for (const one of this.#onlyBeside) this.#aside.delete(one);
    }
    return alone ?? run;
  }

  *#run(faults: readonly PlannedFault[], services: Plan['services'], more: Partial<Plan> = {}): Steps<Run> {
    this.#checkBudget(1);
    const plan = { ...more, ...this.#planOf(faults, services) };
    const run = this.#digested(yield* perform(plan));
    if (run.failure) this.#cameAlone.add(run.failure.kind);
    this.#note(run, plan);
    this.#endIfBroken();
    return run;
  }

  #checkBudget(runs: number): void {
    if (this.left.maxRuns < runs || this.left.maxMs <= 0) throw new SearchEnded('budget');
  }

  #planOf(faults: readonly PlannedFault[], services: Plan['services']): Plan {
    const group = faults.length === 0 ? 'plain' : 'tried';
    const { command } = this;
    return { faults, services, group, command, needsEvents: true, timeoutMs: this.#timeoutOf(faults) };
  }

  #noteUnseen(unseen: readonly Unseen[]): void {
    for (const one of unseen) this.#unseen.set(JSON.stringify(one), one);
  }

  /**
   * Replaces the kinds of a run's failures by digests, which can be stored. A kind is made of text that may hold a
   * secret. In a suite the digest includes the file, since tests of two files may have the same name and message.
   */
  #digested(run: Run): Run {
    const { failure, faults } = run;
    const isFirstOfSuite =
      !this.isSuite && faults.length === 0 && !this.command && !this.areRunsApart && isSuiteRun(run);
    this.isSuite ||= isFirstOfSuite;
    const kindOf = ({ kind }: Failure, file?: string): string =>
      digest(this.isSuite && file ? [kind, file] : kind);
    const failedTests = run.failedTests.map((test) => ({ ...test, kind: kindOf(test, test.file) }));
    if (isFirstOfSuite && this.#entries.every((other) => other.failure)) this.brokenTests = failedTests;
    const file = run.failedTests.find(({ kind }) => kind === failure?.kind)?.file;
    return failure ? { ...run, failure: { ...failure, kind: kindOf(failure, file) }, failedTests } : run;
  }

  /** @param isAside whether the run does not count as evidence yet */
  #note(run: Run, plan: Plan | undefined, isAside = false): Entry {
    for (const name of opaqueRivalsIn(run.events)) this.opaqueRivals.add(name);
    const { faults, failure, commandMs } = run;
    const entry = entryOf(run, plan);
    const { fired } = entry;
    for (const { kind, line } of run.hidden ?? []) {
      if (fired.length === 0) this.#usuallyHidden.add(kind);
      if (!this.#usuallyHidden.has(kind)) this.hiddenFailure ??= line;
    }
    this.#spent.runs++;
    this.#spent.ms = Math.max(this.#spent.ms, run.endedMs);
    this.#noteUnseen(run.unseen);
    for (const [i, record] of run.records.slice(faults.length).entries())
      if (!this.#given[i]?.fired) this.#given[i] = record;
    // Peers may only be silent because a fault has ended the run early.
    if (fired.length === 0 && run.bypasses.join().length > this.bypasses.join().length)
      this.bypasses = run.bypasses;
    const isWhole = failure === undefined || (this.isSuite && isSuiteRun(run));
    if (isWhole)
      this.brokenTests = this.brokenTests.filter((broken) =>
        run.failedTests.some((test) => isSameTest(test, broken)),
      );
    this.hasLooked ||= plan?.findsUnseen === true && isWhole;
    // Looking for unseen connections slows a run down, which may be why it failed.
    if (isAside || (plan?.findsUnseen && failure)) this.#aside.add(entry);
    else this.#entries.push(entry);
    // In a suite, each test that failed needs its own explanation.
    for (const other of firstOfEach(
      this.isSuite ? run.failedTests : [],
      ({ name, file }) => `${file} ${name}`,
    ))
      if (other.kind !== failure?.kind) this.#aside.add({ ...entry, failure: other });
    // A failure may leave a service stuck, or its data broken.
    this.#spent.needsRestart =
      this.#isAlwaysFresh ||
      failure !== undefined ||
      run.crashed.length > 0 ||
      fired.some(({ action }) => ACTIONS[action].isHarmful);
    if (faults.length === 0 && isWhole) {
      [this.plainMs, this.#plainTotalMs] = [commandMs, run.totalMs];
      this.#longestPlainMs = Math.max(commandMs, this.#longestPlainMs ?? 0);
    }
    return entry;
  }

  #endIfBroken(): void {
    if (this.hasBegun && !this.hasNeverPassed && isStreak(this.streak, BROKEN))
      throw new SearchEnded('broken');
  }

  #timeoutOf(faults: readonly PlannedFault[]): number {
    if (this.#longestPlainMs === undefined) return Math.max(PATIENCE.minMs, this.#budget.maxMs);
    const delaysMs = sumBy(faults, (fault) => durationOf(fault) ?? 0);
    const { minMs, factor } = this.isSuite ? PATIENCE_OF_SUITE : this.isImpatient ? IMPATIENCE : PATIENCE;
    const patienceMs = Math.max(minMs, factor * this.#longestPlainMs);
    return 1_000 * Math.ceil((patienceMs + delaysMs) / 1_000);
  }
}

export function isSameTest(a: FailedTest, b: FailedTest): boolean {
  return a.name === b.name && a.file === b.file;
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
  const { kind, isWanted, test, failure: line, faults: fired, failed, runs, folder: path, timeoutMs } = seen;
  return Array.from({ length: runs }, (_, i) => ({
    fired,
    failure: i < failed ? { line, kind, isWanted, ...(test !== undefined && { test }) } : undefined,
    folder: { path },
    hasNewServices: true,
    timeoutMs,
  }));
}
