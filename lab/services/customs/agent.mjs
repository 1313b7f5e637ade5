// An agent: checks a declaration, renders its forms, and posts the duty to the importer's account.
import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { between, call, log, serve, settings, sleep } from './common.mjs';

const agentId = hostname();
const active = new Set();
const previews = [];
let draining = false;
let filed = 0;

log.info({ agentId }, 'agent starting');
const { office } = JSON.parse(readFileSync(new URL('office.json', import.meta.url), 'utf8'));

async function render({ declarationId, pages }) {
  for (let page = 1; page <= pages; page += 1) {
    await sleep(between(60, 100));
    if (page % 50 === 0) log.info({ declarationId, page, pages }, 'rendering forms');
  }
  if (settings().keepPreviews) previews.push(new Array(900_000).fill(pages));
}

/** Takes the locks of the account and of its guarantee; when one is refused, gives back all and begins anew. */
async function takeLocks({ declarationId, accountId }) {
  for (let round = 1; ; round += 1) {
    const {
      locks = ['account', 'guarantee'],
      waitMs = 8000,
      ttlMs = 5000,
      tickMs,
      checkMs = 20,
    } = settings();
    if (tickMs) await sleep(tickMs - (Date.now() % tickMs));
    try {
      for (const kind of locks) {
        const wish = { resource: `${kind}/${accountId}`, agentId, declarationId, waitMs, ttlMs };
        await call('ledger', '/lock', wish, waitMs + 2500).finally(() => sleep(checkMs));
      }
      return;
    } catch (err) {
      if (err.statusCode !== 423) throw err;
      log.info({ declarationId, round, reason: err.message }, 'lock busy, releasing ours and starting over');
      await call('ledger', '/unlock', { agentId, declarationId });
    }
  }
}

async function postDuty(job, amount) {
  const { declarationId, accountId } = job;
  try {
    await takeLocks(job);
    const { balance, version } = await call('ledger', '/account', { accountId });
    await sleep(between(220, 320));
    const entry = {
      declarationId,
      agentId,
      accountId,
      amount,
      balance: balance + amount,
      version: version + 1,
    };
    await call('ledger', '/postings', { ...entry, signedAt: new Date() });
  } finally {
    await call('ledger', '/unlock', { agentId, declarationId });
  }
}

async function file(job) {
  const { declarationId, accountId, attempt, pages, hsCode } = job;
  // The slots are shut while forms are reloaded; heartbeats go on.
  while (settings().reloadingForms) await sleep(200);
  const began = Date.now();
  log.info({ declarationId, accountId, attempt, pages }, 'preparing declaration');
  const amount = Math.ceil((job.invoice.value * job.ratePct) / 100);
  await call('tariff', '/measures', { hsCode, reqId: declarationId });
  await render(job);
  await postDuty(job, amount);
  filed += 1;
  log.info({ declarationId, office, durationMs: Date.now() - began }, 'declaration filed');
}

async function work(job) {
  const { declarationId, attempt } = job;
  active.add(job);
  const error = await file(job).catch((err) => {
    log.error({ declarationId, attempt, err }, 'could not file declaration');
    return err.message;
  });
  await call('coordinator', '/result', { agentId, declarationId, error }).catch((err) =>
    log.error({ declarationId, err }, 'could not report result'),
  );
  active.delete(job);
}

function heartbeat() {
  const state = { agentId, draining, active: [...active].map((job) => job.declarationId) };
  return call('coordinator', '/heartbeat', state).catch((err) => log.warn({ err }, 'heartbeat failed'));
}

async function drain() {
  draining = true;
  await heartbeat();
  for (let i = 0; i < 25 && active.size > 0; i += 1) await sleep(200);
  clearInterval(beating);
  await sleep(100);
  await call('coordinator', '/leave', { agentId });
}

const beating = setInterval(heartbeat, 1500);
serve(
  { '/jobs': (job) => void work(job) },
  { drain, gauges: () => ({ activeJobs: active.size, filedTotal: filed }) },
);
