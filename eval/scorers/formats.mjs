// Scores the reading of log formats through query_logs: node formats.mjs PROJECT_DIR SAMPLES.jsonl [--json]
// A sample: { format, lines: [...], expect: { timestamp, level, logger?, message?, node? } }, the expectation for its first record.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exitWithUsage, print, startServer } from './server.mjs';

const [projectDir, file, ...flags] = process.argv.slice(2);
if (!file) exitWithUsage('formats.mjs PROJECT_DIR SAMPLES.jsonl [--json]');
const work = mkdtempSync(join(tmpdir(), 'format-'));
const client = await startServer(projectDir, [work]);
const LEVELS = {
  trace: 'debug',
  debug: 'debug',
  verbose: 'debug',
  fine: 'debug',
  info: 'info',
  information: 'info',
  informational: 'info',
  log: 'info',
  notice: 'info',
  warn: 'warn',
  warning: 'warn',
  error: 'error',
  err: 'error',
  severe: 'error',
  fatal: 'fatal',
  critical: 'fatal',
  crit: 'fatal',
  panic: 'fatal',
  emerg: 'fatal',
  alert: 'fatal',
};
const level = (l) => LEVELS[String(l ?? '').toLowerCase()] ?? (l == null ? null : String(l).toLowerCase());
const tally = { time: [0, 0], level: [0, 0], node: [0, 0], multiline: [0, 0] },
  rows = [];
for (const [i, s] of readFileSync(file, 'utf8')
  .split('\n')
  .filter(Boolean)
  .map((l) => JSON.parse(l))
  .entries()) {
  const path = join(work, `f${i}.log`);
  writeFileSync(path, `${s.lines.join('\n')}\n`);
  const row = { format: s.format, wrong: [] };
  let first, total;
  try {
    const { data, text, result } = await client.call('query_logs', { paths: [path], limit: 50 });
    if (result.isError || !data) throw new Error(text.slice(0, 160));
    first = data.records?.[0];
    total = data.total;
  } catch (error) {
    row.error = String(error.message).slice(0, 160);
  }
  const check = (key, want, got) => {
    tally[key][1] += 1;
    if (JSON.stringify(want) === JSON.stringify(got)) tally[key][0] += 1;
    else row.wrong.push(`${key}: want ${want} got ${got}`);
  };
  // A log without a year: which one is meant cannot be known from a sample, so month to millisecond are compared.
  const clip = (iso) =>
    iso ? new Date(iso).toISOString().replace(/^[+-]?\d+-/, s.expect.yearless ? '' : '$&') : null;
  if (s.expect.timestamp) {
    let got = null;
    try {
      got = clip(first?.time);
    } catch {
      got = first?.time;
    }
    check('time', clip(s.expect.timestamp), got);
  }
  if (s.expect.level) check('level', level(s.expect.level), level(first?.level));
  if (s.expect.node) check('node', String(s.expect.node), first?.node ? String(first.node) : null);
  if (s.lines.length > 1 && s.expect.events) check('multiline', s.expect.events, total);
  rows.push(row);
}
await client.stop();
rmSync(work, { recursive: true, force: true });
if (!flags.includes('--json'))
  for (const r of rows.filter((x) => x.wrong.length || x.error))
    print(`${r.format}: ${r.error ?? r.wrong.join('; ')}`);
print(
  JSON.stringify(
    {
      summary: Object.fromEntries(Object.entries(tally).map(([k, [a, b]]) => [k, `${a}/${b}`])),
      ...(flags.includes('--json') && { rows }),
    },
    null,
    1,
  ),
);
