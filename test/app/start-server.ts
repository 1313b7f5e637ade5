import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { InMemoryTransport } from '@modelcontextprotocol/sdk/inMemory.js';
import type { Transport } from '@modelcontextprotocol/sdk/shared/transport.js';
import { type CallToolResult, CallToolResultSchema } from '@modelcontextprotocol/sdk/types.js';
import { onTestFinished } from 'vitest';
import { buildServer } from '#app/server';
import { createService, type Service } from '#app/service/service';
import { packageVersion } from '#common/package-files';
import { allowedFolders } from '#common/safety/allowed-paths';
import { closeMemory } from '#memory/connection';
import { within } from './process-settings.ts';
import { expectValidAnswer } from './tools/valid-answer.ts';

/** A time limit that no machine is slow enough to reach. */
export const NO_LIMIT_MS = 3_600_000;

export interface RunningServer {
  client: Client;
  call(name: string, args: Record<string, unknown>): Promise<CallToolResult>;
  close(): Promise<void>;
}

/** The variables of a server for `folder`, which also holds its memory unless `env` says otherwise. */
export function serverEnv(folder: string, env: Record<string, string>): Record<string, string> {
  return { DSDEBUG_DB: join(folder, '.memory', 'memory.db'), DSDEBUG_BUDGET_MS: `${NO_LIMIT_MS}`, ...env };
}

/**
 * Builds a server in this process, and returns the client's end of the connection. Messages are copied as they would
 * be on their way: as JSON to and from the client, and as clones to and from the worker thread.
 */
export async function serverTransport(
  folder: string,
  given: Record<string, string> = {},
): Promise<Transport> {
  const env = serverEnv(folder, given);
  const allowed = allowedFolders([folder], env);
  const local = createService(allowed);
  const service: Service = {
    run: async (name, input, control) =>
      structuredClone(await within({ env }, () => local.run(name, structuredClone(input), control))),
  };
  const [near, far] = InMemoryTransport.createLinkedPair();
  for (const end of [near, far]) {
    const send = end.send.bind(end);
    end.send = (message) => send(JSON.parse(JSON.stringify(message)));
  }
  const budgetMs = Number(env.DSDEBUG_BUDGET_MS);
  await buildServer({ service, allowed, budgetMs, version: packageVersion() }).connect(far);
  return near;
}

/** Connects as a host does. The client validates each answer against the listed output schema, and `call` against the full one. */
export async function connectClient(transport: Transport): Promise<RunningServer> {
  const client = new Client({ name: 'test', version: '1' });
  const options = { timeout: NO_LIMIT_MS };
  await client.connect(transport, options);
  await client.listTools(undefined, options);
  return {
    client,
    async call(name, args) {
      const answer = await client.callTool({ name, arguments: args }, undefined, options);
      const result = CallToolResultSchema.parse(answer);
      if (result.isError !== true) expectValidAnswer(name, result.structuredContent);
      return result;
    },
    close: () => client.close(),
  };
}

/** Starts a server in this process that may read `folder`. */
export async function openServer(folder: string, env: Record<string, string> = {}): Promise<RunningServer> {
  const server = await connectClient(await serverTransport(folder, env));
  return { ...server, close: () => server.close().then(() => closeMemory()) };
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
