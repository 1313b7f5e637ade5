/** Finds the records of log files that an OpenTelemetry SDK also exported, so that they count once. */

import { partitionPoint } from '../common/binary-search.ts';
import { membersOf } from '../common/json.ts';
import { counted } from '../common/plural.ts';
import type { RunContext } from '../common/run-context.ts';
import type { LogEvent, LogFile } from './event.ts';
import { findTraceIds } from './fields/trace-ids.ts';
import { readEvents } from './read-events.ts';
import { inferTimeZones } from './times/time-zones.ts';

/** The most records that are held on either side. */
const MAX_RECORDS = 300_000;
/** A file is left alone if none of this many records in the time of the exports has an exported message. */
const PROBED_RECORDS = 2_000;
const BUDGET_SHARE = 0.2;
const MAX_MESSAGE_CHARS = 200;
/** Copies usually have the same time. They are paired first, so that a replica's similar record takes no one's place. */
const SAME_MS = 2;
/** A logger and its bridge may each read the clock. */
const NEAR_MS = 50;
/** For a time in whole seconds, or one that a collector added. */
const COARSE_MS = 1_000;
/** The time that Docker and a recording put before a line. */
const COLLECTED = /^\S{19}\.\d{9}Z /;
/** The most exported records that one record of a file is compared with. */
const MAX_COMPARED = 64;

interface Copy extends Pick<LogEvent, 'line' | 'pid' | 'node' | 'resource'> {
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
 * Sets `exported` on the files that repeat records of OTLP files. The OTLP copy is the one that stays, because it names
 * the service and the trace. Two records are copies if they have the same message and time, and no different trace,
 * process or host. Each record has at most one copy.
 * @returns warnings
 */
export async function markExported(
  exports: readonly LogFile[],
  logs: readonly LogFile[],
  { signal, deadlineMs = Infinity }: Pick<RunContext, 'signal' | 'deadlineMs'>,
): Promise<string[]> {
  const untilMs = performance.now() + (deadlineMs - performance.now()) * BUDGET_SHARE;
  let isPartial = false;
  let room = MAX_RECORDS;
  const read = (file: LogFile, take: (event: LogEvent, timeMs: number) => boolean): Promise<unknown> =>
    readEvents(
      file,
      (event) => {
        const isOver = room <= 0 || performance.now() > untilMs;
        isPartial ||= isOver;
        return isOver || (event.timeMs !== undefined && !take(event, event.timeMs)) ? false : undefined;
      },
      { ...(signal && { signal }) },
    );

  const byMessage = new Map<string, Copy[]>();
  let [startMs, endMs] = [Infinity, -Infinity];
  for (const file of exports)
    await read(file, (event, timeMs) => {
      const copies = byMessage.get(messageOf(event)) ?? [];
      if (copies.push(copyOf(event, timeMs)) === 1) byMessage.set(detached(messageOf(event)), copies);
      [startMs, endMs] = [Math.min(startMs, timeMs), Math.max(endMs, timeMs)];
      room--;
      return true;
    });
  for (const copies of byMessage.values()) copies.sort((a, b) => a.timeMs - b.timeMs);

  room = MAX_RECORDS;
  const zoned = inferTimeZones([...logs, ...exports]);
  const found: {
    file: LogFile;
    candidates: FileRecord[];
    lines: Set<number>;
    writers: Map<unknown, Copy>;
  }[] = [];
  for (const [i, file] of logs.entries()) {
    const candidates: FileRecord[] = [];
    let probed = 0;
    let previousLine = 0;
    let isBatched = false;
    await read(zoned[i] ?? file, (event, timeMs) => {
      // Records are skipped by their line, so they must not share one.
      isBatched = event.line === previousLine;
      previousLine = event.line;
      if (timeMs < startMs - COARSE_MS || timeMs > endMs + COARSE_MS) return !isBatched;
      const exported = byMessage.get(messageOf(event));
      if (exported !== undefined) {
        const isCoarse = timeMs % 1_000 === 0 || event.own !== undefined || COLLECTED.test(event.raw);
        candidates.push({ ...copyOf(event, timeMs), exported, toleranceMs: isCoarse ? COARSE_MS : NEAR_MS });
        room--;
      }
      return !isBatched && (candidates.length > 0 || ++probed < PROBED_RECORDS);
    });
    if (!isBatched) found.push({ file, candidates, lines: new Set(), writers: new Map() });
  }

  for (const limitMs of [SAME_MS, NEAR_MS, COARSE_MS])
    for (const { candidates, lines, writers } of found)
      for (const candidate of candidates) {
        const copy = candidate.isPaired ? undefined : findCopy(candidate, limitMs);
        if (copy === undefined) continue;
        copy.isPaired = candidate.isPaired = true;
        lines.add(candidate.line);
        writers.set(copy.node, copy);
      }

  const warnings: string[] = [];
  for (const { file, lines, writers } of found) {
    const [writer] = writers.values();
    if (writer === undefined) continue;
    const { node } = writer;
    const resource: LogEvent['resource'] = writer.resource && { ...writer.resource, isFromExport: true };
    file.exported = {
      lines,
      ...(writers.size === 1 && node !== undefined && { writer: { node, resource } }),
    };
    warnings.push(`${file.name}: ${counted(lines.size, 'record')} also arrived as OTLP, counted once.`);
  }
  if (isPartial)
    warnings.push(
      'The OTLP logs were only partly compared with the other logs, so a record that is in both may count twice. Pass only one of them.',
    );
  return warnings;
}

function messageOf({ message }: LogEvent): string {
  return (message.slice(0, MAX_MESSAGE_CHARS).split('\n', 1)[0] ?? '').trim();
}

/** A copy of a substring, which would otherwise keep its whole line in memory. */
function detached(text: string): string {
  return Buffer.from(text).toString();
}

function copyOf(event: LogEvent, timeMs: number): Copy {
  const { line, pid, node, resource, message } = event;
  const stack = membersOf(event.envelope?.attributes)['exception.stacktrace'];
  const text = (
    typeof stack === 'string' ? `\n${stack}` : [message, ...((event.own ?? event).rest ?? [])].join('\n')
  ).trimEnd();
  const ending = text.includes('\n') ? detached(text.slice(text.lastIndexOf('\n')).trim()) : undefined;
  const ids = findTraceIds(event);
  const traceId = ids?.isRequest === false ? detached(ids.traceId) : undefined;
  return { line, pid, node, resource, timeMs, traceId, ending, isPaired: false };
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
