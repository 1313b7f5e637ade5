/**
 * The HTML page of `reconstruct_trace`: one trace, or an overview of many. A `Detail` is a part of the page that opens
 * when a trace, span or service is clicked.
 */

import { flagsOf } from '#common/flags';
import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { commandLine, inPlainTerms } from '#common/safety/command-line';
import { sanitize } from '#common/safety/safe-output';
import { absolutePattern } from '#formats/files/collect-paths';
import { streamName } from '#formats/files/open-inputs';
import { type Block, type Detail, type PageDocument, section, type Text } from '#reports/document';
import { type Annotations, MAX_EVENTS, type SpanEvent } from '#telemetry/spans/readers/span-annotations';
import type { TraceRecord } from '#telemetry/spans/span';
import { normalizeId, type Span } from '#telemetry/spans/span';
import type { Flows, TraceAnswer, TraceRow } from '../answer-schema.ts';
import { reconstructTraceInput } from '../arguments.ts';
import { describeSkew } from '../clock-skew.ts';
import { loadAnnotations, matchLogRecords } from '../load-annotations.ts';
import { MIN_TRACES, type Reconstruction } from '../reconstruct-traces.ts';
import { label } from '../render/layout.ts';
import { waterfallChart } from '../render/waterfall.ts';
import { serviceMap } from './service-map.ts';
import { type DrawnTrace, formatMs, spanDetails, traceBlocks } from './trace-view.ts';

/** The number of an overview's traces that open as waterfalls. */
const MAX_TRACES = 10;
/** The most spans that are drawn for each trace after the first, to keep the page small. */
const MAX_LISTED_SPANS = 300;
const MAX_NOTES = 50;

interface PageInput {
  paths?: readonly string[] | undefined;
  analysis_id?: string | undefined;
  timezone?: string | undefined;
}

/** Adds a warning to the answer if attributes are missing from the page. */
export async function buildTracePage(
  found: Reconstruction,
  input: PageInput,
  context: RunContext,
): Promise<PageDocument> {
  const { answer } = found;
  const traces = drawTraces(found);
  const spans = traces.flatMap(({ shown }) => shown.map(({ span }) => span));
  await loadAnnotations(found, spans, context);
  const roots = new Map(spans.toReversed().map((span) => [normalizeId(span.traceId), span]));
  const logs = Map.groupBy(
    matchLogRecords(spans, found.loaded.records),
    ({ record, span }) => span ?? (record.spanId === undefined ? roots.get(record.traceId) : undefined),
  );
  const bySpan = (span: Span): Annotations | undefined =>
    withLogs(
      found.annotations.get(span),
      (logs.get(span) ?? []).map(({ record }) => record),
    );
  const suspects = (answer.suspects ?? []).map(({ service }) => service);
  const map = serviceMap(answer.trace === null || answer.flows ? found.edges : [], suspects);
  const mapSection = section('Service map of all traces', 2, [...map.blocks, ...flowBlocks(answer.flows)]);
  const [first] = traces;
  if (answer.trace !== null && first !== undefined)
    return {
      title: titleOf(first),
      blocks: [...traceBlocks(first, 2), ...mapSection, ...notes(answer)],
      details: [...spanDetails(first, bySpan, []), ...map.details],
    };
  const rows = answer.traces ?? [];
  const commandOf = await commandsFor(input, context.baseFolder);
  const listed = rows.map((row, i): Detail => {
    const trace = traces[i];
    const isWhole = trace !== undefined && (i === 0 || trace.chart.hidden === 0);
    const command = { why: 'To draw this trace on a page of its own:', command: commandOf(row.trace_id) };
    const blocks = [...(trace ? traceBlocks(trace, 3) : []), ...(isWhole ? [] : [command])];
    return { id: traceDetailId(i), title: `Trace ${label(row.trace_id)}`, blocks };
  });
  const backTo = ({ chart }: DrawnTrace): Block => ({
    paragraph: { link: 'Show the trace', opens: chart.id },
  });
  return {
    title:
      rows.length > 0 ? `Overview of ${counted(answer.summary.traces, 'trace')}` : 'Flows between services',
    blocks: [
      ...(rows.length > 0 ? verdict(answer) : []),
      ...section('Suspects', 2, [
        {
          head: ['Service', 'Score', 'Why'],
          table: (answer.suspects ?? []).map(({ service, score, why }) => [
            { strong: label(service) },
            String(score),
            label(why, 600),
          ]),
        },
      ]),
      ...mapSection,
      ...section('Traces, most anomalous first', 2, [traceTable(rows)]),
      ...(first ? section(titleOf(first), 2, traceBlocks(first, 3)) : []),
      ...notes(answer),
    ],
    details: [
      ...listed,
      ...traces.flatMap((trace) => spanDetails(trace, bySpan, [backTo(trace)])),
      ...map.details,
    ],
  };
}

/** Adds a span's log records to its annotations, as events. */
function withLogs(known: Annotations | undefined, records: readonly TraceRecord[]): Annotations | undefined {
  if (records.length === 0) return known;
  const { attributes = [], resource = [], events = [], omitted = 0 } = known ?? {};
  const logged = records.slice(0, Math.max(0, MAX_EVENTS - events.length)).map(
    ({ timeMs, message, file, line }): SpanEvent => ({
      timeUs: Math.round(timeMs * 1000),
      name: message,
      attributes: [['log', `${file}:${line}`]],
    }),
  );
  return {
    attributes,
    resource,
    events: [...events, ...logged],
    omitted: omitted + records.length - logged.length,
  };
}

const traceDetailId = (index: number): string => `trace-${index}`;
const titleOf = ({ described }: DrawnTrace): string => `Trace ${label(described.detail.trace_id)}`;

function drawTraces({ answer, described: top, describeListed }: Reconstruction): DrawnTrace[] {
  return (answer.traces ?? []).slice(0, MAX_TRACES).flatMap((_, i) => {
    const described = i === 0 ? top : describeListed(i);
    if (described === undefined) return [];
    return {
      described,
      ...waterfallChart(described, traceDetailId(i), i === 0 ? undefined : MAX_LISTED_SPANS),
    };
  });
}

function verdict({ suspects = [], summary }: TraceAnswer): Block[] {
  const [top] = suspects;
  const none =
    summary.traces < MIN_TRACES ? 'There are too few traces to rank suspects.' : 'No service stands out.';
  const read = `Read ${counted(summary.spans, 'span')} from ${counted(summary.files, 'file')}.`;
  return [
    top === undefined
      ? { paragraph: `${none} ${read}`, lead: 'info' }
      : { paragraph: ['The top suspect is ', { strong: label(top.service) }, `. ${read}`], lead: 'high' },
  ];
}

function traceTable(rows: readonly TraceRow[]): Block {
  return {
    head: ['Trace', 'Start', 'Root', 'Duration', 'Spans', 'Failed', 'Anomaly score'],
    table: rows.map(({ trace_id, start, root, duration_ms, spans, errors, anomaly_score }, i): Text[] => [
      { link: label(trace_id), opens: traceDetailId(i) },
      start ?? '',
      label(`${root?.service} ${root?.operation}`, 120),
      formatMs(duration_ms),
      String(spans),
      errors > 0 ? { badge: String(errors), tone: 'critical' } : '0',
      String(anomaly_score),
    ]),
  };
}

function flowBlocks(flows: Flows | undefined): Block[] {
  if (flows === undefined) return [];
  const totals = `${counted(flows.messages, 'message')}, ${counted(flows.unmatched_sends, 'unmatched send')}, ${counted(flows.unmatched_receives, 'unmatched receive')}, ${counted(flows.duplicates, 'duplicate')}, ${flows.reordered} out of order.`;
  const list = [
    ...flows.loops.map(
      ({ services, traces }) => `Loop in ${counted(traces, 'trace')}: ${services.join(' → ')}`,
    ),
    ...flows.broadcast_storms.map(
      ({ service, operation, messages, trace_id }) =>
        `Broadcast storm: ${service} ${operation} sent ${counted(messages, 'message')} in trace ${trace_id}`,
    ),
  ];
  return [{ paragraph: totals }, { list: list.map((line) => label(line, 600)) }];
}

/** The parameters that omissions name. */
const PARAMETER = /"(limit|trace_id)"/g;

function notes({ warnings = [], omissions = [], clock_skew = [] }: TraceAnswer): Block[] {
  const all = [
    ...omissions.map(({ what, count }) => {
      const plain = what.replace(PARAMETER, (_, name: string) => `--${name.replace('_', '-')}`);
      return `Left out: ${count === undefined ? '' : `${count} `}${inPlainTerms(plain)}`;
    }),
    ...warnings.map(inPlainTerms),
    ...clock_skew.flatMap((row) =>
      row.skew_ms === undefined ? [] : `The clock of ${row.callee} is ${describeSkew(row)}`,
    ),
  ];
  const list = all.slice(0, MAX_NOTES).map((note) => label(note, 600));
  if (all.length > list.length) list.push(`and ${all.length - list.length} more`);
  return section('Notes', 2, [{ list }]);
}

/**
 * Returns a function that gives the command to draw one trace. A pipe cannot be read again, so `FILE` stands for it.
 */
async function commandsFor(
  { paths, analysis_id, timezone }: PageInput,
  baseFolder: string,
): Promise<(id: string) => string> {
  const absolute =
    paths &&
    (await Promise.all(
      paths.map((path) => (streamName(path) === undefined ? absolutePattern(path, baseFolder) : 'FILE')),
    ));
  const flags = flagsOf(reconstructTraceInput);
  return (id) => {
    const options = sanitize({ paths: absolute, analysis_id, trace_id: id, timezone, visualize: 'html' });
    return commandLine({ tool: 'reconstruct_trace', arguments: options }, flags, []);
  };
}
