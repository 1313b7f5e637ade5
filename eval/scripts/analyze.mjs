// Analyzes incidents in child processes, one per core, so that signatures can be removed from the catalog before they
// are compiled. A child receives { jobs: [{ incident, variant }], leaveOut: [systems] } and replies with one answer per
// job.

import { fork } from 'node:child_process';
import { cpSync, linkSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Fewer jobs than this finish faster than another process starts. */
const MIN_JOBS_PER_PROCESS = 20;
/** Most objects of an analysis are short-lived. A larger young generation saves a fifth of the time of a long batch. */
const YOUNG_GENERATION = ['--min-semi-space-size=64', '--max-semi-space-size=64'];

/**
 * The answer of each job, in order: `{ findings, alternatives }`. A finding is `{ pattern, severity, confidence, role,
 * culprits, start, end, isOver, occurrences, title, features }`; the alternatives are the answer's `ruled_out`.
 * The catalog's phrases for the systems in `leaveOut` are removed first.
 */
export async function analyzeJobs(jobs, leaveOut = []) {
  const count = Math.min(availableParallelism(), Math.ceil(jobs.length / MIN_JOBS_PER_PROCESS));
  const batches = Array.from({ length: count }, (_, batch) => jobs.filter((_, i) => i % count === batch));
  const answers = await Promise.all(batches.map((batch) => runInChild({ jobs: batch, leaveOut })));
  return jobs.map((_, i) => answers[i % count][Math.floor(i / count)]);
}

function runInChild(request) {
  const child = fork(fileURLToPath(import.meta.url), { execArgv: YOUNG_GENERATION });
  return new Promise((resolve, reject) => {
    child.once('message', resolve);
    child.once('error', reject);
    child.once('exit', (status) => reject(new Error(`the analysis ended with status ${status}`)));
    child.send(request);
  });
}

async function work({ jobs, leaveOut }) {
  const { tuneEngine } = await import('../../dist/app/commands/tune-engine.js');
  tuneEngine();
  const { loadCatalog } = await import('../../dist/catalog/patterns/load-catalog.js');
  const { analyzeLogs } = await import('../../dist/old-diagnosis/analyze-logs.js');
  removeSignatures(loadCatalog(), leaveOut);
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-'));
  const answers = [];
  try {
    for (const [i, { incident, variant }] of jobs.entries()) {
      const logs = join(folder, String(i));
      for (const file of variant.files) link(join(incident.logs, file), join(logs, file));
      const request = {
        paths: [logs],
        max_findings: 10,
        // `untilMs` simulates logs that end there, so no context is read beyond it.
        aroundMs: 0,
        ...(variant.untilMs !== undefined && { untilMs: variant.untilMs }),
      };
      answers.push(await analyzeOne(analyzeLogs, request, folder, incident.name));
      rmSync(logs, { recursive: true });
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  process.send(answers, () => process.exit(0));
}

function removeSignatures(catalog, systems) {
  for (const { phrases } of catalog.signals.values()) for (const system of systems) delete phrases[system];
}

async function analyzeOne(analyzeLogs, request, baseFolder, name) {
  try {
    const { analysis, ranking } = await analyzeLogs(request, { baseFolder });
    const findings = analysis.findings.map(
      (
        { pattern, severity, confidence, role, culprits, start, end, end_unconfirmed, occurrences, title },
        i,
      ) => ({
        pattern,
        severity,
        confidence,
        role,
        culprits,
        start,
        end,
        isOver: typeof end === 'string' && !end_unconfirmed,
        occurrences,
        title,
        features: ranking.findings[i].features,
      }),
    );
    return { findings, alternatives: analysis.ruled_out ?? [] };
  } catch (error) {
    // The variant has too little log text left to analyze.
    if (error instanceof Error && error.name === 'UserError') return { findings: [], alternatives: [] };
    throw new Error(`the analysis of ${name} failed`, { cause: error });
  }
}

function link(from, to) {
  mkdirSync(dirname(to), { recursive: true });
  try {
    linkSync(from, to);
  } catch {
    cpSync(from, to, { preserveTimestamps: true });
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  process.once('message', (request) => void work(request));
