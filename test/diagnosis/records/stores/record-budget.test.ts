import { describe, expect, it } from 'vitest';
import { sumBy } from '../../../../src/common/counting.ts';
import { StreamStats } from '../../../../src/diagnosis/records/pass/stream-stats.ts';
import { readLogs } from '../../../../src/diagnosis/records/read-logs.ts';
import { wordsOf } from '../../../../src/diagnosis/records/stores/kept-record.ts';
import {
  MAX_KEPT_RECORDS,
  RecordBudget,
  stridesFor,
} from '../../../../src/diagnosis/records/stores/record-budget.ts';
import { temporaryFolder } from '../../../input/files/temporary-folder.ts';
import { REQUEST } from '../../../synthetic/diagnose-logs.ts';

/** Adds `count` records of a template to a list of their own. */
function fill(budget, templateId, count, { level = 'info', onsetMs = undefined, message = 'done' } = {}) {
  const list = budget.open(templateId, level, onsetMs);
  for (let i = 0; i < count; i++) list.add({ line: i + 1, timeMs: i, raw: message, message }, 'a.log');
  return list;
}

function lengths(budget, lists) {
  budget.divide();
  return lists.map(({ length }) => length);
}

describe('the budget of kept records', () => {
  it('keeps everything up to its limit', () => {
    const budget = new RecordBudget(undefined, 100);
    const lists = [fill(budget, 1, 97), fill(budget, 2, 3)];
    expect(lengths(budget, lists)).toEqual([97, 3]);
    expect(lists[0].missingFromMs).toBe(Infinity);
  });

  it('keeps rare templates whole, and shares the rest among templates and then streams', () => {
    const budget = new RecordBudget(undefined, 100);
    const lists = [fill(budget, 1, 900), fill(budget, 2, 900), fill(budget, 2, 900), fill(budget, 3, 4)];
    expect(lengths(budget, lists)).toEqual([48, 24, 24, 4]);
    expect(lists.map(({ missingFromMs }) => missingFromMs)).toEqual([48, 24, 24, Infinity]);
  });

  it.each([
    ['errors', { level: 'error' }],
    ['the records in an episode', { onsetMs: 0 }],
    ['records of work', { message: 'claimed' }],
  ])('gives more to %s', (_, kind) => {
    const budget = new RecordBudget(({ message }) => message === 'claimed', 100);
    expect(lengths(budget, [fill(budget, 1, 100), fill(budget, 2, 900, kind)])).toEqual([20, 80]);
  });

  it('keeps the records around the onset of an episode, a quarter of them before it', () => {
    const budget = new RecordBudget(undefined, 100);
    const list = fill(budget, 1, 9_000, { onsetMs: 5_000 });
    budget.divide();
    expect(list.all.map(({ event }) => event.timeMs)).toEqual(
      Array.from({ length: 100 }, (_, i) => 4_975 + i),
    );
    expect([list.missingUntilMs, list.missingFromMs]).toEqual([4_974, 5_075]);
  });

  it('samples the numbers of a busy log, but not those of a quiet one beside it', () => {
    expect(stridesFor([30_000, 20_000])).toEqual([1, 1]);
    expect(stridesFor([10_000, 800_000])).toEqual([1, 20]);
  });
});

describe('an analysis', () => {
  const RECORDS = 40_000;
  const MESSAGES = ['order # was placed', 'cart # was priced', 'page # was shown'];

  it.each([5, 100, 500])('keeps no more than the budget of %i files, and counts all', async (count) => {
    const logs = Array.from({ length: count }, () => []);
    for (let i = 0; i < RECORDS; i++) {
      const text = i === RECORDS - 1 ? 'ERROR disk # is gone' : `INFO ${MESSAGES[i % 3]}`;
      logs[i % count].push(`${new Date(1.79e12 + i * 10).toISOString()} ${text.replace('#', i)}\n`);
    }
    const baseFolder = temporaryFolder(Object.fromEntries(logs.map((own, i) => [`n${i}.log`, own.join('')])));
    const { built, pass } = await readLogs({ ...REQUEST, paths: ['.'] }, { baseFolder });
    const all = [...built.streamStats.values()].flatMap(({ templates }) => [...templates.values()]);
    expect(sumBy(all, ({ kept }) => kept.length)).toBeLessThanOrEqual(MAX_KEPT_RECORDS);
    expect(sumBy(all, ({ kept }) => kept.length)).toBeGreaterThan(0.95 * MAX_KEPT_RECORDS);
    expect(all.every(({ kept }) => kept.length > 0)).toBe(true);
    expect(sumBy(pass.scan.summary.series.values(), (series) => series.count)).toBe(RECORDS);
  });
});

it('splits the message of a kept record once for all readers', () => {
  const collector = new StreamStats('a', 'a.log');
  for (let i = 0; i < 50; i++) {
    const message = `request took ${(i * 37) % 90} ms`;
    collector.add({ line: i + 1, timeMs: 1.7e12 + i * 1000, raw: message, message, format: 'text' }, 1);
  }
  const { kept } = collector.templates.get(1);
  expect(kept).toHaveLength(50);
  for (const record of kept) expect(wordsOf(record)).toBe(wordsOf(record));
});
