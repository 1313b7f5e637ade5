import { describe, expect, it } from 'vitest';
import { iso } from '#common/iso';
import { StrayTimes } from '#formats/logs/times/stray-times';
import { diagnoseFiles } from '../../../analysis/diagnosis/diagnose-files.ts';

const START_MS = Date.UTC(2024, 1, 5, 10);
const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;
const COUNT = 203;

const lines = (what, shiftOf = () => 0) =>
  Array.from({ length: COUNT }, (_, i) => {
    const text = i >= 150 && i < 155 ? `ERROR ${what} ${i} has a wrong sum` : `INFO ${what} ${i} saved`;
    return `${iso(START_MS + i * 1_000 + shiftOf(i))} ${text}\n`;
  });

const LAYOUTS = {
  plain: (db) => ({ 'db.log': db.join('') }),
  'newest-first': (db) => ({ 'db.log': db.toReversed().join('') }),
  rotated: (db) => ({ 'db.log.1': db.slice(0, 80).join(''), 'db.log': db.slice(80).join('') }),
};

const analyze = (files, args = {}) => diagnoseFiles({ 'api.log': lines('order').join(''), ...files }, args);

describe.each(Object.keys(LAYOUTS))('one stray timestamp in a %s log', (layout) => {
  const remote = [0, 80, COUNT - 1].flatMap((at) => [-YEAR_MS, 60 * YEAR_MS].map((shiftMs) => [at, shiftMs]));
  const near = [
    [0, HOUR_MS],
    [30, 90_000],
    [30, HOUR_MS],
    [30, -HOUR_MS],
    [COUNT - 1, -HOUR_MS],
  ];

  it.each([...remote, ...near])('is reported and orders nothing: record %d by %d ms', async (at, shiftMs) => {
    const shiftOf = (i) => (i === at ? shiftMs : 0);
    const { summary, warnings } = await analyze(LAYOUTS[layout](lines('entry', shiftOf)));
    expect(summary).toMatchObject({
      start: iso(START_MS),
      end: iso(START_MS + (COUNT - 1) * 1_000),
      events: 2 * COUNT,
    });
    expect(warnings.join()).toContain('stray timestamp');
  });
});

describe('a clock step', () => {
  const warningsOf = async (shiftOf) => (await analyze(LAYOUTS.plain(lines('entry', shiftOf)))).warnings;

  it.each([HOUR_MS, -HOUR_MS, 40_000, YEAR_MS])('of %d ms is reported', async (shiftMs) => {
    expect(await warningsOf((i) => (i >= 100 && i < 120 ? shiftMs : 0))).toEqual([
      expect.stringMatching(/^db\.log: time steps back at line (?:101|121)/),
    ]);
  });

  it('is not made of threads that write a little out of order', async () => {
    expect(await warningsOf((i) => (i === 100 ? 1_500 : 0))).toBeUndefined();
  });
});

it('does not take the date of a time of day from a stray timestamp', async () => {
  const db = lines('entry', (i) => (i === 9 ? YEAR_MS : 0));
  const { changes } = await analyze(LAYOUTS.plain(db), { since: '10:01' });
  expect(changes[0].time).toBe(iso(START_MS + 150_000));
});

describe('a time is not stray', () => {
  const steady = (fromMs, stepMs = 30_000) =>
    Array.from({ length: 10 }, (_, i) => ({ ms: fromMs + i * stepMs }));

  it.each([
    ['after a week of silence', [...steady(0), ...steady(300_000), { ms: 168 * HOUR_MS }]],
    ['a week before the rest', [{ ms: -168 * HOUR_MS }, ...steady(0), ...steady(300_000)]],
    ['a year after a start-up banner', [...steady(0, 10), { ms: YEAR_MS }]],
    ['in a log with one line a year', steady(-10 * YEAR_MS, YEAR_MS)],
    ['if it is the start of a long request', [...steady(0), { ms: 1_000 }, ...steady(300_000)]],
    ['if it is the only one of its node', [...steady(0), { ms: HOUR_MS, node: 'b' }, ...steady(300_000)]],
    ['in a log with little traffic', [...steady(0), { ms: 5 * HOUR_MS }]],
    ['among three', [{ ms: 0 }, { ms: HOUR_MS }, { ms: 1 }]],
  ])('%s', (_, records) => {
    const strays = new StrayTimes(Infinity);
    for (const [line, { ms, ...record }] of records.entries()) strays.add({ line, ...record }, START_MS + ms);
    expect(strays.find()).toEqual([]);
  });
});
