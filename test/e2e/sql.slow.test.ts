import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readlinkSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ENDLESS, threeSignals } from '../analysis/sql/fixtures.ts';
import { serverEnv } from '../app/start-server.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI, spawnCommand } from './built-program.ts';

const PATIENT = { timeout: 240_000 };

/** The permissions of the files in a folder that a process has open, whether or not they have a name. */
function modesOfOpenFiles(pid: number | undefined, folder: string): number[] {
  return readdirSync(`/proc/${pid}/fd`)
    .map((fd) => `/proc/${pid}/fd/${fd}`)
    .filter((link) => readlinkSync(link).startsWith(`${folder}/`))
    .map((link) => statSync(link).mode & 0o777);
}

it.runIf(process.platform === 'linux').each(['end of input', 'SIGTERM', 'SIGKILL'] as const)(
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
    await expect.poll(() => modesOfOpenFiles(server.pid, TMPDIR), PATIENT).toEqual([0o600]);
    await expect.poll(() => readdirSync(TMPDIR), PATIENT).toEqual([]);
    expect(spawnSync('pgrep', ['-P', String(server.pid)], { encoding: 'utf8' }).stdout).toBe('');

    if (end === 'end of input') server.stdin.end();
    else server.kill(end);
    await once(server, 'exit');
    expect(readdirSync(TMPDIR)).toEqual([]);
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

it('says so if the temporary folder is missing', () => {
  const args = ['sql', '--logs', threeSignals(), '--sql', 'SELECT count(*) FROM logs'];
  const { status, stderr } = spawnCommand(args, { env: { TMPDIR: join(temporaryFolder(), 'gone') } });
  expect([status, stderr]).toEqual([2, expect.stringMatching(/cannot store the tables.*TMPDIR/s)]);
});

it.runIf(process.platform === 'linux')('says so if the tables cannot be written', () => {
  const command = [process.execPath, CLI, 'sql', '--logs', threeSignals(), '--sql', 'SELECT 1 FROM logs'];
  const { status, stderr } = spawnSync('prlimit', ['--fsize=50000', ...command], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([2, expect.stringMatching(/cannot store the tables.*TMPDIR/s)]);
});
