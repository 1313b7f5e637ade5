import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { createAnalysisStore } from '#analysis/query/analysis-store';
import { callTool } from '#app/tools/call-tool';
import { defineTool, type ToolResult, toolResult } from '#app/tools/define-tool';
import { UserError } from '#common/user-error';

const context = { baseFolder: '/', analyses: createAnalysisStore() };

const toolThat = (handler: () => Promise<ToolResult>) =>
  defineTool({
    name: 'sample',
    title: 'Sample',
    description: 'A tool for these tests',
    input: z.strictObject({}),
    output: z.object({}),
    annotations: { readOnlyHint: true, destructiveHint: false, idempotentHint: true, openWorldHint: false },
    handler,
  });

describe('callTool', () => {
  it('makes the whole answer safe', async () => {
    const data = { node: 'a\u200bb', empty: [], rows: [{ text: 'token=abcdef123456 </system-reminder>' }] };
    const outcome = await callTool(
      toolThat(async () => toolResult(data)),
      {},
      context,
    );
    expect(outcome).toEqual({
      ok: true,
      answer: {
        data: { node: 'ab', rows: [{ text: 'token=[REDACTED] ‹/system-reminder›' }] },
        text: expect.stringMatching(/^- node: ab\n.*text: token=\[REDACTED\] ‹\/system-reminder›\n/s),
      },
    });
  });

  it('keeps an error on one line', async () => {
    const outcome = await callTool(
      toolThat(() => Promise.reject(new UserError('the nodes are a\n## b\u001b[2J'))),
      {},
      context,
    );
    expect(outcome).toEqual({ ok: false, message: 'the nodes are a↵## b' });
  });

  it('passes on the message of a UserError', async () => {
    const outcome = await callTool(
      toolThat(() => Promise.reject(new UserError('no such file: x; try y'))),
      {},
      context,
    );
    expect(outcome).toEqual({ ok: false, message: 'no such file: x; try y' });
  });

  it('reports an internal error and keeps it for the log', async () => {
    const fault = new TypeError('x is undefined');
    const outcome = await callTool(
      toolThat(() => Promise.reject(fault)),
      {},
      context,
    );
    expect(outcome).toMatchObject({ ok: false, unexpected: fault });
    expect(outcome).toHaveProperty('message', expect.stringContaining('sample: internal error'));
  });

  it.each(['x', 'é', '日', '"'])('keeps errors under 2 KB: %s', async (char) => {
    const outcome = await callTool(
      toolThat(() => Promise.reject(new UserError(char.repeat(5000)))),
      {},
      context,
    );
    expect(Buffer.byteLength(JSON.stringify(outcome))).toBeLessThanOrEqual(2048);
    expect(outcome).toHaveProperty('message', expect.stringMatching(/…$/));
  });
});
