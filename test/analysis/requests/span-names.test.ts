import { describe, expect, it } from 'vitest';
import { maskedNames } from '#analysis/requests/span-names';
import { diagnoseFiles } from '../diagnosis/diagnose-files.ts';

const word = (i: number) =>
  [...(50_000 + i * 7_919).toString(20)].map((c) => 'bcdfghjlmnqrstvxzaou'[Number.parseInt(c, 20)]).join('');
const spansOf = (count: number, nameOf: (i: number) => string) =>
  Array.from({ length: count }, (_, i) => ({ service: 'shop', operation: nameOf(i), error: false }));

async function pageOf(nameOf: (i: number) => string, fails: (i: number) => boolean) {
  const spans = Array.from({ length: 3_000 }, (_, i) => ({
    traceId: (i + 1).toString(16).padStart(32, '0'),
    id: (i + 1).toString(16).padStart(16, '0'),
    kind: 'SERVER',
    name: nameOf(i),
    timestamp: (Date.UTC(2026, 5, 3) + i * 100) * 1_000,
    duration: 2_000,
    localEndpoint: { serviceName: 'shop' },
    tags: fails(i) ? { error: 'boom' } : {},
  }));
  return (await diagnoseFiles({ 'zipkin.json': JSON.stringify(spans) })).page;
}

describe('span names with variable words', () => {
  it.each([
    ['GET /shop/*', (i) => `GET /shop/${word(i)}`],
    ['sync * to *', (i) => `sync ${word(i)} to ${word(i + 9)}`],
    ['run *', (i) => `run job-${i}`],
  ])('are one operation: %s', (masked, nameOf) => {
    expect(new Set(maskedNames(spansOf(600, nameOf)).get('shop').values())).toEqual(new Set([masked]));
  });

  it('stay if a service has few, and beside many others', () => {
    expect(maskedNames(spansOf(400, (i) => `GET /shop/${word(i)}`)).size).toBe(0);
    const names = maskedNames(spansOf(900, (i) => (i % 100 ? `GET /shop/${word(i)}` : 'POST /cart/pay'))).get(
      'shop',
    );
    expect(names.has('POST /cart/pay')).toBe(false);
  });

  it('name the one that fails', async () => {
    const fails = (i: number) => i > 2_000 && i % 20 === 0;
    const page = await pageOf((i) => `GET /shop/${fails(i) || i === 700 ? 'teapot' : word(i)}`, fails);
    expect(page).toMatch(/49x error shop GET \/shop\/teapot: boom/);
  });

  it('name a frequent one that starts to fail, while others fail at a steady rate', async () => {
    const isCheckout = (i: number) => i % 25 === 3;
    const page = await pageOf(
      (i) => `GET /shop/${isCheckout(i) ? 'checkout' : word(i)}`,
      (i) => (isCheckout(i) ? i > 2_500 : i % 10 === 0),
    );
    expect(page).toContain('GET /shop/checkout on shop failed 20 of 20 times');
  });

  it('name the route if all of them fail', async () => {
    const page = await pageOf(
      (i) => `GET /shop/${word(i)}`,
      (i) => i >= 2_500,
    );
    expect(page).toContain('GET /shop/* on shop failed 500 of 500 times');
  });
});
