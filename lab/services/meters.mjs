// Readings of heat meters, through Kafka with KafkaJS; the application's own lines go through that library's logger too.
//   node meters.mjs collector   publishes some two readings a second; after SIGUSR2, one that is cut short
//   node meters.mjs billing     a member of the group that stores them in PostgreSQL; release 1.8.1 skips what is not JSON
// PACKAGES is the folder that has kafkajs and pg.
import { createRequire } from 'node:module';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const load = createRequire(join(process.env.PACKAGES, 'package.json'));
const { Kafka, Partitioners } = load('kafkajs');
const kafka = new Kafka({ clientId: hostname(), brokers: ['kafka1:9092', 'kafka2:9092', 'kafka3:9092'] });
const log = kafka.logger().namespace(process.argv[2]);
const topic = 'readings';

function disconnectAtEnd(client) {
  process.once('SIGTERM', async () => {
    log.info('SIGTERM received, disconnecting');
    await client.disconnect();
    process.exit(0);
  });
}

async function collector() {
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  log.info('Producer connected');
  disconnectAtEnd(producer);
  const send = (meter, value) =>
    producer.send({ topic, messages: [{ key: meter, value }] }).then(
      ([{ partition, baseOffset }]) =>
        log.info('Reading published', { meter, partition, offset: baseOffset }),
      (error) => log.error(`Failed to publish reading: ${error.message}`, { meter, stack: error.stack }),
    );
  process.on('SIGUSR2', () => send('meter-17', '{"meter":"meter-17","kwh'));
  for (let i = 0; i < 5000; i += 1) {
    const meter = `meter-${Math.ceil(Math.random() * 200)}`;
    const curve = Array.from({ length: 96 }, () => Math.round(Math.random() * 900));
    send(meter, JSON.stringify({ meter, kwh: Math.round(Math.random() * 9000), curve }));
    await sleep(200 + Math.random() * 700);
  }
}

async function billing() {
  const { Pool } = load('pg');
  const pool = new Pool({ host: 'db', user: 'billing', password: process.env.DATABASE_PASSWORD });
  pool.on('error', (error) => log.error('Unexpected error on idle client', { error: error.message }));
  const consumer = kafka.consumer({ groupId: 'billing' });
  await consumer.connect();
  disconnectAtEnd(consumer);
  await consumer.subscribe({ topic });
  await consumer.run({
    eachMessage: async ({ partition, message: { offset, value } }) => {
      let reading;
      try {
        reading = JSON.parse(value);
      } catch (error) {
        if (process.env.RELEASE !== '1.8.1') throw error;
        return log.warn('Skipping message', { partition, offset, error: error.message });
      }
      await pool.query('insert into readings (meter, kwh) values ($1, $2)', [reading.meter, reading.kwh]);
      log.info('Reading stored', { meter: reading.meter, partition, offset });
    },
  });
}

await { collector, billing }[process.argv[2]]();
