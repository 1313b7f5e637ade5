import { describe, expect, it } from 'vitest';
import { sumBy } from '../../../../src/common/counting.ts';
import { StreamStats } from '../../../../src/old-diagnosis/records/pass/stream-stats.ts';
import { sourcesOf } from '../../../../src/old-diagnosis/records/table/sources.ts';
import { chooseIds } from '../../../../src/old-diagnosis/work/ids/choose-ids.ts';
import { IdRows } from '../../../../src/old-diagnosis/work/ids/id-records.ts';
import { record } from '../../record.ts';

/** Chooses among 20,000 ids. `stepsOf` gives the templates of an id's records. */
function choose(stepsOf, maxRecords) {
  const log = new StreamStats('a', 'a.log');
  for (let n = 0; n < 20_000; n++)
    for (const [i, templateId] of stepsOf(n).entries())
      log.add({ ...record(n + i / 10, `job J-${n} moved`), line: n }, templateId, { shape: 1 });
  const rows = new IdRows();
  const mentions = rows.mentionsOf('J-', sourcesOf([log]), Infinity);
  return chooseIds(mentions, rows, maxRecords / mentions.rows.length);
}

const total = (ids) => sumBy(ids, ({ weight }) => weight);

describe('the chosen ids', () => {
  it('are all, if their records fit', () => {
    const ids = choose(() => [1, 2], 40_000);
    expect([ids.length, total(ids)]).toEqual([20_000, 20_000]);
  });

  it('are an even sample of a usual class and the whole of a rare one', () => {
    const ids = choose((n) => (n % 500 === 499 ? [1] : [1, 2]), 4_000);
    const [rare, usual] = [1, 2].map((length) => ids.filter(({ records }) => records.length === length));
    expect([rare.length, total(rare)]).toEqual([40, 40]);
    expect(usual.length).toBeLessThan(2_010);
    expect(total(usual)).toBeCloseTo(19_960, 1);
    expect(usual.filter(({ records }) => records[0].line >= 10_000).length / usual.length).toBeCloseTo(
      0.5,
      2,
    );
  });

  it('are bounded if nearly every id has steps of its own', () => {
    const ids = choose((n) => [1, 2 + (n % 19_990)], 4_000);
    expect(ids.length).toBeLessThan(2_100);
    expect(total(ids) / 20_000).toBeCloseTo(1, 2);
  });

  it('include all of the few that begin in another way', () => {
    const ids = choose((n) => [n % 50 === 0 ? 3 : 1, 2], 4_000);
    expect(ids.filter(({ records }) => records[0].kind.templateId === 3)).toHaveLength(400);
  });
});
