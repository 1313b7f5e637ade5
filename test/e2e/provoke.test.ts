// `dsdebug provoke` on a counter that two clients read and write back.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { freePort } from '../../src/experiments/taps/loopback.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';
import { CLI } from './built-program.ts';

const STORE = `import { createServer } from 'node:http';
let value = 0;
createServer((request, response) => {
  const [, name, given] = request.url.split(/[/?]/);
  if (request.method === 'PUT') value = Number(given);
  if (name === 'add') value++;
  response.end(String(value));
}).listen(process.env.PORT, '127.0.0.1');`;

/** The second step begins once the first has ended, or after 300 ms. */
const scenario = (port: number, step: string) => `import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
const ask = (method, path) => new Promise((done) => request({ port: ${port}, host: '127.0.0.1', method, path, agent: false }, (response) => done(text(response))).end());
const fail = (message) => { console.log('Error: ' + message); process.exit(1); };
const step = async () => { ${step} };
const before = Number(await ask('GET', '/count'));
const first = step();
await Promise.race([first, sleep(300)]);
await Promise.all([first, step()]);
const added = await ask('GET', '/count') - before;
if (added !== 2) fail('2 were added, but the count rose by ' + added);
process.exit(0);`;

const RACY = "await ask('PUT', '/count?' + (Number(await ask('GET', '/count')) + 1))";
const ATOMIC = "await ask('POST', '/add')";

async function provoke(step: string, ...args: string[]) {
  const port = await freePort();
  const node = `"${process.execPath}"`;
  const system = `services:\n  store: { run: '${node} store.mjs', tap: ${port} }\ncommand: '${node} check.mjs'\n`;
  const cwd = temporaryFolder({
    'store.mjs': STORE,
    'check.mjs': scenario(port, step),
    'system.yaml': system,
  });
  const options = ['--system', 'system.yaml', '--port', '0', '--out', 'run', ...args];
  const child = spawn(process.execPath, [CLI, 'provoke', ...options], { cwd });
  const [stdout, stderr, [status]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  return { cwd, stdout, stderr, status };
}

describe.runIf(process.platform === 'linux')('dsdebug provoke', () => {
  it('finds the one hold that loses an update, confirms it and shows what overtook it', async () => {
    const { cwd, stdout, status } = await provoke(RACY, '--fails-with', 'were added', '--json');
    const { failures } = JSON.parse(stdout);
    expect([status, failures]).toMatchObject([
      1,
      [
        {
          failure: 'Error: 2 were added, but the count rose by 1',
          faults: [{ action: 'hold' }],
          overtaken: true,
        },
      ],
    ]);
    expect(failures[0].sequence.join('\n')).toMatch(
      /held: .*\/count.*check -> store #\d+: PUT \/count.*the held message arrives/s,
    );
    expect(failures[0].command).toMatch(
      /^dsdebug record .*--system system.yaml --repeat 6 --fault '\{action: hold/,
    );
    expect(readdirSync(join(cwd, failures[0].folder, 'failed')).length).toBeGreaterThanOrEqual(4);
  });

  it('finds nothing without the race, and says what it tried', async () => {
    const { stdout, status } = await provoke(ATOMIC, '--actions', 'hold');
    expect([status, stdout]).toEqual([
      0,
      expect.stringMatching(/^No failure found in \d+ runs .* at 4 of 4 points.*does not rule out/),
    ]);
  });

  it('keeps to its budget, and says so', async () => {
    const { stdout } = await provoke(ATOMIC, '--max-runs', '3');
    expect(stdout).toMatch(/^No failure found in 3 runs .*The budget ended first/);
  });

  it('refuses a command that always fails', async () => {
    const { status, stderr } = await provoke("fail('no such table')");
    expect([status, stderr]).toEqual([
      2,
      expect.stringContaining('failed in all 4 runs without any fault: "Error: no such table"'),
    ]);
  });

  it('names an unknown action', async () => {
    const { status, stderr } = await provoke(ATOMIC, '--actions', 'hold,kil');
    expect([status, stderr]).toEqual([2, expect.stringContaining('did you mean kill?')]);
  });
});
