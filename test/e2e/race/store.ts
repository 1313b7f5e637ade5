// A small store on loopback, and what the tests of `race` share. The store speaks enough of RESP for ioredis.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { Redis } from 'ioredis';
import { onTestFinished } from 'vitest';

/** The built library, since `race` loads scripts of the build. */
const INDEX = new URL('../../../dist/index.js', import.meta.url).href;
export const { race } = (await import(INDEX)) as typeof import('../../../src/index.ts');

/** The report, whatever its verdict. */
export const reportOf = (options: Parameters<typeof race>[0]) =>
  race(options).catch((error) => error.report ?? Promise.reject(error));

const STORE = `
const data = new Map();
const bulk = (value) => (value === undefined ? '$-1\\r\\n' : '$' + value.length + '\\r\\n' + value + '\\r\\n');
const commands = {
  get: (key) => bulk(data.get(key)),
  set: (key, value, mode) => (mode === 'NX' && data.has(key) ? bulk() : data.set(key, value) && '+OK\\r\\n'),
  incr: (key) => ':' + data.set(key, String(Number(data.get(key) ?? 0) + 1)).get(key) + '\\r\\n',
  del: (key) => ':' + Number(data.delete(key)) + '\\r\\n',
  flushdb: () => (data.clear(), '+OK\\r\\n'),
};
const server = require('node:net').createServer({ noDelay: true }, (socket) => {
  const lines = [];
  require('node:readline').createInterface({ input: socket, crlfDelay: Infinity }).on('error', () => {}).on('line', (line) => {
    lines.push(line);
    if (lines.length <= 2 * Number(lines[0].slice(1))) return;
    const [name, ...args] = lines.splice(0).filter((_, i) => i > 0 && i % 2 === 0);
    socket.write(commands[name.toLowerCase()]?.(...args) ?? '+OK\\r\\n');
  });
}).listen(0, '127.0.0.1', () => require('node:worker_threads').parentPort.postMessage(server.address().port));
`;

/** Starts the store in another thread. @returns clients that are connected before any race begins */
export async function clientsOfStore(count = 2): Promise<Redis[]> {
  const worker = new Worker(STORE, { eval: true });
  const [port] = await once(worker, 'message');
  const options = { port, host: '127.0.0.1', enableReadyCheck: false, protocol: 2 as const };
  const clients = Array.from({ length: count }, () => new Redis(options));
  onTestFinished(async () => {
    for (const client of clients) client.disconnect();
    await worker.terminate();
  });
  await Promise.all(clients.map((client) => client.get('ready')));
  return clients;
}

/** Adds one to `n` in two steps. */
export async function add(client: Redis, between?: () => unknown): Promise<void> {
  const n = Number(await client.get('n'));
  await between?.();
  await client.set('n', n + 1);
}

export const counterIn = (client: Redis) => ({
  setup: () => client.flushdb(),
  observe: () => client.get('n'),
});
