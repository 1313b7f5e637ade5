/** Tells a suite from a single test. */

import type { Run } from '../run.ts';

/**
 * How many tests a run has passed or failed, by its runner's totals; 0 if no known runner printed any. `files` is a lower
 * bound, since some runners name no file that has neither an event nor a failure.
 */
export function testsOf({ tally, events, failedTests }: Pick<Run, 'tally' | 'events' | 'failedTests'>): {
  tests: number;
  files: number;
} {
  const ofEvents = new Set(events.flatMap(({ test }) => test?.name.split('::', 1) ?? []));
  const ofFailures = new Set(failedTests.flatMap(({ file }) => file ?? []));
  const { tests, files } = tally;
  return { tests, files: Math.max(files, ofEvents.size, ofFailures.size, Math.min(1, tests)) };
}
