// What the Node.js programs share: settings that change while they run, the log, JSON over HTTP.
import { readFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { connect } from 'node:net';
import { hostname } from 'node:os';
import { basename } from 'node:path';
import { json } from 'node:stream/consumers';

export { setTimeout as sleep } from 'node:timers/promises';
export const HS_CODES = ['090111', '220421', '401110', '610910', '847130', '870899'];
export const settings = () => JSON.parse(readFileSync('/srv/settings.json', 'utf8'));
export const between = (low, high) => Math.floor(low + Math.random() * (high - low));
export const refusal = (statusCode, message) => Object.assign(new Error(message), { statusCode });

const base = { pid: process.pid, hostname: hostname(), name: basename(process.argv[1], '.mjs') };
const writer =
  (level) =>
  ({ err, ...fields }, msg) => {
    const stack = err instanceof TypeError || level === 60 ? err?.stack : undefined;
    const error = err && { type: err.name, message: err.message, code: err.code, stack };
    process.stdout.write(
      `${JSON.stringify({ level, time: Date.now(), ...base, ...fields, err: error, msg })}\n`,
    );
  };
export const log = { info: writer(30), warn: writer(40), error: writer(50), fatal: writer(60) };

process.on('uncaughtException', (err) => {
  log.fatal({ err }, 'uncaught exception, exiting');
  process.exit(1);
});

/** Posts `body` to a service; throws unless it answers with 200 in time. */
export function call(host, path, body, timeoutMs = 2500) {
  return new Promise((resolve, reject) => {
    const req = request({ host, port: 8080, path, method: 'POST', agent: false }, (res) => {
      json(res).then((answer) => {
        if (res.statusCode === 200) return resolve(answer);
        reject(refusal(res.statusCode, `${host} responded ${res.statusCode}: ${answer.error}`));
      }, reject);
    });
    const late = () =>
      req.destroy(refusal(504, `POST http://${host}:8080${path} timed out after ${timeoutMs}ms`));
    const timer = setTimeout(late, timeoutMs);
    req.on('error', reject).on('close', () => clearTimeout(timer));
    req.end(JSON.stringify(body));
  });
}

/** Serves `routes` (path → function of the body), logs `gauges` now and then, and ends after `drain` on SIGTERM. */
export function serve(routes, { gauges, drain }) {
  const server = createServer(async (req, res) => {
    try {
      res.end(JSON.stringify((await routes[req.url](await json(req))) ?? {}));
    } catch (err) {
      res.writeHead(err.statusCode ?? 500).end(JSON.stringify({ error: err.message }));
    }
  });
  server.listen(8080, () => log.info({ port: 8080, release: '3.8.1' }, 'server listening'));
  setInterval(() => {
    const { rss, heapUsed } = process.memoryUsage();
    log.info({ ...gauges(), rssMb: rss >> 20, heapUsedMb: heapUsed >> 20 }, 'runtime stats');
  }, 5000);
  process.on('SIGTERM', async (signal) => {
    log.info({ signal }, 'shutting down');
    await drain?.();
    server.close(() => {
      log.info({}, 'server closed');
      process.exit(0);
    });
  });
}

/** Sends one Redis command whose answer is a number, nothing, or a text of one line. */
export function redis(host, ...words) {
  return new Promise((resolve, reject) => {
    const socket = connect(6379, host).on('error', reject);
    socket.setTimeout(1500, () => socket.destroy(new Error(`${words[0]} on ${host}:6379 timed out`)));
    const parts = words.map((word) => `$${Buffer.byteLength(String(word))}\r\n${word}\r\n`);
    socket.write(`*${words.length}\r\n${parts.join('')}`);
    socket.once('data', (data) => {
      socket.destroy();
      const [head, text] = String(data).split('\r\n');
      if (head[0] === '-') reject(new Error(head.slice(1)));
      else resolve(head[0] === ':' ? Number(head.slice(1)) : text || undefined);
    });
  });
}
