// The team's wrapper of amqplib: one topic exchange; for each service a queue, a retry queue and a dead letter queue.
const { setTimeout: sleep } = require('node:timers/promises');
const amqp = require('amqplib');
const log = require('./logger.cjs');

const { SERVICE, PASSWORD, BROKER_PASSWORD = PASSWORD, VERSION } = process.env;
const EXCHANGE = 'pharmacy';
const ATTEMPTS = 3;
const counts = { acked: 0, retried: 0, deadLettered: 0 };
let connection;
let channel;
let consumerTag;
let inFlight = 0;
let closing = false;

async function connect(subscription) {
  for (let attempt = 1; !closing; attempt += 1) {
    try {
      return await open(subscription);
    } catch (err) {
      const retryInMs = Math.min(500 * 2 ** attempt, 4000);
      log.error('failed to connect to RabbitMQ', { error: err.message, attempt, retryInMs });
      await sleep(retryInMs);
    }
  }
}

async function open(subscription) {
  connection = await amqp.connect(`amqp://${SERVICE}:${BROKER_PASSWORD}@rabbitmq?heartbeat=10`, {
    timeout: 5000,
    noDelay: true,
    clientProperties: { connection_name: SERVICE },
  });
  connection.on('error', (err) => log.error('AMQP connection error', { err }));
  connection.on('blocked', (reason) => log.warn('AMQP connection blocked', { reason }));
  connection.on('unblocked', () => log.info('AMQP connection unblocked'));
  const opened = await connection.createConfirmChannel();
  opened.on('error', (err) => {
    log.error('AMQP channel error, exiting', { err });
    process.exit(1);
  });
  await opened.assertExchange(EXCHANGE, 'topic');
  channel = opened;
  if (subscription) await subscribe(opened, subscription);
  connection.on('close', (err) => {
    channel = undefined;
    if (closing) return;
    log.warn('AMQP connection closed, reconnecting', { reason: err?.message });
    setTimeout(connect, 1000, subscription);
  });
  log.info('connected to RabbitMQ', { host: 'rabbitmq', queue: subscription && SERVICE });
}

async function subscribe(from, { keys, prefetch, handle, stats }) {
  const into = (queue) => ({ deadLetterExchange: '', deadLetterRoutingKey: queue });
  await from.assertQueue(`${SERVICE}.dlq`);
  await from.assertQueue(`${SERVICE}.retry`, { messageTtl: 3000, ...into(SERVICE) });
  await from.assertQueue(SERVICE, into(`${SERVICE}.dlq`));
  for (const key of keys) await from.bindQueue(SERVICE, EXCHANGE, key);
  await from.prefetch(prefetch);
  ({ consumerTag } = await from.consume(SERVICE, (message) => onMessage(from, message, handle)));
  if (!stats) return;
  const timer = setInterval(async () => {
    const queue = await from.checkQueue(SERVICE).catch(() => ({}));
    log.info('consumer stats', { queue: SERVICE, ready: queue.messageCount, inFlight, ...counts });
    for (const key of Object.keys(counts)) counts[key] = 0;
  }, 15_000);
  from.on('close', () => clearInterval(timer));
}

function onMessage(from, message, handle) {
  const { correlationId } = message.properties;
  if (message.fields.redelivered) log.info('message redelivered', { correlationId, queue: SERVICE });
  const work = handle(JSON.parse(message.content), { correlationId, startedAt: Date.now() });
  inFlight += 1;
  work
    .then(
      () => {
        from.ack(message);
        counts.acked += 1;
      },
      (err) => onFailure(from, message, err),
    )
    .catch((err) => log.warn('could not settle message', { correlationId, error: err.message }))
    .finally(() => {
      inFlight -= 1;
    });
}

function onFailure(from, message, err) {
  const { correlationId, headers } = message.properties;
  const attempt = headers?.['x-attempt'] ?? 1;
  if (err.permanent || attempt >= ATTEMPTS) {
    log.error('message dead-lettered', { correlationId, queue: `${SERVICE}.dlq`, attempt, err });
    counts.deadLettered += 1;
    return from.nack(message, false, false);
  }
  log.warn('handler failed, retry scheduled', { correlationId, attempt, error: err.message });
  counts.retried += 1;
  from.sendToQueue(`${SERVICE}.retry`, message.content, {
    correlationId,
    persistent: true,
    headers: { 'x-attempt': attempt + 1 },
  });
  from.ack(message);
}

/** Resolves with the routing key once the broker has confirmed. */
function publish(key, event, correlationId) {
  return new Promise((resolve, reject) => {
    if (!channel) throw new Error('AMQP channel not available');
    const timer = setTimeout(() => reject(new Error('publish not confirmed within 5000ms')), 5000);
    const options = { correlationId, persistent: true, contentType: 'application/json' };
    channel.publish(EXCHANGE, key, Buffer.from(JSON.stringify(event)), options, (err) => {
      clearTimeout(timer);
      if (err) reject(err);
      else resolve(key);
    });
  });
}

function start(subscription) {
  log.info(`starting ${SERVICE}`, { version: VERSION });
  process.once('SIGTERM', async () => {
    closing = true;
    log.info('SIGTERM received, draining', { inFlight });
    setTimeout(() => process.exit(1), 8000);
    if (consumerTag) await channel?.cancel(consumerTag);
    do await sleep(100);
    while (inFlight > 0);
    await channel?.close();
    await connection?.close().catch(() => {});
    log.info('shutdown complete');
    process.exit(0);
  });
  return connect(subscription);
}

module.exports = { start, publish };
