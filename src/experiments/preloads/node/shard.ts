/** Makes a test runner take one share of its files. */

import { relative } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { nodeRunnerIn, SHARD_VARIABLE } from '../test-runners.ts';
import { field } from './wrap.ts';

const { env, argv, execArgv } = process;
const shard = env[SHARD_VARIABLE];
const folder = shard && process.cwd();

/** Node.js has read its options before any preload runs, so it starts anew with one more. */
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

/** Mocha has no such option. A worker of `--parallel` sees one file at a time, so a file's name alone decides. */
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
