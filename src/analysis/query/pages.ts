/**
 * Builds the three kinds of page that `query_logs` returns: records, lines with their repeats counted, and groups. A
 * *row* is a log record's index in the table.
 */

import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import type { TextSearch } from '#formats/logs/text-search';
import type { Table } from '#telemetry/table/table';
import type { GroupRow, QueryAnswer, RecordRow } from './answer-schema.ts';
import type { FieldAccess } from './field-access.ts';
import type { FieldSummary } from './field-summary.ts';
import type { Page } from './fit-answer.ts';
import { type FoldOptions, foldRows, formatLines } from './folded-lines.ts';
import { fieldsRow, hiddenMatches, recordRow } from './record-row.ts';

export const NO_PAGE: Page = { items: 0, what: '', show: () => ({}), countAfter: () => 0 };

/** Sorts rows by time. A row without a time stays behind the row before it. */
export function sortByTime(table: Table, rows: number[]): void {
  const order = rows.some((row) => Number.isNaN(table.timeOf(row))) ? filledTimes(table) : table.time;
  const { line } = table;
  // The sort finds the runs that are in order already, as each file usually is.
  rows.sort((a, b) => {
    const byTime = (order[a] ?? 0) - (order[b] ?? 0);
    if (byTime !== 0) return byTime;
    const file = table.fileOf(a);
    return (file.isNewestFirst && file === table.fileOf(b) && (line[b] ?? 0) - (line[a] ?? 0)) || a - b;
  });
}

function filledTimes({ time, rows, files }: Table): Float64Array {
  const filled = time.slice(0, rows);
  for (const { firstRow, endRow } of files)
    for (let row = firstRow; row < endRow; row++)
      if (Number.isNaN(filled[row])) filled[row] = row === firstRow ? 0 : (filled[row - 1] ?? 0);
  return filled;
}

/** @param rows in the order of the answer */
export function recordsPage(access: FieldAccess, rows: readonly number[], options: FoldOptions): Page {
  const { offset, limit, fields, search, notes } = options;
  const records = rows.slice(offset, offset + limit).map((row) => ({
    ...toRecord(access, row, fields, search),
    ...(notes?.has(row) && { folded: notes.get(row) }),
  }));
  return {
    items: records.length,
    what: 'more matching records',
    show: (count) => ({ records: records.slice(0, count) }),
    countAfter: (count) => rows.length - offset - count,
  };
}

function toRecord(
  access: FieldAccess,
  row: number,
  fields: FoldOptions['fields'],
  search: TextSearch | undefined,
): RecordRow {
  const record = access.record(row);
  const shown = fields ? fieldsRow(record, fields) : recordRow(record.file, record.event, record.node);
  return { ...shown, ...hiddenMatches(record.event, shown.text ?? '', search) };
}

/** Like `recordsPage`. If the time runs out, it adds a warning to the answer. */
export async function linesPage(
  access: FieldAccess,
  rows: readonly number[],
  options: FoldOptions,
  answer: QueryAnswer,
): Promise<Page> {
  const { lines, recordsBefore, isLate } = await foldRows(access, rows, options);
  if (isLate)
    answer.warnings?.unshift('The time budget ran out while repeats were counted, so a line may have more.');
  const withFile = access.loaded.inputs.files.length > 1;
  return {
    items: lines.length,
    what: 'more matching records',
    show: (count) => formatLines(lines.slice(0, count), withFile),
    countAfter: (count) =>
      rows.length - recordsBefore - sumBy(lines.slice(0, count), ({ repeats }) => repeats?.count ?? 1),
  };
}

/** @param rows the groups of this page, which starts at `offset` among `total` groups */
export function groupsPage(rows: readonly GroupRow[], offset: number, total: number): Page {
  const hint = `The result has only ${counted(total, 'group')}; omit "cursor" to start over.`;
  return {
    items: rows.length,
    what: 'more groups',
    show: (count) => (rows.length === 0 ? { hint } : { groups: rows.slice(0, count) }),
    countAfter: (count) => total - offset - count,
  };
}

/** Adds the summary of a field to an answer, or says why there is none. */
export function addSummary(
  access: FieldAccess,
  summary: FieldSummary,
  rows: readonly number[],
  answer: QueryAnswer,
): void {
  const { field, skipped } = summary;
  const stats = summary.row();
  if (stats === undefined) {
    answer.hint ??= `${skipped > 0 ? '"stats" needs numbers. ' : ''}${access.describeField(field, rows)}`;
    return;
  }
  answer.stats = stats;
  if (skipped > 0)
    answer.warnings?.unshift(
      `"stats" skipped ${counted(skipped, 'value')} of '${field}' (not numeric, or in a different unit).`,
    );
}
