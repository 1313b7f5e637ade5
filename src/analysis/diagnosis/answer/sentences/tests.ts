/** The sentences about tests and jobs. */

import { testKey } from '#catalog/tests/results';
import { grouped } from '#common/format-numbers';
import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import type { FailedTest, TestTotals } from '../../facts/tests.ts';
import { factsOf, type Observed } from '../../observed.ts';
import type { Run } from '../../run/run.ts';
import { during, SHORT_QUOTE_CHARS, type Wording } from './wording.ts';

const OUTPUT_CHARS = 200;
const UNITS = { test: 'Test', package: 'Package', suite: 'Suite' };

export function describeFailedTest(run: Run, { failure, files, period }: FailedTest): Wording {
  const { unit, message, output, isEstimated } = failure;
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
  const failed = `${UNITS[unit]} ${quoteLine(failure.name, SHORT_QUOTE_CHARS)} failed${when}`;
  const quote = (maxChars?: number): string => message && `: "${quoteLine(message, maxChars)}"`;
  return { sentence: failed + quote(SHORT_QUOTE_CHARS), row: failed + repeats + quote() + last };
}

/** `pytest: 2 tests failed, 38 passed` */
export function describeTotals({ runner, counts, files, isComplete }: TestTotals): string {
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
    list('suite', { failed: failedSuites }),
    list('build', { passed: passedBuilds }),
    list('package', { failed: failedPackages, passed: passedPackages }),
  ].flat();
  return `${runner}${files > 1 ? `, in ${files} files` : ''}: ${parts.join('; ')}${isComplete ? '' : ' (counted without final totals)'}`;
}

/** The first failure, and how many others there are. None if nothing failed. */
export function describeFirstFailure(observed: Observed): string[] {
  const failures = factsOf(observed, 'test-failure');
  const [first] = failures;
  if (first === undefined) return factsOf(observed, 'test-totals').filter(hasFailed).map(describeTotals);
  const names = new Set(
    failures.flatMap(({ failure }) => (failure.unit === 'job' ? [] : testKey(failure.name))),
  );
  const others = names.size > 1 ? [`${counted(names.size - 1, 'other')} failed too`] : [];
  return [describeFailedTest(observed.run, first).sentence, ...others];
}

/** None unless tests ran to their end, and nothing failed. */
export function describePassed(observed: Observed): string[] {
  const totals = factsOf(observed, 'test-totals');
  const hasRun = totals.some(({ counts }) => counts.passed + counts.passedPackages + counts.passedBuilds > 0);
  return hasRun && !hasFailedTests(observed) && totals.every(({ isComplete }) => isComplete)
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
