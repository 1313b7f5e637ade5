// A service of the grocer, as `service.json` describes it: Express with pino-http and axios, or Fastify with fetch.
const { randomUUID } = require('node:crypto');
const { readFileSync } = require('node:fs');
const { setTimeout: sleep } = require('node:timers/promises');
const pino = require('pino');

const config = JSON.parse(readFileSync('/srv/app/service.json', 'utf8'));
const { SERVICE_TOKEN, DATABASE_PASSWORD, RELEASE } = process.env;
const PASSED_ON = [402, 404];
const turns = {};
let pool;
let redis;

const httpError = (statusCode, message) => Object.assign(new Error(message), { statusCode, expose: true });
const genReqId = (req) => req.headers['x-request-id'] ?? randomUUID();

function nextInstance(service) {
  const instances = JSON.parse(readFileSync('/srv/endpoints.json', 'utf8'))[service];
  turns[service] = (turns[service] ?? 0) + 1;
  return instances[turns[service] % instances.length];
}

async function viaAxios({ method, timeout }, url, headers) {
  return (await require('axios')({ method, url, headers, timeout: timeout * 1000 })).data;
}

async function viaFetch({ method, timeout }, url, headers) {
  const response = await fetch(url, { method, headers, signal: AbortSignal.timeout(timeout * 1000) });
  const body = await response.text();
  if (response.ok) return JSON.parse(body);
  throw Object.assign(new Error(`${method} ${url} responded with ${response.status}`), { response });
}

async function callService(call, req) {
  const headers = { 'x-request-id': req.id, authorization: `Bearer ${SERVICE_TOKEN}` };
  const send = config.framework === 'express' ? viaAxios : viaFetch;
  for (let attempt = 1; ; attempt += 1) {
    const url = `http://${nextInstance(call.to)}${call.path.replace(':id', req.params.id)}`;
    try {
      return await send(call, url, headers);
    } catch (err) {
      const status = err.response?.status;
      if (PASSED_ON.includes(status) && call.passOn)
        throw httpError(status, status === 404 ? 'Not Found' : 'Payment declined');
      if (attempt <= call.retries && !(status < 500)) {
        req.log.warn({ url, attempt, error: err.message }, 'request failed, retrying');
        await sleep(100 * attempt);
      } else if (call.optional) {
        req.log.warn({ error: err.message }, `could not load ${call.to}, using fallback`);
        return null;
      } else throw err;
    }
  }
}

const WORK = {
  async database(id) {
    const { rows } = await pool.query('select * from find_record($1)', [id]);
    if (rows.length === 0) throw httpError(404, `Product ${id} not found`);
    return rows[0];
  },
  async cache(id) {
    const cached = await redis.get(`price:${id}`);
    if (cached === null) await redis.set(`price:${id}`, 99 + id * 10, 'EX', 30);
    return { cents: Number(cached ?? 99 + id * 10) };
  },
  summary(id) {
    const latest = id === 13 ? [] : [{ stars: 1 + (id % 5) }];
    return { stars: latest[0].stars };
  },
};

async function handle(route, req) {
  if (config.guarded && req.headers.authorization !== `Bearer ${SERVICE_TOKEN}`)
    throw httpError(401, 'Invalid service token');
  const id = Number(req.params.id);
  if (!Number.isInteger(id)) throw httpError(400, 'id must be an integer');
  const result = { id };
  for (const step of route.steps) {
    const answers = await Promise.all(step.map((call) => callService(call, req)));
    for (const [i, call] of step.entries()) result[call.to] = answers[i];
  }
  return { ...result, ...(await WORK[route.work]?.(id)) };
}

function startExpress() {
  const paths = ['req.headers.authorization', 'err.request', 'err.response', 'err.config.headers'];
  const logger = pino({ name: config.name, redact: { paths, remove: true } });
  const app = require('express')();
  require('axios');
  app.use(require('pino-http')({ logger, genReqId }));
  app.get('/health', (_req, res) => res.json({ status: 'ok' }));
  for (const route of config.routes)
    app[route.method.toLowerCase()](route.path, async (req, res) => res.json(await handle(route, req)));
  app.use((err, _req, res, _next) => {
    if (err.expose) return res.status(err.statusCode).json({ error: err.message });
    res.err = err;
    res.status(err.isAxiosError ? 502 : 500).json({ error: 'Something went wrong' });
  });
  const server = app.listen(8000, '0.0.0.0', () =>
    logger.info({ version: RELEASE }, 'listening on port 8000'),
  );
  return { log: logger, close: () => new Promise((resolve) => server.close(resolve)) };
}

function startFastify() {
  const app = require('fastify')({ logger: true, genReqId });
  app.addContentTypeParser('*', (_req, _body, done) => done(null));
  app.get('/health', async () => ({ status: 'ok' }));
  for (const route of config.routes)
    app.route({ method: route.method, url: route.path, handler: (req) => handle(route, req) });
  void app.listen({ port: 8000, host: '0.0.0.0' });
  return app;
}

const app = config.framework === 'express' ? startExpress() : startFastify();
if (config.routes.some(({ work }) => work === 'database')) {
  const connectionString = `postgres://grocer:${DATABASE_PASSWORD}@db/grocer`;
  pool = new (require('pg').Pool)({ connectionString, max: 2, connectionTimeoutMillis: 10_000 });
  pool.on('error', (err) => app.log.error({ error: err.message }, 'idle database client failed'));
}
if (config.routes.some(({ work }) => work === 'cache')) {
  redis = new (require('ioredis'))({ host: 'redis', maxRetriesPerRequest: 1 });
  redis.on('error', (err) => app.log.error({ err }, 'redis error'));
}
process.on('SIGTERM', async () => {
  app.log.info('SIGTERM received, shutting down');
  await Promise.race([app.close(), sleep(5000)]);
  process.exit(0);
});
