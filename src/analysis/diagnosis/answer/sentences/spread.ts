/**
 * Describes errors that are spread over a whole run. Such errors have no onset, so the answer gives their
 * share of the work.
 */

import { maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import { grouped } from '#common/format-numbers';
import { lengthOf } from '#common/interval';
import type { Rows } from '#common/time-order';
import { periodOf } from '#common/time-order';
import { likeness } from '../../changes/wording.ts';
import type { Observed } from '../../observed.ts';
import { COMPLAINT } from '../../run/error-score.ts';
import { nodesOf, type Run } from '../../run/run.ts';
import { quoted } from './wording.ts';

/**
 * Four or more records are spread over a run if they span over 70% of it, and no wait between them exceeds
 * 35% of it.
 */
const SPREAD = { reach: 0.7, gap: 0.35, records: 4 };
/** An ordinary line with this likeness to an error, such as `job done` to `job failed`, is about the same work. */
const MIN_LIKENESS = 0.25;
const QUOTE_CHARS = 60;

/** Whether records of one kind occur from about the start of a run to about its end, without a long pause. */
export function isSpread({ table, period: whole }: Run, rows: Rows): boolean {
  const period = periodOf(table, rows);
  if (whole === undefined || period === undefined || rows.length < SPREAD.records) return false;
  const maxGapMs = SPREAD.gap * lengthOf(whole);
  return (
    lengthOf(period) > SPREAD.reach * lengthOf(whole) &&
    rows.every((row, i) => i === 0 || table.timeOf(row) - table.timeOf(rows[i - 1] ?? 0) <= maxGapMs)
  );
}

/**
 * `40 of 400 logged requests, 10%`, or `40 of 2,400 records, 2%, beside 360 like "job 1 done"`. The whole is that of their
 * writers. Undefined for reduced logs, whose shares say nothing.
 * @param rows of one kind
 */
export function describeShare(
  { run, requests }: Pick<Observed, 'run' | 'requests'>,
  rows: Rows,
): string | undefined {
  if (run.omitted.records > 0) return undefined;
  const [first = 0] = rows;
  const writers = nodesOf(run, rows);
  const countOf = (isCounted: (row: number) => boolean): number =>
    sumBy(writers, (node) => node.rows.filter(isCounted).length);
  const share = (all: number, noun: string): string => {
    const percent = (100 * rows.length) / all;
    return `${grouped(rows.length)} of ${grouped(all)} ${noun}, ${percent < 1 ? 'under 1' : Math.round(percent)}%`;
  };
  if (rows.every(requests.hasRoute)) return share(countOf(requests.hasRoute), 'logged requests');
  const log = run.kindOf(first);
  const alike = run.kinds.filter(
    (other) =>
      other.errorScore < COMPLAINT &&
      likeness(log, other) >= MIN_LIKENESS &&
      writers.includes(run.nodeOf(other.rows[0] ?? 0)),
  );
  const work = maxBy(alike, (other) => other.rows.length);
  const beside = work
    ? `, beside ${grouped(countOf((row) => run.kindOf(row) === work))} like ${quoted(run, work.rows[0] ?? 0, QUOTE_CHARS)}`
    : '';
  return (
    share(
      sumBy(writers, (node) => node.rows.length),
      'records',
    ) + beside
  );
}
