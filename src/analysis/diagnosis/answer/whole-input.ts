/**
 * Lists all of a short input on the page: record by record if that fits, or else with repeated records
 * sharing a row. The page is the diagnosis as plain text (`page.ts`).
 */

import { distinct } from '#common/collections';
import { periodOf } from '#common/time-order';
import { isWire } from '#formats/logs/parsers/wire';
import { fractionOf } from '#formats/logs/times/fraction';
import { inWrittenOrder, wholeTexts } from '#telemetry/table/excerpt';
import { quoteRecord } from '#telemetry/table/quote-record';
import { withoutFolded } from '#telemetry/table/replica-traffic';
import { byStart, type Change, firstRow } from '../changes/change.ts';
import { foldBanners } from '../changes/folds.ts';
import { injectionsOf } from '../run/injections.ts';
import type { Phase } from '../run/observations.ts';
import { failedCommands, repeatsOf, stagesOf } from '../run/recordings.ts';
import { quotedEvent, type Run } from '../run/run.ts';
import type { Diagnosis } from './diagnosis.ts';
import type { PageRow } from './page-rows.ts';
import type { RowWriter } from './row-writer.ts';
import { describeDoubts } from './sentences/tests.ts';

/** More than 80 rows fit on no page of the usual size. */
const MAX_ROWS = 80;
/** An input of up to 100 records is a paste: an excerpt that is short enough to list record by record. */
export const MAX_PASTE_RECORDS = 100;
/** A series of 11 or more equal records shares one row, even if a row for each record would fit. */
const MAX_REPEATS = 10;

interface View {
  readonly rows: PageRow[];
  readonly isByKind: boolean;
}

/** The ways to show the whole input, the fullest first: record by record, with equal ones folded, and with a row for each kind. */
export function* wholeInputViews(diagnosis: Diagnosis, writer: RowWriter, maxBytes: number): Generator<View> {
  const { run, changes, incident, question } = diagnosis;
  const isPaste = run.rows.length <= MAX_PASTE_RECORDS;
  // With a time in question, some kinds are not among the changes.
  if (changes.length !== run.kinds.length || changes.length === 0) return;
  // Reduced logs have no whole, and the routine of a healthy run answers no question.
  const isInQuestion =
    incident !== undefined || question.symptom !== '' || describeDoubts(diagnosis).length > 0;
  if (run.omitted.records > 0 || !(isPaste || isInQuestion)) return;
  const isCalm = !isInQuestion && failedCommands(run).length === 0;
  if (isCalm && run.table.forms.some(isWire)) return;
  // Repeated runs say the same with other durations.
  if (isPaste && repeatsOf(run).length < 2) yield* recordViews(run, writer, maxBytes);
  if (changes.length > MAX_ROWS) return;
  const wholeOf = (change: Change): Change => ({
    ...change,
    rows: change.log.rows,
    period: periodOf(run.table, change.log.rows),
  });
  const inOrder = changes.toSorted((a, b) => byStart(wholeOf(a), wholeOf(b)));
  const rows = foldBanners(diagnosis, inOrder, diagnosis.interest).map(
    (fold, order): PageRow => ({
      section: 'all',
      order,
      kinds: [fold.change, ...fold.others].map(({ log }) => log),
      quoted: firstRow(fold.change.log),
      text: () => writer.wholeKind(fold),
    }),
  );
  yield { rows, isByKind: true };
}

function* recordViews(run: Run, writer: RowWriter, maxBytes: number): Generator<View> {
  const { table, clock } = run;
  const rows = inWrittenOrder(table, withoutFolded(run.loaded, run.rows));
  const events = new Map(rows.map((row) => [row, quotedEvent(run, row)]));
  const fractions = new Map(events.entries().map(([row, event]) => [row, fractionOf(event)]));
  const isPrecise = fractions.values().some((digits) => Number(digits) > 0);
  const timeOf = (row: number): string =>
    clock.at(Math.floor(table.timeOf(row) / 1000) * 1000) +
    (isPrecise && fractions.get(row) ? `.${fractions.get(row)}` : '');
  const { isTeardown } = stagesOf(run);
  const phaseOf = (equal: readonly number[]): Phase | undefined => {
    if (equal.every(injectionsOf(run).isReport)) return 'injected';
    return equal.every(isTeardown) ? 'teardown' : undefined;
  };
  const viewOf = (groups: readonly number[][], texts: ReadonlyMap<number, string>): View => ({
    isByKind: false,
    rows: groups.map((equal, order) => {
      const [quoted = 0, timed] = [equal[0], equal.filter((row) => !Number.isNaN(table.timeOf(row)))];
      const when = distinct([...timed.slice(0, 1), ...timed.slice(-1)].map(timeOf)).join('-');
      return {
        section: 'all',
        order,
        kinds: distinct(equal.map((row) => run.kindOf(row))),
        quoted,
        text: () =>
          writer.equalRecords(Int32Array.from(equal), texts.get(quoted) ?? '', phaseOf(equal), when),
      };
    }),
  });
  const keyIn = (texts: ReadonlyMap<number, string>) => (row: number) =>
    `${table.formOf(row).level} ${table.formOf(row).cause} ${texts.get(row)}`;
  const inOrder = (texts: ReadonlyMap<number, string>): View => {
    const keys = rows.map((row) => `${table.stream[row]} ${keyIn(texts)(row)}`);
    let start = 0;
    const stretches = Map.groupBy(rows, (_, i) => {
      if (keys[i] !== keys[start]) start = i;
      return start;
    });
    const split = (equal: number[]) => (equal.length > MAX_REPEATS ? [equal] : equal.map((row) => [row]));
    return viewOf([...stretches.values()].flatMap(split), texts);
  };
  const whole = wholeTexts(table, events, maxBytes);
  if (whole !== undefined) yield inOrder(whole);
  const short = new Map(events.entries().map(([row, event]) => [row, quoteRecord(event)]));
  yield inOrder(short);
  yield viewOf([...Map.groupBy(rows, keyIn(short)).values()], short);
}
