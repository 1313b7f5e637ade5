/** Searches all rows for the times at which a version or a count of progress falls, so that they are followed. */

import { memoize } from '../../../common/collections.ts';
import type { Vocabulary } from '../../records/statements/vocabulary.ts';
import type { RowForm } from '../../records/table/record-table.ts';
import type { Source } from '../../records/table/sources.ts';

/** A number that rose this often without falling is expected to go on. */
const MIN_RISES = 50;
const MAX_KEYS = 3;

/** For each source, the first time at which such a number falls, overall or for one value of another field. */
export function setbackTimes(sources: readonly Source[], vocabulary: Vocabulary): number[] {
  return sources.flatMap((source) => {
    const { table, rows } = source.stats;
    const fields = (rows.length > MIN_RISES ? table.formOf(rows[0] ?? 0).fields : []).filter(
      ({ role }) => role === 'value',
    );
    const rising = fields.filter(
      ({ name, unit }) =>
        unit !== 'word' && vocabulary.means(name, 'version', 'position', 'progress', 'percent'),
    );
    const keys = fields.filter(
      (field) => !rising.includes(field) && (field.unit === 'word' || field.unit === ''),
    );
    return rising.flatMap(({ name }) =>
      [undefined, ...keys.slice(0, MAX_KEYS)].flatMap((key) => firstFall(source, name, key?.name) ?? []),
    );
  });
}

function firstFall(
  { stats: { table, timedRows } }: Source,
  name: string,
  key: string | undefined,
): number | undefined {
  const positionsIn = memoize(({ fields }: RowForm) =>
    [name, key].map((wanted) => fields.findIndex((field) => field.role === 'value' && field.name === wanted)),
  );
  const latest = new Map<number, number>();
  let rises = 0;
  for (const row of timedRows) {
    const [at = -1, keyAt = -1] = positionsIn(table.formOf(row));
    if (at < 0) continue;
    const subject = keyAt < 0 ? 0 : table.valueAt(row, keyAt);
    const value = table.valueAt(row, at);
    const last = latest.get(subject) ?? value;
    if (value < last) return rises >= MIN_RISES ? table.timeOf(row) : undefined;
    if (value > last) rises++;
    latest.set(subject, value);
  }
  return undefined;
}
