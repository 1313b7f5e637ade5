// A credit union's account statements on pg-boss, logged with pino.
//   node statements.mjs api      orders a statement every EVERY_MS and waits for it
//   node statements.mjs worker   draws up statements
// PACKAGES is the folder that has pg-boss and pino; DATABASE_URL names the database.
import { randomBytes } from 'node:crypto';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const load = createRequire(join(process.env.PACKAGES, 'package.json'));
const PgBoss = load('pg-boss');
const log = load('pino')();
const QUEUE = 'statement';
const WAIT_MS = 15000;

const boss = new PgBoss({
  connectionString: process.env.DATABASE_URL,
  connectionTimeoutMillis: 5000,
  query_timeout: 10000,
  maintenanceIntervalSeconds: 10,
  max: 4,
});
boss.on('error', (err) => log.error({ err }, 'pg-boss error'));
process.once('SIGTERM', async () => {
  log.info('SIGTERM received, stopping');
  await boss.stop();
  log.info('stopped');
  process.exit(0);
});
await boss.start();
await boss.createQueue(QUEUE);
log.info('pg-boss started');

if (process.argv[2] === 'worker') await boss.work(QUEUE, { includeMetadata: true }, drawUp);
else setInterval(order, Number(process.env.EVERY_MS ?? 1600));

async function drawUp([{ id, data, retryCount }]) {
  log.info({ jobId: id, account: data.account, retryCount }, 'job started');
  await sleep(1500 + Math.random() * 1500);
  log.info({ jobId: id }, 'statement rendered');
  return { pdf: randomBytes(3000).toString('base64') };
}

async function order() {
  const account = 10000 + Math.floor(Math.random() * 90000);
  const began = Date.now();
  try {
    const jobId = await boss.send(QUEUE, { account }, { retryLimit: 3, expireInSeconds: 20 });
    let job;
    do {
      await sleep(1000);
      job = await boss.getJobById(QUEUE, jobId);
    } while (job?.state !== 'completed' && Date.now() - began < WAIT_MS);
    const ms = Date.now() - began;
    if (job?.state === 'completed') log.info({ jobId, account, ms }, 'statement delivered');
    else log.warn({ jobId, account, ms, state: job?.state }, 'statement not ready in time');
  } catch (error) {
    log.error({ account, error: error.message }, 'statement request failed');
  }
}
