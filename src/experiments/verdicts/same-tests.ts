/** Checks whether a run that passed after a fix has run the tests that failed before, going by the runner's output. */

import type { TestResults } from '#catalog/tests/results';
import { isSameTest } from '#catalog/tests/test-names';
import { distinct } from '#common/collections';
import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { programWord, wordsOf } from '#formats/files/program-name';
import type { Trial } from './trial.ts';

const NAME_CHARS = 80;
/**
 * A file that fails outside its tests is reported like a test, but a passing file is not, so such names are ignored.
 */
const FILE = /\.(?:[cm]?[jt]s|py)$/;

/** What one runner reported in one run. */
interface Tally {
  readonly ran: number;
  readonly skipped: number;
  readonly packages: number;
  /** Whether only whole packages or builds were said to pass. */
  readonly isCoarse: boolean;
  readonly names: Record<'passed' | 'skipped' | 'failed', readonly string[]>;
}

/** Says why a passing run proves nothing about the tests of the failed runs. Undefined if it ran those tests. */
export function lackOfTests(failed: readonly Trial[], passed: Trial): string | undefined {
  const check = failed.find((trial) => trial.check?.hasFailed)?.check?.commandLine;
  const programOf = (line: string | undefined): string => programWord(wordsOf(line));
  if (
    check !== undefined &&
    (passed.check === undefined || programOf(passed.check.commandLine) !== programOf(check))
  )
    return `the check that failed, "${quoteLine(check, NAME_CHARS)}", did not run; keep it in the system file`;
  return pairsOf(failed, passed)
    .map(([old, now]) => lackOf(old, now))
    .find(Boolean);
}

/** Whether a test failed before, and this run only says that its package passed, as it would if the test were skipped. */
export function hidesSkips(failed: readonly Trial[], passed: Trial): boolean {
  return pairsOf(failed, passed).some(
    ([old, now]) => old.names.failed.length > 0 && now.isCoarse && now.packages > 0,
  );
}

/** Returns a caveat for the verdict, without a full stop, unless the passing run names each test that failed. */
export function unnamedTests(failed: readonly Trial[], passed: Trial): string | undefined {
  const pairs = pairsOf(failed, passed).filter(([old]) => old.names.failed.length > 0);
  if (pairs.length === 0) return "No test's name could be read, so the exit status decides";
  const isListed = ([old, now]: [Tally, Tally]): boolean =>
    old.names.failed.every((name) => now.names.passed.some((other) => isSameTest(name, other)));
  return pairs.every(isListed)
    ? undefined
    : 'The output does not name the tests that passed, so check that the one that failed still runs';
}

/**
 * Pairs each runner's results in each failed run with that runner's results in the later run. If the later run lacks
 * the runner, all its results are used, since another reporter looks like another runner.
 */
function pairsOf(failed: readonly Trial[], { tests }: Trial): [Tally, Tally][] {
  return failed.flatMap((trial) =>
    [...Map.groupBy(trial.tests, ({ runner }) => runner)].flatMap(([runner, results]): [Tally, Tally][] => {
      if (!results.some(hasFailure)) return [];
      const same = tests.filter((other) => other.runner === runner);
      return [[tallyOf(results), tallyOf(same.length > 0 ? same : tests)]];
    }),
  );
}

/** A run that was cut off may have hung in a test. */
function hasFailure({ counts, failures, isComplete }: TestResults): boolean {
  return failures.length > 0 ? failures.some(({ unit }) => unit !== 'job') : counts.failed > 0 || !isComplete;
}

function tallyOf(results: readonly TestResults[]): Tally {
  const sum = (...keys: (keyof TestResults['counts'])[]): number =>
    sumBy(results, ({ counts }) => sumBy(keys, (key) => counts[key]));
  const ran = sum('passed', 'failed');
  const failures = results.flatMap(({ failures }) => failures);
  return {
    ran,
    skipped: sum('skipped'),
    packages: sum('passedPackages', 'failedPackages'),
    isCoarse: ran + sum('skipped') === 0 && sum('passedPackages', 'passedBuilds') > 0,
    names: {
      // A summary may repeat the names.
      passed: results.flatMap(({ names: { passed }, counts }) =>
        passed.length === 2 * counts.passed && distinct(passed).length === counts.passed
          ? distinct(passed)
          : passed,
      ),
      skipped: results.flatMap(({ names }) => names.skipped),
      failed: failures.flatMap(({ unit, name }) => (unit === 'test' && name && !FILE.test(name) ? name : [])),
    },
  };
}

function lackOf(old: Tally, now: Tally): string | undefined {
  const countIn = (names: readonly string[], name: string): number =>
    names.filter((other) => isSameTest(name, other)).length;
  // Passes are counted, since two suites may have tests of one name, and a test that always passed proves nothing.
  const missing = old.names.failed.filter(
    (name) => countIn(now.names.passed, name) <= countIn(old.names.passed, name),
  );
  if (old.names.failed.length > 0 && missing.length === 0) return undefined;
  const describe = (name: string): string => `the test that failed, "${quoteLine(name, NAME_CHARS)}",`;
  const skipped = missing.find((name) => countIn(now.names.skipped, name) > countIn(old.names.skipped, name));
  if (skipped !== undefined) return `${describe(skipped)} was skipped; run it`;
  const areAllNamed = now.ran > 0 && now.names.passed.length >= now.ran;
  // If another suite has a test of the same name, a name that is new shows that the failed one may have been renamed.
  const known = new Set(Object.values(old.names).flat());
  const isNew = (name: string): boolean => !known.has(name);
  // If every name is new, the reporter has probably changed, and no test was renamed.
  const hasNewName = now.names.passed.some(isNew) && !now.names.passed.every(isNew);
  const absent = missing.find((name) => areAllNamed && (hasNewName || countIn(now.names.passed, name) === 0));
  if (absent !== undefined)
    return `${describe(absent)} is not among those that passed; run it under that name`;
  const lack = lackByCounts(old, now);
  const subject = missing[0] === undefined ? 'the test that failed' : describe(missing[0]);
  return (
    lack && `${subject} may not have run: ${lack}; run the same tests, or make the runner list them by name`
  );
}

function lackByCounts(old: Tally, now: Tally): string | undefined {
  if (now.isCoarse)
    return now.packages < old.packages
      ? `${counted(now.packages, 'package')} ran, before ${old.packages}`
      : undefined;
  if (now.skipped > old.skipped)
    return `the runner skipped ${counted(now.skipped, 'test')}, before ${old.skipped}`;
  if (now.ran === 0) return 'the output shows no test that passed';
  return now.ran < old.ran ? `${counted(now.ran, 'test')} ran, before ${old.ran}` : undefined;
}
