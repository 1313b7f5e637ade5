// One scenario gives the same events, whichever source sees it.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { freePort } from '#experiments/taps/loopback';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { spawnCommand } from './built-program.ts';
import { NODE } from './counter-system.ts';
import { RECORD } from './recording.ts';

const SERVER = `import { createServer } from 'node:net';
createServer((socket) => socket.on('error', () => {}).on('data', (bytes) => {
  for (const [, path] of String(bytes).matchAll(/GET (\\S+)/g)) {
    if (path === '/ends') socket.end('HTTP/1.1 200 OK\\r\\n\\r\\nuntil the end');
    else if (path === '/closes') socket.end();
    else if (path === '/resets') socket.resetAndDestroy();
    else if (path !== '/silent') socket.write('HTTP/1.1 200 OK\\r\\nContent-Length: 1\\r\\n\\r\\n' + (path === '/first' ? '1' : '.'));
  }
})).listen(process.env.PORT, '127.0.0.1', () => console.log('ready'));`;

/** Each has a connection. The client leaves a silent server after 300 ms, the last time by ending. */
const REQUESTS = JSON.stringify([
  ['/first', '/second'],
  ['/ends'],
  ['/closes'],
  ['/resets'],
  ['/silent'],
  ['/silent'],
]);
const CLIENTS = {
  'client.mjs': `import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
for (const [i, paths] of ${REQUESTS}.entries()) {
  const socket = connect(process.argv[2], '127.0.0.1').on('error', () => {});
  socket.write(paths.map((path) => 'GET ' + path + ' HTTP/1.1\\r\\n\\r\\n').join(''));
  if (paths[0] === '/silent') await sleep(600);
  else await new Promise((done) => socket.on('close', done).on('data', (bytes) => String(bytes).endsWith('.') && done()));
  if (i === 5) process.exit();
  socket.destroy();
}`,
  'client.py': `import os, socket, sys, time
for i, paths in enumerate(${REQUESTS}):
    with socket.create_connection(("127.0.0.1", int(sys.argv[1]))) as sock:
        sock.sendall("".join(f"GET {path} HTTP/1.1\\r\\n\\r\\n" for path in paths).encode())
        try:
            while paths != ["/silent"] and sock.recv(999)[-1:] not in (b"", b"."):
                pass
        except ConnectionError:
            pass
        time.sleep(0.6 * (paths == ["/silent"]))
        if i == 5:
            os._exit(0)`,
};

/** The lines of wire.log by their connections, without times and source lines. */
function eventsOf(files: Record<string, string>, words: readonly string[]): string[][] {
  const cwd = temporaryFolder(files);
  const { status, stderr } = spawnCommand([...RECORD, ...words], { cwd });
  expect(status, stderr).toBe(0);
  const lines = readFileSync(join(cwd, 'run/wire.log'), 'utf8').trim().split('\n');
  const plain = (line: string) =>
    line.slice(line.indexOf(' ') + 1).replace(/ #\d+| \(at [^)]*\)| [\d.]+ ms/g, '');
  return [...Map.groupBy(lines, (line) => /#\d+/.exec(line)?.[0]).values()].map((some) => some.map(plain));
}

describe.skipIf(process.platform === 'win32')('the same scenario', () => {
  const FAULT = ['--fault', '{action: hold, ms: 50, on: GET /first}'];
  const unanswered = (path: string, closer: string) => [
    `client -> api: GET ${path} HTTP/1.1`,
    `api -> client: no answer: ${closer} closed the connection (failed in: GET ${path})`,
  ];

  it.each([
    ['a tap', process.execPath, 'client.mjs'],
    ['the preload for Node.js', process.execPath, 'client.mjs'],
    ['the preload for Python', 'python3', 'client.py'],
  ])('has the same messages through %s', async (source, runtime, client) => {
    const port = String(await freePort());
    const seen =
      source === 'a tap'
        ? ['--service', `api=${NODE} api.mjs`, '--tap', `api=${port}`]
        : ['--service', `api=PORT=${port} ${NODE} api.mjs`, '--instrument'];
    const words = [...seen, '--ready', 'api=ready', ...FAULT, '--', runtime, client, port];
    expect(eventsOf({ ...CLIENTS, 'api.mjs': SERVER }, words)).toEqual([
      [
        'client -> api: GET /first HTTP/1.1 (held)',
        'client -> api: GET /second HTTP/1.1 (held)',
        'api -> client: HTTP/1.1 200 OK 1 (answered in: GET /first)',
        'api -> client: HTTP/1.1 200 OK . (answered in: GET /second)',
      ],
      [
        'client -> api: GET /ends HTTP/1.1',
        'api -> client: HTTP/1.1 200 OK until the end (answered in: GET /ends)',
      ],
      unanswered('/closes', 'api'),
      unanswered('/resets', 'api'),
      unanswered('/silent', 'client'),
      unanswered('/silent', 'client'),
    ]);
  });

  it.runIf(existsSync('/dev/shm')).each([
    [
      process.execPath,
      '-e',
      "for (const path of ['/etc/passwd', '/dev/null', '/dev/shm', 'node_modules/a', 'lib/site-packages/a']) fs.existsSync(path); for (const flags of ['r', 'r+', 1]) fs.openSync('data', flags)",
    ],
    [
      'python3',
      '-c',
      "import os; [os.path.exists(path) for path in ['/etc/passwd', '/dev/null', '/dev/shm', 'node_modules/a', 'lib/site-packages/a']]; open('data'); open('data', 'r+'); os.open('data', 1)",
    ],
  ])('has the same files, reads and writes in %s', (...command) => {
    const cwd = temporaryFolder({ data: '' });
    const faults = [1, 2, 3].flatMap((nth) => [
      '--fault',
      `{action: hold, ms: 1, on: open data, nth: ${nth}}`,
    ]);
    expect(spawnCommand([...RECORD, '--instrument', ...faults, '--', ...command], { cwd }).status).toBe(0);
    const manifest = JSON.parse(readFileSync(join(cwd, 'run/dsdebug-recording.json'), 'utf8'));
    expect(new Set(manifest.messages.map(({ text }) => text))).toEqual(
      new Set(['exists /dev/shm', 'open data']),
    );
    expect(manifest.faults.map(({ message }) => message.access)).toEqual(['read', 'write', 'write']);
  });
});
