// The code for macOS, which asks `ps` and `lsof`. On Linux, `/proc` is hidden from the recorder.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { freePort } from '#experiments/taps/loopback';
import { CLI } from '../e2e/built-program.ts';
import { NODE } from '../e2e/counter-system.ts';
import { manifestIn, RECORD } from '../e2e/recording.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { debianEnv, fromDebian } from './support/install.ts';

const HIDE_PROC = `if (process.platform === 'linux') {
  const fs = require('node:fs'), read = fs.readFileSync;
  fs.readFileSync = (path, ...rest) => read(String(path).startsWith('/proc/') ? '/none' : path, ...rest);
  require('node:module').syncBuiltinESMExports();
  Object.defineProperty(process, 'platform', { value: 'freebsd' });
}`;

/** Leaves a program running in a session of its own. */
const DAEMONIZE = `const child = require('node:child_process').spawn(process.execPath, process.argv.slice(2), { detached: true, stdio: 'ignore' });
child.unref();
console.log(child.pid);`;

function withPsAndLsof(): NodeJS.ProcessEnv {
  const root = fromDebian(['lsof', 'procps']);
  return { ...process.env, ...debianEnv(root), PATH: `${root}/usr/bin:${root}/bin:${process.env.PATH}` };
}

function record(args: string[], files: Record<string, string> = {}) {
  const cwd = temporaryFolder({ 'hide.cjs': HIDE_PROC, 'daemonize.cjs': DAEMONIZE, ...files });
  const words = ['--require', './hide.cjs', CLI, ...RECORD, ...args];
  return { cwd, ...spawnSync(process.execPath, words, { cwd, env: withPsAndLsof(), encoding: 'utf8' }) };
}

describe('without /proc', () => {
  it('a process that left the group is ended', () => {
    const { stdout, stderr } = record([
      '--',
      process.execPath,
      'daemonize.cjs',
      '-e',
      'setTimeout(() => {}, 6e4)',
    ]);
    expect(stderr).toContain('left running');
    const state = spawnSync('ps', ['-o', 'stat=', '-p', stdout.trim()], { env: withPsAndLsof() }).stdout;
    expect(String(state)).toMatch(/^\s*(?:Z|$)/);
  });

  it('a daemon has the name of its service, and a fault hits the service that sent a message', async () => {
    const [store, api] = [await freePort(), await freePort()];
    const serve = (answer: string): string =>
      `require('node:http').createServer(async (_, response) => response.end(${answer})).listen(process.env.PORT, '127.0.0.1');`;
    const { cwd, status } = record(
      [
        ...['--service', `store=${NODE} store.cjs`, '--tap', `store=${store}`],
        ...['--service', `front=${NODE} daemonize.cjs api.cjs & sleep 600`, '--tap', `front=${api}`],
        ...['--fault', '{action: pause, ms: 50, on: GET /count}', '--', process.execPath, 'check.mjs'],
      ],
      {
        'store.cjs': serve("'7'"),
        'api.cjs': serve(`await (await fetch('http://127.0.0.1:${store}/count')).text()`),
        'check.mjs': `await fetch('http://127.0.0.1:${api}/');`,
      },
    );
    expect(readFileSync(join(cwd, 'run/wire.log'), 'utf8')).toMatch(
      /check -> front #1: GET .*\n.*front -> store #2/,
    );
    expect([status, manifestIn(cwd).faults]).toMatchObject([0, [{ hit: ['front'] }]]);
  });
});
