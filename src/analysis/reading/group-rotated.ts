import type { LogFile } from '../../logs/event.ts';
import { fileTail } from '../../logs/formats/probe/file-ends.ts';
import { eventsOfText, readEvents } from '../../logs/read-events.ts';
import { groupBy } from '../../statistics/collections.ts';

/** A piece is searched so far for a time. */
const FIRST_LINES = 200;

/**
 * The files in their order, the pieces of a rotated log together and oldest first. Names do not always tell the age (ids
 * of containers, numbers that grow), so first records do, where each piece has one with a time. A piece that begins with
 * the end of the one before, as when a log is fetched twice, says how many of its lines are repeated.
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
    let firstMs = file.bytes === 0 ? 0 : undefined;
    await readEvents(file, ({ timeMs, line }) => {
      firstMs ??= timeMs;
      return firstMs === undefined && line < FIRST_LINES ? undefined : false;
    });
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

/** The line of a piece at which the last record of the piece before it stands again; 0 where it does not. */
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
