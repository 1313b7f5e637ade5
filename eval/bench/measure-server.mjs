// Measures an MCP server that runs on Node.js: its startup, and each tool call.
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { startClient } from './mcp-client.mjs';

const REPORT_USAGE = new URL('report-usage.mjs', import.meta.url).href;
const PING_INTERVAL_MS = 100;

/** Starts a server, passes `use` the cost of that and a function that measures a call, and stops the server. */
export async function withServer(args, env, use) {
  const startMs = performance.now();
  const client = await startClient(process.execPath, ['--import', REPORT_USAGE, ...args], env, { ipc: true });
  const wallS = (performance.now() - startMs) / 1000;
  try {
    const startup = { ...(await usageOf(client)), wallS };
    return await use({ startup, call: (tool, input) => measureCall(client, tool, input) });
  } finally {
    // As a host does it, so that the server can finish writing its cache.
    client.child.stdin.end();
    await client.exited;
  }
}

async function usageOf({ child, exited }) {
  child.send('usage');
  const reply = await Promise.race([once(child, 'message'), exited]);
  if (reply === undefined) throw new Error('the server ended');
  return reply[0];
}

async function measureCall(client, tool, input) {
  const before = await usageOf(client);
  const calling = client.call(tool, input);
  const [{ result, ms }, pingMs] = await Promise.all([calling, longestPing(client, calling)]);
  if (result === undefined || result.isError) throw new Error(`${tool} failed: ${result?.content[0].text}`);
  const { cpuS, peakMib } = await usageOf(client);
  return { cpuS: cpuS - before.cpuS, wallS: ms / 1000, peakMib, pingMs, answer: result.structuredContent };
}

/** Pings the server until `calling` is done. Returns the longest wait for an answer. */
async function longestPing(client, calling) {
  let longestMs = 0;
  while (await Promise.race([calling.then(() => false), sleep(PING_INTERVAL_MS, true)])) {
    const startMs = performance.now();
    await client.request('ping', {});
    longestMs = Math.max(longestMs, performance.now() - startMs);
  }
  return longestMs;
}
