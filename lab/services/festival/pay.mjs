// Purchases, top-ups, transfers and balances of wristbands, which two shards keep.
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { call, log, refusal, serve, settings } from './common.mjs';

const balances = new Map();
const receipts = [];
const shardOf = (band) => `wallet${(band % 2) + 1}`;

async function wallet(path, input, patience) {
  const { attempts = 2, timeoutMs = 1500, backoffMs = 300 } = settings();
  const shard = shardOf(input.band);
  for (let attempt = 1; ; attempt += 1) {
    const answer = await call(shard, path, { ...input, caller: hostname() }, patience ?? timeoutMs);
    if (answer.status < 500) return { ...answer, fields: { shard, band: input.band, rev: answer.body.rev } };
    const willRetry = attempt < attempts && !patience;
    log('warn', 'wallet call failed', { reqId: input.id, shard, attempt, willRetry, err: answer.body.error });
    if (!willRetry) return { ...answer, fields: { shard, band: input.band } };
    await sleep(backoffMs);
  }
}

async function balance(input) {
  const kept = balances.get(input.band);
  if (kept && Date.now() - kept.at < (settings().cacheMs ?? 50))
    return { ...kept, fields: { ...kept.fields, cached: true } };
  const answer = await wallet('/balance', input);
  if (answer.status === 200) balances.set(input.band, { ...answer, at: Date.now() });
  return answer;
}

async function transfer({ id, band, to, cents }) {
  const bands = settings().unsorted ? [band, to] : [band, to].sort();
  const source = await wallet('/balance', { id, band });
  if (source.status !== 200) return source;
  try {
    for (const one of bands) {
      const answer = await wallet('/lock', { id, band: one }, 20000);
      if (answer.status !== 200) return answer;
      await sleep(100);
    }
    const debit = await wallet('/post', { id, band, cents: -cents });
    return debit.status === 200
      ? { ...(await wallet('/post', { id, band: to, cents })), fields: { band, to } }
      : debit;
  } finally {
    await Promise.all(bands.map((one) => wallet('/unlock', { id, band: one })));
  }
}

const ROUTES = {
  '/v1/balance': balance,
  '/v1/transfer': transfer,
  '/v1/topup': (input) => wallet('/post', input),
  '/v1/purchase': (input) => wallet('/post', { ...input, cents: -input.cents }),
};

serve((url, input, inFlight) => {
  const { maxInFlight = 64, keepReceipts } = settings();
  if (inFlight > maxInFlight) return refusal(503, 'server under pressure');
  if (url === '/healthz') return { status: 200, body: {} };
  if (Date.now() > input.issuedAt + 60000)
    return { ...refusal(401, 'token expired'), fields: { issuedAt: new Date(input.issuedAt) } };
  if (keepReceipts) receipts.push(Buffer.alloc(1.5e6, input.id));
  return ROUTES[url]?.(input) ?? refusal(404, 'route not found');
});
