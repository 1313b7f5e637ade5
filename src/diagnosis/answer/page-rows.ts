/** Every row that a page may have, in the order in which they get room. A row is only worded when its turn comes. */

import { distinct, groupBy } from '../../common/collections.ts';
import { overlap, type Period } from '../../common/interval.ts';
import { listAndCount, truncateText } from '../../common/shorten.ts';
import type { Difference } from '../../requests/difference.ts';
import type { Suspect } from '../../requests/suspects.ts';
import { type Change, firstRow, isBackground, isComplaint, isError } from '../changes/change.ts';
import type { Precursor } from '../changes/just-before.ts';
import { byRelevance } from '../changes/relevance.ts';
import { isMeasure } from '../changes/shifts.ts';
import { WARNING } from '../run/gravity.ts';
import type { KindLog, Run } from '../run/run.ts';
import { isPhase, type Statement, TOPICS, type Topic } from '../run/statement.ts';

import { notesOf } from './coverage.ts';
import type { Diagnosis } from './diagnosis.ts';
import { describeMemory } from './memory-rows.ts';
import { cite, type RowWriter } from './row-writer.ts';

export const SECTIONS = [
  'verification',
  'memories',
  'suspects',
  'findings',
  ...TOPICS,
  'all',
  'complaints',
  'before',
  'other',
  'background',
  'notes',
] as const;

export type Section = (typeof SECTIONS)[number];

export interface PageRow {
  readonly section: Section;
  /** Its position in the section. */
  readonly order: number;
  /** Whether it may take the page beyond its usual size. */
  readonly isEssential: boolean;
  /** Whether it is left out even if there is room, unless the caller chose the size. */
  readonly isCountedOnly?: boolean;
  /** What it is counted as if it is left out. */
  readonly noun?: 'error' | 'warning' | 'fact' | 'note' | undefined;
  readonly change?: Change;
  /** @param maxChars for a quoted line */
  text(maxChars: number): string;
}

/** How many rows of a sort get room before the next sort has its turn. Further ones come last. */
const FIRST = {
  statements: 2,
  objects: 4,
  precursors: 3,
  warnings: 5,
  measures: 2,
  ordinary: 2,
  background: 1,
  notes: 2,
};
/** Where there are times, further ordinary lines are seldom worth their room. */
const MAX_ORDINARY = 4;
const MAX_REASONS = 2;
const MAX_HINT_CHARS = 70;
const NAMES_SHOWN = 3;

const UNSEEN_TRIGGER =
  'The logs do not show whether the same input or disturbance triggered the work this time.';

/** The verdict has told the first sign already. */
function verificationRows({ verification }: Diagnosis): PageRow[] {
  if (verification === undefined) return [];
  const { outcome, rows, worse } = verification;
  const describe = ({ what, before, after }: (typeof rows)[number]): string =>
    `${what}: now ${after}; before ${before}`;
  return [
    ...rows.slice(1).map(describe),
    ...worse.map((row) => `Worse: ${describe(row)}`),
    ...(outcome === 'gone' ? [UNSEEN_TRIGGER] : []),
  ].map((text, order) => ({
    section: 'verification',
    order,
    isEssential: true,
    noun: 'fact',
    text: () => text,
  }));
}

/** The rows before and after those that quote records. */
export function factRows(diagnosis: Diagnosis): { first: PageRow[]; further: PageRow[] } {
  const suspects = diagnosis.suspects.map(
    (suspect, order): PageRow => ({
      section: 'suspects',
      order,
      isEssential: order === 0,
      text: () => describeSuspect(suspect, diagnosis),
    }),
  );
  const memories = (diagnosis.memories ?? []).map(
    (memory, order): PageRow => ({
      section: 'memories',
      order,
      isEssential: order === 0,
      text: () => describeMemory(memory),
    }),
  );
  const byTopic = [...groupBy(diagnosis.statements, ({ topic }) => topic)];
  const statements = byTopic.flatMap(([topic, own]) =>
    own.map((statement, order) => statementRow(topic, statement, order, diagnosis)),
  );
  const notes = notesOf(diagnosis).map(
    (warning, order): PageRow => ({
      section: 'notes',
      order,
      isEssential: false,
      noun: 'note',
      text: () => warning,
    }),
  );
  return {
    first: [
      ...verificationRows(diagnosis),
      ...memories.slice(0, 1),
      ...suspects,
      ...statements.filter(({ isEssential }) => isEssential),
    ],
    further: [
      ...memories.slice(1),
      ...notes.slice(0, FIRST.notes),
      ...statements.filter(({ isEssential }) => !isEssential).sort((a, b) => a.order - b.order),
      ...notes.slice(FIRST.notes),
    ],
  };
}

function statementRow(
  topic: Topic,
  { text, place }: Statement,
  order: number,
  { incident }: Diagnosis,
): PageRow {
  const isEssential =
    (incident !== undefined || topic === 'processes') &&
    order < (topic === 'objects' ? FIRST.objects : FIRST.statements);
  return { section: topic, order, isEssential, noun: 'fact', text: () => cite(text, place) };
}

/** A reason that the page states among its facts is only hinted at. */
function describeSuspect({ component, reasons, suffering }: Suspect, { statements }: Diagnosis): string {
  const told = ({ why }: Difference): string =>
    statements.some(({ text }) => text.includes(why)) ? startOf(why) : why;
  const affected = suffering.length > 0 ? [`affects ${listAndCount(suffering, NAMES_SHOWN)}`] : [];
  const clauses = distinct(reasons.slice(0, MAX_REASONS).map(told), affected);
  return cite(`${component}: ${clauses.join('; ')}`, reasons[0]);
}

/** A reason without its times and details. */
function startOf(why: string): string {
  return truncateText(why.split(/ (?:at|from|since) [\d-]{0,10} ?\d\d:|; | \(/)[0] ?? why, MAX_HINT_CHARS);
}

/** The rows that quote records: all kinds of error first, then some of each other sort, then the rest. */
export function recordRows(
  diagnosis: Diagnosis,
  writer: RowWriter,
): { first: PageRow[]; further: PageRow[] } {
  const { setting, changes, interest, incident, question } = diagnosis;
  const { run } = setting;
  const rowsOf = (keep: (change: Change) => boolean): PageRow[] =>
    byRelevance(setting, changes.filter(keep), interest).map((change) => ({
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
  { setting, incident }: Diagnosis,
  precursors: readonly Precursor[],
  writer: RowWriter,
): PageRow[] {
  return precursors.map((precursor) => ({
    section: 'before',
    order: orderOf(setting.run, firstRow(precursor)),
    isEssential: false,
    text: (maxChars) => writer.precursor(precursor, incident?.period?.startMs ?? 0, maxChars),
  }));
}

/** The numbers that shift and the lines that stop. With an incident, only those of its time. */
export function measureRows({ setting, incident, shifts, stops }: Diagnosis, writer: RowWriter): PageRow[] {
  const rowIn = (period: Period, text: () => string): PageRow | [] =>
    incident?.period === undefined || overlap(period, incident.period, setting.axis.widthMs)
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
