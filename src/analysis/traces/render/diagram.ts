/**
 * Chooses and draws the diagram that `visualize` and `output_path` of `reconstruct_trace` ask for: as text in the
 * answer, or as an HTML or SVG file. *Flows* are the messages between services over all traces.
 */

import type { RunContext } from '#common/run-context';
import { checkOutputPath, writeOutput } from '#common/safety/output-file';
import type { Visualization } from '../answer-schema.ts';
import type { TraceArguments } from '../arguments.ts';
import type { DescribedTrace } from '../describe-trace.ts';
import type { Reconstruction } from '../reconstruct-traces.ts';
import { SpanLabels } from '../text/span-labels.ts';
import { SpanTree } from '../text/span-tree.ts';
import { drawFlowSequence, drawFlowTree } from './flow-diagrams.ts';
import { label } from './layout.ts';
import { drawSpaceTime, spaceTimeChart, writeSpaceTime } from './space-time.ts';
import { drawMessages, drawSequence, drawTimeline, maxLines } from './text-diagrams.ts';
import { waterfallChart } from './waterfall.ts';
import { drawWaterfall } from './waterfall-svg.ts';

/** The part of an answer that a text diagram may take. */
const TEXT_SHARE = { fields: 1 / 3, text: 1 / 2 };

/** The arguments, with the defaults that depend on the caller. */
type DiagramArguments = TraceArguments & { format: keyof typeof TEXT_SHARE; max_bytes: number };

/**
 * Draws the requested diagram, if any, and writes its file. The file shows the traces, or the space-time diagram of the
 * vector clocks if that was requested or there is no trace. Adds a warning to the answer if a page is incomplete.
 * @param path from {@link checkDiagramPath}
 */
export async function drawDiagram(
  found: Reconstruction,
  args: DiagramArguments,
  path: string | undefined,
  context: RunContext,
): Promise<Visualization | undefined> {
  const kind = args.visualize;
  if (kind === 'none' && path === undefined) return undefined;
  const isSvg = path?.toLowerCase().endsWith('.svg') === true;
  const text = drawText(found, args);
  const file = path === undefined ? undefined : await drawFile(found, args, isSvg, context);
  const format = kind === 'none' ? (isSvg ? 'svg' : 'html') : kind;
  if (path === undefined || file === undefined) return { format: kind, text: text ?? emptyMessage(kind) };
  await writeOutput(path, file, 'output_path');
  return { format, ...(text !== undefined && { text }), path };
}

function emptyMessage(kind: string): string {
  return kind === 'space-time'
    ? 'nothing to draw: no log with vector clocks was read (tree, timeline, sequence and html draw spans)'
    : 'nothing to draw: no spans were read (space-time draws logs with vector clocks)';
}

function drawText(found: Reconstruction, args: DiagramArguments): string | undefined {
  const { visualize: kind, format } = args;
  const maxBytes = args.max_bytes * TEXT_SHARE[format];
  const isRequested = args.trace_id !== undefined;
  const { answer, described, orders, graph, edges, loaded } = found;
  if (kind === 'space-time') return orders[0] && writeSpaceTime(orders[0], maxBytes);
  const hasFlows = answer.flows !== undefined && edges.length > 0;
  // Spans built from recorded network messages mostly form traces of one request, so draw all messages in order.
  const isWire = loaded.formats.size === 1 && loaded.formats.has('wire');
  if (kind === 'sequence' && isWire && !hasFlows && !isRequested) return drawMessages(loaded.wire, maxBytes);
  if (kind === 'sequence')
    return hasFlows && !isRequested
      ? drawFlowSequence(edges, maxBytes)
      : described && drawSequence(described, graph, maxBytes);
  if (kind !== 'tree' && kind !== 'timeline') return undefined;
  // The text answer already has the tree and the flows.
  if (format === 'text' && kind === 'tree') return described || hasFlows ? '' : undefined;
  const drawTrace = kind === 'tree' ? drawTree : drawTimeline;
  if (!hasFlows || format === 'text') return described && drawTrace(described, maxBytes);
  const flows = `Flows\n${drawFlowTree(edges, described ? maxBytes / 2 : maxBytes)}`;
  if (described === undefined) return flows;
  const trace = drawTrace(described, maxBytes - Buffer.byteLength(flows));
  return `${flows}\n\nTrace ${label(described.detail.trace_id)}\n${trace}`;
}

function drawTree(described: DescribedTrace, maxBytes: number): string {
  const tree = new SpanTree(described, new SpanLabels(described.tree));
  // A line for the hidden spans may follow each row.
  const rows = tree.rows <= maxLines(maxBytes) ? tree.rows : Math.ceil(maxLines(maxBytes) / 2);
  return [tree.title, ...tree.lines(rows)].join('\n');
}

async function drawFile(
  found: Reconstruction,
  args: TraceArguments,
  isSvg: boolean,
  context: RunContext,
): Promise<string | undefined> {
  const { described, orders, edges } = found;
  const order = args.visualize === 'space-time' || described === undefined ? orders[0] : undefined;
  if (isSvg && order !== undefined) return drawSpaceTime(spaceTimeChart(order));
  if (isSvg) return described && drawWaterfall(waterfallChart(described, 'trace').chart);
  if (order === undefined && described === undefined && edges.length === 0) return undefined;
  const { renderHtmlPage } = await import('#reports/html');
  const document =
    order === undefined
      ? await (await import('../page/trace-page.ts')).buildTracePage(found, args, context)
      : (await import('../page/space-time-page.ts')).buildSpaceTimePage(order, orders.length);
  return renderHtmlPage(document, 'trace');
}

/** Validates the output path: `output_path`, or a default name for `html`. Undefined if no file is written. */
export async function checkDiagramPath(
  requested: TraceArguments,
  context: RunContext,
): Promise<string | undefined> {
  const path = requested.output_path ?? (requested.visualize === 'html' ? 'dsdebug-trace.html' : undefined);
  if (path === undefined) return undefined;
  return checkOutputPath(path, {
    parameter: 'output_path',
    endings: ['.html', '.svg'],
    baseFolder: context.baseFolder,
    ...(context.mayRead && { mayRead: context.mayRead }),
  });
}
