import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { lengthOf, type Period } from '../../common/interval.ts';
import { iso } from '../../common/iso.ts';
import { once } from '../../common/once.ts';
import type { FileReport } from '../../logs/event.ts';
import { shapeOf } from '../../logs/templates/shape.ts';
import type { LoadedDumps } from '../../system/dumps/load-dumps.ts';
import type { Node } from '../../system/node.ts';
import type { LoadedSystem } from '../../system/objects/load-system.ts';
import type { Change } from '../changes/change.ts';
import { parseSample, quoteRecord, recordBody } from '../changes/record-text.ts';
import type { Downtime } from '../lifecycle/downtime.ts';
import type { Silence } from '../lifecycle/silence.ts';
import { type Excerpt, excerptOf } from '../read/excerpt.ts';
import type { SignalReader } from '../read/read-signals.ts';
import type { BuiltEvidence } from '../records/nodes/build-evidence.ts';
import type { NodeActivity } from '../records/nodes/evidence.ts';
import type { StreamScan } from '../records/pass/stream-scan.ts';
import type { RecordSample } from '../records/stores/record-sample.ts';
import type { Activity } from '../summary/activity.ts';
import { requestedCounts } from '../summary/requested-counts.ts';
import type { NodeSummary } from './answer-schema.ts';
import type { Analysis } from './types.ts';

/** Totals for all files and nodes. It includes each node's longest silence in `downtime`. */
export function summarize(
  built: BuiltEvidence,
  reports: readonly FileReport[],
  endings: ReadonlyMap<Node, Ending>,
  downtime: readonly Downtime[],
): Analysis['summary'] {
  const formats = new Map<string, { files: number; lines: number }>();
  const total = { lines: 0, bytes: 0, unparsed: 0 };
  for (const report of reports) {
    total.lines += report.lines;
    total.bytes += report.bytes;
    total.unparsed += report.unparsed;
    for (const [format, lines] of report.formats) {
      const known = formats.get(format) ?? { files: 0, lines: 0 };
      formats.set(format, { files: known.files + 1, lines: known.lines + lines });
    }
  }
  const all = [...built.streamsOf.values()].map((streams) => ({ requested: requestedCounts(...streams) }));
  const { records, firstMs: startMs = 0, lastMs: endMs = 0 } = requestedCounts(...all);
  const silences = groupBy(
    downtime.filter((one) => one.kind === 'silence'),
    ({ node }) => node.name,
  );
  return {
    files: reports.length,
    lines: total.lines,
    bytes: total.bytes,
    events: records,
    unparsed_lines: total.unparsed,
    ...(endMs > 0 && { start: iso(startMs), end: iso(endMs) }),
    formats: [...formats]
      .map(([format, counts]) => ({ format, ...counts }))
      .sort((a, b) => b.lines - a.lines),
    nodes: [...built.streamsOf].map(([node, streams]) => {
      const silence = longestSilence(silences.get(node.name) ?? [], built.input.activity.get(node));
      return { ...nodeSummary(node, streams), ...endings.get(node), ...(silence && { silence }) };
    }),
  };
}

/** Adds the spans and the metrics to the totals of the logs. `tested` is the time of all tested inputs. */
export function withSignals(
  logs: Analysis['summary'],
  signals: SignalReader,
  tested: Period,
): Analysis['summary'] {
  const { files, formats, spans, metrics } = signals;
  // If nothing was tested, as with spans of agent conversations, use the period of the signals.
  const span = (tested.endMs > 0 ? undefined : signals.periods()[0]) ?? tested;
  if (formats.length === 0) return logs;
  return {
    ...logs,
    files: logs.files + files.length,
    bytes: logs.bytes + sumBy(files, ({ bytes }) => bytes),
    ...(spans.count > 0 && { spans: spans.count }),
    ...(metrics && { series: metrics.series.length }),
    ...(span.endMs > 0 && { start: iso(span.startMs), end: iso(span.endMs) }),
    formats: [...logs.formats, ...formats].sort((a, b) => b.lines - a.lines),
  };
}

function nodeSummary(node: Node, streams: readonly StreamScan[]): NodeSummary {
  const files = new Set(streams.flatMap((stream) => [...stream.files]));
  const { records, errors, warnings, firstMs, lastMs = 0 } = requestedCounts(...streams);
  const timed = firstMs !== undefined && { start: iso(firstMs), end: iso(lastMs) };
  return { node: node.name, files: [...files], lines: records, errors, warnings, ...timed };
}

const RESUME_MS = 1_000;

/** A node's longest unusual gap, and how many lines followed it. No single log line shows this. */
function longestSilence(
  silences: readonly Silence[],
  activity: NodeActivity | undefined,
): NodeSummary['silence'] {
  const [longest, ...others] = silences
    .flatMap(({ endMs, ...one }) => (endMs === undefined || one.expected === 0 ? [] : { ...one, endMs }))
    .sort((a, b) => lengthOf(b) - lengthOf(a));
  if (longest === undefined) return undefined;
  const { startMs, endMs, expected } = longest;
  return {
    start: iso(startMs),
    end: iso(endMs),
    lines_expected: Math.round(expected),
    lines_in_next_second: activity?.count(endMs, endMs + RESUME_MS) ?? 0,
    ...(others.length > 0 && { others: others.length }),
  };
}

/** How a node's log ends, and its last line where that is unusual. */
export type Ending = Pick<NodeSummary, 'ending' | 'last_line'>;

/** A log ends with the others if it ends within this time, or this many of its mean gaps, of the last one. */
const END_TOLERANCE = { ms: 5_000, gaps: 10 };
const MIN_SAME_ENDINGS = 3;
const MAX_LAST_LINE_CHARS = 140;

/** Classifies how each node's log ends. `files`: the read reports by file name. */
export function logEndings(
  { streamsOf, streamStats, input }: BuiltEvidence,
  changes: readonly Change[],
  files: ReadonlyMap<string, Pick<FileReport, 'endsMidLine' | 'lines'>>,
): Map<Node, Ending> {
  const finalEvents = new Map(
    changes.flatMap(({ event, nodes, isOngoing }) =>
      event && isOngoing ? [[nodes[0], event] as const] : [],
    ),
  );
  const logs = [...streamsOf].flatMap(([node, streams]) => {
    const excerpt = lastExcerpt(streams);
    const activity = streamStats.get(node)?.activity;
    return excerpt && activity ? [{ node, excerpt, activity, last: once(() => parseSample(excerpt)) }] : [];
  });
  const endingLikeSiblings = once(() => {
    const alike = [...groupBy(logs, ({ last }) => shapeOf(recordBody(last()))).values()];
    const endsEarly = ({ activity }: (typeof logs)[number]): boolean =>
      !endsWithOthers(activity, input.endMs);
    return new Set(alike.filter((same) => same.length >= MIN_SAME_ENDINGS && same.every(endsEarly)).flat());
  });
  // If no file ends in a line break, that comes from how they were saved.
  const allEndMidLine = files.size > 1 && [...files.values()].every(({ endsMidLine }) => endsMidLine);
  const classify = (log: (typeof logs)[number]): Ending['ending'] => {
    const { node, excerpt, last, activity } = log;
    const stated = finalEvents.get(node.name);
    const file = files.get(excerpt.file);
    if (stated === 'shutdown') return 'graceful shutdown';
    const isTruncated =
      file?.endsMidLine &&
      file.lines === excerpt.line &&
      !excerpt.content &&
      !last().quote.text.endsWith('}');
    if (isTruncated && !allEndMidLine) return 'mid-line';
    if (stated === 'exited') return 'abruptly';
    if (logs.length === 1 || activity.isCut || activity.lastMs === undefined) return undefined;
    if (endsWithOthers(activity, input.endMs)) return 'with the others';
    if (endingLikeSiblings().has(log)) return 'like its siblings';
    return stated === 'silent' ? 'abruptly' : 'idle';
  };
  return new Map(
    logs.map((log): [Node, Ending] => {
      const ending = classify(log);
      if (ending !== 'abruptly' && ending !== 'mid-line') return [log.node, { ...(ending && { ending }) }];
      const { file, line } = log.excerpt;
      return [
        log.node,
        { ending, last_line: { file, line, text: quoteRecord(log.last(), MAX_LAST_LINE_CHARS) } },
      ];
    }),
  );
}

/** The last record that a node wrote. */
export function lastRecord(streams: readonly StreamScan[]): RecordSample | undefined {
  const excerpt = lastExcerpt(streams);
  return excerpt && parseSample(excerpt);
}

function lastExcerpt(streams: readonly StreamScan[]): Excerpt | undefined {
  const [latest] = streams
    .filter(({ previousLine }) => previousLine !== undefined)
    .sort((a, b) => (b.stats.activity.lastMs ?? 0) - (a.stats.activity.lastMs ?? 0));
  if (latest?.previousLine === undefined) return undefined;
  const { previousFile: file, previousLine: line, previousMs: timeMs, previousText } = latest;
  return excerptOf(file, previousText.at(line, timeMs));
}

function endsWithOthers({ firstMs = 0, lastMs = 0, timed }: Activity, endOfLogsMs: number): boolean {
  return (
    endOfLogsMs - lastMs <= Math.max(END_TOLERANCE.ms, (END_TOLERANCE.gaps * (lastMs - firstMs)) / timed)
  );
}

/** Adds the files of state and their objects to the totals. */
export function withState(
  logs: Analysis['summary'],
  { cluster, aside, logs: mixed, lines }: LoadedSystem,
): Analysis['summary'] {
  if (cluster === undefined) return logs;
  const counted = new Set(mixed.map(({ path }) => path));
  const states = aside.filter(({ state }) => state);
  const added = states.filter(({ path }) => !counted.has(path));
  return {
    ...logs,
    files: logs.files + added.length,
    bytes: logs.bytes + sumBy(added, ({ bytes }) => bytes),
    ...(cluster.objects.length > 0 && { objects: cluster.objects.length }),
    formats: [...logs.formats, { format: 'objects', files: states.length, lines }].sort(
      (a, b) => b.lines - a.lines,
    ),
  };
}

/** Adds the dumps and their files to the totals. */
export function withDumps(
  logs: Analysis['summary'],
  { dumps, aside, lines }: LoadedDumps,
): Analysis['summary'] {
  if (dumps.length === 0) return logs;
  const files = new Set(dumps.map(({ place }) => place.file)).size;
  return {
    ...logs,
    files: logs.files + aside.length,
    bytes: logs.bytes + sumBy(aside, ({ bytes }) => bytes),
    dumps: dumps.length,
    formats: [...logs.formats, { format: 'dump', files, lines }].sort((a, b) => b.lines - a.lines),
  };
}
