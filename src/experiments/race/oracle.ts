/**
 * Judges the outcome of a raced run: it is right if it fits the outcomes of a serial order, in which one operation
 * runs after the other. The user's `check`, if given, replaces that comparison. An operation may also fail with a
 * refusal, such as a deadlock error or one that `allow` accepts, provided that it leaves no trace: the outcome must
 * be the same as if that operation had never started. The generators here yield the runs that they need.
 */

import { distinct, maxBy } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import { UserError } from '#common/user-error';
import { perform } from '../run.ts';
import { type Doubt, growingIn, isFullyMasked, maskedIn, patternsOf, unstableIn } from './masks.ts';
import { describeError, type Fields, generalPath, ignoring, type Value } from './outcome.ts';
import type { Order, PairRun, PairSteps } from './pair-run.ts';
import { type Difference, differencesOf, type Pattern } from './pattern.ts';
import { isProgrammingError, isRefusal } from './refusals.ts';
import type { RaceOptions } from './types.ts';

export interface Wrong {
  /**
   * `rejection`: an operation threw an unexpected error, and nothing else is wrong. `trace`: a refused operation
   * changed the outcome. `outcome`: any other difference. `hang`: an operation did not end. `check`, `observe`: that
   * function failed.
   */
  readonly type: 'outcome' | 'trace' | 'rejection' | 'hang' | 'check' | 'observe';
  /** A key that is equal for runs with the same failure, whichever operation has the failure. */
  readonly kind: string;
  /** The differences from the most similar serial order. For `trace`, from the run without the refused operations. */
  readonly differences: readonly Difference[];
  /** For `rejection` and `trace`, the operations that rejected. */
  readonly rejected: readonly string[];
}

export type Rules = Pick<RaceOptions, 'allow' | 'ignore'> & { readonly hasCheck: boolean };
/** Gives the settings, such as the pace, that the search adds to each run that the oracle asks for. */
type Conditions = () => Omit<Order, 'schedule'>;

export class Oracle {
  /** Why the serial runs are no evidence that an outcome is right. */
  doubts: Doubt[] = [];
  /** The errors that have passed as refusals. */
  readonly refusals = new Set<string>();
  readonly #orders: readonly (readonly string[])[];
  readonly #rules: Rules;
  readonly #conditions: Conditions;
  readonly #strip: (outcome: Value) => Value;
  /**
   * The runs without a race, by the names of their operations in starting order. The two serial orders come first.
   */
  readonly #runs = new Map<string, PairRun[]>();
  #patterns = new Map<string, Pattern>();

  constructor(names: readonly string[], rules: Rules, conditions: Conditions) {
    this.#orders = [names, names.toReversed()];
    this.#rules = rules;
    this.#conditions = conditions;
    this.#strip = ignoring(rules.ignore ?? []);
  }

  /** The runs of each serial order. */
  get serial(): PairRun[][] {
    return this.#orders.map((names) => this.runsOf(names));
  }

  get masked(): string[] {
    return this.#rules.hasCheck ? [] : maskedIn(this.#serialPatterns);
  }

  runsOf(names: readonly string[]): PairRun[] {
    return this.#runs.get(keyOf(names)) ?? [];
  }

  /** Runs each serial order twice. @throws UserError if the test fails without a race */
  *begin(): PairSteps {
    for (const names of [...this.#orders, ...this.#orders]) yield* this.#learn(names);
    this.#checkRejections();
    if (this.#rules.hasCheck) return;
    const growing = growingIn(this.#serialPatterns);
    // The very first run may differ, by filling a cache.
    if (unstableIn(this.#serialPatterns).length > 0) {
      this.serial[0]?.shift();
      yield* this.#learn(this.#orders[0] ?? []);
    }
    this.doubts = growing;
    this.#doubt();
  }

  /**
   * Repeats each order without a race once more. A clock value that has changed since the first runs is then masked.
   */
  *relearn(): PairSteps {
    for (const [run] of [...this.#runs.values()]) yield* this.#learn(run?.order.schedule.names ?? []);
    if (!this.#rules.hasCheck) this.#doubt();
  }

  /** What is wrong with a run, or undefined if it is right. Judging may first need runs of one operation alone. */
  *judge(run: PairRun): PairSteps<Wrong | undefined> {
    const wrong = (
      type: Wrong['type'],
      rejected: readonly string[] = [],
      differences: readonly Difference[] = [],
    ): Wrong => {
      const paths = differences.map(({ path }) => (path[0] === 'results' ? 'results' : generalPath(path)));
      return { type, rejected, differences, kind: [type, ...distinct(paths).sort()].join(' ') };
    };
    if (run.hung.length > 0) return wrong('hang');
    const rejected = [...run.errors.keys()];
    const refused = rejected.filter((name) => this.#allows(run.errors.get(name)));
    if (run.observeError) return wrong('observe');
    if (this.#rules.hasCheck) {
      if (run.checkError) return wrong('check');
      const isNew = (name: string): boolean => !this.serial.flat().some(({ errors }) => errors.has(name));
      const unexpected = rejected.filter((name) => !refused.includes(name) && isNew(name));
      return unexpected.length > 0 ? wrong('rejection', unexpected) : undefined;
    }
    const outcome = this.#strip(run.outcome);
    const nearest =
      maxBy(
        this.#serialPatterns.map((one) => differencesOf(one, outcome)),
        ({ length }) => -length,
      ) ?? [];
    if (nearest.length === 0) return undefined;
    if (rejected.length === 0) return wrong('outcome', [], nearest);
    const absent = refused.length > 0 ? refused : rejected;
    const trace = yield* this.#traceOf(absent, outcome);
    if (trace.length > 0)
      return refused.length > 0 ? wrong('trace', refused, trace) : wrong('outcome', [], nearest);
    if (refused.length === 0) return wrong('rejection', rejected, nearest);
    for (const name of refused) this.refusals.add(describeError(run.errors.get(name)));
    return undefined;
  }

  /** Where an outcome differs from that of each serial order. */
  differencesOf({ outcome }: PairRun): Difference[][] {
    return this.#serialPatterns.map((pattern) => differencesOf(pattern, this.#strip(outcome)));
  }

  get #serialPatterns(): Pattern[] {
    return this.#orders.flatMap((names) => this.#patterns.get(keyOf(names)) ?? []);
  }

  /** How an outcome differs from that of a run in which some operations never started. */
  *#traceOf(absent: readonly string[], outcome: Value): PairSteps<Difference[]> {
    const others = (this.#orders[0] ?? []).filter((name) => !absent.includes(name));
    while (this.runsOf(others).length < 2) yield* this.#learn(others);
    const { results = {}, ...rest } = outcome as Fields;
    const kept = Object.entries(results ?? {}).filter(([name]) => !absent.includes(name));
    const without = 'results' in (outcome as Fields) ? { ...rest, results: Object.fromEntries(kept) } : rest;
    return differencesOf(this.#patterns.get(keyOf(others)) as Pattern, without);
  }

  *#learn(names: readonly string[]): PairSteps {
    const run = yield* perform<Order, PairRun>({ ...this.#conditions(), schedule: { names, stops: [] } });
    const failure = run.observeError ?? run.checkError;
    const order = names.join(' and then ');
    if (run.hung.length > 0)
      throw new UserError(`${run.hung.join(' and ')} does not end, even with no race.`);
    if (failure && names.length === 2)
      throw new UserError(
        `${run.observeError ? 'observe' : 'check'} fails even with no race, after ${order}: ${quoteLine(describeError(failure.error))}`,
        { cause: failure.error },
      );
    this.#runs.getOrInsert(keyOf(names), []).push(run);
    const patterns = patternsOf(
      [...this.#runs.values()].map((runs) => runs.map(({ outcome }) => this.#strip(outcome))),
    );
    this.#patterns = new Map(this.#runs.keys().map((key, i) => [key, patterns[i] as Pattern]));
  }

  #doubt(): void {
    const patterns = this.#serialPatterns;
    const fullyMasked: Doubt[] = patterns.every(isFullyMasked)
      ? [{ cause: 'all masked', path: ['observed'] }]
      : [];
    this.doubts = [
      ...this.doubts.filter(({ cause }) => cause === 'growth'),
      ...unstableIn(patterns),
      ...fullyMasked,
    ];
  }

  #allows(error: unknown): boolean {
    return isRefusal(error) || Boolean(this.#rules.allow?.(Object(error)));
  }

  /**
   * Throws if an operation fails in every serial run, apparently by mistake. One of the two may fail on purpose, so
   * that its rollback is raced.
   */
  #checkRejections(): void {
    const runs = this.serial.flat();
    const failing = (this.#orders[0] ?? []).filter((name) => runs.every(({ errors }) => errors.has(name)));
    for (const name of failing) {
      const cause = runs.findLast(({ order }) => order.schedule.names[0] === name)?.errors.get(name);
      const words = describeError(cause);
      const isPointless = failing.length === 2 && !this.#rules.hasCheck && !this.#allows(cause);
      const isMistake =
        isProgrammingError(cause) || runs.every(({ profiles }) => profiles.get(name)?.steps === 0);
      const advice = isMistake ? '' : '. If both are meant to refuse, allow that error.';
      if (isPointless || isMistake)
        throw new UserError(`${name} fails even with no race: ${quoteLine(words)}${advice}`, { cause });
    }
  }
}

function keyOf(names: readonly string[]): string {
  return JSON.stringify(names);
}
