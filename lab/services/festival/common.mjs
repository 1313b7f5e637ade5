// What the festival's Node.js programs share: settings, a log as pino writes it, JSON over HTTP.
import { readFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { hostname } from 'node:os';
import { json } from 'node:stream/consumers';

const LEVELS = { info: 30, warn: 40, error: 50 };

export const settings = () => JSON.parse(readFileSync('/srv/settings.json', 'utf8'));
export const since = (start) => Math.round(performance.now() - start);
export const refusal = (status, error) => ({ status, body: { error } });

export function log(level, msg, fields) {
  const line = { level: LEVELS[level], time: Date.now(), pid: process.pid, hostname: hostname() };
  process.stdout.write(`${JSON.stringify({ ...line, ...fields, msg })}\n`);
}

/** Never throws: a call that got no answer has a `code`. */
export async function call(host, path, body, ms) {
  const signal = AbortSignal.timeout(ms);
  try {
    const response = await new Promise((resolve, reject) => {
      const options = { host, port: 8080, path, method: 'POST', agent: false, signal };
      request(options, resolve).on('error', reject).end(JSON.stringify(body));
    });
    return { status: response.statusCode, body: await json(response) };
  } catch ({ code, message }) {
    return {
      code,
      ...(signal.aborted ? refusal(504, `timeout of ${ms}ms exceeded`) : refusal(502, message)),
    };
  }
}

export function serve(handle) {
  const stats = { requests: 0, errors: 0, inFlight: 0 };
  const server = createServer(async (incoming, response) => {
    const { url } = incoming;
    const start = performance.now();
    const input = await json(incoming).catch(() => ({}));
    stats.inFlight += 1;
    const { status, body, fields } = await handle(url, input, stats.inFlight);
    stats.inFlight -= 1;
    response.writeHead(status).end(JSON.stringify(body));
    if (url === '/healthz') return;
    stats.requests += 1;
    if (status >= 500) stats.errors += 1;
    const line = { reqId: input.id, url, statusCode: status, responseTime: since(start), err: body.error };
    log(status >= 500 ? 'error' : 'info', 'request completed', { ...line, ...fields });
  });
  server.listen(8080, () => log('info', 'server listening', { port: 8080 }));
  setInterval(() => {
    log('info', 'metrics', { ...stats, rssMb: Math.round(process.memoryUsage.rss() / 2 ** 20) });
    Object.assign(stats, { requests: 0, errors: 0 });
  }, 5000);
  process.on('SIGTERM', () => {
    log('info', 'closing server', { signal: 'SIGTERM' });
    server.close(() => process.exit(0));
  });
}
