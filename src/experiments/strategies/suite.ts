/** Follows up the tests that fail in a run of a whole suite. Each gets a search of its own, in which it runs alone. */

import { basename } from 'node:path';
import { firstOfEach } from '#common/collections';
import { increment } from '#common/counting';
import type { Fault } from '../faults/actions.ts';
import type { FailedTest, Run, Steps } from '../run.ts';
import { commandAlone, commandOfFile } from '../suite/commands.ts';
import type { CommandSpec } from '../system/spec.ts';
import { causeOf, type Findings, type Found } from './findings.ts';
import { type History, isSameTest } from './history.ts';
import { Unsearchable } from './plain-runs.ts';
import type { Pursuit } from './pursuit.ts';
import { timedFaultsOf } from './shrink.ts';

/** A test that does not fail alone gets a second search if it fails in the suite again, and no third. */
const MOST_SEARCHES = 2;

interface SuiteOptions {
  readonly history: History;
  readonly findings: Findings;
  readonly pursuit: Pursuit;
  onFound(found: Found): void;
  /** @throws Unsearchable */
  search(command: CommandSpec, suspects: readonly Fault[]): Steps<Findings>;
}

export class Suite {
  readonly #options: SuiteOptions;
  /** How often each kind of failure has asked for a search. */
  readonly #searches = new Map<string, number>();

  constructor(options: SuiteOptions) {
    this.#options = options;
  }

  /**
   * Searches each failed test of a run.
   * @returns false if no failed test can run alone
   */
  *take(run: Run): Steps<boolean> {
    const { history, findings, pursuit } = this.#options;
    const tests = firstOfEach(run.failedTests, ({ name, file }) => `${file} ${name}`).filter(
      (test) => commandOfFile(test, run) ?? commandAlone(test, run),
    );
    // Timeouts come last, since they are the likeliest to need a long delay.
    for (const test of tests.toSorted((a, b) => Number(a.isTimeout) - Number(b.isTimeout))) {
      const { kind, isWanted } = test;
      // A test is skipped if it fails in every run, if this failure is already known to need a long delay or is
      // already proved, or if it lacks the text of `--fails-with`.
      if (history.brokenTests.some((broken) => isSameTest(test, broken))) continue;
      const known = findings.intoleranceOf(kind, ['hold']);
      if (known) known.count++;
      if (known || !isWanted || findings.isSettled([causeOf(kind, 'hold')])) continue;
      increment(this.#searches, kind);
      if ((this.#searches.get(kind) ?? 0) > MOST_SEARCHES) continue;
      pursuit.announce(run, test);
      // A test that fails neither alone nor with its file may need another file, and is later tried with the whole
      // suite.
      if (!(yield* pursuit.busyWith(this.#searchAlone(test, run)))) pursuit.postpone(kind);
    }
    return tests.length > 0;
  }

  /** @returns whether its failure is explained */
  *#searchAlone(test: FailedTest, run: Run): Steps<boolean> {
    const { findings, onFound, search } = this.#options;
    const commands = [commandAlone(test, run), commandOfFile(test, run)].filter((one) => one !== undefined);
    for (const command of firstOfEach(commands, JSON.stringify)) {
      let result: Findings;
      try {
        result = yield* search(command, suspectsOf(test, run));
      } catch (error) {
        if (error instanceof Unsearchable) continue;
        throw error;
      }
      // A runner may word the same failure in another way when it runs one test.
      const isOwn = (name: string | undefined): boolean => command === commands[0] || name === test.test;
      for (const found of result.found)
        onFound(findings.adopt(found, isOwn(found.failure.test) ? test.kind : found.failure.kind));
      const intolerance = result.intolerant.find((one) => isOwn(one.test));
      if (intolerance) findings.addIntolerance(test.kind, intolerance);
      if (intolerance || result.found.some(({ failure }) => isOwn(failure.test))) return true;
    }
    return false;
  }
}

/**
 * The suspects of a failed test: the run's delays that fired in the test's file, or in an unknown file. In Go,
 * an event names the test itself, without the `/subtest` of its failure.
 */
function suspectsOf({ file, name }: FailedTest, run: Run): Fault[] {
  const files = new Map(run.events.map(({ number, test }) => [number, test?.name.split('::', 1)[0]]));
  return timedFaultsOf(run).filter((_, i) => {
    const own = files.get(run.firings[i]?.event ?? 0);
    return (
      file === undefined ||
      own === undefined ||
      basename(own) === basename(file) ||
      own === name.split('/', 1)[0]
    );
  });
}
