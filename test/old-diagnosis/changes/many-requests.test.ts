import { describe, expect, it, onTestFinished } from 'vitest';
import { percent } from '../../../src/common/format-numbers.ts';
import type { Analysis } from '../../../src/old-diagnosis/answer/types.ts';
import { LIMITS } from '../../../src/old-diagnosis/read/limits.ts';
import { analyzeFiles } from '../analyze-files.ts';

const START_MS = Date.parse('2026-03-01T00:00:00Z');
const STEP_MS = 50;

interface Served {
  n: number;
  tenant: string;
  /** Uniform from 0 to 1. */
  luck: number;
}

function requests(count: number): Served[] {
  let state = 7;
  const random = (): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
  return Array.from({ length: count }, (_, n) => ({
    n,
    tenant: `t${'abcdefghij'[Math.floor(random() * 10)]}`,
    luck: random(),
  }));
}

const timeOf = ({ n }: Served): string => new Date(START_MS + n * STEP_MS).toISOString();

function logOf(all: readonly Served[], fields: (one: Served) => object): Record<string, string> {
  const lines = all.map((one) =>
    JSON.stringify({ time: timeOf(one), level: 'info', msg: 'request', tenant: one.tenant, ...fields(one) }),
  );
  return { 'shop.log': `${lines.join('\n')}\n` };
}

const http = (status: number, ms = 30) => ({ method: 'GET', path: '/cart', status, duration_ms: ms });

const rowsOf = ({ changes }: Analysis) =>
  changes.map(({ row }) => row).filter(({ field }) => field?.includes(' requests'));

/** The row of a fault of tenant `tc`, counted from all requests between its first and its last. */
function expectedRow(all: readonly Served[], isBad: (one: Served) => boolean) {
  const during = all.slice(all.findIndex(isBad), all.findLastIndex(isBad) + 1);
  const count = during.filter(isBad).length;
  const own = during.filter(({ tenant }) => tenant === 'tc');
  return {
    count,
    during: percent(count / during.length),
    only_where: [`tenant=tc: ${percent(count / own.length)} against 0%`],
  };
}

const faultOf =
  (from: number, to: number, share: number) =>
  ({ n, tenant, luck }: Served): boolean =>
    tenant === 'tc' && n >= from && n < to && luck < share;

describe('100,000 request lines', () => {
  const all = requests(99_999);

  it.each([
    ['a few failures', faultOf(60_000, 62_400, 0.08), http(500)],
    ['failures within seconds', faultOf(60_000, 60_150, 1), http(500)],
    ['a few rejections', faultOf(60_000, 62_400, 0.08), http(429)],
    ['many failures', faultOf(40_000, 98_000, 0.95), http(500)],
    ['slow requests', faultOf(60_000, 80_000, 0.7), http(200, 900)],
  ])('give the exact count and split of %s', async (_, isBad, bad) => {
    const log = logOf(all, (one) => (isBad(one) ? bad : http(one.luck > 0.98 ? 404 : 200)));
    const rows = rowsOf(await analyzeFiles(log));
    expect(rows).toMatchObject([expectedRow(all, isBad)]);
    expect(rows[0]?.note).toBeUndefined();
  });

  it('show a few failures that have no status number', async () => {
    const isBad = faultOf(60_000, 62_400, 0.08);
    const log = logOf(all, (one) => ({
      'grpc.service': 'Cart',
      'grpc.method': 'Get',
      'grpc.code': isBad(one) ? 'Internal' : 'OK',
    }));
    expect(rowsOf(await analyzeFiles(log))).toMatchObject([expectedRow(all, isBad)]);
  });

  it.each([
    ['rare', ({ luck }: Served) => luck < 0.002],
    ['frequent for one tenant', ({ luck, tenant }: Served) => tenant === 'tc' && luck < 0.3],
  ])('stay quiet when errors are steady and %s', async (_, isBad) => {
    const analysis = await analyzeFiles(logOf(all, (one) => http(isBad(one) ? 500 : 200)));
    expect(analysis.episodes).toEqual([]);
    expect(analysis.services).toMatchObject([
      { requests: expect.closeTo(all.length, -2), failed: all.filter(isBad).length },
    ]);
  });

  it('show no rise in rejections before a tenant that only fails', async () => {
    const isBad = faultOf(50_000, Infinity, 1);
    const log = logOf(all, (one) => http(isBad(one) ? 500 : one.luck > 0.98 ? 404 : 200));
    expect(rowsOf(await analyzeFiles(log))).toMatchObject([{ field: 'failed requests' }]);
  });

  it('give the exact split of a new error that is no request', async () => {
    const isBad = faultOf(60_000, 90_000, 0.4);
    const log = logOf(all, (one) => (isBad(one) ? { level: 'error', msg: 'cannot store the invoice' } : {}));
    const { changes } = await analyzeFiles(log);
    const { count, only_where } = expectedRow(all, isBad);
    expect(changes.find(({ row }) => row.text.includes('cannot store'))?.row).toMatchObject({
      count,
      only_where,
    });
  });
});

describe('more request lines than are tested one by one', () => {
  const all = requests(40_001);
  const rowsWith = async (fields) => {
    const { requests: usual } = LIMITS;
    onTestFinished(() => void Object.assign(LIMITS, { requests: usual }));
    LIMITS.requests = 2_000;
    const analysis = await analyzeFiles(logOf(all, fields));
    expect(analysis.services).toMatchObject([{ requests: all.length }]);
    return rowsOf(analysis);
  };

  it('keep the exact count of a few slow requests of one route', async () => {
    const isSlow = ({ n }) => n >= 30_000 && n < 30_200 && n % 5 === 0;
    const rows = await rowsWith((one) => ({
      ...http(200, isSlow(one) ? 3_000 : 30),
      path: one.n % 5 === 0 ? '/checkout' : '/cart',
    }));
    expect(rows).toMatchObject([{ count: 40, note: 'the shares are estimates' }]);
  });

  it('keep the exact count of failures beside many steady rejections', async () => {
    const isBad = faultOf(30_000, 33_000, 1);
    const rows = await rowsWith((one) => http(isBad(one) ? 500 : one.luck < 0.2 ? 404 : 200));
    expect(rows).toMatchObject([{ count: all.filter(isBad).length }]);
  });

  it.each([20_000, 25_000, 30_000])(
    'count all failures of a release from request %i, on all routes',
    async (from) => {
      const isNew = ({ n, tenant }) => n >= from && tenant < 'td';
      const isBad = (one) => isNew(one) && one.luck < 0.3;
      const rows = await rowsWith((one) => ({
        ...http(isBad(one) || one.luck > 0.998 ? 500 : 200),
        tenant: undefined,
        path: ['/cart', '/checkout', '/search'][one.n % 3],
        version: isNew(one) ? '2.4.0' : '2.3.1',
      }));
      expect(rows).toMatchObject([
        {
          count: expect.closeTo(all.filter(isBad).length, -2),
          only_where: [expect.stringMatching(/^version=2\.4\.0: /)],
        },
      ]);
    },
  );

  it.each([800, 1_500, 3_000])('give the share of a tenant within a fault of %i requests', async (length) => {
    const isBad = faultOf(30_000, 30_000 + length, 1);
    const rows = await rowsWith((one) => http(isBad(one) || one.luck < 0.005 ? 500 : 200));
    expect(rows).toMatchObject([{ only_where: [expect.stringMatching(/^tenant=tc: about (100|9\d)% /)] }]);
  });

  it('call the count of too many failures an estimate', async () => {
    const [row] = await rowsWith(({ n }) => http(n >= 20_000 && n < 30_000 ? 500 : 200));
    expect(row.note).toBe('the count and shares are estimates');
    expect(row.count).toBeCloseTo(10_000, -2);
  });
});
