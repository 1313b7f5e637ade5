// Commits invoices on the primary, promotes the standby, and looks for them there.
// Replication is asynchronous. With SAFE=1, system.yaml makes it synchronous.
import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

const [primary, standby] = process.argv.slice(2);

/** Returns the rows. At the timeout psql is ended, and does not cancel its statement. */
async function query(server, sql, timeout = 30_000) {
  const url = `postgresql://shop@${server}/postgres?sslmode=disable&gssencmode=disable`;
  const { stdout } = await promisify(execFile)('psql', ['-XAtq', '-c', sql, url], { timeout });
  return stdout.split('\n').filter(Boolean);
}

await query(primary, 'CREATE TABLE invoices (id int PRIMARY KEY)');
const committed = [];
for (const id of ['1', '2', '3']) {
  try {
    await query(primary, `INSERT INTO invoices VALUES (${id})`, 1500);
    committed.push(id);
  } catch {
    console.log(`no answer to the commit of invoice ${id}`);
  }
  await sleep(200);
}

// As a failover tool does, give the standby a moment to catch up, and then promote it.
await sleep(500);
await query(standby, 'SELECT pg_promote()');
const stored = await query(standby, 'SELECT id FROM invoices ORDER BY id');
const missing = committed.filter((id) => !stored.includes(id));
console.log(`committed: ${committed}; stored: ${stored}`);
if (missing.length > 0) console.error(`the promoted standby lacks committed invoices: ${missing}`);
process.exit(missing.length > 0 ? 1 : 0);
