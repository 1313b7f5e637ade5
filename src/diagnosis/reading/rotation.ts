import { groupBy } from '../../common/collections.ts';
import type { FileTiming, LogFile } from '../../logs/event.ts';
import { latestTimeMs, MAX_PROBED_BYTES } from '../../logs/file-context.ts';
import { fileTail } from '../../logs/formats/probe/file-ends.ts';
import { eventsOfText, readEvents } from '../../logs/read-events.ts';
import { withoutStrays } from '../../logs/stray-times.ts';
import { ExcerptLog } from '../scan/excerpt-log.ts';
import type { LogScan } from '../scan/log-scan.ts';
import type { StreamScan } from '../scan/stream-scan.ts';
import { continuations, groupStreams, sharedNames } from '../topology/streams.ts';

/** The number of lines searched for a file's first timestamp. */
const MAX_PROBED_LINES = 200;
/** Enough to see whether the first one is stray. */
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

/** The line of a file that repeats the last record of the previous file, or 0. */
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

/** Files that are closer in time than this follow each other directly. */
const MIN_UNCOVERED_MS = 1_000;

/**
 * If a node's log continues in another export file, keeps the boundary from looking like a restart or a gap.
 * @param timings by file name
 */
export function bridgeFileBorders(scan: LogScan, timings: ReadonlyMap<string, FileTiming>): void {
  const streams = [...scan.streams.values()].filter(({ parentKey }) => parentKey === undefined);
  const nodes = [...sharedNames(groupStreams(streams).map(({ lead }) => lead)).values()];
  if (nodes.length === 0) return;
  for (const node of nodes)
    dropFalseStarts(
      node.flatMap(({ key }) => scan.streams.get(key) ?? []),
      scan,
    );
  const sources = new Set(nodes.flat().map(({ source }) => source));
  const files = [...groupBy(streams, ({ source }) => source)].filter(([source]) => sources.has(source));
  let coveredToMs: number | undefined;
  for (const { file, fromMs, toMs } of files.flatMap(([, own]) => coveredSpan(own)).sort(byStart)) {
    const timing = timings.get(file);
    const uncoveredMs = fromMs - (coveredToMs ?? fromMs);
    if (timing !== undefined && uncoveredMs > MIN_UNCOVERED_MS) timing.uncoveredBeforeMs = uncoveredMs;
    coveredToMs = Math.max(coveredToMs ?? toMs, toMs);
  }
}

/**
 * The scan takes a stream's first lines for a possible start-up, and their rare return for a restart. The first lines of a
 * later file are only where the export was cut, and a line that recurs in a later file is not known to be rare.
 * @param streams those of one node
 */
function dropFalseStarts(streams: readonly StreamScan[], { miner }: LogScan): void {
  const later = continuations(streams);
  if (later.length === 0) return;
  const recurring = new Set(
    later.flatMap(({ facts }) => [...facts.templates.keys()].map((id) => miner.resolve(id))),
  );
  for (const stream of streams) {
    const isLater = later.includes(stream);
    const kept = new ExcerptLog();
    for (const excerpt of stream.excerpts.all()) {
      const isFalse =
        excerpt.signal === 'first-lines'
          ? isLater
          : excerpt.signal === 'first-lines-again' && recurring.has(miner.resolve(excerpt.templateId));
      if (!isFalse) kept.add(excerpt);
    }
    stream.excerpts = kept;
  }
}

interface Span {
  file: string;
  fromMs: number;
  toMs: number;
}

/** The time that the streams of one log cover, and the file that it starts in; none if they have no times. */
function coveredSpan(streams: readonly StreamScan[]): Span[] {
  const spans = streams.flatMap(({ files: [file = ''], facts: { activity } }) =>
    activity.firstMs === undefined ? [] : { file, fromMs: activity.firstMs, toMs: activity.lastMs ?? 0 },
  );
  const [first] = spans.sort(byStart);
  return first === undefined ? [] : [{ ...first, toMs: Math.max(...spans.map(({ toMs }) => toMs)) }];
}

function byStart(a: Span, b: Span): number {
  return a.fromMs - b.fromMs;
}
