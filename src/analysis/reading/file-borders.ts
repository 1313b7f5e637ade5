import type { FileTiming } from '../../logs/event.ts';
import { ExcerptLog } from '../../scan/excerpt-log.ts';
import { FIRST_LINES, FIRST_LINES_AGAIN } from '../../scan/excerpts.ts';
import type { LogScan } from '../../scan/log-scan.ts';
import type { StreamScan } from '../../scan/stream-scan.ts';
import { groupBy } from '../../statistics/collections.ts';
import { continuations, groupStreams, sharedNames } from '../../topology/streams.ts';

/** Files that are closer in time than this follow each other directly. */
const MIN_UNCOVERED_MS = 1_000;

/**
 * Where a node's log goes on in a further export file, keeps the border from looking like a restart or a silence.
 * @param timings by file name
 */
export function bridgeFileBorders(scan: LogScan, timings: ReadonlyMap<string, FileTiming>): void {
  const streams = [...scan.streams.values()].filter(({ carvedFrom }) => carvedFrom === undefined);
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
  for (const { file, fromMs, toMs } of files.flatMap(([, own]) => spanOf(own)).sort(byStart)) {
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
        excerpt.signal === FIRST_LINES
          ? isLater
          : excerpt.signal === FIRST_LINES_AGAIN && recurring.has(miner.resolve(excerpt.templateId));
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
function spanOf(streams: readonly StreamScan[]): Span[] {
  const spans = streams.flatMap(({ files: [file = ''], facts: { activity } }) =>
    activity.firstMs === undefined ? [] : { file, fromMs: activity.firstMs, toMs: activity.lastMs ?? 0 },
  );
  const [first] = spans.sort(byStart);
  return first === undefined ? [] : [{ ...first, toMs: Math.max(...spans.map(({ toMs }) => toMs)) }];
}

function byStart(a: Span, b: Span): number {
  return a.fromMs - b.fromMs;
}
