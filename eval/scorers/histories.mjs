// Scores check_history on histories with known verdicts: node histories.mjs PROJECT_DIR CASES.json HISTORIES_DIR [--json] [--only TEXT]
// CASES.json: rows { file | history, format, model, opts?, expected: true|false|"unknown" }. `file` is relative to HISTORIES_DIR.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { exitWithUsage, print, startServer } from './server.mjs';

const [projectDir, casesFile, historiesDir, ...flags] = process.argv.slice(2);
if (!historiesDir) exitWithUsage('histories.mjs PROJECT_DIR CASES.json HISTORIES_DIR [--json] [--only TEXT]');
const only = flags.includes('--only') ? flags[flags.indexOf('--only') + 1] : '';
const cases = JSON.parse(readFileSync(casesFile, 'utf8')).filter(
  (c) => (c.file ?? c.id ?? '').includes(only) || (c.id ?? '').includes(only),
);
const work = mkdtempSync(join(tmpdir(), 'history-'));
const client = await startServer(projectDir, [work, resolve(historiesDir)]);
const rows = [];
for (const [i, c] of cases.entries()) {
  let path = c.file && join(resolve(historiesDir), c.file.replace(/^histories\//, ''));
  if (!path) {
    path = join(work, `h${i}.jsonl`);
    writeFileSync(path, c.history.map((o) => JSON.stringify(o)).join('\n'));
  }
  const args = { path, timeout_ms: 60_000, ...modelArguments(c) };
  const row = { name: c.id ?? c.file, model: args.model, want: c.expected };
  try {
    const { data, ms, text, result } = await client.call('check_history', args);
    if (result.isError || !data) throw new Error(text.slice(0, 200));
    row.got = data.verdict;
    row.ms = Math.round(ms);
    row.anomalies = [...new Set((data.anomalies ?? []).map((a) => a.type))];
    const want = c.expected === true ? 'valid' : c.expected === false ? 'invalid' : 'unknown';
    row.ok = row.got === want;
    if (c.expected_anomalies?.length && row.ok && want === 'invalid')
      row.types_ok = c.expected_anomalies.every((t) => row.anomalies.includes(t));
  } catch (error) {
    row.ok = false;
    row.error = String(error.message).slice(0, 200);
  }
  rows.push(row);
}
await client.stop();
rmSync(work, { recursive: true, force: true });

/** The case's model in the words of the contract. */
function modelArguments(c) {
  const m = c.model;
  if (m.startsWith('cas-register(init nil'))
    return { model: 'cas-register', initial_value: null, nil_read: 'absent' };
  if (m.startsWith('cas-register(init 0'))
    return { model: 'cas-register', initial_value: 0, nil_read: 'unknown' };
  if (m.startsWith('kv'))
    return { model: 'kv', initial_value: '', partition: !m.includes('not partitioned') };
  if (m.startsWith('mutex')) return { model: 'mutex' };
  if (m.startsWith('multi-register')) return { model: 'multi-register', initial_value: { x: 0, y: 0 } };
  if (m.startsWith('bank')) return { model: 'bank', allow_negative: m.includes('negative balances allowed') };
  if (m.startsWith('long-fork')) return { model: 'long-fork', group_size: 3 };
  if (m === 'list-append serializable') return { model: 'list-append', consistency_models: ['serializable'] };
  const o = c.opts ?? {};
  return {
    model: m,
    ...(o['consistency-models'] && { consistency_models: o['consistency-models'] }),
    ...(o.anomalies && { anomalies: o.anomalies }),
    ...(o['linearizable-keys?'] !== undefined && { linearizable_keys: o['linearizable-keys?'] }),
    ...(o['sequential-keys?'] !== undefined && { sequential_keys: o['sequential-keys?'] }),
    ...(o['wfr-keys?'] !== undefined && { wfr_keys: o['wfr-keys?'] }),
  };
}
const groups = new Map();
for (const r of rows) {
  const key = String(r.name).startsWith('elle')
    ? String(r.name).replace(/-\d+$/, '')
    : String(r.name)
        .split('/')
        .slice(1, 3)
        .filter((p) => !/\.\w+$/.test(p))
        .join('/');
  groups.set(key, [...(groups.get(key) ?? []), r]);
}
const summary = Object.fromEntries(
  [...groups].map(([k, l]) => [
    k,
    `${l.filter((r) => r.ok).length}/${l.length}, types ${l.filter((r) => r.types_ok).length}/${l.filter((r) => r.types_ok !== undefined).length}, sum ${l.reduce((a, r) => a + (r.ms ?? 0), 0)} ms, worst ${Math.max(...l.map((r) => r.ms ?? 0))} ms`,
  ]),
);
if (!flags.includes('--json'))
  for (const r of rows.filter((x) => !x.ok))
    print(`wrong ${r.name} (${r.model}) want ${r.want} got ${r.got ?? r.error}`);
print(JSON.stringify(flags.includes('--json') ? { summary, rows } : summary, null, 1));
