import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { LogEvent } from '../../../../src/logs/event.ts';
import { findSilences } from '../../../../src/old-diagnosis/lifecycle/silence.ts';
import { StreamStats } from '../../../../src/old-diagnosis/records/pass/stream-stats.ts';
import { collect, every, record, START_MS } from '../../record.ts';

const span = { startMs: START_MS, endMs: START_MS + 100_000 };

/** A log with a pause and a surge. */
function faultyLog(): LogEvent[] {
  const events = [
    ...every(0.2, 0, 100, (s) => record(s, 'request completed')),
    ...every(0.05, 62, 70, (s, i) => record(s, `attempt ${i} rejected`)),
  ].filter(({ timeMs = 0 }) => timeMs < START_MS + 40_000 || timeMs >= START_MS + 52_000);
  return events.sort((a, b) => (a.timeMs ?? 0) - (b.timeMs ?? 0));
}

/** The gaps and the counts of a stream. */
function summarize(stats: StreamStats) {
  return {
    silences: findSilences(stats, span).map(({ startMs, endMs }) => [startMs, endMs]),
    counts: [...stats.templates].map(([id, { count }]) => [id, count]).sort(),
    inSurge: stats.activity.countBetween(START_MS + 62_000, START_MS + 70_000),
  };
}

describe('the statistics of a stream', () => {
  it('are the same for any split into chunks and any merge order', () => {
    const events = faultyLog();
    const unsplit = summarize(collect(events));
    expect(unsplit.silences).toEqual([[START_MS + 39_800, START_MS + 52_000]]);
    fc.assert(
      fc.property(
        fc.uniqueArray(fc.integer({ min: 1, max: events.length - 1 }), { maxLength: 4 }),
        fc.infiniteStream(fc.nat()),
        (splits, order) => {
          const edges = [0, ...splits.sort((a, b) => a - b), events.length];
          const chunks = edges.slice(1).map((edge, i) => collect(events.slice(edges[i], edge)));
          const merged = new StreamStats('a', 'a.log');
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

  it('count the records of years by time', () => {
    const collector = new StreamStats('a', 'a.log');
    for (let i = 0; i < 20_000; i++) {
      collector.add(record(i * 3600, `id=x${i} value=${i % 977}`), i % 7);
    }
    collector.add({ ...record(0, 'clock not set'), timeMs: 1000 }, 3);
    const { activity } = collector;
    expect(activity.total).toBe(20_001);
    expect(activity.countBetween(START_MS, START_MS + 10_000 * 3_600_000)).toBeCloseTo(10_000, -2);
    expect(activity.countBetween(START_MS - 1e9, START_MS - 1)).toBe(0);
  });
});
