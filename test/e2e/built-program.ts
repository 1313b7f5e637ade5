import { spawnSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { type CallToolResult, CallToolResultSchema } from '@modelcontextprotocol/sdk/types.js';
import { onTestFinished } from 'vitest';
import { expectValidAnswer } from '../app/tools/valid-answer.ts';

/** The built program: `npm test` builds before it runs these. */
export const CLI = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));

/** Whether the program can run as the user `nobody`. That needs root and a world-readable checkout. */
export function canRunAsNobody(): boolean {
  if (process.getuid?.() !== 0) return false;
  return spawnSync(process.execPath, [CLI, '--version'], { uid: 65_534, gid: 65_534 }).status === 0;
}

/** A folder that is removed after the test. */
export function temporaryFolder(): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'dsdebug-')));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

export interface RunningServer {
  client: Client;
  call(name: string, args: Record<string, unknown>): Promise<CallToolResult>;
  close(): Promise<void>;
}

/**
 * Starts the built server as a host does. The client validates each answer against the listed output schema, and `call`
 * against the full one.
 */
export async function openServer(folder: string, env: Record<string, string> = {}): Promise<RunningServer> {
  const transport = new StdioClientTransport({
    command: process.execPath,
    args: [CLI, 'serve', folder],
    env: {
      DSDEBUG_DB: join(folder, '.memory', 'memory.db'),
      DSDEBUG_CACHE: process.env.DSDEBUG_CACHE ?? '',
      ...env,
    },
    stderr: 'pipe',
  });
  const client = new Client({ name: 'test', version: '1' });
  await client.connect(transport);
  await client.listTools();
  return {
    client,
    async call(name, args) {
      const result = CallToolResultSchema.parse(await client.callTool({ name, arguments: args }));
      if (result.isError !== true) expectValidAnswer(name, result.structuredContent);
      return result;
    },
    close: () => client.close(),
  };
}

/** Starts a server that is stopped after the current test. */
export async function startServer(folder: string, env: Record<string, string> = {}): Promise<RunningServer> {
  const server = await openServer(folder, env);
  onTestFinished(() => server.close());
  return server;
}

/** The text of an answer. */
export function textOf(result: CallToolResult): string {
  return result.content.map((part) => (part.type === 'text' ? part.text : '')).join('\n');
}
