// Analyzes incidents in child processes, one per core. A child receives a list of incidents and replies with one answer
// for each.

import { fork } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Fewer incidents than this finish faster than another process starts. */
const MIN_INCIDENTS_PER_PROCESS = 20;
/** Most objects of an analysis are short-lived, so a larger young generation saves time in a long batch. */
const YOUNG_GENERATION = ['--min-semi-space-size=64', '--max-semi-space-size=64'];
/** Large enough that no finding is left out of an answer. */
const MAX_BYTES = 40_000;

/**
 * The answer for each incident, in order: `{ findings, alternatives }`. A finding is `{ pattern, severity, confidence,
 * role, culprits, start, end, title }`; the alternatives are the answer's `ruled_out`.
 */
export async function analyzeIncidents(incidents) {
  const count = Math.min(availableParallelism(), Math.ceil(incidents.length / MIN_INCIDENTS_PER_PROCESS));
  const batches = Array.from({ length: count }, (_, batch) =>
    incidents.filter((_, i) => i % count === batch),
  );
  const answers = await Promise.all(batches.map(runInChild));
  return incidents.map((_, i) => answers[i % count][Math.floor(i / count)]);
}

function runInChild(incidents) {
  const child = fork(fileURLToPath(import.meta.url), { execArgv: YOUNG_GENERATION });
  return new Promise((resolve, reject) => {
    child.once('message', resolve);
    child.once('error', reject);
    child.once('exit', (status) => reject(new Error(`the analysis ended with status ${status}`)));
    child.send(incidents);
  });
}

async function work(incidents) {
  // The memories of whoever runs this must not change an answer.
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-'));
  process.env.DSDEBUG_DB = join(folder, 'memory.db');
  const { analyzeLogs } = await import('../../dist/index.js');
  const answers = [];
  try {
    for (const incident of incidents) answers.push(await analyzeOne(analyzeLogs, incident));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  process.send(answers, () => process.exit(0));
}

async function analyzeOne(analyzeLogs, { name, logs }) {
  try {
    const answer = await analyzeLogs({ paths: [logs], max_findings: 10, max_bytes: MAX_BYTES });
    const findings = (answer.findings ?? []).map(
      ({ pattern, severity, confidence, role, culprits, start, end, title }) => ({
        pattern,
        severity,
        confidence,
        role,
        culprits,
        start,
        end,
        title,
      }),
    );
    return { findings, alternatives: answer.ruled_out ?? [] };
  } catch (error) {
    // Too little log text is left to analyze.
    if (error instanceof Error && error.name === 'UserError') return { findings: [], alternatives: [] };
    throw new Error(`the analysis of ${name} failed`, { cause: error });
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  process.once('message', (incidents) => void work(incidents));
