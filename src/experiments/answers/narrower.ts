/** For a suite that is too large to search, the tests that are most worth a search of their own. */

import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { pathOperand, shellQuote } from '#common/safety/command-line';
import { LANGUAGES } from '../preloads/languages.ts';
import type { Point } from '../strategies/points.ts';

const SHOWN = 5;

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
    const { runner = '', assignment, folder = '.', interpreter } = some[0]?.event.test ?? {};
    const [test, home] = [fromRunner(name, folder), relative('.', folder)];
    const [program = '', ...options] = LANGUAGES.flatMap(({ runners }) => runners[runner] ?? []);
    const own = interpreter && fromFolder(interpreter, folder);
    const words = [...(assignment ? ['env', assignment] : []), own || program, ...options, test];
    return {
      test: home === '' ? test : `${home}/${test}`,
      conflicts: some.filter(({ rival }) => rival).length,
      command: searchOf(
        home === ''
          ? words
          : ['sh', '-c', `cd ${shellQuote(pathOperand(home))} && ${words.map(shellQuote).join(' ')}`],
      ),
    };
  })
    .filter(({ conflicts }) => conflicts > 0)
    .sort((a, b) => b.conflicts - a.conflicts)
    .slice(0, SHOWN);
}

/** pytest names a test from its root, which is the working folder or one above it. */
function fromRunner(name: string, folder: string): string {
  const [file = ''] = name.split('::', 1);
  for (let root = resolve(folder); root !== dirname(root); root = dirname(root))
    if (existsSync(resolve(root, file)))
      return relative(folder, resolve(root, file)) + name.slice(file.length);
  return name;
}

/** `./.venv/bin/python` for one of the project. */
function fromFolder(program: string, folder: string): string {
  const path = relative(folder, program);
  return path.startsWith('..') ? program : `./${path}`;
}
