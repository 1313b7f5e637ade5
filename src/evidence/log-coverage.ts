import type { Activity } from '../facts/activity.ts';
import type { LogFile } from '../logs/event.ts';
import type { LogScan } from '../scan/log-scan.ts';
import type { StreamScan } from '../scan/stream-scan.ts';
import { START_SIGNALS } from '../signals/signal.ts';
import { groupBy } from '../statistics/collections.ts';
import type { Node } from '../topology/node.ts';
import type { EmptyLog, NodeActivity } from './evidence.ts';
import { STARTUP_MS } from './time.ts';

/** When a node wrote, as diagnosis asks for it; none for a node without times. `startMs`: when all logs begin. */
export function activityOf(
  node: Node,
  activity: Activity,
  startMs: number,
  kept: Coverage,
): [Node, NodeActivity][] {
  const { firstMs, lastMs } = activity;
  if (firstMs === undefined || lastMs === undefined || !activity.tellsTimes) return [];
  const count = (fromMs: number, toMs: number): number => Math.round(activity.countBetween(fromMs, toMs));
  const lastBefore = (ms: number): number | undefined => {
    if (ms < firstMs) return undefined;
    let low = firstMs;
    let high = Math.min(ms, lastMs);
    while (high - low > activity.binMs) {
      const middle = (low + high) / 2;
      if (activity.countBetween(middle, high) > 0) low = middle;
      else high = middle;
    }
    return high;
  };
  const firstAfter = (ms: number): number | undefined => {
    if (ms > lastMs) return undefined;
    let low = Math.max(ms, firstMs);
    let high = lastMs;
    while (high - low > activity.binMs) {
      const middle = (low + high) / 2;
      if (activity.countBetween(low, middle) > 0) high = middle;
      else low = middle;
    }
    return low;
  };
  const silentSince = (ms: number): number => lastBefore(ms) ?? Math.min(ms, startMs);
  return [[node, { firstMs, lastMs, ...kept, count, lastBefore, silentSince, firstAfter }]];
}

export type Coverage = Pick<NodeActivity, 'keptFromMs' | 'isTailed'>;

const MIN_ROUTINE_RECORDS = 20;
const MIN_ROUTINE_SHARE = 0.1;

/** From when on what a node wrote is at hand, and whether that is sure. Of several logs that were cut, the shortest counts. */
export function logCoverage(
  activity: Activity,
  streams: readonly StreamScan[],
  startMs: number,
  tailed: TailedLogs | undefined,
): Coverage {
  const starts = streams.flatMap((stream) => tailed?.fromMs.get(stream) ?? []);
  return starts.length > 0
    ? { keptFromMs: Math.max(...starts), isTailed: true }
    : { keptFromMs: rotatedAtMs(activity, streams, startMs) };
}

/**
 * `startMs`, when all logs begin, unless a log opens later, amid a life and with everyday records: then the older part was
 * rotated away, and what it says from its first line on is no news. A log of errors alone may well begin with the trouble.
 */
function rotatedAtMs(activity: Activity, streams: readonly StreamScan[], startMs: number): number {
  const { firstMs, total, warnings, errors } = activity;
  const routine = total - warnings - errors;
  if (firstMs === undefined || routine < Math.max(MIN_ROUTINE_RECORDS, total * MIN_ROUTINE_SHARE))
    return startMs;
  const hasStartup = streams.some(({ excerpts }) =>
    excerpts
      .all()
      .some(
        ({ signal, placedMs = firstMs }) =>
          START_SIGNALS.includes(signal) && placedMs <= firstMs + STARTUP_MS,
      ),
  );
  return hasStartup ? startMs : firstMs;
}

/** Logs of which only the last lines were fetched. */
export interface TailedLogs {
  /** How many of each. */
  lines: number;
  /** From when on each who speaks in them is at hand, ms since the epoch. */
  fromMs: ReadonlyMap<StreamScan, number>;
}

/** What people ask for is a multiple of this; of one log alone, where chance is greater, of the second. */
const ROUND = 10;
const ROUND_ALONE = 100;
/** A whole log tells of its start within so many lines. */
const OPENING_LINES = 10;

interface Log {
  streams: StreamScan[];
  lines: number;
  /** Whether its first line lies in the time asked for: else nothing of that time was cut off. */
  isFromTop: boolean;
}

/**
 * The logs that were cut to a number of lines (`tail -n 200`, `kubectl logs --tail`, the limit of an export): the longest
 * have one round length. Each then begins at a time of its own, the busiest last.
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
    for (const stream of streams) fromMs.set(stream, Math.min(...times));
  }
  return fromMs.size > 0 ? { lines, fromMs } : undefined;
}

/** A file is one log, unless it holds as many lines of each of several: `docker compose logs --tail` gives that. */
function logsOf({ streams: all, lengths }: LogScan): Log[] {
  return [...groupBy(all.values(), ({ file }) => file)].flatMap(([file, streams]): Log | Log[] => {
    const { lines = 0, events } = lengths.get(file) ?? {};
    const isFromTop = streams.reduce((sum, { records }) => sum + records, 0) === events;
    const max = streams.reduce((known, { records }) => Math.max(known, records), 0);
    const isEach = max % ROUND === 0 && streams.filter(({ records }) => records === max).length > 1;
    return isEach
      ? streams.map((stream) => ({ streams: [stream], lines: stream.records, isFromTop }))
      : { streams, lines, isFromTop };
  });
}

/** 250 or 1500, not 14400: so many lines has a log of one a second. */
function isRound(lines: number, multiple: number): boolean {
  return lines > 0 && lines % multiple === 0 && lines === Number(lines.toPrecision(2));
}

function opensWithStart({ excerpts }: StreamScan): boolean {
  return excerpts.all().some(({ signal, line }) => line <= OPENING_LINES && START_SIGNALS.includes(signal));
}

const MAX_NAMED = 4;

/**
 * Logs that are empty, where nothing else can be their node's: `db1.log` beside `db2.log`, or all in and below `db1/`, but not
 * `db1.err` beside `db1.log`.
 */
export function emptyLogs(files: readonly Pick<LogFile, 'name' | 'bytes'>[]): EmptyLog[] {
  const written = files.filter(({ bytes }) => bytes > 0);
  return [...groupBy(files, ({ name }) => ownerPath(name))].flatMap(([place, own]) => {
    const [first] = own;
    if (first === undefined || own.some(({ bytes }) => bytes > 0)) return [];
    if (place.endsWith('/') && written.some(({ name }) => name.startsWith(place))) return [];
    return { file: first.name, owner: place.split('/').findLast((part) => part !== '') ?? place };
  });
}

/** A warning of them: such a node may be in no other part of the answer. */
export function emptyLogWarnings(empty: readonly EmptyLog[]): string[] {
  if (empty.length === 0) return [];
  const named = empty.slice(0, MAX_NAMED).map(({ file }) => file);
  const more = empty.length > MAX_NAMED ? ` and ${empty.length - MAX_NAMED} more` : '';
  return [
    `${named.join(', ')}${more}: empty. If a process should log there, check whether it ever started or logs elsewhere.`,
  ];
}

/** Its folder; at the top, its name up to the first dot. */
function ownerPath(name: string): string {
  const slash = name.lastIndexOf('/');
  return slash > 0 ? name.slice(0, slash + 1) : (name.split('.')[0] ?? name);
}
