/**
 * Builds the data of a trace's waterfall chart, which has one bar for each span. The HTML page and the SVG file both
 * draw it.
 */

import { formatDuration, type MicrosRange, type WaterfallChart } from '#reports/trace-charts';
import type { SpanNode } from '#telemetry/spans/tree';
import { type DescribedTrace, timeExtent } from '../describe-trace.ts';
import { chooseSpans, criticalSections, label } from './layout.ts';

const MAX_SPANS = 3000;

/** The most important spans of a trace as a chart, with the span of each row. */
export function waterfallChart(
  described: DescribedTrace,
  id: string,
  maxSpans = MAX_SPANS,
): { chart: WaterfallChart; shown: SpanNode[] } {
  const { tree } = described;
  const extent = timeExtent(tree);
  const interval = (startUs = 0, endUs = 0): MicrosRange => [
    startUs - extent.startUs || 0,
    endUs - extent.startUs || 0,
  ];
  const critical = criticalSections(described);
  const shown = chooseSpans(described, maxSpans).map(({ node }) => node);
  const rows = shown.map((node, row) => {
    const { span } = node;
    const [service, operation] = [label(span.service), label(span.operation, 200)];
    const time = interval(node.startUs, node.endUs);
    const message = span.message === undefined ? '' : `: ${label(span.message, 300)}`;
    const timing = `+${formatDuration(time[0], 6)} for ${formatDuration(time[1] - time[0])}`;
    return {
      service,
      operation,
      depth: node.depth,
      time,
      critical: (critical.get(node) ?? []).map(({ startUs, endUs }) => interval(startUs, endUs)),
      isFailed: span.error,
      title: `${service}: ${operation}\n${timing}, ${span.kind}${span.error ? `\nfailed${message}` : ''}`,
      opens: `${id}-span-${row}`,
    };
  });
  const totalUs = Math.max(1, extent.endUs - extent.startUs || 1);
  return { chart: { id, totalUs, rows, hidden: tree.nodes.length - shown.length }, shown };
}
