/** What a test runner or a CI job reported. Its text is not masked. */

import type { Period } from '#common/interval';

export interface TestFailure {
  /** A package, a suite, a build or a run is one that failed outside its tests. The last two have the runner's name. */
  readonly unit: 'test' | 'package' | 'suite' | 'build' | 'run' | 'job';
  readonly name: string;
  /** Empty if the runner gave none. */
  readonly message: string;
  /** The last lines that it printed. */
  readonly output: readonly string[];
  readonly line: number;
  /** The numbers of the first lines that the runner printed about it, headings included. */
  readonly details?: readonly number[];
  readonly period: Period | undefined;
  /** Whether the period was added up from the durations of the tests before it. */
  readonly isEstimated?: boolean;
  /** Whether a later test of its name passed, which the runner does not call a rerun. */
  readonly hasPassedLater?: boolean;
}

/**
 * `flaky` tests failed and then passed, and are among `passed`. `reruns` are attempts after a failed one, whatever came
 * of them. A build is only counted if its tests are not.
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
  /** Whether every run that began has the runner's last word. Otherwise more tests may have run. */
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

export function hasTests({ counts }: Pick<TestResults, 'counts'>): boolean {
  return Object.values(counts).some((count) => count > 0);
}

/** Whether anything was tested. A skipped test was not. */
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
