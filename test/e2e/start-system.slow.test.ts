// Faults from a test, in Vitest and under `node --test`.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { findListener } from '#experiments/taps/loopback';
import { startSystem } from '#index';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { NODE } from './counter-system.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const STORE = `import { createServer } from 'node:http';
let count = Number(process.env.FIRST ?? 0);
createServer((_, response) => response.end(String(++count))).listen(process.env.PORT, '127.0.0.1');`;

const described = (more = {}) => ({
  services: { store: { run: `${NODE} store.mjs`, tap: 0 } },
  cwd: temporaryFolder({ 'store.mjs': STORE }),
  ...more,
});
const start = (more = {}) => startSystem(described(more), { out: temporaryFolder({}) });
const ask = (system, path: string) =>
  fetch(`http://127.0.0.1:${system.address('store').port}${path}`).then(
    (response) => response.text(),
    () => 'error',
  );
const nodeTest = (file: string, env = {}) =>
  spawnSync(process.execPath, ['--test', file], { env: { ...process.env, ...env }, encoding: 'utf8' });

describe.runIf(process.platform === 'linux')('startSystem', () => {
  it('holds a message until the test releases it, and records the run', async () => {
    await using system = await start();
    const fault = system.inject({ action: 'hold', on: '/GET .first/', from: 'test' });
    const first = ask(system, '/first');
    expect(await fault.reached).toBe('test -> store #1: GET /first HTTP/1.1');
    expect(await ask(system, '/second')).toBe('1');
    await fault.release();
    expect(await first).toBe('2');
    expect(system.messages.join('\n')).toMatch(/GET \/second.*GET \/first HTTP\/1.1 \(held \d+ ms\)/s);
    await system.stop();
    const manifest = JSON.parse(readFileSync(join(system.folder, 'dsdebug-recording.json'), 'utf8'));
    expect(manifest).toMatchObject({ complete: true, faults: [{ fired: true, hit: ['test', 'store'] }] });
    expect(await findListener(system.address('store').port)).toBeUndefined();
  });

  it('ends a hold once its until has completed, and not at an earlier match', async () => {
    await using system = await start();
    await ask(system, '/b');
    const fault = system.inject({
      action: 'hold',
      on: 'GET /a',
      until: { on: 'GET /b', nth: 2 },
      ms: 600_000,
    });
    const held = ask(system, '/a');
    await fault.reached;
    expect([await ask(system, '/b'), await ask(system, '/b'), await held]).toEqual(['2', '3', '4']);
  });

  it('kills a service, which is ready again after the release', async () => {
    await using system = await start();
    const fault = system.inject({ action: 'kill', on: 'GET /last', target: 'store' });
    expect([await ask(system, '/a'), await ask(system, '/last')]).toEqual(['1', 'error']);
    await fault.release();
    expect(await ask(system, '/a')).toBe('1');
  });

  it('runs two systems at once', async () => {
    const [a, b] = await Promise.all([start(), start({ env: { FIRST: 10 } })]);
    await using _stopping = { [Symbol.asyncDispose]: () => Promise.all([a.stop(), b.stop()]) };
    a.inject({ action: 'cut', on: 'GET' });
    expect([await ask(b, '/a'), await ask(a, '/a')]).toEqual(['11', 'error']);
  });

  it('rejects if a fault never fired, and names the nearest message', async () => {
    const system = await start();
    const { reached } = system.inject({ action: 'hold', on: 'GET /order' });
    const waited = expect(reached).rejects.toThrow(/did not fire.*test -> store #1: GET \/Order/s);
    await ask(system, '/Order');
    await expect(system.stop()).rejects.toThrow('The hold on "GET /order" did not fire');
    await waited;
    expect(await findListener(system.address('store').port)).toBeUndefined();
  });

  describe('that several tests share', () => {
    let shared: Awaited<ReturnType<typeof start>>;
    afterAll(() => expect(shared.stop()).rejects.toThrow('did not fire'));

    it.fails('fails the test whose fault never fired', async () => {
      shared = await startSystem({
        ...described(),
        cwd: ROOT,
        services: { store: { run: `${NODE} --input-type=module -e "${STORE}"`, tap: 0 } },
      });
      shared.inject({ action: 'cut', on: 'PUT' });
    });
  });

  it('says why a fault did not fire although its message came', async () => {
    const system = await start();
    await system.inject({ action: 'hold', on: 'GET /a' }).release();
    for (const action of ['cut', 'hold']) system.inject({ action, on: 'GET /a' });
    await ask(system, '/a');
    await expect(system.stop()).rejects.toThrow(
      /released before its message came.*another fault had acted on its message/s,
    );
  });

  it('rejects if the check fails', async () => {
    const system = await start({ check: 'echo two owners; exit 3' });
    await expect(system.stop()).rejects.toThrow(
      '"check" exited with status 3; its last line is "two owners"',
    );
  });

  it('names what is wrong with a system, a fault or a name', async () => {
    await expect(start({ servces: {} })).rejects.toThrow(/servces.*A system has services/);
    await using system = await start();
    expect(() => system.inject({ action: 'cut', on: 'GET', until: 'PUT' })).toThrow('is not for cut');
    expect(() => system.inject({ action: 'pause', on: 'GET', target: 'db' })).toThrow('started here: store');
    expect(() => system.address('db')).toThrow('these have one: store');
  });

  it('fails the regression test of the example until its bug is fixed', () => {
    const file = join(ROOT, 'sessions/agents-race/claim.test.mjs');
    expect(nodeTest(file)).toMatchObject({ status: 1, stdout: expect.stringMatching(/\+ +'ada'/) });
    expect(nodeTest(file, { FIXED: '1' }).status).toBe(0);
  });

  it.each(['await using system', 'const system'])(
    'fails node --test if a fault never fired: %s',
    (declaration) => {
      const file = join(temporaryFolder({}), 'idle.test.mjs');
      writeFileSync(
        file,
        `import { after, test } from 'node:test';
      import { startSystem } from '${pathToFileURL(join(ROOT, 'dist/index.js'))}';
      after(() => setTimeout(process.exit, 500).unref());
      test('idle', async () => {
        ${declaration} = await startSystem(${JSON.stringify(described())}, { out: import.meta.dirname + '/out' });
        system.inject({ action: 'cut', on: 'PUT' });
      });`,
      );
      expect(nodeTest(file)).toMatchObject({ status: 1, stdout: expect.stringContaining('did not fire') });
    },
  );
});
