/**
 * Builds spans from the requests in Claude Desktop's MCP logs. Each connection is a trace, and its MCP server is the
 * service of the spans. A draft is a span whose end may not have been read yet.
 */

import { asString, membersOf, parseJson } from '#common/json';
import { quoteLongIds } from '#formats/json/text';
import { readMcpLine } from '#formats/logs/parsers/mcp';
import {
  abandonCall,
  answerCall,
  type ConversationReader,
  isOpen,
  openCall,
  type RecordPlace,
  type SpanDraft,
} from './conversation.ts';

/** `mcp.log` repeats the lines of each server's log within this time. */
const COPY_MS = 1000;
const METHOD_NOT_FOUND = /"code": ?-32601|^id=\S{1,40} error\(code=-32601/;
/** Long payloads are cut in the middle, and newer versions log only a summary. The id is at either end. */
const ID =
  /^(?:method="[^"]{1,80}" )?id=(\w{1,40})|^\{(?:"jsonrpc":"2\.0",)?"id":"?(\w{1,40})|"id":"?(\w{1,40})"?\}$/;
const FAILURE = /^id=\S{1,40} error|^\{"jsonrpc":"2\.0","id":[^,]{1,40},"error"|"isError":true\}/;
const TOOL = /^\{"method":"tools\/call","params":\{"name":"([^"]{1,200})"/;

interface McpConnection {
  root: SpanDraft;
  open: Map<string | undefined, SpanDraft>;
}

export class McpLogReader implements ConversationReader {
  readonly drafts: SpanDraft[] = [];
  /** By file and server. */
  readonly #connections = new Map<string, McpConnection>();
  /** By server, id and method. */
  readonly #requests = new Map<string, SpanDraft[]>();

  add(text: string, place: RecordPlace): boolean {
    const line = readMcpLine(text);
    if (line === undefined) return true;
    const { server, timeMs, sender, method, payload } = line;
    const key = `${place.file}\n${server}`;
    let connection = this.#connections.get(key);
    if (method === 'initialize' || (sender === undefined && payload.includes('transport closed'))) {
      for (const call of connection?.open.values() ?? []) abandon(call, 'the connection closed', timeMs);
      if (connection?.open.size) connection.root.endMs = timeMs;
      this.#connections.delete(key);
      connection = undefined;
    }
    if (sender === undefined) return true;
    const body = membersOf(parseJson(quoteLongIds(payload)));
    const params = membersOf(body.params);
    const id = asString(body.id ?? params.requestId) ?? ID.exec(payload)?.slice(1).find(Boolean);
    const call = connection?.open.get(id);
    if (sender === 'client' && method === 'notifications/cancelled' && call) {
      abandon(call, `the client canceled it after ${Math.round((timeMs - call.startMs) / 1000)} s`, timeMs);
      connection?.open.delete(id);
    } else if (sender === 'server' && method === undefined && call) {
      // Clients ask every server for prompts and resources, whether or not it has any.
      const isProbe = call.subject?.endsWith('/list') === true && METHOD_NOT_FOUND.test(payload);
      const { content, isError } = membersOf(body.result);
      const hasFailed = 'jsonrpc' in body ? 'error' in body || isError === true : FAILURE.test(payload);
      const result = content ?? membersOf(body.error).message ?? payload;
      answerCall(call, result, hasFailed && !isProbe, timeMs);
      if (call.attributes['mcp.method.name'] !== 'tools/call' && call.error === undefined)
        call.operation = 'step';
      connection?.open.delete(id);
    } else if (sender === 'client' && method && id !== undefined && !method.startsWith('notifications/')) {
      const request = `${server}\n${id}\n${method}`;
      const isCopy = (earlier: SpanDraft): boolean =>
        earlier.file !== place.file && Math.abs(earlier.startMs - timeMs) < COPY_MS;
      if (this.#requests.get(request)?.some(isCopy)) return true;
      connection ??= this.#connect(key, server, timeMs, place);
      const isTool = method === 'tools/call';
      const draft: SpanDraft = {
        ...connection.root,
        ...place,
        spanId: `request-${id}`,
        parentSpanId: connection.root.spanId,
        operation: 'execute_tool',
        subject: (isTool ? (asString(params.name) ?? TOOL.exec(payload)?.[1]) : undefined) ?? method,
        startMs: timeMs,
        endMs: Number.NaN,
        attributes: { ...openCall(isTool ? params.arguments : undefined), 'mcp.method.name': method },
      };
      this.drafts.push(draft);
      this.#requests.getOrInsert(request, []).push(draft);
      connection.open.set(id, draft);
    }
    if (connection) connection.root.endMs = timeMs;
    return true;
  }

  #connect(key: string, server: string, startMs: number, place: RecordPlace): McpConnection {
    const root: SpanDraft = {
      ...place,
      traceId: `${server}@${new Date(startMs).toISOString()}`,
      spanId: 'connection',
      operation: 'step',
      subject: 'connection',
      service: server,
      startMs,
      endMs: startMs,
      attributes: {},
    };
    const connection = { root, open: new Map() };
    this.drafts.push(root);
    this.#connections.set(key, connection);
    return connection;
  }

  finish(): string[] {
    return [];
  }
}

function abandon(call: SpanDraft, reason: string, endMs: number): void {
  if (!isOpen(call)) return;
  abandonCall(call, reason);
  call.endMs = endMs;
}
