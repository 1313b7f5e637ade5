import type { LogScan } from '../../scan/log-scan.ts';
import type { SpeakerScan } from '../../scan/speaker-scan.ts';
import { STARTS } from '../../signals/starts.ts';
import { groupBy } from '../../statistics/group-by.ts';

/** Logs of which only the last lines were fetched. */
export interface TailedLogs {
  /** How many of each. */
  lines: number;
  /** From when on each who speaks in them is at hand, ms since the epoch. */
  fromMs: ReadonlyMap<SpeakerScan, number>;
}

/** What people ask for is a multiple of this; of one log alone, where chance is greater, of the second. */
const ROUND = 10;
const ROUND_ALONE = 100;
/** A whole log tells of its start within so many lines. */
const OPENING_LINES = 10;

interface Log {
  speakers: SpeakerScan[];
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
  const fromMs = new Map<SpeakerScan, number>();
  for (const { speakers, isFromTop } of longest) {
    const times = speakers.flatMap(({ facts }) => facts.activity.firstMs ?? []);
    if (!isFromTop || times.length === 0 || speakers.some(opensWithStart)) continue;
    for (const speaker of speakers) fromMs.set(speaker, Math.min(...times));
  }
  return fromMs.size > 0 ? { lines, fromMs } : undefined;
}

/** A file is one log, unless it holds as many lines of each of several: `docker compose logs --tail` gives that. */
function logsOf({ speakers: all, lengths }: LogScan): Log[] {
  return [...groupBy(all.values(), ({ file }) => file)].flatMap(([file, speakers]): Log | Log[] => {
    const { lines = 0, events } = lengths.get(file) ?? {};
    const isFromTop = speakers.reduce((sum, { records }) => sum + records, 0) === events;
    const most = speakers.reduce((known, { records }) => Math.max(known, records), 0);
    const isEach = most % ROUND === 0 && speakers.filter(({ records }) => records === most).length > 1;
    return isEach
      ? speakers.map((speaker) => ({ speakers: [speaker], lines: speaker.records, isFromTop }))
      : { speakers, lines, isFromTop };
  });
}

/** 250 or 1500, not 14400: so many lines has a log of one a second. */
function isRound(lines: number, multiple: number): boolean {
  return lines > 0 && lines % multiple === 0 && lines === Number(lines.toPrecision(2));
}

function opensWithStart({ sightings }: SpeakerScan): boolean {
  return sightings.all().some(({ signal, line }) => line <= OPENING_LINES && STARTS.includes(signal));
}
