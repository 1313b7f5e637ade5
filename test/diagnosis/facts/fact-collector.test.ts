import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FactCollector } from '../../../src/diagnosis/facts/fact-collector.ts';
import type { LogEvent } from '../../../src/logs/event.ts';
import { collect, every, ofKind, record, START_MS } from './record.ts';

const span = { startMs: START_MS, endMs: START_MS + 100_000 };

/** A log with a pause, a latency shift, a surge and repeated ids. */
function faultyLog(): LogEvent[] {
  const events = [
    ...every(0.2, 0, 100, (s, i) =>
      record(s, 'request completed', {
        durationMs: s > 60 && s < 80 ? 800 + (i % 50) : 20 + (i % 9),
        partition: s > 60 && s < 80 && i % 8 !== 0 ? 'p-4' : `p-${(i * 7) % 11}`,
      }),
    ),
    ...every(0.5, 0, 100, (s, i) =>
      record(s, 'mail sent', { eventId: `e-${s > 60 && s < 70 ? i >> 1 : i}` }),
    ),
    ...every(0.05, 62, 70, (s, i) => record(s, `attempt ${i} rejected`)),
  ].filter((event) => (event.timeMs ?? 0) < START_MS + 40_000 || (event.timeMs ?? 0) > START_MS + 52_000);
  return events.sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0));
}

/** The kinds and rough times of the facts, without figures that depend on sampling. */
function summarize(collector: FactCollector): string[] {
  return (
    collector
      .facts(span)
      // Which excerpt of a repeated id counts as the surplus one depends on the order of chunks: no time for those.
      .map((fact) =>
        fact.kind === 'duplicate'
          ? fact.kind
          : `${fact.kind} ${Math.round((fact.startMs - START_MS) / 4000)}`,
      )
      .sort()
  );
}

describe('merging collectors', () => {
  it('gives the same facts for any split into chunks and any merge order', () => {
    const events = faultyLog();
    const unsplit = summarize(collect(events));
    expect(unsplit.map((line) => line.split(' ')[0])).toEqual([
      'duplicate',
      'hot-key',
      'latency-shift',
      'silence',
    ]);
    fc.assert(
      fc.property(
        fc.uniqueArray(fc.integer({ min: 1, max: events.length - 1 }), { maxLength: 4 }),
        fc.infiniteStream(fc.nat()),
        (splits, order) => {
          const edges = [0, ...splits.sort((a, b) => a - b), events.length];
          const chunks = edges.slice(1).map((edge, i) => collect(events.slice(edges[i], edge)));
          const merged = new FactCollector('a', 'a.log');
          while (chunks.length > 0) {
            const [chunk] = chunks.splice((order.next().value ?? 0) % chunks.length, 1);
            if (chunk !== undefined) merged.merge(chunk);
          }
          expect(summarize(merged)).toEqual(unsplit);
        },
      ),
      { numRuns: 15 },
    );
  });

  it('bounds its memory and still counts records by time', () => {
    const collector = new FactCollector('a', 'a.log');
    for (let i = 0; i < 20_000; i++) {
      collector.add(record(i * 3600, `id=x${i} value=${i % 977}`), i % 7);
    }
    collector.add({ ...record(0, 'clock not set'), timeMs: 1000 }, 3);
    const { activity } = collector;
    expect(activity.total).toBe(20_001);
    expect(activity.countBetween(START_MS, START_MS + 10_000 * 3_600_000)).toBeCloseTo(10_000, -2);
    expect(activity.countBetween(START_MS - 1e9, START_MS - 1)).toBe(0);
    for (const kind of collector.templates.values()) {
      for (const column of kind.columns?.columns ?? []) {
        expect(column.ids?.ids.size ?? 0).toBeLessThanOrEqual(4096);
        expect(column.series?.size ?? 0).toBeLessThanOrEqual(1024);
      }
    }
  });
});

const SECONDS = 600;

/** The facts of a log that is long enough to be sampled. */
function factsOfLong(events: Parameters<typeof collect>[0]) {
  return collect(events, 'a', 'a.log', true).facts({ startMs: START_MS, endMs: START_MS + SECONDS * 1000 });
}

const charges = (again: boolean, slow: boolean) =>
  every(0.05, 0, SECONDS, (seconds, i) => {
    const isLate = slow && seconds >= 300 && seconds < 360;
    const id = again && i >= 8000 && i < 8400 ? i - (i % 2) : i;
    return record(seconds, `charged order ${i}`, {
      orderId: `o-${id}`,
      durationMs: isLate ? 900 : 30 + (i % 9),
    });
  });

it('reports rising latency and duplicate ids in a long log', () => {
  const facts = factsOfLong(charges(true, true));
  expect(ofKind('latency-shift', facts).map(({ field }) => field)).toEqual(['durationMs']);
  expect(ofKind('duplicate', facts).map(({ field }) => field)).toEqual(['orderId']);
});

it('ignores a long log in which neither happens', () => {
  expect(factsOfLong(charges(false, false))).toEqual([]);
});
