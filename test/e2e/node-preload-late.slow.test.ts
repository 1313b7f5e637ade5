import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { reportsOf } from './node-preload/gate.ts';
import { startRecording } from './recording.ts';

const HEAD = `
  import fs from 'node:fs';
  import net from 'node:net';
  import { once } from 'node:events';
  import { text } from 'node:stream/consumers';
  import { setImmediate as turn } from 'node:timers/promises';
  const release = () => fs.existsSync('release');
  const tell = (value) => fs.writeFileSync(import.meta.dirname + '/told.json', JSON.stringify(value));
  async function listen(server) {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return server.address().port;
  }
`;

/** Holds each operation until the program calls `release`. */
async function run(holds: readonly (string | object)[], source: string, files: Record<string, string> = {}) {
  const options = holds.flatMap((hold) => {
    const selector = typeof hold === 'string' ? { on: hold } : hold;
    return [
      '--fault',
      JSON.stringify({ action: 'hold', until: '/^exists .*release/', ms: 3_600_000, ...selector }),
    ];
  });
  const command = ['--instrument', ...options, '--', process.execPath, 'main.mjs'];
  const { cwd, ended } = startRecording(command, { 'main.mjs': HEAD + source, ...files });
  const { status, stderr } = await ended;
  expect(status, stderr).toBe(0);
  const read = (name: string): string => readFileSync(join(cwd, name), 'utf8');
  return { read, told: () => JSON.parse(read('told.json')) };
}

describe.skipIf(process.platform === 'win32')('a held file operation of Node.js', () => {
  const FILES = { 'data/file': 'mine', 'scratch/data/file': 'scratch' };

  it('removes the folder that it meant', async () => {
    const { read, told } = await run(
      ['rm scratch/data'],
      `process.chdir('scratch');
      const removed = fs.promises.rm('data', { recursive: true });
      release();
      process.chdir('..');
      await removed;
      tell(fs.readdirSync('scratch'));`,
      FILES,
    );
    expect([read('data/file'), told()]).toEqual(['mine', []]);
  });

  it.each([false, true])('keeps the writes that follow it out of the project (reply: %s)', async (reply) => {
    const { read } = await run(
      [{ on: 'readFile scratch/data/file', reply }],
      `const save = async () => {
        const content = await fs.promises.readFile('data/file');
        await turn();
        await fs.promises.writeFile('data/new', content + ' saved');
        fs.renameSync(fs.realpathSync('data/new'), process.cwd() + '/data/file');
        setImmediate(() => fs.createWriteStream('data/file', { flags: 'a' }).end(' twice'));
      };
      process.chdir('scratch');
      const saved = save();
      // Once this read is over, so is the one before it, unless that is held.
      await fs.promises.readFile('../main.mjs');
      while (${reply} && !fs.readFileSync('../run/wire.log', 'utf8').includes('readFile main.mjs')) await turn();
      await turn();
      await turn();
      process.chdir('..');
      release();
      await saved;
      fs.writeFileSync('own', 'of the test');`,
      FILES,
    );
    expect(['data/file', 'scratch/data/file', 'own'].map(read)).toEqual([
      'mine',
      'scratch saved twice',
      'of the test',
    ]);
  });

  it('lets a program that has waited for it change its folder', async () => {
    const { read } = await run(
      [{ on: 'readFile scratch/data/file', ms: 20 }],
      `process.chdir('scratch');
      await fs.promises.readFile('data/file');
      process.chdir('..');
      await fs.promises.writeFile('data/file', 'meant');`,
      FILES,
    );
    expect(['data/file', 'scratch/data/file'].map(read)).toEqual(['meant', 'scratch']);
  });

  it('throws at once for invalid arguments', async () => {
    const { told } = await run(
      ['writeFile wrong'],
      `try {
        fs.writeFile('wrong', 7, () => tell('called back'));
      } catch (error) {
        tell(error.code);
      }
      release();`,
    );
    expect(told()).toBe('ERR_INVALID_ARG_TYPE');
  });

  it('fails if its signal is aborted meanwhile, and still writes', async () => {
    const { read, told } = await run(
      ['writeFile late'],
      `const controller = new AbortController();
      const written = fs.promises.writeFile('late', 'content', { signal: controller.signal });
      controller.abort('too slow');
      release();
      await written.catch(({ name, code, cause }) => tell([name, code, cause]));`,
    );
    expect([read('late'), told()]).toEqual(['content', ['AbortError', 'ABORT_ERR', 'too slow']]);
  });

  it('happens once at an exit, before the listeners, and empties no file', async () => {
    const { read } = await run(
      ['appendFile log', 'open data/file', { on: 'appendFile last', ms: 5 }],
      `process.on('exit', () => {
        fs.appendFileSync('log', 'second');
        fs.appendFile('last', 'third', () => {});
      });
      fs.appendFile('log', 'first ', () => {});
      fs.createWriteStream('data/file').end('new');
      await turn();
      process.exit();`,
      FILES,
    );
    expect(['log', 'last', 'data/file'].map(read)).toEqual(['first second', 'third', 'mine']);
  });
});

describe.skipIf(process.platform === 'win32')('a held write to a socket of Node.js', () => {
  it('calls back only when its bytes have left, while later writes are reported', async () => {
    const { read, told } = await run(
      ['say second'],
      `const server = net.createServer((peer) => text(peer).then((all) => tell([...order, all])));
      const socket = net.connect(await listen(server), '127.0.0.1');
      await once(socket, 'connect');
      const order = [];
      socket.write('say first\\n', () => order.push('first'));
      socket.write('say second\\n', () => order.push('second'));
      socket.end('say third\\n', () => order.push('finish'));
      await turn();
      await turn();
      order.push('release');
      release();
      await once(socket.resume(), 'close');
      server.close();
      process.on('exit', () => fs.writeFileSync('order', order.join(' ')));`,
    );
    expect(read('order')).toBe('first release second finish');
    expect(told().at(-1)).toBe('say first\nsay second\nsay third\n');
    expect(read('run/wire.log')).toMatch(/say third \(at main\.mjs:\d+\)/);
  });

  it('does the same on a stream of HTTP/2', async () => {
    const { told } = await run(
      ['POST /job'],
      `const http2 = await import('node:http2');
      const server = http2.createServer((request, response) => text(request).then((all) => response.end(all)));
      const session = http2.connect('http://127.0.0.1:' + (await listen(server)));
      await once(session, 'remoteSettings');
      const order = [];
      const request = session.request({ ':method': 'POST', ':path': '/job' }).on('finish', () => order.push('finish'));
      request.end('body', () => order.push('end'));
      for (let turns = 0; turns < 10; turns++) await turn();
      order.push('release');
      release();
      order.push(await text(request));
      session.close();
      server.close();
      tell(order);`,
    );
    expect(told()).toEqual(['release', 'end', 'finish', 'body']);
  });

  it('does not fail once the server has ended the connection', async () => {
    const { told } = await run(
      ['say two'],
      `const server = net.createServer();
      const socket = net.connect(await listen(server), '127.0.0.1').resume();
      const [[peer]] = await Promise.all([once(server, 'connection'), once(socket, 'connect')]);
      const errors = [];
      peer.destroy();
      socket.on('error', ({ code }) => errors.push(code)).on('end', release);
      socket.on('close', () => { tell(errors); server.close(); });
      socket.write('say one\\n');
      socket.write('say two\\n');`,
    );
    expect(told()).toEqual([]);
  });

  it.each(['say late', 'close connection'])(
    'reads nothing more once its socket is destroyed: %s',
    async (held) => {
      const { told } = await run(
        [held],
        `const server = net.createServer();
      const socket = net.connect(await listen(server), '127.0.0.1').resume();
      const [[peer]] = await Promise.all([once(server, 'connection'), once(socket, 'connect')]);
      socket.write('say late\\n');
      await once(socket.destroy(), 'close');
      await new Promise((done) => peer.on('error', () => {}).write('too late\\n', done));
      for (let i = 0; i < 3; i++) await turn();
      release();
      await new Promise((done) => peer.resume().on('close', done));
      tell('closed');
      server.close();`,
      );
      expect(told()).toBe('closed');
    },
  );

  it('lets the timeout of the socket run out, and arrives after the client has given up', async () => {
    const { told } = await run(
      ['say late'],
      `const server = net.createServer((peer) => text(peer).then(tell).then(() => server.close()));
      const socket = net.connect(await listen(server), '127.0.0.1');
      await once(socket, 'connect');
      socket.setTimeout(10).write('say late\\n');
      await once(socket, 'timeout');
      await once(socket.destroy(), 'close');
      release();`,
    );
    expect(told()).toBe('say late\n');
  });
});

describe.skipIf(process.platform === 'win32')('the preload for Node.js without a fault', () => {
  const reported = (source: string) =>
    reportsOf([process.execPath, 'main.mjs'], temporaryFolder({ 'main.mjs': HEAD + source }));

  it('reports a large write in small pieces, and then the end of the stream', async () => {
    const { stdout, reports } = await reported(
      `const server = net.createServer((peer) => text(peer).then((all) => console.log(all.length)).then(() => server.close()));
      net.connect(await listen(server), '127.0.0.1').end('abc'.repeat(2 ** 20));`,
    );
    const pieces = reports.flatMap((report) => (report.type === 'send' ? [atob(report.base64)] : []));
    expect(stdout).toBe(`${3 * 2 ** 20}\n`);
    expect(pieces.map(({ length }) => length)).toEqual([2 ** 20, 2 ** 20, 2 ** 20, 0]);
    expect(pieces.join('') === 'abc'.repeat(2 ** 20)).toBe(true);
  });

  it.each([
    ['timeouts of vm', `vm.runInNewContext('for (;;) look()', { look }, { timeout: 3 })`],
    ['stack overflows', '(function descend(depth) { try { descend(depth + 1); } catch { look(); } })(0)'],
  ])('is unharmed by %s', async (_name, interrupt) => {
    const { cwd, ended } = startRecording(
      ['--instrument', '--fault', '{action: cut, on: "writeFile probe"}', '--', process.execPath, 'main.mjs'],
      {
        'main.mjs': `${HEAD} import vm from 'node:vm';
        const look = () => fs.statSync('main.mjs');
        const settings = () => [Error.stackTraceLimit, Error.prepareStackTrace];
        const before = settings();
        for (let count = 0; count < 40; count++) try { ${interrupt}; } catch {}
        let code;
        try { fs.writeFileSync('probe', ''); } catch (error) { code = error.code; }
        tell([code, fs.existsSync('probe'), settings().every((each, at) => each === before[at])]);`,
      },
    );
    expect((await ended).status).toBe(0);
    expect(JSON.parse(readFileSync(join(cwd, 'told.json'), 'utf8'))).toEqual(['EIO', false, true]);
  });
});
