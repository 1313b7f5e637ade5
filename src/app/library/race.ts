/**
 * The library's `race()`. It loads its implementation outside the test runner's sandbox, with the thread's real
 * `process`.
 */

import { fileURLToPath } from 'node:url';
import { runInThisContext } from 'node:vm';
import { builtFile } from '#common/package-files';
import type { RaceOperations, RaceOptions, RaceReport } from '#experiments/race/types';

/**
 * Stops each of two operations at each of its steps while the other runs, and compares the outcomes with those of running
 * them one after the other. It rejects with a `RaceError` unless the verdict is `passed`.
 */
export async function race<
  State = undefined,
  Operations extends RaceOperations<State> = RaceOperations<State>,
  Observed = undefined,
>(options: RaceOptions<State, Operations, Observed>): Promise<RaceReport> {
  // Jest gives a test its own `process`, loader and timers, and the search needs those of the thread.
  const thread: NodeJS.Process = runInThisContext('process');
  const script = fileURLToPath(builtFile('chunks/race-functions.js').href);
  const caller: { stack?: string } = {};
  Error.captureStackTrace(caller, race);
  const { raceFunctions } = thread.getBuiltinModule('node:module').createRequire(script)(script);
  return raceFunctions(options, caller.stack?.split('\n').slice(1).join('\n'));
}
