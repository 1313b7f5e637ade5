import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { every, log4j } from './write-log.ts';

// A shop of which one request in fifty is for its invoices; the cases are written for this test.

const request = (target: string, status = 200, ms = 20): string =>
  `INFO 10.0.0.9 - - "${target} HTTP/1.1" ${status} 512 "-" "curl/8" ${(ms / 1000).toFixed(3)}`;
const BUSY = ['GET /books/#', 'GET /books?page=#', 'POST /carts/#/items'];

/** `invoices`: how they are answered from 300 to 500 s. */
function shop(invoices: { status?: number; ms?: number }, ...more: string[]): Logs {
  const asked = (fromS: number, toS: number, { status, ms }: typeof invoices = {}): string =>
    every(5, fromS, toS, request('GET /invoices/#', status, ms));
  const others = BUSY.map((target) => every(0.3, 0, 700, request(target)));
  return { 'shop.log': log4j(...others, asked(0, 300), asked(300, 500, invoices), asked(500, 700), ...more) };
}
const restart = (s: number): string =>
  `${s} INFO received SIGTERM, shutting down\n${s + 1} INFO starting server`;

describe('one route among busier ones', () => {
  it('is told where all its requests fail', () => {
    const [found] = diagnoseLogs(shop({ status: 500 }));
    expect(found).toMatchObject({ title: 'GET /invoices/* fails on shop', severity: 'medium' });
    expect(found?.summary).toContain('3 other routes were served normally');
  });
  it('is told though other requests fail for a while amid its trouble', () => {
    const others = every(0.5, 400, 430, request('GET /reviews', 500));
    expect(diagnoseLogs(shop({ status: 500 }, others))[0]?.title).toBe('GET /invoices/* fails on shop');
  });
  it('is told where it becomes slow', () =>
    expect(diagnoseLogs(shop({ ms: 4_000 }))[0]?.title).toBe('GET /invoices/* became slow on shop'));
  it('is told with the warnings that came with its slowness', () => {
    const warned = every(5, 300, 500, 'WARN (3.9s) SELECT * FROM invoices');
    const [found] = diagnoseLogs(shop({ ms: 4_000 }, warned));
    expect(found?.summary).toContain('New warnings');
    expect(found?.evidence.some(({ text }) => text.includes('FROM invoices'))).toBe(true);
  });
  it('is laid at the restart since which it is not found', () =>
    expect(diagnoseLogs(shop({ status: 404 }, restart(297)))[0]).toMatchObject({
      pattern: 'faulty-release',
      title: 'requests for GET /invoices/* are rejected since a planned restart of shop',
    }));
  it('is named beside a cause that other lines tell', () => {
    const thrown = every(5, 300, 500, "ERROR KeyError: 'vat'");
    const [found] = diagnoseLogs(shop({ status: 500 }, thrown));
    expect(found?.pattern).toBe('poison-message');
    expect(found?.summary).toContain('Meanwhile 40 of 40 requests for GET /invoices/* on shop');
  });
  it('is told with the exception that came with it, among everyday ones in the same words', () => {
    const trace = (name: string): string =>
      `ERROR Exception in a request|${name}: it cannot be|\tat Shop.serve(Shop.java:7)`;
    const logs = shop(
      { status: 500 },
      every(9, 0, 700, trace('shop.SoldOutException')),
      every(5, 300, 500, trace('shop.TaxException')),
    );
    const [found] = diagnoseLogs({ 'shop.log': logs['shop.log']?.replaceAll('|', '\n') ?? '' });
    expect(found?.evidence.map(({ text }) => text)).toContain('shop.TaxException: it cannot be');
  });

  it('is no finding where it is served as ever', () => expect(diagnoseLogs(shop({}))).toEqual([]));
  it('is none where it is rejected and nothing was changed', () =>
    expect(diagnoseLogs(shop({ status: 404 }))).toEqual([]));
  it('is none where it is slow by nature', () =>
    expect(diagnoseLogs(shop({}, every(5, 0, 700, request('GET /reports/#', 200, 4_000))))).toEqual([]));
  it('is none where one client repeats a request that fails', () =>
    expect(diagnoseLogs(shop({}, every(1.5, 300, 340, request('GET /invoices/#', 500))))).toEqual([]));
  it('is none where a scanner asks for what never was, after a restart', () =>
    expect(diagnoseLogs(shop({}, restart(297), every(2, 300, 500, request('GET /wp-admin', 404))))).toEqual(
      [],
    ));
});
