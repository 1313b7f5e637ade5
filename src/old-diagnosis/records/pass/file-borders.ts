import { groupBy } from '../../../common/collections.ts';
import type { Period } from '../../../common/interval.ts';
import type { FileTiming } from '../../../logs/event.ts';
import { continuations, groupStreams, sharedNames } from '../../../system/streams.ts';
import { ExcerptLog } from '../stores/excerpt-log.ts';
import type { LogScan } from './log-scan.ts';
import type { StreamScan } from './stream-scan.ts';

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
  for (const { file, startMs, endMs } of files.flatMap(([, own]) => coveredSpan(own)).sort(byStart)) {
    const timing = timings.get(file);
    const uncoveredMs = startMs - (coveredToMs ?? startMs);
    if (timing !== undefined && uncoveredMs > MIN_UNCOVERED_MS) timing.uncoveredBeforeMs = uncoveredMs;
    coveredToMs = Math.max(coveredToMs ?? endMs, endMs);
  }
}

/**
 * Drops the `first-lines` excerpts of a node's later files, which only mark where the export was cut, and the
 * `first-lines-again` excerpts of templates that occur in a later file, which are not known to be rare.
 * @param streams those of one node
 */
function dropFalseStarts(streams: readonly StreamScan[], { miner }: LogScan): void {
  const later = continuations(streams);
  if (later.length === 0) return;
  const recurring = new Set(
    later.flatMap(({ stats }) => [...stats.templates.keys()].map((id) => miner.resolve(id))),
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

interface FilePeriod extends Period {
  file: string;
}

/** The time that the streams of one log cover, and the file that it starts in; none if they have no times. */
function coveredSpan(streams: readonly StreamScan[]): FilePeriod[] {
  const spans = streams.flatMap(({ files: [file = ''], stats: { activity } }) =>
    activity.firstMs === undefined ? [] : { file, startMs: activity.firstMs, endMs: activity.lastMs ?? 0 },
  );
  const [first] = spans.sort(byStart);
  return first === undefined ? [] : [{ ...first, endMs: Math.max(...spans.map(({ endMs }) => endMs)) }];
}

function byStart(a: FilePeriod, b: FilePeriod): number {
  return a.startMs - b.startMs;
}
