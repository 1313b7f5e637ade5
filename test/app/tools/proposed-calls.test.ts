import { cpSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { openServer, type RunningServer, textOf } from '../start-server.ts';

const GOLDEN = fileURLToPath(new URL('../../golden', import.meta.url));
const callSchema = z.object({ tool: z.string(), arguments: z.record(z.string(), z.unknown()) });
const answerSchema = z.object({
  analysis_id: z.string(),
  verdict: z.string(),
  findings: z.array(z.object({ next_steps: z.array(callSchema).default([]) })).default([]),
  omissions: z.array(z.object({ what: z.string(), see: callSchema.optional() })).default([]),
  templates: z.object({ rare: z.array(z.object({ template: z.string() })).default([]) }),
});

const CASE = 'rabbitmq-network-partition';
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'dsdebug-calls-')));
let server: RunningServer;

beforeAll(async () => {
  // A proposed call may write a report.
  cpSync(join(GOLDEN, CASE), join(folder, CASE), { recursive: true });
  server = await openServer(folder);
});

afterAll(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

async function analyze(args: Record<string, unknown>) {
  const result = await server.call('analyze_logs', { paths: ['rabbitmq-network-partition/logs'], ...args });
  return answerSchema.parse(result.structuredContent);
}

describe('the calls that an answer proposes', () => {
  it.each([
    {},
    { max_bytes: 4000 },
    { detail: 'full', max_bytes: 40_000 },
    { max_findings: 1, check: ['network-partition'] },
  ])('run unchanged and find records: %j', async (args) => {
    const { findings, omissions } = await analyze(args);
    const calls = [
      ...findings.flatMap((finding) => finding.next_steps),
      ...omissions.flatMap(({ see }) => see ?? []),
    ];
    expect(calls.length).toBeGreaterThan(0);
    for (const call of calls) {
      const result = await server.call(call.tool, call.arguments);
      expect(result.isError, `${JSON.stringify(call)}: ${textOf(result)}`).not.toBe(true);
      if (call.tool === 'query_logs') expect(result.structuredContent?.total).toBeGreaterThan(0);
    }
  });

  it('find the records of a template as it is shown', async () => {
    const { analysis_id, templates } = await analyze({});
    for (const { template } of templates.rare) {
      const { structuredContent } = await server.call('query_logs', { analysis_id, template });
      expect(structuredContent?.total, template).toBeGreaterThan(0);
    }
  });
});

describe('an analysis restricted to some areas or nodes', () => {
  it('still reports a root cause outside them', async () => {
    const { verdict, omissions } = await analyze({ check: ['message-ordering'] });
    expect(verdict).toMatch(/^Root cause, outside the requested areas or nodes: .*network-partition/);
    const see = omissions.find(({ what }) => what.startsWith('findings outside'))?.see;
    expect(see).toEqual({ tool: 'analyze_logs', arguments: { paths: ['rabbitmq-network-partition/logs'] } });
  });

  it('is rejected if it names no existing node', async () => {
    const result = await server.call('analyze_logs', {
      paths: ['rabbitmq-network-partition/logs'],
      nodes: ['nobody'],
    });
    expect(result.isError).toBe(true);
    expect(textOf(result)).toMatch(/"nobody"; the nodes are /);
  });
});
