/** Tells a suite from a single test. */

import { basename } from 'node:path';
import type { Run } from '../run.ts';

/** Whether a run had several test files, and at least half of its tests passed, which leaves enough to search. */
export function isSuiteRun(run: Run): boolean {
  const { runners, failure, failedTests, tally } = run;
  const files = runners.length > 0 ? filesOf(run) : 0;
  const isMostlyFine =
    failure === undefined ||
    (failedTests.length > 0 && 2 * failedTests.length <= Math.max(tally.tests, files));
  return isMostlyFine && files > 1;
}

/**
 * A lower bound on the number of test files: some runners name only files with an event or a failure. In Go, each test
 * counts as a file.
 */
function filesOf({ tally, runners, events, failedTests }: Run): number {
  const ofEvents = new Set(events.flatMap(({ test }) => test?.name.split('::', 1) ?? []));
  const ofFailures = new Set(failedTests.flatMap(({ file }) => file ?? []));
  // unittest names no files, so the source files of events count if their names start with `test`.
  const ofLines = runners.some(({ runner }) => runner === 'unittest')
    ? events.flatMap(({ site = '' }) =>
        basename(site).startsWith('test') ? site.slice(0, site.lastIndexOf(':')) : [],
      )
    : [];
  return Math.max(tally.files, ofEvents.size, ofFailures.size, new Set(ofLines).size);
}
