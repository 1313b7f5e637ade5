// Scores memory_search on real debugging sessions: node memory.mjs PROJECT_DIR CORPUS.jsonl QUERIES.jsonl [--json] [--copies N]
// Stores every corpus entry with memory_create in a fresh database, then asks each query with memory_search (limit 10).
// --copies N also stores N synthetic neighbours, to see whether quality and speed hold in a large store.
import { readFileSync } from 'node:fs';
import { exitWithUsage, print, startServer } from './server.mjs';

const [projectDir, corpusFile, queriesFile, ...flags] = process.argv.slice(2);
if (!queriesFile) exitWithUsage('memory.mjs PROJECT_DIR CORPUS.jsonl QUERIES.jsonl [--json] [--copies N]');
const read = (f) =>
  readFileSync(f, 'utf8')
    .split('\n')
    .filter(Boolean)
    .map((l) => JSON.parse(l));
const corpus = read(corpusFile),
  queries = read(queriesFile);
const client = await startServer(projectDir);
const idOf = new Map(),
  createMs = [];
for (const entry of corpus) {
  const { data, ms, text } = await client.call('memory_create', {
    content: entry.content,
    title: entry.title,
    type: entry.type ?? 'episodic',
    importance: entry.importance ?? 0.7,
    tags: entry.tags ?? [],
  });
  if (!data?.id) throw new Error(`memory_create failed: ${text.slice(0, 300)}`);
  idOf.set(data.id, entry.id);
  createMs.push(ms);
}
const copies = flags.includes('--copies') ? Number(flags[flags.indexOf('--copies') + 1]) : 0;
for (let i = 0; i < copies; i++) {
  const a = corpus[i % corpus.length],
    b = corpus[(i * 7 + 3) % corpus.length];
  const words = `${a.content} ${b.content}`.split(/\s+/).filter((_, j) => (j * 31 + i) % 5 === 0);
  const { ms } = await client.call('memory_create', {
    content: `${words.join(' ')} (run ${i})`,
    title: `Routine check ${i}`,
    type: 'episodic',
    importance: 0.2,
    tags: ['routine'],
  });
  createMs.push(ms);
}
const rows = [];
for (const q of queries) {
  const { data, ms } = await client.call('memory_search', { query: q.query, limit: 10 });
  const got = (data?.results ?? []).map((r) => idOf.get(r.id) ?? '?');
  const rank = got.findIndex((id) => q.relevant.includes(id));
  rows.push({
    query: q.query,
    kind: q.kind,
    hit1: rank === 0,
    hit5: rank >= 0 && rank < 5,
    rr: rank >= 0 ? 1 / (rank + 1) : 0,
    ms,
  });
}
await client.stop();
const mean = (l) => (l.length ? +(l.reduce((a, b) => a + Number(b), 0) / l.length).toFixed(3) : null);
const pct = (l, p) => {
  const s = [...l].sort((a, b) => a - b);
  return +s[Math.min(s.length - 1, Math.floor(s.length * p))].toFixed(2);
};
const summary = {
  stored: corpus.length + copies,
  queries: rows.length,
  recall1: mean(rows.map((r) => r.hit1)),
  recall5: mean(rows.map((r) => r.hit5)),
  mrr: mean(rows.map((r) => r.rr)),
  by_kind: Object.fromEntries(
    [...new Set(rows.map((r) => r.kind))].map((k) => [
      k,
      {
        n: rows.filter((r) => r.kind === k).length,
        recall5: mean(rows.filter((r) => r.kind === k).map((r) => r.hit5)),
        mrr: mean(rows.filter((r) => r.kind === k).map((r) => r.rr)),
      },
    ]),
  ),
  create_p50_ms: pct(createMs, 0.5),
  create_p99_ms: pct(createMs, 0.99),
  search_p50_ms: pct(
    rows.map((r) => r.ms),
    0.5,
  ),
  search_p99_ms: pct(
    rows.map((r) => r.ms),
    0.99,
  ),
};
print(JSON.stringify(flags.includes('--json') ? { summary, rows } : summary, null, 1));
