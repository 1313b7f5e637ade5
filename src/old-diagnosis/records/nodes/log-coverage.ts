import { START_SIGNALS } from '../../../catalog/signals/signal.ts';
import { groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import type { LogFile } from '../../../logs/event.ts';
import { foldersAbove } from '../../../system/display-names.ts';
import type { Node } from '../../../system/node.ts';
import type { LogScan } from '../pass/log-scan.ts';
import type { StreamScan } from '../pass/stream-scan.ts';
import type { StreamStats } from '../pass/stream-stats.ts';
import type { EmptyLog, NodeActivity } from './evidence.ts';

/** The map entry with a node's activity, or none if it has no timestamps. */
export function activityOf(
  node: Node,
  { activity }: StreamStats,
  streams: readonly StreamScan[],
  tailed: TailedLogs | undefined,
): [Node, NodeActivity][] {
  const { firstMs, lastMs } = activity;
  if (firstMs === undefined || lastMs === undefined || !activity.hasTimestamps) return [];
  // Of several truncated logs the shortest counts.
  const tails = streams.flatMap((stream) => tailed?.fromMs.get(stream) ?? []);
  const own: NodeActivity = {
    firstMs,
    lastMs,
    tailedFromMs: tails.length > 0 ? Math.max(...tails) : undefined,
    count: (fromMs, toMs) => Math.round(activity.countBetween(fromMs, toMs)),
    problems: (fromMs, toMs) => activity.problemsBetween(fromMs, toMs),
    lastBefore: (ms) => activity.lastBefore(ms),
    firstAfter: (ms) => activity.firstAfter(ms),
  };
  return [[node, own]];
}

/** Logs of which only the last lines were collected. */
export interface TailedLogs {
  /** The number of lines in each. */
  lines: number;
  /** The time from which each of their streams is complete. */
  fromMs: ReadonlyMap<StreamScan, number>;
}

/**
 * Logs count as tailed only at a multiple of this many lines. A single log, more likely a coincidence, needs a multiple
 * of `ROUND_ALONE`.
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
    const times = streams.flatMap(({ stats }) => stats.activity.firstMs ?? []);
    if (!isFromTop || times.length === 0 || streams.some(opensWithStart)) continue;
    const firstMs = Math.min(...times);
    for (const stream of streams) fromMs.set(stream, firstMs);
  }
  return fromMs.size > 0 ? { lines, fromMs } : undefined;
}

/**
 * The logs and their lengths: one per file, or one per stream if several streams of a file have the same round length,
 * as with `docker compose logs --tail`.
 */
function logsOf({ streams: all, lengths }: LogScan): Log[] {
  return [...groupBy(all.values(), ({ file }) => file)].flatMap(([file, streams]): Log | Log[] => {
    const { lines = 0, events } = lengths.get(file) ?? {};
    // The lines of a file of exports hold many records each.
    if (events !== undefined && events > lines) return [];
    const isFromTop = sumBy(streams, ({ records }) => records) === events;
    const max = streams.reduce((known, { records }) => Math.max(known, records), 0);
    const isEach = max % ROUND === 0 && streams.filter(({ records }) => records === max).length > 1;
    return isEach
      ? streams.map((stream) => ({ streams: [stream], lines: stream.records, isFromTop }))
      : { streams, lines, isFromTop };
  });
}

/** Whether a count is a multiple of `multiple` with at most two significant digits: 250 or 1500, but not 14400. */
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
