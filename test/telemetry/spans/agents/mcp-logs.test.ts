import { describe, expect, it } from 'vitest';
import { agentFacts, ask, at, problemsOf } from './fixtures.ts';

const log = (...lines: string[]): string =>
  lines.map((line, i) => `${at(i)} [files] [info] ${line} { metadata: undefined }\n`).join('');
const client = (body: object): string => `Message from client: ${JSON.stringify(body)}`;
const server = (id: number, body: object): string =>
  `Message from server: ${JSON.stringify({ jsonrpc: '2.0', id, ...body })}`;
const request = (id: number, method = 'tools/call'): string =>
  client({ method, params: { name: 'read', arguments: { id } }, jsonrpc: '2.0', id });
const answer = (id: number, text: string, isError?: true): string =>
  server(id, { result: { content: [{ type: 'text', text }], isError } });
const UNKNOWN = { error: { code: -32601, message: 'Method not found' } };
const OOM = 'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory';

describe("Claude Desktop's MCP logs", () => {
  it.each([
    ['an answer', [request(1), answer(1, 'ok')], []],
    [
      'an answer that was cut',
      [request(1), answer(1, 'a"b').replace('\\"', '...[9 chars truncated]..."')],
      [],
    ],
    ['a failed tool', [request(1), answer(1, 'no', true)], ['failing-tool files 1']],
    ['an unknown tool', [request(1), server(1, UNKNOWN)], ['failing-tool files 1']],
    ['a server without prompts', [request(1, 'prompts/list'), server(1, UNKNOWN)], []],
    ['a closed connection', [request(1), 'Server transport closed'], ['no-result files 1']],
    [
      'a canceled call',
      [request(1), client({ jsonrpc: '2.0', method: 'notifications/cancelled', params: { requestId: 1 } })],
      ['no-result files 1'],
    ],
    ['a running call', [request(1)], ['pending files 1']],
    [
      'summaries of messages',
      [
        'Message from client: method="tools/call" id=2 params',
        'Message from server: id=2 error(code=-32603)',
      ],
      ['failing-tool files 1'],
    ],
  ])('with %s', async (_, lines, expected) => {
    expect(await problemsOf(log(...lines), 'mcp-server-files.log')).toEqual(expected);
  });

  it('count a call once that mcp.log has too', async () => {
    const text = log(request(1), answer(1, 'ok'));
    const files = {
      'mcp-server-files.log': text,
      'mcp.log': text.replaceAll('[files] [info]', '[info] [files]'),
    };
    const analysis = await ask('analyze_logs', files);
    expect(agentFacts(analysis)).toBe('1 agent made 1 tool call');
    expect(analysis.verdict).not.toMatch(/^Partial/);
  });

  it('have evidence in what the server prints, and none in what it answers', async () => {
    const calls = Array.from({ length: 20 }, (_, i) => [request(i), answer(i, i > 9 ? OOM : 'ok')]).flat();
    const quiet = await ask('analyze_logs', { 'mcp-server-files.log': log(...calls) });
    expect(quiet.findings ?? []).toEqual([]);
    expect(quiet.verdict).toMatch(/^No failure/);
    const crashed = await ask('analyze_logs', {
      'mcp-server-files.log': `${log(...calls, request(20))}${OOM}\n`,
    });
    expect(crashed.findings[0].pattern).toBe('memory-exhaustion');
  });

  it('can be searched for payloads', async () => {
    const files = { 'mcp-server-files.log': log(request(1), answer(1, 'needle')) };
    expect((await ask('query_logs', files, { text: 'needle' })).total).toBe(1);
  });
});
