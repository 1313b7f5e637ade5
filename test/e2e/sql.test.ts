import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { serverEnv } from '../app/start-server.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';
import { ENDLESS, threeSignals } from '../sql/fixtures.ts';
import { CLI } from './built-program.ts';

const PATIENT = { timeout: 240_000 };

function isRunning(pid: string): boolean {
  return /^[^Z\s]/.test(spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).stdout.trim());
}

function childrenOf(pid: number | undefined): string[] {
  return spawnSync('pgrep', ['-P', String(pid)], { encoding: 'utf8' }).stdout.match(/\d+/g) ?? [];
}

it.each(['end of input', 'SIGTERM', 'SIGKILL'] as const)(
  'nothing of a running query outlives a server after %s',
  async (end) => {
    const [folder, TMPDIR] = [threeSignals(), temporaryFolder()];
    const env = { ...process.env, ...serverEnv(folder, { TMPDIR }) };
    const server = spawn(process.execPath, [CLI, 'serve', folder], {
      env,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    onTestFinished(() => void server.kill('SIGKILL'));
    const params = { name: 'query_sql', arguments: { paths: ['.'], sql: ENDLESS } };
    server.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params })}\n`);
    await expect.poll(() => childrenOf(server.pid), PATIENT).toHaveLength(2);
    const children = childrenOf(server.pid);
    expect(readdirSync(TMPDIR).map((name) => statSync(join(TMPDIR, name)).mode & 0o777)).toEqual([0o600]);

    if (end === 'end of input') server.stdin.end();
    else server.kill(end);
    await once(server, 'exit');
    if (end !== 'SIGKILL') expect(readdirSync(TMPDIR)).toEqual([]);
    await expect.poll(() => [...readdirSync(TMPDIR), ...children.filter(isRunning)], PATIENT).toEqual([]);
  },
);

it('a program that uses the library ends by itself and leaves no file', () => {
  const TMPDIR = temporaryFolder();
  const script = `const { querySql } = await import(${JSON.stringify(new URL('../../dist/index.js', import.meta.url))});
    console.log(JSON.stringify(await querySql({ paths: ['.'], sql: 'SELECT count(*) AS n FROM spans' })));`;
  const options = { cwd: threeSignals(), env: { ...process.env, TMPDIR }, encoding: 'utf8' } as const;
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', script], options);
  expect(JSON.parse(stdout)).toEqual({ columns: ['n'], rows: [[4]] });
  expect(readdirSync(TMPDIR)).toEqual([]);
});
