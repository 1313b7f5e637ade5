// `dsdebug record` with taps and faults, on a small system of real processes.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { findListener, freePort } from '#experiments/taps/loopback';
import { runCommand } from '../app/run-command.ts';
import { isRunning, manifestIn, startRecording } from './recording.ts';

/** Counts its requests. `/relay` asks the port in its query. */
const SERVER = `import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
let count = 0;
writeFileSync('pid', String(process.pid));
createServer(async (request, response) => {
  console.log('got', request.url);
  if (request.url === '/reset') return request.socket.destroy();
  if (request.url === '/hang') return;
  const [, port] = request.url.split('/relay?');
  response.end(port ? await (await fetch('http://127.0.0.1:' + port + '/count')).text() : String(++count));
}).listen(process.env.PORT, '127.0.0.1');`;

/** `ask(path)` gives the answer or `error`, and `slow(path)` whether that took 400 ms. */
const client = (port: number, body: string) => `import { get } from 'node:http';
import { text } from 'node:stream/consumers';
const ask = (path) => new Promise((done) =>
  get({ port: ${port}, host: '127.0.0.1', path, agent: false }, (response) => done(text(response))).on('error', () => done('error')));
const slow = async (path) => { const start = Date.now(); await ask(path); return Date.now() - start >= 400; };
${body}`;

async function start(body: string, faults: string[] = [], args: string[] = [], more = '') {
  const port = await freePort();
  const node = `"${process.execPath}"`;
  const system = `services:\n${more}  api: { run: '${node} server.mjs', tap: ${port} }\ncommand: '${node} check.mjs'\n`;
  const files = { 'app/server.mjs': SERVER, 'app/check.mjs': client(port, body), 'app/system.yaml': system };
  const options = ['--system', 'app/system.yaml', ...faults.flatMap((fault) => ['--fault', fault]), ...args];
  return { ...startRecording(options, files), port };
}

async function record(...args: Parameters<typeof start>) {
  const { cwd, child, ended, port } = await start(...args);
  const [stdout, end] = await Promise.all([text(child.stdout), ended]);
  const read = (name: string) => readFileSync(join(cwd, 'run', name), 'utf8');
  return { cwd, port, stdout, ...end, read };
}

describe.runIf(process.platform === 'linux')('a tapped system', () => {
  it('has its messages in wire.log, with the names of both ends and without credentials', async () => {
    const helper = `import { execFileSync } from 'node:child_process';
      import { copyFileSync } from 'node:fs';
      if (process.argv[2]) await ask('/helped?access_token=Zq7sample9Value3');
      else { await ask('/count'); copyFileSync('check.mjs', 'helper.mjs'); execFileSync(process.execPath, ['helper.mjs', 'child']); }`;
    const { status, read, port } = await record(helper);
    expect(status).toBe(0);
    expect(read('wire.log')).toMatch(
      /^\S+Z check -> api #1: GET \/count HTTP\/1.1\n\S+Z api -> check #1: HTTP\/1.1 200 OK 1 \(answered in [\d.]+ ms: GET \/count\)\n\S+Z helper -> api #2: GET \/helped/,
    );
    expect(read('wire.log')).not.toContain('Zq7sample');
    expect(await findListener(port)).toBeUndefined();
  });

  it('has a line for a request that is never answered', async () => {
    const { read } = await record("await ask('/reset'); ask('/hang'); setTimeout(process.exit, 1000)");
    expect(read('wire.log')).toMatch(
      /#1: no answer: api closed the connection \(failed in [\d.]+ ms: GET \/reset\)/,
    );
    expect(read('wire.log')).toMatch(
      /#2: no answer: check closed the connection \(failed in [\d.]+ ms: GET \/hang\)/,
    );
  });

  it('gets every connection of a client that exits at once', async () => {
    const port = await freePort();
    const files = {
      'sink.mjs':
        "import net from 'node:net'; net.createServer((socket) => socket.pipe(process.stdout, { end: false }).setMaxListeners(0)).listen(process.env.PORT)",
      'burst.mjs': `import net from 'node:net';
        await Promise.all(Array.from({ length: 300 }, (_, i) => new Promise((done) => net.connect(${port}, '127.0.0.1').end('job ' + i + '\\n', done))));
        process.exit(0);`,
    };
    const args = [
      '--service',
      `sink="${process.execPath}" sink.mjs`,
      '--tap',
      `sink=${port}`,
      '--',
      process.execPath,
      'burst.mjs',
    ];
    const { cwd, ended } = startRecording(args, files);
    await ended;
    const lines = readFileSync(join(cwd, 'run/wire.log'), 'utf8').trim().split('\n');
    expect([lines.length, lines.filter((line) => !/: job \d+$/.test(line))]).toEqual([300, []]);
  });

  it('can be a server that runs already', async () => {
    const server = createServer((_, response) => response.end('outside')).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    const port = await freePort();
    const args = ['--tap', `web=${port}:${server.address().port}`, '--', process.execPath, 'check.mjs'];
    const { cwd, child } = startRecording(args, { 'check.mjs': client(port, "console.log(await ask('/'))") });
    expect(await text(child.stdout)).toBe('outside\n');
    expect(readFileSync(join(cwd, 'run/wire.log'), 'utf8')).toContain(
      'web -> check #1: HTTP/1.1 200 OK outside',
    );
  });

  it('is restarted for each run with --fresh, and only then', async () => {
    const body = "process.exit(await ask('/count') === '1' ? 0 : 1)";
    const [kept, fresh] = [
      await record(body, [], ['--repeat=2']),
      await record(body, [], ['--repeat=2', '--fresh']),
    ];
    expect([kept.status, fresh.status]).toEqual([1, 0]);
    expect(fresh.stderr).not.toContain('run-01');
  });
});

describe.runIf(process.platform === 'linux')('a fault', () => {
  it('holds the nth match, so that a later request overtakes it', async () => {
    const body =
      "await ask('/a'); const held = ask('/a'); await new Promise((done) => setTimeout(done, 300)); console.log(await ask('/b'), await held)";
    const { stdout, read, cwd } = await record(body, ['{action: hold, ms: 3000, on: "GET /a", nth: 2}']);
    expect(stdout).toBe('2 3\n');
    expect(read('wire.log')).toMatch(/GET \/b .*GET \/a HTTP\/1.1 \(held \d+ ms\)/s);
    expect(manifestIn(cwd).faults).toMatchObject([
      { fired: true, hit: ['check', 'api'], fired_at: expect.any(String) },
    ]);
  });

  it.each([
    ['a request, which is then not served', '', 'error 1\n'],
    ['a reply, whose request was served', ', reply: true', 'error 2\n'],
  ])('cuts %s', async (_, key, expected) => {
    const body = "console.log(await ask('/a'), await ask('/a'))";
    const { stdout, read } = await record(body, [`{action: cut, on: "/GET .a/"${key}}`]);
    expect([stdout, read('wire.log')]).toEqual([expected, expect.stringContaining('(cut)')]);
  });

  it.each([
    ['pause', 'on: "GET /a", target: api'],
    ['isolate', 'on: "GET /a", target: api'],
    ['isolate', 'on: "got /a"'],
  ])('delays a service by %s %s', async (action, keys) => {
    const body =
      "const first = slow('/a'); await new Promise((done) => setTimeout(done, 500)); console.log(await slow('/b')); await first";
    expect((await record(body, [`{action: ${action}, ms: 3000, ${keys}}`])).stdout).toBe('true\n');
  });

  it('kills a service, which refuses connections until it is back without its state', async () => {
    const body = `await ask('/a'); await ask('/a'); await ask('/last'); let answer;
      do answer = await ask('/a'); while (answer === 'error'); console.log(answer)`;
    const { stdout, status, read, cwd } = await record(body, [
      '{action: kill, on: "GET /last", target: api}',
    ]);
    expect([stdout, status]).toEqual(['1\n', 0]);
    expect(read('api.log')).toContain('INFO dsdebug: service api was killed by an injected fault');
    expect(manifestIn(cwd).services).toMatchObject([{ stopped: true }]);
  });

  it('hits the service that sent the message, and never the command', async () => {
    const port = await freePort();
    const store = `  store: { run: '"${process.execPath}" server.mjs', tap: ${port} }\n`;
    const body = `await ask('/count'); await ask('/relay?${port}')`;
    const { cwd, status } = await record(body, ['{action: pause, ms: 50, on: "GET /count"}'], [], store);
    expect([status, manifestIn(cwd).faults]).toMatchObject([
      0,
      [{ hit: ['api'], at: expect.stringMatching(/^api -> store/) }],
    ]);
  });

  it('that did not fire is said first, with the nearest messages', async () => {
    const faults = [
      '{action: hold, ms: 5, on: "GET /tasks"}',
      '{action: hold, ms: 5, on: "get /Orders"}',
      '{action: cut, on: "GET /tasks", nth: 2}',
    ];
    const { stdout } = await record("await ask('/tasks'); await ask('/orders/7')", faults, ['--repeat=2']);
    expect(stdout).toMatch(
      /^The hold on "get \/Orders" did not fire in 2 of 2 runs: nothing matched. The nearest:\n {2}check -> api #2: GET \/orders\/7/,
    );
    expect(stdout).toContain('"nth" is 2, and it had 1 match');
    expect(stdout).toContain('The hold on "GET /tasks" fired in 2 of 2 runs');
  });

  it.each(['SIGINT', 'SIGKILL'] as const)(
    'leaves no process stopped and no port open after %s',
    async (signal) => {
      const { cwd, child, ended, port } = await start("await ask('/a')", [
        '{action: pause, ms: 600000, on: GET, target: api}',
      ]);
      const pidFile = join(cwd, 'app/pid');
      const isStopped = () =>
        readFileSync(`/proc/${readFileSync(pidFile, 'utf8')}/stat`, 'utf8').includes(') T ');
      await vi.waitUntil(
        () => existsSync(pidFile) && readFileSync(pidFile).length > 0 && isStopped(),
        60_000,
      );
      await vi.waitUntil(
        () => readFileSync(join(cwd, 'run/dsdebug-recording.json'), 'utf8').includes('fired_at'),
        60_000,
      );
      child.kill(signal);
      await ended;
      expect(manifestIn(cwd).faults).toMatchObject([{ fired: true }]);
      await vi.waitUntil(() => !isRunning(readFileSync(pidFile, 'utf8')), 60_000);
      expect(await findListener(port)).toBeUndefined();
    },
  );
});

describe('a system that cannot be used', () => {
  const TAPPED = 'services: { db: { run: touch started, tap: 6379 } }\ncommand: touch started\n';

  it.each([
    ['servces: {}', [], /system.yaml:1: unknown key "servces".*A system has services, command/],
    ['services:\n  db:\n    run: x\n    tap: many', [], /system.yaml:4: services.db.tap: expected a port/],
    ['services: { db: { tap: 6379 } }', [], /service db: "run" is missing/],
    ['services: { a: { run: x, tap: 7 }, b: { run: x, tap: 7 } }', [], /another "tap" has the port 7/],
    ['services: { wire: { run: x, tap: 7 } }', [], /service wire: another log has that name/],
    ['timeout: soon', [], /timeout: expected number/],
    ['command: [', [], /system.yaml:\d:\d+: /],
    [`${TAPPED}faults:\n  - { action: hold, on: GET }`, [], /system.yaml:4: faults\[0\].ms: is missing/],
    [TAPPED, ['--fault', '{action: delay, on: GET}'], /action: must be one of hold, cut/],
    [TAPPED, ['--fault', '{action: cut, on: GET, later: 3}'], /unknown key "later"/],
    [TAPPED, ['--fault', '{action: hold, on: GET, ms: 3, after: true}'], /after: is not for hold/],
    [TAPPED, ['--fault', '{action: kill, on: GET, ms: 3}'], /ms: is not for kill/],
    [TAPPED, ['--fault', '{action: cut, on: "/(/"}'], /"on" is not a valid RE2/],
    [
      TAPPED,
      ['--fault', '{action: kill, on: GET, target: dbb}'],
      /"target" must be a service that is started here: db/,
    ],
    [TAPPED, ['--fault', 'hold 250 ms'], /--fault.*expected object/],
    ['command: touch started', ['--fault', '{action: cut, on: GET}'], /no service has a "tap"/],
    [TAPPED, ['--tap', 'db=0'], /--tap db must be PORT or PORT:TO_PORT/],
  ])('names the key before anything starts: %j %j', async (system, args, expected) => {
    const { cwd, ended } = startRecording(['--system', 'system.yaml', ...args], { 'system.yaml': system });
    const { status, stderr } = await ended;
    expect([status, stderr]).toEqual([2, expect.stringMatching(expected)]);
    expect(readdirSync(cwd)).toEqual(['system.yaml']);
  });
});

describe.runIf(process.platform === 'linux')('a recording loses nothing silently', () => {
  const run = async (args: string[], files = {}) => {
    const { cwd, child, ended } = startRecording(args, files);
    const [stdout, end] = await Promise.all([text(child.stdout), ended]);
    return { cwd, stdout, ...end };
  };

  it('saves what a service would hold back in a pipe', async () => {
    const service = `db=awk 'BEGIN { print "ledger opened"; getline }'`;
    const { cwd } = await run(['--service', service, '--ready', 'db=ledger opened', '--', 'true']);
    expect(readFileSync(join(cwd, 'run/db.log'), 'utf8')).toMatch(/^\S+Z ledger opened\n/);
  });

  it('fails a run that outlasts --timeout, even if it then exits with 0', async () => {
    const script = 'trap "exit 0" TERM; sleep 600 & wait';
    const { cwd, status } = await run(['--timeout', '0.3', '--', 'sh', '-c', script]);
    expect([status, manifestIn(cwd).timed_out]).toEqual([124, 0.3]);
    expect((await runCommand(['analyze', 'run'], { cwd })).stdout).toContain('did not end within 0.3 s');
  });

  it.each([
    'ok  \\texample.com/shop\\t(cached)',
    '//shop:test    (cached) PASSED in 0.1s',
    '> Task :shop:test UP-TO-DATE',
    'shop:test: cache hit, replaying logs 1a2b',
  ])('rules out no failure rate from a replayed result: %s', async (line) => {
    const { stdout } = await run(['--repeat', '2', '--', 'printf', `${line}\\n`]);
    expect(stdout).toContain('2 of those only replayed a cached result');
  });

  it('takes a cached build step for no replayed test, and keeps go from caching', async () => {
    const script =
      'echo "> Task :shop:compileJava UP-TO-DATE"; case $GOFLAGS in *-count=1) ;; *) exit 1 ;; esac';
    expect((await run(['--repeat', '2', '--', 'sh', '-c', script])).stdout).toContain('That rules out');
  });

  it('is incomplete if a followed file never appears', async () => {
    const { cwd } = await run(['--follow', 'log/aplication.log', '--', 'echo', 'done']);
    const { stdout } = await runCommand(['analyze', 'run'], { cwd });
    expect(stdout).toMatch(/^Partial result: .*aplication.log never existed/);
  });
});
