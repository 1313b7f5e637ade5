/** Looks for the smallest fault that makes a passing command fail. */

import { firstOfEach, maxBy } from '#common/collections';
import { increment, sumBy } from '#common/counting';
import type { Action } from '#common/fault';
import { counted } from '#common/plural';
import type { Failures } from '#common/statistics/fisher';
import { UserError } from '#common/user-error';
import type { Failure } from '../failure.ts';
import { type Confirmation, confirm, isCertain, scaled, shrink } from './confirm.ts';
import { conflictsOf, explain } from './explain.ts';
import { type Lab, SearchEnded, type Trial } from './lab.ts';
import { type Attempt, type Candidate, planStages, runsOf, type Stage, seededRandom } from './plan.ts';
import { findPoints, type Point } from './points.ts';
import { failuresElsewhere } from './tolerance.ts';

/** Two plain runs must pass, of at most this many. A command that fails the first few is taken to fail always. */
const PLAIN_RUNS = { most: 12, hopeless: 6 };
/** So many failures in a row that are of no interest may hide others, so the delays are halved, down to `MIN_MS`. */
const MASKING_FAILURES = 3;
const MIN_MS = 20;
/** How often a failure is confirmed in the hope of faults that make it certain. */
const MAX_CONFIRMATIONS = 3;
const FLAKY_SHOWN = 2;

export interface SearchOptions {
  readonly actions: readonly Action[];
  readonly services: ReadonlySet<string>;
  readonly seed: number;
  /** Whether one failure is looked for, with which the search ends. */
  readonly isNamed: boolean;
  say(message: string): void;
  onFound?: ((failure: string) => void) | undefined;
}

export interface Found extends Confirmation {
  /** A run that shows it. */
  readonly example: Trial;
  readonly failure: string;
  readonly folder: string;
}

export interface Intolerance {
  readonly action: Action;
  readonly failure: string;
  count: number;
}

export class Search {
  /** Both by the kind of the failure and the action. */
  readonly found = new Map<string, Found>();
  readonly intolerant = new Map<string, Intolerance>();
  readonly tried = new Set<Point>();
  points: readonly Point[] = [];
  /** The runs that failed without leading to a result, such as by chance. */
  unexplained = 0;
  /** By their kind, the failures that were not asked for. */
  readonly otherFailures = new Map<string, string>();
  /** While a failure is followed up, the run that had it and those since. */
  pending: Trial[] | undefined;
  /** The actions that have a point, and those that have fired. Unset until there is a plan. */
  applicable: ReadonlySet<Action> | undefined;
  readonly used = new Set<Action>();
  /** Whether any message passed a delayed one. */
  hasReordered = false;
  /** Whether all that was planned was tried, or the named failure was found. */
  isComplete = false;
  readonly #lab: Lab;
  readonly #options: SearchOptions;
  readonly #confirmations = new Map<string, number>();
  /** For each action, what is left of its durations. */
  readonly #scales = new Map<Action, number>();
  /** The single faults at the first points. */
  #candidates: readonly Candidate[] = [];
  #planned = new Set<readonly Attempt[]>();
  #masking = 0;

  constructor(lab: Lab, options: SearchOptions) {
    this.#lab = lab;
    this.#options = options;
  }

  /** The most frequent failures that came without a fault. */
  get flaky(): (Failures & { readonly line: string })[] {
    const kinds = [...this.#lab.flakyKinds.values()].sort((a, b) => b.length - a.length);
    const runs = this.#lab.plainRuns;
    return kinds.slice(0, FLAKY_SHOWN).map((own) => ({ line: own[0]?.line ?? '', failed: own.length, runs }));
  }

  /** The runs that the plan still has. */
  get plannedRuns(): number {
    return this.#planned.size;
  }

  /** How long the rest of the plan takes if nothing fails. Undefined before there is one. */
  get plannedMs(): number | undefined {
    return this.points.length > 0 ? this.#durationOf([...this.#planned]) : undefined;
  }

  /** Ends early if the budget is spent or the user interrupts. @throws UserError if the system does not work without faults */
  async run(): Promise<void> {
    const { actions, services, seed, isNamed } = this.#options;
    try {
      const [other, plain] = await this.#runPlain();
      this.points = findPoints(plain, other, services);
      const { first, later, longer } = planStages(this.points, {
        actions,
        services,
        random: seededRandom(seed),
      });
      this.#candidates = first.flatMap(({ attempts }) => attempts.flat());
      this.applicable = new Set(this.#candidates.map(({ fault }) => fault.action));
      this.#warnOfBudget(first.flatMap(runsOf));
      const isKnownToFail = isNamed || this.#lab.flakyKinds.size > 0;
      await this.#runStages([...first, ...(isKnownToFail ? [...later, ...longer] : later)]);
      this.isComplete = true;
    } catch (error) {
      if (!(error instanceof SearchEnded)) throw error;
    }
  }

  async #runPlain(): Promise<[Trial, Trial]> {
    const trials: Trial[] = [];
    for (;;) {
      trials.push(await this.#lab.run([]));
      const [first, second] = trials.filter(({ failure }) => failure === undefined);
      if (first && (second || trials.length >= PLAIN_RUNS.most)) return [first, second ?? first];
      if (!first && trials.length >= PLAIN_RUNS.hopeless)
        throw new UserError(
          `the command failed in all ${trials.length} runs without any fault: "${trials[0]?.failure?.line}". Make it pass first. Its output and its messages are in ${trials[0]?.folder.path}.`,
        );
    }
  }

  async #runStages(stages: readonly Stage[]): Promise<void> {
    const planned = stages.map((stage) => ({ perRun: stage.perRun, runs: runsOf(stage) }));
    this.#planned = new Set(planned.flatMap(({ runs }) => runs));
    for (const { perRun, runs } of planned) {
      const missed: Attempt[] = [];
      for (const run of runs) {
        missed.push(...(await this.#try(run)));
        this.#planned.delete(run);
      }
      // What the others in its run kept from firing gets one more.
      for (const run of runsOf({ attempts: missed, perRun })) await this.#try(run);
    }
  }

  #durationOf(runs: readonly (readonly Attempt[])[]): number {
    return sumBy(runs, (run) => this.#lab.plainMs + sumBy(run.flat(), ({ fault }) => fault.ms ?? 0));
  }

  #warnOfBudget(runs: readonly (readonly Attempt[])[]): void {
    const neededMs = this.#durationOf(runs);
    const limit = runs.length > this.#lab.leftRuns ? '--max-runs' : '--max-time';
    if (neededMs > this.#lab.leftMs || runs.length > this.#lab.leftRuns)
      this.#options.say(
        `the ${counted(this.points.length, 'point')} need ${counted(runs.length, 'run')} and about ${Math.ceil(neededMs / 1_000)} s, which is more than the budget. If the command is a whole suite, run one test by its name; otherwise raise ${limit}.`,
      );
  }

  /** @returns the attempts that did not fire, if the run had others */
  async #try(attempts: readonly Attempt[]): Promise<Attempt[]> {
    if (this.#options.isNamed && this.found.keys().some((key) => this.#isSettled(key))) return [];
    const candidates = firstOfEach(attempts.flat(), ({ fault }) => JSON.stringify(fault));
    const faults = candidates.flatMap(({ fault }) => scaled([fault], this.#scales.get(fault.action) ?? 1));
    const trial = await this.#lab.run(faults);
    const fired = candidates.filter((_, i) => faults[i] && trial.fired.has(faults[i]));
    for (const { point, fault } of fired) {
      this.tried.add(point);
      this.used.add(fault.action);
    }
    this.hasReordered ||= explain(trial).overtaken;
    if (trial.failure === undefined) this.#masking = 0;
    else if ((await this.#judge(trial, trial.failure)) === 'masking' && this.#halve(trial))
      return this.#try(attempts);
    return attempts.length > 1
      ? attempts.filter((attempt) => !attempt.some((own) => fired.includes(own)))
      : [];
  }

  /** Follows a failure up if it is new. One that is of no interest is `masking` if it may hide others. */
  async #judge(trial: Trial, failure: Failure): Promise<'masking' | 'done'> {
    const keys = [...trial.fired.keys()].map(({ action }) => keyOf(failure, action));
    const intolerance = (): Intolerance | undefined =>
      keys.flatMap((key) => this.intolerant.get(key) ?? [])[0];
    const known = intolerance();
    if (!failure.isWanted) this.otherFailures.set(failure.kind, failure.line);
    if (known) known.count++;
    else if (failure.isWanted && !keys.some((key) => this.#isSettled(key))) {
      this.pending = [trial];
      this.#lab.history = this.pending;
      if (!(await this.#pursue(trial, failure))) this.unexplained++;
      [this.pending, this.#lab.history] = [undefined, undefined];
    } else if (!this.#lab.flakyKinds.has(failure.kind)) this.#masking++;
    return intolerance() || this.#masking >= MASKING_FAILURES ? 'masking' : 'done';
  }

  #isSettled(key: string): boolean {
    const found = this.found.get(key);
    return !!found && (isCertain(found.under) || (this.#confirmations.get(key) ?? 0) >= MAX_CONFIRMATIONS);
  }

  /** @returns whether it has led to a result */
  async #pursue(trial: Trial, failure: Failure): Promise<boolean> {
    const lab = this.#lab;
    const likeliest = [...conflictsOf(trial)].sort(([, a], [, b]) => b - a).map(([fault]) => fault);
    for await (const faults of shrink(lab, likeliest, failure.kind)) {
      const { isNamed } = this.#options;
      const elsewhere = isNamed ? 0 : await failuresElsewhere(lab, faults, failure.kind, this.#candidates);
      if (elsewhere > 0) {
        const action = faults[0]?.action ?? 'hold';
        this.intolerant.set(keyOf(failure, action), { action, failure: failure.line, count: 1 + elsewhere });
        return true;
      }
      const confirmed = await confirm(lab, faults, failure.kind);
      if (confirmed === undefined) continue;
      this.#keep(confirmed, failure);
      return true;
    }
    return false;
  }

  /** Keeps a result, unless an earlier one for the same failure repeats better. */
  #keep(confirmed: Confirmation, failure: Failure): void {
    const { faults, trials, under } = confirmed;
    const key = keyOf(failure, faults[0]?.action ?? 'hold');
    increment(this.#confirmations, key);
    const earlier = this.found.get(key)?.under;
    // The run with the fewest messages has the least beside the race, such as scripts that are loaded once.
    const alike = trials.filter((trial) => trial.failure?.kind === failure.kind);
    const example = maxBy(alike, ({ passages }) => -passages.length);
    if (!example?.failure || (earlier && earlier.failed / earlier.runs >= under.failed / under.runs)) return;
    const folder = this.#lab.keepFailure(trials);
    this.found.set(key, { ...confirmed, example, failure: example.failure.line, folder });
    this.#options.onFound?.(example.failure.line);
  }

  /** @returns whether any action's delays are now shorter */
  #halve({ fired }: Trial): boolean {
    const actions = new Set(
      [...fired.keys()].flatMap(({ action, ms = 0 }) => (ms >= 2 * MIN_MS ? action : [])),
    );
    for (const action of actions) this.#scales.set(action, (this.#scales.get(action) ?? 1) / 2);
    this.#masking = 0;
    return actions.size > 0;
  }
}

/** One text can have two causes, so the action counts too. */
function keyOf({ kind }: Failure, action: Action): string {
  return `${action} ${kind}`;
}
