// Takes booked repairs from a JetStream queue, reserves their materials and prints a ticket.
const { hostname } = require('node:os');
const { setTimeout: sleep } = require('node:timers/promises');
const { connectNats, logger, pool } = require('./common.cjs');

const log = logger('bench');
const MATERIALS = ['leather', 'glue'];

async function reserve({ repair }) {
  const db = await pool.getConnection();
  try {
    await db.beginTransaction();
    for (const name of MATERIALS) {
      await db.query('update materials set stock = stock - 1 where name = ?', [name]);
      await sleep(40);
    }
    await db.query("update repairs set state = 'ticketed' where id = ?", [repair]);
    await db.commit();
  } catch (error) {
    await db.rollback().catch(() => {});
    throw error;
  } finally {
    db.release();
  }
}

async function main() {
  const connection = await connectNats(hostname());
  const manager = await connection.jetstreamManager();
  await manager.streams.add({ name: 'REPAIRS', subjects: ['repairs.*'], retention: 'workqueue' });
  await manager.consumers.add('REPAIRS', { durable_name: 'benches', ack_policy: 'explicit', ack_wait: 10e9 });
  const consumer = await connection.jetstream().consumers.get('REPAIRS', 'benches');
  const messages = await consumer.consume({ max_messages: 1, expires: 10_000 });
  process.on('SIGTERM', () => messages.stop());
  log.info(`bench ${process.env.RELEASE} waiting for repairs`);
  for await (const message of messages) {
    const job = message.json();
    try {
      await reserve(job);
      message.ack();
      if (job.service % 17 === 0)
        log.warn(`service ${job.service} has no ticket template, using the default`);
      log.info(`repair ${job.repair} ticketed`);
    } catch (error) {
      log.error(`repair ${job.repair} failed (delivery ${message.info.redeliveryCount})`, error);
      message.nak(2000);
    }
  }
  log.info('shutting down');
  await connection.drain();
  process.exit(0);
}

main().catch((error) => {
  log.fatal('bench failed', error);
  process.exit(1);
});
