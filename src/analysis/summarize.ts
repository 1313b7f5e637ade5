import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import type { FileReport } from '../logs/event.ts';
import { factCollectors, type StreamScan } from '../scan/stream-scan.ts';
import type { Node } from '../topology/node.ts';
import type { Analysis, NodeSummary } from './finding.ts';
import { iso } from './iso.ts';
import type { Ending } from './log-endings.ts';
import { silenceOf } from './silence-of.ts';

/** Counts over all files and nodes; where no cause is sure, their unusual silences too. */
export function summarize(
  built: BuiltEvidence,
  reports: readonly FileReport[],
  endings: ReadonlyMap<Node, Ending>,
  isSure: boolean,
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
  const { startMs, endMs } = built.input;
  return {
    files: reports.length,
    lines: total.lines,
    bytes: total.bytes,
    events: recordsOf(built),
    unparsed_lines: total.unparsed,
    ...(endMs > 0 && { start: iso(startMs), end: iso(endMs) }),
    formats: [...formats]
      .map(([format, counts]) => ({ format, ...counts }))
      .sort((a, b) => b.lines - a.lines),
    nodes: [...built.streamsOf].map(([node, streams]) => {
      const silence = isSure ? undefined : silenceOf(built.input, node);
      return { ...nodeSummary(node, streams), ...endings.get(node), ...(silence && { silence }) };
    }),
  };
}

/** Records that were analysed: those within the time asked for. */
function recordsOf({ streamsOf }: BuiltEvidence): number {
  let records = 0;
  for (const streams of streamsOf.values()) for (const stream of streams) records += stream.records;
  return records;
}

function nodeSummary(node: Node, streams: readonly StreamScan[]): NodeSummary {
  const files = new Set<string>();
  let lines = 0;
  let errors = 0;
  let warnings = 0;
  let firstMs = Number.POSITIVE_INFINITY;
  let lastMs = Number.NEGATIVE_INFINITY;
  for (const stream of streams) {
    for (const file of stream.files) files.add(file);
    lines += stream.records;
  }
  for (const { activity } of streams.flatMap(factCollectors)) {
    errors += activity.errors;
    warnings += activity.warnings;
    if (activity.firstMs !== undefined) firstMs = Math.min(firstMs, activity.firstMs);
    if (activity.lastMs !== undefined) lastMs = Math.max(lastMs, activity.lastMs);
  }
  const timed = Number.isFinite(firstMs) && { start: iso(firstMs), end: iso(lastMs) };
  return { node: node.name, files: [...files], lines, errors, warnings, ...timed };
}
