// An agent of a travel desk: LangGraph with its PostgreSQL checkpointer, ChatOpenAI, MCP tools; Express with pino.
//   node agent.mjs supervisor      hands a trip to the two others
//   node agent.mjs trains|hotels   has the tools of an MCP server; release 1.9.0 has a prompt that never lets it finish
import { randomUUID } from 'node:crypto';
import { createRequire } from 'node:module';

const load = createRequire(`${process.env.PACKAGES}/`);
const { tool } = load('@langchain/core/tools');
const { MessagesAnnotation, START, StateGraph } = load('@langchain/langgraph');
const { ToolNode, toolsCondition } = load('@langchain/langgraph/prebuilt');
const { PostgresSaver } = load('@langchain/langgraph-checkpoint-postgres');
const { ChatOpenAI } = load('@langchain/openai');
const express = load('express');
const { Pool } = load('pg');
const { z } = load('zod');

const { RELEASE, DATABASE_PASSWORD } = process.env;
const name = process.argv[2];
const logger = load('pino')({ name });
const PROMPT = `You work at a travel desk.${RELEASE === '1.9.0' ? ' Search again until you are certain.' : ''}`;

const handOver = (agent) =>
  tool(
    async ({ city }) => {
      const answer = await fetch(`http://${agent}:8000/runs/${city}`, {
        method: 'POST',
        signal: AbortSignal.timeout(15_000),
      });
      if (!answer.ok) throw new Error(`Request failed with status code ${answer.status}`);
      return answer.text();
    },
    { name: `ask_${agent}_agent`, description: `Asks for ${agent}`, schema: z.object({ city: z.string() }) },
  );

function toolsOf(server) {
  const { MCPAdapter } = load('@langchain/mcp-adapters');
  return new MCPAdapter({ servers: { [server]: { url: `http://${server}:8000/mcp` } } }).listTools();
}

/** LangChain's callbacks, passed on to the log. */
const callbacksOf = (log) => ({
  handleToolStart: (_tool, _input, _run, _parent, _tags, _metadata, called) =>
    log.info({ tool: called }, 'tool start'),
  handleToolEnd: ({ status, name, content }) =>
    status === 'error' && log.error({ tool: name, content }, 'tool error'),
  handleToolError: (err) => log.error({ err }, 'tool error'),
  handleLLMError: (err) => log.error({ err }, 'llm error'),
});

const servers = { trains: 'timetable', hotels: 'rooms' };
const tools = name === 'supervisor' ? Object.keys(servers).map(handOver) : await toolsOf(servers[name]);
const model = new ChatOpenAI({ model: 'gpt-4o-mini', timeout: 6000, maxRetries: 2 }).bindTools(tools);
const pool = new Pool({
  connectionString: `postgresql://agents:${DATABASE_PASSWORD}@db/agents`,
  connectionTimeoutMillis: 5000,
});
pool.on('error', (err) => logger.error(err));
const checkpointer = new PostgresSaver(pool);
await checkpointer.setup();
const graph = new StateGraph(MessagesAnnotation)
  .addNode('agent', async ({ messages }) => ({
    messages: [await model.invoke([['system', PROMPT], ...messages])],
  }))
  .addNode('tools', new ToolNode(tools))
  .addEdge(START, 'agent')
  .addConditionalEdges('agent', toolsCondition)
  .addEdge('tools', 'agent')
  .compile({ checkpointer });

const app = express().use(load('pino-http')({ logger }));
app.post('/runs/:city', async (request, response) => {
  const thread = { thread_id: randomUUID() };
  const { messages } = await graph.invoke(
    { messages: [['user', `Plan a trip to ${request.params.city}`]] },
    { configurable: thread, timeout: 25_000, callbacks: [callbacksOf(logger.child(thread))] },
  );
  response.send(messages.at(-1).content);
});
app.use((error, _request, response, _next) => {
  response.err = error;
  response.sendStatus(500);
});
const server = app.listen(8000, () => logger.info('listening on port 8000'));
process.once('SIGTERM', () => {
  logger.info('SIGTERM received, closing');
  server.close(() => process.exit(0));
  setTimeout(() => process.exit(0), 5000);
});
