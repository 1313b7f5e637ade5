import { parseSample, quoteRecord, recordBody } from '../changes/record-text.ts';
import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import type { Activity } from '../facts/activity.ts';
import type { FileReport } from '../logs/event.ts';
import type { StreamScan } from '../scan/stream-scan.ts';
import type { RecordSample } from '../scan/variants.ts';
import { groupBy } from '../statistics/collections.ts';
import { shapeOf } from '../templates/shape.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Node } from '../topology/node.ts';
import type { NodeSummary } from './finding.ts';

/** How a node's log ends, and its last line where that is unusual. */
export type Ending = Pick<NodeSummary, 'ending' | 'last_line'>;

/** A log that ends so shortly before the last one, or within so many of its own usual gaps, ends with it. */
const TOGETHER = { ms: 5_000, gaps: 10 };
/** A busy node wrote in at least so many of ten equal stretches of its log, over at least so long. */
const BUSY = { stretches: 6, ms: 10_000 };
const MIN_ALIKE = 3;
const MAX_LAST_LINE_CHARS = 200;

/** How the log of each node ends. `files`: what reading each file gave, by its name. */
export function logEndings(
  { streamsOf, collectors, input }: BuiltEvidence,
  timelines: readonly ClusterTimeline[],
  files: ReadonlyMap<string, Pick<FileReport, 'endsMidLine' | 'lines'>>,
): Map<Node, Ending> {
  const lastIncarnation = new Map(
    timelines.flatMap(({ incarnations }) =>
      [...incarnations].map(([{ name }, own]) => [name, own.at(-1)] as const),
    ),
  );
  const lasts = [...streamsOf].flatMap(([node, streams]) => {
    const last = lastRecordOf(streams);
    const activity = collectors.get(node)?.activity;
    return last && activity ? [{ node, last, activity, shape: shapeOf(recordBody(last)) }] : [];
  });
  const alike = groupBy(lasts, ({ shape }) => shape);
  // Where no file ends in a line break, that is how they were saved.
  const isHabit = files.size > 1 && [...files.values()].every(({ endsMidLine }) => endsMidLine);
  const endingOf = ({ node, last, activity, shape }: (typeof lasts)[number]): Ending['ending'] => {
    const stated = lastIncarnation.get(node.name)?.ending;
    const file = files.get(last.file);
    if (stated === 'graceful') return 'graceful shutdown';
    const isCut = file?.endsMidLine && file.lines === last.line && !last.quote.text.endsWith('}');
    if (isCut && !isHabit) return 'mid-line';
    if (stated === 'fatal' || stated === 'failed-start') return 'abruptly';
    if (lasts.length === 1 || activity.lastMs === undefined) return undefined;
    if (endsWithOthers(activity, input.endMs)) return 'with the others';
    const same = alike.get(shape) ?? [];
    if (same.length >= MIN_ALIKE && same.every((other) => !endsWithOthers(other.activity, input.endMs)))
      return 'like its siblings';
    return wasBusy(activity) ? 'abruptly' : 'idle';
  };
  return new Map(
    lasts.map((entry) => {
      const ending = endingOf(entry);
      const { file, line } = entry.last;
      const isUnusual = ending === 'abruptly' || ending === 'mid-line';
      const last_line = { file, line, text: quoteRecord(entry.last, MAX_LAST_LINE_CHARS) };
      return [entry.node, { ...(ending && { ending }), ...(isUnusual && { last_line }) }];
    }),
  );
}

/** The last record that a node wrote itself. */
export function lastRecordOf(streams: readonly StreamScan[]): RecordSample | undefined {
  const [latest] = streams
    .filter(({ isStatusStream, previousLine }) => !isStatusStream && previousLine !== undefined)
    .sort((a, b) => (b.facts.activity.lastMs ?? 0) - (a.facts.activity.lastMs ?? 0));
  if (latest?.previousLine === undefined) return undefined;
  const { previousFile: file, previousLine: line, previousMs: timeMs, previousText } = latest;
  return parseSample({ file, line, timeMs, text: previousText.text });
}

function endsWithOthers({ firstMs = 0, lastMs = 0, timed }: Activity, endOfLogsMs: number): boolean {
  return endOfLogsMs - lastMs <= Math.max(TOGETHER.ms, (TOGETHER.gaps * (lastMs - firstMs)) / timed);
}

function wasBusy(activity: Activity): boolean {
  const { firstMs = 0, lastMs = 0 } = activity;
  const spanMs = lastMs - firstMs;
  return spanMs >= BUSY.ms && activity.activeWindows(firstMs, lastMs, spanMs / 10).busy >= BUSY.stretches;
}
