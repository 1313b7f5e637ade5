import { describe, expect, it } from 'vitest';
import {
  ExcerptBudget,
  ExcerptLog,
  type SignalExcerpt,
} from '../../../../src/old-diagnosis/records/stores/excerpt-log.ts';

function excerpt(line: number, signal = 'retry', templateId = 1): SignalExcerpt {
  return {
    pid: undefined,
    previousPid: undefined,
    signal,
    stream: 'a',
    file: 'a.log',
    line,
    timeMs: line * 10,
    placedMs: line * 10,
    text: 'again',
    head: undefined,
    attrs: {},
    level: 'warn',
    templateId,
    weight: 1,
    previous: undefined,
  };
}
function logOf(from: number, to: number, signal?: string, templateId?: number): ExcerptLog {
  const log = new ExcerptLog();
  for (let line = from; line <= to; line++) log.add(excerpt(line, signal, templateId));
  return log;
}
const weightOf = (log: ExcerptLog): number => log.all().reduce((sum, one) => sum + one.weight, 0);

describe('excerpts of one template', () => {
  it('are all kept if there are few', () => {
    expect(
      logOf(1, 200)
        .all()
        .map((one) => one.line),
    ).toEqual(Array.from({ length: 200 }, (_, i) => i + 1));
  });
  it('are sampled if there are many, keeping the first and the last', () => {
    const all = logOf(1, 20_000).all();
    expect(all.length).toBeLessThan(1_000);
    expect(all[0]?.line).toBe(1);
    expect(all.at(-1)?.line).toBe(20_000);
  });
  it('have weights that sum to about the record count', () => {
    expect(weightOf(logOf(1, 20_000)) / 20_000).toBeCloseTo(1, 1);
  });
  it('are spread evenly over time', () => {
    const halves = [0, 0];
    for (const one of logOf(1, 20_000).all()) {
      const half = one.line <= 10_000 ? 0 : 1;
      halves[half] = (halves[half] ?? 0) + one.weight;
    }
    expect((halves[0] ?? 0) / (halves[1] ?? 1)).toBeCloseTo(1, 0);
  });
});

describe('excerpts of many templates', () => {
  it('keep the first of each template, however frequent the others are', () => {
    const log = logOf(1, 20_000);
    log.add(excerpt(20_001, 'panic', 2));
    expect(log.all().filter((one) => one.signal === 'panic')).toHaveLength(1);
  });
});

describe('logs that share a budget', () => {
  function fill(streams: number): ExcerptLog[] {
    const budget = new ExcerptBudget(1_000);
    return Array.from({ length: streams }, () => {
      const log = new ExcerptLog();
      budget.include(log);
      for (let line = 1; line <= 400; line++) log.add(excerpt(line, line === 200 ? 'panic' : 'retry'));
      return log;
    });
  }
  it('are complete while they fit', () => {
    expect(fill(4).map((log) => log.all().length)).toEqual([400, 400, 400, 400]);
  });
  it('are bounded together', () => {
    expect(fill(100).flatMap((log) => log.all()).length).toBeLessThanOrEqual(2_000);
  });
  it('each keep their ends, their rare signal and their total weight', () => {
    for (const log of fill(100)) {
      expect(log.all().map(({ line }) => line)).toEqual(expect.arrayContaining([1, 200, 400]));
      expect(weightOf(log)).toBe(400);
    }
  });
});

describe('a merged log', () => {
  it('holds the excerpts of both', () => {
    const log = logOf(1, 10);
    log.merge(logOf(11, 20, 'retry', 7));
    expect(log.all().map((one) => [one.line, one.templateId])).toEqual([
      ...Array.from({ length: 10 }, (_, i) => [i + 1, 1]),
      ...Array.from({ length: 10 }, (_, i) => [i + 11, 7]),
    ]);
  });
  it('has the total weight of both', () => {
    const log = logOf(1, 20_000);
    log.merge(logOf(20_001, 40_000));
    expect(weightOf(log) / 40_000).toBeCloseTo(1, 0);
  });
});
