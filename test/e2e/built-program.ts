import { type SpawnSyncOptions, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { onTestFinished } from 'vitest';
import { connectClient, type RunningServer, serverEnv } from '../app/start-server.ts';

/** The built program: `npm test` builds before it runs these. */
export const CLI = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));

/** Runs `dsdebug ARGS` as a process. `env` is added to the environment of the tests. */
export function spawnCommand(args: readonly string[], options: SpawnSyncOptions = {}) {
  const env = { ...process.env, ...options.env };
  const { status, stdout, stderr } = spawnSync(process.execPath, [CLI, ...args], {
    ...options,
    env,
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

/** Starts the built server as a host does, and stops it after the current test. */
export async function spawnServer(folder: string, env: Record<string, string> = {}): Promise<RunningServer> {
  const transport = new StdioClientTransport({
    command: process.execPath,
    args: [CLI, 'serve', folder],
    env: serverEnv(folder, { DSDEBUG_CACHE: process.env.DSDEBUG_CACHE ?? '', ...env }),
    stderr: 'pipe',
  });
  const server = await connectClient(transport);
  onTestFinished(() => server.close());
  return server;
}
