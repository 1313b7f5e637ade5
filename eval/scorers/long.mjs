// Scores analyze_logs on long runs with several incidents: node long.mjs PROJECT_DIR LONG_DIR [--json]
// LONG_DIR/NAME/{logs/,truth.json}, truth.json: { incidents: [{ pattern, also, culprits, start, end, invisible? }], benign: [...] }.
// An incident is found when a finding of role root-cause (or without a role) with an accepted pattern begins within 30 s of it.
// A grave finding of role root-cause that begins in no incident's time (15 s before it to 60 s after its end) is a false alarm.
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { exitWithUsage, print, startServer } from './server.mjs';

const [projectDir, longDir, ...flags] = process.argv.slice(2);
if (!longDir) exitWithUsage('long.mjs PROJECT_DIR LONG_DIR [--json]');
const work = mkdtempSync(join(tmpdir(), 'case-'));
const client = await startServer(projectDir, [work]);
const rows = [];
for (const [i, name] of readdirSync(resolve(longDir))
  .filter((n) => existsSync(join(longDir, n, 'truth.json')))
  .sort()
  .entries()) {
  const truth = JSON.parse(readFileSync(join(longDir, name, 'truth.json'), 'utf8'));
  const logs = join(work, `case${i}`);
  cpSync(join(longDir, name, 'logs'), logs, { recursive: true });
  const visible = truth.incidents.filter((t) => !t.invisible);
  const row = {
    name,
    incidents: visible.length,
    found: 0,
    pattern_exact: 0,
    culprit: 0,
    false_alarms: 0,
    missed: [],
    alarms: [],
  };
  try {
    const { data, text, ms, bytes, result } = await client.call('analyze_logs', { paths: [logs] });
    if (result.isError || !data) throw new Error(text.slice(0, 200));
    Object.assign(row, { ms: Math.round(ms), bytes });
    const roots = (data.findings ?? []).filter(
      (f) =>
        (f.role ?? 'root-cause') === 'root-cause' &&
        (f.severity === 'high' || f.severity === 'critical' || f.severity === 'medium'),
    );
    const at = (v) => Date.parse(v);
    for (const t of visible) {
      const near = roots.filter((f) => f.start && Math.abs(at(f.start) - at(t.start)) <= 30_000);
      const hit =
        near.find((f) => f.pattern === t.pattern) ?? near.find((f) => (t.also ?? []).includes(f.pattern));
      if (!hit) {
        row.missed.push(`${t.start.slice(11, 19)} ${t.pattern} [${t.culprits}]`);
        continue;
      }
      row.found += 1;
      if (hit.pattern === t.pattern) row.pattern_exact += 1;
      const clean = (n) =>
        basename(String(n))
          .replace(/\.log$/, '')
          .toLowerCase();
      const want = (t.culprits_accepted ?? t.culprits).flatMap((n) => [
        clean(n),
        truth.nodes?.[n]?.ip ?? clean(n),
      ]);
      const got = (hit.culprits ?? []).map(clean);
      if (got.length && got.every((n) => want.some((w) => n === w || n.split(/[^a-z0-9.]+/).includes(w))))
        row.culprit += 1;
    }
    for (const f of roots.filter((x) => x.severity !== 'medium')) {
      if (
        !truth.incidents.some(
          (t) => at(f.start) >= at(t.start) - 15_000 && at(f.start) <= at(t.end ?? truth.end) + 60_000,
        )
      ) {
        row.false_alarms += 1;
        row.alarms.push(`${String(f.start).slice(11, 19)} ${f.pattern} [${f.culprits}]`);
      }
    }
  } catch (error) {
    row.error = String(error.message).slice(0, 200);
    row.missed = visible.map((t) => t.pattern);
  }
  rows.push(row);
  rmSync(logs, { recursive: true, force: true });
}
await client.stop();
rmSync(work, { recursive: true, force: true });
const sum = (k) => rows.reduce((a, r) => a + r[k], 0);
const summary = {
  runs: rows.length,
  incidents: sum('incidents'),
  recall: +(sum('found') / sum('incidents')).toFixed(3),
  pattern_exact: +(sum('pattern_exact') / sum('incidents')).toFixed(3),
  culprit: +(sum('culprit') / sum('incidents')).toFixed(3),
  false_alarms_per_run: +(sum('false_alarms') / rows.length).toFixed(2),
};
if (!flags.includes('--json'))
  for (const r of rows)
    print(
      `${r.name}: ${r.found}/${r.incidents}${r.error ? ` ERROR ${r.error}` : ''}${r.missed.length ? `; missed ${r.missed.join(', ')}` : ''}${r.alarms.length ? `; alarms ${r.alarms.join(', ')}` : ''}`,
    );
print(JSON.stringify(flags.includes('--json') ? { summary, rows } : summary, null, 1));
