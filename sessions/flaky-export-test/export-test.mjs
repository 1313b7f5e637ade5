// Tests that an export has the orders that were just created. Exits with 1 if it does not.
// Usage: node export-test.mjs LOG_FOLDER [--fixed]

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { openLog } from './log.mjs';

const ORDERS = ['book', 'lamp', 'chair'];
const SETTLE_MS = 30;
const [folder, option] = process.argv.slice(2);

mkdirSync(folder, { recursive: true });
const log = openLog(folder, 'test');
const store = fork(new URL('store.mjs', import.meta.url), [folder]);
await once(store, 'message');

async function ask(message) {
  store.send(message);
  const [answer] = await once(store, 'message');
  return answer;
}

log('INFO', 'creating the orders');
if (option === '--fixed') await ask({ type: 'insert', rows: ORDERS, waitsForCommit: true });
else {
  await ask({ type: 'insert', rows: ORDERS });
  await sleep(SETTLE_MS);
}

const { rows } = await ask({ type: 'select' });
log('INFO', `export written rows=${rows.length}`);

if (rows.length === ORDERS.length) log('INFO', 'test passed');
else {
  log('ERROR', 'AssertionError: the export differs from the expected file');
  process.exitCode = 1;
}
// The store finishes its batch before it exits.
store.disconnect();
