// Several servers write to one memory database while some are killed at random. No acknowledged write may be lost.
// Usage: npm run bench -- stress-memory [--rounds 20] [--processes 4] [--creates 500]
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { Database } from '../../dist/memory/store/database.js';
import { loadDriver } from '../../dist/memory/store/load-driver.js';
import { CLI, quantile, startClient } from './mcp-client.mjs';

const driver = await loadDriver();

const { values } = parseArgs({
  options: {
    rounds: { type: 'string', default: '20' },
    processes: { type: 'string', default: '4' },
    creates: { type: 'string', default: '500' },
  },
});
const [rounds, processes, creates] = [values.rounds, values.processes, values.creates].map(Number);
const WORDS = 'quorum leader election partition disk timeout replica lag clock skew certificate queue'.split(
  ' ',
);

const folder = mkdtempSync(join(tmpdir(), 'dsdebug-stress-'));
const db = join(folder, 'memory.db');
const acknowledged = new Set();
const errors = [];
const times = [];

/** Runs a server that stores memories in sequence until it finishes or is killed. */
async function work(name, killAfter) {
  const { child, exited, call } = await startClient(process.execPath, [CLI, 'serve', folder], {
    DSDEBUG_DB: db,
  });
  try {
    for (let i = 0; i < creates; i += 1) {
      // The delay lands the kill during a write, between request and response.
      if (i === killAfter) setTimeout(() => child.kill('SIGKILL'), Math.random() * 8);
      const content = `${name} note ${i}: ${WORDS.map((word, j) => ((i * 7 + j) % 3 === 0 ? word : `filler${i % 50}`)).join(' ')}`;
      const { result, ms } = await call('memory_create', { content, tags: [name] });
      times.push(ms);
      if (result.isError) errors.push(result.content[0].text);
      else acknowledged.add(result.structuredContent.id);
    }
    child.stdin.end();
  } catch (error) {
    if (killAfter === undefined) errors.push(`${name}: ${error.message}`);
  }
  await exited;
}

let kills = 0;
for (let round = 0; round < rounds; round += 1) {
  const killed = Array.from({ length: Math.round(processes / 4) }, () =>
    Math.floor(Math.random() * processes),
  );
  kills += new Set(killed).size;
  await Promise.all(
    Array.from({ length: processes }, (_, i) =>
      work(`r${round}p${i}`, killed.includes(i) ? Math.floor(Math.random() * creates) : undefined),
    ),
  );
  const fresh = new Database(driver.open(db, { readOnly: true }));
  const stored = new Set(fresh.column('SELECT id FROM memories'));
  const lost = [...acknowledged].filter((id) => !stored.has(id)).length;
  const integrity = fresh.pragma('integrity_check');
  fresh.close();
  process.stdout.write(
    `${JSON.stringify({ round: round + 1, kills, acknowledged: acknowledged.size, stored: stored.size, lost, integrity, errors: errors.length, create_p50_ms: +quantile(times, 0.5).toFixed(1), create_p99_ms: +quantile(times, 0.99).toFixed(1) })}\n`,
  );
  if (lost > 0 || integrity !== 'ok' || errors.length > 0) {
    process.stdout.write(`FAILED; the memory is kept in ${folder}\n${errors.slice(0, 5).join('\n')}\n`);
    process.exit(1);
  }
}
rmSync(folder, { recursive: true, force: true });
process.stdout.write(
  'ok: no acknowledged write was lost, the database is intact, and no client got an error\n',
);
