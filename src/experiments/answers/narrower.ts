/** For a suite that is too large to search, the tests that are most worth a search of their own. */

import { isAbsolute, relative } from 'node:path';
import type { Point } from '../strategies/points.ts';

const SHOWN = 5;
/** How each runner is told to run one file or test. */
const RUNNERS: Readonly<Record<string, readonly string[]>> = {
  node: ['node', '--test'],
  vitest: ['npx', 'vitest', 'run'],
  jest: ['npx', 'jest'],
  mocha: ['npx', 'mocha'],
  pytest: ['python3', '-m', 'pytest'],
};

export interface NarrowerSearch {
  readonly test: string;
  /** Its points that another actor's message conflicts with. */
  readonly conflicts: number;
  readonly command: string;
}

/** Empty unless the points are of several tests. @param searchOf the command line that searches a command */
export function narrowerSearches(
  points: readonly Point[],
  searchOf: (command: readonly string[]) => string,
): NarrowerSearch[] {
  const tests = Map.groupBy(
    points.filter(({ event }) => event.test),
    ({ event }) => event.test?.name ?? '',
  );
  if (tests.size < 2) return [];
  return Array.from(tests, ([name, some]) => {
    const test = isAbsolute(name) ? relative('.', name) : name;
    const { runner = '', assignment } = some[0]?.event.test ?? {};
    return {
      test,
      conflicts: some.filter(({ rival }) => rival).length,
      command: searchOf([...(assignment ? ['env', assignment] : []), ...(RUNNERS[runner] ?? []), test]),
    };
  })
    .filter(({ conflicts }) => conflicts > 0)
    .sort((a, b) => b.conflicts - a.conflicts)
    .slice(0, SHOWN);
}
