import { StdioServerTransport } from '@modelcontextprotocol/sdk/server/stdio.js';
import { ErrorCode, type JSONRPCMessage } from '@modelcontextprotocol/sdk/types.js';
import { allowedFolders, folderStatus, HOW_TO_ALLOW } from '../safety/allowed-paths.ts';
import { buildServer } from '../server.ts';
import { log } from '../tools/logger.ts';
import { packageVersion } from './package-version.ts';
import { limitRequests, MAX_REQUEST_BYTES, type OversizedRequest } from './request-limit.ts';

/** Hosts end a call at about 60 s; past this it answers with what it has. */
const DEFAULT_BUDGET_MS = 45_000;

/** How long calls under way may still answer after stdin has ended (a script that pipes its requests in). */
const FAREWELL_MS = 1000;

/**
 * Serves MCP on stdin and stdout until stdin ends or a signal comes; the process then ends by itself, so that no
 * server outlives its host. `folders` are those that may be read.
 */
export async function serve(folders: readonly string[]): Promise<void> {
  const allowed = allowedFolders(folders, process.env);
  const { baseFolder, problems } = folderStatus(allowed);
  for (const problem of problems) await log('warn', problem);
  if (baseFolder === undefined) await log('warn', `No log file can be read or written. ${HOW_TO_ALLOW}`);
  const budgetMs = Number(process.env.DSDEBUG_BUDGET_MS);
  const server = buildServer({
    version: packageVersion(),
    allowed,
    budgetMs: budgetMs > 0 ? budgetMs : DEFAULT_BUDGET_MS,
  });
  // The SDK's transport closes for good at its own size limit, so it only gets whole lines that are within ours.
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
    void server.close().finally(() => process.exit(code));
  };
  // The SDK's transport does not notice that its peer is gone.
  const onStdinEnd = (): void => {
    const deadlineMs = performance.now() + FAREWELL_MS;
    const timer = setInterval(() => {
      if (waiting > 0 && performance.now() < deadlineMs) return;
      clearInterval(timer);
      end(0);
    }, 5);
  };
  process.stdin.once('end', onStdinEnd);
  process.stdin.once('close', onStdinEnd);
  process.stdout.on('error', () => process.exit(0));
  process.stderr.on('error', () => {});
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => end(0));
  process.on('unhandledRejection', (reason) => void log('error', 'unhandled rejection', { err: reason }));
  process.on('uncaughtException', (error) => {
    void log('error', 'uncaught exception', { err: error }).finally(() => process.exit(1));
  });
}

function tooLarge({ id, bytes }: OversizedRequest): JSONRPCMessage {
  const message = `The request has ${bytes} bytes; the limit is ${MAX_REQUEST_BYTES} (${MAX_REQUEST_BYTES / 2 ** 20} MiB). Save large input to a file in an allowed folder and pass its path.`;
  return {
    jsonrpc: '2.0',
    ...(id !== undefined && { id }),
    error: { code: ErrorCode.InvalidRequest, message },
  };
}

/** Counts requests that have come in and not been answered: +1 for each request, -1 for each answer. */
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
