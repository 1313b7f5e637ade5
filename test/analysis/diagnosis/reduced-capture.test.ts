import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { CaptureWriter } from '#formats/captures/capture-writer';
import { countsEntry } from '#formats/captures/counts';
import { logEntry } from '#formats/captures/log-entry';
import { diagnoseFiles } from './diagnose-files.ts';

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
  const omitted = Map.groupBy(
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
    ...{ records: rows.length, files: writer.files, complete: true },
    ...{ missing: [], more_missing: 0, warnings: [], reduced: { records: times.length, bytes: 0 } },
  });
  return writer.path;
}

/** Analyzes a capture beside the whole log of another node. */
function analyze(path: string) {
  const ticks = HOUR.filter((ms) => ms % 5_000 === 0).map(
    (ms) => `${new Date(START_MS + ms).toISOString()} INFO tick\n`,
  );
  return diagnoseFiles({ 'other.log': ticks.join('') }, { paths: [path, 'other.log'] });
}

describe('a reduced capture', () => {
  it.each([0, 20_000])(
    'has the true counts and is quiet, with its own times %i ms ahead',
    async (aheadMs) => {
      const { verdict, summary, facts = [], changes } = await analyze(await capture({ aheadMs }));
      expect(summary.nodes.find(({ node }) => node === 'worker').lines).toBe(HOUR.length);
      expect(verdict).toMatch(/^No (failure|incident).*only counted 16198 further records/);
      expect(facts.filter(({ text }) => text.includes('worker'))).toEqual([]);
      expect(changes).toBeUndefined();
    },
  );

  it('shows a silence in a period of which it has only counts', async () => {
    const [fromMs, toMs] = [1_003_000, 1_047_000];
    const times = HOUR.filter((ms) => ms <= fromMs || ms >= toMs);
    const { page } = await analyze(await capture({ times, gaps: [[fromMs, toMs]] }));
    expect(page).toMatch(/worker logged nothing .*10:16:43.*44 s/);
  });

  it('counts a constant error in full, and sees no outbreak in each window', async () => {
    const { summary, page, changes } = await analyze(
      await capture({ textAt: () => 'ERROR coupon is unknown' }),
    );
    expect(summary.nodes[0].errors).toBe(HOUR.length);
    expect(page).toContain('10:00:00-10:59:59 about 18,000x error');
    expect([changes, page.startsWith('No change')]).toEqual([undefined, true]);
  });

  it('sees a surge that begins and ends in the counts', async () => {
    const times = HOUR.filter((ms) => ms % 2_000 === 0 || (ms >= 1_680_000 && ms < 2_040_000));
    const { changes } = await analyze(await capture({ times, textAt: () => 'WARN coupon is unknown' }));
    expect(changes).toMatchObject([{ change: 'surge', total: times.length }]);
    const [from, to] = [changes[0].time, changes[0].last].map((time) => Date.parse(time) - START_MS);
    expect(Math.abs(changes[0].count - times.filter((ms) => ms >= from && ms <= to).length)).toBeLessThan(50);
  });

  it('is refused without its counts', async () => {
    const path = await capture({});
    rmSync(join(path, '_capture/counts.jsonl'));
    await expect(analyze(path)).rejects.toThrow(/counts\.jsonl cannot be read/);
  });
});
