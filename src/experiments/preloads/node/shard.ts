/**
 * Makes a test runner run only one shard of its test files, such as `2/4`, so that a suite can be divided among runs.
 * The shard comes in a variable, and this code runs inside the runner's process.
 */

import { relative } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { nodeRunnerIn, SHARD_VARIABLE } from '../test-runners.ts';
import { field } from './wrap.ts';

const { env, argv, execArgv } = process;
const shard = env[SHARD_VARIABLE];
const folder = shard && process.cwd();

/** Restarts `node --test` with `--test-shard`, since Node.js has read its options before any preload runs. */
export function restartForShard(): void {
  if (shard === undefined || !isMainThread || !execArgv.includes('--test')) return;
  delete env[SHARD_VARIABLE];
  process.execve?.(process.execPath, [
    process.execPath,
    `--test-shard=${shard}`,
    ...execArgv,
    ...argv.slice(1),
  ]);
}

export function addShardOption(): void {
  const runner = shard && isMainThread && nodeRunnerIn(argv, execArgv)?.runner;
  if (runner !== 'vitest' && runner !== 'jest') return;
  delete env[SHARD_VARIABLE];
  const added = [`--shard=${shard}`, ...(argv.includes('--passWithNoTests') ? [] : ['--passWithNoTests'])];
  argv.splice(argv.includes('--') ? argv.indexOf('--') : argv.length, 0, ...added);
}

/**
 * Removes the tests of other shards, since Mocha has no option for that. A worker of `--parallel` sees one file at a
 * time, so a hash of the file's name decides.
 */
export function pruneMochaSuite(root: unknown): void {
  if (shard === undefined || folder === undefined) return;
  const [index = 1, count = 1] = shard.split('/').map(Number);
  const isInShare = (member: unknown): boolean => {
    const bytes = Buffer.from(relative(folder, String(field(member, 'file'))));
    return bytes.reduce((hash, byte) => (hash * 31 + byte) % 1_000_003, 0) % count === index - 1;
  };
  for (const members of [field(root, 'suites'), field(root, 'tests')])
    if (Array.isArray(members) && members.length > 0) {
      delete env[SHARD_VARIABLE];
      members.splice(0, members.length, ...members.filter(isInShare));
    }
}
