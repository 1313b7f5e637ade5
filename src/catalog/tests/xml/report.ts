/**
 * The types and the collector of results that the readers of XML test reports share. A *dialect* is the reader for
 * one format, such as JUnit. A *flake* is a test that failed and then passed.
 */

import type { Period } from '#common/interval';
import { noCounts, OUTPUT_LINES, type TestFailure, type TestNames } from '../results.ts';

/** Of an element's text, this much of the start or of the end is looked at. */
const MAX_TEXT_CHARS = 8_000;

export interface Element {
  readonly name: string;
  readonly attributes: Partial<Record<string, string>>;
  readonly parent: Element | undefined;
  readonly line: number;
}

export interface Dialect {
  readonly runner: string;
  open(element: Element): void;
  /** Takes a piece of the text that stands directly in an element. */
  read(element: Element, text: string): void;
  close(element: Element): void;
}

/** A test or a suite, as far as it has been read. */
export interface Case {
  readonly name: string;
  readonly line: number;
  /** `unknown`: the report has the test, but no result for it. */
  outcome: 'passed' | 'flaky' | 'failed' | 'skipped' | 'unknown';
  message: string;
  output: string[];
  period: Period | undefined;
  readonly isEstimated?: boolean;
}

/** The results that a dialect has found. */
export class Report {
  readonly counts = noCounts();
  readonly failures: TestFailure[] = [];
  readonly flakes: TestFailure[] = [];
  readonly names: TestNames = { passed: [], skipped: [] };
  readonly timeOf: (text: string | undefined) => number | undefined;
  lacksResults = false;
  /** The index of the last failure of each name. */
  readonly #failed = new Map<string, number>();

  constructor(timeOf: Report['timeOf']) {
    this.timeOf = timeOf;
  }

  addTest({ outcome, ...test }: Case): void {
    if (outcome === 'unknown') this.lacksResults = true;
    else this.counts[outcome]++;
    if (outcome === 'passed' || outcome === 'skipped') this.names[outcome].push(test.name);
    if (outcome === 'failed') this.#failed.set(test.name, this.failures.push({ ...test, unit: 'test' }) - 1);
    if (outcome === 'flaky') {
      this.counts.passed++;
      this.flakes.push({ ...test, unit: 'test' });
    }
    const index = this.#failed.get(test.name) ?? -1;
    const earlier = outcome === 'passed' && this.failures[index];
    if (earlier) this.failures[index] = { ...earlier, hasPassedLater: true };
  }

  /** Takes a failure outside the tests. */
  addFailure(unit: 'suite' | 'run', name: string, message: string, line: number): void {
    if (unit === 'suite') this.counts.failedSuites++;
    this.failures.push({ unit, name, message, output: [], line, period: undefined });
  }
}

export function periodFrom(startMs: number | undefined, seconds: string | undefined): Period | undefined {
  return startMs === undefined ? undefined : { startMs, endMs: startMs + 1000 * (Number(seconds) || 0) };
}

export function firstLinesOf(text: string): string[] {
  return linesOf(text.slice(0, MAX_TEXT_CHARS));
}

export function lastLinesOf(text: string): string[] {
  return linesOf(text.slice(-MAX_TEXT_CHARS));
}

/** The last lines of some output, after a further piece of it. */
export function withOutput(output: readonly string[], text: string): string[] {
  return [...output, ...lastLinesOf(text)].slice(-OUTPUT_LINES);
}

function linesOf(text: string): string[] {
  return text.split('\n').flatMap((line) => line.trim() || []);
}
