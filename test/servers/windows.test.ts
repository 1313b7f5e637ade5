// The built program on Node.js for Windows, under Wine. There `fetch` cannot connect, so the clients use `get`.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { findListener, freePort } from '#experiments/taps/loopback';
import { CLI } from '../e2e/built-program.ts';
import { manifestIn, RECORD } from '../e2e/recording.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { onDrive, startWine, type Wine } from './support/wine.ts';

let wine: Wine;

const FILES = {
  'package.json': JSON.stringify({ scripts: { test: 'node words.mjs', start: 'node server.mjs' } }),
  'words.mjs': 'console.log(JSON.stringify(process.argv.slice(2))); process.exitCode = 3;',
  'words.cmd': '@node words.mjs %*\r\n',
  'server.mjs': `import { createServer } from 'node:http';
    let count = 0;
    createServer((_, response) => response.end(String(++count))).listen(process.argv[2] ?? process.env.PORT, '127.0.0.1');
    setTimeout(process.exit, 120_000);`,
  'wait.mjs': "import fs from 'node:fs'; fs.writeFileSync('waiting', ''); setTimeout(() => {}, 120_000);",
  'logs/api.log': '2024-01-15T10:00:00Z INFO up\n2024-01-15T10:00:01Z ERROR ledger is locked\n',
};

/** Under Wine, Node.js cannot use the pipes of Linux, so a shell of Windows leads its output into files. */
function start(
  args: readonly string[],
  files: Record<string, string> = {},
  folder = temporaryFolder({ ...FILES, ...files }),
) {
  const runner = `const fs = require('fs'), child = require('child_process').spawn(process.execPath, ${JSON.stringify([onDrive(CLI), ...args])},
    { stdio: ['ignore', fs.openSync('out.txt', 'w'), fs.openSync('err.txt', 'w')], detached: true });
    const timer = setInterval(() => fs.existsSync('kill') && child.kill(), 50);
    child.on('exit', (code) => process.exit(code ?? 1));`;
  const [loader, node] = wine.node;
  const child = spawn(loader, [node, '-e', runner], { cwd: folder, env: wine.env, stdio: 'ignore' });
  onTestFinished(() => void child.kill('SIGKILL'));
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  const ended = once(child, 'exit').then(([status]) => ({
    status,
    stdout: read('out.txt'),
    stderr: read('err.txt'),
  }));
  return { cwd: folder, read, ended };
}

describe.runIf(process.arch === 'x64')('on Windows', () => {
  beforeAll(() => {
    wine = startWine();
    return wine.stop;
  });

  it('reads the files that globs name on a share and a drive', async () => {
    const folder = temporaryFolder({ ...FILES, 'long/web.log': '2024-01-15T10:00:02Z INFO ready\n' });
    wine.share('ops', folder);
    const query = async (...globs: string[]) => (await start(['query', ...globs], {}, folder).ended).stdout;
    expect(await query('\\\\nas\\ops\\log*\\*.log')).toContain('api.log:2');
    expect(await query('long\\*.log', '\\\\nas\\ops\\logs\\*.log')).toContain('//nas/ops/logs/api.log:2');
    expect(await query('logs\\*.LOG', `\\\\?\\${onDrive(folder)}\\long\\*.log`)).toMatch(
      /api\.log:2.*web\.log:1/s,
    );
  });

  it('records npm test, and its exit status', async () => {
    const { ended, read } = start([...RECORD, '--', 'npm', 'test']);
    expect(await ended).toMatchObject({ status: 3, stderr: expect.not.stringContaining('left running') });
    expect(read('run/test.log')).toContain('Z []\n');
  });

  it.each([
    ['a line for the shell', ['--system', 'system.yaml'], 1, ''],
    ['a program', ['--', 'node', 'fail.mjs'], 1, ''],
    ['a batch file', ['--', 'fail'], 1, ''],
    [
      'a service',
      ['--service', 'api=node fail.mjs', '--ready', 'api=up', '--', 'words'],
      2,
      'service api ended',
    ],
    ['a missing program', ['--', 'absent'], 2, 'no such program'],
  ])('tells the failure of %s', async (_, args, status, said) => {
    const { ended } = start([...RECORD, ...args], {
      'fail.mjs': 'process.exit(1);',
      'fail.cmd': '@exit /b 1\r\n',
      'system.yaml': 'command: node fail.mjs',
    });
    const answer = await ended;
    expect(answer).toMatchObject({ status, stderr: expect.stringContaining(said) });
    expect(answer.stderr).not.toContain('ENOENT');
  });

  it('serves a folder that has a second name', async () => {
    const folder = temporaryFolder(FILES);
    wine.share('served', folder);
    const root = '\\\\nas\\served\\logs';
    const hello = {
      protocolVersion: '2025-06-18',
      capabilities: {},
      clientInfo: { name: 'test', version: '1' },
    };
    const requests = [
      { id: 1, method: 'initialize', params: hello },
      { id: 2, method: 'tools/call', params: { name: 'query_logs', arguments: { paths: [root] } } },
    ].map((request) => `${JSON.stringify({ jsonrpc: '2.0', ...request })}\n`);
    const client = `import { spawn } from 'node:child_process';
      import { createInterface } from 'node:readline';
      const server = spawn(process.execPath, ${JSON.stringify([onDrive(CLI), 'serve', root])});
      server.stdin.write(${JSON.stringify(requests.join(''))});
      for await (const line of createInterface(server.stdout))
        if (JSON.parse(line).id === 2) console.log(line), server.stdin.end();`;
    const { ended } = start([...RECORD, '--', 'node', 'client.mjs'], { 'client.mjs': client });
    expect((await ended).stdout).toContain('ledger is locked');
  });

  it('passes arguments to a batch file as text', async () => {
    const words = ['a b', 'x&echo y', '(z)|>f', '^', ''];
    const { stdout } = await start([...RECORD, '--', 'words', ...words]).ended;
    expect(stdout.trim()).toBe(JSON.stringify(words));
  });

  it('ends services with their children, also once their shell has exited, and a command that hangs', async () => {
    const [api, db, own] = [await freePort(), await freePort(), await freePort()];
    const { ended } = start([
      ...RECORD,
      ...['--service', `api=npm start -- ${api}`, '--ready', `api=${api}`],
      ...['--service', `db=start /b node server.mjs ${db}`, '--ready', `db=${db}`],
      ...['--timeout', '5', '--', 'cmd', '/c', 'node', 'server.mjs', `${own}`],
    ]);
    expect(await ended).toMatchObject({ status: 124 });
    expect(await Promise.all([api, db, own].map(findListener))).toEqual([undefined, undefined, undefined]);
  });

  it('repeats a command with fresh services', async () => {
    const port = await freePort();
    const service = ['--service', 'api=node server.mjs $PORT', '--tap', `api=${port}`];
    const check = `import { get } from 'node:http';
      get('http://127.0.0.1:${port}', { agent: false }, (response) => response.pipe(process.stdout));`;
    const { ended, read } = start(
      [...RECORD, ...service, '--repeat', '2', '--fresh', '--', 'node', 'check.mjs'],
      { 'check.mjs': check },
    );
    expect(await ended).toMatchObject({ status: 0 });
    expect(read('run/passed/run-02/check.log')).toMatch(/Z 1\n$/);
  });

  it('ends a service when the recorder is killed', async () => {
    const port = await freePort();
    const service = ['--service', `api=npm start -- ${port}`, '--ready', `api=${port}`];
    const { cwd, ended } = start([...RECORD, ...service, '--', 'node', 'wait.mjs']);
    await vi.waitUntil(() => existsSync(join(cwd, 'waiting')), 60_000);
    writeFileSync(join(cwd, 'kill'), '');
    await ended;
    await vi.waitUntil(async () => (await findListener(port)) === undefined, 30_000);
    expect(manifestIn(cwd).complete).toBe(false);
  });

  it.each([
    ['hold, ms: 1500', '1 slow 2 3'],
    ['isolate, ms: 1500, target: api', '1 slow 2 3'],
    ['cut', '1 error 2'],
    ['kill, target: api', '1 error 1'],
  ])('taps a service, with the action %s', async (action, expected) => {
    const port = await freePort();
    const check = `import { get } from 'node:http';
      import { text } from 'node:stream/consumers';
      const ask = (path) => new Promise((done) => get({ port: ${port}, host: '127.0.0.1', path, agent: false }, (response) => done(text(response))).on('error', () => done('error')));
      const first = await ask('/a'), startMs = Date.now(), second = await ask('/b'), isSlow = second !== 'error' && Date.now() - startMs >= 1500;
      let third;
      do third = await ask('/c'); while (third === 'error');
      console.log(first, isSlow ? 'slow ' + second : second, third);`;
    const args = [
      '--service',
      'api=node server.mjs $PORT',
      '--tap',
      `api=${port}`,
      '--fault',
      `{action: ${action}, on: GET /b}`,
    ];
    const { ended, read } = start([...RECORD, ...args, '--', 'node', 'check.mjs'], { 'check.mjs': check });
    expect(await ended).toMatchObject({ status: 0, stdout: `${expected}\n` });
    expect(read('run/wire.log')).toContain('-> api #1: GET /a HTTP/1.1');
  });

  it('refuses pause before anything starts', async () => {
    const { cwd, ended } = start([
      ...RECORD,
      '--service',
      'api=node wait.mjs',
      '--fault',
      '{action: pause, ms: 5, on: up}',
    ]);
    expect(await ended).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('pause is not possible'),
    });
    expect(existsSync(join(cwd, 'run'))).toBe(false);
  });
});
