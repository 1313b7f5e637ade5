/** The records that match a project's own patterns. Each record is tested, because a form hides numbers and ids. */

import { loadProjectPatterns } from '../../catalog/project/load-patterns.ts';
import type { ProjectPattern } from '../../catalog/project/project-pattern.ts';
import { matchText } from '../../table/query/filters.ts';
import type { Run } from '../run/run.ts';
import type { Observations } from '../run/statement.ts';
import { inTimeOrder, type Rows } from '../run/time-order.ts';

export interface ProjectMatch {
  readonly pattern: ProjectPattern;
  /** Never empty. */
  readonly rows: Rows;
}

export interface ProjectFacts extends Observations {
  readonly matches: readonly ProjectMatch[];
}

/** @throws the reason of the signal when aborted */
export async function observeProject(run: Run): Promise<ProjectFacts> {
  const { patterns, warnings } = await loadProjectPatterns(run.context);
  if (patterns.length === 0) return { statements: [], matches: [], warnings };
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
  return {
    statements: [],
    matches: searches
      .filter(({ found }) => found.length > 0)
      .map(({ pattern, found }) => ({ pattern, rows: inTimeOrder(run.table, Int32Array.from(found)) })),
    gaps: tested < rows.length ? ["the time ran out before the project's patterns were tested"] : [],
    warnings,
  };
}
