import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Report } from '#experiments/preloads/protocol';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { reportsOf, runProgram } from './node-preload/gate.ts';
import { startRecording } from './recording.ts';

/** One line, so that the lines of a program are those of its text. */
const HEAD = `import fs from 'node:fs'; import net from 'node:net'; import { once } from 'node:events';
  import { fork, spawn, spawnSync } from 'node:child_process'; import { text } from 'node:stream/consumers';
  import { Worker } from 'node:worker_threads'; import * as sleeps from 'node:timers/promises';
  const release = () => fs.existsSync('release'), order = [], note = (what) => () => order.push(what);
  process.on('exit', () => fs.writeFileSync('order.json', JSON.stringify(order)));
  const listening = async (server) => (await once(server, 'listening'), server.address().port);
  const turns = async () => { for (let count = 0; count < 20; count++) await sleeps.setImmediate(); };
`.replaceAll('\n', ' ');
const UNTIL_RELEASE = { until: '/^exists .*release/', ms: 3_600_000 };

async function run(holds: readonly object[], source: string, files = {}, options: string[] = []) {
  const faults = holds.flatMap((hold) => ['--fault', JSON.stringify({ action: 'hold', ...hold })]);
  const command = ['--instrument', ...faults, '--', process.execPath, ...options, 'main.mjs'];
  const { cwd, ended } = startRecording(command, { 'main.mjs': HEAD + source, ...files });
  const { status, stderr } = await ended;
  expect(status, stderr).toBe(0);
  const read = (name: string): string => readFileSync(join(cwd, name), 'utf8');
  const log = read('run/wire.log');
  const held = Array.from(log.matchAll(/: (.*) \(held \d+ ms\)$/gm), ([, words]) => words);
  return { log, held, read, order: JSON.parse(read('order.json')) };
}

/** The steps of a program's own lines, as `LINE NAME DETAIL`. */
async function stepsOf(source: string, files = {}, answer?: (report: Report) => 'g' | 'i') {
  const cwd = temporaryFolder({ 'main.mjs': HEAD + source, ...files });
  const { status, stdout, stderr, reports } = await reportsOf([process.execPath, 'main.mjs'], cwd, answer);
  expect(status, stderr).toBe(0);
  const steps = reports.flatMap((report) => {
    const line = report.type === 'step' && (report.site ?? report.libraries?.[0]);
    return line ? [[relative(cwd, line), report.name, report.detail].join(' ').trim()] : [];
  });
  return { cwd, stdout, steps, reports };
}

describe.skipIf(process.platform === 'win32')('the timers and clocks of Node.js', () => {
  it('are steps in every form, with their lines', async () => {
    const forms = [
      ['setTimeout(() => {}, 2)', 'setTimeout 2 ms'],
      ['clearInterval(setInterval(() => {}, 80))', 'setInterval 80 ms'],
      ['setImmediate(() => {})', 'setImmediate'],
      ["(await import('node:timers')).setTimeout(() => {}, 3)", 'setTimeout 3 ms'],
      ['await new Promise(setTimeout)', 'setTimeout'],
      ['await sleeps.setTimeout(4)', 'setTimeout 4 ms'],
      ['await sleeps.scheduler.wait(5)', 'setTimeout 5 ms'],
      ["await (await import('node:util')).promisify(setTimeout)(6)", 'setTimeout 6 ms'],
      ['for await (const _ of sleeps.setInterval(1)) if (order.push(0) > 2) break', 'setInterval 1 ms'],
      ['AbortSignal.timeout(7)', 'AbortSignal.timeout 7 ms'],
      ['Date.now()', 'Date.now'],
      ['new Date(0), new Date()', 'new Date'],
      ['performance.now()', 'performance.now'],
      ['process.hrtime()', 'process.hrtime'],
      ['process.hrtime.bigint()', 'process.hrtime'],
    ];
    const { steps } = await stepsOf(forms.map(([code]) => `${code};`).join('\n'));
    expect(steps).toEqual(forms.map(([, words], at) => `main.mjs:${at + 1} ${words}`));
  });

  it('are steps each time that an interval goes on', async () => {
    const { steps } = await stepsOf(
      'const timer = setInterval(function () { if (order.push(this === timer) === 3) clearInterval(timer); }, 1);',
    );
    expect(steps).toEqual(
      ['setInterval', 'interval tick', 'interval tick'].map((name) => `main.mjs:1 ${name} 1 ms`),
    );
  });

  it('are steps of a library, but not of a test runner, of the runtime or under mock timers', async () => {
    const code = 'exports.tick = () => setTimeout(() => Date.now());';
    const { steps } = await stepsOf(
      `(await import('mocha')).tick(); (await import('later')).tick();
      new net.Socket().setTimeout(5).destroy(); console.time(); performance.mark('now');
      const { mock } = await import('node:test');
      mock.timers.enable(); setTimeout(() => {}, 9); Date.now(); new Date(); mock.timers.reset();
      setTimeout(() => {}, 8);`,
      { 'node_modules/mocha/index.js': code, 'node_modules/later/index.js': code },
    );
    expect(steps.sort()).toEqual([
      'main.mjs:1 setTimeout',
      'main.mjs:5 setTimeout 8 ms',
      'node_modules/later/index.js:1 Date.now',
    ]);
  });

  it('look as they do without the preload', async () => {
    const { cwd, stdout } = await stepsOf(
      `const [{ default: timers }, util, vm] = await Promise.all(['timers', 'util', 'vm'].map((name) => import(name)));
      class Day extends Date { static of() { return new this(); } }
      const { mtime } = fs.statSync('.');
      const refusal = (call) => { try { call(); } catch ({ stack }) { return stack.split('\\n').slice(0, 3); } };
      console.log(JSON.stringify([
        [new Date(), mtime, Day.of(), structuredClone(mtime)].map((date) => [date instanceof Date, date instanceof Day, date.constructor === Date]),
        util.isDeepStrictEqual(mtime, new Date(mtime)), util.isDeepStrictEqual(mtime, new Day(mtime)), util.inspect([new Date(0), new Day(0)]),
        typeof Date(), String(Date), String(Day), Reflect.ownKeys(Date), Object.keys(globalThis), Reflect.ownKeys(vm.createContext()),
        setTimeout === timers.setTimeout, util.promisify(setTimeout) === sleeps.setTimeout, process.listenerCount('exit'),
        refusal(() => setTimeout('code')), refusal(() => process.hrtime(1)),
      ]));`,
    );
    expect(stdout).toBe((await runProgram([process.execPath, 'main.mjs'], cwd, process.env)).stdout);
  });

  it('are not reported again at once after `ignore`, which leaves other lines alone', async () => {
    const { steps } = await stepsOf(
      `for (let count = 0; count < 1e6; count++) Date.now();
      await sleeps.setTimeout(5);
      Date.now();`,
      {},
      ({ type }) => (type === 'step' ? 'i' : 'g'),
    );
    expect(steps.length).toBeLessThan(10_000);
    expect([...new Set(steps)]).toEqual([
      'main.mjs:1 Date.now',
      'main.mjs:2 setTimeout 5 ms',
      'main.mjs:3 Date.now',
    ]);
  });

  it('stall the thread after the step, and only a held one is in wire.log', async () => {
    const { order, held, log } = await run(
      [
        { on: 'setTimeout', at: 'main.mjs:1', ms: 100 },
        { on: 'Date.now', at: 'main.mjs:3', ms: 100 },
      ],
      `setTimeout(note('armed before the stall'), 50);
      await sleeps.setTimeout(1).then(note('armed after it'));
      const before = Date.now();
      order.push(Date.now() - before >= 90);`,
    );
    expect(order).toEqual(['armed before the stall', 'armed after it', true]);
    expect(held).toEqual(['setTimeout 50 ms (at main.mjs:1)', 'Date.now (at main.mjs:3)']);
    expect(log.match(/setTimeout|Date\.now|child/g)).toHaveLength(2);
  });
});

describe.skipIf(process.platform === 'win32')('a child or a worker of Node.js', () => {
  const CHILD = `import fs from 'node:fs'; import { parentPort } from 'node:worker_threads';
    fs.writeFileSync('started', '');
    parentPort ? parentPort.postMessage('ready') : process.send?.('ready', () => process.disconnect());`;

  it.each([
    ['child', 'fork'],
    ['worker', 'new Worker'],
  ])('can start, send and exit late: %s', async (what, start) => {
    const { order, held } = await run(
      [
        { on: `start ${what}`, at: 'main.mjs:1', ms: 5 },
        { on: 'after spawn', at: 'main.mjs:1', until: `start ${what}`, ms: 5 },
        { on: `${what} message`, ms: 5 },
        { on: `exit ${what}`, at: 'main.mjs:1', ms: 5 },
      ],
      `const child = ${start}('./child.mjs').on('message', note('message'));
      order.push(...(await once(child, '${what === 'child' ? 'close' : 'exit'}')).slice(0, 1));`,
      { 'child.mjs': CHILD },
    );
    expect(order).toEqual(['message', 0]);
    expect(held.sort()).toEqual(
      [
        'after spawn (at main.mjs:1)',
        `start ${what} (at main.mjs:1)`,
        `${what} message (at child.mjs:3)`,
        `exit ${what} (at main.mjs:1)`,
      ].sort(),
    );
  });

  it('waits before its script, while its parent goes on', async () => {
    const { order } = await run(
      [{ on: 'start child', ...UNTIL_RELEASE }],
      `const child = fork('child.mjs');
      await once(spawn(process.execPath, ['-e', '']), 'spawn');
      order.push(fs.existsSync('started'));
      const timer = setInterval(release, 20);
      await once(child, 'close');
      clearInterval(timer);
      order.push(fs.existsSync('started'));`,
      { 'child.mjs': CHILD },
    );
    expect(order).toEqual([false, true]);
  });

  it('has the line of a synchronous call, and is not the worker of a test runner', async () => {
    const holds = ['start child', 'exit child'].map((on) => ({ on, ms: 5 }));
    const { held } = await run(holds, `\nspawnSync(process.execPath, ['-e', 'process.exit()']);`, {}, [
      '--test',
    ]);
    expect(held).toEqual(['start child (at main.mjs:2)', 'exit child (at main.mjs:2)']);
  });
});

describe.skipIf(process.platform === 'win32')('a pipe to a child of Node.js', () => {
  it.each([
    ['read stdout', ['release', 'out', 'close']],
    ['end stdout', ['out', 'release', 'close']],
  ])('waits alone at `%s`, and `close` waits for it', async (on, expected) => {
    const { order, held, log } = await run(
      [{ on, at: 'main.mjs:1', ...UNTIL_RELEASE }],
      `const child = spawn('sh', ['-c', 'printf "con%s" tent; echo >&2']).on('close', note('close'));
      child.stdout.on('data', note('out'));
      await Promise.all([once(child, 'exit'), text(child.stderr)]);
      await turns();
      order.push('release');
      release();`,
    );
    expect([order, held]).toEqual([expected, [`${on} (at main.mjs:1)`]]);
    expect(log).not.toContain('content');
  });

  it('keeps its order, and is not read during a hold', async () => {
    const { order } = await run(
      [{ on: 'read stdout', ...UNTIL_RELEASE }],
      `const { stdout } = spawn('seq', ['500000']);
      const all = text(stdout);
      while (stdout.bytesRead === 0) await sleeps.setTimeout(1);
      const first = stdout.bytesRead;
      await turns();
      order.push(stdout.bytesRead - first);
      release();
      order.push((await all).trim().split('\\n').filter((line, at) => Number(line) === at + 1).length);`,
    );
    expect(order).toEqual([0, 500_000]);
  });

  it.runIf(process.platform === 'linux')(
    'is broken, and not reset, if it is closed while its bytes are late',
    async () => {
      const { order } = await run(
        [{ on: 'read stdout', ...UNTIL_RELEASE }],
        `const { stdout, stderr } = spawn('sh', ['-c', 'trap "" PIPE; LC_ALL=C exec yes']);
      while (stdout.bytesRead === 0) await sleeps.setTimeout(1);
      await turns();
      stdout.destroy();
      order.push(await text(stderr));
      release();`,
      );
      expect(order).toEqual([expect.stringContaining('Broken pipe')]);
    },
  );

  it.each([
    ['write stdin', 'end', ''],
    ['end stdin', 'end', 'one two'],
    ['end stdin', 'destroy', 'one two'],
  ])('waits at `%s` (%s)', async (on, end, early) => {
    const { order } = await run(
      [{ on, ...UNTIL_RELEASE }],
      `const child = spawn('cat');
      let echo = '';
      child.stdout.on('data', (bytes) => { echo += bytes; });
      child.stdin.write('one');
      child.stdin.write(' two');
      child.stdin.${end}();
      while (echo !== '${early}') await sleeps.setTimeout(1);
      await turns();
      order.push(echo, child.exitCode);
      release();
      await once(child, 'close');
      order.push(echo);`,
    );
    expect(order).toEqual([early, null, 'one two']);
  });

  it('loses nothing if the writer exits meanwhile', async () => {
    const { order } = await run(
      [{ on: 'write stdin', ...UNTIL_RELEASE }],
      `order.push(await text(spawn(process.execPath, ['writer.cjs']).stdout));`,
      {
        'writer.cjs': `const { stdin } = require('child_process').spawn('cat', { stdio: ['pipe', 1, 2] });
          stdin.write('one'); stdin.end(' two'); process.exit();`,
      },
    );
    expect(order).toEqual(['one two']);
  });
});

describe.skipIf(process.platform === 'win32')('a connection in Node.js', () => {
  it.each([
    ['http', `fetch('http://127.0.0.1:' + port + path).then((response) => response.text())`],
    ['http2', `ask2(port, path)`],
  ])('is accepted late, before later ones and apart from other servers: %s', async (module, request) => {
    const { order, held } = await run(
      [{ on: 'accept connection', at: 'main.mjs:3', ...UNTIL_RELEASE }],
      `const http = await import('node:${module}');
      const serve = () => http.createServer(({ url }, response) => response.end(String(order.push(url))));
      const slow = await listening(serve().listen(0, '127.0.0.1'));
      const quick = await listening(serve().listen(0, '127.0.0.1'));
      const ask2 = (port, path) => text(http.connect('http://127.0.0.1:' + port).request({ ':path': path }));
      const ask = (port, path) => ${request};
      const late = [ask(slow, '/slow'), ask(slow, '/slow')];
      await ask(quick, '/quick');
      await turns();
      order.push('release');
      release();
      await Promise.all(late);
      process.exit();`,
    );
    expect(order).toEqual(['/quick', 'release', '/slow', '/slow']);
    expect(held).toEqual(['accept connection (at main.mjs:3)']);
  });

  it('is reset if its server closes before it is accepted', async () => {
    const { order } = await run(
      [{ on: 'accept connection', ...UNTIL_RELEASE }],
      `const server = net.createServer(note('accepted')).listen(0, '127.0.0.1');
      const socket = net.connect(await listening(server), '127.0.0.1').resume();
      await once(socket, 'connect');
      await turns();
      await once(server.close(), 'close');
      release();
      order.push((await once(socket, 'error'))[0].code);`,
    );
    expect(order).toEqual(['ECONNRESET']);
  });

  it.each([
    ['client.end()', 'peer', 5],
    ['client.destroy()', 'peer', 5],
    ['peer.end()', 'client', 3],
    ['peer.destroy()', 'client', 3],
  ])('is seen to close late after %s', async (close, other, line) => {
    const { order, held } = await run(
      [{ on: 'close connection', ...UNTIL_RELEASE }],
      `const server = net.createServer().listen(0, '127.0.0.1').unref();
      const client = net.connect(await listening(server), '127.0.0.1').resume(), [peer] = await once(server, 'connection');
      await turns(); client.write('hello\\n');
      await once(peer, 'data'); ${other}.on('end', note('seen'));
      await once(${close}, '${close.includes('end') ? 'finish' : 'close'}');
      await turns();
      order.push('release');
      release();`,
    );
    expect([order, held]).toEqual([['release', 'seen'], [`close connection (at main.mjs:${line})`]]);
  });

  it.each(['end', 'destroy'])('loses nothing if the client exits after a held %s', async (end) => {
    const { order } = await run(
      [{ on: 'close connection', at: 'client.cjs:2', ...UNTIL_RELEASE }],
      `const server = net.createServer().listen(0, '127.0.0.1').unref();
      fork('client.cjs', [await listening(server)]);
      order.push(await text((await once(server, 'connection'))[0]));`,
      {
        'client.cjs': `const socket = require('net').connect(process.argv[2], '127.0.0.1', () => {
          socket.write('last words\\n'); socket.${end}(); process.exit(); });`,
      },
    );
    expect(order).toEqual(['last words\n']);
  });

  it('holds the second of two equal requests of one turn', async () => {
    const { order, held } = await run(
      [{ on: 'GET /vote', nth: 2, ...UNTIL_RELEASE }],
      `const server = (await import('node:http')).createServer(note('vote')).listen(0, '127.0.0.1');
      const socket = net.connect(await listening(server), '127.0.0.1');
      await once(socket, 'connect');
      for (const _ of [1, 2]) socket.write('GET /vote HTTP/1.1\\r\\nHost: poll\\r\\n\\r\\n');
      socket.end();
      await once(server, 'request');
      await turns();
      order.push('release');
      release();
      await once(server, 'request');
      process.exit();`,
    );
    expect(order).toEqual(['vote', 'release', 'vote']);
    // The end has only waited behind it.
    expect(held).toEqual(['GET /vote HTTP/1.1 (at main.mjs:4)']);
  });
});

describe.skipIf(process.platform === 'win32')('an operation of Node.js', () => {
  it('is marked while a module other than the script is imported', async () => {
    const use = (name: string): string => `fs.existsSync('${name}'); setTimeout(() => {});`;
    const { reports } = await stepsOf(
      `import { later } from './module.mjs'; import 'library';
      ${use('script')} later(); await turns(); later(); await import('./common.cjs');`,
      {
        'module.mjs': `import fs from 'node:fs'; ${use('module')} export function later() { ${use('later')} }`,
        'common.cjs': `const fs = require('fs'); ${use('common')}`,
        'node_modules/library/index.js': `const fs = require('fs'); (() => { ${use('library')} })();`,
      },
    );
    const marks = reports.flatMap((report) => {
      if (report.type === 'file' && report.operation === 'exists')
        return [[report.paths[0]?.split('/').at(-1), report.isLoading]];
      return report.type === 'step' && report.name === 'setTimeout' ? [['timer', report.isLoading]] : [];
    });
    expect(marks).toEqual(
      ['module', 'library', 'script', 'later', 'later', 'common'].flatMap((name) => {
        const mark = ['script', 'later'].includes(name) ? undefined : true;
        return [
          [name, mark],
          ['timer', mark],
        ];
      }),
    );
  });
});
