import { describe, expect, it } from 'vitest';
import { nestedCalls, RequestSpans } from '../../../../src/diagnosis/facts/requests/spans.ts';

const REQUEST = { status: 200, service: undefined, upstream: undefined, failure: undefined };

/** The nth request begins at second n; `parts` are the service's spans within it, in milliseconds. */
function spansOf(parts: readonly (readonly [number, number])[], from = 0, to = 50): RequestSpans {
  const spans = new RequestSpans();
  for (let n = from; n < to; n++)
    for (const [fromMs, toMs] of parts)
      spans.add(
        { ...REQUEST, id: `r${n}`, durationMs: toMs - fromMs, isLoggedAtEnd: true },
        n * 1_000 + toMs,
      );
  return spans;
}

const callsOf = (services: Record<string, RequestSpans>) =>
  Object.fromEntries(nestedCalls(new Map(Object.entries(services).map(([name, { byId }]) => [name, byId]))));

describe('requests with the same id in several services', () => {
  it('show the direct callees in call order', () =>
    expect(
      callsOf({
        a: spansOf([[0, 90]]),
        c: spansOf([[50, 80]]),
        b: spansOf([[5, 40]]),
        d: spansOf([[10, 20]]),
      }),
    ).toEqual({ a: ['b', 'c'], b: ['d'], c: [], d: [] }));
  it('show both callers of a service that is called twice', () => {
    const twice = spansOf([
      [10, 20],
      [60, 70],
    ]);
    expect(callsOf({ a: spansOf([[5, 40]]), b: spansOf([[50, 80]]), c: twice })).toMatchObject({
      a: ['c'],
      b: ['c'],
    });
  });
  it('show the call even if one service keeps only a sample', () =>
    expect(callsOf({ a: spansOf([[0, 90]], 0, 20_000), b: spansOf([[5, 40]], 0, 4_000) }).a).toEqual(['b']));
  it('show no call between services that handle them in sequence', () =>
    expect(callsOf({ a: spansOf([[0, 40]]), b: spansOf([[45, 60]]) })).toEqual({ a: [], b: [] }));
  it('show no call if there are few', () =>
    expect(callsOf({ a: spansOf([[0, 90]]), b: spansOf([[5, 40]], 0, 3) }).a).toEqual([]));
  it('show no call if each service numbers its own requests', () =>
    expect(callsOf({ a: spansOf([[0, 90]]), b: spansOf([[7_005, 7_040]]) }).a).toEqual([]));
});

it('keeps the same bounded sample, however a log was split', () => {
  const split = spansOf([[0, 9]], 0, 700);
  split.merge(spansOf([[0, 9]], 700, 5_000));
  expect(split.byId).toEqual(spansOf([[0, 9]], 0, 5_000).byId);
  expect(split.byId.size).toBeLessThanOrEqual(256);
});
