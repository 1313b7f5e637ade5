/**
 * Finds the records that match the patterns that a user's project defines for its own failures.
 * `problems/rules/project.ts` turns the matches into problems.
 *
 * The text of every record is tested, and not one record per template, because a pattern may depend on a
 * number or an id.
 */

import { loadProjectPatterns } from '#catalog/project/load-patterns';
import type { ProjectPattern } from '#catalog/project/project-pattern';
import { distinct } from '#common/collections';
import { sumBy } from '#common/counting';
import { lengthOf } from '#common/interval';
import { MIN_FACTOR } from '#common/statistics/change-test';
import { inTimeOrder, periodOf, type Rows } from '#common/time-order';
import { matchText } from '../../query/filters.ts';
import type { FactBase, Observations } from '../run/observations.ts';
import { type Run, writersOf } from '../run/run.ts';
import type { Baseline } from './baseline.ts';

export interface ProjectMatch extends FactBase {
  readonly type: 'project';
  readonly pattern: ProjectPattern;
  /** Never empty. */
  readonly rows: Rows;
  /** Whether such lines are logged all the time, or in the baseline too. */
  readonly isUsual: boolean;
}

export interface ProjectFacts extends Observations<ProjectMatch> {
  /** All matches. `facts` leaves out the usual matches. */
  readonly matches: readonly ProjectMatch[];
}

/** Matches that span more than this share of the run, such as 9 of 10 minutes, are logged all the time. */
const THROUGHOUT_SHARE = 0.8;

/** @throws the reason of the signal when aborted */
export async function observeProject(run: Run, baseline: Baseline | undefined): Promise<ProjectFacts> {
  const { patterns, warnings } = await loadProjectPatterns(run.context);
  if (patterns.length === 0) return { facts: [], matches: [], warnings };
  const searches = patterns.map((pattern) => ({
    pattern,
    matches: matchText(run.access, pattern.search),
    found: [] as number[],
  }));
  // Visit the rows in file order, so that each part of a file is read once.
  const rows = Array.from(run.rows.toSorted());
  const tested = await run.access.forEach(rows, (row) => {
    for (const { matches, found } of searches) if (matches(row)) found.push(row);
  });
  const matches = searches
    .filter(({ found }) => found.length > 0)
    .map(({ pattern, found }): ProjectMatch => {
      const sortedRows = inTimeOrder(run.table, Int32Array.from(found));
      return {
        type: 'project',
        pattern,
        rows: sortedRows,
        isUsual: isThroughout(run, sortedRows) || isInBaseline(run, sortedRows, baseline),
        place: run.placeOf(sortedRows[0] ?? 0),
        period: periodOf(run.table, sortedRows),
        nodes: writersOf(run, sortedRows),
      };
    });
  return {
    facts: matches.filter(({ isUsual }) => !isUsual),
    matches,
    gaps: tested < rows.length ? ["the time ran out before the project's patterns were tested"] : [],
    warnings,
  };
}

function isThroughout(run: Run, rows: Rows): boolean {
  const period = periodOf(run.table, rows);
  return Boolean(period && run.period && lengthOf(period) > THROUGHOUT_SHARE * lengthOf(run.period));
}

/**
 * Whether the baseline has the matches too. The baseline only counts whole kinds of line, so the answer is
 * false for a pattern that matches only some records of a kind.
 */
function isInBaseline(run: Run, rows: Rows, baseline: Baseline | undefined): boolean {
  const kinds = distinct(Array.from(rows, run.kindOf));
  return (
    sumBy(kinds, (log) => log.rows.length) === rows.length &&
    kinds.every((log) => log.rows.length <= MIN_FACTOR * (baseline?.expected(log) ?? 0))
  );
}
