import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'dsdebug-corpus-test-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs the script as in a checkout without git history. */
function run(...args: string[]) {
  const env = { ...process.env, GIT_DIR: join(folder, 'no-repository') };
  return spawnSync(process.execPath, [join(ROOT, 'eval/scripts/corpus.mjs'), ...args], {
    encoding: 'utf8',
    env,
  });
}

describe('eval:corpus', () => {
  const cache = join(folder, 'cache');
  for (const name of ['etcd-healthy-rolling-restart', 'redis-crash-loop', 'zookeeper-process-pause'])
    cpSync(join(ROOT, 'test/golden', name), join(cache, 'corpus-2497a4fd', name), {
      recursive: true,
      preserveTimestamps: true,
    });

  it('prints the totals and writes a row per recording, from the cache alone', () => {
    const rows = join(folder, 'rows.jsonl');
    const { status, stdout } = run('--cache', cache, '--every', '2', '--rows', rows);
    expect(status).toBe(0);
    expect(stdout).toMatch(/^2 recordings: 1 with one fault, 1 healthy, 0 multi-fault$/m);
    expect(stdout).toMatch(/^accepted pattern +1\.000 {2}1 of 1$/m);
    const lines = readFileSync(rows, 'utf8').trimEnd().split('\n');
    expect(lines.map((line) => JSON.parse(line))).toMatchObject([
      { name: 'etcd-healthy-rolling-restart', kind: 'healthy', falseAlarm: false },
      { name: 'zookeeper-process-pause', kind: 'fault', accepted: true, sureAndWrong: false },
    ]);
  });

  it('selects recordings by name', () => {
    expect(run('--cache', cache, '--only', 'redis').stdout).toMatch(/^1 recording: 1 with one fault/);
  });

  it('says what to do when git lacks the commit, and caches nothing', () => {
    const empty = mkdtempSync(join(folder, 'empty-'));
    const { status, stderr } = run('--cache', empty);
    expect(status).toBe(2);
    expect(stderr).toMatch(/commit 2497a4fd.*git fetch --unshallow.*--subset/s);
    expect(readdirSync(empty)).toEqual([]);
  });

  it.each([
    [['--every', '0'], 'positive integer'],
    [['--only', 'no-such-system'], 'No recording has'],
    [['--unknown'], 'Usage:'],
    [['--rows', join(folder, 'missing/rows.jsonl')], 'ENOENT'],
  ])('rejects bad option %#', (args, message) => {
    const { status, stderr } = run('--cache', cache, ...args);
    expect(status).toBe(2);
    expect(stderr).toContain(message);
  });
});
