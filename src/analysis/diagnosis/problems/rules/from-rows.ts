/** What the rules over records have in common. */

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

/** The effects of a problem may begin this long after its last line. */
const EFFECT_MS = 30_000;

export function aboutRows(run: Run, rows: Rows): FactBase {
  return { place: run.placeOf(rows[0] ?? 0), period: periodOf(run.table, rows), nodes: writersOf(run, rows) };
}

/** The fields of a problem that follow from its rows alone. */
export function fromRows(run: Run, rows: Rows): Pick<Problem, 'isLasting' | 'evidence' | 'evidenceCount'> {
  const [first = 0, last = 0] = [rows[0], rows.at(-1)];
  return {
    isLasting: lastsToEnd(run, rows),
    evidence: distinct([first, rows[rows.length >> 1] ?? first, last]),
    evidenceCount: rows.length,
  };
}

/** Whether two things are of one time. What has no time may be of any. */
export function coincide(a: Period | undefined, b: Period | undefined): boolean {
  return a === undefined || b === undefined || overlap(a, b, EFFECT_MS);
}

/** Whether a fact shows that something failed at a time. A few failures that are always there show nothing. */
export function isConfirmed(failures: readonly Problem[], period: Period | undefined): boolean {
  return failures.some(
    (failure) =>
      isShownByFact(failure) && failure.fact.type !== 'failed-spans' && coincide(failure.period, period),
  );
}

/** A problem has its full severity only if something failed at its time. */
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
