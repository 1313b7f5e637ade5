// `dsdebug provoke` on small real systems.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { freePort } from '#experiments/taps/loopback';
import { CLI, spawnCommand } from '../e2e/built-program.ts';
import { ASK, ATOMIC, counterSystem, NODE, RACY } from '../e2e/counter-system.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

const SYSTEM = ['--system', 'system.yaml', '--port', '0'];

async function provokeIn(cwd: string, ...args: string[]) {
  // The shell leaves its own id, which is the search's after `exec`.
  const words = [process.execPath, CLI, 'provoke', ...SYSTEM, '--out', 'run', ...args];
  const child = spawn('sh', ['-c', 'SEARCH=$$ exec "$@"', 'sh', ...words], { cwd });
  const [stdout, stderr, [status]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  return { cwd, stdout, stderr, status };
}

async function provoke(step: string, ...args: string[]) {
  return provokeIn((await counterSystem(step)).cwd, ...args);
}

describe.runIf(process.platform === 'linux')('dsdebug provoke', () => {
  it('finds the one hold that loses an update, confirms it and shows what overtook it', async () => {
    const { cwd, stdout, status } = await provoke(
      RACY,
      '--fails-with',
      'were added',
      '--json',
      '--report',
      'race.md',
    );
    const { failures } = JSON.parse(stdout);
    expect([status, failures]).toMatchObject([
      1,
      [
        {
          failure: 'Error: 2 were added, but the count rose by 1',
          faults: [{ action: 'hold', until: expect.anything() }],
          overtaken: true,
        },
      ],
    ]);
    expect(failures[0].sequence.join('\n')).toMatch(
      /\/count.*held\].*check\/\w -> store #\d+: \w+ \/count.*the held \w+ arrives.*; \d messages? overtook it/s,
    );
    expect(failures[0].command).toMatch(
      / record --port 0 --system system.yaml --repeat 6 --fault '\{action: hold/,
    );
    expect(readdirSync(join(cwd, failures[0].folder, 'failed')).length).toBeGreaterThanOrEqual(4);
    expect(readFileSync(join(cwd, 'race.md'), 'utf8')).toMatch(
      /The failing run.*held\].*A passing run.*PUT \/count/s,
    );

    const fault = ['--fault', JSON.stringify(failures[0].faults[0])];
    const check = join(cwd, 'check.mjs');
    writeFileSync(check, readFileSync(check, 'utf8').replace('sleep(300)', 'first'));
    spawnCommand(['record', ...SYSTEM, '--out', 'fixed', '--repeat', '6', ...fault], { cwd });
    expect(spawnCommand(['analyze', 'fixed', '--before', failures[0].folder], { cwd }).stdout).toContain(
      `Gone: failed 0 of 6 under the same hold, before ${failures[0].failed}`,
    );
  });

  it('finds nothing without the race, and says what it tried', async () => {
    const { stdout, status } = await provoke(ATOMIC, '--actions', 'hold');
    expect([status, stdout]).toEqual([
      0,
      expect.stringMatching(/^No failure found in \d+ runs .* at 4 of 4 points.*does not rule out/),
    ]);
  });

  it('finds the fault that makes a flaky test certain', async () => {
    const { stdout } = await provoke(`if (run % 5 !== 1) ${RACY}`, '--fails-with', 'were added', '--json');
    const [{ faults, failed, without }] = JSON.parse(stdout).failures;
    const [[lost, runs], [byChance]] = [failed, without].map((ratio) => ratio.split(' of ').map(Number));
    expect(faults).toMatchObject([{ action: 'hold' }]);
    expect([lost >= 0.8 * runs, byChance < runs / 2]).toEqual([true, true]);
  });

  it('blames no fault for a failure that comes by itself', async () => {
    const step = `if (run % 3 === 1) fail('unlucky'); ${ATOMIC}`;
    const { stdout, status } = await provoke(step, '--actions', 'hold', '--max-runs', '16');
    expect([status, stdout]).toEqual([
      3,
      expect.stringMatching(
        /^Inconclusive.*No fault found.* Without any fault, \d+ of \d+ runs failed like "Error: unlucky"/,
      ),
    ]);
  });

  it('lists a tight time-out apart', async () => {
    const { cwd, port } = await counterSystem('');
    const timed = `${ASK}
      for (const path of ['/a', '/b', '/c']) {
        const start = performance.now();
        await askAt(${port}, 'GET', path);
        if (performance.now() - start > 480) fail('no answer in time');
      }`;
    writeFileSync(join(cwd, 'check.mjs'), timed);
    const { stdout, status } = await provokeIn(cwd, '--actions', 'hold', '--json');
    expect([status, JSON.parse(stdout)]).toMatchObject([
      0,
      { failures: [], intolerant: [{ action: 'hold', failure: 'Error: no answer in time' }] },
    ]);
  });

  it('finds a failure that needs a cut and then a kill', async () => {
    const [front, back] = [await freePort(), await freePort()];
    const serve = (handle) =>
      `import { createServer } from 'node:http';
       createServer(async ({ method, url }, response) => response.end(await (${handle})(method, url))).listen(process.env.PORT, '127.0.0.1');`;
    const cwd = temporaryFolder({
      'disk.mjs': `import { appendFileSync, readFileSync } from 'node:fs';
        ${serve("(method, url) => method === 'GET' ? readFileSync('saved') : appendFileSync('saved', url)")}`,
      // A write that could not be saved is only kept in memory.
      'cache.mjs': `${ASK} let unsaved = '';
        ${serve(`(method, url) => method === 'GET'
          ? askAt(${back}, 'GET', '/all').then((saved) => saved + unsaved, () => 'unknown')
          : askAt(${back}, 'POST', url).catch(() => { unsaved += url; return ''; })`)}`,
      'check.mjs': `${ASK}
        (await import('node:fs')).writeFileSync('saved', '');
        const ask = (...args) => askAt(${front}, ...args).catch(() => new Promise((go) => setTimeout(go, 50)).then(() => ask(...args)));
        for (const key of ['/first', '/second']) await ask('PUT', key);
        const all = await ask('GET', '/keys');
        if (all.includes('/second') && !all.includes('/first')) fail('a write is gone');`,
      'system.yaml': `services:
        disk: { run: '${NODE} disk.mjs', tap: ${back} }
        cache: { run: '${NODE} cache.mjs', tap: ${front} }\ncommand: '${NODE} check.mjs'\nfresh: true`,
    });
    const { stdout } = await provokeIn(cwd, '--actions', 'cut,kill', '--fails-with', 'is gone', '--json');
    expect(JSON.parse(stdout).failures).toMatchObject([
      {
        faults: [
          { action: 'cut', on: 'POST /first' },
          { action: 'kill', target: 'cache' },
        ],
        overtaken: false,
      },
    ]);
  });

  it('gives what it has after Ctrl-C, and says that a failure is not confirmed', async () => {
    const step = `if (run === 3) await ask('POST', '/add'); if (run === 4) { process.kill(process.env.SEARCH, 'SIGINT'); await sleep(60000); } ${ATOMIC}`;
    const { stdout, status } = await provoke(step);
    expect([status, stdout]).toEqual([
      130,
      expect.stringMatching(
        /^No all-clear.*A failure was seen, but nothing was confirmed in 3 runs.*interrupted.*\nNot confirmed: "Error: 2 were added.*" came in 1 of 1 runs.*\n.*--fault/,
      ),
    ]);
  });

  it('says why an action had no point', async () => {
    const { stdout, status } = await provoke(ATOMIC, '--actions', 'cut');
    expect(status).toBe(2);
    expect(stdout).toContain('No point allowed cut: only a hold touches what the command itself sends');
  });

  it('keeps to its budget, and says so', async () => {
    const { stdout, stderr } = await provoke(ATOMIC, '--max-runs', '3');
    expect(stderr).toContain('more than the budget. Run one test by its name, or raise --max-runs');
    expect(stdout).toMatch(/^Inconclusive.* in 3 runs .*The search ran out of its budget/);
  });

  it('gives a command that always fails its sequence, and the advice to use race', async () => {
    const { status, stderr } = await provoke("await ask('POST', '/add'); fail('no such table')");
    expect([status, stderr]).toEqual([
      2,
      expect.stringMatching(
        /sequence.*POST \/add.*failed in all \d+ runs without any fault: "Error: no such table".*dsdebug race/s,
      ),
    ]);
  });

  it('refuses a command that skips all its tests', async () => {
    const { status, stderr } = await provoke(
      "console.log('TAP version 13\\nok 1 - a # SKIP\\n1..1'); process.exit(0)",
    );
    expect([status, stderr]).toEqual([2, expect.stringContaining('skipped all its tests')]);
  });

  it('gives no all-clear under a given fault that never fires', async () => {
    const { status, stdout } = await provoke(
      ATOMIC,
      '--max-runs=3',
      '--fault',
      '{action: hold, ms: 5, on: nope}',
    );
    expect([status, stdout]).toEqual([
      2,
      expect.stringContaining('The given hold on "nope" fired in no run'),
    ]);
  });

  it('names an unknown action', async () => {
    const { status, stderr } = await provoke(ATOMIC, '--actions', 'hold,kil');
    expect([status, stderr]).toEqual([2, expect.stringContaining('did you mean kill?')]);
  });
});
