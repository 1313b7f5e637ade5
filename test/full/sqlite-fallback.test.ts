import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { searchMemory } from '#memory/search';
import { createMemory } from '#memory/write';
import { CLI } from '../e2e/built-program.ts';
import { temporaryMemory } from '../memory/temporary-memory.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

function run(...args: string[]) {
  const env = { ...process.env, NO_COLOR: '1' };
  return spawnSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8', env });
}

describe('node:sqlite', () => {
  it('passes the tests of the store and the memory', () => {
    // Only the worker refuses addons: Vitest itself needs them.
    const options = ['--project=unit', '--maxWorkers=1', '--execArgv=--no-addons', '--reporter=verbose'];
    const { status, stdout, stderr } = run(
      'node_modules/vitest/vitest.mjs',
      'run',
      ...options,
      'test/memory/store/',
      'test/memory/',
    );
    expect(status, stdout + stderr).toBe(0);
    expect(stdout).toContain('the driver node:sqlite');
  });

  it('shares an open database with the driver of this process and prints no warning', async () => {
    const { folder } = temporaryMemory();
    const { memory } = await createMemory({ content: 'The quorum was lost.' });
    const quiet = { status: 0, stderr: '' };
    expect(run(CLI, 'memory', 'search', 'quorum')).toMatchObject({
      ...quiet,
      stdout: expect.stringContaining(memory.id),
    });
    expect(run('--no-addons', CLI, 'memory', 'create', '--content', 'The disk filled up.')).toMatchObject(
      quiet,
    );
    expect((await searchMemory({ query: 'disk', limit: 5 })).hits).toHaveLength(1);

    const doctor = run('--no-addons', CLI, 'doctor', folder);
    expect(doctor).toMatchObject(quiet);
    expect(doctor.stdout).toMatch(/SQLite driver: node:sqlite.*\n.*2 memories; integrity check passed/);
    expect(realpathSync(/"command": "(.*)"/.exec(doctor.stdout)?.[1] ?? '')).toBe(
      realpathSync(process.execPath),
    );
  });
});
