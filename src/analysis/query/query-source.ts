/**
 * The input of a query, and the notices and warnings that its answer gives about that input. An *analysis* is an
 * earlier `analyze_logs` call whose files the query reads.
 */

import type { LogFile } from '#formats/logs/event';
import type { RequestedRange, TimeRange } from '#formats/logs/times/parse-time';
import { rangeWithin } from '#formats/logs/times/time-range';
import { listFileWarnings } from '#telemetry/table/file-warnings';
import type { TableRequest } from '#telemetry/table/inputs';
import { type LoadedTable, noticesOf } from '#telemetry/table/load-table';

export interface QuerySource {
  request: TableRequest;
  /** Whether an analysis has read these files, and so has warned about them. */
  isAnalyzed: boolean;
  /** How the files that are there now differ from those of the analysis. Undefined if they have at most grown. */
  describeChanges(files: readonly LogFile[]): { notice: string; warning: string } | undefined;
}

/** The notices and warnings about the input. The warnings of an analysis are not repeated. */
export function describeInput(
  source: QuerySource,
  loaded: LoadedTable,
): { notices: string[]; warnings: string[] } {
  const changes = source.describeChanges(loaded.inputs.files);
  const isRepeat = source.isAnalyzed && changes === undefined;
  const ofFiles = listFileWarnings(loaded.fileWarnings);
  const warnings = isRepeat ? [] : [...loaded.inputWarnings, ...ofFiles];
  const notices = noticesOf(loaded).map((notice) =>
    isRepeat ? notice.replace('(see "warnings")', '(see the warnings of the analysis)') : notice,
  );
  return changes === undefined
    ? { notices, warnings }
    : { notices: [...notices, changes.notice], warnings: [changes.warning, ...warnings] };
}

/**
 * Resolves a range to absolute times. A time of day takes its date from the logs.
 * @throws UserError if the range needs a date and the logs have no times, or if the range is empty
 */
export function rangeInTable(
  requested: RequestedRange,
  { table }: LoadedTable,
  timezone: string | undefined,
): { range: TimeRange; warnings: string[] } {
  const needsDate = (requested.sinceTimeOfDay ?? requested.untilTimeOfDay) !== undefined;
  const spans = needsDate
    ? table.files.flatMap(({ firstRow, endRow }) => table.period(firstRow, endRow) ?? [])
    : [];
  return rangeWithin(requested, spans, timezone);
}
