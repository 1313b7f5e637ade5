// Scores analyze_logs on logs that other people's systems wrote, and on small inputs in the shape of public bug reports.
//   node field.mjs PROJECT_DIR CASES_DIR... [--baseline] [--no-symptom] [--tune | --check] [--json] [--only TEXT]
// CASES_DIR/NAME/{logs/,truth.json,baseline/?}. truth: healthy | decisive (phrases: any one gives the cause away),
// patterns?, culprits?, facts? (lists of phrases: one of each list should be told), symptom?, needs_baseline?.
// NAME-again, a second run of the same incident, is left to recall.mjs. --baseline takes only the cases that have one.
// --check takes every third case and --tune the others, so that a figure can come from cases that nobody looked at.
//   shown             a decisive phrase is anywhere in the fields
//   led               the first finding has an accepted pattern, or it, the first suspect or the first object quotes a
//                     decisive phrase, or a verdict without a root cause quotes one in its first 500 characters
//   first, top3       a culprit is the first suspect, or among three (without suspects: the findings' first culprits)
//   suspect_right     the first suspect is a culprit, among the answers that name one (healthy runs too)
//   misled            the verdict says "root cause", and the run is healthy or the first finding does not lead
//                     (without accepted patterns, the right culprit is enough)
//   sure_and_wrong    the first finding is high or critical with confidence 0.8 or more, and does not lead
//   all_clear         the verdict begins "No failure" though the logs hold a decisive phrase
//   missed            it begins "No failure" or "No incident", or the call fails, though the run has a fault
//   no_change         it begins "No change", though the run has a fault
//   quiet             it begins in one of these three ways in a healthy run
//   alarm, accused    a healthy run gets a high or critical finding, or a suspect
//   facts             the share of the facts that are in the fields
//   healthy_episodes  how many episodes a healthy run gets
//   bytes             the size of the fields
//   page_shown, page_facts, page_bytes  the same for the page
//   page_names        a culprit is anywhere on the page
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readArguments, readCases } from './cases.mjs';
import { mean, means, report } from './measures.mjs';
import { startServer } from './server.mjs';

const MEASURES = [
  'shown',
  'page_shown',
  'page_names',
  'led',
  'first',
  'top3',
  'suspect_right',
  'misled',
  'sure_and_wrong',
  'all_clear',
  'missed',
  'no_change',
  'quiet',
  'alarm',
  'accused',
];
const CALM = /^No (failure|incident)/i;
const NO_CHANGE = /^No change/;
const FLAG = { type: 'boolean' };

const options = readArguments(
  'field.mjs PROJECT_DIR CASES_DIR... [--baseline] [--no-symptom] [--tune | --check]',
  { baseline: FLAG, 'no-symptom': FLAG, tune: FLAG, check: FLAG },
);

const stringsOf = (value) =>
  typeof value === 'string'
    ? [value]
    : Object.values(value && typeof value === 'object' ? value : {}).flatMap(stringsOf);
const holds = (value, phrases) =>
  stringsOf(value).some((s) => phrases.some((p) => s.toLowerCase().includes(p.toLowerCase())));
const isGrave = (finding) => finding.severity === 'high' || finding.severity === 'critical';
const sizeOf = (data) => Buffer.byteLength(JSON.stringify(data));
const factsIn = (data, { facts }) => facts.filter((phrases) => holds(data, phrases)).length / facts.length;
const hasCulprits = (truth) => !truth.healthy && truth.culprits?.length > 0;
const claimsCause = ({ verdict = '' }) => /root cause/i.test(verdict);

function judgePage(truth, data) {
  return {
    page_bytes: sizeOf(data),
    ...(truth.facts && { page_facts: factsIn(data, truth) }),
    ...(truth.decisive?.length > 0 && { page_shown: holds(data, truth.decisive) }),
    ...(hasCulprits(truth) && { page_names: holds(data.page, truth.culprits) }),
  };
}

function judgeSuspects(truth, { suspects, findings = [] }) {
  const names = suspects?.map(({ component }) => component) ?? findings.map(({ culprits }) => culprits?.[0]);
  const first = holds(names.slice(0, 1), truth.culprits);
  return {
    first,
    top3: holds(names.slice(0, 3), truth.culprits),
    ...(suspects?.length > 0 && { suspect_right: first }),
  };
}

function judgeHealthy(data) {
  const { verdict = '', findings = [], suspects = [], episodes = [] } = data;
  return {
    ...(suspects.length > 0 && { suspect_right: false }),
    quiet: CALM.test(verdict) || NO_CHANGE.test(verdict),
    alarm: findings.some(isGrave),
    misled: claimsCause(data),
    accused: suspects.length > 0,
    healthy_episodes: episodes.length,
  };
}

function findingLeads({ patterns, decisive, culprits = [] }, { findings: [first] = [], suspects, objects }) {
  if (first === undefined) return false;
  if (patterns === undefined && decisive.length === 0)
    return culprits.some((culprit) => first.culprits?.some((name) => name.includes(culprit)));
  const told = [first.title, first.summary, first.evidence, suspects?.[0], objects?.[0]];
  return patterns?.includes(first.pattern) || holds(told, decisive);
}

function judgeFault(truth, data) {
  const { verdict = '', findings: [first] = [] } = data;
  const placed = hasCulprits(truth) ? judgeSuspects(truth, data) : {};
  const leads = findingLeads(truth, data);
  return {
    ...placed,
    missed: verdict === '' || CALM.test(verdict),
    no_change: NO_CHANGE.test(verdict),
    sure_and_wrong: first !== undefined && isGrave(first) && first.confidence >= 0.8 && !leads,
    misled: claimsCause(data) && !leads && !(placed.first && truth.patterns === undefined),
    ...(truth.decisive.length > 0 && {
      shown: holds(data, truth.decisive),
      led: leads || (!claimsCause(data) && holds(verdict.slice(0, 500), truth.decisive)),
      all_clear: /^No failure/i.test(verdict),
    }),
  };
}

function describeAnswer({ findings: [first] = [], suspects }) {
  const finding = first ? `${first.pattern}@${first.confidence} ${first.severity}` : 'nothing';
  return `${finding} ${suspects?.[0]?.component ?? first?.culprits?.[0] ?? ''}`;
}

/** Analyzes copies, whose paths do not give the case away. */
async function score({ name, folder, truth }, index) {
  const logs = join(work, `case${index}`);
  const baseline = join(work, `usual${index}`);
  const isCompared = options.baseline || truth.needs_baseline;
  cpSync(join(folder, 'logs'), logs, { recursive: true });
  if (isCompared) cpSync(join(folder, 'baseline'), baseline, { recursive: true });
  const args = {
    paths: [logs],
    ...(isCompared && { baseline_paths: [baseline] }),
    ...(!options['no-symptom'] && truth.symptom && { symptom: truth.symptom }),
  };
  const { data = {}, text, result } = await client.call('analyze_logs', args);
  const page = await client.call('analyze_logs', { ...args, format: 'text' });
  for (const copy of [logs, baseline]) rmSync(copy, { recursive: true, force: true });
  return {
    name,
    set: truth.set,
    said: result.isError ? `ERROR ${text.slice(0, 120)}` : describeAnswer(data),
    bytes: sizeOf(data),
    ...(truth.facts && { facts: factsIn(data, truth) }),
    ...(truth.healthy ? judgeHealthy(data) : judgeFault(truth, data)),
    ...judgePage(truth, page.data ?? {}),
    ...(result.isError && truth.healthy && { alarm: true }),
  };
}

function flawsOf(row) {
  return [
    row.shown === false && 'HIDDEN',
    row.page_shown === false && 'NOT ON PAGE',
    row.led === false && 'not led',
    row.first === false && (row.top3 ? 'not first' : 'WRONG PLACE'),
    row.accused && 'ACCUSED',
    row.misled && 'MISLED',
    row.sure_and_wrong && 'SURE AND WRONG',
    row.facts < 1 && `facts ${row.facts.toFixed(2)}`,
    row.all_clear && 'ALL CLEAR',
    row.missed && 'MISSED',
    row.quiet === false && 'not quiet',
    row.alarm && 'ALARM',
  ].filter(Boolean);
}

function tally(ofSet) {
  const counts = MEASURES.flatMap((key) => {
    const known = ofSet.filter((row) => key in row);
    return known.length > 0 ? `${key} ${known.filter((row) => row[key]).length}/${known.length}` : [];
  });
  return counts.join(', ');
}

const cases = readCases(options.folders)
  .filter(({ name }) => !name.endsWith('-again'))
  .filter(({ folder }) => !options.baseline || existsSync(join(folder, 'baseline')))
  .filter(({ name }, i) => name.includes(options.only) && !(i % 3 === 2 ? options.tune : options.check));
const work = mkdtempSync(join(tmpdir(), 'case-'));
const client = await startServer(options.projectDir, [work]);
const rows = [];
try {
  for (const [index, run] of cases.entries()) rows.push(await score(run, index));
} finally {
  await client.stop();
  rmSync(work, { recursive: true, force: true });
}

const sets = Map.groupBy(rows, (row) => row.set);
const summary = {
  ...means(rows, [...MEASURES, 'facts', 'page_facts', 'healthy_episodes']),
  bytes: mean(rows, 'bytes', 0),
  page_bytes: mean(rows, 'page_bytes', 0),
  by_set: Object.fromEntries([...sets].map(([set, ofSet]) => [set, tally(ofSet)])),
};
const lines = rows
  .filter((row) => flawsOf(row).length > 0)
  .map((row) => `${row.name.padEnd(40)} ${flawsOf(row).join(', ').padEnd(34)} ${row.said}`);
report({ summary, rows, lines, json: options.json });
