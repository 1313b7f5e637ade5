/**
 * Separates log records from the other rows of the table, which are the lines of thread dumps and cluster
 * objects. Queries read those rows, but a diagnosis must not count them as log lines.
 */

import type { RunContext } from '#common/run-context';
import type { LogFile } from '#formats/logs/event';
import { hasMarker, type LoadedDumps, loadDumps } from '#telemetry/system/dumps/load-dumps';
import type { LoadedTable } from '#telemetry/table/load-table';
import { RecordReader } from '#telemetry/table/record-reader';
import type { Table, TableFile } from '#telemetry/table/table';
import { isMarkup } from '#telemetry/table/xml-reports';

/** What the table holds besides logs. */
export interface Aside {
  readonly dumps: LoadedDumps;
  /** The names of the files that hold no log. */
  readonly files: ReadonlySet<string>;
  /**
   * The names of the files whose unparsed lines are explained by dumps: dumps are over half of the lines, and
   * at least half of the other records have a level.
   */
  readonly understood: ReadonlySet<string>;
}

/** A table that is kept between calls is searched for dumps once. */
const searched = new WeakMap<LoadedTable, LoadedDumps>();

/** @returns the rows of logs, in the order of the table */
export async function setAside(
  loaded: LoadedTable,
  context: RunContext,
): Promise<{ rows: Int32Array; aside: Aside }> {
  const { table, inputs } = loaded;
  // What an agent read or said is no evidence, and captured spans are analyzed as spans.
  const others = new Set(inputs.others.map(({ name }) => name));
  const written = inputs.system.logs.filter(({ name }) => !others.has(name));
  const dumps = searched.get(loaded) ?? (await loadDumps(written, context, withoutDumps(table)));
  if (dumps.warnings.length + dumps.gaps.length === 0) searched.set(loaded, dumps);
  const logs = new Map(dumps.logs.map((log) => [log.path, log]));
  const rows = new Int32Array(table.rows);
  let count = 0;
  const reader = new RecordReader(table);
  const understood = new Set<string>();
  for (const file of table.files) {
    const { log, firstRow, endRow } = file;
    const ofLog = logs.get(log.path);
    if (ofLog === undefined) continue;
    const isMixed = ofLog.state !== undefined || ofLog.dumpLines !== undefined;
    const start = count;
    for (let row = firstRow; row < endRow; row++)
      if (file.markup ? !isMarkup(reader.linesOf(row)) : !isMixed || isOfLog(table, row, ofLog))
        rows[count++] = row;
    if (2 * (ofLog.dumpLines?.size ?? 0) <= (file.report?.lines ?? Infinity)) continue;
    const leveled = rows.subarray(start, count).filter((row) => table.formOf(row).level !== undefined);
    if (2 * leveled.length >= count - start) understood.add(log.name);
  }
  // A report that embeds no text is no empty input, so its first record stands for it.
  const report = count === 0 && table.files.find(({ markup }) => markup);
  if (report) rows[count++] = report.firstRow;
  const files = new Set(table.files.flatMap(({ log }) => (logs.has(log.path) ? [] : log.name)));
  return { rows: rows.subarray(0, count), aside: { dumps, files, understood } };
}

/** Above this share of records with several lines, searching a whole file is faster than reading those. */
const MAX_IRREGULAR = 0.02;

/** The paths of the files without a text that marks a dump, as far as their forms and a few of their records tell. */
function withoutDumps(table: Table): Set<string> {
  const reader = new RecordReader(table);
  const isPlain = table.forms.map(({ isScanned, message }) => isScanned && !hasMarker(Buffer.from(message)));
  const isFree = (file: TableFile): boolean => {
    const rows: number[] = [];
    for (let row = file.firstRow; row < file.endRow; row++)
      if (!isPlain[table.form[row] ?? 0]) rows.push(row);
    if (file.report === undefined || rows.length >= MAX_IRREGULAR * (file.endRow - file.firstRow))
      return false;
    return !rows.some((row) => {
      const { offset, endOffset } = reader.blockOf(row);
      return hasMarker(reader.bytesAt(file, offset, endOffset - offset));
    });
  };
  return new Set(table.files.flatMap((file) => (isFree(file) ? file.log.path : [])));
}

/** For a file that holds objects or dumps beside its log. */
function isOfLog(table: Table, row: number, { state, dumpLines }: LogFile): boolean {
  const { format, level, hasRest } = table.formOf(row);
  if (state !== undefined) return format !== 'kubernetes-event';
  const line = table.line[row] ?? 0;
  // The date above a dump is parsed as a record, with the dump as its further lines.
  const isHeading = level === undefined && hasRest && dumpLines?.has(line + 1);
  return !isHeading && !dumpLines?.has(line);
}
