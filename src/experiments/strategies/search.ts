/** Looks for the smallest fault that makes a passing command fail. */

import { firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import type { Action, Fault } from '#common/fault';
import { counted } from '#common/plural';
import { type Namer, namerFrom } from '../events/names.ts';
import { effectsOf } from '../faults/effect.ts';
import type { Failure, Run, Steps, Strategy } from '../run.ts';
import { confirm } from './confirm.ts';
import { Findings, type Found, keyOf } from './findings.ts';
import { type Budget, History, SearchEnded, type Start } from './history.ts';
import { type Inquiry, scaled } from './inquiry.ts';
import { runPlain } from './plain-runs.ts';
import { findPoints, type Point } from './points.ts';
import { seededRandom } from './random.ts';
import { shrink } from './shrink.ts';
import { type Attempt, type Candidate, planStages, runsOf, type Stage } from './stages.ts';
import { failuresElsewhere } from './tolerance.ts';

/** So many failures in a row that are of no interest may hide others, so the delays are halved, down to `MIN_MS`. */
const MASKING_FAILURES = 3;
const MIN_MS = 20;

export interface SearchOptions extends Budget {
  readonly actions: readonly Action[];
  /** Those that a fault can hit. */
  readonly services: ReadonlySet<string>;
  readonly seed: number;
  /** Whether one failure is looked for, with which the search ends. */
  readonly isNamed: boolean;
  /** Tells the user something at once. */
  say(message: string): void;
  onFound(found: Found): void;
}

/** What the plain runs showed, and how far the faults have got. */
export interface Coverage {
  /** A run that passed. */
  readonly plain: Run;
  /** Set if the command fails on services that it has used before. */
  readonly onReuse: Failure | undefined;
  readonly points: readonly Point[];
  /** The single faults at the first points. */
  readonly candidates: readonly Candidate[];
  /** The points at which a fault has fired, and the actions that have. */
  readonly tried: Set<Point>;
  readonly used: Set<Action>;
  /** The runs that the plan still has. */
  readonly planned: Set<readonly Attempt[]>;
  /** Whether any message passed a delayed one. */
  hasReordered: boolean;
}

export class Search implements Strategy {
  readonly history: History;
  readonly findings: Findings;
  readonly #options: SearchOptions;
  readonly #random: () => number;
  /** For each action, what is left of its durations. */
  readonly #scales = new Map<Action, number>();
  #coverage: Coverage | undefined;
  #nameOf: Namer = () => '';
  #end: 'complete' | SearchEnded['reason'] | undefined;
  #isConfirming = false;
  #masking = 0;

  constructor(options: SearchOptions) {
    this.#options = options;
    this.#random = seededRandom(options.seed);
    this.history = new History(options);
    this.findings = new Findings(this.history);
  }

  /** Undefined until the plain runs are over. */
  get coverage(): Readonly<Coverage> | undefined {
    return this.#coverage;
  }

  /** `complete` if all that was planned was tried, or the named failure was found. Undefined while it could go on. */
  get end(): 'complete' | SearchEnded['reason'] | undefined {
    return this.#end;
  }

  /** `Run 9: 12 of 40 points tried, 0 found, about 35 s left` */
  get progress(): string {
    const run = `Run ${this.history.runs + 1}`;
    if (this.#coverage === undefined) return `${run}: without faults, to learn the messages`;
    const { tried, points, planned } = this.#coverage;
    const leftMs = Math.max(0, Math.min(this.#durationOf([...planned]), this.history.left.maxMs));
    const state = this.#isConfirming ? 'confirming a failure, then' : `${this.findings.found.length} found,`;
    return `${run}: ${tried.size} of ${points.length} points tried, ${state} about ${Math.ceil(leftMs / 1_000)} s left`;
  }

  /** @throws UserError if the system does not work without faults */
  *steps(): Steps {
    try {
      yield* this.#search();
      this.#end = 'complete';
    } catch (error) {
      if (!(error instanceof SearchEnded)) throw error;
      this.#end = error.reason;
    }
  }

  *#search(): Steps {
    const { actions, services, isNamed } = this.#options;
    const { passed, onReuse } = yield* runPlain(this.history);
    const [other, plain] = passed;
    this.#nameOf = namerFrom(other.events);
    const points = findPoints(plain.events, this.#nameOf, services);
    const { first, later, longer } = planStages(points, { actions, services, random: this.#random });
    const isKnownToFail = isNamed || this.findings.flaky.length > 0;
    const stages = [...first, ...later, ...(isKnownToFail ? longer : [])].map((stage) => ({
      ...stage,
      runs: runsOf(stage),
    }));
    const coverage: Coverage = {
      plain,
      onReuse,
      points,
      candidates: first.flatMap(({ attempts }) => attempts.flat()),
      tried: new Set(),
      used: new Set(),
      planned: new Set(stages.flatMap(({ runs }) => runs)),
      hasReordered: false,
    };
    this.#coverage = coverage;
    this.#warnOfBudget(points.length, first);
    for (const { perRun, runs } of stages) {
      const missed: Attempt[] = [];
      for (const run of runs) {
        missed.push(...(yield* this.#try(run, coverage)));
        coverage.planned.delete(run);
      }
      // What the others in its run kept from firing gets one more.
      for (const run of runsOf({ attempts: missed, perRun })) yield* this.#try(run, coverage);
    }
  }

  #durationOf(runs: readonly (readonly Attempt[])[]): number {
    return sumBy(runs, (run) => this.history.plainMs + sumBy(run.flat(), ({ fault }) => fault.ms ?? 0));
  }

  #warnOfBudget(points: number, stages: readonly Stage[]): void {
    const runs = stages.flatMap(runsOf);
    const [neededMs, { maxRuns, maxMs }] = [this.#durationOf(runs), this.history.left];
    const limit = runs.length > maxRuns ? '--max-runs' : '--max-time';
    if (runs.length > 0 && (neededMs > maxMs || runs.length > maxRuns))
      this.#options.say(
        `the ${counted(points, 'point')} need ${counted(runs.length, 'run')} and about ${Math.ceil(neededMs / 1_000)} s, which is more than the budget. If the command is a whole suite, run one test by its name; otherwise raise ${limit}.`,
      );
  }

  /** @returns the attempts that did not fire, if the run had others */
  *#try(attempts: readonly Attempt[], coverage: Coverage): Steps<Attempt[]> {
    if (this.#options.isNamed && this.findings.isSettled()) return [];
    const candidates = firstOfEach(attempts.flat(), ({ fault }) => JSON.stringify(fault));
    const faults = candidates.flatMap(({ fault }) => scaled([fault], this.#scales.get(fault.action) ?? 1));
    const run = yield* this.history.explore(faults);
    const fired = candidates.filter((_, i) => run.firings.some(({ fault }) => fault === faults[i]));
    for (const { point, fault } of fired) {
      coverage.tried.add(point);
      coverage.used.add(fault.action);
    }
    coverage.hasReordered ||= effectsOf(run).some(({ during }) =>
      during.some(({ meaning }) => meaning.access !== 'none'),
    );
    if (run.failure === undefined) this.#masking = 0;
    else if ((yield* this.#mayMask(run, run.failure, coverage)) && this.#halve(run))
      return yield* this.#try(attempts, coverage);
    return attempts.length > 1
      ? attempts.filter((attempt) => !attempt.some((one) => fired.includes(one)))
      : [];
  }

  /** Follows a failure up if it is new. @returns whether it is of no interest, and may hide others */
  *#mayMask(run: Run, failure: Failure, coverage: Coverage): Steps<boolean> {
    const keys = run.firings.map(({ fault }) => keyOf(failure.kind, fault.action));
    const known = this.findings.intoleranceOf(keys);
    if (known) known.count++;
    else if (keys.length > 0 && failure.isWanted && !this.findings.isSettled(keys)) {
      this.#isConfirming = true;
      const hasResult = yield* this.#pursue(run, failure, 'new', coverage);
      // Some failures need what an earlier run leaves behind, such as an open connection or a loaded script.
      const mayNeedUse = !run.hasNewServices && this.#options.services.size > 0;
      if (!hasResult && mayNeedUse) yield* this.#pursue(run, failure, 'warm', coverage);
      this.#isConfirming = false;
    } else if (!this.history.isFlaky(failure.kind)) this.#masking++;
    return this.findings.intoleranceOf(keys) !== undefined || this.#masking >= MASKING_FAILURES;
  }

  /** @returns whether it has led to a result */
  *#pursue(run: Run, failure: Failure, start: Start, { candidates }: Coverage): Steps<boolean> {
    const { history, findings } = this;
    const { isNamed, onFound } = this.#options;
    const inquiry: Inquiry = {
      history,
      kind: failure.kind,
      start,
      nameOf: this.#nameOf,
      random: this.#random,
    };
    function* examine(faults: readonly Fault[], failed: Run): Steps<true | undefined> {
      const elsewhere = isNamed ? 0 : yield* failuresElsewhere(inquiry, faults, candidates);
      if (elsewhere > 0) {
        findings.addIntolerance(failure, faults[0]?.action ?? 'hold', 1 + elsewhere);
        return true;
      }
      const confirmed = yield* confirm(inquiry, faults, failed);
      const found = confirmed && findings.add(confirmed, failure.kind);
      if (found) onFound(found);
      return confirmed && true;
    }
    return (yield* shrink(inquiry, run, examine)) ?? false;
  }

  /** @returns whether any action's delays are now shorter */
  #halve({ firings }: Run): boolean {
    const actions = new Set(
      firings.flatMap(({ fault: { action, ms = 0 } }) => (ms >= 2 * MIN_MS ? action : [])),
    );
    for (const action of actions) this.#scales.set(action, (this.#scales.get(action) ?? 1) / 2);
    this.#masking = 0;
    return actions.size > 0;
  }
}
