// The florist's site: shows bouquets and takes orders. Logs JSON as pino does; drains and says goodbye on SIGTERM.
import { randomBytes, randomInt } from 'node:crypto';
import { createServer, request as httpRequest } from 'node:http';
import { connect } from 'node:net';
import { hostname } from 'node:os';
import { createInterface } from 'node:readline';

const [INFO, WARN, ERROR] = [30, 40, 50];
const TIMEOUT_MS = 2000;
const log = (level, msg, fields) =>
  process.stdout.write(
    `${JSON.stringify({ level, time: Date.now(), pid: process.pid, hostname: hostname(), ...fields, msg })}\n`,
  );

/** One call of another service, on a connection of its own. Resolves with the status. */
function call(method, url, reqId) {
  return new Promise((resolve, reject) => {
    const options = { method, agent: false, timeout: TIMEOUT_MS, headers: { 'x-request-id': reqId } };
    const request = httpRequest(url, options, (response) => {
      response.resume();
      if (response.statusCode < 500) resolve(response.statusCode);
      else reject(new Error(`Request failed with status code ${response.statusCode}`));
    });
    request.on('timeout', () => request.destroy(new Error(`timeout of ${TIMEOUT_MS}ms exceeded`)));
    request.on('error', (error) => reject(error)).end();
  }).catch((error) => Promise.reject(Object.assign(error, { url })));
}

/** Reads are tried twice. */
const get = (url, reqId) =>
  call('GET', url, reqId).catch((error) => {
    log(WARN, 'upstream request failed, retrying', { reqId, url, err: error.message });
    return call('GET', url, reqId);
  });

let redis;
const waiting = [];

function connectRedis() {
  const socket = connect(6379, 'redis', () => {
    redis = socket;
    log(INFO, 'connected to redis');
  });
  createInterface(socket)
    .on('line', (line) => waiting.shift()?.(line))
    .on('error', (error) => log(ERROR, 'redis client error', { err: error.message }));
  socket.on('close', () => {
    if (redis) log(WARN, 'redis connection closed, reconnecting');
    redis = undefined;
    for (const answer of waiting.splice(0)) answer('-Connection is closed');
    setTimeout(connectRedis, 2000);
  });
}

async function enqueue(order) {
  if (!redis) throw new Error('Redis client is not connected');
  redis.write(`LPUSH orders '${JSON.stringify(order)}'\r\n`);
  const line = await new Promise((resolve) => waiting.push(resolve));
  if (line.startsWith('-')) throw new Error(line.slice(1));
}

async function route({ method, url }, reqId) {
  const bouquet = `http://catalog-api:8000/v1/bouquets/${url.split('/')[2]}`;
  if (method === 'GET') return get(bouquet, reqId);
  await get(`http://delivery-api:3000/slots/${randomInt(10115, 10999)}`, reqId);
  await call('POST', `${bouquet}/reservations`, reqId);
  const id = `ord_${randomBytes(4).toString('hex')}`;
  await enqueue({ id, at: Date.now() });
  log(INFO, 'order placed', { reqId, orderId: id });
  return 201;
}

const server = createServer(async (request, response) => {
  const [began, reqId] = [Date.now(), randomBytes(6).toString('hex')];
  const statusCode = await route(request, reqId).catch((error) => {
    log(ERROR, 'request failed', { reqId, url: error.url, err: error.message });
    return 502;
  });
  response.writeHead(statusCode).end();
  const { method, url } = request;
  log(INFO, 'request completed', { reqId, method, path: url, statusCode, responseTime: Date.now() - began });
});

connectRedis();
server.listen(8080, '0.0.0.0', () => log(INFO, 'listening on port 8080', { version: process.env.VERSION }));
process.on('SIGTERM', () => {
  log(INFO, 'SIGTERM received, closing server');
  server.close(() => {
    log(INFO, 'shutdown complete');
    process.exit(0);
  });
});
