import { describe, expect, it } from 'vitest';
import { fitAnswer } from '#analysis/traces/fit-answer';
import { jsonBytes } from '#common/safety/safe-output';
import { callTrace, reconstruct } from './fixtures.ts';

const START_US = 1_700_000_000_000_000;

/** Zipkin spans: a root and sequential calls, of which the last is by far the longest. */
function wide(count: number): unknown {
  const span = (i: number, from: number, us: number) => ({
    traceId: 'f1',
    id: `${i + 1}`,
    ...(i > 0 && { parentId: '1' }),
    name: `operation ${i}`,
    timestamp: START_US + from,
    duration: us,
    localEndpoint: { serviceName: `service-${i % 40}` },
  });
  const calls = Array.from({ length: count - 1 }, (_, i) =>
    span(i + 1, i * 100, i === count - 2 ? 900_000 : 100),
  );
  return [span(0, 0, count * 100 + 900_000), ...calls];
}

describe('a truncated trace answer', () => {
  it.each([2000, 6000, 16_000, 40_000])('is at most %d bytes and reports omissions', async (maxBytes) => {
    const found = await reconstruct({ 'a.json': wide(5000) }, { trace_id: 'f1', analyze_flow: true });
    const answer = fitAnswer(found, maxBytes, { paths: ['a.json'], trace_id: 'f1' });
    expect(jsonBytes(answer)).toBeLessThanOrEqual(maxBytes);
    const shown = answer.trace?.spans.length ?? 0;
    expect(shown).toBeGreaterThan(0);
    expect(answer.omissions?.find(({ what }) => what === 'spans')?.count).toBe(5000 - shown);
    expect(answer.omissions?.some(({ see }) => see?.tool === 'reconstruct_trace')).toBe(true);
  });

  const long = (text: string): string => `${text} ${'é '.repeat(70)}`;
  const failing = Array.from({ length: 40 }, (_, i) => ({
    traceId: 'f1',
    id: `${i + 1}`,
    ...(i > 0 && { parentId: `${i}` }),
    name: long(`operation ${i}`),
    timestamp: START_US - i * 50_000,
    duration: 90_000 - i,
    localEndpoint: { serviceName: `a-service-with-a-long-name-${i % 9}` },
    tags: { error: long(`failure ${i}`), query: long(`query ${i}`) },
  }));
  const everything = { analyze_flow: true, adjust_clock_skew: true };

  it.each([
    { trace_id: 'f1', visualize: 'sequence', ...everything },
    { trace_id: 'f1', visualize: 'timeline', paths: Array(300).fill('a.json') },
    { visualize: 'tree', ...everything },
  ])('is within every limit when one row of each list is too much: %#', async (args) => {
    for (const max_bytes of [2000, 2300, 2700, 3200, 4000, 5500]) {
      const { data } = await callTrace({ 'a.json': failing }, { ...args, max_bytes });
      expect(jsonBytes(data)).toBeLessThanOrEqual(max_bytes);
      expect(data.trace?.spans ?? data.traces).not.toHaveLength(0);
      expect(data.omissions).toBeDefined();
    }
  });

  it('is within the limit even if the trace id is longer', async () => {
    const trace_id = 'z-'.repeat(1500);
    const { data } = await callTrace(
      { 'a.json': [{ ...failing[0], traceId: trace_id }] },
      { trace_id, max_bytes: 2000 },
    );
    expect(jsonBytes(data)).toBeLessThanOrEqual(2000);
  });

  it('keeps the longest sections of the path and the spans they belong to, in their order', async () => {
    const found = await reconstruct({ 'a.json': wide(5000) }, { trace_id: 'f1' });
    const { trace } = fitAnswer(found, 6000, {});
    expect(trace?.critical_path.map((row) => row.span_id)).toContain('5000');
    expect(trace?.spans.map((row) => row.span_id)).toEqual(expect.arrayContaining(['1', '5000']));
    const starts = trace?.critical_path.map((row) => row.start_us) ?? [];
    expect(starts).toEqual([...starts].sort((a, b) => a - b));
  });

  it('has no omissions if it fits', async () => {
    const found = await reconstruct({ 'a.json': wide(5) }, { trace_id: 'f1' });
    const answer = fitAnswer(found, 16_000, {});
    expect(answer.trace?.spans).toHaveLength(5);
    expect(answer.omissions).toBeUndefined();
  });
});
