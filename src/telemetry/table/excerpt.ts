/**
 * The records of a small input, as a reader of its files would see them. Answers use these functions to show such an
 * input whole.
 *
 * The table (table.ts) has a row for each log record. A record is one log entry with its further lines, such as a stack
 * trace.
 */

import { sumBy } from '#common/counting';
import type { LogEvent } from '#formats/logs/event';
import { quoteWhole } from './quote-record.ts';
import { headerLabels } from './record-body.ts';
import { stepInTime, type Table } from './table.ts';

/** Merges the rows of several files by time. Each file keeps its order, even where its clock steps back. */
export function inWrittenOrder(table: Table, rows: Iterable<number>): number[] {
  const placed = [...Map.groupBy(rows, (row) => table.fileOf(row))].flatMap(([file, fileRows]) => {
    const times = fileRows.sort((a, b) => stepInTime(file) * (a - b)).map((row) => table.timeOf(row));
    let latestMs = times.find((timeMs) => !Number.isNaN(timeMs)) ?? Number.MAX_VALUE;
    return fileRows.map((row, i) => {
      latestMs = Math.max(latestMs, times[i] || latestMs);
      return { row, latestMs };
    });
  });
  return placed.sort((a, b) => a.latestMs - b.latestMs).map(({ row }) => row);
}

/**
 * By row, all lines of each record, masked. A record's first line keeps the name of its thread or logger if the writer
 * has several. Undefined if the distinct records are longer than `maxChars` together.
 */
export function wholeTexts(
  table: Table,
  events: ReadonlyMap<number, LogEvent>,
  maxChars: number,
): Map<number, string> | undefined {
  const texts = new Set(events.values().map((event) => event.message + ((event.own ?? event).rest ?? '')));
  if (sumBy(texts, ({ length }) => length) > maxChars) return undefined;
  const labels = new Map<number | undefined, Set<string>>();
  for (const [row, event] of events)
    labels.getOrInsert(table.stream[row], new Set()).add(headerLabels(event));
  return new Map(
    events.entries().map(([row, event]) => {
      const hasLabels = labels.get(table.stream[row])?.size !== 1;
      return [row, quoteWhole(event, maxChars, hasLabels)];
    }),
  );
}
