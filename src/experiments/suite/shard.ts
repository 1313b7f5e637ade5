/** One share of a suite's test files, for one machine of a CI matrix. The preloads make the runner take it. */

import { UserError } from '#common/user-error';
import type { RunnerName } from '../events/runner-launch.ts';
import { SHARD_VARIABLE } from '../preloads/test-runners.ts';
import type { Run } from '../run.ts';
import type { CommandSpec, SystemSpec } from '../system/spec.ts';

const SUPPORTED: readonly RunnerName[] = ['node', 'vitest', 'jest', 'mocha', 'pytest', 'unittest'];
const SUPPORT = '--shard works with node --test, Vitest, Jest, Mocha, pytest and python -m unittest';

/** @param shard `I/N` @throws UserError if that is no share, or the system has no preloads */
export function withShard(spec: SystemSpec, shard: string): SystemSpec {
  const [index = 0, count = 0] = /^(\d{1,6})\/(\d{1,6})$/.exec(shard)?.slice(1).map(Number) ?? [];
  if (index < 1 || index > count)
    throw new UserError(`--shard must be I/N with I from 1 to N, such as 2/8; got "${shard}"`);
  if (!spec.instrument)
    throw new UserError('--shard needs the preloads. Pass --instrument, and leave out --no-instrument.');
  const { command } = spec;
  const env = { ...command?.env, [SHARD_VARIABLE]: `${index}/${count}` };
  return { ...spec, command: command && { ...command, env } };
}

/**
 * Whether a run with the preloads took a share that has no test. Its exit status then means nothing.
 * @throws UserError if it was to take a share, and its runner cannot
 */
export function isEmptyShare(
  command: CommandSpec | undefined,
  { runners, tally, failure }: Pick<Run, 'runners' | 'tally' | 'failure'>,
): boolean {
  if (command?.env?.[SHARD_VARIABLE] === undefined) return false;
  const other = runners.find(({ runner }) => !SUPPORTED.includes(runner));
  // A step before the runner may have failed.
  if (other || (runners.length === 0 && failure === undefined))
    throw new UserError(
      `${SUPPORT}, but the command started ${other?.runner ?? 'none of them'}. Leave it out, and give each machine its test files in the command.`,
    );
  return runners.length > 0 && tally.isEmpty;
}
