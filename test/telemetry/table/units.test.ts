import { describe, expect, it } from 'vitest';
import { queryLogs, querySql } from '#index';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

function logOf(name: string, values: readonly string[]) {
  const lines = values.map((value, i) => `2026-11-03T08:00:0${i}Z INFO job done ${name}=${value}\n`);
  return [temporaryFolder({ 'api.log': lines.join('') })];
}

describe('a number with a unit', () => {
  it.each([
    ['took', ['90s', '5min', '2hr', '500usec', '5m'], 'ms', [90_000, 300_000, 7_200_000, 0.5, 300_000]],
    ['heap', ['512M', '1G', '256Mi', '2TB', '64K'], 'B', [2 ** 29, 2 ** 30, 2 ** 28, 2e12, 2 ** 16]],
  ])('is read alike by statistics and SQL: %s', async (name, values, unit, numbers) => {
    const paths = logOf(name, values);
    const { stats } = await queryLogs({ paths, stats: name });
    expect(stats).toMatchObject({ unit, count: values.length, max: Math.max(...numbers) });
    const { rows } = await querySql({ paths, sql: `SELECT attr(attrs, '${name}') FROM logs ORDER BY line` });
    expect(rows.flat()).toEqual(numbers);
  });

  it('is compared with one in another unit', async () => {
    const paths = logOf('heap', ['512M', '1G', '899Mi', '2GB']);
    expect((await queryLogs({ paths, where: ['heap>900M'] })).total).toBe(2);
  });

  it('is none if its letter is part of an id', async () => {
    const { rows } = await querySql({
      paths: logOf('shard', ['3d', '7d']),
      sql: "SELECT attr(attrs, 'shard') FROM logs",
    });
    expect(rows.flat()).toEqual(['3d', '7d']);
  });

  it.each([
    ['wait_minutes', 'ms'],
    ['rtt_min', undefined],
  ])('may have it in the name %s', async (name, unit) => {
    expect((await queryLogs({ paths: logOf(name, ['3', '4']), stats: name })).stats.unit).toBe(unit);
  });
});
