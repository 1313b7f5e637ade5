/**
 * Finds the records of log files that an OpenTelemetry SDK also exported, so that they count once. The exports are
 * files in OTLP, the OpenTelemetry format.
 *
 * The table (table.ts) has a row for each log record. A stream is the records of one file that name the same writer.
 */

import { partitionPoint } from '#common/binary-search';
import { soleItem } from '#common/collections';
import { ALL_TIME, contains, type Period, spanOf } from '#common/interval';
import { membersOf } from '#common/json';
import type { RunContext } from '#common/run-context';
import type { LogEvent } from '#formats/logs/event';
import { findTraceIds } from '#formats/logs/fields/trace-ids';
import { fileHead } from '#formats/logs/parsers/probe/file-ends';
import { RecordReader } from './record-reader.ts';
import type { Table, TableFile } from './table.ts';

const OTLP_START = /^\s{0,16}\{\s{0,16}"resource_?(logs|spans|metrics)"/i;
/** The most exported records, and the most records of other logs, that are held in memory. */
const MAX_RECORDS = 300_000;
/** A file is left alone if none of this many records in the time of the exports has an exported message. */
const PROBED_RECORDS = 2_000;
/** The share of the remaining time budget that the comparison may take. */
const BUDGET_SHARE = 0.2;
const MAX_MESSAGE_CHARS = 200;
/**
 * Copies usually have the same time. Records this close are paired first, so that a replica's similar record does not
 * take the place of the true copy.
 */
const SAME_MS = 2;
/** The usual tolerance. A logger and its bridge to OpenTelemetry may each read the clock. */
const NEAR_MS = 50;
/** The tolerance for a time in whole seconds, or for a time that a collector added. */
const COARSE_MS = 1_000;
/** The time that Docker and a recording put before a line. */
const COLLECTED = /^\S{19}\.\d{9}Z /;
/** The most exported records that one record of a file is compared with. */
const MAX_COMPARED = 64;

interface Copy extends Pick<LogEvent, 'pid' | 'node' | 'resource'> {
  row: number;
  timeMs: number;
  traceId: string | undefined;
  /** The last line of a record that has several. */
  ending: string | undefined;
  isPaired: boolean;
}

interface FileRecord extends Copy {
  /** The exported records with the same message, by time. */
  exported: Copy[];
  toleranceMs: number;
}

/**
 * Drops the records of logs that OTLP files repeat. The OTLP copy is the one that stays, because it names the service
 * and the trace. Two records are copies if they have the same message and time, and no different trace, process or
 * host. Each record has at most one copy.
 * @returns warnings
 */
export function dropExported(
  table: Table,
  files: readonly TableFile[],
  { deadlineMs = Infinity }: RunContext,
): string[] {
  const signalOf = ({ log }: TableFile): string =>
    OTLP_START.exec(fileHead(log))?.[1]?.toLowerCase() ?? 'none';
  const bySignal = Map.groupBy(files.length > 1 ? files : [], signalOf);
  const [exports, logs] = [bySignal.get('logs'), bySignal.get('none')];
  if (exports === undefined || logs === undefined) return [];
  const untilMs = performance.now() + (deadlineMs - performance.now()) * BUDGET_SHARE;
  const reader = new RecordReader(table);
  let isPartial = false;
  let room = MAX_RECORDS;
  const read = ({ firstRow, endRow }: TableFile, period: Period, take: (row: number) => boolean): void => {
    for (let row = firstRow; row < endRow; row++) {
      if (!contains(period, table.timeOf(row))) continue;
      const isOver = room <= 0 || performance.now() > untilMs;
      isPartial ||= isOver;
      if (isOver || !take(row)) return;
    }
  };

  const byMessage = new Map<string, Copy[]>();
  for (const file of exports)
    read(file, ALL_TIME, (row) => {
      const event = reader.event(row);
      const copies = byMessage.get(messageOf(event)) ?? [];
      if (copies.push(copyOf(event, row)) === 1) byMessage.set(detached(messageOf(event)), copies);
      room--;
      return true;
    });
  for (const copies of byMessage.values()) copies.sort((a, b) => a.timeMs - b.timeMs);

  room = MAX_RECORDS;
  const { startMs, endMs } = spanOf(
    exports.flatMap(({ firstRow, endRow }) => table.period(firstRow, endRow) ?? []),
  );
  const found = logs.map((file) => {
    const candidates: FileRecord[] = [];
    let probed = 0;
    read(file, { startMs: startMs - COARSE_MS, endMs: endMs + COARSE_MS }, (row) => {
      const event = reader.event(row);
      const exported = byMessage.get(messageOf(event));
      if (exported !== undefined) {
        const isCoarse =
          table.timeOf(row) % 1_000 === 0 || event.own !== undefined || COLLECTED.test(event.raw);
        candidates.push({ ...copyOf(event, row), exported, toleranceMs: isCoarse ? COARSE_MS : NEAR_MS });
        room--;
      }
      return candidates.length > 0 || ++probed < PROBED_RECORDS;
    });
    return { file, candidates, rows: [] as number[], writers: new Map<unknown, Copy>() };
  });

  for (const limitMs of [SAME_MS, NEAR_MS, COARSE_MS])
    for (const { candidates, rows, writers } of found)
      for (const candidate of candidates) {
        const copy = candidate.isPaired ? undefined : findCopy(candidate, limitMs);
        if (copy === undefined) continue;
        copy.isPaired = candidate.isPaired = true;
        rows.push(candidate.row);
        writers.set(copy.node, copy);
      }

  for (const { file, writers } of found) {
    const writer = soleItem([...writers.values()]);
    if (writer?.node !== undefined) adoptWriter(table, file, writer);
  }
  const copies = new Set(found.flatMap(({ rows }) => rows));
  if (copies.size > 0) table.dropCopies(copies);
  return isPartial
    ? [
        'The OTLP logs were only partly compared with the other logs, so a record that is in both may count twice. Pass only one of them.',
      ]
    : [];
}

/** The instance that exported some records of a file wrote the remaining ones too, unless they name another service. */
function adoptWriter({ streams }: Table, file: TableFile, { node, resource }: Copy): void {
  for (const [i, stream] of streams.entries())
    if (stream.file === file && (stream.resource?.service ?? resource?.service) === resource?.service)
      streams[i] = { ...stream, node, resource: resource && { ...resource, isFromExport: true } };
}

function messageOf({ message }: LogEvent): string {
  return (message.slice(0, MAX_MESSAGE_CHARS).split('\n', 1)[0] ?? '').trim();
}

/** A copy of a substring, which would otherwise keep its whole line in memory. */
function detached(text: string): string {
  return Buffer.from(text).toString();
}

function copyOf(event: LogEvent, row: number): Copy {
  const { timeMs = Number.NaN, pid, node, resource, message } = event;
  const stack = membersOf(event.envelope?.attributes)['exception.stacktrace'];
  const text = (
    typeof stack === 'string' ? `\n${stack}` : [message, ...((event.own ?? event).rest ?? [])].join('\n')
  ).trimEnd();
  const ending = text.includes('\n') ? detached(text.slice(text.lastIndexOf('\n')).trim()) : undefined;
  const ids = findTraceIds(event);
  const traceId = ids?.isRequest === false ? detached(ids.traceId) : undefined;
  return { row, pid, node, resource, timeMs, traceId, ending, isPaired: false };
}

/** The earliest unpaired copy of a record. */
function findCopy(record: FileRecord, limitMs: number): Copy | undefined {
  const { exported, timeMs } = record;
  const withinMs = Math.min(limitMs, record.toleranceMs);
  let at = partitionPoint(exported.length, (i) => (exported[i]?.timeMs ?? 0) < timeMs - withinMs);
  for (let compared = 0; compared < MAX_COMPARED; at++) {
    const copy = exported[at];
    if (copy === undefined || copy.timeMs > timeMs + withinMs) return undefined;
    if (copy.isPaired) continue;
    compared++;
    // Lines without a header, such as those of a crash, are joined to the record before them and must stay.
    const isWhole = record.ending === undefined || record.ending === copy.ending;
    const isOther =
      differ(record.traceId, copy.traceId) ||
      differ(record.pid, copy.pid) ||
      differ(record.resource?.host, copy.resource?.host);
    if (isWhole && !isOther) return copy;
  }
  return undefined;
}

function differ<Value>(a: Value | undefined, b: Value | undefined): boolean {
  return a !== undefined && b !== undefined && a !== b;
}
