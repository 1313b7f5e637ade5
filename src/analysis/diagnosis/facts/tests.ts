/** What the test runners and CI jobs among the inputs reported. */

import { hasTests } from '#catalog/tests/output-reader';
import { COUNTS, type Counts, noCounts, type TestFailure, testKey } from '#catalog/tests/results';
import { memoizeWeakly } from '#common/collections';
import type { TableFile } from '#telemetry/table/table';
import { type FoundTests, readTestResults } from '#telemetry/table/test-results';
import { type FactBase, type Observations, UNPLACED } from '../run/observations.ts';
import type { Run } from '../run/run.ts';

export type FailedTest = FactBase & {
  readonly type: 'test-failure';
  readonly failure: TestFailure;
  /** The number of files that report it. */
  readonly files: number;
};

export type TestTotals = FactBase & {
  readonly type: 'test-totals';
  readonly runner: string;
  readonly counts: Counts;
  readonly files: number;
  readonly isComplete: boolean;
};

export type TestFact = FailedTest | TestTotals;

export interface TestFacts extends Observations<TestFact> {
  /** The names of the files with results. */
  readonly files: ReadonlySet<string>;
  /** Those that are documents and no logs. */
  readonly reports: ReadonlySet<string>;
  /** Whether a runner wrote a row, so that the facts tell what it says. */
  isOfRunner(row: number): boolean;
  /** Whether a row is output of tests that all passed. */
  hasPassed(row: number): boolean;
}

/** @throws the reason of the signal when aborted */
export async function observeTests({ table, access, aside }: Run): Promise<TestFacts> {
  const logs = table.files.filter(({ log }) => !aside.files.has(log.name));
  const { found, gaps, reports } = await readTestResults(access, logs);
  const byFile = Map.groupBy(found, ({ file }) => file);
  const isPass = ({ results }: Found[number]): boolean =>
    results.isComplete && results.failures.length + results.counts.failed === 0;
  const passed = new Set(
    [...byFile].flatMap(([file, fileResults]) => (fileResults.every(isPass) ? file : [])),
  );
  const ownLinesOf = memoizeWeakly(
    (file: TableFile) => new Set(byFile.get(file)?.flatMap(({ results }) => results.ownLines)),
  );
  return {
    facts: [...totalsOf(found), ...failuresOf(found)],
    gaps,
    reports,
    files: new Set(found.map(({ file }) => file.log.name)),
    hasPassed: (row) => passed.has(table.fileOf(row)),
    isOfRunner: (row) => found.length > 0 && ownLinesOf(table.fileOf(row)).has(table.line[row] ?? 0),
  };
}

type Found = FoundTests['found'];

function totalsOf(found: Found): TestTotals[] {
  const withTests = found.filter(({ results }) => hasTests(results));
  return [...Map.groupBy(withTests, ({ results }) => results.runner)].map(([runner, runnerResults]) => {
    const counts = noCounts();
    for (const key of COUNTS) for (const { results } of runnerResults) counts[key] += results.counts[key];
    const files = new Set(runnerResults.map(({ file }) => file)).size;
    const isComplete = runnerResults.every(({ results }) => results.isComplete);
    return { ...UNPLACED, type: 'test-totals', runner, counts, files, isComplete };
  });
}

/** The earliest first, and a job after the tests, since it fails because they do. Equal failures are one. */
function failuresOf(found: Found): FailedTest[] {
  const all = found.flatMap(({ file, results }) => results.failures.map((failure) => ({ file, failure })));
  const isJob = ({ failure }: (typeof all)[number]): number => Number(failure.unit === 'job');
  const endOf = ({ failure }: (typeof all)[number]): number => failure.period?.endMs ?? Number.MAX_VALUE;
  all.sort(
    (a, b) =>
      isJob(a) - isJob(b) || endOf(a) - endOf(b) || (a.file === b.file ? a.failure.line - b.failure.line : 0),
  );
  const equal = Map.groupBy(all, ({ failure: { name, message, output } }) =>
    [testKey(name), message, name ? '' : output.at(-1)].join('\n'),
  );
  return [...equal.values()].flatMap((copies) =>
    copies.slice(0, 1).map(({ file, failure }) => ({
      type: 'test-failure',
      failure,
      files: new Set(copies.map((other) => other.file)).size,
      place: { file: file.log.name, line: failure.line },
      period: failure.period,
      nodes: [],
    })),
  );
}
