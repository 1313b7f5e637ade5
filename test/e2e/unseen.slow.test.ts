// A search names the programs and connections that it could not see, each with its real cause.
import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { freePort } from '#experiments/taps/loopback';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { spawnCommand } from './built-program.ts';
import { has, hasPython, recordIn } from './instrumented.ts';

const NODE = process.execPath;
const PYTHON = spawnSync('python3', ['-c', 'import sys; print(sys.executable)'], {
  encoding: 'utf8',
}).stdout?.trim();

function search(files: Record<string, string>, ...args: string[]) {
  const options = ['provoke', '--port', '0', '--out', 'out', '--max-runs', '20'];
  const { status, stdout, stderr } = spawnCommand([...options, ...args], { cwd: temporaryFolder(files) });
  return { status, text: stdout + stderr };
}

describe.runIf(process.platform === 'linux')('a search', () => {
  it('names each program without its preload, and why', () => {
    const files = {
      ...Object.fromEntries(
        ['emptied', 'replaced', 'seen'].map((name) => [`${name}.cjs`, 'setTimeout(() => {}, 500)']),
      ),
      'forbidden.cjs': '',
      'seen.cjs':
        "child_process = require('child_process'); child_process.spawnSync('node', ['--permission', 'forbidden.cjs'])",
      'isolated.py': 'import time; time.sleep(0.5)',
      'test.sh': `env -i ${NODE} emptied.cjs & NODE_OPTIONS=--no-warnings ${NODE} replaced.cjs &
        ${hasPython ? `${PYTHON} -I isolated.py &` : ''}
        env -i ${NODE} --version; node seen.cjs; wait`,
    };
    const { status, text } = search(files, '--', 'sh', 'test.sh');
    expect(text).toContain('NODE_OPTIONS was removed from their environment: emptied.');
    expect(text).toContain('their NODE_OPTIONS was replaced: replaced.');
    expect(text).toContain('they ran under --permission: forbidden.');
    if (hasPython) expect(text).toContain('so loaded no preload: isolated.');
    expect([status, text.includes('other languages')]).toEqual([2, false]);
  });

  it.each([
    ['together', 'await Promise.all([count(), count()])', true],
    ['in turn', 'await count(); await count()', false],
  ])('names two shell scripts that may race only if they run %s', (_, steps, isNamed) => {
    const script = `import { exec } from 'node:child_process';
      const count = () => new Promise((done) => exec('sleep 0.05', done));
      ${steps};`;
    const { status, text } = search({ 'test.mjs': script }, '--max-time', '5', '--', 'node', 'test.mjs');
    expect(text.includes('Two runs of one program overlapped (sh)'), text).toBe(isNamed);
    if (isNamed) expect(status).toBe(3);
  });

  const SERVER = `require('net').createServer((socket) => socket.on('error', () => {}).resume().end('ok\\n')).listen(process.env.PORT, '127.0.0.1')`;
  const connect = (port: number) =>
    `bash -c 'exec 3<>/dev/tcp/127.0.0.1/${port}; echo get >&3; read _ <&3; read _ <&3; true'`;

  it.runIf(has('bash', '-c', ':')).each([
    ['command', true],
    ['reset', false],
    ['check', false],
  ])('names a short connection around a tap only if the command made it: %s', async (step, isNamed) => {
    const [tap, port] = [await freePort(), await freePort()];
    const system = {
      services: { db: { run: 'node server.cjs', tap: `${tap}:${port}`, env: { PORT: `${port}` } } },
      command: `${connect(tap)}; sleep 0.2`,
      [step]: `${connect(tap)}; ${connect(port)}; bash -c 'sleep 0.2; true'`,
    };
    const { text } = search(
      { 'server.cjs': SERVER, 'system.yaml': JSON.stringify(system) },
      '--system',
      'system.yaml',
    );
    expect(text).toContain(' runs (');
    expect(text.includes(`to port ${port}`), text).toBe(isNamed);
    expect(text.includes('directConnection=true')).toBe(isNamed);
    expect(text).not.toContain('--tap server');
  });
});

it.runIf(hasPython && process.platform !== 'win32').each([
  [PYTHON, '-I', 'work.py'],
  ['sh', '-c', `PYTHONPATH=. ${PYTHON} work.py`],
])('sees a command that passes no launcher: %s %s %s', (...command) => {
  const cwd = temporaryFolder({ 'work.py': 'import os; os.mkdir("made")' });
  expect(recordIn(cwd, ['--', ...command]).wire).toContain('mkdir made');
});
