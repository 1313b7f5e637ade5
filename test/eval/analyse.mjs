// Analyses incidents in processes of their own, one a core, so that the vocabulary can be cut before it is first used.
// A child process is sent { jobs: [{ incident, variant }], leaveOut: [systems] } and replies with the answer of each job.

import { fork } from 'node:child_process';
import { cpSync, linkSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Fewer jobs than these take less time than another process takes to start. */
const JOBS_A_PROCESS = 20;
/** Most of what an analysis makes ends with it: room for that saves a fifth of the time of thousands. */
const YOUNG_GENERATION = ['--min-semi-space-size=64', '--max-semi-space-size=64'];

/**
 * The answer of each job, in order: `{ findings, alternatives }`. A finding is `{ pattern, severity, confidence, role,
 * culprits, start, end, isOver, occurrences, title, features }`; the alternatives are the answer's `ruled_out`.
 * The catalogue's phrases for the systems in `leaveOut` are removed first.
 */
export async function analyse(jobs, leaveOut = []) {
  const count = Math.min(availableParallelism(), Math.ceil(jobs.length / JOBS_A_PROCESS));
  const shares = Array.from({ length: count }, (_, share) => jobs.filter((_, i) => i % count === share));
  const answers = await Promise.all(shares.map((share) => inChild({ jobs: share, leaveOut })));
  return jobs.map((_, i) => answers[i % count][Math.floor(i / count)]);
}

function inChild(request) {
  const child = fork(fileURLToPath(import.meta.url), { execArgv: YOUNG_GENERATION });
  return new Promise((resolve, reject) => {
    child.once('message', resolve);
    child.once('error', reject);
    child.once('exit', (status) => reject(new Error(`the analysis ended with status ${status}`)));
    child.send(request);
  });
}

async function work({ jobs, leaveOut }) {
  const { tuneEngine } = await import('../../dist/commands/tune-engine.js');
  tuneEngine();
  const { loadCatalogue } = await import('../../dist/patterns/load-catalogue.js');
  const { analyzeLogs } = await import('../../dist/analysis/analyze-logs.js');
  forget(loadCatalogue(), leaveOut);
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-'));
  const answers = [];
  try {
    for (const [i, { incident, variant }] of jobs.entries()) {
      const logs = join(folder, String(i));
      for (const file of variant.files) link(join(incident.logs, file), join(logs, file));
      const request = {
        paths: [logs],
        maxFindings: 10,
        detail: 'concise',
        maxBytes: 16_384,
        // `untilMs` stands for a log that ends there, so nothing beyond it is read.
        aroundMs: 0,
        ...(variant.untilMs !== undefined && { untilMs: variant.untilMs }),
      };
      answers.push(await answerOf(analyzeLogs, request, folder, incident.name));
      rmSync(logs, { recursive: true });
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  process.send(answers, () => process.exit(0));
}

function forget(catalogue, systems) {
  for (const { phrases } of catalogue.signals.values()) for (const system of systems) delete phrases[system];
}

async function answerOf(analyzeLogs, request, baseFolder, name) {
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
    // Too little is left of a log: nothing is found.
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
