/**
 * Dates the first lines of each writer in a merged log, where those lines have only a time of day. The parser takes
 * their date from the line above, which is another writer's and may be days away.
 */

import { recordTimes } from '#formats/logs/parsers/probe/tail';
import { DAY_MS } from '#formats/logs/times/calendar';
import { UNSET_CLOCK_MS } from '#formats/logs/times/timestamp-parser';
import { RecordReader } from '../record-reader.ts';
import type { Form, Table, TableFile } from '../table.ts';

/** Shifts each named writer's first, dateless records by whole days, to lie nearest to its first record with a date. */
export function dateFirstLines(table: Table, { firstRow, endRow, pipeline }: TableFile): void {
  if (!pipeline.context.time.sawDateless) return;
  const reader = new RecordReader(table);
  const byForm = new Map<Form, boolean>();
  const isDateless = (row: number): boolean =>
    byForm.getOrInsertComputed(table.formOf(row), () => {
      const context = pipeline.newContext();
      recordTimes([reader.event(row).raw], context);
      return context.time.sawDateless;
    });
  const waiting = new Map<string, number[]>();
  const dated = new Set<string>();
  for (let row = firstRow; row < endRow; row++) {
    const { node } = table.streamOf(row);
    const timeMs = table.timeOf(row);
    if (node === undefined || dated.has(node) || !(timeMs > UNSET_CLOCK_MS)) continue;
    const rows = waiting.getOrInsertComputed(node, () => []);
    if (isDateless(row)) {
      rows.push(row);
      continue;
    }
    dated.add(node);
    const days = Math.round((timeMs - table.timeOf(rows.at(-1) ?? row)) / DAY_MS);
    for (const earlier of rows) table.time[earlier] = table.timeOf(earlier) + days * DAY_MS;
  }
}
