/**
 * Runs the MCP server as a process: reads its settings, starts its worker thread and shuts both down. The *host* is
 * the application that started the server. A *source* is a system to fetch telemetry from, a *capture* is a stored
 * download, and a *system* here is a set of programs on which the user allows experiments.
 */

import { realpathSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { builtFile, packageVersion } from '#common/package-files';
import {
  type AllowedFolders,
  allowedFolders,
  folderStatus,
  HOW_TO_ALLOW,
} from '#common/safety/allowed-paths';
import type { NamedSystem } from '#experiments/tool/named-systems';
import { parseSources } from '#sources/config';
import type { SourceConfig } from '#sources/source';
import { buildServer, connectStreams } from '../server.ts';
import { createService, type Service } from '../service/service.ts';
import { WorkerService } from '../service/worker-service.ts';
import { log } from '../tools/logger.ts';

/** Hosts abort a call after about 60 s, so a partial answer is returned before that. */
const DEFAULT_BUDGET_MS = 45_000;

/** How long running calls may still answer after stdin has ended, as when a script pipes its requests in. */
const SHUTDOWN_GRACE_MS = 1500;

/** How long a canceled experiment may take to end its programs and finish its recording. */
const EXPERIMENT_GRACE_MS = 10_000;

/**
 * The wait before the warm-up, which analyzes example logs to compile the code. A script calls at once and gains
 * nothing from it, while a model takes seconds to make its first call.
 */
const WARM_UP_DELAY_MS = 500;

/** V8 would let the young generation grow to several times this size, which takes 50 MB more and is no faster. */
const WORKER_LIMITS = { maxYoungGenerationSizeMb: 24 };

/** The bundle of `src/app/launch/worker.ts`. */
const WORKER_ENTRY = builtFile('chunks/service-worker.js');

/**
 * Serves MCP on stdin and stdout. Exits the process when stdin ends or a signal arrives, so that the server never
 * outlives its host. `folders` are the allowed folders, and `definitions` the values of `--source`.
 */
export async function serve(folders: readonly string[], definitions: readonly string[]): Promise<void> {
  const sources = parseSources(definitions, process.env);
  const allowed = allowedFolders(folders, process.env);
  if (sources.length > 0) await allowCaptures(allowed);
  const { baseFolder, problems } = folderStatus(allowed);
  const systems = await readSystems(process.env.DSDEBUG_SYSTEMS);
  const ofSettings = [...sources, ...systems].flatMap(
    (setting) => ('problem' in setting && setting.problem) || [],
  );
  for (const problem of [...problems, ...ofSettings]) await log('warn', problem);
  if (baseFolder === undefined) await log('warn', `No log file can be read or written. ${HOW_TO_ALLOW}`);
  const budgetMs = Number(process.env.DSDEBUG_BUDGET_MS);
  const local = withSettled(createService(allowed, sources, systems));
  const service = new WorkerService(() => startWorker(allowed, sources), local);
  const server = buildServer({
    service,
    version: packageVersion(),
    allowed,
    hasSystems: systems.length > 0,
    budgetMs: budgetMs > 0 ? budgetMs : DEFAULT_BUDGET_MS,
  });
  server.oninitialized = () => void setTimeout(() => service.warmUp(), WARM_UP_DELAY_MS);
  const unanswered = await connectStreams(server, process.stdin, process.stdout);

  const end = (code: number): void => {
    // Closing the server cancels its calls.
    const experiments = Promise.race([local.settled(), sleep(EXPERIMENT_GRACE_MS)]);
    void Promise.allSettled([server.close(), service.close(), experiments]).then(() => process.exit(code));
  };
  // The SDK's transport does not notice that its peer is gone.
  const onStdinEnd = (): void => {
    const deadlineMs = performance.now() + SHUTDOWN_GRACE_MS;
    const timer = setInterval(() => {
      if (unanswered() > 0 && performance.now() < deadlineMs) return;
      clearInterval(timer);
      end(0);
    }, 5);
  };
  process.stdin.once('end', onStdinEnd);
  process.stdin.once('close', onStdinEnd);
  // Replaces the command line's handler, which would exit before the worker's temporary files are removed.
  process.stdout.removeAllListeners('error').on('error', () => end(0));
  process.stderr.on('error', () => {});
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => end(0));
  process.on('unhandledRejection', (reason) => void log('error', 'unhandled rejection', { err: reason }));
  process.on('uncaughtException', (error) => {
    void log('error', 'uncaught exception', { err: error }).finally(() => end(1));
  });
}

/** Adds a way to wait for the calls that are running. */
function withSettled(service: Service): Service & { settled(): Promise<unknown> } {
  const running = new Set<Promise<unknown>>();
  return {
    run(name, input, control) {
      const call = service.run(name, input, control);
      running.add(call);
      return call.finally(() => running.delete(call));
    },
    settled: () => Promise.allSettled(running),
  };
}

async function readSystems(list: string | undefined): Promise<NamedSystem[]> {
  return list ? (await import('#experiments/tool/named-systems')).readNamedSystems(list) : [];
}

/** Lets the tools read what is fetched. Without a capture folder the server still runs, and a fetch reports why. */
async function allowCaptures({ folders }: AllowedFolders): Promise<void> {
  try {
    const { prepareCaptures } = await import('#formats/captures/retention');
    const path = prepareCaptures();
    folders.push({ path, realPath: realpathSync.native(path) });
  } catch (error) {
    await log('warn', 'the capture folder cannot be used', { err: error });
  }
}

/** Starts the thread that runs the tools. What it prints goes to stderr, since stdout carries the protocol. */
function startWorker(allowed: AllowedFolders, sources: readonly SourceConfig[]): Worker {
  const worker = new Worker(WORKER_ENTRY, {
    workerData: { allowed, sources },
    stdout: true,
    resourceLimits: WORKER_LIMITS,
  });
  worker.stdout.on('data', (chunk: Buffer) => process.stderr.write(chunk));
  return worker;
}
