import { describe, expect, it } from 'vitest';
import type { LogEvent } from '../../../src/logs/event.ts';
import { findSilences } from '../../../src/old-diagnosis/lifecycle/silence.ts';
import { findClockSteps } from '../../../src/old-diagnosis/summary/file-clock.ts';
import { shareOfRuns } from '../../common/statistics/arrivals.ts';
import { collect, every, ofKind, record, START_MS } from '../record.ts';

const beat = (seconds: number, i: number): LogEvent => record(seconds, `beat ${i}`);

/** The logs end at `endS`, by default with the last record. */
const silencesIn = (events: readonly LogEvent[], endS?: number) =>
  findSilences(collect(events), {
    startMs: START_MS + 2_000,
    endMs: endS === undefined ? (events.at(-1)?.timeMs ?? 0) : START_MS + endS * 1000,
  });
const factsOf = (kind: 'time-backwards' | 'time-forwards', events: readonly LogEvent[]) =>
  ofKind(kind, findClockSteps('a', collect(events).clocks).facts);

describe('silence', () => {
  it('reports a pause of a steady stream with the lines around it', () => {
    const events = [...every(0.2, 0, 40, beat), ...every(0.2, 52, 80, beat)];
    const [fact, ...others] = silencesIn(events);
    expect(others).toEqual([]);
    expect(fact).toMatchObject({ startMs: START_MS + 39_800, endMs: START_MS + 52_000 });
    expect(fact?.surprise).toBeGreaterThan(2);
    expect(fact?.expected).toBeGreaterThan(40);
    expect(fact?.before?.timeMs).toBeLessThan(START_MS + 40_000);
    expect(fact?.after?.timeMs).toBe(START_MS + 52_000);
  });

  it('reports skipped heartbeats of a periodic stream', () => {
    const events = [...every(5, 0, 100, beat), ...every(5, 120, 200, beat)];
    expect(silencesIn(events)[0]?.surprise).toBeGreaterThan(1.5);
  });

  it('reports a stream that stops before the others', () => {
    const [fact] = silencesIn(every(0.2, 0, 60, beat), 90);
    expect(fact?.after).toBeUndefined();
    expect(fact).toMatchObject({ startMs: START_MS + 59_800, endMs: undefined });
  });

  it('reports a busy stream that stops early in a long log', () => {
    expect(silencesIn(every(0.5, 0, 30, beat), 36_000)).toMatchObject([{ after: undefined }]);
  });

  it('reports a short pause in a long log', () => {
    expect(silencesIn([...every(1, 0, 9000, beat), ...every(1, 9010, 10_000, beat)])).toHaveLength(1);
  });

  it.each([8, 20, 200])('ignores the gaps between %d random records', (count) => {
    expect(shareOfRuns((a) => silencesIn(a.random(count).map(beat)).length === 0)).toBeGreaterThanOrEqual(
      0.95,
    );
  });

  it('ignores a steady stream', () => {
    expect(silencesIn(every(0.2, 0, 100, beat))).toEqual([]);
  });

  it('ignores a stream that seldom writes', () => {
    const times = [0, 0.1, 0.2, 0.5, 14, 31, 40, 62, 70, 91, 97, 120];
    expect(silencesIn(times.map(beat))).toEqual([]);
  });

  it('ignores the gaps after startup logging', () => {
    const chatter = every(0.01, 0, 1, beat);
    expect(silencesIn([...chatter, record(30, 'elected'), record(42, 'joined')])).toEqual([]);
  });

  it('reports a pause of a steady stream that occasionally writes to another file', () => {
    const collector = collect([...every(0.2, 0, 40, beat), ...every(0.2, 52, 80, beat)], 'a', 'a.log');
    collector.merge(collect([1, 2, 70, 71].map(beat), 'a', 'a.err'));
    const facts = findSilences(collector, { startMs: START_MS, endMs: START_MS + 80_000 });
    expect(facts[0]?.surprise).toBeGreaterThan(2);
  });

  it('ignores a gap that another file of the stream fills', () => {
    const steady = [...every(0.2, 0, 40, beat), ...every(0.2, 52, 80, beat)];
    const other = every(0.2, 38, 54, (s, i) => record(s, `error output ${i}`));
    const span = { startMs: START_MS, endMs: START_MS + 80_000 };
    for (const [first, second] of [
      [steady, other],
      [other, steady],
    ]) {
      const collector = collect(first ?? [], 'a', 'a.log');
      collector.merge(collect(second ?? [], 'a', 'a.err'));
      expect(findSilences(collector, span)).toEqual([]);
    }
  });
});

describe('clock steps', () => {
  it('reports a clock that is set back and then corrected, without a silence', () => {
    const events = [...every(0.5, 0, 60, beat), ...every(0.5, 10, 35, beat), ...every(0.5, 87, 110, beat)];
    expect(factsOf('time-backwards', events).map((fact) => fact.jumpMs)).toEqual([-49_500]);
    expect(factsOf('time-forwards', events).map((fact) => fact.jumpMs)).toEqual([52_500]);
    expect(silencesIn(events)).toEqual([]);
  });

  it('ignores single late lines and small disorder', () => {
    const events = every(0.5, 0, 60, (s, i) =>
      record(i % 20 === 7 ? s - 8 : i % 2 === 0 ? s - 0.6 : s, `beat ${i}`),
    );
    expect(factsOf('time-backwards', events)).toEqual([]);
  });

  it('ignores records of another format in another time zone', () => {
    const events = every(0.5, 0, 60, beat);
    const foreign = every(0.1, 20, 21, beat).map((event) => ({
      ...event,
      format: 'other',
      timeMs: (event.timeMs ?? 0) - 3_600_000,
    }));
    events.splice(40, 0, ...foreign);
    expect(factsOf('time-backwards', events)).toEqual([]);
  });
});
