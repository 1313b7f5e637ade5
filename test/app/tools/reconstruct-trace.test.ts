import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { runCommand } from '../run-command.ts';
import { type RunningServer, startServer, textOf } from '../start-server.ts';

const START_US = 1_700_000_000_000_000;

/** Traces of a web service that calls a database; `slowMs` for the database's own time. */
function zipkin(count: number, slowMs: (i: number) => number): string {
  const spans = Array.from({ length: count }, (_, i) => {
    const at = START_US + i * 1_000_000;
    const us = slowMs(i) * 1000;
    const span = (
      id: string,
      service: string,
      kind: string,
      from: number,
      took: number,
      parentId?: string,
    ) => ({
      traceId: `abc${i}`,
      id,
      kind,
      name: `${kind} ${service} token=abcdef123456`,
      timestamp: at + from,
      duration: took,
      localEndpoint: { serviceName: service },
      ...(parentId !== undefined && { parentId }),
    });
    return [
      span('1', 'web', 'SERVER', 0, us + 3000),
      span('2', 'web', 'CLIENT', 1000, us + 1000, '1'),
      span('3', 'db', 'SERVER', 1500, us, '2'),
    ];
  });
  return JSON.stringify(spans);
}

async function serve(files: Record<string, string>): Promise<{ server: RunningServer; folder: string }> {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return { server: await startServer(folder), folder };
}

const answerSchema = z.object({
  trace: z
    .looseObject({ span_count: z.number(), critical_path: z.array(z.looseObject({})).default([]) })
    .nullable(),
  traces: z.array(z.looseObject({ trace_id: z.string() })).default([]),
  suspects: z.array(z.object({ service: z.string() })).default([]),
  visualization: z
    .object({ format: z.string(), text: z.string().optional(), path: z.string().optional() })
    .optional(),
  omissions: z
    .array(
      z.object({
        what: z.string(),
        see: z.object({ tool: z.string(), arguments: z.record(z.string(), z.unknown()) }).optional(),
      }),
    )
    .default([]),
});

describe('reconstruct_trace', () => {
  it('gives an overview with null for the trace, then one trace, with secrets masked', async () => {
    const { server } = await serve({ 'a.json': zipkin(30, (i) => (i === 7 ? 400 : 5)) });
    const overview = answerSchema.parse(
      (await server.call('reconstruct_trace', { paths: ['a.json'], format: 'fields' })).structuredContent,
    );
    expect(overview.trace).toBeNull();
    expect(overview.traces[0]).toMatchObject({
      trace_id: 'abc7',
      spans: 3,
      services: ['web', 'db'],
      root: { service: 'web' },
    });
    const result = await server.call('reconstruct_trace', {
      paths: ['a.json'],
      trace_id: 'abc7',
      analyze_flow: 'true',
      format: 'fields',
    });
    const { trace } = answerSchema.parse(result.structuredContent);
    expect(trace?.span_count).toBe(3);
    expect(trace?.critical_path.map((section) => section.service)).toEqual([
      'web',
      'web',
      'db',
      'web',
      'web',
    ]);
    expect(textOf(result)).toContain('critical_path:');
    expect(JSON.stringify(result)).not.toContain('abcdef123456');
  });

  it('answers with a page, whether the spans are in files, pasted or analyzed', async () => {
    const text = zipkin(1, () => 5);
    const { server } = await serve({ 'a.json': text });
    const analyze = async (args: Record<string, unknown>) => ({
      analysis_id: (await server.call('analyze_logs', args)).structuredContent?.analysis_id,
    });
    const inputs = [{ paths: ['a.json'] }, { text }];
    for (const args of [...inputs, await analyze({ paths: ['a.json'] }), await analyze({ text })]) {
      const result = await server.call('reconstruct_trace', args);
      expect(result.structuredContent, textOf(result)).toEqual({
        verdict: expect.stringContaining('took 8 ms'),
        root: expect.any(String),
        page: textOf(result),
      });
      expect(textOf(result)).toMatch(/^\* +1\.5 +5 +5 +db SERVER db/m);
    }
  });

  it('gives the only trace as fields without its id', async () => {
    const { server } = await serve({ 'a.json': zipkin(1, () => 5) });
    const result = await server.call('reconstruct_trace', { paths: ['a.json'], format: 'fields' });
    expect(answerSchema.parse(result.structuredContent).trace?.span_count).toBe(3);
  });

  it('names the culprit against a baseline', async () => {
    const { server } = await serve({ 'now.json': zipkin(30, () => 90), 'then.json': zipkin(30, () => 5) });
    const result = await server.call('reconstruct_trace', {
      paths: ['now.json'],
      baseline_paths: ['then.json'],
      format: 'fields',
    });
    expect(answerSchema.parse(result.structuredContent).suspects[0]).toEqual(
      expect.objectContaining({ service: 'db' }),
    );
  });

  it('respects the size limit, and proposes calls that work', async () => {
    const row = Array.from({ length: 3000 }, (_, i) => ({
      traceId: 'big',
      id: `${i + 1}`,
      ...(i > 0 && { parentId: '1' }),
      name: `op ${i}`,
      timestamp: START_US + i,
      duration: i === 0 ? 3_000_000 : 1,
      localEndpoint: { serviceName: `s${i % 70}` },
    }));
    const { server, folder } = await serve({ 'a.json': JSON.stringify(row) });
    let call: Record<string, unknown> = { paths: ['a.json'], trace_id: 'big', format: 'fields' };
    const sizes: number[] = [];
    for (let step = 0; step < 3; step++) {
      const result = await server.call('reconstruct_trace', call);
      expect(result.isError, textOf(result)).not.toBe(true);
      sizes.push(Buffer.byteLength(JSON.stringify(result.structuredContent)));
      call =
        answerSchema.parse(result.structuredContent).omissions.find(({ see }) => see !== undefined)?.see
          ?.arguments ?? {};
    }
    expect(sizes[0]).toBeLessThanOrEqual(16_000);
    expect(Math.max(...sizes)).toBeLessThanOrEqual(40_000);
    expect(existsSync(join(folder, 'dsdebug-trace.html'))).toBe(true);
  });

  it('writes a diagram only in allowed folders, and overwrites only its own files', async () => {
    const { server, folder } = await serve({ 'a.json': zipkin(1, () => 5), 'mine.svg': 'mine' });
    const draw = (output_path: string) =>
      server.call('reconstruct_trace', {
        paths: ['a.json'],
        visualize: 'html',
        output_path,
        format: 'fields',
      });
    expect((await draw('mine.svg')).isError).toBe(true);
    expect(readFileSync(join(folder, 'mine.svg'), 'utf8')).toBe('mine');
    expect((await draw('../out.html')).isError).toBe(true);
    const { visualization } = answerSchema.parse((await draw('out.html')).structuredContent);
    expect(visualization).toEqual({ format: 'html', path: join(folder, 'out.html') });
  });

  it.each([
    [{ trace_id: 'abd1' }, /Similar ids: abc1/],
    [{ parser: '(' }, /not a valid RE2 regular expression/],
    [{ paths: ['gone.json'] }, /gone\.json/],
    [{ trace: 'abc1' }, /unknown parameter "trace".*did you mean "trace_id"/],
    [{ visualize: 'pie' }, /"visualize"/],
    [{ paths: ['../..'] }, /outside/],
    [{ text: '[]' }, /exactly one of "paths"/],
    [{ paths: undefined }, /exactly one of "paths"/],
    [{ paths: undefined, analysis_id: 'an-0' }, /unknown analysis_id/],
  ])('rejects %j with a message', async (args, message) => {
    const { server } = await serve({ 'a.json': zipkin(3, () => 5) });
    const result = await server.call('reconstruct_trace', { paths: ['a.json'], ...args });
    expect(result.isError).toBe(true);
    expect(textOf(result)).toMatch(message);
  });
});

describe('dsdebug trace', () => {
  it('takes --visualize with and without a kind', async () => {
    const folder = temporaryFolder();
    writeFileSync(
      join(folder, 'a.json'),
      zipkin(2, () => 5),
    );
    const run = (...args: string[]) => runCommand(['trace', '--logs', join(folder, 'a.json'), ...args]);
    const tree = await run('--trace-id', 'abc1', '--visualize', '--analyze-flow');
    expect(tree).toMatchObject({ status: 0, stderr: '' });
    expect(tree.stdout).toMatch(/^web SERVER web token=\[REDACTED\] took 8 ms\./);
    expect(tree.stdout).toContain('-> db (2 calls');
    expect((await run('--trace-id', 'abc1', '--visualize', 'sequence')).stdout).toContain('sequenceDiagram');
    expect(JSON.parse((await run('--json')).stdout).traces).toHaveLength(2);
  });
});

describe('a time budget', () => {
  it('stops reading and says so', async () => {
    const folder = temporaryFolder();
    for (const name of ['a.json', 'b.json', 'c.json'])
      writeFileSync(
        join(folder, name),
        zipkin(2_000, () => 5),
      );
    const server = await startServer(folder, { DSDEBUG_BUDGET_MS: '1' });
    // Each look at the clock takes a second.
    let nowMs = performance.now();
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 1000));
    onTestFinished(() => clock.mockRestore());
    const result = await server.call('reconstruct_trace', { paths: ['.'], baseline_paths: ['a.json'] });
    const late = result.isError === true ? textOf(result) : JSON.stringify(result.structuredContent);
    expect(late).toMatch(/time budget ran out/);
  });
});
