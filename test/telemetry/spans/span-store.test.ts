import { describe, expect, it } from 'vitest';
import { SpanStore } from '#telemetry/spans/span-store';
import { span } from '../../analysis/traces/fixtures.ts';

/** A store with a limit of 100 spans, filled with traces of ten spans each. */
function filled(traces: number, wanted?: string): SpanStore {
  const store = new SpanStore(wanted, 100);
  for (let t = 0; t < traces; t++) {
    const mark = store.open();
    for (let i = 0; i < 10; i++)
      store.add({
        ...span({ id: `${i}`, service: '', processKey: `p${t % 3}`, at: i, for: 5 }),
        traceId: `trace-${t}`,
      });
    store.close(mark, (key) => ({ service: `service ${key}`, host: 'h' }));
  }
  return store;
}

describe('the span store', () => {
  it('returns the spans of each trace with their resolved services', () => {
    const store = filled(5);
    expect(store.sampling).toBe(1);
    expect(store.traceIds()).toEqual(['trace-0', 'trace-1', 'trace-2', 'trace-3', 'trace-4']);
    const [first = 0] = store.traceNumbers();
    expect(store.getSpans(first)).toHaveLength(10);
    expect(store.getSpans(first)[3]).toMatchObject({
      traceId: 'trace-0',
      spanId: '3',
      service: 'service p0',
      host: 'h',
      startUs: 3,
      durationUs: 5,
    });
  });

  it('samples complete traces when it is full', () => {
    const store = filled(200);
    expect(store.added).toBe(2000);
    expect(store.rows).toBeLessThanOrEqual(100);
    expect(store.sampling).toBeGreaterThanOrEqual(16);
    expect(store.traceNumbers().length).toBeGreaterThan(0);
    for (const number of store.traceNumbers()) {
      const spans = store.getSpans(number);
      expect(spans).toHaveLength(10);
      expect(new Set(spans.map(({ service }) => service)).size).toBe(1);
      expect(spans[0]?.service).toMatch(/^service p[0-2]$/);
    }
  });

  it('keeps the requested trace regardless of sampling', () => {
    for (const t of [0, 57, 199]) {
      const kept = filled(200, `trace-${t}`).requestedSpans();
      expect(kept.map(({ spanId, service }) => `${spanId} ${service}`)).toEqual(
        Array.from({ length: 10 }, (_, i) => `${i} service p${t % 3}`),
      );
    }
  });

  it('labels an unnamed service as unknown', () => {
    const [kept, numbered] = [new SpanStore('t1'), new SpanStore()];
    for (const store of [kept, numbered]) store.add(span({ id: 'a', service: '' }));
    expect(kept.requestedSpans()[0]?.service).toBe('unknown');
    expect(numbered.getSpans(numbered.traceNumbers()[0] ?? 0)[0]?.service).toBe('unknown');
  });
});

describe('the error messages of a store', () => {
  it('lose only their ids when there are many', () => {
    const store = new SpanStore();
    for (let i = 0; i < 6_000; i++)
      store.add({ ...span({ id: 'a', at: 0, for: 5 }), traceId: `t${i}`, message: `order o-${i} timed out` });
    expect([1, 6_000].map((trace) => store.getSpans(trace)[0]?.message)).toEqual([
      'order o-0 timed out',
      'order * timed out',
    ]);
  });
});
