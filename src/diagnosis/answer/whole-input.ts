/** All of a short input as rows, in order, with its repeats folded. */

import { groupBy } from '../../common/collections.ts';
import { periodOf } from '../../common/time-order.ts';
import { furtherLines } from '../../table/quote-record.ts';
import { compactText } from '../../table/record-body.ts';
import { byStart, type Change } from '../changes/change.ts';
import { stagesOf } from '../run/recordings.ts';
import type { Diagnosis } from './diagnosis.ts';
import type { PageRow } from './page-rows.ts';
import type { RowWriter } from './row-writer.ts';

/** More rows than this fit on no page of the usual size, and more records than this are no paste. */
const MAX_ROWS = 80;
const MAX_LINES_OF_KIND = 11;
export const MAX_PASTE_RECORDS = 100;

/** The ways to show the whole input, the fullest first: with only equal lines folded, and with a row for each kind. */
export function wholeInputViews(diagnosis: Diagnosis, writer: RowWriter): PageRow[][] {
  const { run, changes } = diagnosis;
  // With a time in question, some kinds are not among the changes.
  if (changes.length !== run.kinds.length || changes.length > MAX_ROWS || changes.length === 0) return [];
  const wholeOf = (change: Change): Change => ({
    ...change,
    rows: change.log.rows,
    period: periodOf(run.table, change.log.rows),
  });
  const byKind = changes
    .toSorted((a, b) => byStart(wholeOf(a), wholeOf(b)))
    .map((change) => (maxChars: number) => writer.wholeKind(change, maxChars));
  const lines = run.rows.length <= MAX_PASTE_RECORDS ? distinctLines(diagnosis, writer) : [];
  // Many rows of each kind are a series of readings, and not an excerpt.
  const views =
    lines.length > 0 && lines.length <= MAX_LINES_OF_KIND * byKind.length ? [lines, byKind] : [byKind];
  return views
    .filter(({ length }) => length <= MAX_ROWS)
    .map((texts) => texts.map((text, order) => ({ section: 'all', order, isEssential: true, text })));
}

function distinctLines({ run }: Diagnosis, writer: RowWriter): PageRow['text'][] {
  const equal = groupBy(run.rows, (row) => {
    const event = run.access.reader.event(row);
    return [event.level, compactText(event), ...furtherLines(event)].join('\n');
  });
  const { isTeardown } = stagesOf(run);
  return [...equal.values()].map(
    (rows) => () =>
      writer.equalRecords(Int32Array.from(rows), rows.every(isTeardown) ? 'teardown' : undefined),
  );
}
