// Scores whether analyze_logs recognizes an incident that is in the memory.
//   node recall.mjs PROJECT_DIR CASES_DIR... [--json] [--only TEXT]
// CASES_DIR/NAME/{logs/,truth.json}. A case whose truth has `repeats: NAME` is the fault of NAME in another run.
// Each such NAME is analyzed and stored, in words that its logs do not have. Then all other cases are analyzed.
//   recalled  a repeat's first memory is the right one
//   with_fix  and the answer holds its fix
//   quiet     a healthy run, or an incident that was not stored, brings up no memory
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readArguments, readCases } from './cases.mjs';
import { means, report } from './measures.mjs';
import { startServer } from './server.mjs';

const { projectDir, folders, only, json } = readArguments('recall.mjs PROJECT_DIR CASES_DIR...');
const cases = readCases(folders, only);
const work = mkdtempSync(join(tmpdir(), 'case-'));
const client = await startServer(projectDir, [work]);

/** Analyzes a copy, whose path does not give the case away. */
async function analyze(run) {
  const logs = join(work, `case${cases.indexOf(run)}`);
  cpSync(join(run.folder, 'logs'), logs, { recursive: true });
  return (await client.call('analyze_logs', { paths: [logs] })).data ?? {};
}

async function store(run, number) {
  const fix = `runbook step ${4099 + number}`;
  const { analysis_id } = await analyze(run);
  const { data, text } = await client.call('memory_create', {
    type: 'episodic',
    outcome: 'resolved',
    title: `Incident ${number}`,
    content: `Fix: ${fix}.`,
    links: [{ rel: 'analysis', to: analysis_id }],
  });
  if (data?.id === undefined) throw new Error(`memory_create: ${text}`);
  return { id: data.id, fix };
}

function judge(memories, wanted) {
  if (wanted === undefined) return { quiet: memories.length === 0 };
  const recalled = memories[0]?.id === wanted.id;
  return { recalled, with_fix: recalled && JSON.stringify(memories[0]).includes(wanted.fix) };
}

const repeated = new Set(cases.map(({ truth }) => truth.repeats));
const stored = new Map();
const rows = [];
try {
  for (const run of cases.filter(({ name }) => repeated.has(name)))
    stored.set(run.name, await store(run, stored.size + 1));
  for (const run of cases.filter(({ name }) => !repeated.has(name))) {
    const { memories = [] } = await analyze(run);
    rows.push({ name: run.name, ...judge(memories, stored.get(run.truth.repeats)) });
  }
} finally {
  await client.stop();
  rmSync(work, { recursive: true, force: true });
}

const summary = {
  repeats: rows.filter((row) => 'recalled' in row).length,
  others: rows.filter((row) => 'quiet' in row).length,
  ...means(rows, ['recalled', 'with_fix', 'quiet']),
};
const lines = rows
  .filter((row) => !(row.recalled ?? row.quiet))
  .map((row) => `${row.name.padEnd(44)} ${'quiet' in row ? 'NOT QUIET' : 'not recalled'}`);
report({ summary, rows, lines, json });
