import { groupBy } from '../../common/collections.ts';
import type { LogFile } from '../../logs/event.ts';
import { latestTimeMs, MAX_PROBED_BYTES } from '../../logs/file-context.ts';
import { fileTail } from '../../logs/formats/probe/file-ends.ts';
import { eventsOfText, readEvents } from '../../logs/read-events.ts';
import { withoutStrays } from '../../logs/times/stray-times.ts';

/** The number of lines searched for a file's first timestamp. */
const MAX_PROBED_LINES = 200;
/** The number of timestamps read from the start of a file, enough to see whether the first is stray. */
const PROBED_TIMES = 8;

/**
 * Groups the files of each rotated log, oldest first. Names do not always show the age (container ids, increasing
 * numbers), so the first timestamps decide if every file has one. A file that repeats the end of the previous one,
 * as when a log is fetched twice, gets `repeatedLines`.
 */
export async function groupRotated(files: readonly LogFile[]): Promise<LogFile[][]> {
  const bySource = groupBy(files, ({ name, source = name }) => source);
  const logs: LogFile[][] = [];
  for (const pieces of bySource.values()) logs.push(pieces.length > 1 ? await oldestFirst(pieces) : pieces);
  return logs;
}

async function oldestFirst(pieces: LogFile[]): Promise<LogFile[]> {
  const dated: { file: LogFile; firstMs: number }[] = [];
  for (const file of pieces) {
    const times = file.bytes === 0 ? [0] : [];
    await readEvents(
      file,
      ({ timeMs, line }) => {
        if (timeMs !== undefined) times.push(timeMs);
        return times.length < PROBED_TIMES && line < MAX_PROBED_LINES ? undefined : false;
      },
      { maxBytes: MAX_PROBED_BYTES },
    );
    const [firstMs] = withoutStrays(times, latestTimeMs(file));
    if (firstMs === undefined) return pieces;
    dated.push({ file, firstMs });
  }
  const ordered: LogFile[] = [];
  for (const { file, firstMs } of dated.sort((a, b) => a.firstMs - b.firstMs)) {
    const before = ordered.at(-1);
    const repeatedLines =
      before && file.repeatedLines === undefined ? await countRepeated(before, file, firstMs) : 0;
    ordered.push(repeatedLines > 0 ? { ...file, repeatedLines } : file);
  }
  return ordered;
}

/** The number of leading lines of a file that repeat the previous file, up to that file's last timed record. */
async function countRepeated(before: LogFile, file: LogFile, firstMs: number): Promise<number> {
  const tail = Buffer.from(fileTail(before), 'latin1').toString('utf8');
  const { events } = eventsOfText(tail, {
    nowMs: before.modifiedMs,
    ...(before.dates && { dates: before.dates }),
    ...(before.timezone && { timezone: before.timezone }),
  });
  const last = events.findLast(({ timeMs }) => timeMs !== undefined);
  const lastMs = last?.timeMs;
  if (lastMs === undefined || lastMs <= firstMs) return 0;
  let lines = 0;
  await readEvents(file, ({ raw, line, rest, timeMs = lastMs }) => {
    if (raw === last?.raw) lines = line + (rest?.length ?? 0);
    return timeMs <= lastMs ? undefined : false;
  });
  return lines;
}
