// A tool server of a travel desk: the MCP SDK over Streamable HTTP, stateless, logging as the SDK's examples do, and morgan.
//   node tools.mjs timetable   looks for trains
//   node tools.mjs rooms       holds a room, and writes that to a journal in /srv/journal
import { appendFile } from 'node:fs/promises';
import { createRequire } from 'node:module';

const load = createRequire(`${process.env.PACKAGES}/`);
const { McpServer } = load('@modelcontextprotocol/sdk/server/mcp.js');
const { StreamableHTTPServerTransport } = load('@modelcontextprotocol/sdk/server/streamableHttp.js');
const express = load('express');
const { z } = load('zod');

const name = process.argv[2];
const [tool, work] = {
  timetable: ['search_trains', async (city) => ({ city, departures: ['08:12', '10:42'] })],
  rooms: ['hold_room', holdRoom],
}[name];

async function holdRoom(city) {
  await appendFile('/srv/journal/holds', `${JSON.stringify({ city, terms: 'term '.repeat(500) })}\n`);
  return { city, held: true };
}

const app = express().use(load('morgan')('combined'), express.json());
app.post('/mcp', async (request, response) => {
  const server = new McpServer({ name, version: '1.8.0' });
  server.registerTool(tool, { description: tool, inputSchema: { city: z.string() } }, async ({ city }) => ({
    content: [{ type: 'text', text: JSON.stringify(await work(city)) }],
  }));
  const transport = new StreamableHTTPServerTransport({ sessionIdGenerator: undefined });
  response.on('close', () => server.close());
  await server.connect(transport);
  await transport.handleRequest(request, response, request.body);
});
app.all('/mcp', (_request, response) => response.sendStatus(405));
app.listen(8000, () => process.stdout.write('MCP Stateless Streamable HTTP Server listening on port 8000\n'));
