import { describe, expect, it } from 'vitest';
import { openingOf } from '../../../src/old-diagnosis/lifecycle/startup.ts';
import { nodeNamed, timelineOf } from '../../synthetic/diagnose-logs.ts';
import { start, work } from '../../synthetic/restarts.ts';
import { atSecond, log4j } from '../../synthetic/write-log.ts';
import { collect, record, START_MS } from '../record.ts';

/** The second at which the opening ends, if a new template appears at each of some seconds. */
function endOf(seconds: number[], end = 3600): number {
  const events = seconds.map((second, i) => record(second, `step ${'x'.repeat(i + 1)}`));
  return (
    (openingOf(collect(events), { startMs: START_MS, endMs: START_MS + end * 1000 }).endMs - START_MS) / 1000
  );
}
const batches = (...seconds: number[]): number[] => seconds.flatMap((second) => [second, second, second]);

describe('the opening of a log', () => {
  it('follows batches of new templates', () => expect(endOf(batches(0, 8, 16))).toBe(21));
  it('does not follow single new templates', () => expect(endOf([...batches(0), 8, 16])).toBe(5));
  it('leaves out a batch after a pause', () => expect(endOf(batches(0, 31))).toBe(5));
  it('leaves most of a short log', () => expect(endOf(batches(0, 8, 16), 30)).toBe(10));
});

describe('start-up', () => {
  const endsOf = (log: string): number[] => {
    const timeline = timelineOf({ 'db1.log': log });
    return (timeline.incarnations.get(nodeNamed(timeline, 'db1')) ?? []).map(
      ({ startupEndMs }) => startupEndMs,
    );
  };

  it('lasts until a slow process is ready', () => {
    const log = log4j(
      '0 INFO Starting server version 3.1.0',
      '50 INFO ready to accept connections',
      work(51, 300),
    );
    expect(endsOf(log)).toEqual([atSecond(50)]);
  });

  it('lasts as long as the opening of the log after each start', () => {
    expect(endsOf(log4j(start(0), work(2, 100), start(120), work(122, 300)))).toEqual([
      atSecond(5),
      atSecond(125),
    ]);
  });
});
