/** All of a short input as rows, in order, with its repeats folded. */

import { distinct } from '#common/collections';
import { periodOf } from '#common/time-order';
import { isWire } from '#formats/logs/parsers/wire';
import { furtherLines, MAX_RECORD_CHARS } from '#telemetry/table/quote-record';
import { compactText } from '#telemetry/table/record-body';
import { withoutFolded } from '#telemetry/table/replica-traffic';
import { byStart, type Change, firstRow } from '../changes/change.ts';
import { foldBanners } from '../changes/folds.ts';
import { injectionsOf } from '../run/injections.ts';
import type { Phase } from '../run/observations.ts';
import { failedCommands, repeatsOf, stagesOf } from '../run/recordings.ts';
import { quotedEvent } from '../run/run.ts';
import type { Diagnosis } from './diagnosis.ts';
import type { PageRow } from './page-rows.ts';
import type { RowWriter } from './row-writer.ts';
import { describeDoubts } from './sentences/tests.ts';

/** More rows than this fit on no page of the usual size, and more records than this are no paste. */
const MAX_ROWS = 80;
const MAX_LINES_OF_KIND = 11;
export const MAX_PASTE_RECORDS = 100;

type Line = Omit<PageRow, 'section' | 'order'>;

/** The ways to show the whole input, the fullest first: with only equal lines folded, and with a row for each kind. */
export function wholeInputViews(
  diagnosis: Diagnosis,
  writer: RowWriter,
): { rows: PageRow[]; isByKind: boolean }[] {
  const { run, changes, incident, question } = diagnosis;
  const isPaste = run.rows.length <= MAX_PASTE_RECORDS;
  // With a time in question, some kinds are not among the changes.
  if (changes.length !== run.kinds.length || changes.length > MAX_ROWS || changes.length === 0) return [];
  // Reduced logs have no whole, and the routine of a healthy run answers no question.
  const isInQuestion =
    incident !== undefined || question.symptom !== '' || describeDoubts(diagnosis).length > 0;
  if (run.omitted.records > 0 || !(isPaste || isInQuestion)) return [];
  const isCalm = !isInQuestion && failedCommands(run).length === 0;
  if (isCalm && run.table.forms.some(isWire)) return [];
  const wholeOf = (change: Change): Change => ({
    ...change,
    rows: change.log.rows,
    period: periodOf(run.table, change.log.rows),
  });
  const inOrder = changes.toSorted((a, b) => byStart(wholeOf(a), wholeOf(b)));
  const byKind = foldBanners(diagnosis, inOrder, diagnosis.interest).map(
    (fold): Line => ({
      kinds: [fold.change, ...fold.others].map(({ log }) => log),
      quoted: firstRow(fold.change.log),
      text: () => writer.wholeKind(fold),
    }),
  );
  // Repeated runs say the same with other durations.
  const lines = isPaste && repeatsOf(run).length < 2 ? distinctLines(diagnosis, writer) : [];
  // Many rows of each kind are a series of readings, and not an excerpt.
  const views =
    lines.length > 0 && lines.length <= MAX_LINES_OF_KIND * changes.length ? [lines, byKind] : [byKind];
  return views
    .filter(({ length }) => length <= MAX_ROWS)
    .map((view) => ({
      rows: view.map((line, order): PageRow => ({ ...line, section: 'all', order })),
      isByKind: view === byKind,
    }));
}

function distinctLines({ run }: Diagnosis, writer: RowWriter): Line[] {
  const equal = Map.groupBy(withoutFolded(run.loaded, run.rows), (row) => {
    const event = quotedEvent(run, row);
    const lines = [compactText(event, MAX_RECORD_CHARS), ...furtherLines(event)];
    return [event.level, run.table.formOf(row).cause, ...lines].join('\n');
  });
  const { isTeardown } = stagesOf(run);
  const phaseOf = (rows: readonly number[]): Phase | undefined => {
    if (rows.every(injectionsOf(run).isReport)) return 'injected';
    return rows.every(isTeardown) ? 'teardown' : undefined;
  };
  return [...equal.values()].map((rows) => ({
    kinds: distinct(rows.map((row) => run.kindOf(row))),
    quoted: rows[0] ?? 0,
    text: () => writer.equalRecords(Int32Array.from(rows), phaseOf(rows)),
  }));
}
