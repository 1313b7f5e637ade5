import { describe, expect, it } from 'vitest';
import { countOf } from '../../../../src/requests/weights.ts';
import { evidenceOf, type Logs } from '../../../synthetic/diagnose-logs.ts';

const START_MS = Date.parse('2026-11-20T10:00:00Z');

/** One request every 100 ms. */
function log(count: number, fieldsOf: (n: number) => object): string {
  const line = (n: number): string =>
    JSON.stringify({
      time: new Date(START_MS + n * 100).toISOString(),
      msg: 'request',
      method: 'GET',
      path: '/cart',
      ...fieldsOf(n),
    });
  return Array.from({ length: count }, (_, n) => line(n)).join('\n');
}

const faultsIn = (logs: Logs) =>
  evidenceOf(logs).requestFaults.map(({ node, problem, bad, usualMs, servers, healthyServers }) => ({
    node,
    problem,
    count: countOf(bad),
    usualMs,
    servers,
    healthyServers,
  }));
const problemsIn = (statusOf: (n: number) => number): string[] =>
  faultsIn({ 'shop.log': log(900, (n) => ({ status: statusOf(n) })) }).map(({ problem }) => problem);

describe('rejected requests', () => {
  const mixed = (n: number): number => [200, 400, 200, 500][n % 4] ?? 200;

  it('are not reported beside server errors if both occur throughout', () =>
    expect(problemsIn(mixed)).toEqual([]));
  it('are reported if they start partway through', () =>
    expect(problemsIn((n) => (n < 600 && mixed(n) === 400 ? 200 : mixed(n)))).toEqual(['rejected']));
  it('are not hidden by steady ones with another status', () =>
    expect(problemsIn((n) => (n % 3 === 0 ? 404 : n >= 600 && n % 3 === 1 ? 401 : 200))).toEqual([
      'rejected',
    ]));
});

it('finds slow requests in lines without a status', () => {
  const faults = faultsIn({ 'shop.log': log(900, (n) => ({ duration_ms: n < 600 ? 20 : 900 })) });
  expect(faults).toMatchObject([{ problem: 'slow', count: 300, usualMs: 20 }]);
});

describe('a server that is bad from the first line to the last', () => {
  const proxy = (status: number): Logs => ({
    'proxy.log': log(900, (n) => ({ upstream: `web-${n % 3}`, status: n % 3 === 1 ? status : 200 })),
  });

  it('is reported if it gives no response', () =>
    expect(faultsIn(proxy(502))).toMatchObject([{ servers: ['web-1'], healthyServers: ['web-0', 'web-2'] }]));
  it('is not reported if it answers with errors', () => expect(faultsIn(proxy(500))).toEqual([]));
});

it('counts the failures of one of the servers that a proxy takes in turn', () => {
  const fails = (n: number): boolean => n % 4 === 1 && n >= 20_000 && n < 28_000;
  const [fault, ...others] = faultsIn({
    'proxy.log': log(40_000, (n) => ({ upstream: `web-${n % 4}`, status: fails(n) ? 500 : 200 })),
  });
  expect(others).toEqual([]);
  expect(fault).toMatchObject({ problem: 'error', servers: ['web-1'] });
  expect(fault?.count).toBe(2_000);
});
