// What the scorers share: a project's server, started as a host starts it, and their output.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { startClient } from '../bench/mcp-client.mjs';

/** Over MCP these tools answer with text by default, and the scorers read fields. */
const AS_DATA = {
  analyze_logs: { format: 'fields' },
  query_logs: { format: 'records' },
  reconstruct_trace: { format: 'fields' },
};

/** Starts the server in a built project's `mcp.json`, with an empty memory and cache. It may read `folders`. */
export async function startServer(projectDir, folders = [], env = {}) {
  const [{ command, args }] = Object.values(
    JSON.parse(readFileSync(resolve(projectDir, 'mcp.json'), 'utf8')).mcpServers,
  );
  const home = mkdtempSync(join(tmpdir(), 'scorer-'));
  const own = { DSDEBUG_DB: join(home, 'memory.db'), DSDEBUG_CACHE: join(home, 'cache'), ...env };
  const client = await startClient(command, [...args, ...folders], own, { cwd: projectDir });
  return {
    pid: client.child.pid,
    request: async (method, params) => (await client.request(method, params)).answer.result,
    /** Calls a tool. `data` is its structuredContent, and `text` its Markdown. */
    async call(name, toolArgs) {
      const { result, ms, bytes } = await client.call(name, { ...AS_DATA[name], ...toolArgs });
      if (result === undefined) throw new Error(`${name}: the server answered with a protocol error`);
      const text = result.content.flatMap((part) => part.text ?? []).join('\n');
      return { result, data: result.structuredContent, text, ms, bytes };
    },
    async stop() {
      client.child.stdin.end();
      await client.exited;
      rmSync(home, { recursive: true, force: true });
    },
  };
}

export function print(text) {
  process.stdout.write(`${text}\n`);
}

export function exitWithUsage(usage) {
  process.stderr.write(`usage: ${usage}\n`);
  process.exit(2);
}
