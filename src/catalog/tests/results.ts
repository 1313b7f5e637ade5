/**
 * The results that a test runner or a CI job reported, in one form for all runners. Secrets in their text are not
 * masked.
 */

import type { Period } from '#common/interval';

export interface TestFailure {
  /**
   * What failed. A package, suite, build or run is listed only if it failed outside its tests. A build and a run
   * are named after the runner.
   */
  readonly unit: 'test' | 'package' | 'suite' | 'build' | 'run' | 'job';
  readonly name: string;
  /** Empty if the runner gave no message. */
  readonly message: string;
  /** The last lines that the failed unit printed. */
  readonly output: readonly string[];
  readonly line: number;
  /** The line numbers of the start of the runner's account of this failure, headings included. */
  readonly details?: readonly number[];
  readonly period: Period | undefined;
  /** Whether the period was added up from the durations of the tests before it. */
  readonly isEstimated?: boolean;
  /** Whether a test of the same name passed later, without the runner calling that a rerun. */
  readonly hasPassedLater?: boolean;
}

/**
 * `flaky` tests failed and then passed, and are included in `passed`. `reruns` counts attempts after a failed
 * attempt, whatever their result. A passed build is counted only if no test passed or failed.
 */
export const COUNTS = [
  'passed',
  'failed',
  'skipped',
  'flaky',
  'reruns',
  'passedPackages',
  'failedPackages',
  'failedSuites',
  'passedBuilds',
] as const;

export type Counts = Record<(typeof COUNTS)[number], number>;

/** The tests that did not fail, as far as the output names them. Many runners do so only when asked to be verbose. */
export type TestNames = Record<'passed' | 'skipped', string[]>;

export interface TestResults {
  readonly runner: string;
  readonly counts: Counts;
  readonly failures: readonly TestFailure[];
  /** The failed attempts of the flaky tests that the runner names. */
  readonly flakes: readonly TestFailure[];
  readonly names: TestNames;
  /** Whether the runner reported the end of every run that began. Otherwise more tests may have run. */
  readonly isComplete: boolean;
  /** The numbers of the lines that the runner wrote, and not the code under test. */
  readonly ownLines: readonly number[];
  /** The numbers of the lines that only give results and the details of failures. */
  readonly resultLines: readonly number[];
}

/** The number of last lines that are kept of a test's output. */
export const OUTPUT_LINES = 3;
/** A message has at most this many lines. */
export const MESSAGE_LINES = 3;

export function noCounts(): Counts {
  return Object.fromEntries(COUNTS.map((key) => [key, 0])) as Counts;
}

export function hasTests({ counts }: Pick<TestResults, 'counts'>): boolean {
  return Object.values(counts).some((count) => count > 0);
}

/** Whether anything was tested. Skipped tests do not count. */
export function hasRun({ counts }: Pick<TestResults, 'counts'>): boolean {
  return hasTests({ counts: { ...counts, skipped: 0 } });
}

/** Whether a failure is that of a whole command, and has no name but the runner's. */
export function isOfCommand({ unit }: TestFailure): boolean {
  return unit === 'build' || unit === 'run' || unit === 'job';
}

/** The lines of a message as one. */
export function joinMessage(lines: readonly string[]): string {
  return lines
    .slice(0, MESSAGE_LINES)
    .reduce((text, line) => (text === '' ? line : `${text}${text.endsWith(':') ? ' ' : ' | '}${line}`), '');
}
