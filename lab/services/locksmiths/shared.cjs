// What the services of the locksmiths share: the database, the broker, a web server, a worker's loop.
const { hostname } = require('node:os');

const { DB_PASSWORD, NATS_TOKEN, BUILD } = process.env;
const SERVICE = hostname().replace(/-\d$/, '');

const database = () =>
  require('knex')({
    client: 'pg',
    connection: { host: 'db', user: 'locks', password: DB_PASSWORD, database: 'locks' },
    pool: { min: 1, max: 5 },
    acquireConnectionTimeout: 8000,
  });

async function broker(log) {
  const options = { servers: 'broker', token: NATS_TOKEN, name: hostname(), maxReconnectAttempts: -1 };
  const connection = await require('nats').connect({ ...options, pingInterval: 10_000 });
  log.info(`connected to ${connection.getServer()}`);
  (async () => {
    for await (const { type, data } of connection.status())
      if (type !== 'pingTimer') log.info(`nats ${type}: ${data}`);
  })().catch((error) => log.error(error));
  return connection;
}

/** A Fastify server with its own logger; `routes` adds what it serves. */
async function serve(routes) {
  const app = require('fastify')({ logger: true });
  app.log.info(`${SERVICE} ${BUILD} starting`);
  await routes(app);
  process.on('SIGTERM', async () => {
    app.log.info('SIGTERM received, closing');
    await app.close();
    process.exit(0);
  });
  await app.listen({ host: '0.0.0.0', port: 8080 });
}

/** Hands each message of this service's durable consumer to `handle`; one that fails comes again in 3 s. */
async function work(handle) {
  const { createLogger, format, transports } = require('winston');
  const log = createLogger({
    format: format.combine(format.timestamp(), format.json()),
    defaultMeta: { service: SERVICE },
    transports: [new transports.Console()],
  });
  log.info(`${SERVICE} ${BUILD} starting`);
  const stream = (await broker(log)).jetstream();
  const messages = await (await stream.consumers.get('JOBS', SERVICE)).consume({ max_messages: 5 });
  process.on('SIGTERM', () => {
    log.info('SIGTERM received, closing');
    messages.stop();
  });
  for await (const message of messages) {
    const about = { seq: message.seq, delivery: message.info.redeliveryCount };
    try {
      log.info(await handle(message.json(), stream), about);
      message.ack();
    } catch (error) {
      log.error(`${message.subject} failed:`, Object.assign(error, about));
      message.nak(3000);
    }
  }
  process.exit(0);
}

const post = (url, body, ms) =>
  fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(ms),
  });

module.exports = { broker, database, post, serve, work };
