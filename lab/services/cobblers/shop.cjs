// The site of a chain of cobblers, on Koa: prices, a basket in Redis, repairs that are queued for the benches.
const { hostname } = require('node:os');
const { Router } = require('@koa/router');
const Koa = require('koa');
const { createClient } = require('redis');
const { connectNats, logger, query } = require('./common.cjs');

const log = logger('shop');
const app = new Koa({ proxy: true });
const router = new Router();
const redis = createClient({
  url: 'redis://redis:6379',
  pingInterval: 2000,
  socket: { socketTimeout: 6000, reconnectStrategy: 2000 },
});
let stream;

redis.on('error', (error) => logger('redis').error('Redis Client Error', error));
redis.on('ready', () => logger('redis').info('ready'));
app.on('error', (error, ctx) => {
  if (error.expose) log.warn(`${ctx.method} ${ctx.url}: ${error.message}`);
  else log.error(`${ctx.method} ${ctx.url}`, error);
});

async function findService(ctx) {
  const [service] = await query('select * from services where id = ?', [ctx.params.id]);
  return service ?? ctx.throw(404, 'no such service');
}

router.get('/health', (ctx) => {
  ctx.body = 'ok';
});
router.get('/services/:id', async (ctx) => {
  ctx.body = await findService(ctx);
});
router.get('/services/:id/care', async (ctx) => {
  ctx.body = { tips: (await findService(ctx)).care.split(';') };
});
router.post('/basket/:id', async (ctx) => {
  await redis.multi().hIncrBy(`basket:${ctx.ip}`, ctx.params.id, 1).expire(`basket:${ctx.ip}`, 900).exec();
  ctx.status = 204;
});
router.post('/repairs/:id', async (ctx) => {
  const service = await findService(ctx);
  const { insertId } = await query('insert into repairs (service_id) values (?)', [service.id]);
  await stream.publish('repairs.new', JSON.stringify({ repair: insertId, service: service.id }), {
    timeout: 3000,
  });
  log.info(`repair ${insertId} booked`);
  ctx.status = 201;
});

app.use((ctx, next) => {
  const began = Date.now();
  if (ctx.path !== '/health')
    ctx.res.on('finish', () =>
      logger('http').info(`${ctx.ip} ${ctx.method} ${ctx.url} ${ctx.status} ${Date.now() - began}ms`),
    );
  return next();
});
app.use(router.routes());

async function main() {
  await query('select 1');
  await redis.connect();
  stream = (await connectNats(hostname())).jetstream();
  const server = app.listen(3000, () => log.info(`cobblers ${process.env.RELEASE} listening on port 3000`));
  process.on('SIGTERM', () => {
    log.info('SIGTERM received, closing server');
    server.close(() => process.exit(0));
  });
}

main().catch((error) => {
  log.fatal('start-up failed', error);
  process.exit(1);
});
