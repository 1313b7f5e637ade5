// The exit statuses of `dsdebug provoke`, `--resume`, and the commands that its answer prints.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { activation, programWords } from '#experiments/answers/command-lines';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI, spawnCommand } from './built-program.ts';

/** Two reads of a file that was just written. `run` counts the runs from 1. */
const project = (step = '') =>
  temporaryFolder({
    'node_modules/runs': '',
    'test.mjs': `import fs from 'node:fs';
      import os from 'node:os';
      fs.appendFileSync('node_modules/runs', '.');
      const run = fs.statSync('node_modules/runs').size;
      const signal = (name) => { process.kill(Number(process.env.SEARCH), name); return new Promise((go) => setTimeout(go, 60_000)); };
      ${step};
      const folder = fs.mkdtempSync(os.tmpdir() + '/test-');
      await Promise.all([fs.promises.writeFile(folder + '/a', '1'), fs.promises.readFile(folder + '/a').catch(() => {})]);
      fs.rmSync(folder, { recursive: true });`,
  });

/** In a shell without `dsdebug`. The shell leaves its own id, which is the search's after `exec`. */
function shell(cwd: string, line: string, ...args: string[]) {
  const env = { ...process.env, PATH: `${dirname(process.execPath)}:/usr/bin:/bin` };
  return spawnSync('sh', ['-c', line, 'sh', ...args], { cwd, env, encoding: 'utf8' });
}
const provoke = (cwd: string, ...args: string[]) =>
  shell(cwd, 'SEARCH=$$ exec "$@"', process.execPath, CLI, 'provoke', ...args);
const NEW = ['--port', '0', '--out', 'out', '--actions', 'hold'];
const TEST = ['--', 'node', 'test.mjs'];

describe.runIf(process.platform === 'linux')('dsdebug provoke --resume', { timeout: 240_000 }, () => {
  it('goes on after a spent budget, SIGTERM and SIGKILL, from any folder, until it has finished', () => {
    const cwd = project("if (run === 5) await signal('SIGTERM'); if (run === 7) await signal('SIGKILL')");
    const first = provoke(cwd, ...NEW, '--max-runs', '3', '--report', 'first.md', ...TEST);
    expect([first.status, first.stdout]).toEqual([
      3,
      expect.stringMatching(/^Inconclusive.*\nUntried: .*writeFile/),
    ]);
    expect(readFileSync(join(cwd, 'first.md'), 'utf8')).toMatch(
      /An inconclusive search.*Untried.*--resume out/s,
    );
    const second = provoke(temporaryFolder({}), '--resume', join(cwd, 'out'));
    expect([second.status, second.stderr]).toEqual([
      143,
      expect.stringMatching(/resuming in .* -- node test.mjs/),
    ]);
    expect(provoke(cwd, '--resume', 'out').signal).toBe('SIGKILL');
    const last = shell('/', `${/^To go on: (.*)/m.exec(second.stdout)[1]} --json`);
    const { outcome, points } = JSON.parse(last.stdout);
    expect([last.status, outcome, points.tried]).toEqual([0, 'nothing found', points.total]);
    expect(readdirSync(join(cwd, 'out'))).toEqual(
      expect.arrayContaining(['resumed-1', 'resumed-2', 'resumed-3']),
    );
    expect(readdirSync(join(cwd, 'out/plain/passed'))).toEqual(['run-001', 'run-002']);
    expect(provoke(cwd, '--resume', 'out')).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('has finished'),
    });
  });

  it('stores no secret, and asks for it again', () => {
    const secret = 'hunter2hunter2';
    const cwd = project(
      `if (run === 2) { console.log('Error: no login with password=${secret.replaceAll('2', 'x')}'); process.exit(1); }`,
    );
    const command = [...TEST, '--password', secret];
    expect(provoke(cwd, ...NEW, '--max-runs', '2', ...command).status).toBe(3);
    expect(readFileSync(join(cwd, 'out/dsdebug-search.json'), 'utf8')).not.toContain('hunter');
    expect(provoke(cwd, '--resume', 'out').stderr).toContain('give the command after -- again');
    const { status, stdout, stderr } = provoke(cwd, '--resume', 'out', '--max-runs', '1', ...command);
    expect([status, stdout]).toEqual([
      3,
      expect.stringMatching(/Not confirmed.*no login.*out\/plain\/failed\/run-002/),
    ]);
    expect(stdout + stderr).not.toContain('hunter');
  });

  it('keeps a secret masked that only an earlier run had shown to be one', () => {
    const cwd = project("if (run === 1) console.log('password=' + process.argv[2])");
    const command = [...TEST, 'hunter2hunter2'];
    provoke(cwd, ...NEW, '--max-runs', '1', ...command);
    expect(provoke(cwd, '--resume', 'out', '--max-runs', '1', ...command).status).toBe(3);
    expect(readFileSync(join(cwd, 'out/dsdebug-search.json'), 'utf8')).not.toContain('hunter');
  });

  it('refuses what is no search, is damaged, or has other settings', () => {
    const cwd = project();
    const refusal = (...args: string[]) => spawnCommand(['provoke', '--resume', ...args], { cwd }).stderr;
    provoke(cwd, ...NEW, '--max-runs', '1', ...TEST);
    expect(spawnCommand(['query', 'out', '--json'], { cwd }).stdout).not.toContain('isFinished');
    expect(refusal('nowhere')).toContain('no such folder');
    expect(refusal('out/plain')).toContain('it is no search');
    expect(refusal('out', '--fails-with', 'x')).toContain('--fails-with is not that of the search');
    for (const [text, message] of [
      ['{"format": 1, "orig', 'is damaged'],
      ['{"format": 1}', 'is damaged'],
      ['{"format": 2}', 'has format 2'],
    ]) {
      writeFileSync(join(cwd, 'out/dsdebug-search.json'), text);
      expect(refusal('out')).toContain(message);
    }
    expect(existsSync(join(cwd, 'out/resumed-1'))).toBe(false);
  });

  it('still reports a failure if the system stops working', () => {
    const cwd = project("if (run === 3) { console.log('Error: lost'); process.exit(1); }");
    writeFileSync(
      join(cwd, 'system.yaml'),
      'reset: test $(wc -c < node_modules/runs) -lt 3\ncommand: node test.mjs',
    );
    const { status, stdout } = provoke(cwd, ...NEW, '--system', 'system.yaml');
    expect([status, stdout]).toEqual([
      2,
      expect.stringMatching(/^No all-clear.*reset.*\nNot confirmed: "Error: lost"/),
    ]);
  });
});

describe.runIf(process.platform !== 'win32')('a printed command begins with', () => {
  it('what starts the program in a new shell', () => {
    const root = temporaryFolder({ 'bin/dsdebug': '', 'app/node_modules/.bin/dsdebug': '' });
    const local = join(root, 'app/node_modules/.bin');
    expect(programWords(root, join(root, 'bin'))).toEqual(['dsdebug']);
    expect(programWords(join(root, 'app/test'), local)).toEqual(['npx', 'dsdebug']);
    expect(programWords(root, local)).toEqual(['node', CLI]);
  });

  it('the programs of a virtual environment that is active', () => {
    const VIRTUAL_ENV = '/my app/.venv';
    const line = `${activation({ VIRTUAL_ENV, PATH: `${VIRTUAL_ENV}/bin:/usr/bin` })}/usr/bin/env`;
    const { stdout } = spawnSync('/bin/sh', ['-c', line], { env: { PATH: '/usr/bin' }, encoding: 'utf8' });
    expect(stdout).toContain('PATH=/my app/.venv/bin:/usr/bin\n');
    expect(activation({ VIRTUAL_ENV, PATH: '/usr/bin' })).toBe('');
  });
});
