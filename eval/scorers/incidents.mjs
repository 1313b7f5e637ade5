// Scores analyze_logs on labeled incidents: real clusters whose fault is known.
//   node incidents.mjs PROJECT_DIR INCIDENTS_DIR [--json] [--only SUBSTRING] [--every N] [--with FOLDER] [--verbose]
// --with puts the files of FOLDER (healthy logs of other services, say) beside each incident's own: is it still found?
// INCIDENTS_DIR/NAME/{logs/,truth.json}. Called as a user would: the tool sees a neutral copy of the logs folder
// (its path names neither system nor fault) and no other option. `named`: the first finding is accepted and the verdict calls it the root cause.
import {
  copyFileSync,
  cpSync,
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { exitWithUsage, print, startServer } from './server.mjs';

const [projectDir, incidentsDir, ...flags] = process.argv.slice(2);
if (!incidentsDir)
  exitWithUsage('incidents.mjs PROJECT_DIR INCIDENTS_DIR [--json] [--only TEXT] [--verbose]');
const only = flags.includes('--only') ? flags[flags.indexOf('--only') + 1] : '';
const verbose = flags.includes('--verbose');
const hay = flags.includes('--with') ? resolve(flags[flags.indexOf('--with') + 1]) : null;
const every = flags.includes('--every') ? Number(flags[flags.indexOf('--every') + 1]) : 1;

const cases = readdirSync(resolve(incidentsDir))
  .filter(
    (n) =>
      n.includes(only) && ['truth.json', 'logs'].every((part) => existsSync(join(incidentsDir, n, part))),
  )
  .sort()
  .filter((_, i) => i % every === 0);
const work = mkdtempSync(join(tmpdir(), 'case-'));
const client = await startServer(projectDir, [work]);
const rows = [];
for (const [i, name] of cases.entries()) {
  const truth = JSON.parse(readFileSync(join(incidentsDir, name, 'truth.json'), 'utf8'));
  if (truth.invisible) continue;
  const logs = join(work, `case${i}`);
  cpSync(join(incidentsDir, name, 'logs'), logs, { recursive: true });
  if (hay) linkTree(hay, join(logs, 'other'));
  const row = { name, system: truth.system, pattern: truth.pattern };
  try {
    const { data, text, ms, result } = await client.call('analyze_logs', { paths: [logs] });
    if (result.isError || !data) throw new Error(text.slice(0, 300) || 'no structuredContent');
    score(row, truth, data, text, ms);
  } catch (error) {
    row.error = String(error.message).slice(0, 300);
  }
  rows.push(row);
  if (verbose) print(JSON.stringify(row));
  rmSync(logs, { recursive: true, force: true });
}
await client.stop();
rmSync(work, { recursive: true, force: true });

function score(row, truth, data, text, ms) {
  const findings = data.findings ?? [];
  row.ms = Math.round(ms);
  row.chars = text.length;
  row.top = findings
    .slice(0, 3)
    .map((f) => `${f.pattern}@${f.confidence}[${(f.culprits ?? []).join(',')}]${f.severity}`);
  const grave = findings.filter((f) => f.severity === 'high' || f.severity === 'critical');
  row.evidence = verifyEvidence(findings, data.root ?? '/');
  row.confidences = [];
  if (truth.pattern === 'none') {
    row.healthy = true;
    row.false_alarms = grave.length;
    for (const f of grave) row.confidences.push([f.confidence, 0]);
    return;
  }
  const accepted = new Set([truth.pattern, ...(truth.also ?? [])]);
  row.hit1 = findings[0]?.pattern === truth.pattern;
  row.hit3 = findings.slice(0, 3).some((f) => f.pattern === truth.pattern);
  row.hit1_lenient = accepted.has(findings[0]?.pattern);
  row.named = row.hit1_lenient && /root cause/i.test(data.verdict);
  for (const f of grave) row.confidences.push([f.confidence, accepted.has(f.pattern) ? 1 : 0]);
  row.spurious = grave.filter((f) => !accepted.has(f.pattern)).length;
  const hit =
    findings.slice(0, 3).find((f) => f.pattern === truth.pattern) ??
    findings.slice(0, 3).find((f) => accepted.has(f.pattern));
  if (truth.culprits?.length) {
    const clean = (n) =>
      basename(String(n))
        .replace(/\.log$/, '')
        .toLowerCase();
    const names = (list) =>
      list.flatMap((n) => [
        clean(n),
        clean(truth.nodes?.[n]?.log ?? n),
        ...(truth.nodes?.[n]?.ip ? [truth.nodes[n].ip] : []),
      ]);
    const is = (n, list) => names(list).some((w) => n === w || n.split(/[^a-z0-9.]+/).includes(w));
    const got = (hit?.culprits ?? []).map(clean),
      accepted = truth.culprits_accepted ?? truth.culprits;
    row.culprit =
      got.some((n) => is(n, truth.culprits)) &&
      got.every((n) => is(n, accepted)) &&
      got.length <= accepted.length;
  }
  if (truth.start && hit?.start)
    row.onset_s = Math.round((Date.parse(hit.start) - Date.parse(truth.start)) / 1000);
}

/** The same files under another folder, without copying where the file system allows. */
function linkTree(from, to) {
  mkdirSync(to, { recursive: true });
  for (const e of readdirSync(from, { withFileTypes: true })) {
    if (e.isDirectory()) linkTree(join(from, e.name), join(to, e.name));
    else
      try {
        linkSync(join(from, e.name), join(to, e.name));
      } catch {
        copyFileSync(join(from, e.name), join(to, e.name));
      }
  }
}

/** Share of evidence rows whose file and line exist and hold the quoted text. */
function verifyEvidence(findings, root) {
  let good = 0,
    all = 0;
  const bad = [];
  const lines = new Map();
  for (const f of findings)
    for (const e of f.evidence ?? []) {
      all += 1;
      try {
        const path = resolve(root, e.file);
        if (!lines.has(e.file)) lines.set(e.file, readFileSync(path, 'utf8').split('\n'));
        const line = lines.get(e.file)[e.line - 1] ?? '';
        const wanted = String(e.text ?? '')
          .replace(/(…|\.\.\.)$/, '')
          .split(/[*•█]{3,}|\[REDACTED[^\]]*\]/)[0]
          .trim()
          .split('\n')[0];
        if (wanted.length > 0 && line.includes(wanted)) good += 1;
        else bad.push(`${basename(e.file)}:${e.line}`);
      } catch {
        bad.push(`${e.file}:${e.line}`);
      }
    }
  return { good, all, bad: bad.slice(0, 3) };
}

const faulty = rows.filter((r) => !r.healthy),
  healthy = rows.filter((r) => r.healthy);
const share = (list, key) => {
  const known = list.filter((r) => r[key] !== undefined);
  return known.length ? +(known.filter((r) => r[key]).length / known.length).toFixed(3) : null;
};
// A case that ended in an error counts as a miss in every measure.
for (const r of faulty)
  if (r.error)
    Object.assign(r, { hit1: false, hit3: false, hit1_lenient: false, named: false, culprit: false });
const onsets = faulty
  .map((r) => r.onset_s)
  .filter((v) => v !== undefined)
  .map(Math.abs)
  .sort((a, b) => a - b);
const evidence = rows.reduce(
  (a, r) => ({ good: a.good + (r.evidence?.good ?? 0), all: a.all + (r.evidence?.all ?? 0) }),
  { good: 0, all: 0 },
);
const confident = rows.flatMap((r) => r.confidences ?? []).filter(([c]) => c >= 0.8);
const summary = {
  incidents: faulty.length,
  healthy: healthy.length,
  errors: rows.filter((r) => r.error).length,
  hit1: share(faulty, 'hit1'),
  hit1_lenient: share(faulty, 'hit1_lenient'),
  hit3: share(faulty, 'hit3'),
  named: share(faulty, 'named'),
  culprit: share(faulty, 'culprit'),
  onset_within_10s: onsets.length ? +(onsets.filter((v) => v <= 10).length / faulty.length).toFixed(3) : 0,
  spurious_per_incident: faulty.length
    ? +(faulty.reduce((a, r) => a + (r.spurious ?? 0), 0) / faulty.length).toFixed(2)
    : 0,
  false_alarms_per_healthy: healthy.length
    ? +(healthy.reduce((a, r) => a + (r.error ? 1 : r.false_alarms), 0) / healthy.length).toFixed(2)
    : 0,
  evidence_valid: evidence.all ? +(evidence.good / evidence.all).toFixed(4) : 0,
  precision_at_0_8: confident.length
    ? +(confident.filter(([, ok]) => ok).length / confident.length).toFixed(3)
    : null,
  by_system: Object.fromEntries(
    [...new Set(faulty.map((r) => r.system))].map((s) => {
      const l = faulty.filter((r) => r.system === s);
      return [
        s,
        `hit1 ${l.filter((r) => r.hit1).length}/${l.length}, culprit ${l.filter((r) => r.culprit).length}`,
      ];
    }),
  ),
};
if (flags.includes('--json')) print(JSON.stringify({ summary, rows }, null, 1));
else {
  for (const r of rows) {
    const mark = r.error
      ? 'ERROR '
      : r.healthy
        ? r.false_alarms
          ? 'ALARM '
          : 'quiet '
        : r.hit1
          ? 'hit   '
          : r.hit3
            ? 'top-3 '
            : 'MISS  ';
    print(
      `${mark} ${r.name.padEnd(44)} ${r.error ?? `${r.culprit === false ? 'wrong culprit; ' : ''}${r.onset_s !== undefined ? `onset ${r.onset_s}s; ` : ''}${r.top.join(' | ')}`}`,
    );
  }
  print(JSON.stringify(summary, null, 1));
}
