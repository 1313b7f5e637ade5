// What `race` sees of a running program, and what it leaves of itself.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { createServer } from 'node:http';
import * as http2 from 'node:http2';
import { createRequire } from 'node:module';
import { Server, Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { DatabaseSync, StatementSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';
import Database from 'better-sqlite3';
import { describe, expect, it, onTestFinished } from 'vitest';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { add, clientsOfStore, counterIn, race, reportOf } from './store.ts';

const both = (operation) => ({ a: operation, b: operation });
const require = createRequire(import.meta.url);

function counterFile() {
  const path = join(temporaryFolder(), 'n');
  return { path, setup: () => fs.writeFileSync(path, '0'), observe: () => fs.readFileSync(path, 'utf8') };
}

async function listening(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${server.address().port}`;
}

describe('files', () => {
  const { readFile, writeFile, open } = fs.promises;
  const [read, write] = [promisify(fs.readFile), promisify(fs.writeFile)];
  const throughHandle = (opened) => async (path) => {
    await using handle = await opened(path, 'r+');
    const { buffer } = await handle.read(Buffer.alloc(1), 0, 1, 0);
    await handle.write(String(Number(buffer) + 1), 0);
  };

  it.each([
    [
      'promises',
      async (path) => fs.promises.writeFile(path, String(Number(await fs.promises.readFile(path)) + 1)),
    ],
    ['a handle', throughHandle((...args) => fs.promises.open(...args))],
    [
      'promises that were taken from the module before',
      async (path) => writeFile(path, String(Number(await readFile(path)) + 1)),
    ],
    ['callbacks that were taken before', async (path) => write(path, String(Number(await read(path)) + 1))],
    ['a handle from a function that was taken before', throughHandle(open)],
  ])('are held through %s', async (_what, bump) => {
    const { path, ...state } = counterFile();
    const { findings } = await reportOf({ ...state, operations: both(() => bump(path)) });
    expect(findings[0]).toMatchObject({
      schedule: expect.stringMatching(/^a:[12] b a$/),
      repeated: 5,
      outcome: { observed: '1' },
    });
    expect(findings[0].sequence.at(-1)).toMatch(/^a {2}write.* \(test\/e2e\/race\/sight.slow.test.ts:\d+\)$/);
  });

  it.each([
    ['the module', (...args) => fs.promises.writeFile(...args)],
    ['a function that was taken before', writeFile],
  ])('are empty for a moment when %s writes them, but not when they are renamed', async (_what, save) => {
    const { path, ...state } = counterFile();
    const load = async () => JSON.parse(await readFile(path, 'utf8'));
    const { text } = await reportOf({
      ...state,
      operations: { a: () => save(path, '1'), b: load },
      schedule: 'a:0.25 b a',
    });
    expect(text).toMatch(
      /b fails with "SyntaxError.*\n {2}a {2}begins writeFile .*, which leaves the file empty/,
    );
    expect((await reportOf({ ...state, operations: { a: () => save(path, '1'), b: load } })).verdict).toBe(
      'found',
    );
    const replace = () => save(`${path}.new`, '1').then(() => fs.promises.rename(`${path}.new`, path));
    expect((await race({ ...state, operations: { a: replace, b: load } })).verdict).toBe('passed');
  });

  it('are removed under that name by an rm that was taken before', async () => {
    const [{ path, setup }, { rm }] = [counterFile(), fs.promises];
    const readIfThere = () =>
      fs.promises.access(path).then(
        () => readFile(path, 'utf8'),
        () => 'none',
      );
    const { findings } = await reportOf({ setup, operations: { a: readIfThere, b: () => rm(path) } });
    expect(findings[0].sequence.map((line) => line.split(' ', 3).join(' '))).toEqual([
      'a  access',
      'b  rm',
      'a  readFile',
      'a  fails:',
    ]);
  });

  it('keep the result of a stat whose reply is held', async () => {
    const [folder, stat] = [temporaryFolder(), promisify(fs.stat)];
    fs.writeFileSync(join(folder, 'a'), 'x');
    fs.writeFileSync(join(folder, 'b'), 'xyz');
    const size = (name) => async () => (await stat(join(folder, name))).size;
    expect(await race({ operations: { a: size('a'), b: size('b') } })).toMatchObject({
      verdict: 'passed',
      total: 6,
    });
  });

  it('cannot be held in synchronous calls', async () => {
    const { path, ...state } = counterFile();
    const { verdict, text } = await reportOf({
      ...state,
      operations: both(() => fs.writeFileSync(path, `${Number(fs.readFileSync(path)) + 1}`)),
    });
    expect(verdict).toBe('incomplete');
    expect(text).toContain('a has no step that could be held: all its calls are synchronous.');
  });
});

describe.each([
  ['node:sqlite', () => new DatabaseSync(':memory:')],
  ['better-sqlite3', () => new Database(':memory:')],
])('statements of %s that were prepared before', (_name, openDatabase) => {
  it('race where an operation awaits between two', async () => {
    const database = openDatabase();
    database.exec('CREATE TABLE stock AS SELECT 0 AS n');
    const [get, set] = [database.prepare('SELECT n FROM stock'), database.prepare('UPDATE stock SET n = ?')];
    const bump = (before) => async () => {
      await sleep(before);
      const { n } = get.get();
      await sleep(before === 0 ? 0 : 250);
      set.run(n + 1);
    };
    const { findings } = await reportOf({
      setup: () => set.run(0),
      operations: { a: bump(30), b: bump(0) },
      observe: () => get.get().n,
    });
    expect(findings[0].schedule).toBe('a:1 b a');
    expect(findings[0].sequence.map((line) => line.split(' ', 3).join(' '))).toEqual([
      'a  SELECT',
      'b  SELECT',
      'b  UPDATE',
      'a  UPDATE',
    ]);
  });
});

describe('a server in the same process', () => {
  it('works for the operation that has asked it', async () => {
    const clients = await clientsOfStore();
    const url = await listening(
      createServer((request, response) =>
        request
          .resume()
          .on('end', () => add(clients[Number(request.url.slice(1))]).then(() => response.end())),
      ),
    );
    const post = (path) => () =>
      fetch(url + path, { method: 'POST', body: 'x' }).then((reply) => reply.text());
    const { findings } = await reportOf({
      ...counterIn(clients[0]),
      operations: { a: post('/0'), b: post('/1') },
    });
    expect(findings[0].sequence.map((line) => line.split(' ', 3).join(' '))).toEqual([
      'a  POST',
      'a  get',
      'b  POST',
      'b  get',
      'b  set',
      'a  set',
    ]);
  });
});

describe('children', () => {
  const BUMP = `const fs = require('fs'); fs.writeFileSync(process.argv[1], String(Number(fs.readFileSync(process.argv[1])) + 1));`;

  it('that an operation starts have their steps held, also synchronous ones', async () => {
    const { path, ...state } = counterFile();
    const { findings } = await reportOf({
      ...state,
      operations: both(() => once(spawn(process.execPath, ['-e', BUMP, path]), 'exit')),
      schedule: 'a:2 b a',
    });
    expect(findings[0].sequence.map((line) => line.split(' ', 3).join(' '))).toEqual([
      'a  run',
      'a  readFile',
      'b  run',
      'b  readFile',
      'b  writeFile',
      'a  writeFile',
    ]);
  });

  it('that ran before have their pipes held', async () => {
    const STORE = `let n = 0; require('readline').createInterface({ input: process.stdin }).on('line', (line) => console.log(line === 'fetch n' ? n : (n = Number(line.slice(8)))));`;
    const child = spawn(process.execPath, ['-e', STORE]);
    onTestFinished(() => void child.kill());
    const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    const ask = async (line) => child.stdin.write(`${line}\n`) && Number((await lines.next()).value);
    const { findings } = await reportOf({
      setup: () => ask('store n 0'),
      operations: both(async () => void (await ask(`store n ${(await ask('fetch n')) + 1}`))),
      observe: () => ask('fetch n'),
    });
    expect(findings[0]).toMatchObject({ schedule: 'a:0 b a', repeated: 5, outcome: { observed: 1 } });
  });

  it('in another language give no all-clear, also between steps that are seen', async () => {
    const { path, ...state } = counterFile();
    const bump = () => fs.promises.stat(path).then(() => once(spawn('sh', ['-c', 'cat "$0"', path]), 'exit'));
    const { verdict, text } = await reportOf({ ...state, operations: both(bump) });
    expect([verdict, text]).toEqual([
      'incomplete',
      expect.stringContaining('No step was seen inside these programs: sh.'),
    ]);
  });

  it('without a preload give no all-clear', async () => {
    const { verdict, text } = await reportOf({ operations: both(() => once(spawn('true'), 'exit')) });
    expect([verdict, text]).toEqual(['incomplete', expect.stringContaining('its programs report none')]);
  });
});

describe('work that cannot be held', () => {
  it('in a worker thread gives no all-clear', async () => {
    const [one, two] = await clientsOfStore();
    const operations = {
      a: () => one.incr('n').then(() => once(new Worker('', { eval: true }), 'exit')),
      b: () => two.incr('n').then(() => {}),
    };
    const { verdict, text } = await reportOf({ ...counterIn(one), operations });
    expect([verdict, text]).toEqual(['incomplete', expect.stringContaining('a starts a worker thread')]);
  });

  it('in an earlier HTTP/2 session gives none, and a new session is held', async () => {
    let n = 0;
    const url = await listening(
      http2.createServer(({ url: path }, response) => {
        if (path !== '/n') n = Number(path.slice(3));
        response.end(String(n));
      }),
    );
    const ask = async (session, path) =>
      Number(
        (
          await session
            .request({ ':path': path, ':method': path === '/n' ? 'GET' : 'PUT' })
            .end()
            .toArray()
        ).join(''),
      );
    const bump = async (session) => void (await ask(session, `/n/${(await ask(session, '/n')) + 1}`));
    const earlier = http2.connect(url);
    await ask(earlier, '/n');
    const { text } = await reportOf({ operations: both(() => ask(earlier, '/n')) });
    earlier.close();
    expect(text).toContain('a uses an HTTP/2 session from before the race');
    const { findings } = await reportOf({
      setup() {
        n = 0;
        return [http2.connect(url), http2.connect(url)];
      },
      operations: { a: ([one]) => bump(one), b: ([, two]) => bump(two) },
      observe: () => n,
      teardown: ([one, two]) => [one.close(), two.close()],
    });
    expect(findings[0].schedule).toBe('a:1 b a');
  });
});

describe('afterward', () => {
  const owners = () => [
    fs,
    fs.promises,
    fs.realpath,
    process,
    process.binding('fs'),
    process.binding('fs').ReadFileJob.prototype,
    Socket.prototype,
    Server.prototype,
    DatabaseSync.prototype,
    StatementSync.prototype,
    ...['child_process', 'http2', 'sqlite'].map((name) => require(`node:${name}`)),
    require('node:child_process').ChildProcess.prototype,
    require('node:tls').TLSSocket.prototype,
  ];
  const functionsOf = (objects) =>
    objects.flatMap((owner) =>
      Reflect.ownKeys(owner)
        .map((key) => Object.getOwnPropertyDescriptor(owner, key).value)
        .filter((value) => typeof value === 'function'),
    );

  it.each([
    ['a finding', () => ({})],
    ['an error', () => ({ teardown: () => Promise.reject(new Error('no')) })],
    ['a time-out', (_stop, hang) => ({ budgetMs: 2_000, hook: hang })],
    ['an abort', (stop, hang) => ({ signal: stop.signal, hook: () => hang(() => stop.abort()) })],
  ])('nothing is patched or held, after %s', async (_what, optionsOf) => {
    const [one, two] = await clientsOfStore();
    const before = functionsOf([...owners(), one.stream]);
    let starts = 0;
    // The seventh run is the first with a hold.
    const hang = (then) => (++starts < 7 ? undefined : new Promise(() => then?.()));
    const { hook, ...options } = optionsOf(new AbortController(), hang);
    const operations = { a: () => add(one), b: async () => (await hook?.()) ?? add(two) };
    await expect(race({ ...counterIn(one), operations, ...options })).rejects.toThrow();
    const after = functionsOf([...owners(), one.stream]);
    expect(after.filter((value, i) => value !== before[i]).map(({ name }) => name)).toEqual([]);
    expect(after).toHaveLength(before.length);
    // What was held has arrived. On a busy machine, the budget may end before any hold.
    if (starts >= 7) expect(await one.get('n')).toBe('1');
  });

  it('two calls at once have each had their own verdict', async () => {
    const [[one, two], [three, four]] = [await clientsOfStore(), await clientsOfStore()];
    const reports = await Promise.all([
      reportOf({ ...counterIn(one), operations: { a: () => add(one), b: () => add(two) } }),
      reportOf({ ...counterIn(three), operations: { a: () => three.incr('n'), b: () => four.incr('n') } }),
      reportOf({ ...counterIn(one), operations: { a: () => add(one), b: () => add(two) } }),
    ]);
    expect(reports.map(({ verdict }) => verdict)).toEqual(['found', 'passed', 'found']);
  });
});

it('a report has no secret of a step, a result or the environment', async () => {
  const [one, two] = await clientsOfStore();
  const secret = `zq${crypto.randomUUID().replaceAll('-', '')}`;
  process.env.RACE_TEST_PASSWORD = secret;
  onTestFinished(() => void delete process.env.RACE_TEST_PASSWORD);
  const bump = (client) => async () => {
    await add(client, () => client.set('note', secret));
    return {
      [secret]: await client.get('n'),
      note: secret,
      password: 'hunter2hunter2',
      n: await client.get('n'),
    };
  };
  const report = await reportOf({ ...counterIn(one), operations: { a: bump(one), b: bump(two) } });
  expect(report.verdict).toBe('found');
  expect(JSON.stringify(report)).not.toMatch(new RegExp(`${secret}|hunter2`));
});
