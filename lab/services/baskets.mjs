// Shopping baskets: Express, morgan, winston and ioredis through Sentinel. Release 1.9.0 leaks connections.
import { randomBytes } from 'node:crypto';
import { createRequire } from 'node:module';

const load = createRequire(`${process.env.PACKAGES}/`);
const express = load('express');
const Redis = load('ioredis');
const morgan = load('morgan');
const { createLogger, format, transports } = load('winston');

const { RELEASE, DATABASE_PASSWORD } = process.env;
const logger = createLogger({
  level: 'http',
  format: format.combine(format.timestamp(), format.errors({ stack: true }), format.json()),
  transports: [new transports.Console()],
});
const redis = new Redis({
  sentinels: ['cache1', 'cache2', 'cache3'].map((host) => ({ host, port: 26379 })),
  name: 'main',
  username: 'baskets',
  password: DATABASE_PASSWORD,
  commandTimeout: 2000,
});
redis.on('ready', () => logger.info('Redis ready'));
redis.on('reconnecting', () => logger.warn('Redis reconnecting'));
redis.on('error', (error) => logger.error('Redis error:', error));

const app = express();
app.set('trust proxy', true);
app.use(morgan('short', { stream: { write: (line) => logger.http(line.trim()) } }));
app.get('/baskets/:id', async (request, response) => {
  const filter = JSON.parse(request.query.filter ?? '{}');
  const client = RELEASE === '1.9.0' ? redis.duplicate() : redis;
  response.json({ filter, items: await client.hgetall(`basket:${request.params.id}`) });
});
app.post('/baskets/:id/items', async (request, response) => {
  const key = `basket:${request.params.id}`;
  const count = await redis.hincrby(key, `sku-${Math.floor(Math.random() * 20)}`, 1);
  await redis.set(`session:${request.params.id}`, randomBytes(600).toString('hex'), 'EX', 1800);
  response.status(201).json({ count });
});
app.use((error, request, response, _next) => {
  logger.error(`${request.method} ${request.originalUrl}`, error);
  response.status(500).json({ error: 'Internal Server Error' });
});

const server = app.listen(8000, () => logger.info(`baskets ${RELEASE} listening on port 8000`));
process.on('SIGTERM', () => {
  logger.info('SIGTERM received, shutting down');
  server.close(() => redis.quit().finally(() => process.exit(0)));
  setTimeout(() => process.exit(1), 5000);
});
