// The load: shippers who send declarations, ask for rates and look at their accounts.
import { between, call, HS_CODES, settings, sleep } from './common.mjs';

const ask = (path, body) => void call('api', path, body, 15_000).catch(() => {});
const hsCode = () => HS_CODES[between(0, HS_CODES.length)];
const accountId = () => `ACC-${Math.random() < (settings().oneImporter ?? 0) ? 107 : between(101, 113)}`;

function declare(more) {
  const { pages = between(1, 6) } = settings();
  const invoice = { value: between(500, 20_000) };
  ask('/declarations', { accountId: accountId(), hsCode: hsCode(), pages, invoice, ...more });
}

async function repeat(name, perSecond, act) {
  for (let i = 0; i < 10_000; i += 1) {
    act();
    await sleep(between(200, 1800) / (settings()[name] ?? perSecond));
  }
}

// With arguments: `declare JSON` sends one declaration, `quote N` asks for N rates at once.
const [command, argument] = process.argv.slice(2);
if (command === 'declare') declare(JSON.parse(argument));
else if (command === 'quote')
  for (let i = 0; i < Number(argument); i += 1) ask('/rates', { hsCode: hsCode() });
else
  await Promise.all([
    repeat('declarations', 1.6, declare),
    repeat('quotes', 3, () => ask('/rates', { hsCode: hsCode() })),
    repeat('views', 0.8, () => ask('/accounts', { accountId: accountId() })),
  ]);
