import { mkdtempSync, readFileSync, rmSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { FetchTelemetryAnswer } from '#app/library/types';
import { parseSources } from '#sources/config';
import { serve } from '../sources/harness.ts';
import { type LogRow, startChdb, startClickHouse } from './support/clickhouse.ts';
import {
  healthyPart,
  lengthen,
  type Recording,
  readRecording,
  rowsOf,
  shopRows,
  unpackRecordings,
  writeRecording,
} from './support/haystack.ts';
import { analyze, fetchFrom, firstFinding, runTool } from './support/run.ts';

const INCIDENT = 'consul-brief-pause';
const START_MS = Date.UTC(2026, 10, 2, 10);
const SHOP_ROWS = 30_000;

const work = mkdtempSync(join(tmpdir(), 'dsdebug-push-down-'));
let cluster: Awaited<ReturnType<typeof startClickHouse>>;
let recording: Recording;

const iso = (ms: number) => new Date(ms).toISOString();
const during = ({ sinceMs, untilMs }: { sinceMs: number; untilMs: number }) => ({
  since: iso(sinceMs),
  until: iso(untilMs),
});
const source = (url: string, table: string, more = '') =>
  `clickhouse:${url}#table=${table}&reduce_above_mb=0.5${more}`;
const row = (node: string, ms: number, text: string): LogRow => ({
  node,
  timeNs: BigInt(START_MS + ms) * 1_000_000n,
  text,
});
const HOUR = during({ sinceMs: START_MS, untilMs: START_MS + 3_600_000 });

async function loadInShop(table: string, part: Recording) {
  const { rows, ...span } = rowsOf(part);
  await cluster.load(table, rows);
  for (const [i, { sql }] of cluster.shards.entries())
    await sql(`INSERT INTO ${table}_local ${shopRows(span.sinceMs, span.untilMs, SHOP_ROWS, i)}`);
  return during(span);
}

/** Three workers that log four times a second for an hour, unless `isSilent` says otherwise. */
function workers(isSilent: (node: string, ms: number) => boolean = () => false): LogRow[] {
  return ['worker-1', 'worker-2', 'worker-3'].flatMap((node) =>
    Array.from({ length: 14_400 }, (_, i) => i * 250).flatMap((ms, i) =>
      isSilent(node, ms)
        ? []
        : row(node, ms, `${iso(START_MS + ms)} INFO ${node} ${i % 4 ? 'stored' : 'indexed'} batch seq=${i}`),
    ),
  );
}

beforeAll(async () => {
  cluster = await startClickHouse();
  unpackRecordings(work);
  recording = lengthen(readRecording(join(work, INCIDENT)) as Recording, 3_600_000) as Recording;
  await cluster.load('steady', workers());
});

afterAll(async () => {
  await cluster?.stop();
  rmSync(work, { recursive: true, force: true });
});

describe('a reduced fetch from two shards', () => {
  it('gives the first finding of the files from a small share of the records', async () => {
    const fetched = await fetchFrom(source(cluster.url, 'incident'), await loadInShop('incident', recording));
    expect(fetched).toMatchObject({ complete: true, reduced: true });
    expect((await analyze(fetched.path)).verdict).toMatch(/The source only counted [\d,]+ further records/);
    expect(fetched.records).toBeLessThan(SHOP_ROWS / 8);
    const expected = await firstFinding(recording.folder);
    expect(expected).toBeDefined();
    expect(await firstFinding(fetched.path)).toEqual(expected);
  });

  it('finds no more before the fault than the files do, and nothing grave', async () => {
    const healthy = healthyPart(recording);
    const fetched = await fetchFrom(source(cluster.url, 'healthy'), await loadInShop('healthy', healthy));
    expect(fetched.reduced).toBe(true);
    const notable = async (path: string) =>
      ((await analyze(path)).findings ?? [])
        .filter(({ severity }) => severity !== 'low' && severity !== 'info')
        .map(({ pattern, severity }) => `${pattern} ${severity}`);
    const found = await notable(fetched.path);
    expect(await notable(writeRecording(healthy, join(work, 'healthy')))).toEqual(
      expect.arrayContaining(found),
    );
    expect(found.join()).not.toMatch(/high|critical/);
  });

  it('counts every record, and shows no silence, hole or change in steady logs', async () => {
    const fetched = await fetchFrom(source(cluster.url, 'steady', '&reduce_step_mb=1'), HOUR);
    expect(fetched.records).toBeLessThan(8_000);
    const answer = await analyze(fetched.path);
    expect(answer.summary.nodes.map(({ lines }) => lines)).toEqual(Array(3).fill(14_400));
    expect(answer.facts).toBeUndefined();
    expect(answer.findings ?? []).toEqual([]);
    expect(JSON.stringify(answer.changes ?? [])).not.toMatch(/stopped|surge/);
  });

  it('shows a real silence with its exact ends', async () => {
    await cluster.load(
      'paused',
      workers((node, ms) => node === 'worker-2' && ms > 2_000_000 && ms < 2_040_000),
    );
    const { timeline } = await analyze((await fetchFrom(source(cluster.url, 'paused'), HOUR)).path);
    expect(timeline).toMatchObject([
      { node: 'worker-2', time: iso(START_MS + 2_000_000), event: 'logged nothing for 40 s' },
    ]);
  });

  it.each([
    ['finds a slowdown that logs no error', 'slowdown', (i: number) => i >= 4_000 && i < 4_080, ['value']],
    ['takes scattered slow calls for normal', 'tail', (i: number) => i % 211 === 100, []],
  ])('%s', async (_name, table, isSlow, changes) => {
    const calls = Array.from({ length: 7_200 }, (_, i) => {
      const tookMs = (isSlow(i) ? 2_000 : 20) + ((i * i) % 13);
      return row(
        'api',
        i * 500,
        `${iso(START_MS + i * 500)} INFO order placed customer=retail duration_ms=${tookMs}`,
      );
    });
    await cluster.load(table, calls);
    const fetched = await fetchFrom(source(cluster.url, table), HOUR);
    expect(fetched.reduced).toBe(true);
    expect(((await analyze(fetched.path)).changes ?? []).map(({ change }) => change)).toEqual(changes);
  });

  it('fetches a window below the budget in full', async () => {
    const fetched = await fetchFrom(source(cluster.url, 'steady'), {
      since: HOUR.since,
      until: iso(START_MS + 59_999),
    });
    expect(fetched).toMatchObject({ reduced: false, records: 720 });
  });

  it('bounds the rows if nearly every record has its own template, and says so', async () => {
    const word = (i: number) => [...`${i}`].map((digit) => 'ghjklmnpqr'[Number(digit)]).join('');
    await cluster.load(
      'varied',
      Array.from({ length: 30_000 }, (_, i) => row('chat', i * 100, `INFO user ${word(i)} joined`)),
    );
    const fetched = await fetchFrom(source(cluster.url, 'varied'), HOUR);
    expect(fetched.records).toBeLessThan(6_000);
    expect(fetched).toMatchObject({
      complete: false,
      missing: [{ why: expect.stringContaining('too many templates') }],
    });
    expect((await analyze(fetched.path)).summary.events).toBe(30_000);
  });

  it('keeps a rare value of an error column apart from the usual one', async () => {
    await cluster.sql(
      'CREATE TABLE own (ts UInt64, pod String, message String, error String) ENGINE = Memory',
    );
    await cluster.sql(`INSERT INTO own SELECT ${START_MS} + number * 100, 'pay-0', 'charge failed',
      if(number = 15000, 'pool exhausted', concat('card ', toString(number), ' declined')) FROM numbers(30000)`);
    const fetched = await fetchFrom(source(cluster.url, 'own'), HOUR);
    expect(fetched).toMatchObject({ complete: true, reduced: true });
    expect(readFileSync(join(fetched.path, 'pay-0.log'), 'utf8')).toContain('"error":"pool exhausted"');
  });

  it.each([
    ['the server runs out of memory', 'limit'],
    ['a call ends', 'budget'],
  ])('goes on with smaller steps if %s in a long one', async (_name, failure) => {
    let call = new AbortController();
    const proxy = await serve(async ({ body }, response) => {
      const [from, to] = [/>= (\d{19})/, /< (\d{19})/].map((bound) => Number(bound.exec(body)?.[1]));
      if (!body.includes('sumMap') || to - from < 1e12)
        return response.end(await cluster.sql(body).catch(String));
      if (failure === 'budget') call.abort();
      return response.end('Code: 241. DB::Exception: Memory limit exceeded\n');
    });
    const stepped = source(proxy.url, 'steady');
    try {
      let fetched = await fetchFrom(stepped, HOUR, { signal: call.signal });
      expect(fetched.complete).toBe(failure === 'limit');
      call = new AbortController();
      if (!fetched.complete)
        fetched = await fetchFrom(stepped, { resume: fetched.path }, { signal: call.signal });
      expect(fetched).toMatchObject({ complete: true, reduced: true });
      const { summary, findings = [] } = await analyze(fetched.path);
      expect([summary.events, findings]).toEqual([43_200, []]);
    } finally {
      await proxy.close();
    }
  });

  it('is not analyzed without its counts', async () => {
    const { path } = await fetchFrom(source(cluster.url, 'steady'), HOUR);
    truncateSync(join(path, '_capture/counts.jsonl'), 100);
    await expect(analyze(path)).rejects.toThrow(/counts\.jsonl cannot be read/);
  });

  it('fails on a dead shard, keeps whole steps, and continues to the same capture', async () => {
    const stepped = source(cluster.url, 'steady', '&reduce_step_mb=1');
    const uncut = await fetchFrom(stepped, HOUR);
    let killed: Promise<void> | undefined;
    const cut = await fetchFrom(stepped, HOUR, {
      onProgress() {
        killed ??= cluster.shards[1].kill();
      },
    });
    await killed;
    expect(cut).toMatchObject({ complete: false, reduced: true });
    expect((await analyze(cut.path)).findings ?? []).toEqual([]);
    await expect(fetchFrom(stepped, HOUR)).rejects.toThrow(/Code: \d+/);
    await cluster.shards[1].start();
    const sources = parseSources([`test=${stepped}`], {});
    const rest = await runTool<FetchTelemetryAnswer>('fetch_telemetry', { resume: cut.path }, { sources });
    expect(rest.complete).toBe(true);
    for (const file of ['worker-2.log', '_capture/counts.jsonl'])
      expect(readFileSync(join(cut.path, file), 'utf8')).toBe(readFileSync(join(uncut.path, file), 'utf8'));
  });
});

describe('a reduced fetch from the current engine', () => {
  it.each(['newer', 'json'] as const)(
    'keeps namespaces and exceptions apart in the %s schema',
    async (layout) => {
      const chdb = await startChdb();
      try {
        const rows = Array.from({ length: 20_000 }, (_, i) => ({
          ...row('db-0', i * 150, 'query done'),
          columns: {
            // The pod moves to another host, and keeps its file.
            ResourceAttributes: {
              'k8s.pod.name': 'db-0',
              'k8s.namespace.name': i % 2 ? 'eu' : 'us',
              'k8s.node.name': i < 5_000 ? 'a' : 'b',
            },
            LogAttributes: { rows: `${i}`, 'exception.type': i === 9_001 ? 'PoolExhausted' : 'Declined' },
          },
        }));
        await chdb.load('otel_logs', rows, layout);
        const { path, reduced } = await fetchFrom(source(chdb.url, 'otel_logs'), HOUR);
        expect(reduced).toBe(true);
        expect(readFileSync(join(path, 'namespace=eu/service=db/pod=db-0.log'), 'utf8')).toContain(
          'PoolExhausted',
        );
        expect(readFileSync(join(path, '_capture/counts.jsonl'), 'utf8').trim().split('\n')).toHaveLength(2);
        const { nodes } = (await analyze(path)).summary;
        expect(nodes.map(({ node, lines }) => [node, lines])).toEqual([
          ['db-0.eu', 10_000],
          ['db-0.us', 10_000],
        ]);
      } finally {
        await chdb.stop();
      }
    },
  );

  it('gives the first finding of the files from otel_logs', async () => {
    const chdb = await startChdb();
    try {
      const { rows, ...span } = rowsOf(recording);
      await chdb.load('otel_logs', rows);
      await chdb.sql(`INSERT INTO otel_logs (Timestamp, ServiceName, SeverityText, Body, LogAttributes)
        SELECT fromUnixTimestamp64Nano(toInt64(timestamp)), node, level, message, map('team', 'shop')
        FROM (${shopRows(span.sinceMs, span.untilMs, SHOP_ROWS)})`);
      const fetched = await fetchFrom(source(chdb.url, 'otel_logs'), during(span));
      expect(fetched).toMatchObject({ complete: true, reduced: true });
      expect(fetched.records).toBeLessThan(SHOP_ROWS / 8);
      expect(await firstFinding(fetched.path)).toEqual(await firstFinding(recording.folder));
      expect((await analyze(fetched.path)).summary.events).toBeGreaterThan(SHOP_ROWS);
    } finally {
      await chdb.stop();
    }
  });
});
