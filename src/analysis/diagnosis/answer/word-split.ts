/**
 * Describes how a word, such as a host or a state, varies among the records of one kind of line, as in `db-1
 * 300x, db-2 20x from 14:02:12`, and finds the values that are new. A division is one such word with the
 * count of each value. The onset is the start of the incident.
 */

import { maxBy } from '#common/collections';
import { grouped } from '#common/format-numbers';
import type { Rows } from '#common/time-order';
import { type Division, divisionsOf, type WordCount } from '#telemetry/table/word-counts';
import type { Run } from '../run/run.ts';

export interface WordSplit {
  /** `db-1 300x, db-2 20x from 14:02:12`, or `members: 3 in 300, 2 in 20 from 14:02:12`. */
  readonly text: string;
  readonly words: readonly string[];
  /** The first record with the rarest of the values that are new. Undefined if there is none, or if all records are of the incident. */
  readonly changedRow: number | undefined;
}

/**
 * A value is new if its absence from the earlier records has at most this chance. A value in half of all
 * records is new if the first 7 records lack it, since 0.5 ** 7 is 0.008.
 */
const CHANCE = 0.01;
/** A value that first appears 30 s before the onset, or later, belongs to the incident. */
const LEAD_MS = 30_000;

/**
 * By the first word that changes, or else the first that is no number.
 * @param rows of one kind, in time order
 */
export function splitByWord(run: Run, rows: Rows, onsetMs: number | undefined): WordSplit | undefined {
  const { table } = run;
  const fromMs = (onsetMs ?? Number.NaN) - LEAD_MS;
  const isNew = ({ row, count }: WordCount): boolean =>
    (table.timeOf(rows[0] ?? 0) < fromMs && table.timeOf(row) >= fromMs) ||
    (table.timeOf(row) > table.timeOf(rows[0] ?? 0) &&
      (1 - count / rows.length) ** rows.indexOf(row) <= CHANCE);
  const divisions = divisionsOf(run.access, rows);
  const isWhole = ({ values }: Division): boolean => values.every(({ word }) => word !== '');
  const division =
    divisions.find(({ values }) => values.some(isNew)) ??
    divisions.find((one) => one.name === undefined && isWhole(one)) ??
    divisions.find(isWhole);
  if (division === undefined) return undefined;
  const { name, values } = division;
  const changed = values.filter(isNew);
  const parts = values.map((value) => {
    const { word, count, row } = value;
    const when = changed.includes(value)
      ? ` ${count > 1 ? 'from' : 'at'} ${run.clock.at(table.timeOf(row))}`
      : '';
    return (name ? `${word} in ${grouped(count)}` : `${word || 'without it'} ${grouped(count)}x`) + when;
  });
  return {
    text: (name ? `${name}: ` : '') + parts.join(', '),
    words: values.map(({ word }) => word),
    changedRow: table.timeOf(rows[0] ?? 0) >= fromMs ? undefined : maxBy(changed, ({ count }) => -count)?.row,
  };
}
