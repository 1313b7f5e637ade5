/**
 * Drives one race between two operations, for both the library and the command line: `PairSearch` asks for runs,
 * `Runner` makes them, and `reportOf` gives the verdict.
 */

import { performance } from 'node:perf_hooks';
import { UserError } from '#common/user-error';
import type { Dialect } from './dialect.ts';
import type { PairRun } from './pair-run.ts';
import type { RaceSources } from './race-sources.ts';
import { reportOf } from './report.ts';
import { Runner, type Subject } from './runner.ts';
import { parseSchedule } from './schedule.ts';
import { PairSearch } from './search.ts';
import type { RaceOptions, RaceReport } from './types.ts';

const DEFAULT_BUDGET_MS = 60_000;

export type Race = RaceOptions & Subject;

export class RaceSession {
  readonly #race: Race;
  readonly #search: PairSearch;

  /** @throws UserError if the schedule or a path is not valid */
  constructor(race: Race) {
    const { operations, schedule, switches = 1, ignore = [], check, signal } = race;
    const names = Object.keys(operations);
    const stray = ignore.find((path) => !/^(?:results|observed)(?:[.[]|$)/.test(path));
    if (stray !== undefined)
      throw new UserError(
        `cannot ignore "${stray}": a path begins with results or observed, as in observed.*.id.`,
      );
    this.#race = race;
    this.#search = new PairSearch({
      ...race,
      names,
      switches,
      schedule: schedule === undefined ? undefined : parseSchedule(schedule, names),
      hasCheck: check !== undefined,
      isFatal: () => signal?.aborted === true,
    });
  }

  get progress(): string {
    return this.#search.progress;
  }

  /** @throws UserError if the operations fail with no race, the reason of the signal, or what the set-up throws */
  async run(sources: RaceSources, dialect: Dialect): Promise<RaceReport> {
    const { operations, budgetMs = DEFAULT_BUDGET_MS, check, schedule, ignore = [] } = this.#race;
    const [startMs, runner, steps] = [
      performance.now(),
      new Runner(sources, this.#race, budgetMs),
      this.#search.steps(),
    ];
    for (let next = steps.next(); !next.done;) {
      const runs: PairRun[] = [];
      let resume = (): typeof next => steps.next(runs);
      try {
        for (const order of next.value) runs.push(await runner.run(order));
      } catch (error) {
        resume = () => steps.throw(error);
      }
      next = resume();
    }
    return reportOf(this.#search, {
      names: Object.keys(operations),
      dialect,
      ignore,
      hasCheck: check !== undefined,
      hasObserver: this.#race.observe !== undefined,
      hasSchedule: schedule !== undefined,
      ms: performance.now() - startMs,
    });
  }
}
