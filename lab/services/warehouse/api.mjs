// The stock API before the inventory service: a cache, retries, a limit of requests in flight. Logs in ECS.
import { readFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { hostname } from 'node:os';
import { json, text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const DEFAULTS = { timeoutMs: 3000, attempts: 2, backoffMs: 300, cacheMs: 0, maxInFlight: 14 };
const SERVICE = { 'ecs.version': '8.10.0', 'service.name': 'stock-api', 'host.hostname': hostname() };
const settings = () => ({ ...DEFAULTS, ...JSON.parse(readFileSync('/srv/settings.json', 'utf8')) });
const cache = new Map();
const retained = [];
const counts = { requests: 0, in_flight: 0 };

function log(level, message, fields) {
  const line = { '@timestamp': new Date(), 'log.level': level, message, ...SERVICE, ...fields };
  process.stdout.write(`${JSON.stringify(line)}\n`);
}

async function callInventory({ method, url, headers }, body, trace) {
  const { timeoutMs: timeout, attempts, backoffMs } = settings();
  for (let attempt = 1; attempt <= attempts; attempt += 1) {
    try {
      const answer = await new Promise((resolve, reject) => {
        const call = request(
          `http://inventory:8000${url}`,
          { method, headers, timeout, agent: false },
          resolve,
        );
        call.on('timeout', () => call.destroy(new Error(`timeout of ${timeout}ms exceeded`)));
        call.on('error', reject).end(body);
      });
      const item = await json(answer);
      if (answer.statusCode >= 500) throw new Error(`Request failed with status code ${answer.statusCode}`);
      return { status: answer.statusCode, item };
    } catch (error) {
      const fields = {
        ...trace,
        'destination.address': 'inventory',
        attempt,
        'error.message': error.message,
      };
      if (attempt === attempts) log('error', 'inventory request failed', fields);
      else log('warn', `inventory request failed, retrying in ${backoffMs}ms`, fields);
      await sleep(backoffMs);
    }
  }
  return { status: 502 };
}

async function handle(req, trace) {
  const { cacheMs, maxInFlight, retain } = settings();
  if (retain) retained.push(new Array(200_000).fill(req.url));
  if (counts.in_flight > maxInFlight) {
    log('warn', 'concurrency limit reached, rejecting request', { ...trace, limit: maxInFlight });
    return { status: 503 };
  }
  const kept = cache.get(req.url);
  if (kept && performance.now() - kept.at < cacheMs) return { ...kept, cached: true };
  const answer = await callInventory(req, await text(req).catch(() => ''), trace);
  if (req.method === 'GET' && answer.status === 200) cache.set(req.url, { ...answer, at: performance.now() });
  return answer;
}

const server = createServer(async (req, res) => {
  const began = performance.now();
  const trace = { 'trace.id': req.headers['x-request-id'] };
  counts.requests += 1;
  counts.in_flight += 1;
  const { status, item = {}, cached } = await handle(req, trace);
  counts.in_flight -= 1;
  res.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(item));
  log('info', 'request completed', {
    ...trace,
    'http.request.method': req.method,
    'url.path': req.url,
    'http.response.status_code': status,
    'event.duration': Math.round((performance.now() - began) * 1e6),
    labels: { ...item, cached },
  });
}).listen(3000, () => log('info', 'server listening on port 3000'));

setInterval(() => {
  const { rss, heapUsed } = process.memoryUsage();
  log('info', 'runtime metrics', { ...counts, rss_mb: rss >> 20, heap_used_mb: heapUsed >> 20 });
  counts.requests = 0;
}, 5000);
process.on('SIGTERM', () => {
  log('info', 'SIGTERM received, draining connections');
  server.close(() => process.exit(0));
});
