// Analyses incidents in processes of their own, one a core, so that the vocabulary can be cut before it is first used.
//   fork, then send { jobs: [{ incident, variant }], leaveOut: [systems], drop: ['signal\nphrase'], deadlineMs? }; it
//   answers with the findings of each job.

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
 * Findings of each job, in order: `[{ pattern, severity, confidence, role, culprits, start, end, isOver, traits }]`.
 * The wording that the catalogue keeps under the names in `leaveOut` is not known, nor are the phrases in `drop`
 * (`signal\nphrase`), under whatever name they stand. A job that is not begun by `deadlineMs` (epoch) has `undefined`.
 */
export async function analyse(jobs, leaveOut = [], drop = [], deadlineMs = undefined) {
  const count = Math.min(availableParallelism(), Math.ceil(jobs.length / JOBS_A_PROCESS));
  const shares = Array.from({ length: count }, (_, share) => jobs.filter((_, i) => i % count === share));
  const answers = await Promise.all(
    shares.map((share) => inChild({ jobs: share, leaveOut, drop, deadlineMs })),
  );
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

async function work({ jobs, leaveOut, drop, deadlineMs = Infinity }) {
  const { tuneEngine } = await import('../../dist/commands/tune-engine.js');
  tuneEngine();
  const { loadCatalogue } = await import('../../dist/patterns/load-catalogue.js');
  const { analyzeLogs } = await import('../../dist/analysis/analyze-logs.js');
  forget(loadCatalogue(), leaveOut, new Set(drop));
  const folder = mkdtempSync(join(tmpdir(), 'dsdebug-eval-'));
  const answers = [];
  try {
    for (const [i, { incident, variant }] of jobs.entries()) {
      if (Date.now() > deadlineMs) break;
      const logs = join(folder, String(i));
      for (const file of variant.files) link(join(incident.logs, file), join(logs, file));
      const request = {
        paths: [logs],
        maxFindings: 10,
        detail: 'concise',
        maxBytes: 16_384,
        // A variant is a log that was cut, unless it says that the times are only asked for.
        ...(!variant.isAsked && { aroundMs: 0 }),
        ...(variant.sinceMs !== undefined && { sinceMs: variant.sinceMs }),
        ...(variant.untilMs !== undefined && { untilMs: variant.untilMs }),
      };
      answers.push(await findingsOf(analyzeLogs, request, folder));
      rmSync(logs, { recursive: true });
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  process.send(answers, () => process.exit(0));
}

function forget(catalogue, systems, dropped) {
  for (const { signal, phrases } of catalogue.signals.values()) {
    for (const system of systems) delete phrases[system];
    for (const [system, known] of Object.entries(phrases))
      phrases[system] = known.filter((phrase) => !dropped.has(`${signal}\n${phrase}`));
  }
}

async function findingsOf(analyzeLogs, request, baseFolder) {
  try {
    const { analysis, diagnosis } = await analyzeLogs(request, { baseFolder });
    return analysis.findings.map(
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
        traits: diagnosis.ranked[i].traits,
      }),
    );
  } catch (error) {
    // Too little is left of a log: nothing is found.
    if (error instanceof Error && error.name === 'UserError') return [];
    throw error;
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

if (process.send) process.once('message', (request) => void work(request));
