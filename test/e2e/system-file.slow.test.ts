// The steps and settings of a system file, and services that end in odd ways.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { freePort } from '#experiments/taps/loopback';
import { programName, wordsOf } from '#formats/files/program-name';
import { runCommand } from '../app/run-command.ts';
import { spawnCommand } from './built-program.ts';
import { NODE } from './counter-system.ts';
import { manifestIn, startRecording } from './recording.ts';

const SERVER =
  "import http from 'node:http'; http.createServer((_, r) => r.end('ok')).listen(process.env.PORT, '127.0.0.1');";

async function record(system, args: string[] = [], files = {}) {
  const yaml = typeof system === 'string' ? system : JSON.stringify(system);
  const { cwd, child, ended } = startRecording(['--system', 'system.yaml', ...args], {
    'system.yaml': yaml,
    ...files,
  });
  const [stdout, end] = await Promise.all([text(child.stdout), ended]);
  return { cwd, stdout, ...end, read: (name: string) => readFileSync(join(cwd, name), 'utf8') };
}

describe.runIf(process.platform === 'linux')('a system file', () => {
  const note = (word: string) => `echo ${word} >> order`;

  it.each([
    [false, 'setup db reset test check reset test check'],
    [true, 'setup db reset test check db reset test check'],
  ])('runs its steps in their order (fresh: %s)', async (fresh, order) => {
    const db = { run: `${note('db')}; echo up; exec sleep 600`, ready: 'up' };
    const steps = { setup: note('setup'), reset: note('reset'), command: note('test'), check: note('check') };
    const { status, read } = await record({ services: { db }, fresh, ...steps }, ['--repeat=2']);
    expect([status, read('order').trim().replaceAll('\n', ' ')]).toEqual([0, order]);
  });

  it('fails a run whose check fails, and quotes the check', async () => {
    const system = { command: 'echo done', check: 'echo "Error: two owners"; exit 3' };
    const { status, stdout, cwd } = await record(system, ['--repeat=1']);
    expect([status, stdout]).toEqual([1, expect.stringContaining('1 run failed like "Error: two owners"')]);
    expect(manifestIn(cwd, 'failed/run-01')).toMatchObject({ exit_status: 3, check_failed: true });
    expect((await runCommand(['analyze', 'run'], { cwd })).stdout).toContain('two owners');
  });

  it('proves no fix by runs without the check that failed', async () => {
    const { cwd } = await record({ command: 'echo done', check: 'exit 3' }, ['--repeat=3']);
    const outcomeWith = async (out: string, more: object) => {
      writeFileSync(join(cwd, 'system.yaml'), JSON.stringify({ command: 'echo done', ...more }));
      spawnCommand(['record', '--system=system.yaml', '--port=0', '--repeat=3', '--out', out], { cwd });
      return (await runCommand(['analyze', out, '--before', 'run'], { cwd })).stdout;
    };
    expect(await outcomeWith('dropped', {})).toMatch(
      /^Not exercised: the check that failed, "exit 3", did not run/,
    );
    expect(await outcomeWith('fixed', { check: 'exit 0' })).toMatch(/^Gone/);
  });

  it.each(['setup', 'reset'])('counts no run if its %s fails', async (step) => {
    const { status, stderr, cwd } = await record(
      { [step]: 'echo no such table; exit 4', command: 'touch ran' },
      ['--repeat=2'],
    );
    expect([status, stderr]).toEqual([
      2,
      expect.stringContaining(`"${step}" exited with status 4; its last line is "no such table"`),
    ]);
    expect(readdirSync(cwd)).not.toContain('ran');
  });

  it('gives each service its variables and its folder, and waits for an expression over its output', async () => {
    const api = {
      run: 'echo $A $B > seen; echo one; echo two; exec sleep 600',
      env: { B: 2 },
      cwd: 'api',
      ready: '/one\\s+two/',
    };
    const system = { env: { A: 'all', B: 'file' }, services: { api }, command: 'echo $A $B' };
    const { stdout, read } = await record(system, [], { 'api/keep': '' });
    expect([stdout, read('api/seen')]).toEqual(['all file\n', 'all 2\n']);
  });

  it('names a folder that is missing', async () => {
    const { status, stderr } = await record({
      services: { api: { run: 'true', cwd: 'apy' } },
      command: 'true',
    });
    expect([status, stderr]).toEqual([2, expect.stringMatching(/apy, which is no folder/)]);
  });

  it('is told from a Compose file, whose published ports can be tapped', async () => {
    const compose = `services:
      db: { image: postgres, ports: ["5432:5432", "9/udp"] }
      cache: { image: valkey, ports: ["127.0.0.1:\${CACHE:-6380}:6379", { target: 80, published: "8080" }] }
      worker: { build: . }`;
    const { status, stderr } = await record(compose);
    expect([status, stderr]).toEqual([2, expect.stringContaining('is a Compose file')]);
    expect(stderr.match(/[\w-]+: \{ tap: "[\d:]+" \}/g)).toEqual([
      'db: { tap: "15432:5432" }',
      'cache: { tap: "16380:6380" }',
      'cache-8080: { tap: "18080:8080" }',
    ]);
  });
});

describe.runIf(process.platform === 'linux')('a service', () => {
  it('that outlasts its stop_timeout is reported as killed', async () => {
    const db = { run: `exec sh -c 'trap "" TERM; echo up; sleep 600'`, ready: 'up', stop_timeout: 0.2 };
    const { stderr, cwd } = await record({ services: { db }, command: 'true' });
    expect(stderr).toContain('service db did not shut down within 0.2 s of SIGTERM and was killed');
    expect(manifestIn(cwd).services).toMatchObject([{ killed_after: 0.2 }]);
  });

  it('that exits with 0 and leaves nothing on its port fails the start', async () => {
    const db = { run: 'echo usage: db --port N', tap: await freePort() };
    const { status, stderr } = await record({ services: { db }, command: 'true', ready_timeout: 3_600 });
    expect([status, stderr]).toEqual([
      2,
      expect.stringMatching(/ended and did not open port.*usage: db --port N/),
    ]);
  });

  it('that daemonizes can be paused, and one that is gone is named', async () => {
    const tap = await freePort();
    const system = {
      services: { db: { run: `setsid ${NODE} db.mjs >/dev/null 2>&1 &`, tap }, job: { run: 'true' } },
      command: `${NODE} -e "fetch('http://127.0.0.1:${tap}/a')"`,
      faults: ['db', 'job'].map((target) => ({ action: 'pause', ms: 50, on: 'GET /a', target })),
    };
    const { stderr, cwd } = await record(system, [], { 'db.mjs': SERVER });
    expect(manifestIn(cwd).faults).toMatchObject([{ fired: true }, { fired: false, unreachable: 'job' }]);
    expect(stderr).toContain('did not fire: service job had ended, or is a daemon');
  });

  it('whose message has changed gets a fault that fires', async () => {
    const tap = await freePort();
    const system = {
      services: { db: { run: `${NODE} db.mjs`, tap } },
      command: `${NODE} -e "fetch('http://127.0.0.1:${tap}/tasks/lint/claim', { method: 'POST' })"`,
    };
    const fault = ['--fault', '{action: hold, ms: 5, on: "PUT /tasks/lint/owner"}'];
    const { stdout } = await record(system, ['--repeat=2', ...fault], { 'db.mjs': SERVER });
    expect(stdout).toContain(`--fault '{action: hold, on: "POST /tasks/lint/claim", ms: 5}'`);
  });
});

it.each([
  ['node --conditions development -r ./hook.cjs worker.mjs', 'worker'],
  ['node --env-file .env --title shop api.js', 'api'],
  ['python3 -X faulthandler -W ignore app.py', 'app'],
  ['node --test-isolation=process order.test.mjs', 'order-test'],
  ['java -cp lib/all.jar Main', 'Main'],
])('a client is named after its script, and not after the value of an option: %s', (line, name) => {
  expect(programName(wordsOf(line))).toBe(name);
});
