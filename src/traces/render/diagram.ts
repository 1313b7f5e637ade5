import { counted } from '../../logs/plural.ts';
import { checkOutputPath, writeOutput } from '../../safety/output-file.ts';
import type { Visualization } from '../answer.ts';
import type { DescribedTrace } from '../describe-trace.ts';
import type { TraceContext } from '../load-traces.ts';
import type { Reconstruction } from '../reconstruct-traces.ts';
import { label } from './layout.ts';
import { type PageTable, renderPage } from './page.ts';
import { drawSpaceTime, writeSpaceTime } from './space-time.ts';
import { drawSequence, drawTimeline, drawTree } from './text-diagrams.ts';
import { drawWaterfall } from './waterfall-svg.ts';

/** A diagram: its form in the answer, and the file content if a file is written. */
interface Diagram {
  shown: Visualization;
  file: string | undefined;
}

/**
 * Draws the requested diagram, if any. Text diagrams take at most `maxBytes`. A file gets the waterfall of the
 * trace, or the space-time diagram of the vector clocks if that was requested or there is no trace.
 */
export function drawDiagram(
  found: Reconstruction,
  kind: string,
  path: string | undefined,
  maxBytes: number,
): Diagram | undefined {
  if (kind === 'none' && path === undefined) return undefined;
  const { described, orders } = found;
  const file = path === undefined ? undefined : drawFile(found, kind, path);
  const text = drawText(kind, described, orders, maxBytes);
  if (text === undefined && file === undefined)
    return { shown: { format: kind, text: emptyMessage(kind) }, file: undefined };
  const format = kind === 'none' ? (path?.endsWith('.svg') === true ? 'svg' : 'html') : kind;
  return {
    shown: {
      format,
      ...(text !== undefined && { text }),
      ...(file !== undefined && path !== undefined && { path }),
    },
    file,
  };
}

function emptyMessage(kind: string): string {
  return kind === 'space-time'
    ? 'nothing to draw: no log with vector clocks was read (tree, timeline, sequence and html draw spans)'
    : 'nothing to draw: no spans were read (space-time draws logs with vector clocks)';
}

function drawText(
  kind: string,
  described: DescribedTrace | undefined,
  orders: Reconstruction['orders'],
  maxBytes: number,
): string | undefined {
  if (kind === 'space-time') {
    const [order] = orders;
    return order === undefined ? undefined : writeSpaceTime(order, maxBytes);
  }
  if (described === undefined) return undefined;
  if (kind === 'tree') return drawTree(described, maxBytes);
  if (kind === 'timeline') return drawTimeline(described, maxBytes);
  if (kind === 'sequence') return drawSequence(described, maxBytes);
  return undefined;
}

function drawFile(found: Reconstruction, kind: string, path: string): string | undefined {
  const { described, orders } = found;
  const isSvg = path.toLowerCase().endsWith('.svg');
  const [order] = orders;
  if (order !== undefined && (kind === 'space-time' || described === undefined)) {
    const svg = drawSpaceTime(order);
    const summary = `${counted(order.hosts.length, 'host')}, ${counted(order.events.length, 'event')}, ${counted(order.messages.length, 'message')}`;
    return isSvg
      ? svg
      : renderPage({ kind: 'space-time', title: 'Space-time diagram', summary, svg, tables: [] });
  }
  if (described === undefined) return undefined;
  const svg = drawWaterfall(described);
  if (isSvg) return svg;
  const { detail } = described;
  const summary = `${detail.start ?? ''} ${detail.duration_ms} ms, ${counted(detail.span_count, 'span')}, services: ${label(detail.services.join(', '), 300)}`;
  const title = `Trace ${label(detail.trace_id)}`;
  return renderPage({ kind: 'waterfall', title, summary, svg, tables: pageTables(described) });
}

function pageTables({ detail }: DescribedTrace): PageTable[] {
  return [
    {
      title: 'Bottlenecks',
      head: ['Service', 'Operation', 'Critical path time (ms)', 'Share', 'Saves, ms'],
      rows: detail.bottlenecks.map((row) => [
        row.service,
        row.operation,
        row.critical_ms,
        row.share,
        row.saves_ms,
      ]),
    },
    {
      title: 'Anomalies',
      head: ['Type', 'Severity', 'Service', 'What', 'Evidence'],
      rows: detail.anomalies.map((row) => [row.type, row.severity, row.service, row.summary, row.evidence]),
    },
  ];
}

/** Validates the output path: `output_path`, or a default name for `html`. Undefined if no file is written. */
export async function checkDiagramPath(
  requested: { output_path?: string | undefined; visualize: string },
  context: TraceContext,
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

/** Writes to a path returned by {@link checkDiagramPath}. */
export async function writeDiagram(path: string, body: string): Promise<void> {
  await writeOutput(path, body, 'output_path');
}
