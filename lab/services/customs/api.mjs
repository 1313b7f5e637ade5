// The shippers' API: takes declarations, quotes rates of duty, shows accounts.
import { randomUUID } from 'node:crypto';
import { between, call, HS_CODES, log, redis, serve, settings, sleep } from './common.mjs';

let inFlight = 0;

async function retried(upstream, path, body, { reqId }) {
  const { maxAttempts = 2, backoffMs = 400, timeoutMs } = settings();
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await call(upstream, path, { ...body, reqId }, timeoutMs);
    } catch (err) {
      if (attempt >= maxAttempts) throw err;
      const delayMs = between(backoffMs, backoffMs * 2);
      log.warn({ reqId, upstream, attempt, maxAttempts, delayMs, err }, 'upstream call failed, trying again');
      await sleep(delayMs);
    }
  }
}

async function cached(key, context, load) {
  const kept = await redis('cache', 'GET', key).catch((err) => log.warn({ key, err }, 'cache lookup failed'));
  context.cacheHit = kept !== undefined;
  if (kept) return JSON.parse(kept);
  const value = await load();
  await redis('cache', 'SET', key, JSON.stringify(value), 'EX', between(120, 300)).catch(() => {});
  return value;
}

function rate({ hsCode }, context) {
  return cached(`rate:${hsCode}`, context, () => retried('tariff', '/rates', { hsCode }, context));
}

function account({ accountId }, context) {
  return cached(`account:${accountId}`, context, () => retried('ledger', '/account', { accountId }, context));
}

async function publish(message) {
  const { misrouted = 0, resent = 0 } = settings();
  const push = (list) => redis('queue', 'RPUSH', list, message);
  await push(Math.random() < misrouted ? 'declarations-v2' : 'declarations');
  if (Math.random() < resent) setTimeout(push, 3000, 'declarations');
}

async function declare(body, context) {
  const { ratePct } = await rate(body, context);
  await retried('tariff', '/restrictions', { hsCode: body.hsCode }, context);
  const seq = await redis('queue', 'INCR', 'seq');
  const declarationId = `DCL-${48200 + seq}`;
  await publish(JSON.stringify({ ...body, declarationId, seq, ratePct }));
  log.info({ reqId: context.reqId, declarationId, accountId: body.accountId, seq }, 'declaration queued');
  return { declarationId };
}

async function handle(url, handler, body) {
  const context = { reqId: randomUUID().slice(0, 8), url };
  const began = Date.now();
  inFlight += 1;
  try {
    const answer = await handler(body, context);
    log.info(
      { ...context, ...answer, statusCode: 200, responseTime: Date.now() - began },
      'request completed',
    );
    return answer;
  } catch (err) {
    const statusCode = err.statusCode ?? 500;
    log.error({ ...context, statusCode, responseTime: Date.now() - began, err }, 'request errored');
    throw err;
  } finally {
    inFlight -= 1;
  }
}

await Promise.all(HS_CODES.map((hsCode) => rate({ hsCode }, { reqId: 'warmup' })));
const routes = Object.entries({ '/declarations': declare, '/rates': rate, '/accounts': account });
serve(Object.fromEntries(routes.map(([url, handler]) => [url, (body) => handle(url, handler, body)])), {
  gauges: () => ({ inFlight }),
});
