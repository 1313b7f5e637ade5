/**
 * Summarizes the values of each column and *attribute* (a key in the JSON column `attrs`) of an SQL table. `query_sql`
 * shows this when it has no query, and to explain an empty result.
 */

import { memoize } from '#common/collections';
import { highestFirst, increment } from '#common/counting';
import { membersOf, parseJson } from '#common/json';
import { truncateText } from '#common/shorten';
import type { Database } from '../engine/database.ts';
import { TABLES, type TableName } from '../tables.ts';
import { type Measures, readValue } from '../values.ts';
import type { ColumnSummary } from './messages.ts';

/** Further values of a column or an attribute are not told apart. */
const MAX_DISTINCT = 1000;
const MAX_VALUES = 5;
const MAX_VALUE_CHARS = 50;

/** Counts the values of one column or attribute. */
class ValueTally {
  count = 0;
  readonly #counts = new Map<string | number, number>();
  #numbers = 0;
  #min = Infinity;
  #max = -Infinity;

  add(given: unknown): void {
    if (given === null) return;
    const value = typeof given === 'string' || typeof given === 'number' ? given : JSON.stringify(given);
    this.count++;
    if (this.#counts.size < MAX_DISTINCT || this.#counts.has(value)) increment(this.#counts, value);
    if (typeof value !== 'number') return;
    this.#numbers++;
    this.#min = Math.min(this.#min, value);
    this.#max = Math.max(this.#max, value);
  }

  summary(): Pick<ColumnSummary, 'count' | 'distinct' | 'values'> {
    const { size } = this.#counts;
    const common = highestFirst(this.#counts).slice(
      0,
      size < MAX_DISTINCT && size < this.count ? MAX_VALUES : 1,
    );
    const values =
      this.#numbers === this.count && size > 2 * MAX_VALUES
        ? [`${this.#min} to ${this.#max}`]
        : common.map(([value, count]) => `${literal(value)} (${count})`);
    return { count: this.count, distinct: size < MAX_DISTINCT ? size : `${size}+`, values };
  }
}

function literal(value: string | number): string {
  return typeof value === 'number' ? String(value) : `'${truncateText(value, MAX_VALUE_CHARS)}'`;
}

/** Summarizes the columns of a table, and then its attributes, the most frequent first. Reads every row. */
export function summarizeTable(database: Database, table: TableName, measures: Measures): ColumnSummary[] {
  const columns = TABLES[table].map((name) => ({ name, tally: new ValueTally() }));
  const attributes = new Map<string, ValueTally>();
  const tallyOf = memoize((key: string) => {
    const tally = new ValueTally();
    attributes.set(key, tally);
    return tally;
  });
  let [first, last] = ['', ''];
  for (const row of database.query(`SELECT * FROM ${table}`).rows) {
    const members = membersOf(parseJson(String(row.pop())));
    for (const key in members) tallyOf(key).add(readValue(key, members[key], measures));
    for (const [i, value] of row.entries())
      columns[i]?.tally.add(typeof value === 'bigint' ? Number(value) : value);
    const [time] = row;
    if (typeof time === 'string' && (first === '' || time < first)) first = time;
    if (typeof time === 'string' && time > last) last = time;
  }
  return [
    ...columns.map(({ name, tally }) => ({
      table,
      name,
      isAttribute: false,
      ...tally.summary(),
      ...(name === 'time' && { values: [`${first} to ${last}`] }),
    })),
    ...Array.from(attributes, ([name, tally]) => ({
      table,
      name,
      isAttribute: true,
      ...tally.summary(),
    })).sort((a, b) => b.count - a.count),
  ];
}
