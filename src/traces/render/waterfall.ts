import { formatDuration, type Interval, type WaterfallChart } from '../../pages/trace-charts.ts';
import { type DescribedTrace, timeExtent } from '../describe-trace.ts';
import { chooseSpans, criticalSections, label } from './layout.ts';

const MAX_SPANS = 3000;

/** The most important spans of a trace as a chart, with the index of each row in the tree. */
export function waterfallChart(
  described: DescribedTrace,
  id: string,
  maxSpans = MAX_SPANS,
): { chart: WaterfallChart; shown: number[] } {
  const { tree } = described;
  const extent = timeExtent(tree);
  const interval = (startUs = 0, endUs = 0): Interval => [
    startUs - extent.startUs || 0,
    endUs - extent.startUs || 0,
  ];
  const critical = criticalSections(described);
  const shown = chooseSpans(described, maxSpans).map(({ at }) => at);
  const rows = shown.flatMap((at) => {
    const span = tree.spans[at];
    if (span === undefined) return [];
    const [service, operation] = [label(span.service), label(span.operation, 200)];
    const time = interval(tree.startUs[at], tree.endUs[at]);
    const message = span.message === undefined ? '' : `: ${label(span.message, 300)}`;
    const timing = `+${formatDuration(time[0], 6)} for ${formatDuration(time[1] - time[0])}`;
    return {
      service,
      operation,
      depth: tree.depth[at] ?? 0,
      time,
      critical: (critical.get(at) ?? []).map(({ startUs, endUs }) => interval(startUs, endUs)),
      isFailed: span.error,
      title: `${service}: ${operation}\n${timing}, ${span.kind}${span.error ? `\nfailed${message}` : ''}`,
      opens: `${id}-span-${at}`,
    };
  });
  const totalUs = Math.max(1, extent.endUs - extent.startUs || 1);
  return { chart: { id, totalUs, rows, hidden: tree.spans.length - shown.length }, shown };
}
