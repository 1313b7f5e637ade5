// Compares SQL queries with an analysis of the same input, over MCP: npm run bench -- sql PATH...
// Runs on Linux, where the CPU time of another process can be read.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { CLI, startClient } from './mcp-client.mjs';

const QUERIES = {
  'first query': 'SELECT count(*) FROM logs',
  'count by template': 'SELECT template, count(*) FROM logs GROUP BY 1 ORDER BY 2 DESC LIMIT 10',
  'LIKE by minute': "SELECT bucket(ms, '1m'), count(*) FROM logs WHERE message LIKE '%failed%' GROUP BY 1",
  'percentile of attr': "SELECT node, percentile(attr(attrs, 'size'), 95) FROM logs GROUP BY 1",
  regexp_extract: "SELECT regexp_extract(message, 'batch (\\d+)'), count(*) FROM logs GROUP BY 1 LIMIT 10",
  description: undefined,
};
const TICKS_PER_S = 100;

function cpuSeconds(pid) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ');
  return fields.slice(11, 13).reduce((sum, ticks) => sum + Number(ticks), 0) / TICKS_PER_S;
}

/** Makes the calls in a new server with an empty cache. */
async function measure(path, calls) {
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-bench-'));
  const env = { DSDEBUG_CACHE: folder, DSDEBUG_DB: join(folder, 'memory.db'), DSDEBUG_BUDGET_MS: '3600000' };
  const client = await startClient(process.execPath, [CLI, 'serve', resolve(path, '..')], env);
  for (const [name, tool, input] of calls) {
    const before = cpuSeconds(client.child.pid);
    const { result, ms } = await client.call(tool, { paths: [resolve(path)], ...input });
    if (result.isError) throw new Error(result.content[0].text);
    const cpuS = cpuSeconds(client.child.pid) - before;
    process.stdout.write(`${path}\t${name}\t${cpuS.toFixed(2)} CPU s\t${(ms / 1000).toFixed(2)} wall s\n`);
  }
  client.child.stdin.end();
  await client.exited;
  rmSync(folder, { recursive: true });
}

for (const path of process.argv.slice(2)) {
  await measure(path, [['analysis', 'analyze_logs', {}]]);
  await measure(
    path,
    Object.entries(QUERIES).map(([name, sql]) => [name, 'query_sql', { sql }]),
  );
}
