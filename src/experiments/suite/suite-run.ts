/** Tells a suite from a single test. */

import { basename } from 'node:path';
import type { Run } from '../run.ts';

/** Whether it has run several files of tests, most of which have passed. Its failures then leave enough to search. */
export function isSuiteRun(run: Run): boolean {
  const { runners, failure, failedTests, tally } = run;
  const files = runners.length > 0 ? filesOf(run) : 0;
  const isMostlyFine =
    failure === undefined ||
    (failedTests.length > 0 && 2 * failedTests.length <= Math.max(tally.tests, files));
  return isMostlyFine && files > 1;
}

/** A lower bound, since some runners name no file that has neither an event nor a failure. In Go, each test counts as a file. */
function filesOf({ tally, runners, events, failedTests }: Run): number {
  const ofEvents = new Set(events.flatMap(({ test }) => test?.name.split('::', 1) ?? []));
  const ofFailures = new Set(failedTests.flatMap(({ file }) => file ?? []));
  // unittest names none at all, but it finds its files by their names.
  const ofLines = runners.some(({ runner }) => runner === 'unittest')
    ? events.flatMap(({ site = '' }) =>
        basename(site).startsWith('test') ? site.slice(0, site.lastIndexOf(':')) : [],
      )
    : [];
  return Math.max(tally.files, ofEvents.size, ofFailures.size, new Set(ofLines).size);
}
