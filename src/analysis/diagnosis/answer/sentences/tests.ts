/** Writes the sentences of an answer about test results and CI jobs: totals, failures and flaky tests. */

import { hasRun, isOfCommand, type TestFailure } from '#catalog/tests/results';
import { grouped } from '#common/format-numbers';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import type { FailedTest, FlakyTest, TestTotals } from '../../facts/tests.ts';
import { factsOf, type Observed } from '../../observed.ts';
import type { Run } from '../../run/run.ts';
import { during, SHORT_QUOTE_CHARS, type Wording } from './wording.ts';

const OUTPUT_CHARS = 200;
const UNITS = { test: 'Test', package: 'Package', suite: 'Suite', run: 'The run of' };

export function describeFailedTest(run: Run, { failure, files, period }: FailedTest): Wording {
  const { unit, message, output, isEstimated, hasPassedLater } = failure;
  const when = `${during(run, period)}${isEstimated ? ' (estimated)' : ''}`;
  const repeats = files > 1 ? ` (the first of ${files} files that report it)` : '';
  const lines = output.map((line) => quoteLine(line, OUTPUT_CHARS));
  const last = lines.length > 0 ? `; last output: "${lines.join(' | ')}"` : '';
  if (unit === 'job') {
    const row = `The job failed${when}${message && ` (${quoteLine(message)})`}${repeats}${last}`;
    return {
      row,
      sentence: last ? `The job failed${when} after printing "${lines.slice(-2).join(' | ')}"` : row,
    };
  }
  const name = quoteLine(failure.name, SHORT_QUOTE_CHARS);
  const failed = `${unit === 'build' ? `The ${name} build` : `${UNITS[unit]} ${name}`} failed${when}`;
  const later = hasPassedLater ? '; a later test of that name passed' : '';
  return {
    sentence: failed + reasonOf(failure, SHORT_QUOTE_CHARS) + later,
    row: failed + repeats + reasonOf(failure) + later + last,
  };
}

export function describeFlake({ failure }: FlakyTest): Wording {
  const flaky = `Flaky test ${quoteLine(failure.name, SHORT_QUOTE_CHARS)} passed on a rerun, after a failed attempt`;
  return { sentence: flaky + reasonOf(failure, SHORT_QUOTE_CHARS), row: flaky + reasonOf(failure) };
}

function reasonOf({ message }: TestFailure, maxChars?: number): string {
  return message && `: "${quoteLine(message, maxChars)}"`;
}

/** `pytest: 2 tests failed, 38 passed` */
export function describeTotals({ runner, counts, files, isComplete, reports }: TestTotals): string {
  const list = (noun: string, parts: Record<string, number>): string | [] => {
    const shown = Object.entries(parts).filter(([, count]) => count > 0);
    const items = shown.map(([outcome, count], i) =>
      i === 0 ? `${counted(count, noun)} ${outcome}` : `${grouped(count)} ${outcome}`,
    );
    return items.join(', ') || [];
  };
  const { failed, passed, skipped, flaky, failedPackages, passedPackages, failedSuites, passedBuilds } =
    counts;
  const parts = [
    list('test', { failed, passed, skipped }),
    list('flaky test', { 'passed on a rerun': flaky }),
    counts.reruns > flaky ? counted(counts.reruns, 'rerun') : [],
    list('suite', { failed: failedSuites }),
    list('build', { passed: passedBuilds }),
    list('package', { failed: failedPackages, passed: passedPackages }),
  ].flat();
  const told = parts.join('; ') || (isComplete ? 'no tests ran' : 'no results');
  const same = reports.length > 0 ? ` (the same counts in ${reports.join(' and ')})` : '';
  return `${runner}${files > 1 ? `, in ${files} files` : ''}: ${told}${isComplete ? '' : ' (incomplete)'}${same}`;
}

/** The first failure, and how many others there are. None if nothing failed. */
export function describeFirstFailure(observed: Observed): string[] {
  const failures = factsOf(observed, 'test-failure');
  const [first] = failures;
  if (first === undefined) return factsOf(observed, 'test-totals').filter(hasFailed).map(describeTotals);
  const names = new Set(failures.flatMap(({ failure, key }) => (isOfCommand(failure) ? [] : key)));
  const others = names.size > 1 ? [`${counted(names.size - 1, 'other')} failed too`] : [];
  return [describeFailedTest(observed.run, first).sentence, ...others];
}

/** What keeps a run in which no test failed from being a plain pass: a flaky test, missing results, or no tests. */
export function describeDoubts(observed: Observed): string[] {
  const totals = factsOf(observed, 'test-totals');
  if (
    totals.some(hasFailed) ||
    factsOf(observed, 'test-failure').some(({ failure }) => failure.unit !== 'job')
  )
    return [];
  const [flake] = factsOf(observed, 'test-flake');
  const ofRunners = totals.flatMap(({ runner, counts, isComplete }) => {
    if (!isComplete) return `The results of ${runner} are incomplete, as when a run is cut off`;
    if (!hasRun({ counts })) return `No test ran, according to ${runner}`;
    if (flake !== undefined) return [];
    if (counts.flaky > 0) return `${runner} reports ${counted(counts.flaky, 'flaky test')}`;
    return counts.reruns > 0
      ? `${runner} reports ${counted(counts.reruns, 'rerun')} of a test that had failed`
      : [];
  });
  return flake ? [describeFlake(flake).sentence, ...ofRunners] : ofRunners;
}

/** None unless tests ran to their end, and nothing failed. */
export function describePassed(observed: Observed): string[] {
  const totals = factsOf(observed, 'test-totals');
  return totals.some(hasRun) && !hasFailedTests(observed) && totals.every(({ isComplete }) => isComplete)
    ? [`The tests passed (${totals.map(describeTotals).join('; ')})`]
    : [];
}

function hasFailed({ counts }: TestTotals): boolean {
  return counts.failed + counts.failedPackages > 0;
}

/** Whether a test or a job failed. */
export function hasFailedTests(observed: Observed): boolean {
  return factsOf(observed, 'test-failure').length > 0 || factsOf(observed, 'test-totals').some(hasFailed);
}
