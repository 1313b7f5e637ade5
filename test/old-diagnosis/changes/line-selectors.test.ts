import { describe, expect, it } from 'vitest';
import { analyzeFiles } from '../analyze-files.ts';

const START_MS = Date.parse('2026-11-20T10:00:00Z');
const REGIONS = ['eu', 'us', 'ap', 'sa', 'af'];

interface Job {
  n: number;
  pod: number;
  region: string;
}

/** The selectors of the error that some jobs of four pods log in the last third of ten minutes. */
async function onlyWhere(fails: (job: Job) => boolean, more: (job: Job) => object = () => ({})) {
  const lines = Array.from({ length: 3_000 }, (_, n) => {
    const job = { n, pod: n % 4, region: REGIONS[n % 5] ?? '' };
    const { pod, region } = job;
    const head = {
      time: new Date(START_MS + n * 200).toISOString(),
      service: 'billing',
      pod: `billing-${pod}`,
    };
    const body =
      n >= 2_000 && fails(job)
        ? { level: 'error', msg: 'cannot store the invoice', step: 'store', region, ...more(job) }
        : n % 11 === 0
          ? { level: 'info', msg: 'storing the invoice', step: 'store', region }
          : { level: 'info', msg: 'rendered a document', step: 'render', region };
    return JSON.stringify({ ...head, ...body });
  });
  const { changes } = await analyzeFiles({ 'billing.log': lines.join('\n') });
  const row = changes.find(({ row }) => row.text.includes('cannot store'))?.row;
  expect(row).toBeDefined();
  return row?.only_where;
}

describe('a new error in a structured log', () => {
  it('is selected by a field', async () =>
    expect(await onlyWhere(({ region }) => region === 'ap')).toEqual(['region=ap: 100% against 0%']));

  it('is selected by its instances', async () =>
    expect(await onlyWhere(({ pod, n }) => pod === 2 && n % 3 === 0)).toEqual([
      expect.stringMatching(/^instance=billing-2 \(1 of 4 instances\): 3\d% against 0%$/),
    ]));

  it('is not selected by a field that only tells templates apart', async () =>
    expect(await onlyWhere(({ n }) => n % 7 === 0)).toBeUndefined());

  it('is not selected by a field that only errors have', async () =>
    expect(
      await onlyWhere(
        ({ n }) => n % 7 === 0,
        ({ n }) => ({ table: n % 3 ? 'invoices' : 'items' }),
      ),
    ).toBeUndefined());
});
