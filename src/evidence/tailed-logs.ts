import type { LogScan } from '../scan/log-scan.ts';
import type { StreamScan } from '../scan/stream-scan.ts';
import { STARTS } from '../signals/starts.ts';
import { groupBy } from '../statistics/collections.ts';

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
  const lines = logs.reduce((most, log) => Math.max(most, log.lines), 0);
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
    const most = streams.reduce((known, { records }) => Math.max(known, records), 0);
    const isEach = most % ROUND === 0 && streams.filter(({ records }) => records === most).length > 1;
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
  return excerpts.all().some(({ signal, line }) => line <= OPENING_LINES && STARTS.includes(signal));
}
