import { START_SIGNALS } from '../../catalog/signals/signal.ts';
import { narrowInterval } from '../../common/binary-search.ts';
import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Watch } from '../../common/statistics/usual-rate.ts';
import type { LogFile } from '../../logs/event.ts';
import type { Activity } from '../facts/activity.ts';
import type { FactCollector } from '../facts/fact-collector.ts';
import type { LogScan } from '../scan/log-scan.ts';
import type { StreamScan } from '../scan/stream-scan.ts';
import { foldersAbove } from '../topology/display-names.ts';
import type { Node } from '../topology/node.ts';
import type { EmptyLog, NodeActivity } from './evidence.ts';

/** The map entry with a node's activity, or none if it has no timestamps. The times are those of all logs. */
export function activityOf(
  node: Node,
  facts: FactCollector,
  { startMs, endMs }: Watch,
  streams: readonly StreamScan[],
  tailed: TailedLogs | undefined,
): [Node, NodeActivity][] {
  const { activity } = facts;
  const { firstMs, lastMs } = activity;
  if (firstMs === undefined || lastMs === undefined || !activity.hasTimestamps) return [];
  const count = (fromMs: number, toMs: number): number => Math.round(activity.countBetween(fromMs, toMs));
  const problems = (fromMs: number, toMs: number): number => activity.problemsBetween(fromMs, toMs);
  const hasRecords = (fromMs: number, toMs: number): boolean => activity.countBetween(fromMs, toMs) > 0;
  const lastBefore = (ms: number): number | undefined => {
    if (ms < firstMs) return undefined;
    return narrowInterval([firstMs, Math.min(ms, lastMs)], activity.binMs, (_, middle, high) =>
      hasRecords(middle, high),
    ).high;
  };
  const firstAfter = (ms: number): number | undefined => {
    if (ms > lastMs) return undefined;
    return narrowInterval(
      [Math.max(ms, firstMs), lastMs],
      activity.binMs,
      (low, middle) => !hasRecords(low, middle),
    ).low;
  };
  const silentSince = (ms: number): number => lastBefore(ms) ?? Math.min(ms, startMs);
  const startupEndMs = facts.startupEndMs(endMs);
  // Of several truncated logs the shortest counts.
  const tails = streams.flatMap((stream) => tailed?.fromMs.get(stream) ?? []);
  const kept =
    tails.length > 0
      ? { keptFromMs: Math.max(...tails), isTailed: true }
      : { keptFromMs: isRotated(activity, streams, startupEndMs) ? firstMs : startMs };
  return [
    [node, { firstMs, lastMs, startupEndMs, ...kept, count, problems, lastBefore, silentSince, firstAfter }],
  ];
}

/** From when the absence of a record shows what is normal for a node. A log with only errors may begin with the incident. */
export function watchedFromMs({ firstMs, startupEndMs, keptFromMs }: NodeActivity): number {
  return keptFromMs + (startupEndMs - firstMs);
}

const MIN_ROUTINE_RECORDS = 20;
const MIN_ROUTINE_SHARE = 0.1;

/** Whether older records were rotated away: the log has routine records, and does not begin with a process start. */
function isRotated(
  { total, warnings, errors }: Activity,
  streams: readonly StreamScan[],
  startupEndMs: number,
): boolean {
  if (total - warnings - errors < Math.max(MIN_ROUTINE_RECORDS, total * MIN_ROUTINE_SHARE)) return false;
  return !streams.some(({ excerpts }) =>
    excerpts
      .all()
      .some(({ signal, placedMs = 0 }) => START_SIGNALS.includes(signal) && placedMs <= startupEndMs),
  );
}

/** Logs of which only the last lines were collected. */
export interface TailedLogs {
  /** The number of lines in each. */
  lines: number;
  /** The time from which each of their streams is complete. */
  fromMs: ReadonlyMap<StreamScan, number>;
}

/**
 * People ask for a multiple of this many lines. A single log needs `ROUND_ALONE`, because coincidence is more likely.
 */
const ROUND = 10;
const ROUND_ALONE = 100;
/** A complete log has its startup within this many lines. */
const OPENING_LINES = 10;

interface Log {
  streams: StreamScan[];
  lines: number;
  /** Whether its first line is in the requested time range. If not, nothing in that range was truncated. */
  isFromTop: boolean;
}

/**
 * Finds logs that were truncated to a number of lines (`tail -n 200`, `kubectl logs --tail`, an export limit): the
 * longest ones have the same round length. Each then begins at a different time, the busiest last.
 */
export function tailedLogs(scan: LogScan): TailedLogs | undefined {
  const logs = logsOf(scan);
  const lines = logs.reduce((max, log) => Math.max(max, log.lines), 0);
  const longest = logs.filter((log) => log.lines === lines);
  if (!isRound(lines, longest.length > 1 ? ROUND : ROUND_ALONE)) return undefined;
  const fromMs = new Map<StreamScan, number>();
  for (const { streams, isFromTop } of longest) {
    const times = streams.flatMap(({ facts }) => facts.activity.firstMs ?? []);
    if (!isFromTop || times.length === 0 || streams.some(opensWithStart)) continue;
    const firstMs = Math.min(...times);
    for (const stream of streams) fromMs.set(stream, firstMs);
  }
  return fromMs.size > 0 ? { lines, fromMs } : undefined;
}

/**
 * A file is one log, unless several of its streams have the same round length, as with `docker compose logs --tail`.
 */
function logsOf({ streams: all, lengths }: LogScan): Log[] {
  return [...groupBy(all.values(), ({ file }) => file)].flatMap(([file, streams]): Log | Log[] => {
    const { lines = 0, events } = lengths.get(file) ?? {};
    const isFromTop = sumBy(streams, ({ records }) => records) === events;
    const max = streams.reduce((known, { records }) => Math.max(known, records), 0);
    const isEach = max % ROUND === 0 && streams.filter(({ records }) => records === max).length > 1;
    return isEach
      ? streams.map((stream) => ({ streams: [stream], lines: stream.records, isFromTop }))
      : { streams, lines, isFromTop };
  });
}

/** 250 or 1500, but not 14400, which is four hours at one line per second. */
function isRound(lines: number, multiple: number): boolean {
  return lines > 0 && lines % multiple === 0 && lines === Number(lines.toPrecision(2));
}

function opensWithStart({ excerpts }: StreamScan): boolean {
  return excerpts.all().some(({ signal, line }) => line <= OPENING_LINES && START_SIGNALS.includes(signal));
}

/**
 * The empty logs of nodes that have no other log: `db1.log` next to `db2.log`, or everything under `db1/`, but not
 * `db1.err` next to `db1.log`.
 */
export function emptyLogs(files: readonly Pick<LogFile, 'name' | 'bytes'>[]): EmptyLog[] {
  const written = new Set(files.flatMap(({ name, bytes }) => (bytes > 0 ? foldersAbove(name) : [])));
  return [...groupBy(files, ({ name }) => ownerPath(name))].flatMap(([place, own]) => {
    const [first] = own;
    if (first === undefined || own.some(({ bytes }) => bytes > 0)) return [];
    if (place.endsWith('/') && written.has(place.slice(0, -1))) return [];
    return { file: first.name, owner: place.split('/').findLast((part) => part !== '') ?? place };
  });
}

/** A file's folder, or for a top-level file its name up to the first dot. */
function ownerPath(name: string): string {
  const slash = name.lastIndexOf('/');
  return slash > 0 ? name.slice(0, slash + 1) : (name.split('.')[0] ?? name);
}
