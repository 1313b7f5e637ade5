/**
 * Parses the JSON-RPC messages in the logs that Claude Desktop keeps of its MCP (Model Context Protocol)
 * servers. Such a line is a header, `TIME [server] [level] Message from client: `, followed by the payload,
 * which is the JSON-RPC message.
 *
 * The log record keeps the sender and the method. `telemetry/spans/agents/mcp-logs.ts` reads the same lines
 * through `readMcpLine`, and turns the calls into spans.
 */

import { createEvent, type FormatContext, type LogFormat, type ReadResult, skip } from './format.ts';
import { levelOfWord } from './text/levels.ts';

/** A server's own log has the name before the level, and `mcp.log` after it. */
const HEADER =
  /^(\d{4}-[\d:.T-]{14,24}Z) \[(?:(info|warn|error|debug)\] \[([^\]]{1,100})|([^\]]{1,100})\] \[(info|warn|error|debug))\] (?:Message from (client|server): )?/;
const METHOD = /^(?:method=|\{(?:"jsonrpc":"2\.0",)?(?:"id":[^,]{1,40},)?"method":)"([\w/]{1,80})"/;
/** The start of a suffix that the logger appends to a line, and that is no part of the payload. */
const METADATA = ' { metadata:';
/** The header after the timestamp fits in this length: a server name of up to 100, the level and the sender. */
const MAX_HEADER_CHARS = 140;

interface McpLine {
  timeMs: number;
  level: string;
  server: string;
  /** Set if the line is a JSON-RPC message. */
  sender: string | undefined;
  method: string | undefined;
  header: string;
  /** The JSON-RPC message, or else the text of the line. */
  payload: string;
}

/** Splits a line of Claude Desktop's MCP logs. Undefined for any other line. */
export function readMcpLine(text: string): McpLine | undefined {
  const match = HEADER.exec(text);
  const timeMs = Date.parse(match?.[1] ?? '');
  if (match === null || Number.isNaN(timeMs)) return undefined;
  const [header, , levelFirst, serverLast, server = serverLast ?? '', level = levelFirst ?? '', sender] =
    match;
  const end = text.endsWith(' }') ? text.lastIndexOf(METADATA) : -1;
  const payload = text.slice(header.length, end < header.length ? undefined : end);
  return { timeMs, level, server, sender, method: METHOD.exec(payload)?.[1], header, payload };
}

/** Parses a line that holds a JSON-RPC message. `pos` is the end of the timestamp. */
function readMessage(text: string, pos: number, context: FormatContext): ReadResult {
  if (!text.slice(pos, pos + MAX_HEADER_CHARS).includes('] Message from ')) return undefined;
  const line = readMcpLine(text);
  if (
    line?.sender === undefined ||
    !/^(?:\{"(?:jsonrpc|method|params|result|error|id)"|method="|id=)/.test(line.payload)
  )
    return undefined;
  // The line still becomes a record. `skip` only notes that the file also holds spans, for the span reader.
  skip('spans', context);
  const event = createEvent('mcp', `Message from ${line.sender}: ${line.method ?? 'response'}`, {
    timeMs: context.time.ms,
    level: levelOfWord(line.level),
    component: line.server,
  });
  // Patterns are matched against `own`, which gets only the header. The payload is what a model and a tool
  // said to each other, so an `error` in the payload must not count as logged. `lacksFields` marks the header
  // as plain text, not a JSON record.
  event.own = { raw: line.header.trimEnd(), rest: undefined, lacksFields: true };
  return event;
}

/** The JSON-RPC messages in Claude Desktop's MCP logs. The generic reader takes the other lines. */
export const mcpFormat: LogFormat = {
  name: 'mcp',
  after: 'iso-time',
  parse: readMessage,
  samples: [
    {
      text: '2024-01-15T10:30:45.123Z [files] [info] Message from client: {"method":"tools/list","jsonrpc":"2.0","id":1}',
      time: '2024-01-15T10:30:45.123Z',
      level: 'info',
      message: 'Message from client: tools/list',
    },
  ],
};
