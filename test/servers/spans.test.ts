import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { AnalyzeLogsAnswer } from '#app/library/types';
import { generate, type ScenarioName, writeFiles } from '../analysis/requests/telemetry/generate.ts';
import { startChdb } from './support/clickhouse.ts';
import { createSpanTable, loadOtel } from './support/otel-tables.ts';
import { fetchFrom, runTool } from './support/run.ts';

let engine: Awaited<ReturnType<typeof startChdb>>;
const work = mkdtempSync(join(tmpdir(), 'dsdebug-spans-'));

beforeAll(async () => {
  engine = await startChdb();
});
afterAll(async () => {
  await engine?.stop();
  rmSync(work, { recursive: true, force: true });
});

async function load(name: ScenarioName, requests: number, database = name.replaceAll('-', '_')) {
  const { files, truth } = generate(name, { seed: 1, requests });
  const { 'metrics.jsonl': _, ...stored } = files;
  writeFiles(join(work, database), stored);
  const source = `clickhouse:${engine.url}#database=${database}`;
  return {
    ...(await loadOtel(engine, database, Object.values(stored))),
    truth,
    source,
    folder: join(work, database),
  };
}

function linesOf(path: string, isWanted: (name: string) => boolean): string[] {
  const { files } = JSON.parse(readFileSync(join(path, '_capture/manifest.json'), 'utf8'));
  return files.flatMap(({ name }) =>
    isWanted(name) ? readFileSync(join(path, name), 'utf8').trimEnd().split('\n') : [],
  );
}
const spansOf = (path: string) =>
  linesOf(path, (name) => name === 'spans.jsonl').map((line) => JSON.parse(line));
const logsOf = (path: string) => linesOf(path, (name) => name.endsWith('.log'));
const analyze = (path: string, symptom: string) =>
  runTool<AnalyzeLogsAnswer>('analyze_logs', { paths: [path], symptom, max_bytes: 16_000 });

function expectWholeTraces(spans) {
  const ids = new Set(spans.map(({ spanId }) => spanId));
  expect(ids.size).toBe(spans.length);
  expect(spans.filter(({ parentSpanId }) => parentSpanId && !ids.has(parentSpanId))).toEqual([]);
}

async function fetchInParts(source: string, window: object, max_records: number) {
  let answer = await fetchFrom(source, { ...window, max_records });
  let calls = 1;
  for (; !answer.complete && calls < 30; calls++)
    answer = await fetchFrom(source, { resume: answer.path, max_records });
  return { ...answer, calls };
}

const requestFacts = ({ facts = [] }: AnalyzeLogsAnswer) =>
  facts.flatMap(({ topic, text }) => (topic === 'requests' ? text : []));

/** A capture has a log for each pod, which may confirm a fault and so reorder those that began together. */
const suspectedServices = ({ suspects = [] }: AnalyzeLogsAnswer) =>
  suspects.map(({ component }) => component.split('-')[0]).sort();

const failedOfSuspect = ({ suspects = [] }: AnalyzeLogsAnswer) =>
  suspects[0]?.why.find((reason) => / failed [\d,]+ of /.test(reason));

/** The bad and all requests in the first fact about them. Without one, the first suspect or the verdict has them. */
const figures = (answer: AnalyzeLogsAnswer) =>
  /([\d,]+) of ([\d,]+)/
    .exec(requestFacts(answer)[0] ?? failedOfSuspect(answer) ?? answer.verdict)
    ?.slice(1)
    .map((figure) => Number(figure.replaceAll(',', ''))) ?? [];

describe('a small window', () => {
  let small: Awaited<ReturnType<typeof load>>;
  beforeAll(async () => {
    small = await load('fault-before-deploy', 1500, 'small');
  });

  it('brings all spans and logs, and the facts of the files', async () => {
    const { source, window, spans, logs, folder, truth } = small;
    const answer = await fetchFrom(source, window);
    expect(answer).toMatchObject({ signal: 'logs', complete: true, reduced: false, records: spans + logs });
    const [ours, theirs] = [await analyze(answer.path, truth.symptom), await analyze(folder, truth.symptom)];
    expect(requestFacts(theirs).length).toBeGreaterThan(0);
    expect(requestFacts(ours)).toEqual(requestFacts(theirs));
  });

  it('loses and doubles nothing if it is cut in the spans, in the logs or between them', async () => {
    const whole = await fetchFrom(small.source, small.window);
    for (const limit of [3000, small.spans]) {
      const parts = await fetchInParts(small.source, small.window, limit);
      expect(parts.calls).toBe(Math.ceil(whole.records / limit));
      expect(spansOf(parts.path)).toEqual(spansOf(whole.path));
      expect(logsOf(parts.path)).toEqual(logsOf(whole.path));
    }
  });

  it('fetches the table of the scope alone', async () => {
    const { source, window, spans, logs } = small;
    expect(await fetchFrom(source, { ...window, scope: 'otel_traces' })).toMatchObject({
      signal: 'traces',
      records: spans,
    });
    expect(await fetchFrom(source, { ...window, scope: 'otel_logs' })).toMatchObject({
      signal: 'logs',
      records: logs,
    });
  });

  it('applies a selector to each table that has its column, and keeps traces whole', async () => {
    const { path } = await fetchFrom(small.source, {
      ...small.window,
      selector: 'ServiceName=rates, SpanName=PricePickup',
    });
    const spans = spansOf(path);
    expectWholeTraces(spans);
    expect(new Set(spans.flatMap((span) => (span.parentSpanId ? [] : span.name)))).toEqual(
      new Set(['POST /v1/pickups']),
    );
    expect(logsOf(path).length).toBeGreaterThan(0);
    expect(linesOf(path, (name) => name.endsWith('.log') && !name.includes('rates'))).toEqual([]);
    await expect(fetchFrom(small.source, { ...small.window, selector: 'Nowhere=1' })).rejects.toThrow(
      /no column 'Nowhere'/,
    );
  });

  it('fetches a trace outside the window by its id, with its lines', async () => {
    const id = (
      await engine.sql("SELECT min(TraceId) FROM small.otel_logs WHERE Body LIKE '%fuel%' AND TraceId != ''")
    ).trim();
    const count = async (table: string) =>
      Number(await engine.sql(`SELECT count() FROM small.${table} WHERE TraceId = '${id}'`));
    const { path } = await fetchFrom(small.source, { scope: id });
    expect(spansOf(path)).toHaveLength(await count('otel_traces'));
    expect(logsOf(path)).toHaveLength(await count('otel_logs'));
    await expect(fetchFrom(small.source, { scope: 'f'.repeat(32) })).rejects.toThrow(/returned no/);
  });

  it('rejects a span table that is none', async () => {
    await expect(fetchFrom(`${small.source}&traces_table=otel_logs`, small.window)).rejects.toThrow(
      /traces_table is 'otel_logs'/,
    );
  });
});

it.each([
  ['maps', undefined],
  ['json', 'JSON'],
])('reads every column of a span, with attributes as %s', async (database, type) => {
  await engine.sql(`CREATE DATABASE ${database}`);
  await createSpanTable(engine, `${database}.otel_traces`, type);
  await engine.sql(`ALTER TABLE ${database}.otel_traces ADD COLUMN Team String`);
  const row = {
    ...{ Timestamp: '2026-11-02 10:00:00.000000001', TraceId: 'ab', SpanId: 'cd', Duration: 5, Team: 'pay' },
    ...{
      ServiceName: 'cart',
      SpanName: 'save',
      SpanKind: 'Client',
      StatusCode: 'Error',
      StatusMessage: 'no room',
    },
    SpanAttributes: { 'db.system': 'redis' },
    ResourceAttributes: { 'k8s.pod.name': 'cart-1' },
    'Events.Timestamp': ['2026-11-02 10:00:00.000000003'],
    'Events.Name': ['exception'],
    'Events.Attributes': [{ 'exception.type': 'OOM' }],
    ...{
      'Links.TraceId': ['ef'],
      'Links.SpanId': ['12'],
      'Links.TraceState': [''],
      'Links.Attributes': [{}],
    },
  };
  await engine.sql(`INSERT INTO ${database}.otel_traces FORMAT JSONEachRow`, JSON.stringify(row));
  const window = { since: '2026-11-02T10:00:00Z', until: '2026-11-02T10:01:00Z' };
  for (const options of ['', '&reduce_above_mb=0.00001']) {
    const answer = await fetchFrom(`clickhouse:${engine.url}#database=${database}${options}`, window);
    expect(answer).toMatchObject({ signal: 'traces', reduced: options !== '' });
    expect(spansOf(answer.path)).toMatchObject([
      {
        endTimeUnixNano: '1793613600000000006',
        status: { code: 'Error', message: 'no room' },
        attributes: { 'db.system': 'redis', Team: 'pay' },
        resource: { attributes: { 'service.name': 'cart', 'k8s.pod.name': 'cart-1' } },
        events: [
          { name: 'exception', timeUnixNano: '1793613600000000003', attributes: { 'exception.type': 'OOM' } },
        ],
        links: [{ traceId: 'ef', spanId: '12' }],
      },
    ]);
  }
});

describe('a reduced window', () => {
  const REQUESTS = 12_000;
  const SCATTERED = /about [\d,]+ of [\d,]+ traced requests failed with it/;
  const spanFacts = ({ facts = [] }: AnalyzeLogsAnswer) =>
    facts.flatMap(({ topic, text }) => (topic === 'spans' ? text : [])).join('\n');
  const expectNear = (ours, theirs, share: number) => expect(Math.abs(ours / theirs - 1)).toBeLessThan(share);

  async function compare(name: ScenarioName) {
    const loaded = await load(name, REQUESTS);
    // The spans are above this size, and the logs below it.
    const source = `${loaded.source}&reduce_above_mb=10`;
    const { path, reduced, complete } = await fetchFrom(source, loaded.window);
    expect({ reduced, complete }).toEqual({ reduced: true, complete: true });
    expectWholeTraces(spansOf(path));
    expect(spansOf(path).length).toBeLessThan(loaded.spans / 20);
    const [ours, theirs] = [
      await analyze(path, loaded.truth.symptom),
      await analyze(loaded.folder, loaded.truth.symptom),
    ];
    return { ...loaded, source, path, ours, theirs };
  }

  it.each(['deep-dependency', 'slow-segment', 'partial-rollout', 'whole-hour-segment'] as const)(
    'tells %s as the files do',
    async (name) => {
      const { ours, theirs } = await compare(name);
      expect(theirs.suspects?.length).toBeGreaterThan(0);
      expect(suspectedServices(ours)).toEqual(suspectedServices(theirs));
      expect(figures(theirs)).toHaveLength(2);
      for (const [i, figure] of figures(theirs).entries()) expectNear(figures(ours)[i], figure, 0.15);
      expect(requestFacts(ours)[0]).toContain(' about ');
    },
  );

  it.each(['healthy', 'healthy-novelties', 'healthy-swell'] as const)(
    'tells the scattered failures, and suspects as the files do, when %s',
    async (name) => {
      const { ours, theirs, path } = await compare(name);
      expect(requestFacts(ours)).toEqual([]);
      expect(ours.suspects).toEqual(theirs.suspects);
      const ofSpans = await analyze(join(path, 'spans.jsonl'), 'Is all well?');
      expect(spanFacts(ofSpans)).toMatch(SCATTERED);
      expect(ofSpans.verdict).toContain('The spans are examples');
    },
  );

  it('continues with the same examples, brings their lines, and warns other tools', async () => {
    const { source, window, truth, folder } = await load('pool-saturation', 6000);
    const { path } = await fetchFrom(`${source}&reduce_above_mb=0.1`, window);
    const parts = await fetchInParts(
      `${source}&reduce_above_mb=10`,
      { ...window, scope: 'otel_traces' },
      700,
    );
    expect(parts.calls).toBeGreaterThan(1);
    expect(spansOf(parts.path)).toEqual(spansOf(path));
    const ids = [...new Set(spansOf(path).map(({ traceId }) => traceId))];
    const stored = await engine.sql(
      `SELECT count() FROM pool_saturation.otel_logs WHERE TraceId IN ('${ids.join("','")}')`,
    );
    expect(logsOf(path).filter((line) => ids.some((id) => line.includes(id)))).toHaveLength(Number(stored));
    const { warnings } = await runTool<{ warnings: string[] }>('reconstruct_trace', { paths: [path] });
    expect(warnings.join()).toMatch(/Reduced input.*failed or slow/);
    const [ours, theirs] = [await analyze(path, truth.symptom), await analyze(folder, truth.symptom)];
    expectNear(figures(ours)[0], figures(theirs)[0], 0.15);
  });

  it('brings whole traces for a selector, and suspects nothing in them', async () => {
    const { source, window } = await load('healthy', 6000, 'selected');
    const { path } = await fetchFrom(`${source}&reduce_above_mb=1`, {
      ...window,
      selector: 'ServiceName=rates',
    });
    expectWholeTraces(spansOf(path));
    const answer = await analyze(join(path, 'spans.jsonl'), 'rates');
    expect(spanFacts(answer)).toMatch(SCATTERED);
    expect(answer.suspects ?? []).toEqual([]);
  });
});
