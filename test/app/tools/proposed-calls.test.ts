import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { openServer, type RunningServer, textOf } from '../start-server.ts';

const GOLDEN = fileURLToPath(new URL('../../golden', import.meta.url));
const callSchema = z.object({ tool: z.string(), arguments: z.record(z.string(), z.unknown()) });
const answerSchema = z.object({
  analysis_id: z.string(),
  verdict: z.string(),
  omissions: z.array(z.object({ what: z.string(), see: callSchema.optional() })).default([]),
});

const CASE = 'rabbitmq-network-partition';
const PATHS = [`${CASE}/logs`];
let server: RunningServer;

beforeAll(async () => {
  server = await openServer(GOLDEN);
});

afterAll(() => server.close());

async function analyze(args: Record<string, unknown>) {
  const result = await server.call('analyze_logs', { paths: PATHS, format: 'fields', ...args });
  return answerSchema.parse(result.structuredContent);
}

describe('the calls that an answer proposes', () => {
  it.each([{}, { max_bytes: 4000 }, { detail: 'full' }, { max_findings: 1, check: ['network-partition'] }])(
    'run unchanged and find records: %j',
    async (args) => {
      const calls = (await analyze(args)).omissions.flatMap(({ see }) => see ?? []);
      expect(calls.length).toBeGreaterThan(0);
      for (const call of calls) {
        const result = await server.call(call.tool, call.arguments);
        expect(result.isError, `${JSON.stringify(call)}: ${textOf(result)}`).not.toBe(true);
        if (call.tool === 'query_logs') expect(result.structuredContent?.total).toBeGreaterThan(0);
      }
    },
  );

  it('on the page run unchanged and find records', async () => {
    const page = textOf(await server.call('analyze_logs', { paths: PATHS }));
    const calls = [...page.matchAll(/ query_logs (\{.*\})$/gm)];
    expect(calls.length).toBeGreaterThan(0);
    for (const [, args = ''] of calls) {
      const { structuredContent } = await server.call('query_logs', JSON.parse(args));
      expect(structuredContent?.total, args).toBeGreaterThan(0);
    }
  });
});

describe('an analysis restricted to some areas or nodes', () => {
  it('still reports a root cause outside them', async () => {
    const { verdict, omissions } = await analyze({ check: ['message-ordering'] });
    expect(verdict).toMatch(/^Root cause: .*network-partition/);
    const see = omissions.find(({ what }) => what.startsWith('findings outside'))?.see;
    expect(see).toMatchObject({ tool: 'analyze_logs', arguments: { paths: PATHS } });
    expect(see?.arguments).not.toHaveProperty('check');
  });

  it('is rejected if it names no existing node', async () => {
    const result = await server.call('analyze_logs', {
      paths: PATHS,
      nodes: ['nobody'],
    });
    expect(result.isError).toBe(true);
    expect(textOf(result)).toMatch(/"nobody"\. Expected one of: .*rmq1/);
  });
});
