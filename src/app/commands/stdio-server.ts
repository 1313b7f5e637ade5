import { realpathSync } from 'node:fs';
import { Transform } from 'node:stream';
import { Worker } from 'node:worker_threads';
import { StdioServerTransport } from '@modelcontextprotocol/sdk/server/stdio.js';
import { ErrorCode, type JSONRPCMessage } from '@modelcontextprotocol/sdk/types.js';
import { builtFile } from '../../common/package-files.ts';
import {
  type AllowedFolders,
  allowedFolders,
  folderStatus,
  HOW_TO_ALLOW,
} from '../../common/safety/allowed-paths.ts';
import { parseSources } from '../../input/sources/config.ts';
import type { SourceConfig } from '../../input/sources/source.ts';
import { buildServer } from '../server.ts';
import { createService } from '../service/service.ts';
import { WorkerService } from '../service/worker-service.ts';
import { log } from '../tools/logger.ts';
import { packageVersion } from './help.ts';

/** Hosts abort a call after about 60 s, so a partial answer is returned before that. */
const DEFAULT_BUDGET_MS = 45_000;

/** How long running calls may still answer after stdin has ended, as when a script pipes its requests in. */
const SHUTDOWN_GRACE_MS = 1500;

/** A script calls at once and gains nothing from a warm-up. A model takes seconds to make its first call. */
const WARM_UP_DELAY_MS = 500;

/** The bundle of `src/app/service/worker.ts`. */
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
  for (const problem of [...problems, ...sources.flatMap((source) => source.problem ?? [])])
    await log('warn', problem);
  if (baseFolder === undefined) await log('warn', `No log file can be read or written. ${HOW_TO_ALLOW}`);
  const budgetMs = Number(process.env.DSDEBUG_BUDGET_MS);
  const service = new WorkerService(() => startWorker(allowed, sources), createService(allowed, sources));
  const server = buildServer({
    service,
    version: packageVersion(),
    allowed,
    budgetMs: budgetMs > 0 ? budgetMs : DEFAULT_BUDGET_MS,
  });
  server.oninitialized = () => void setTimeout(() => service.warmUp(), WARM_UP_DELAY_MS);
  // The SDK's transport closes permanently at its own size limit, so oversized lines are filtered out before it.
  const requests = limitRequests((request) => void sendUncounted(tooLarge(request)));
  const transport = new StdioServerTransport(requests, process.stdout, {
    maxBufferSize: MAX_REQUEST_BYTES + 1,
  });
  const sendUncounted = transport.send.bind(transport);
  let waiting = 0;
  await server.connect(transport);
  countRequests(transport, (change) => {
    waiting += change;
  });
  process.stdin.on('error', (error) => transport.onerror?.(error)).pipe(requests);

  const end = (code: number): void => {
    void Promise.allSettled([server.close(), service.close()]).then(() => process.exit(code));
  };
  // The SDK's transport does not notice that its peer is gone.
  const onStdinEnd = (): void => {
    const deadlineMs = performance.now() + SHUTDOWN_GRACE_MS;
    const timer = setInterval(() => {
      if (waiting > 0 && performance.now() < deadlineMs) return;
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

/** Lets the tools read what is fetched. Without a capture folder the server still runs, and a fetch reports why. */
async function allowCaptures({ folders }: AllowedFolders): Promise<void> {
  try {
    const { prepareCaptures } = await import('../../input/captures/retention.ts');
    const path = prepareCaptures();
    folders.push({ path, realPath: realpathSync(path) });
  } catch (error) {
    await log('warn', 'the capture folder cannot be used', { err: error });
  }
}

/** Starts the thread that runs the tools. What it prints goes to stderr, since stdout carries the protocol. */
function startWorker(allowed: AllowedFolders, sources: readonly SourceConfig[]): Worker {
  const worker = new Worker(WORKER_ENTRY, { workerData: { allowed, sources }, stdout: true });
  worker.stdout.on('data', (chunk: Buffer) => process.stderr.write(chunk));
  return worker;
}

function tooLarge({ id, bytes }: OversizedRequest): JSONRPCMessage {
  const message = `The request has ${bytes} bytes; the limit is ${MAX_REQUEST_BYTES} (${MAX_REQUEST_BYTES / 2 ** 20} MiB). Save large input to a file in an allowed folder and pass its path.`;
  return {
    jsonrpc: '2.0',
    ...(id !== undefined && { id }),
    error: { code: ErrorCode.InvalidRequest, message },
  };
}

/** Tracks pending requests: reports +1 for each request and -1 for each response. */
function countRequests(transport: StdioServerTransport, onChange: (change: 1 | -1) => void): void {
  const { onmessage } = transport;
  const send = transport.send.bind(transport);
  transport.onmessage = (message) => {
    if ('id' in message && 'method' in message) onChange(1);
    onmessage?.(message);
  };
  transport.send = (message) => {
    if ('id' in message && !('method' in message)) onChange(-1);
    return send(message);
  };
}

/** Largest request that the server accepts: bytes of one JSON-RPC line, without its line feed. */
export const MAX_REQUEST_BYTES = 10 * 1024 * 1024;

/** Bytes at each end of an oversized request that are searched for its id. */
const EDGE_BYTES = 1024;
const LINE_FEED = 0x0a;

/** A request that was dropped; `id` is undefined where it has none near its start or end. */
export interface OversizedRequest {
  id: string | number | undefined;
  bytes: number;
}

/**
 * A stream that passes on each line of at most `maxBytes` as one chunk and reports longer lines instead. It never holds
 * more than `maxBytes` and one input chunk.
 */
export function limitRequests(
  onOversized: (request: OversizedRequest) => void,
  maxBytes = MAX_REQUEST_BYTES,
): Transform {
  let parts: Buffer[] = [];
  let bytes = 0;
  let head: string | undefined;
  const append = (part: Buffer): void => {
    parts.push(part);
    bytes += part.length;
    if (bytes <= maxBytes) return;
    const held = Buffer.concat(parts);
    head ??= held.toString('utf8', 0, EDGE_BYTES);
    parts = [Buffer.from(held.subarray(-EDGE_BYTES))];
  };
  return new Transform({
    readableObjectMode: true,
    transform(chunk: Buffer, _encoding, done): void {
      let start = 0;
      for (let end = chunk.indexOf(LINE_FEED); end >= 0; end = chunk.indexOf(LINE_FEED, start)) {
        append(chunk.subarray(start, end));
        const line = Buffer.concat([...parts, chunk.subarray(end, end + 1)]);
        if (head === undefined) this.push(line);
        else onOversized({ id: recoverId(head, line.toString('utf8')), bytes });
        parts = [];
        bytes = 0;
        head = undefined;
        start = end + 1;
      }
      append(chunk.subarray(start));
      done();
    },
  });
}

/**
 * The top-level `id` of a JSON object of which only both ends are known. An end that is cut at a comma and closed with
 * one brace parses only if the comma is at the top level, so an `id` inside the parameters is never taken.
 */
function recoverId(head: string, tail: string): OversizedRequest['id'] {
  const candidates = [
    ...[...head.matchAll(/,/g)].map(({ index }) => `${head.slice(0, index)}}`),
    ...[...tail.matchAll(/,/g)].map(({ index }) => `{${tail.slice(index + 1)}`),
  ];
  for (const candidate of candidates) {
    try {
      const { id }: { id?: unknown } = JSON.parse(candidate);
      if (typeof id === 'string' || typeof id === 'number') return id;
    } catch {
      // This comma is inside a member.
    }
  }
  return undefined;
}
