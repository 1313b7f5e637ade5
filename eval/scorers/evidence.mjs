// Does the first answer of analyze_logs show the lines from which the cause can be read, whatever its verdict says?
//   node evidence.mjs PROJECT_DIR INCIDENTS_DIR [--json] [--only SUBSTRING] [--every N] [--with FOLDER]
// The key lines of an incident are those that its truth.json names as logs/FILE:LINE (model-labelled, knowing the fault).
// One counts as shown when one line of one string of structuredContent holds four fifths of its telling words: those
// that fewer than half of the lines of its file have. So any line of the same kind serves, with or without its header.
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { exitWithUsage, print, startServer } from './server.mjs';

const LONGEST_QUOTE = 400;
const MOST_WORDS = 16;

const [projectDir, incidentsDir, ...flags] = process.argv.slice(2);
if (!incidentsDir)
  exitWithUsage('evidence.mjs PROJECT_DIR INCIDENTS_DIR [--json] [--only TEXT] [--every N] [--with FOLDER]');
const flag = (name, otherwise) => (flags.includes(name) ? flags[flags.indexOf(name) + 1] : otherwise);

const wordsOf = (text) => [
  ...new Set(
    text
      .toLowerCase()
      .replace(/\\[nt]/g, ' ')
      .split(/[^a-z0-9]+/)
      .filter((w) => /^[a-z]{3,}$/.test(w)),
  ),
];
const stringsOf = (value) =>
  typeof value === 'string'
    ? value.split('\n')
    : Object.values(value && typeof value === 'object' ? value : {}).flatMap(stringsOf);

function keyLinesOf(dir, truth) {
  const named = [...JSON.stringify(truth.notes ?? '').matchAll(/logs\/([\w./-]+):(\d+)/g)].map(
    ([, file, line]) => ({ file, line: Number(line) }),
  );
  const listed = (truth.evidence ?? []).map(({ file, line }) => ({
    file: file.replace(/^logs\//, ''),
    line,
  }));
  const places = new Map([...listed, ...named].map((p) => [`${p.file}:${p.line}`, p]));
  return [...places].flatMap(([at, { file, line }]) => {
    const path = join(dir, 'logs', file);
    if (!existsSync(path)) return [];
    const lines = readFileSync(path, 'utf8')
      .split('\n')
      .filter((l, i, all) => l || i < all.length - 1);
    const counts = new Map();
    for (const l of lines) for (const w of wordsOf(l)) counts.set(w, (counts.get(w) ?? 0) + 1);
    const all = wordsOf((lines[line - 1] ?? '').slice(0, LONGEST_QUOTE));
    const telling = all.filter((w) => counts.get(w) * 2 < lines.length);
    const words = (telling.length >= 2 ? telling : all).slice(0, MOST_WORDS);
    return words.length > 0 ? [{ at, words }] : [];
  });
}

const names = readdirSync(resolve(incidentsDir))
  .filter((n) => n.includes(flag('--only', '')) && existsSync(join(incidentsDir, n, 'truth.json')))
  .sort()
  .filter((_, i) => i % Number(flag('--every', 1)) === 0);
const work = mkdtempSync(join(tmpdir(), 'case-'));
const others = flag('--with') && join(work, 'other');
if (others) cpSync(flag('--with'), others, { recursive: true });
const client = await startServer(projectDir, [work]);
const rows = [];
for (const [i, name] of names.entries()) {
  const dir = join(incidentsDir, name),
    truth = JSON.parse(readFileSync(join(dir, 'truth.json'), 'utf8'));
  const keys = truth.invisible || truth.pattern === 'none' ? [] : keyLinesOf(dir, truth);
  if (keys.length === 0) continue;
  const logs = join(work, `case${i}`);
  cpSync(join(dir, 'logs'), logs, { recursive: true });
  const { data = {} } = await client.call('analyze_logs', { paths: others ? [logs, others] : [logs] });
  rmSync(logs, { recursive: true, force: true });
  const quotes = stringsOf(data).map((s) => new Set(wordsOf(s.slice(0, LONGEST_QUOTE))));
  const missing = keys.filter(
    ({ words }) => !quotes.some((q) => words.filter((w) => q.has(w)).length >= 0.8 * words.length),
  );
  const verdictRight = [truth.pattern, ...(truth.also ?? [])].includes(data.findings?.[0]?.pattern);
  rows.push({
    name,
    keys: keys.length,
    missing: missing.map(({ at }) => at),
    verdictRight,
    bytes: Buffer.byteLength(JSON.stringify(data)),
  });
}
await client.stop();
rmSync(work, { recursive: true, force: true });

const sum = (list, of) => list.reduce((total, row) => total + of(row), 0);
const shown = (list) =>
  list.length ? +(1 - sum(list, (r) => r.missing.length) / sum(list, (r) => r.keys)).toFixed(3) : null;
const summary = {
  incidents: rows.length,
  key_lines: sum(rows, (r) => r.keys),
  shown: shown(rows),
  shown_where_verdict_wrong: shown(rows.filter((r) => !r.verdictRight)),
  all_shown: +(rows.filter((r) => r.missing.length === 0).length / rows.length).toFixed(3),
  mean_bytes: Math.round(sum(rows, (r) => r.bytes) / rows.length),
  max_bytes: Math.max(...rows.map((r) => r.bytes)),
};
if (flags.includes('--json')) print(JSON.stringify({ summary, rows }, null, 1));
else {
  for (const r of rows) if (r.missing.length) print(`${r.name.padEnd(44)} lacks ${r.missing.join(' ')}`);
  print(JSON.stringify(summary, null, 1));
}
