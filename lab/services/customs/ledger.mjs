// The importers' accounts of deferred duty, and the locks that agents take to post to them.
import { log, redis, refusal, serve, settings, sleep } from './common.mjs';

const accounts = new Map();
const journal = new Map();
const locks = new Map();
let waiters = 0;

const account = ({ accountId }) => accounts.get(accountId) ?? { accountId, balance: 0, version: 0 };

async function lock({ resource, agentId, declarationId, waitMs, ttlMs }) {
  const began = Date.now();
  let warnAfterMs = 1500;
  while (locks.get(resource)?.expiresAt > Date.now()) {
    const { agentId: heldBy, declarationId: heldFor } = locks.get(resource);
    const waitedMs = Date.now() - began;
    if (waitedMs >= (settings().maxWaitMs ?? waitMs)) throw refusal(423, `${resource} is held by ${heldBy}`);
    if (waitedMs > warnAfterMs) {
      log.warn({ resource, agentId, declarationId, heldBy, heldFor, waitedMs }, 'lock not granted yet');
      warnAfterMs += 5000;
    }
    waiters += 1;
    await sleep(25);
    waiters -= 1;
  }
  locks.set(resource, { agentId, declarationId, expiresAt: Date.now() + ttlMs });
}

function unlock({ agentId, declarationId }) {
  for (const [resource, holder] of locks)
    if (holder.agentId === agentId && holder.declarationId === declarationId) locks.delete(resource);
}

async function post({ signedAt, ...entry }) {
  const { accountId, agentId, balance, version } = entry;
  if (Math.abs(Date.now() - Date.parse(signedAt)) > 30_000) {
    log.warn(
      { accountId, agentId, signedAt, toleranceSec: 30 },
      'posting refused, signature outside validity window',
    );
    throw refusal(401, 'signature expired');
  }
  accounts.set(accountId, { accountId, balance, version });
  journal.set(accountId, (journal.get(accountId) ?? 0) + entry.amount);
  const key = `${settings().cachePrefix ?? 'account'}:${accountId}`;
  await redis('cache', 'DEL', key).catch((err) => log.warn({ key, err }, 'cache eviction failed'));
  log.info(entry, 'duty posted');
}

function reconcile() {
  for (const { accountId, balance } of accounts.values()) {
    const journalTotal = journal.get(accountId);
    if (balance === journalTotal) continue;
    log.error({ accountId, balance, journalTotal }, 'balance does not add up to journal, flagged for review');
    journal.set(accountId, balance);
  }
}

setInterval(reconcile, 15_000);
serve(
  { '/account': account, '/lock': lock, '/unlock': unlock, '/postings': post },
  {
    gauges: () => ({ locksHeld: locks.size, lockWaiters: waiters }),
  },
);
