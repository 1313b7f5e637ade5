/** Looks for the smallest fault that makes a passing command fail. */

import { firstOfEach } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Action, Fault } from '../../common/fault.ts';
import { counted } from '../../common/plural.ts';
import { UserError } from '../../common/user-error.ts';
import { type Confirmation, confirm, shorten, shrink } from './confirm.ts';
import { type Explanation, explain } from './explain.ts';
import type { Failure } from './failure.ts';
import { type Lab, SearchEnded, type Trial } from './lab.ts';
import { type Candidate, nextBatch, planStages, type Stage, seededRandom } from './plan.ts';
import { findPoints, type Point } from './points.ts';

/** Two plain runs must pass, of at most this many. A command that fails the first few is taken to fail always. */
const PLAIN_RUNS = { most: 10, hopeless: 4 };
/** A failure is one of tolerance if the same delay causes it at this many other kinds of point, and at each that is tried. */
const CONTROL_POINTS = 3;
/** So many failures in a row that are of no interest may hide others, so the delays are halved, down to `MIN_MS`. */
const MASKING_FAILURES = 3;
const MIN_MS = 20;

export interface SearchOptions {
  readonly actions: readonly Action[];
  readonly services: ReadonlySet<string>;
  readonly seed: number;
  /** Whether the search ends with the first failure that is wanted. */
  readonly stopsAtFirst: boolean;
  say(message: string): void;
}

export interface Found extends Explanation, Pick<Confirmation, 'under' | 'without'> {
  readonly failure: string;
  readonly faults: readonly Fault[];
  readonly folder: string;
}

export interface Intolerance {
  readonly action: Action;
  readonly failure: string;
  count: number;
}

export class Search {
  readonly found: Found[] = [];
  readonly intolerant = new Map<string, Intolerance>();
  readonly tried = new Set<Point>();
  points: readonly Point[] = [];
  /** The runs that failed without leading to a result, such as by chance. */
  unexplained = 0;
  /** Whether any message passed a delayed one. */
  hasReordered = false;
  /** Whether all that was planned was tried. */
  isComplete = false;
  readonly #lab: Lab;
  readonly #options: SearchOptions;
  /** The failures that have a result, by their kind and action. */
  readonly #known = new Set<string>();
  /** For each action, what is left of its durations. */
  readonly #scales = new Map<Action, number>();
  #masking = 0;

  constructor(lab: Lab, options: SearchOptions) {
    this.#lab = lab;
    this.#options = options;
  }

  /** Ends early if the budget is spent or the user interrupts. @throws UserError if the system does not work without faults */
  async run(): Promise<void> {
    const { actions, services, seed, stopsAtFirst } = this.#options;
    try {
      const [other, plain] = await this.#runPlain();
      this.points = findPoints(plain, other, services);
      const { first, later } = planStages(this.points, { actions, services, random: seededRandom(seed) });
      this.#warnOfBudget(first, plain);
      for (const stage of [...first, ...later]) {
        const again = new Set<Candidate>();
        for (let batch = nextBatch(stage); batch.length > 0; batch = nextBatch(stage)) {
          // What a failure kept from firing, or may have hidden, gets one more run.
          for (const candidate of await this.#try(batch))
            if (!again.has(candidate) && stage.length === 1) {
              again.add(candidate);
              stage[0]?.untried.push(candidate);
            }
          if (stopsAtFirst && this.found.length > 0) return;
        }
      }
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
          `the command failed in all ${trials.length} runs without any fault: "${trials[0]?.failure?.line}". Make it pass first.`,
        );
    }
  }

  #warnOfBudget(stages: readonly Stage[], { commandMs }: Trial): void {
    const neededMs = sumBy(stages.flat(), ({ untried, perRun }) => {
      return (untried.length / perRun) * commandMs + sumBy(untried, ({ fault }) => fault.ms ?? 0);
    });
    if (neededMs > this.#lab.leftMs)
      this.#options.say(
        `the ${counted(this.points.length, 'point')} would take at least ${Math.ceil(neededMs / 1_000)} s, which is more than the budget. If the command is a whole suite, run one test by its name; otherwise raise --max-time.`,
      );
  }

  /** @returns the candidates that should be tried again */
  async #try(batch: readonly Candidate[]): Promise<Candidate[]> {
    const faults = batch.map(({ fault }) => this.#scaled(fault));
    const trial = await this.#lab.run(faults);
    const hasFired = (i: number): boolean => faults.some((fault, at) => at === i && trial.fired.has(fault));
    for (const [i, { point }] of batch.entries()) if (hasFired(i)) this.tried.add(point);
    this.hasReordered ||= explain(trial).overtaken;
    const { failure } = trial;
    if (failure === undefined) {
      this.#masking = 0;
      return [];
    }
    const fired = [...trial.fired.keys()];
    const isNew = failure.isWanted && !fired.some(({ action }) => this.#isKnown(failure, action));
    if (isNew && fired.length > 0) await this.#pursue(fired, failure);
    const isMasked =
      fired.some(({ action }) => this.intolerant.has(keyOf(failure, action))) ||
      (!isNew && ++this.#masking >= MASKING_FAILURES);
    if (isMasked && this.#halve(fired)) return [...batch];
    return batch.filter((_, i) => !hasFired(i));
  }

  #isKnown(failure: Failure, action: Action): boolean {
    const intolerance = this.intolerant.get(keyOf(failure, action));
    if (intolerance) intolerance.count++;
    return intolerance !== undefined || this.#known.has(keyOf(failure, action));
  }

  async #pursue(fired: readonly Fault[], failure: Failure): Promise<void> {
    const lab = this.#lab;
    const fewest = await shrink(lab, fired, failure.kind);
    if (fewest && (await this.#isIntolerance(fewest, failure))) return;
    const faults = fewest && (await shorten(lab, fewest, failure.kind));
    const confirmed = faults && (await confirm(lab, faults, failure.kind));
    const example = confirmed?.trials.find((trial) => trial.failure?.kind === failure.kind);
    if (!faults || !confirmed || !example?.failure) {
      this.unexplained++;
      return;
    }
    const [folder = ''] = confirmed.trials.map((trial) =>
      lab.keep(trial, `failure-${this.found.length + 1}`),
    );
    const { under, without } = confirmed;
    this.found.push({ failure: example.failure.line, faults, under, without, folder, ...explain(example) });
    for (const { action } of faults) this.#known.add(keyOf(failure, action));
  }

  /** Whether the same delay causes the failure at other points too, as with a tight time-out. */
  async #isIntolerance([fault, ...others]: readonly Fault[], failure: Failure): Promise<boolean> {
    if (fault?.ms === undefined || others.length > 0 || this.#options.stopsAtFirst) return false;
    const { action, ms } = fault;
    const planning = { ...this.#options, actions: [action], random: seededRandom(this.#options.seed + 1) };
    const candidates = planStages(this.points, planning)
      .first.flat()
      .flatMap(({ untried }) => untried);
    const elsewhere = candidates.filter(
      ({ fault: { on, reply } }) => on !== fault.on || reply !== fault.reply,
    );
    const controls = firstOfEach(elsewhere, ({ point, fault: { reply } }) => `${point.kind} ${reply}`).slice(
      0,
      CONTROL_POINTS,
    );
    for (const control of controls)
      if ((await this.#lab.run([{ ...control.fault, ms }], true)).failure?.kind !== failure.kind)
        return false;
    if (controls.length === 0) return false;
    this.intolerant.set(keyOf(failure, action), {
      action,
      failure: failure.line,
      count: 1 + controls.length,
    });
    return true;
  }

  #scaled(fault: Fault): Fault {
    const scale = this.#scales.get(fault.action);
    return fault.ms && scale ? { ...fault, ms: Math.round(fault.ms * scale) } : fault;
  }

  /** @returns whether any action's delays are now shorter */
  #halve(fired: readonly Fault[]): boolean {
    const actions = new Set(fired.flatMap(({ action, ms = 0 }) => (ms >= 2 * MIN_MS ? action : [])));
    for (const action of actions) this.#scales.set(action, (this.#scales.get(action) ?? 1) / 2);
    this.#masking = 0;
    return actions.size > 0;
  }
}

/** One text can have two causes, so the action counts too. */
function keyOf({ kind }: Failure, action: Action): string {
  return `${action} ${kind}`;
}
