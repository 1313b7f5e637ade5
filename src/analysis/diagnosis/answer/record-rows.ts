/**
 * Chooses the rows of the page that quote log records, the most important first, since the page has a size
 * limit. The page is the diagnosis as plain text (`page.ts`). A kind is a group of similar records, and a
 * complaint is a warning or an error. A precursor is a line logged shortly before the onset of the incident.
 */

import { distinct, firstOfEach } from '#common/collections';
import { overlap, type Period } from '#common/interval';
import { rowsWithin } from '#common/time-order';
import { type Change, firstRow, isBackground, isComplaint, isError } from '../changes/change.ts';
import { findEarlyEnds } from '../changes/early-ends.ts';
import { type Fold, foldAlike, foldBanners } from '../changes/folds.ts';
import type { Precursor } from '../changes/just-before.ts';
import { byRelevance } from '../changes/relevance.ts';
import { isMeasure } from '../changes/shifts.ts';
import { factsOf } from '../observed.ts';
import { isPhase } from '../run/observations.ts';
import type { Run } from '../run/run.ts';
import { lackOfEvidence } from './blind-spots.ts';
import type { Diagnosis } from './diagnosis.ts';
import type { PageRow } from './page-rows.ts';
import type { RowWriter } from './row-writer.ts';
import { precedingLines } from './single-records.ts';

/**
 * The most rows of each sort, since further ones seldom add anything. Complaints without a row are counted
 * instead.
 */
const MOST = {
  precursors: 5,
  earlyEnds: 2,
  warnings: 8,
  ordinary: 3,
  measures: 2,
  stops: 1,
  tests: 5,
  background: 2,
};
/** How many warnings get room before the ordinary lines near the onset. */
const FIRST_WARNINGS = 5;
/** How many errors get room before the lines that precede the leading one. */
const FIRST_ERRORS = 6;

interface RecordRows {
  /** Every kind of error, the rare lines near the onset, and the last lines of the logs that end early. */
  readonly first: PageRow[];
  readonly further: PageRow[];
  /** The rows that are shown only if the caller set `max_bytes`. */
  readonly minor: PageRow[];
}

export function recordRows(diagnosis: Diagnosis, writer: RowWriter): RecordRows {
  const { run, changes, interest, incident } = diagnosis;
  // A test runner's lines are left to the section Tests, unless a record has further lines, which may say
  // more.
  const untold = changes.filter(
    (change) => run.table.formOf(firstRow(change)).hasRest || !change.rows.every(diagnosis.tests.isOfRunner),
  );
  const ranked = (keep: (change: Change) => boolean): Change[] =>
    byRelevance(diagnosis, untold.filter(keep), interest);
  const rowOf = (fold: Fold): PageRow => ({
    section: isBackground(fold.change) ? 'background' : isComplaint(fold.change) ? 'complaints' : 'other',
    order: orderOf(run, firstRow(fold.change)),
    kinds: [fold.change, ...fold.others].map(({ log }) => log),
    quoted: firstRow(fold.change),
    text: () => writer.fold(fold),
  });
  const isWarning = (change: Change): boolean => isComplaint(change) && !isError(change);
  const errors = foldAlike(duringTestsFirst(diagnosis, ranked(isError))).map(rowOf);
  const warnings = foldAlike(ranked((change) => isWarning(change) && !isBackground(change))).map(rowOf);
  const background = foldAlike(ranked((change) => isWarning(change) && isBackground(change)));
  // Without an incident, the warnings of a start or a stop are only counted.
  const usual = background
    .filter(({ change }) => incident !== undefined || !isPhase(change.behavior))
    .slice(0, MOST.background);

  const precursors = ofEachNodeFirst(run, diagnosis.precursors).slice(0, MOST.precursors);
  const told = new Set(precursors.map((precursor) => run.kindOf(firstRow(precursor))));
  const isOpen = incident !== undefined || !run.isTimed || lackOfEvidence(diagnosis) !== undefined;
  const isWorthTelling = ({ behavior, log }: Change): boolean => {
    if (told.has(log)) return false;
    const isChange = behavior === 'new' || behavior === 'surge' || (behavior === 'untimed' && !run.isTimed);
    return interest.fit(log) > 0 || (isChange && isOpen);
  };
  const folds = foldBanners(
    diagnosis,
    ranked((change) => !isComplaint(change) && isWorthTelling(change)),
    interest,
  );
  const banners = folds.filter(({ isBanner }) => isBanner);
  const ordinary = foldAlike(folds.flatMap(({ change, isBanner }) => (isBanner ? [] : change)));
  const mostOrdinary = run.isTimed ? MOST.ordinary : ordinary.length;

  const nearOnset = [
    ...warnings.slice(0, FIRST_WARNINGS),
    ...precursorRows(diagnosis, precursors, writer),
    ...ordinary.slice(0, MOST.ordinary).map(rowOf),
  ];
  const further = [
    ...measureRows(diagnosis, writer),
    ...warnings.slice(FIRST_WARNINGS, MOST.warnings),
    ...[...usual, ...banners.slice(0, 1), ...ordinary.slice(MOST.ordinary, mostOrdinary)].map(rowOf),
  ];
  return {
    first: [
      ...errors.slice(0, FIRST_ERRORS),
      ...precedingLines(diagnosis, writer, [...errors, ...nearOnset]),
      ...errors.slice(FIRST_ERRORS),
      ...nearOnset,
      ...lastRows(diagnosis, [...errors, ...nearOnset, ...further], writer),
    ],
    further,
    minor: [
      ...warnings.slice(MOST.warnings),
      ...background.filter((fold) => !usual.includes(fold)).map(rowOf),
    ],
  };
}

/** Puts first the changes with a record in the time of one of the first failed tests. */
function duringTestsFirst(diagnosis: Diagnosis, changes: readonly Change[]): Change[] {
  const periods = factsOf(diagnosis, 'test-failure')
    .slice(0, MOST.tests)
    .flatMap(({ period }) => period ?? []);
  const isDuring = (change: Change): boolean =>
    !isBackground(change) &&
    periods.some((period) => rowsWithin(diagnosis.run.table, change.rows, period).length > 0);
  return distinct(changes.filter(isDuring), changes);
}

/** What a list of all lines does not show. In it, a rare line needs no second row unless more is known of it. */
export function additionsToWhole(diagnosis: Diagnosis, writer: RowWriter): PageRow[] {
  const telling = diagnosis.precursors.filter(({ type, notOn }) => type === 'each' || notOn.length > 0);
  return [...precursorRows(diagnosis, telling.slice(0, 1), writer), ...measureRows(diagnosis, writer)];
}

/**
 * One precursor of each kind. The first of each node comes before the others, so that a talkative node hides
 * no other node.
 */
function ofEachNodeFirst(run: Run, precursors: readonly Precursor[]): Precursor[] {
  const varied = firstOfEach(precursors, (precursor) => run.kindOf(firstRow(precursor)), 1);
  return distinct(
    firstOfEach(varied, (precursor) => run.nodeOf(firstRow(precursor)), 1),
    varied,
  );
}

function precursorRows(
  { run, incident }: Diagnosis,
  precursors: readonly Precursor[],
  writer: RowWriter,
): PageRow[] {
  return precursors.map((precursor) => ({
    section: 'before',
    order: orderOf(run, firstRow(precursor)),
    quoted: firstRow(precursor),
    text: () => writer.precursor(precursor, incident?.period?.startMs ?? 0),
  }));
}

/** The last lines of the logs that end early, but none of a kind that has a row. Without an incident, no planned stop. */
function lastRows(diagnosis: Diagnosis, others: readonly PageRow[], writer: RowWriter): PageRow[] {
  const { run, incident, interest, question, phaseOf } = diagnosis;
  const quoted = new Set(others.map((row) => row.quoted));
  const counted = new Set(others.flatMap(({ kinds = [] }) => kinds));
  const isTold = (rows: readonly number[]): boolean => {
    const last = rows.at(-1) ?? 0;
    const timeMs = run.table.timeOf(last);
    return (
      overlap({ startMs: timeMs, endMs: timeMs }, question.period) &&
      (incident !== undefined || phaseOf(last) === undefined)
    );
  };
  return findEarlyEnds(diagnosis, interest.onsetMs ?? 0)
    .filter(isTold)
    .slice(0, MOST.earlyEnds)
    .flat()
    .filter((row) => !quoted.has(row) && !counted.has(run.kindOf(row)))
    .map((row, order) => ({ section: 'last', order, text: () => writer.record(row) }));
}

/** The numbers that shift and the lines that stop. With an incident, only those of its time. */
function measureRows({ axis, incident, shifts, stops }: Diagnosis, writer: RowWriter): PageRow[] {
  const rowIn = (period: Period, text: () => string): PageRow | [] =>
    incident?.period === undefined || overlap(period, incident.period, axis.widthMs)
      ? { section: 'other', order: period.startMs, text }
      : [];
  return [
    ...shifts
      .filter(isMeasure)
      .flatMap((shift) => rowIn(shift.period, () => writer.shift(shift)))
      .slice(0, MOST.measures),
    ...stops.flatMap((stop) => rowIn(stop.pause, () => writer.stop(stop))).slice(0, MOST.stops),
  ];
}

/** By time. Records without one come last, in the order of their files. */
function orderOf({ table }: Run, row: number): number {
  return table.timeOf(row) || Number.MAX_SAFE_INTEGER - table.rows + row;
}
