// Scores reconstruct_trace on vector-clock logs: node causality.mjs PROJECT_DIR CASES.json LOGS_DIR [--json]
// CASES.json: rows { file, parser_js, delimiter, executions: [{ label, events, hosts, message_edges, concurrent_pairs }] }.
import { readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { exitWithUsage, print, startServer } from './server.mjs';

const [projectDir, casesFile, logsDir, ...flags] = process.argv.slice(2);
if (!logsDir) exitWithUsage('causality.mjs PROJECT_DIR CASES.json LOGS_DIR [--json]');
const client = await startServer(projectDir, [resolve(logsDir)]);
const rows = [];
for (const c of JSON.parse(readFileSync(casesFile, 'utf8'))) {
  const row = { name: basename(c.file), executions: c.executions.length };
  try {
    const { data, ms, text, result } = await client.call('reconstruct_trace', {
      paths: [join(resolve(logsDir), basename(c.file))],
      parser: c.parser_js,
      ...(c.delimiter && { execution_delimiter: c.delimiter }),
    });
    if (result.isError || !data?.causality) throw new Error(text.slice(0, 200) || 'no causality');
    const got = data.causality.executions ?? [data.causality];
    const pick = (e) => [
      e.events,
      typeof e.hosts === 'number' ? e.hosts : e.hosts.length,
      e.messages ?? e.message_edges,
      e.concurrent_pairs,
    ];
    row.ms = Math.round(ms);
    row.want = c.executions.map(pick);
    row.got = got.map(pick);
    row.right = row.want.filter((w, i) => JSON.stringify(w) === JSON.stringify(row.got[i])).length;
  } catch (error) {
    row.right = 0;
    row.error = String(error.message).slice(0, 200);
  }
  rows.push(row);
}
await client.stop();
const total = rows.reduce((a, r) => a + r.executions, 0),
  right = rows.reduce((a, r) => a + r.right, 0);
if (!flags.includes('--json'))
  for (const r of rows.filter((x) => x.right < x.executions))
    print('wrong', r.name, r.error ?? `want ${JSON.stringify(r.want)} got ${JSON.stringify(r.got)}`);
print(
  JSON.stringify(
    {
      summary: { executions: `${right}/${total}`, worst_ms: Math.max(...rows.map((r) => r.ms ?? 0)) },
      ...(flags.includes('--json') && { rows }),
    },
    null,
    1,
  ),
);
