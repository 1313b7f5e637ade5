import { createEvent, type FormatContext, type LogFormat, type ReadResult, skip } from './format.ts';
import { levelOfWord } from './text/levels.ts';

/** A server's own log has the name before the level, and `mcp.log` after it. */
const HEADER =
  /^(\d{4}-[\d:.T-]{14,24}Z) \[(?:(info|warn|error|debug)\] \[([^\]]{1,100})|([^\]]{1,100})\] \[(info|warn|error|debug))\] (?:Message from (client|server): )?/;
const METHOD = /^(?:method=|\{(?:"jsonrpc":"2\.0",)?(?:"id":[^,]{1,40},)?"method":)"([\w/]{1,80})"/;
const METADATA = ' { metadata:';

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

/** The payload is what a model and a tool said to each other, so it is no part of the message or the matched text. */
function readMessage(text: string, pos: number, context: FormatContext): ReadResult {
  if (!text.slice(pos, pos + 140).includes('] Message from ')) return undefined;
  const line = readMcpLine(text);
  if (
    line?.sender === undefined ||
    !/^(?:\{"(?:jsonrpc|method|params|result|error|id)"|method="|id=)/.test(line.payload)
  )
    return undefined;
  skip('spans', context);
  const event = createEvent('mcp', `Message from ${line.sender}: ${line.method ?? 'response'}`, {
    timeMs: context.time.ms,
    level: levelOfWord(line.level),
    component: line.server,
  });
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
