// A store that commits its inserts in batches. It is started by export-test.mjs, and answers that process's messages.

import { setTimeout as sleep } from 'node:timers/promises';
import { openLog } from './log.mjs';

const COMMIT_INTERVAL_MS = 60;
const log = openLog(process.argv[2], 'store');
const committed = [];

/** Rows become visible at the next tick of the commit clock. */
async function commit(rows) {
  await sleep(COMMIT_INTERVAL_MS - (Date.now() % COMMIT_INTERVAL_MS));
  committed.push(...rows);
  log('INFO', `batch committed size=${rows.length}`);
}

process.on('message', async ({ type, rows, waitsForCommit }) => {
  if (type === 'insert') {
    log('INFO', 'insert accepted');
    const done = commit(rows);
    if (waitsForCommit) await done;
    process.send({});
  } else {
    log('INFO', 'select on orders answered');
    process.send({ rows: committed });
  }
});

log('INFO', 'store is ready');
process.send({});
