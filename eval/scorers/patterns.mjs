// Scores match_failure_pattern on real reports: node patterns.mjs PROJECT_DIR CASES.jsonl [--json] [--verbose] [--input symptoms|logs|both]
// A case: { id, symptoms, log, truth: [slugs; empty = no distributed failure] }.
import { readFileSync } from 'node:fs';
import { exitWithUsage, print, startServer } from './server.mjs';

const [projectDir, file, ...flags] = process.argv.slice(2);
if (!file)
  exitWithUsage('patterns.mjs PROJECT_DIR CASES.jsonl [--json] [--verbose] [--input symptoms|logs|both]');
const mode = flags.includes('--input') ? flags[flags.indexOf('--input') + 1] : 'both';
const cases = readFileSync(file, 'utf8')
  .split('\n')
  .filter(Boolean)
  .map((l) => JSON.parse(l));
const client = await startServer(projectDir);
const rows = [];
for (const c of cases) {
  const logs = Array.isArray(c.log) ? c.log.join('\n') : (c.log ?? '');
  if (mode === 'logs' && !logs) continue;
  const args = {
    ...(mode !== 'logs' && c.symptoms && { symptoms: c.symptoms }),
    ...(mode !== 'symptoms' && logs && { logs }),
  };
  const row = { id: c.id, truth: c.truth };
  try {
    const { data, text, ms, result } = await client.call('match_failure_pattern', args);
    if (result.isError || !data) throw new Error(text.slice(0, 300) || 'no structuredContent');
    row.ms = ms;
    row.got = (data.matches ?? []).slice(0, 5).map((m) => [m.pattern, m.score]);
    row.verdict = data.verdict;
    const rank = row.got.findIndex(([slug]) => c.truth.includes(slug));
    if (c.truth.length)
      Object.assign(row, {
        hit1: rank === 0,
        hit3: rank >= 0 && rank < 3,
        rr: rank >= 0 ? 1 / (rank + 1) : 0,
      });
    else row.quiet = data.verdict === 'none' && !row.got.some(([, score]) => score > 0.5);
  } catch (error) {
    row.error = String(error.message).slice(0, 200);
    if (c.truth.length) Object.assign(row, { hit1: false, hit3: false, rr: 0 });
    else row.quiet = false;
  }
  rows.push(row);
  if (flags.includes('--verbose')) print(JSON.stringify(row));
}
await client.stop();
const mean = (l) => (l.length ? +(l.reduce((a, b) => a + Number(b), 0) / l.length).toFixed(3) : null);
const positive = rows.filter((r) => r.truth.length),
  negative = rows.filter((r) => !r.truth.length);
const times = rows
  .map((r) => r.ms)
  .filter(Boolean)
  .sort((a, b) => a - b);
const summary = {
  cases: positive.length,
  hit1: mean(positive.map((r) => r.hit1)),
  hit3: mean(positive.map((r) => r.hit3)),
  mrr: mean(positive.map((r) => r.rr)),
  negatives: negative.length,
  quiet: mean(negative.map((r) => r.quiet)),
  errors: rows.filter((r) => r.error).length,
  p50_ms: +(times[times.length >> 1] ?? 0).toFixed(1),
};
if (flags.includes('--json')) print(JSON.stringify({ summary, rows }, null, 1));
else {
  for (const r of rows.filter((x) => x.hit1 === false || x.quiet === false))
    print(
      `${r.hit3 ? 'top-3' : 'MISS '} ${r.id} wanted ${r.truth.join('/') || 'none'} got ${
        r.error ??
        `${r.verdict} ${(r.got ?? [])
          .slice(0, 3)
          .map((g) => g.join('@'))
          .join(' ')}`
      }`,
    );
  print(JSON.stringify(summary, null, 1));
}
