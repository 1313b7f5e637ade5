/** The adapter to the MCP SDK, which no other file imports. */

import { basename, extname } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { pathToFileURL } from 'node:url';
import { Server } from '@modelcontextprotocol/sdk/server/index.js';
import { StdioServerTransport } from '@modelcontextprotocol/sdk/server/stdio.js';
import type { RequestHandlerExtra } from '@modelcontextprotocol/sdk/shared/protocol.js';
import {
  type CallToolResult,
  CompleteRequestSchema,
  type ContentBlock,
  ErrorCode,
  GetPromptRequestSchema,
  ListPromptsRequestSchema,
  ListResourcesRequestSchema,
  ListResourceTemplatesRequestSchema,
  ListToolsRequestSchema,
  McpError,
  ReadResourceRequestSchema,
  type ResourceLink,
  type ServerNotification,
  type ServerRequest,
  type Tool,
} from '@modelcontextprotocol/sdk/types.js';
import { z } from 'zod';
import type { AllowedFolders } from '#common/safety/allowed-paths';
import { sanitizeLine } from '#common/safety/safe-output';
import { UserError } from '#common/user-error';
import { limitRequests, MAX_REQUEST_BYTES } from './service/request-limit.ts';
import type { CallControl, Service } from './service/service.ts';
import type { ToolSpec } from './tools/define-tool.ts';
import { serverInstructions, toolsOf } from './tools/index.ts';
import { toJsonSchema, toOutputSchema } from './tools/json-schema.ts';
import { log } from './tools/logger.ts';

type Extra = RequestHandlerExtra<ServerRequest, ServerNotification>;

export interface ServerOptions {
  version: string;
  allowed: AllowedFolders;
  /** Time limit of a call, after which it returns a partial answer. */
  budgetMs: number;
  /** Runs tools and reads resources. */
  service: Service;
  /** Whether the user named systems for experiments. */
  hasSystems?: boolean;
}

/** Minimum time between two progress notifications of one call. */
const PROGRESS_INTERVAL_MS = 250;

/**
 * Builds the MCP server without connecting it. Tools, resources and prompts are independent of the SDK. The
 * low-level `Server` is used so that invalid arguments become tool results worded for the model, not protocol
 * errors.
 */
export function buildServer(options: ServerOptions): Server {
  const { service, hasSystems = false } = options;
  const server = new Server(
    { name: 'dsdebug', title: 'Distributed systems debugging', version: options.version },
    {
      capabilities: { tools: {}, resources: {}, prompts: {}, completions: {} },
      instructions: serverInstructions(
        options.allowed.folders.map(({ path }) => path),
        hasSystems,
      ),
    },
  );
  server.onerror = (error) => void log('debug', 'protocol', { error: error.message });
  server.setRequestHandler(ListToolsRequestSchema, () => ({ tools: toolsOf(hasSystems).map(listedTool) }));
  serveResourcesAndPrompts(server, service, options.budgetMs);
  const protocol = watchProtocol(server);
  // A regular SDK handler would reject malformed arguments with a protocol error before they reach this code.
  server.fallbackRequestHandler = async ({ method, params }, extra) => {
    if (method !== 'tools/call') throw new McpError(ErrorCode.MethodNotFound, `Method not found: ${method}`);
    const call = callParams.safeParse(params);
    if (!call.success) return errorResult('tools/call needs a "name": the name of a tool');
    const { name, arguments: args, _meta } = call.data;
    const control: CallControl = {
      signal: extra.signal,
      deadlineMs: performance.now() + options.budgetMs,
      ...progressReporter(_meta?.progressToken, extra),
    };
    try {
      const outcome = await service.run('callTool', { name, args }, control);
      if (!outcome.ok) return errorResult(outcome.message);
      const { data, text, written } = outcome.answer;
      const links = written !== undefined && protocol.hasLinks ? [resourceLink(written)] : [];
      return { content: [{ type: 'text', text }, ...links], structuredContent: { ...data } };
    } catch (error) {
      if (error instanceof UserError) return errorResult(error.message);
      throw error;
    }
  };
  return server;
}

/** Connects a server to two streams of JSON lines. The result counts the requests that have no response yet. */
export async function connectStreams(
  server: Server,
  input: Readable,
  output: Writable,
): Promise<() => number> {
  // The SDK's transport closes permanently at its own size limit, so oversized lines are filtered out before it.
  const requests = limitRequests(({ id, bytes }) => {
    const message = `The request has ${bytes} bytes; the limit is ${MAX_REQUEST_BYTES} (${MAX_REQUEST_BYTES / 2 ** 20} MiB). Save large input to a file in an allowed folder and pass its path.`;
    void send({
      jsonrpc: '2.0',
      ...(id !== undefined && { id }),
      error: { code: ErrorCode.InvalidRequest, message },
    });
  });
  const transport = new StdioServerTransport(requests, output, { maxBufferSize: MAX_REQUEST_BYTES + 1 });
  const send = transport.send.bind(transport);
  await server.connect(transport);
  let unanswered = 0;
  const { onmessage } = transport;
  transport.onmessage = (message) => {
    if ('id' in message && 'method' in message) unanswered++;
    onmessage?.(message);
  };
  transport.send = (message) => {
    if ('id' in message && !('method' in message)) unanswered--;
    return send(message);
  };
  input.on('error', (error) => transport.onerror?.(error)).pipe(requests);
  return () => unanswered;
}

/** MCP's error code for a resource that does not exist. */
const NOT_FOUND = -32002;

/** Clients of earlier protocol versions reject a result that has a resource link. */
const FIRST_VERSION_WITH_LINKS = '2025-06-18';

/** The SDK does not tell which version a client asked for, so it is read from the request. */
function watchProtocol(server: Server): { hasLinks: boolean } {
  const protocol = { hasLinks: false };
  const connect = server.connect.bind(server);
  server.connect = (transport) => {
    transport.onmessage = (message) => {
      if ('method' in message && message.method === 'initialize')
        protocol.hasLinks = String(message.params?.protocolVersion) >= FIRST_VERSION_WITH_LINKS;
    };
    return connect(transport);
  };
  return protocol;
}

function resourceLink(path: string): ResourceLink {
  const uri = pathToFileURL(path).href;
  return { type: 'resource_link', uri, name: sanitizeLine(basename(path)), mimeType: mimeTypeOf(uri) };
}

function mimeTypeOf(uri: string): string {
  const ending = uri.startsWith('file:') ? extname(uri).toLowerCase() : '';
  return { '.html': 'text/html', '.svg': 'image/svg+xml' }[ending] ?? 'text/markdown';
}

/** Registers the resource and prompt handlers. Their modules are loaded on first use. */
function serveResourcesAndPrompts(server: Server, service: Service, budgetMs: number): void {
  // Reading the report of an analysis may rebuild it.
  const read = (uri: string, signal: AbortSignal): Promise<string> =>
    service.run('readResource', { uri }, { signal, deadlineMs: performance.now() + budgetMs });
  server.setRequestHandler(ListResourcesRequestSchema, async (_request, { signal }) => ({
    resources: await service.run('listResources', undefined, { signal }),
  }));
  server.setRequestHandler(ListResourceTemplatesRequestSchema, async () => {
    const { listTemplates } = await import('./resources/index.ts');
    return { resourceTemplates: listTemplates() };
  });
  server.setRequestHandler(ReadResourceRequestSchema, async ({ params: { uri } }, { signal }) => {
    const text = await translateUserErrors(NOT_FOUND, () => read(uri, signal));
    return { contents: [{ uri, mimeType: mimeTypeOf(uri), text }] };
  });
  server.setRequestHandler(ListPromptsRequestSchema, async () => {
    const { PROMPTS } = await import('./prompts/definitions.ts');
    return {
      prompts: PROMPTS.map(({ build, ...prompt }) => ({ ...prompt, arguments: [...prompt.arguments] })),
    };
  });
  server.setRequestHandler(GetPromptRequestSchema, async ({ params }, { signal }) => {
    const { fillPrompt } = await import('./prompts/index.ts');
    return translateUserErrors(ErrorCode.InvalidParams, async () => {
      const { text, resource: uri } = fillPrompt(params.name, params.arguments ?? {});
      const parts: ContentBlock[] = [{ type: 'text', text }];
      if (uri !== undefined)
        parts.push({
          type: 'resource',
          resource: { uri, mimeType: 'text/markdown', text: await read(uri, signal) },
        });
      return { messages: parts.map((content) => ({ role: 'user' as const, content })) };
    });
  });
  server.setRequestHandler(CompleteRequestSchema, async ({ params: { ref, argument } }, { signal }) => {
    const typed = argument.value;
    const values =
      ref.type === 'ref/resource'
        ? await service.run('completeResource', { template: ref.uri, typed }, { signal })
        : await service.run('completePrompt', { argument: argument.name, typed }, { signal });
    return { completion: { values, total: values.length, hasMore: false } };
  });
}

/** Turns a `UserError` into a protocol error, the only kind of failure that these requests support. */
async function translateUserErrors<Answer>(code: number, answer: () => Promise<Answer>): Promise<Answer> {
  try {
    return await answer();
  } catch (error) {
    if (error instanceof UserError) throw new McpError(code, error.message);
    throw error;
  }
}

const callParams = z.object({
  name: z.string(),
  arguments: z.unknown().optional(),
  _meta: z.object({ progressToken: z.union([z.string(), z.number()]).optional() }).optional(),
});

function listedTool(tool: ToolSpec): Tool {
  return {
    name: tool.name,
    title: tool.title,
    description: tool.description,
    inputSchema: toJsonSchema(tool.input),
    outputSchema: toOutputSchema(tool.output),
    annotations: tool.annotations,
  };
}

/** Sends throttled, increasing progress notifications if the client gave a token. */
function progressReporter(
  progressToken: string | number | undefined,
  extra: Extra,
): Pick<CallControl, 'onProgress'> {
  if (progressToken === undefined) return {};
  let sentAtMs = Number.NEGATIVE_INFINITY;
  let sent = -1;
  return {
    onProgress: (progress, total, message = `${megabytes(progress)} of ${megabytes(total)} MB read`) => {
      const nowMs = performance.now();
      if (nowMs - sentAtMs < PROGRESS_INTERVAL_MS || progress <= sent || extra.signal.aborted) return;
      sentAtMs = nowMs;
      sent = progress;
      const params = { progressToken, progress, ...(total > 0 && { total }), message };
      extra.sendNotification({ method: 'notifications/progress', params }).catch(() => {});
    },
  };
}

function megabytes(bytes: number): string {
  return (bytes / 1_000_000).toFixed(1);
}

function errorResult(message: string): CallToolResult {
  return { content: [{ type: 'text', text: message }], isError: true };
}
