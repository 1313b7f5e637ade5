/** The records that match a project's own patterns. Each record is tested, because a form hides numbers and ids. */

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
  /** With those that are usual. */
  readonly matches: readonly ProjectMatch[];
}

/** Lines that are spread over this share of the input are logged all the time. */
const THROUGHOUT = 0.8;

/** @throws the reason of the signal when aborted */
export async function observeProject(run: Run, baseline: Baseline | undefined): Promise<ProjectFacts> {
  const { patterns, warnings } = await loadProjectPatterns(run.context);
  if (patterns.length === 0) return { facts: [], matches: [], warnings };
  const searches = patterns.map((pattern) => ({
    pattern,
    matches: matchText(run.access, pattern.search),
    found: [] as number[],
  }));
  // In the order of the files, so that each part of them is read once.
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
  return Boolean(period && run.period && lengthOf(period) > THROUGHOUT * lengthOf(run.period));
}

/** The baseline counts kinds, so it speaks only for a pattern that matches all records of its kinds. */
function isInBaseline(run: Run, rows: Rows, baseline: Baseline | undefined): boolean {
  const kinds = distinct(Array.from(rows, run.kindOf));
  return (
    sumBy(kinds, (log) => log.rows.length) === rows.length &&
    kinds.every((log) => log.rows.length <= MIN_FACTOR * (baseline?.expected(log) ?? 0))
  );
}
