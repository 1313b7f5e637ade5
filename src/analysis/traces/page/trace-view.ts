/**
 * The part of an HTML page that shows one trace: its waterfall chart, its tables, and for each span a *detail*, which
 * opens when the span is clicked.
 */

import { counted } from '#common/plural';
import { andMore } from '#common/shorten';
import { type Block, type Detail, type Inline, section, type Text } from '#reports/document';
import { formatDuration, type WaterfallChart, type WaterfallRow } from '#reports/trace-charts';
import type { Annotations, Attribute } from '#telemetry/spans/readers/span-annotations';
import type { Span } from '#telemetry/spans/span';
import { type SpanNode, selfUs } from '#telemetry/spans/tree';
import { type DescribedTrace, formatTimestamp } from '../describe-trace.ts';
import { label, percent } from '../render/layout.ts';

/** A trace with its chart. `shown` has the span of each row. */
export interface DrawnTrace {
  described: DescribedTrace;
  chart: WaterfallChart;
  shown: SpanNode[];
}

const MAX_LINKS = 20;
const MAX_SPAN_LINKS = 3;

export const formatMs = (ms: number): string => formatDuration(ms * 1000);

/**
 * The summary, chart and tables of a trace.
 * @param level the level of the headings above the tables
 */
export function traceBlocks({ described, chart, shown }: DrawnTrace, level: 2 | 3): Block[] {
  const { detail, tree } = described;
  const root = tree.roots[0]?.span;
  const failed = tree.nodes.filter(({ span }) => span.error).length;
  const opens = new Map(shown.map(({ span }, row) => [span.spanId, chart.rows[row]?.opens]));
  const spanLinks = (ids: readonly string[]): Inline[] => [
    ...ids.slice(0, MAX_SPAN_LINKS).flatMap((id) => {
      const detailId = opens.get(id);
      return [detailId === undefined ? label(id) : { link: label(id), opens: detailId }, ' '];
    }),
    ids.length > MAX_SPAN_LINKS ? `and ${ids.length - MAX_SPAN_LINKS} more` : '',
  ];
  const facts = `${formatMs(detail.duration_ms)}${detail.start === undefined ? '' : ` from ${detail.start}`}, ${counted(detail.span_count, 'span')} in ${counted(detail.services.length, 'service')}, ${failed || 'none'} failed.`;
  const limit = `${counted(chart.hidden, 'less significant span is', 'less significant spans are')} not drawn.`;
  const skew = (detail.adjusted_skew ?? []).map(
    ({ service, skew_ms }) => `${label(service)} ${formatMs(skew_ms)}`,
  );
  return [
    {
      paragraph: [{ strong: label(`${root?.service} ${root?.operation}`, 200) }, `: ${facts}`],
      lead: failed > 0 ? 'critical' : 'info',
    },
    { chart: 'waterfall', label: 'Waterfall of the trace', data: chart },
    ...(chart.hidden > 0 ? [{ paragraph: { faint: limit } }] : []),
    ...(skew.length > 0 ? [{ paragraph: { faint: `Times are raw. Clock skew: ${skew.join(', ')}.` } }] : []),
    ...section('Anomalies', level, [
      {
        head: ['Severity', 'Type', 'Service', 'What', 'Evidence', 'Spans'],
        table: detail.anomalies.map(({ severity, type, service, summary, evidence, span_ids }) => [
          { badge: severity, tone: severity },
          type,
          label(service),
          label(summary, 300),
          label(evidence, 300),
          spanLinks(span_ids),
        ]),
      },
    ]),
    ...section('Bottlenecks', level, [
      {
        head: ['Service', 'Operation', 'On the critical path', 'Share', 'Time saved without it'],
        table: detail.bottlenecks.map(({ service, operation, critical_ms, share, saves_ms }) => [
          label(service),
          label(operation, 200),
          formatMs(critical_ms),
          percent(share),
          formatMs(saves_ms),
        ]),
      },
    ]),
  ];
}

/** @param footer ends each detail */
export function spanDetails(
  { chart, shown }: DrawnTrace,
  annotationsOf: (span: Span) => Annotations | undefined,
  footer: readonly Block[],
): Detail[] {
  const rows = new Map(shown.map((node, i) => [node, chart.rows[i]]));
  return shown.flatMap((node) => {
    const [{ span }, row] = [node, rows.get(node)];
    if (row === undefined) return [];
    const parent = node.parent && rows.get(node.parent);
    const failure = `Failed${span.message ? `: ${label(span.message, 300)}` : ''}`;
    const blocks: Block[] = [
      ...(span.error ? [{ paragraph: failure, lead: 'critical' as const }] : []),
      { paragraph: timing(span, row, selfUs(node), chart.totalUs) },
      { paragraph: identity(span, parent) },
      ...annotationBlocks(annotationsOf(span), span),
      ...footer,
    ];
    return { id: row.opens, title: `${row.service} ${row.operation}`, blocks };
  });
}

function timing(span: Span, { time, critical }: WaterfallRow, ownUs: number, totalUs: number): string {
  const share = (us: number): string => `${formatDuration(us)} (${percent(us / totalUs)})`;
  const criticalUs = critical.reduce((sum, [from, to]) => sum + to - from, 0);
  const timestamp = formatTimestamp(span.startUs);
  return [
    timestamp === undefined
      ? 'Has no start time.'
      : `Starts at +${formatDuration(time[0], 6)} (${timestamp}).`,
    Number.isNaN(span.durationUs)
      ? 'Has no end time.'
      : `Takes ${share(time[1] - time[0])}, self time ${share(ownUs)}.`,
    criticalUs > 0
      ? `On the critical path for ${share(criticalUs)}.`
      : 'No time of its own on the critical path.',
  ].join(' ');
}

function identity({ spanId, kind, host, peer, links = [] }: Span, parent: WaterfallRow | undefined): Text {
  const more = andMore(links.length - MAX_LINKS);
  const linked = links.slice(0, MAX_LINKS).map((link) => label(link));
  return [
    'Span ',
    { code: label(spanId) },
    `, ${kind}`,
    host === undefined ? '' : `, on ${label(host)}`,
    peer === undefined ? '' : `, calls ${label(peer)}`,
    linked.length > 0 ? `, linked to ${linked.join(', ')}${more}` : '',
    ...(parent
      ? [', child of ', { link: `${parent.service} ${parent.operation}`, opens: parent.opens }]
      : []),
  ];
}

function annotationBlocks(annotations: Annotations | undefined, span: Span): Block[] {
  if (annotations === undefined)
    return [{ paragraph: { faint: 'Its attributes and events were not read.' } }];
  const { attributes, events, resource, omitted } = annotations;
  const pairs = (list: readonly Attribute[]): Block => ({
    head: ['Key', 'Value'],
    table: list.map(([key, value]) => [key, { code: value }]),
  });
  const offset = (us: number): string =>
    Number.isNaN(us) ? '' : `${us < 0 ? '' : '+'}${formatDuration(us)}`;
  const eventRows = [...events]
    .sort((a, b) => a.timeUs - b.timeUs || 0)
    .map((event): Text[] => [
      offset(event.timeUs - span.startUs),
      event.name,
      {
        code: event.attributes.map(([key, value]) => `${key}: ${value}`).join('\n'),
      },
    ]);
  const blocks = [
    ...section('Attributes', 3, [pairs(attributes)]),
    ...section('Events', 3, [{ head: ['In the span', 'Event', 'Attributes'], table: eventRows }]),
    ...section('Resource', 3, [pairs(resource)]),
  ];
  if (omitted > 0)
    blocks.push({
      paragraph: {
        faint: `${counted(omitted, 'more attribute or event', 'more attributes and events')} not shown.`,
      },
    });
  return blocks.length > 0 ? blocks : [{ paragraph: { faint: 'It has no attributes or events.' } }];
}
