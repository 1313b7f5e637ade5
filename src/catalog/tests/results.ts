/** What a test runner or a CI job reported. Its text is not masked. */

import type { Period } from '#common/interval';

export interface TestFailure {
  /** A package or a suite is one that failed outside its tests. */
  readonly unit: 'test' | 'package' | 'suite' | 'job';
  readonly name: string;
  /** Empty if the runner gave none. */
  readonly message: string;
  /** The last lines that it printed. */
  readonly output: readonly string[];
  readonly line: number;
  readonly period: Period | undefined;
  /** Whether the period was added up from the durations of the tests before it. */
  readonly isEstimated?: boolean;
}

/** `flaky` tests failed and then passed, and are among `passed`. A build is only counted if its tests are not. */
export const COUNTS = [
  'passed',
  'failed',
  'skipped',
  'flaky',
  'passedPackages',
  'failedPackages',
  'failedSuites',
  'passedBuilds',
] as const;

export type Counts = Record<(typeof COUNTS)[number], number>;

export interface TestResults {
  readonly runner: string;
  readonly counts: Counts;
  readonly failures: readonly TestFailure[];
  /** Whether the output goes as far as the runner's totals. Otherwise more tests may have run. */
  readonly isComplete: boolean;
  /** The numbers of the lines that the runner wrote, and not the code under test. */
  readonly ownLines: readonly number[];
  /** Those of the lines that only tell results and the details of failures. */
  readonly resultLines: readonly number[];
}

export const OUTPUT_LINES = 3;
/** A message has at most this many lines. */
export const MESSAGE_LINES = 3;

export function noCounts(): Counts {
  return Object.fromEntries(COUNTS.map((key) => [key, 0])) as Counts;
}

/** A name without the punctuation in which the reports of one test differ. */
export function testKey(name: string): string {
  // Older versions of Maven write `method(Class)`.
  const dotted = name.replace(/^(\w+)\(([\w.$]+\.[\w$]+)\)$/, '$2.$1');
  return `.${dotted.replace('.py::', '.').replace(/::|\//g, '.')}`;
}
