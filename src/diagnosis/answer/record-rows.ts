/** The rows of a page that quote records, in the order in which they get room. */

import { overlap, type Period } from '../../common/interval.ts';
import { type Change, firstRow, isBackground, isComplaint, isError } from '../changes/change.ts';
import type { Precursor } from '../changes/just-before.ts';
import { byRelevance } from '../changes/relevance.ts';
import { isMeasure } from '../changes/shifts.ts';
import { WARNING } from '../run/gravity.ts';
import type { KindLog, Run } from '../run/run.ts';
import { isPhase } from '../run/statement.ts';
import type { Diagnosis } from './diagnosis.ts';
import type { PageRow } from './page-rows.ts';
import type { RowWriter } from './row-writer.ts';

/** How many rows of a sort get room before the next sort has its turn. Further ones come last. */
const FIRST = {
  precursors: 3,
  warnings: 5,
  measures: 2,
  ordinary: 2,
  background: 1,
};
/** Where there are times, further ordinary lines are seldom worth their room. */
const MAX_ORDINARY = 4;

/** The rows that quote records: all kinds of error first, then some of each other sort, then the rest. */
export function recordRows(
  diagnosis: Diagnosis,
  writer: RowWriter,
): { first: PageRow[]; further: PageRow[] } {
  const { run, changes, interest, incident, question } = diagnosis;
  const rowsOf = (keep: (change: Change) => boolean): PageRow[] =>
    byRelevance(diagnosis, changes.filter(keep), interest).map((change) => ({
      section: isBackground(change) ? 'background' : isComplaint(change) ? 'complaints' : 'other',
      order: orderOf(run, firstRow(change)),
      isEssential: isError(change),
      noun: isError(change) ? 'error' : isComplaint(change) ? 'warning' : undefined,
      change,
      text: (maxChars) => writer.change(change, maxChars),
    }));
  const precursors = diagnosis.precursors.slice(0, FIRST.precursors);
  const told = new Set(precursors.map((precursor) => run.kindOf(firstRow(precursor))));

  const isWorthTelling = ({ behavior, log }: Change): boolean => {
    if (told.has(log)) return false;
    const isChange = behavior === 'new' || behavior === 'surge' || (behavior === 'untimed' && !run.isTimed);
    return (
      interest.fit(log) > 0 ||
      (isChange && (incident !== undefined || question.symptom !== '' || !run.isTimed))
    );
  };
  const isWarning = (change: Change): boolean => isComplaint(change) && !isError(change);
  const sorts = [
    precursorRows(diagnosis, precursors, writer),
    rowsOf((change) => isWarning(change) && !isBackground(change)).map((row, i) => ({
      ...row,
      isEssential:
        incident !== undefined && i < FIRST.warnings && row.change !== undefined && isTelling(row.change.log),
    })),
    rowsOf((change) => !isComplaint(change) && isWorthTelling(change)).slice(
      0,
      run.isTimed ? MAX_ORDINARY : undefined,
    ),
    measureRows(diagnosis, writer),
    rowsOf((change) => isWarning(change) && isBackground(change)).map((row) =>
      // Under an all-clear, the warnings of a start or a stop are only counted.
      incident === undefined && row.change && isPhase(row.change.behavior)
        ? { ...row, isCountedOnly: true }
        : row,
    ),
  ];
  const firstCounts = [FIRST.precursors, FIRST.warnings, FIRST.ordinary, FIRST.measures, FIRST.background];
  return {
    first: [...rowsOf(isError), ...sorts.flatMap((rows, i) => rows.slice(0, firstCounts[i]))],
    further: sorts.flatMap((rows, i) => rows.slice(firstCounts[i])),
  };
}

/** Whether a complaint is more than a rejected request or an ordinary line with a failure word. */
function isTelling({ gravity, isKnownFault }: KindLog): boolean {
  return gravity >= WARNING || isKnownFault;
}

export function precursorRows(
  { run, incident }: Diagnosis,
  precursors: readonly Precursor[],
  writer: RowWriter,
): PageRow[] {
  return precursors.map((precursor) => ({
    section: 'before',
    order: orderOf(run, firstRow(precursor)),
    isEssential: false,
    text: (maxChars) => writer.precursor(precursor, incident?.period?.startMs ?? 0, maxChars),
  }));
}

/** The numbers that shift and the lines that stop. With an incident, only those of its time. */
export function measureRows({ axis, incident, shifts, stops }: Diagnosis, writer: RowWriter): PageRow[] {
  const rowIn = (period: Period, text: () => string): PageRow | [] =>
    incident?.period === undefined || overlap(period, incident.period, axis.widthMs)
      ? { section: 'other', order: period.startMs, isEssential: false, text }
      : [];
  return [
    ...shifts
      .filter(isMeasure)
      .flatMap((shift) => rowIn(shift.period, () => writer.shift(shift)))
      .slice(0, FIRST.measures),
    ...stops.flatMap((stop) => rowIn(stop.pause, () => writer.stop(stop))).slice(0, 1),
  ];
}

/** By time. Records without one come last, in the order of their files. */
function orderOf({ table }: Run, row: number): number {
  return table.timeOf(row) || Number.MAX_SAFE_INTEGER - table.rows + row;
}
