// The bureau's HTTP gateway: routes to the shard of a project, caches projects and rate cards in Redis.
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';
import pino from 'pino';

const LANGUAGES = 'de fr es it pt nl pl sv da fi ja ko'.split(' ');
const log = pino();
const settings = () => JSON.parse(readFileSync('/srv/settings.json', 'utf8'));
const noCounts = () => ({ requests: 0, errors: 0, cacheHits: 0, cacheMisses: 0 });
const loading = new Map();
const replies = [];
const socket = connect({ host: 'redis', port: 6379, noDelay: true });
let counts = noCounts();

// Every value is one line of JSON, so the lengths that Redis sends ahead can be skipped.
createInterface({ input: socket }).on('line', (line) => {
  if (!/^\$\d/.test(line)) replies.shift()(line === '$-1' ? null : line);
});

function redis(command) {
  socket.write(`${command}\r\n`);
  return new Promise((resolve) => replies.push(resolve));
}

async function call(upstream, operation, body) {
  const options = { method: 'POST', body: JSON.stringify(body), signal: AbortSignal.timeout(6000) };
  const response = await fetch(`http://${upstream}:8080/${operation}`, options).catch((error) => {
    throw new Error(`${upstream}: ${(error.cause ?? error).message}`);
  });
  const answer = await response.json();
  if (!response.ok) throw new Error(`${upstream} responded ${response.status}`);
  return answer;
}

async function cached(key, load) {
  const text = await redis(`GET ${key}`);
  counts[text ? 'cacheHits' : 'cacheMisses'] += 1;
  if (text) return { ...JSON.parse(text), cache: 'hit' };
  if (!loading.has(key) || settings().coalesce === false) loading.set(key, fill(key, load));
  return { ...(await loading.get(key)), cache: 'miss' };
}

async function fill(key, load) {
  const value = await load().finally(() => loading.delete(key));
  const { expireEveryMs } = settings();
  const ttl = expireEveryMs ? expireEveryMs - (Date.now() % expireEveryMs) : 15000 + Math.random() * 60000;
  await redis(`SET ${key} '${JSON.stringify(value)}' PX ${Math.ceil(ttl)}`);
  return value;
}

const card = (lang, rid) => cached(`card:${lang}`, () => call('rates', 'card', { lang, rid }));

async function route(request, rid) {
  if (request.url === '/prices') {
    const cards = await Promise.all(LANGUAGES.map((lang) => card(lang, rid)));
    return { cache: cards.every(({ cache }) => cache === 'hit') ? 'hit' : 'miss' };
  }
  const [, , project, operation] = request.url.split('/');
  const shard = `projects${(Number(project.slice(4)) % 2) + 1}`;
  if (!operation) return cached(`project:${project}`, () => call(shard, 'read', { project, rid }));
  return { upstream: shard, ...(await call(shard, operation, { ...(await json(request)), project, rid })) };
}

async function handle(request, response) {
  const start = Date.now();
  const reqId = randomBytes(5).toString('hex');
  const answer = await route(request, reqId).catch((error) => ({ error: error.message }));
  const statusCode = answer.error ? 502 : 200;
  response.writeHead(statusCode).end(JSON.stringify(answer));
  const { method, url } = request;
  const fields = { reqId, method, url, statusCode, ...answer, responseTime: Date.now() - start };
  counts.requests += 1;
  if (!answer.error) return log.info(fields, 'request completed');
  counts.errors += 1;
  log.error(fields, 'request errored');
}

for (const lang of LANGUAGES) await card(lang, 'warmup');
counts = noCounts();
const server = createServer(handle).listen(8080, () => log.info({ port: 8080 }, 'gateway listening'));
setInterval(() => {
  log.info({ ...counts, rssMb: Math.round(process.memoryUsage.rss() / 2 ** 20) }, 'stats');
  counts = noCounts();
}, 5000);
process.on('SIGTERM', () => {
  log.info('SIGTERM received, closing server');
  server.close(() => process.exit(0));
});
