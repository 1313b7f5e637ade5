import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { groupBy } from '../../src/common/collections.ts';
import { CaptureWriter } from '../../src/input/captures/capture-writer.ts';
import { countsEntry } from '../../src/input/captures/counts.ts';
import { logEntry } from '../../src/input/captures/log-entry.ts';
import { analyzeLogs } from '../../src/old-diagnosis/analyze-logs.ts';
import { readLogs } from '../../src/old-diagnosis/records/read-logs.ts';
import { bucketsOf } from '../../src/old-diagnosis/summary/summary.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';

const START_MS = Date.UTC(2026, 10, 2, 10);
const BUCKET_MS = 10_000;
const STEP_MS = 200;
const HOUR = Array.from({ length: 18_000 }, (_, i) => i * STEP_MS);
const folder = mkdtempSync(join(tmpdir(), 'dsdebug-reduced-'));
let captures = 0;

afterAll(() => rmSync(folder, { recursive: true, force: true }));

interface Log {
  /** The times of all records since the start. */
  times?: number[];
  gaps?: [number, number][];
  textAt?: (ms: number) => string;
  /** How far the time in the text is ahead of the stored one. */
  aheadMs?: number;
}

/** A capture of one template. It has the first and last record, those at the gaps, and three whole windows. */
async function capture({ times = HOUR, gaps = [], aheadMs = 0, textAt }: Log): Promise<string> {
  const ends = [times[0], times.at(-1), ...gaps.flat()];
  const isKept = (ms: number) => ends.includes(ms) || (ms % 1_200_000 >= 600_000 && ms % 1_200_000 < 720_000);
  const rows = times.filter(isKept).map((ms) => {
    const text = `${new Date(START_MS + ms + aheadMs).toISOString()} ${textAt?.(ms) ?? `INFO stored batch seq=${ms / STEP_MS}`}`;
    return logEntry({ node: 'worker', timeNs: BigInt(START_MS + ms) * 1_000_000n, text });
  });
  const omitted = groupBy(
    times.filter((ms) => !isKept(ms)),
    (ms) => Math.floor(ms / BUCKET_MS),
  );
  const counts = countsEntry({
    file: ['worker.log'],
    lines: rows.length,
    startMs: START_MS,
    bucketMs: BUCKET_MS,
    gaps: gaps.map(([from, to]) => [START_MS + from, START_MS + to]),
    series: [
      {
        lines: rows.map((_, i) => i),
        firstMs: START_MS,
        lastMs: START_MS + (times.at(-1) ?? 0),
        buckets: [...omitted.keys()],
        counts: [...omitted.values()].map(({ length }) => length),
      },
    ],
  });
  const writer = new CaptureWriter(folder, `capture-${captures++}`);
  writer.append([...rows, counts], Infinity);
  const time = new Date(START_MS).toISOString();
  await writer.commit({
    ...{ format: 1, source: 'test', kind: 'clickhouse', source_hash: '', signal: 'logs', fetched_at: time },
    asked: { since: time, until: time, selector: '' },
    ...{ records: rows.length, received_bytes: 0, files: writer.files, complete: true },
    ...{ missing: [], more_missing: 0, warnings: [], reduced: { records: times.length, bytes: 0 } },
  });
  return writer.path;
}

async function analyze(path: string) {
  return (await analyzeLogs({ paths: [path], max_findings: 5 }, { baseFolder: folder })).analysis;
}

describe('a reduced capture', () => {
  it.each([0, 20_000])(
    'has the true counts and is quiet, with its own times %i ms ahead',
    async (aheadMs) => {
      const { summary, findings, changes } = await analyze(await capture({ aheadMs }));
      expect(summary.nodes).toMatchObject([
        { lines: HOUR.length, start: new Date(START_MS + aheadMs).toISOString() },
      ]);
      expect(summary.nodes[0].silence).toBeUndefined();
      expect(findings).toEqual([]);
      expect(changes).toEqual([]);
    },
  );

  it('shows a silence in a period of which it has only counts', async () => {
    const [fromMs, toMs] = [1_003_000, 1_047_000];
    const times = HOUR.filter((ms) => ms <= fromMs || ms >= toMs);
    const { summary } = await analyze(await capture({ times, gaps: [[fromMs, toMs]] }));
    expect(summary.nodes[0]).toMatchObject({
      lines: times.length,
      silence: {
        start: new Date(START_MS + fromMs).toISOString(),
        end: new Date(START_MS + toMs).toISOString(),
      },
    });
  });

  it('takes a constant error for the baseline, not for one outbreak in each window', async () => {
    const textAt = () => 'ERROR dial tcp 10.0.0.9:5432: connect: connection refused';
    const { summary, findings } = await analyze(await capture({ textAt }));
    expect(summary.nodes[0].errors).toBe(HOUR.length);
    expect(findings.filter(({ severity }) => severity === 'high' || severity === 'critical')).toEqual([]);
  });

  it('gives the summary of the full log, to one record per bucket', async () => {
    const read = async (path: string) => {
      const request = { paths: [path], max_findings: 5, sinceMs: START_MS + 205_000 };
      const { scan } = (await readLogs(request, { baseFolder: path })).pass;
      const [series] = scan.summary.series.values();
      const [{ requested }] = scan.streams.values();
      return { totals: [series.variant, series.count, requested.records], buckets: bucketsOf(series) };
    };
    const log = HOUR.map(
      (ms) => `${new Date(START_MS + ms).toISOString()} INFO stored batch seq=${ms / STEP_MS}\n`,
    );
    const full = await read(temporaryFolder({ 'worker.log': log.join('') }));
    const reduced = await read(await capture({}));
    expect(reduced.totals).toEqual(full.totals);
    for (const [i, { count }] of full.buckets.entries())
      expect(Math.abs(reduced.buckets[i].count - count)).toBeLessThanOrEqual(1);
  });

  it('is refused without its counts', async () => {
    const path = await capture({});
    rmSync(join(path, '_capture/counts.jsonl'));
    await expect(analyze(path)).rejects.toThrow(/counts\.jsonl cannot be read/);
  });
});
