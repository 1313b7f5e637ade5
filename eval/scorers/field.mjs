// Scores analyze_logs on logs that other people's systems wrote, and on small inputs in the shape of public bug reports.
//   node field.mjs PROJECT_DIR FIELD_DIR [--json] [--only SUBSTRING] [--baseline] [--no-symptom]
// FIELD_DIR/NAME/{logs/,truth.json,baseline/?}. truth: healthy | decisive (phrases: any one gives the cause away), patterns?, culprits?,
// facts? (lists of phrases: one of each list should be told), symptom? (passed to the tool if it takes one). NAME-again, a second run of the same incident, is skipped.
//   shown           a decisive phrase stands anywhere in the first answer
//   led             the first finding has an accepted pattern or quotes a decisive phrase, or a verdict that claims no root cause quotes one in its first 500 characters
//   misled          the verdict says "root cause", and the run is healthy or the first finding does not lead
//   sure_and_wrong  the first finding is high or critical with confidence 0.8 or more, and does not lead
//   all_clear       the verdict begins "No failure" though the logs hold a decisive phrase
//   alarm           a finding of severity high or critical in a healthy run
//   facts           the share of the facts that stand in the first answer
//   healthy_episodes  how many episodes a healthy run gets
//   bytes           the size of the first answer
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { exitWithUsage, print, startServer } from './server.mjs';

const [projectDir, fieldDir, ...flags] = process.argv.slice(2);
if (!fieldDir) exitWithUsage('field.mjs PROJECT_DIR FIELD_DIR [--json] [--only TEXT] [--baseline]');
const only = flags.includes('--only') ? flags[flags.indexOf('--only') + 1] : '';
const withBaseline = flags.includes('--baseline');

const stringsOf = (value) =>
  typeof value === 'string'
    ? [value]
    : Object.values(value && typeof value === 'object' ? value : {}).flatMap(stringsOf);
const holds = (value, phrases) =>
  stringsOf(value).some((s) => phrases.some((p) => s.toLowerCase().includes(p.toLowerCase())));
const isGrave = (finding) => finding.severity === 'high' || finding.severity === 'critical';

function judge(truth, data) {
  const findings = data.findings ?? [],
    [first] = findings,
    claims = /root cause/i.test(data.verdict ?? '');
  const common = {
    bytes: Buffer.byteLength(JSON.stringify(data)),
    ...(truth.facts && {
      facts: truth.facts.filter((phrases) => holds(data, phrases)).length / truth.facts.length,
    }),
  };
  if (truth.healthy)
    return {
      ...common,
      alarm: findings.some(isGrave),
      misled: claims,
      healthy_episodes: data.episodes?.length ?? 0,
    };
  const byPlaceAlone =
    !truth.patterns &&
    truth.decisive.length === 0 &&
    truth.culprits?.some((c) => first?.culprits?.some((n) => n.includes(c)));
  const leads =
    first !== undefined &&
    Boolean(
      truth.patterns?.includes(first.pattern) ||
        holds([first.title, first.summary, first.evidence], truth.decisive) ||
        byPlaceAlone,
    );
  const wrong = {
    sure_and_wrong: first !== undefined && isGrave(first) && first.confidence >= 0.8 && !leads,
    misled: claims && !leads,
  };
  if (truth.decisive.length === 0) return { ...common, ...wrong };
  return {
    ...common,
    ...wrong,
    shown: holds(data, truth.decisive),
    led: leads || (!claims && holds(data.verdict?.slice(0, 500), truth.decisive)),
    all_clear: /^No failure/i.test(data.verdict ?? ''),
  };
}

const names = readdirSync(resolve(fieldDir))
  .filter(
    (n) =>
      n.includes(only) &&
      !n.endsWith('-again') &&
      existsSync(join(fieldDir, n, withBaseline ? 'baseline' : 'truth.json')),
  )
  .sort();
const work = mkdtempSync(join(tmpdir(), 'case-'));
const client = await startServer(projectDir, [work]);
const takesSymptom =
  !flags.includes('--no-symptom') &&
  'symptom' in
    (await client.request('tools/list', {})).tools.find((t) => t.name === 'analyze_logs').inputSchema
      .properties;
const rows = [];
for (const [i, name] of names.entries()) {
  const truth = JSON.parse(readFileSync(join(fieldDir, name, 'truth.json'), 'utf8'));
  const logs = join(work, `case${i}`),
    baseline = join(work, `usual${i}`);
  cpSync(join(fieldDir, name, 'logs'), logs, { recursive: true });
  if (withBaseline) cpSync(join(fieldDir, name, 'baseline'), baseline, { recursive: true });
  const { data, text, result } = await client.call('analyze_logs', {
    paths: [logs],
    ...(withBaseline && { baseline_paths: [baseline] }),
    ...(takesSymptom && truth.symptom && { symptom: truth.symptom }),
  });
  const first = data?.findings?.[0];
  const said = result.isError
    ? `ERROR ${text.slice(0, 120)}`
    : first
      ? `${first.pattern}@${first.confidence} ${first.severity}`
      : 'nothing';
  rows.push({
    name,
    set: truth.set,
    said,
    ...judge(truth, data ?? {}),
    ...(result.isError && truth.healthy && { alarm: true }),
  });
  for (const dir of [logs, baseline]) rmSync(dir, { recursive: true, force: true });
}
await client.stop();
rmSync(work, { recursive: true, force: true });

const MEASURES = ['shown', 'led', 'misled', 'sure_and_wrong', 'all_clear', 'alarm'];
const tally = (list, key) => {
  const known = list.filter((r) => key in r);
  return [known.filter((r) => r[key]).length, known.length];
};
const mean = (key) => {
  const known = rows.filter((r) => key in r);
  return known.length
    ? +(known.reduce((sum, r) => sum + r[key], 0) / known.length).toFixed(key === 'bytes' ? 0 : 3)
    : null;
};
const summary = {
  ...Object.fromEntries(
    MEASURES.map((key) => {
      const [yes, all] = tally(rows, key);
      return [key, all ? +(yes / all).toFixed(3) : null];
    }),
  ),
  facts: mean('facts'),
  healthy_episodes: mean('healthy_episodes'),
  bytes: mean('bytes'),
  by_set: Object.fromEntries(
    [...new Set(rows.map((r) => r.set))].map((set) => [
      set,
      MEASURES.map((key) => [
        key,
        tally(
          rows.filter((r) => r.set === set),
          key,
        ),
      ])
        .filter(([, [, all]]) => all)
        .map(([key, n]) => `${key} ${n.join('/')}`)
        .join(', '),
    ]),
  ),
};
if (flags.includes('--json')) print(JSON.stringify({ summary, rows }, null, 1));
else {
  for (const r of rows) {
    const flaws = [
      r.shown === false && 'HIDDEN',
      r.led === false && 'not led',
      r.misled && 'MISLED',
      r.sure_and_wrong && 'SURE AND WRONG',
      r.facts < 1 && `facts ${r.facts.toFixed(2)}`,
      r.all_clear && 'ALL CLEAR',
      r.alarm && 'ALARM',
    ].filter(Boolean);
    if (flaws.length) print(`${r.name.padEnd(40)} ${flaws.join(', ').padEnd(34)} ${r.said}`);
  }
  print(JSON.stringify(summary, null, 1));
}
