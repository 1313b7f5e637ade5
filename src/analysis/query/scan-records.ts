import type { LogEvent, LogFile } from '../../logs/event.ts';
import { readEvents } from '../../logs/read-events.ts';
import type { RunContext } from '../finding.ts';
import { type FileWarnings, groupWarnings } from '../reading/group-warnings.ts';
import { TimeOrder } from '../reading/time-order.ts';
import { readCsvHeader } from './csv-columns.ts';
import type { LogSource } from './log-source.ts';
import { QueryRecord } from './record-fields.ts';
import type { Position } from './record-page.ts';

export interface ScanOptions {
  /** Read a status report as its lines, not as the events it describes. */
  asLines: boolean;
  /** Whether the query uses fields, so that CSV headers are needed. */
  readsFields: boolean;
  /** Whether to warn about files whose times have no zone. */
  warnsOfZone: boolean;
}

export interface Scan {
  warnings: string[];
  /** Set if the time budget ended the scan: the last line read, and the files not read to their end. */
  stopped?: { file: LogFile; line: number; unread: readonly LogFile[] };
}

/** Streams all records of all files with their position in the answer. Stops at the deadline. */
export async function scanRecords(
  source: LogSource,
  options: ScanOptions,
  context: RunContext,
  onRecord: (record: QueryRecord, position: Position) => void,
): Promise<Scan> {
  const totalBytes = source.files.reduce((sum, file) => sum + file.bytes, 0);
  const deadlineMs = context.deadlineMs ?? Number.POSITIVE_INFINITY;
  const isMerged = source.files.length > 1;
  const noted: FileWarnings[] = [];
  let doneBytes = 0;
  for (const [fileIndex, file] of source.files.entries()) {
    const header = options.readsFields ? await readCsvHeader(file) : undefined;
    const timeOrder = new TimeOrder();
    let line = 0;
    let place = 0;
    let lastTimeMs = 0;
    let count = 0;
    let late = false;
    const onEvent = (event: LogEvent): false | undefined => {
      place = event.line === line ? place + 1 : 0;
      line = event.line;
      timeOrder.see(event);
      lastTimeMs = event.timeMs ?? lastTimeMs;
      const record = new QueryRecord(event, file.name, source.nodeOf(file, event), header);
      onRecord(record, { order: isMerged ? lastTimeMs : 0, fileIndex, line, place });
      count += 1;
      late = (count & 1023) === 0 && performance.now() > deadlineMs;
      return late ? false : undefined;
    };
    // The reader warns only if it is given no zone, so naming its default turns the warning off.
    const timezone = source.timezone ?? (options.warnsOfZone ? undefined : (file.timezone ?? 'UTC'));
    const report = await readEvents(file, onEvent, {
      asLines: options.asLines,
      ...(timezone !== undefined && { timezone }),
      ...(context.signal && { signal: context.signal }),
      onBytes: (bytes) => {
        doneBytes += bytes;
        context.onProgress?.(doneBytes, totalBytes);
      },
    });
    context.signal?.throwIfAborted();
    noted.push({ name: file.name, warnings: [...report.warnings, ...timeOrder.warnings(file.name)] });
    const unread = source.files.slice(late ? fileIndex : fileIndex + 1);
    if (late || (unread.length > 0 && performance.now() > deadlineMs))
      return { warnings: groupWarnings(noted), stopped: { file, line, unread } };
  }
  return { warnings: groupWarnings(noted) };
}
