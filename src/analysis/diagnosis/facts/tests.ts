/**
 * Turns the output of test runners and CI jobs among the inputs into facts: totals, failed tests and flaky
 * tests. A log and a report (a document such as JUnit XML) often describe the same tests, so duplicates are
 * merged.
 */

import {
  COUNTS,
  type Counts,
  hasRun,
  hasTests,
  isOfCommand,
  noCounts,
  type TestFailure,
} from '#catalog/tests/results';
import { memoizeWeakly } from '#common/collections';
import type { TableFile } from '#telemetry/table/table';
import { type FoundTests, readTestResults, testKeysOf } from '#telemetry/table/test-results';
import { type FactBase, type Observations, UNPLACED } from '../run/observations.ts';
import type { Run } from '../run/run.ts';

export type FailedTest = FactBase & {
  readonly type: 'test-failure';
  readonly failure: TestFailure;
  /** The same for all failures of one test. */
  readonly key: string;
  /** The number of files that report it. */
  readonly files: number;
};

/** A test that failed, and passed when the runner tried it again. */
export type FlakyTest = Omit<FailedTest, 'type'> & { readonly type: 'test-flake' };

export type TestTotals = FactBase & {
  readonly type: 'test-totals';
  readonly runner: string;
  readonly counts: Counts;
  readonly files: number;
  readonly isComplete: boolean;
  /** The formats of the reports that have the same counts. */
  readonly reports: string[];
};

export type TestFact = FailedTest | FlakyTest | TestTotals;

export interface TestFacts extends Observations<TestFact> {
  readonly found: FoundTests['found'];
  /** The names of the files with results. */
  readonly files: ReadonlySet<string>;
  /** The names of the files that are reports and not logs. */
  readonly reports: ReadonlySet<string>;
  /** Whether a test runner wrote a row, in which case these facts already cover it. */
  isOfRunner(row: number): boolean;
  /** Whether a row is output of tests that all passed. */
  hasPassed(row: number): boolean;
}

/** @throws the reason of the signal when aborted */
export async function observeTests({ table, access, aside }: Run): Promise<TestFacts> {
  const logs = table.files.filter(({ log }) => !aside.files.has(log.name));
  const read = await readTestResults(access, logs);
  const { found, gaps, reports } = read;
  const byFile = Map.groupBy(found, ({ file }) => file);
  const isPass = ({ results }: Found[number]): boolean =>
    results.isComplete && results.failures.length + results.counts.failed === 0;
  const passed = new Set(
    [...byFile].flatMap(([file, fileResults]) =>
      fileResults.every(isPass) && fileResults.some(({ results }) => hasRun(results)) ? file : [],
    ),
  );
  const ownLinesOf = memoizeWeakly(
    (file: TableFile) => new Set(byFile.get(file)?.flatMap(({ results }) => results.ownLines)),
  );
  return {
    facts: [
      ...totalsOf(read),
      ...failuresOf(read, 'failures').map((failure) => ({ ...failure, type: 'test-failure' as const })),
      ...failuresOf(read, 'flakes').map((flake) => ({ ...flake, type: 'test-flake' as const })),
    ],
    gaps,
    found,
    reports,
    files: new Set(found.map(({ file }) => file.log.name)),
    hasPassed: (row) => passed.has(table.fileOf(row)),
    isOfRunner: (row) => found.length > 0 && ownLinesOf(table.fileOf(row)).has(table.line[row] ?? 0),
  };
}

type Found = FoundTests['found'];

/**
 * The totals of each runner. A report with the same counts as earlier totals is only named in their
 * `reports`.
 */
function totalsOf({ found, reports }: FoundTests): TestTotals[] {
  const told = found.filter(({ results }) => hasTests(results) || results.failures.length === 0);
  const isReport = ({ file }: Found[number]): number => Number(reports.has(file.log.name));
  const logsFirst = told.toSorted((a, b) => isReport(a) - isReport(b));
  const totals: TestTotals[] = [];
  for (const [runner, runnerResults] of Map.groupBy(logsFirst, ({ results }) => results.runner)) {
    const counts = noCounts();
    for (const key of COUNTS) for (const { results } of runnerResults) counts[key] += results.counts[key];
    const files = new Set(runnerResults.map(({ file }) => file)).size;
    const isComplete = runnerResults.every(({ results }) => results.isComplete);
    const isSame = (other: TestTotals): boolean =>
      other.isComplete === isComplete &&
      other.counts.flaky + other.counts.reruns >= counts.flaky + counts.reruns &&
      (['passed', 'failed', 'skipped'] as const).every((key) => other.counts[key] === counts[key]);
    const same = runnerResults.every(isReport) ? totals.find(isSame) : undefined;
    if (same) same.reports.push(runner);
    else totals.push({ ...UNPLACED, type: 'test-totals', runner, counts, files, isComplete, reports: [] });
  }
  return totals;
}

/**
 * Lists failures, the earliest first. The failure of a whole command comes after those of tests, and that of
 * a CI job last, since both follow from failed tests. Equal failures are merged, also if a report and a log
 * word them differently.
 */
function failuresOf(read: FoundTests, list: 'failures' | 'flakes'): Omit<FailedTest, 'type'>[] {
  const keyOf = testKeysOf([read]);
  const all = read.found.flatMap(({ file, results }) =>
    results[list].map((failure) => ({ file, failure, key: keyOf(failure.name) })),
  );
  type Entry = (typeof all)[number];
  const rankOf = ({ failure }: Entry): number =>
    Number(isOfCommand(failure)) + Number(failure.unit === 'job');
  const endOf = ({ failure }: Entry): number => failure.period?.endMs ?? Number.MAX_VALUE;
  all.sort(
    (a, b) =>
      rankOf(a) - rankOf(b) ||
      endOf(a) - endOf(b) ||
      (a.file === b.file ? a.failure.line - b.failure.line : 0),
  );
  const isReported = ({ file }: Entry): boolean => read.reports.has(file.log.name);
  const logged = Map.groupBy(
    all.filter((entry) => !isReported(entry)),
    ({ key }) => key,
  );
  const equal = Map.groupBy(all, (entry) => {
    const isSame = ({ failure }: Entry): boolean => isSameReason(failure.message, entry.failure.message);
    const { name, message, output } = ((isReported(entry) && logged.get(entry.key)?.find(isSame)) || entry)
      .failure;
    return [entry.key, message, name ? '' : output.at(-1)].join('\n');
  });
  return [...equal.values()].flatMap((copies) => {
    const shown = copies.find((copy) => copy.failure.message !== '') ?? copies[0];
    if (shown === undefined) return [];
    const { file, failure, key } = shown;
    const files = new Set(copies.map((other) => other.file)).size;
    const place = { file: file.log.name, line: failure.line };
    return { failure, key, files, place, period: failure.period, nodes: [] };
  });
}

/** Whether the first line of one message is within the other, as it is without the class of its exception. */
function isSameReason(first: string, second: string): boolean {
  const startOf = (message: string): string => message.split(' | ', 1)[0] ?? '';
  return first.includes(startOf(second)) || second.includes(startOf(first));
}
