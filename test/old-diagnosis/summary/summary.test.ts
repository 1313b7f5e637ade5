import { describe, expect, it } from 'vitest';
import { sumBy } from '../../../src/common/counting.ts';
import { readLogs } from '../../../src/old-diagnosis/records/read-logs.ts';
import type { LineKind } from '../../../src/old-diagnosis/summary/line-kinds.ts';
import {
  bucketsOf,
  countRecord,
  mergeSummaries,
  openSeries,
  type Summary,
  UNTIMED,
} from '../../../src/old-diagnosis/summary/summary.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { REQUEST } from '../../synthetic/diagnose-logs.ts';
import { atSecond, every, service } from '../../synthetic/write-log.ts';

const BOUNDS = { startMs: 1_001, endMs: 70_003 };
const ERROR: LineKind = { key: 'a', templateId: 1, level: 'error', detail: '', signals: [] };

function summaryOf(records: readonly { atMs: number; ordinal: number }[]): Summary {
  const summary: Summary = { series: new Map(), isFull: false };
  for (const { atMs, ordinal } of records) {
    const record = {
      file: 'a',
      line: ordinal,
      ordinal,
      atMs,
      hasTime: true,
      event: undefined,
      start: 0,
      end: 0,
    };
    countRecord(openSeries(summary, `stream ${ordinal % 2}`, ERROR, record, BOUNDS), record);
  }
  return summary;
}

it.each([1, 2, 3, 4, 5, 6, 7, 8])('merges to the summary of the whole in any order (seed %i)', (seed) => {
  let state = seed;
  const random = (below: number): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state % below;
  };
  const records = Array.from({ length: seed * 400 }, (_, i) => {
    const part = random(5);
    return { part, ordinal: i + 1, atMs: i < 9 ? UNTIMED : random(10 ** (part + 3)) };
  });
  const whole = summaryOf(records);
  for (let round = 0; round < 5; round++) {
    const parts = [0, 1, 2, 3, 4].map((i) => summaryOf(records.filter(({ part }) => part === i)));
    const take = (): Summary => parts.splice(random(parts.length), 1)[0];
    while (parts.length > 1) parts.push(mergeSummaries(take(), take()));
    expect(parts[0]).toEqual(whole);
  }
  const buckets = [...whole.series.values()].flatMap(bucketsOf);
  const overlapping = buckets.filter(
    ({ startMs, endMs }) => endMs >= BOUNDS.startMs && startMs <= BOUNDS.endMs,
  );
  expect(buckets.length).toBeLessThanOrEqual(2 * 256);
  expect(sumBy(overlapping, ({ count }) => count)).toBe(
    records.filter(({ atMs }) => atMs >= BOUNDS.startMs && atMs <= BOUNDS.endMs).length,
  );
});

describe.each([
  ['without an index', Infinity],
  ['with an index', 1],
])('the summary of a log %s', (_, minIndexedBytes) => {
  async function read(log: string, range = {}) {
    const context = { baseFolder: temporaryFolder({ 'shop.log': log }), minIndexedBytes };
    const { scan } = (await readLogs({ ...REQUEST, paths: ['.'], ...range }, context)).pass;
    return { scan, series: [...scan.summary.series.values()] };
  }
  const text = (lines: string[]): string =>
    lines.map((line, i) => `${new Date(atSecond(i)).toISOString()} ${line}\n`).join('');
  const countsOf = async (log: string) => (await read(log)).series.map(({ count }) => count);

  it('is plain data, with samples of the first record, the first requested one and the last', async () => {
    const {
      scan,
      series: [own],
    } = await read(text(Array(500).fill('INFO item read')), { sinceMs: atSecond(100.5) });
    expect(structuredClone(scan.summary)).toStrictEqual(scan.summary);
    expect(own.samples.records.length).toBeLessThanOrEqual(12);
    expect(scan.sampleFrom(own)).toMatchObject({ line: 1, message: 'item read' });
    expect(scan.sampleFrom(own, atSecond(100.5))).toMatchObject({ line: 102, timeMs: atSecond(101) });
    expect(scan.sampleFrom(own, Infinity).line).toBe(500);
    expect(scan.sampleBefore(own, Infinity)).toBe(scan.sampleFrom(own, Infinity));
    expect(scan.sampleBefore(own, 0)).toBe(scan.sampleFrom(own));
  });

  it('counts untimed records by position', async () => {
    const [own] = (await read('worker is ready\n'.repeat(3))).series;
    expect([own.untimed, bucketsOf(own)]).toEqual([{ count: 3, firstOrdinal: 1, lastOrdinal: 3 }, []]);
  });

  it('is refused if only the context has records', async () => {
    const log = `Starting shop\n${text(Array(9).fill('INFO item read'))}`;
    await expect(read(log, { sinceMs: atSecond(60) })).rejects.toThrow(/no records found/);
  });

  const withNewNumber = (line: string): string =>
    text([...Array(20).fill('40001'), '40002'].map((code) => line.replace('#', code)));

  it.each([
    'code=#',
    'errno #',
    'SQLSTATE[#]',
    'ORA-#',
    'exit code #.',
    'Error #: try later',
    '\njava.sql.SQLException: errorCode: #\n\tat a.B.c(B.java:1)',
  ])('tells apart the codes in %j', async (code) => {
    const { series } = await read(withNewNumber(`ERROR query failed ${code}`));
    expect(series).toMatchObject([
      { count: 20 },
      { count: 1, kind: { detail: expect.stringContaining('40002') } },
    ]);
  });

  it.each([
    'INFO done code=#',
    'ERROR cannot decode # bytes',
    'ERROR bad zip_code=#',
    'ERROR no status #ms later',
    'ERROR order ORD-# failed',
    'ERROR got the error # times',
  ])('finds no code in %j', async (line) => expect(await countsOf(withNewNumber(line))).toEqual([21]));

  it.each(['"status":403', '"err":{"errno":-28}', '"code":"ENOSPC"'])('tells apart %s', async (field) => {
    const log = service('shop')(
      every(1, 0, 20, 'warn "call failed" "n":#'),
      `30 warn "call failed" ${field}`,
    );
    expect(await countsOf(log)).toEqual([expect.any(Number), 1]);
  });

  it.each([
    [12, 12, 1],
    [400, 50, 1],
    [400, 12, 12],
  ])('puts %i records with %i codes in %i series', async (length, codes, series) => {
    const counts = await countsOf(
      text(Array.from({ length }, (_, i) => `WARN bad coupon code=${7_000 + (i % codes)}`)),
    );
    expect([counts.length, sumBy(counts, Number)]).toEqual([series, length]);
  });
});
