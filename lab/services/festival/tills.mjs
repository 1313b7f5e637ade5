// The load: the tills of the stalls. Logs logfmt.
import { randomBytes, randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { call, settings, since } from './common.mjs';

const price = () => randomInt(4, 30) * 50;

async function ask(op, input) {
  const id = randomBytes(5).toString('hex');
  const start = performance.now();
  const { status, body } = await call('gateway', `/v1/${op}`, { id, ...input }, 6000);
  const [level, outcome] = status === 200 ? ['info', 'ok'] : [status < 500 ? 'warn' : 'error', 'failed'];
  const fields = {
    level,
    msg: `${op} ${outcome}`,
    req: id,
    ...input,
    status,
    ...body,
    took: `${since(start)}ms`,
  };
  const pairs = Object.entries(fields).map(
    ([key, value]) => `${key}=${/ /.test(value) ? `"${value}"` : value}`,
  );
  process.stdout.write(`ts=${new Date().toISOString()} ${pairs.join(' ')}\n`);
}

/** Friends share a band, and may pay at two tills at once. */
async function visit() {
  const band = Math.random() < 0.015 ? randomInt(9000, 9999) : randomInt(4100, 4130);
  const pay = () => ask(Math.random() < 0.25 ? 'topup' : 'purchase', { band, cents: price() });
  await Promise.all(Math.random() < 0.25 ? [pay(), pay()] : [pay()]);
  if (Math.random() < 0.7) await ask('balance', { band });
}

/** Two bars settle the deposits for each other's cups. */
function settle() {
  const band = 4200 + 2 * randomInt(8);
  void ask('transfer', { band, to: band + 1, cents: price() });
  void ask('transfer', { band: band + 1, to: band, cents: price() });
}

setInterval(settle, 7000);
setInterval(() => settings().crewBand && ask('purchase', { band: settings().crewBand, cents: 50 }), 60);
for (let i = 0; i < 20000; i += 1) {
  void visit();
  await sleep(randomInt(300, 1700) / (settings().rate ?? 3));
}
process.exit(0);
