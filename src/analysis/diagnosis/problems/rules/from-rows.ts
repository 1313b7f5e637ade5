/**
 * Helpers for the rules that build problems from log records. They derive a problem's place, period and
 * evidence from its rows, and check whether a failure (a harmful problem of an earlier rule) happened at the
 * same time.
 */

import type { Severity } from '#catalog/patterns/categories';
import { distinct } from '#common/collections';
import type { Period } from '#common/interval';
import { overlap } from '#common/interval';
import type { Rows } from '#common/time-order';
import { periodOf } from '#common/time-order';
import { isError } from '../../changes/change.ts';
import type { FactBase } from '../../run/observations.ts';
import type { Run } from '../../run/run.ts';
import { lastsToEnd, writersOf } from '../../run/run.ts';
import type { Problem } from '../problem.ts';
import { isShownByFact } from '../problem.ts';

/**
 * Two periods coincide across a gap of up to 30 s, since the effects of a problem may begin after its last
 * line.
 */
const EFFECT_MS = 30_000;

export function aboutRows(run: Run, rows: Rows): FactBase {
  return { place: run.placeOf(rows[0] ?? 0), period: periodOf(run.table, rows), nodes: writersOf(run, rows) };
}

/**
 * The fields of a problem that follow from its rows alone. The evidence is the first, middle and last row.
 */
export function fromRows(run: Run, rows: Rows): Pick<Problem, 'isLasting' | 'evidence' | 'evidenceCount'> {
  const [first = 0, last = 0] = [rows[0], rows.at(-1)];
  return {
    isLasting: lastsToEnd(run, rows),
    evidence: distinct([first, rows[rows.length >> 1] ?? first, last]),
    evidenceCount: rows.length,
  };
}

/** Whether two periods overlap or nearly do. An unknown period coincides with any period. */
export function coincide(a: Period | undefined, b: Period | undefined): boolean {
  return a === undefined || b === undefined || overlap(a, b, EFFECT_MS);
}

/**
 * Whether a fact shows that something failed in a period. Failed spans do not count, since a few of those may
 * always be there.
 */
export function isConfirmed(failures: readonly Problem[], period: Period | undefined): boolean {
  return failures.some(
    (failure) =>
      isShownByFact(failure) && failure.fact.type !== 'failed-spans' && coincide(failure.period, period),
  );
}

/**
 * The severity of a problem, given what else failed in its period: `full` beside a failure or logged errors,
 * `medium` beside mere warnings, and otherwise `low`. A `full` of `low` stays `low`.
 */
export function severityAt(
  failures: readonly Problem[],
  period: Period | undefined,
  full: Severity,
): Severity {
  const concurrent = failures.filter((failure) => coincide(failure.period, period));
  const hasFailed = concurrent.some(
    ({ fact }) => fact.type !== 'episode' || fact.episode.changes.some(isError),
  );
  if (hasFailed || full === 'low') return full;
  return concurrent.length > 0 ? 'medium' : 'low';
}
