import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, type MockInstance, vi } from 'vitest';
import { createAnalysisStore } from '#analysis/query/analysis-store';
import { analyzeLogsTool } from '#app/tools/analyze-logs';
import { reconstructTraceTool } from '#app/tools/reconstruct-trace';
import { KeptTables } from '#telemetry/kept-tables';
import { SpanReader } from '#telemetry/spans/read-spans';
import { withSpans } from '#telemetry/telemetry';
import { call, linesOf, serve, spansOf } from '../../analysis/requests/table/build-spans.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

const traceId = (i) => `${i + 1}`.padStart(32, 'a');
/** The second half of the requests fail with `error`, if there is one. */
const shop = (count, error?) =>
  `${spansOf(count, (i, isLate) => {
    const failure = isLate && error ? { status: 500, error } : {};
    const cart = serve('cart', '/cart', { ...failure, attributes: { tenant: `t${i % 2}` } });
    return serve('web', '/', { parts: [call('web', cart)] });
  })}\n`;

let readings: MockInstance;
beforeEach(() => {
  readings = vi.spyOn(SpanReader.prototype, 'finish');
  // On a file system with a coarse clock, files that were just written count as changing.
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 60_000);
});
afterEach(() => void vi.restoreAllMocks());

const serverIn = (baseFolder) => ({ baseFolder, analyses: createAnalysisStore(), tables: new KeptTables() });
const run = async (tool, args, context) => {
  const { data } = await tool.handler(tool.input.parse({ paths: ['run'], ...args }), context);
  return JSON.stringify(data).replace(/an-[\da-f]{8}/g, 'id');
};
const countSpans = (context, options = {}) =>
  withSpans({ from: { paths: ['run'] } }, context, options, async ({ spans }) => spans.store.rows);

describe('the spans of unchanged files', () => {
  it('are read once, and give each call the answer of a new server', async () => {
    const folder = temporaryFolder({
      'run/spans.json': shop(80, 'cart is locked'),
      'run/jobs.log': linesOf(5, (i) => ({ service: 'jobs', msg: 'swept', trace_id: traceId(900 + i) })),
    });
    const calls = [
      [analyzeLogsTool, {}],
      [reconstructTraceTool, {}],
      [reconstructTraceTool, { trace_id: traceId(70) }],
      [reconstructTraceTool, { trace_id: traceId(901) }],
      [reconstructTraceTool, {}],
      [analyzeLogsTool, {}],
    ];
    const [server, answers] = [serverIn(folder), []];
    for (const [tool, args] of calls) answers.push(await run(tool, args, server));
    expect(readings).toHaveBeenCalledTimes(1);
    for (const [i, [tool, args]] of calls.entries())
      expect(answers[i]).toBe(await run(tool, args, serverIn(folder)));
  });

  it('are read once beside their baseline, with which they share their attributes', async () => {
    const server = serverIn(temporaryFolder({ 'run/s.json': shop(20, 'locked'), 'good/s.json': shop(30) }));
    const read = (path, options) => withSpans({ from: { paths: [path] } }, server, options, async (it) => it);
    await read('run', {});
    for (let round = 0; round < 2; round++) {
      const good = await read('good', {});
      const inputs = [good, await read('run', { comparedWith: good })];
      const [ours, theirs] = inputs.map(({ spans }) => spans.store.getSpans(1)[0].details.attributes[0]);
      expect(ours).toBe(theirs);
    }
    expect(readings).toHaveBeenCalledTimes(3);
  });
});

describe('spans are read again', () => {
  it('if a file has grown, changed or been added', async () => {
    const folder = temporaryFolder({ 'run/a.json': shop(10) });
    const server = serverIn(folder);
    expect(await countSpans(server)).toBe(30);
    appendFileSync(join(folder, 'run/a.json'), shop(5));
    expect(await countSpans(server)).toBe(45);
    writeFileSync(join(folder, 'run/a.json'), shop(2));
    expect(await countSpans(server)).toBe(6);
    writeFileSync(join(folder, 'run/b.json'), shop(1));
    expect(await countSpans(server)).toBe(9);
  });

  it('if the time ran out', async () => {
    const server = serverIn(temporaryFolder({ 'run/a.json': shop(10) }));
    // This finds the files, so that the next call is late only for their spans.
    await countSpans(server, { maxSpans: 1 });
    expect(await countSpans({ ...server, deadlineMs: 0 })).toBe(0);
    expect(await countSpans(server)).toBe(30);
  });

  it('if the call wants another sample', async () => {
    const server = serverIn(temporaryFolder({ 'run/a.json': shop(100) }));
    expect(await countSpans(server, { maxSpans: 50 })).toBeLessThanOrEqual(50);
    expect(await countSpans(server)).toBe(300);
    expect(await countSpans(server, { maxSpans: 50 })).toBeLessThanOrEqual(50);
  });

  it('for a trace whose message was cut', async () => {
    const error = `${'the cart is locked; '.repeat(20)}try again`;
    const server = serverIn(temporaryFolder({ 'run/a.json': shop(10, error) }));
    await countSpans(server);
    const spans = await withSpans(
      { from: { paths: ['run'] } },
      server,
      { requestedId: traceId(9) },
      async (it) => it.spans.store.requestedSpans(),
    );
    expect(spans.map(({ message }) => message)).toContain(error);
    // Those of all traces are still there.
    expect(await countSpans(server)).toBe(30);
    expect(readings).toHaveBeenCalledTimes(2);
  });
});

it('gives the spans of a pod one list of its attributes, among thousands of pods', async () => {
  const spans = spansOf(4_000, (i) =>
    serve('web', '/', { resource: { 'k8s.pod.name': `web-${i % 2_000}` } }),
  );
  const server = serverIn(temporaryFolder({ 'run/a.json': spans }));
  const { store } = await withSpans({ from: { paths: ['run'] } }, server, {}, async (it) => it.spans);
  const lists = store.traceNumbers().map((trace) => store.getSpans(trace)[0].details.resource);
  expect(new Set(lists).size).toBe(2_000);
});
