/**
 * Counts what did not fit on the page. Every line that is worded as a failure is in a row or in these counts.
 * The page is the diagnosis as plain text (`page.ts`). A complaint is a warning or an error, a kind is a
 * group of similar records, and a form is the records that differ only in their values.
 */

import { memoize } from '#common/collections';
import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import type { SuggestedCall } from '#common/safety/markup';
import { sanitizeLine } from '#common/safety/safe-output';
import { isKillNote } from '#formats/files/recording-manifest';
import { lineNumberAt } from '#formats/logs/event';
import { isWire } from '#formats/logs/parsers/wire';
import { unquotedFailures } from '#telemetry/table/quote-record';
import type { Form } from '#telemetry/table/table';
import { findWordedMembers } from '#telemetry/table/worded-members';
import { type Change, isComplaint, isError } from '../changes/change.ts';
import { COMPLAINT } from '../run/error-score.ts';
import { recordsOf } from '../run/omitted.ts';
import type { KindLog, Run } from '../run/run.ts';
import type { Diagnosis } from './diagnosis.ts';
import { type Identity, listKinds } from './follow-ups.ts';
import type { PageRow } from './page-rows.ts';

/** The records of one form and kind that have lines of failure which the count of complaints does not cover. */
interface Source {
  readonly log: KindLog;
  readonly form: Form;
  readonly firstRow: number;
  readonly records: number;
  /** Whether its first line is worded as a failure without being a complaint, as at the level debug. */
  readonly isWorded: boolean;
  /** Whether a record of its kind is among them. */
  has(row: number): boolean;
}

const NOUNS: Record<NonNullable<PageRow['noun']>, [singular: string, many?: string]> = {
  span: ['kind of failed span', 'kinds of failed span'],
  fact: ['minor observation'],
  note: ['note'],
};

export class LeftOut {
  readonly #run: Run;
  readonly #identity: Identity;
  readonly #textOf: (row: PageRow) => string;
  readonly #complaints: readonly Change[];
  readonly #sources: readonly Source[];
  readonly #sourcesByKind: ReadonlyMap<KindLog, readonly Source[]>;
  /** The number of lines of failure that a page without any rows would hide. */
  readonly #allLines: number;
  readonly #series: number;

  constructor({ run, changes, metrics }: Diagnosis, identity: Identity, textOf: (row: PageRow) => string) {
    this.#run = run;
    this.#series = metrics.untold ?? 0;
    this.#identity = identity;
    this.#textOf = textOf;
    this.#complaints = changes.filter(isComplaint);
    this.#sources = sourcesOf(run, new Set(changes.map(({ log }) => log)));
    this.#sourcesByKind = Map.groupBy(this.#sources, ({ log }) => log);
    this.#allLines = this.#linesIn(this.#sources, []);
  }

  /** The closing line of a page that has some of the rows. None if it lacks nothing. */
  describe(
    rows: readonly PageRow[],
    chosen: readonly PageRow[],
  ): { text: string; call: SuggestedCall | undefined }[] {
    const shown = new Map<KindLog, PageRow[]>();
    for (const row of chosen) for (const log of row.kinds ?? []) shown.getOrInsert(log, []).push(row);
    const omitted = this.#complaints.filter(({ log }) => !shown.has(log));
    const kinds = (['error', 'warning'] as const).flatMap((noun) => {
      const matching = omitted.filter((change) => isError(change) === (noun === 'error'));
      const records = sumBy(matching, ({ log }) => this.#recordsOf(log));
      return matching.length > 0
        ? `${counted(matching.length, 'kind')} of ${noun} (${counted(records, 'record')})`
        : [];
    });
    const others = (['span', 'fact', 'note'] as const).flatMap((noun) => {
      const missing =
        sumBy(rows, (row) => Number(row.noun === noun)) - sumBy(chosen, (row) => Number(row.noun === noun));
      return missing > 0 ? counted(missing, ...NOUNS[noun]) : [];
    });
    const lines = this.#describeLines(shown);
    const series = this.#series > 0 ? [`${this.#series} series that changed (see analyze_metrics)`] : [];
    const parts = [...kinds, ...lines, ...others, ...series];
    if (parts.length === 0) return [];
    const call = listKinds(omitted, this.#identity);
    const needsRoom = others.length > 0 || (kinds.length > 0 && !call);
    const sentences = [
      `Left out: ${parts.join(', ')}.`,
      needsRoom && 'Raise "max_bytes".',
      call && 'To list the kinds:',
    ];
    return [{ text: sentences.filter(Boolean).join(' '), call }];
  }

  /** The other lines of failure, with the place of one of them. */
  #describeLines(shown: ReadonlyMap<KindLog, readonly PageRow[]>): string[] {
    const hiddenIn = (source: Source) => this.#hiddenIn(source, shown.get(source.log) ?? []);
    const first = this.#sources.find((source) => hiddenIn(source).lines > 0);
    if (first === undefined) return [];
    // Each try of a row asks for this, so only the kinds with rows are counted again.
    let total = this.#allLines;
    for (const [log, rows] of shown) {
      const sources = this.#sourcesByKind.get(log) ?? [];
      total += this.#linesIn(sources, rows) - this.#linesIn(sources, []);
    }
    const { file, line } = this.#run.placeOf(first.firstRow);
    const place = sanitizeLine(`${file}:${hiddenIn(first).line ?? line}`);
    return [`${counted(total, 'other line')} worded as a failure (${total > 1 ? 'such as ' : ''}${place})`];
  }

  #linesIn(sources: readonly Source[], rows: readonly PageRow[]): number {
    return sumBy(sources, (source) => this.#hiddenIn(source, rows).lines * source.records);
  }

  /**
   * How many lines of failure each record of a source still hides, given the rows of its kind, and the line
   * number of the first if known.
   */
  #hiddenIn(
    { form, isWorded, has }: Source,
    rows: readonly PageRow[],
  ): { lines: number; line?: number | undefined } {
    const quotingRow = rows.find(({ quoted }) => quoted !== undefined && has(quoted));
    if (quotingRow !== undefined)
      return { lines: this.#unquoted(quotingRow).length, line: this.#unquoted(quotingRow)[0] };
    // The records of a kind have the same exception and cause, so any row of it stands for those lines.
    return { lines: Number(isWorded) + (rows.length > 0 ? form.otherFailureLines : form.failureLines) };
  }

  /** The numbers of the lines of failure in a row's record that the row lacks. */
  readonly #unquoted = memoize((row: PageRow): number[] => {
    const event = this.#run.access.reader.event(row.quoted ?? 0);
    return unquotedFailures(event, this.#textOf(row)).map(({ offset }) => lineNumberAt(event, offset));
  });

  readonly #recordsOf = memoize((log: KindLog): number => recordsOf(this.#run, log.rows));
}

function sourcesOf(run: Run, asked: ReadonlySet<KindLog>): Source[] {
  const wordedRows = findWordedMembers(
    run.access,
    run.rowsByForm.map((rows, id) => (isWire(run.table.forms[id] ?? {}) ? rows.subarray(0, 0) : rows)),
  );
  const varying = new Set([...wordedRows].map((row) => run.table.formOf(row)));
  return run.table.forms.flatMap((form) => {
    if ((!form.isWorded && form.failureLines === 0 && !varying.has(form)) || isKillNote(form)) return [];
    const isWorded = (row: number): boolean =>
      run.kindOf(row).errorScore < COMPLAINT && (form.isWorded || wordedRows.has(row));
    return [...Map.groupBy(run.rowsByForm[form.id] ?? [], (row) => run.kindOf(row))]
      .filter(([log]) => asked.has(log))
      .flatMap(([log, rows]) =>
        [...Map.groupBy(rows, isWorded)].map(([worded, sameRows]) => ({
          log,
          form,
          firstRow: sameRows[0] ?? 0,
          records: sameRows.length,
          isWorded: worded,
          has: (row: number) => run.table.form[row] === form.id && isWorded(row) === worded,
        })),
      );
  });
}
