/** Every row that a page may have, in the order in which they get room. A row is only worded when its turn comes. */

import { groupBy } from '../../common/collections.ts';
import { listAndCount } from '../../common/shorten.ts';
import type { Suspect } from '../../requests/suspects.ts';
import { type Change, firstRow, isBackground, isComplaint, isError } from '../changes/change.ts';
import { byRelevance } from '../changes/relevance.ts';
import { type Statement, TOPICS, type Topic } from '../run/statement.ts';
import { warningsOf } from './coverage.ts';
import type { Diagnosis } from './diagnosis.ts';
import { cite, type RowWriter } from './row-writer.ts';

export const SECTIONS = [
  'suspects',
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
  shifts: 2,
  stops: 1,
  ordinary: 2,
  background: 2,
  notes: 2,
};
const MAX_REASONS = 2;
const NAMES_SHOWN = 3;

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
  const byTopic = [...groupBy(diagnosis.statements, ({ topic }) => topic)];
  const statements = byTopic.flatMap(([topic, own]) =>
    own.map((statement, order) => statementRow(topic, statement, order)),
  );
  const notes = warningsOf(diagnosis).map(
    (warning, order): PageRow => ({
      section: 'notes',
      order,
      isEssential: false,
      noun: 'note',
      text: () => warning,
    }),
  );
  return {
    first: [...suspects, ...statements.filter(({ isEssential }) => isEssential)],
    further: [
      ...notes.slice(0, FIRST.notes),
      ...statements.filter(({ isEssential }) => !isEssential).sort((a, b) => a.order - b.order),
      ...notes.slice(FIRST.notes),
    ],
  };
}

function statementRow(topic: Topic, { text, place }: Statement, order: number): PageRow {
  const isEssential = order < (topic === 'objects' ? FIRST.objects : FIRST.statements);
  return { section: topic, order, isEssential, noun: 'fact', text: () => cite(text, place) };
}

/** A reason that the page states among its facts is not repeated. */
function describeSuspect({ component, reasons, suffering }: Suspect, { statements }: Diagnosis): string {
  const untold = reasons
    .slice(0, MAX_REASONS)
    .filter(({ why }) => !statements.some(({ text }) => text.includes(why)));
  const affected = suffering.length > 0 ? [`affects ${listAndCount(suffering, NAMES_SHOWN)}`] : [];
  const clauses = [...untold.map(({ why }) => why), ...affected];
  return cite(clauses.length > 0 ? `${component}: ${clauses.join('; ')}` : component, reasons[0]);
}

/** The rows that quote records: all kinds of error first, then some of each other sort, then the rest. */
export function recordRows(
  diagnosis: Diagnosis,
  writer: RowWriter,
): { first: PageRow[]; further: PageRow[] } {
  const { setting, changes, interest, incident, precursors, stops, shifts } = diagnosis;
  const { run } = setting;
  const timeOf = (row: number): number =>
    run.table.timeOf(row) || Number.MAX_SAFE_INTEGER - run.rows.length + row;
  const rowsOf = (keep: (change: Change) => boolean): PageRow[] =>
    byRelevance(setting, changes.filter(keep), interest).map((change) => ({
      section: isBackground(change) ? 'background' : isComplaint(change) ? 'complaints' : 'other',
      order: timeOf(firstRow(change)),
      isEssential: isError(change),
      noun: isError(change) ? 'error' : isComplaint(change) ? 'warning' : undefined,
      change,
      text: (maxChars) => writer.change(change, maxChars),
    }));
  const optional = (section: Section, row: number, text: PageRow['text']): PageRow => ({
    section,
    order: timeOf(row),
    isEssential: false,
    text,
  });
  const before = precursors.map((precursor) =>
    optional('before', firstRow(precursor), (maxChars) =>
      writer.precursor(precursor, incident?.period?.startMs ?? 0, maxChars),
    ),
  );
  const told = new Set(
    precursors.slice(0, FIRST.precursors).map((precursor) => run.kindOf(firstRow(precursor))),
  );
  const isWorthTelling = (change: Change): boolean =>
    !told.has(change.log) &&
    (isBackground(change)
      ? interest.fit(change.log) > 0
      : incident !== undefined || diagnosis.question.symptom !== '');
  const sorts: [PageRow[], number][] = [
    [before.slice(0, FIRST.precursors), FIRST.precursors],
    [rowsOf((change) => isComplaint(change) && !isError(change) && !isBackground(change)), FIRST.warnings],
    [
      shifts
        .map((shift) => optional('other', firstRow(shift), () => writer.shift(shift)))
        .slice(0, FIRST.shifts),
      FIRST.shifts,
    ],
    [
      stops
        .map((stop) => optional('other', stop.rows.at(-1) ?? 0, () => writer.stop(stop)))
        .slice(0, FIRST.stops),
      FIRST.stops,
    ],
    [rowsOf((change) => !isComplaint(change) && isWorthTelling(change)), FIRST.ordinary],
    [rowsOf((change) => isComplaint(change) && !isError(change) && isBackground(change)), FIRST.background],
  ];
  return {
    first: [...rowsOf(isError), ...sorts.flatMap(([rows, first]) => rows.slice(0, first))],
    further: sorts.flatMap(([rows, first]) => rows.slice(first)),
  };
}
