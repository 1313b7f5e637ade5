/** What a report says about requests: the figures of an episode, whom it reaches, and the state of each service. */

import { duration, percent } from '../../../common/format-numbers.ts';
import { counted } from '../../../common/plural.ts';
import type { Block, Text } from '../../../pages/document.ts';
import { type Share, shareOf } from '../../../requests/split.ts';
import type { EpisodeRow, ServiceRow } from '../answer-schema.ts';
import type { RequestFigure } from '../chart-data.ts';
import { describeNodes } from '../explain/fragments.ts';

const OPEN_SERVICES = 12;

export function episodeFacts({ reaches = [], unchanged = [], trace_id: traceId }: EpisodeRow): Block[] {
  const list = (label: string, items: readonly string[]): Block[] =>
    items.length > 0 ? [{ paragraph: { strong: label } }, { list: items }] : [];
  return [
    ...list('It reaches', reaches),
    ...list('What stayed flat', unchanged),
    ...(traceId ? [{ paragraph: [{ strong: 'A typical trace:' }, ' ', { code: traceId }] }] : []),
  ];
}

/** The chart, the split by attribute, and the numbers of the chart. */
export function figureBlocks({ row, chart, phases, split }: RequestFigure): Block[] {
  const { problem } = chart;
  const bad = `${problem.charAt(0).toUpperCase()}${problem.slice(1)}`;
  const describe = (share: Share): Text => [
    { strong: percent(shareOf(share)) },
    ` (${Math.round(share.bad)} of ${Math.round(share.all)})`,
  ];
  const splitRows = split.map(({ condition, inside, outside }, i): Text[] => [
    [{ code: condition }, i === split.length - 1 ? { faint: ' (selected)' } : ''],
    describe(inside),
    describe(outside),
    { chart: 'shares', label: 'Both shares as bars', data: [inside, outside].map(shareOf) },
  ]);
  const names = phases.length > 1 ? ['selected', 'other'] : ['all'];
  const phaseRows = phases.flatMap((own, group) =>
    own.map(({ phase, rate, share, median, p95 }): Text[] => [
      names[group] ?? '',
      phase,
      String(Number(rate.toPrecision(2))),
      share === null ? '' : percent(share),
      ...[median, p95].map(latencyCell),
    ]),
  );
  return [
    { paragraph: [{ strong: describeNodes(row) }, ' ', { code: row.text }] },
    { chart: 'requests', label: `Rate, ${problem} share and latency of the requests over time`, data: chart },
    { head: ['Only where', `${bad} there`, `${bad} elsewhere`, ''], table: splitRows, chartColumn: 3 },
    {
      summary: 'Rate and latency in numbers',
      folded: [{ head: ['Requests', 'When', 'Per minute', bad, 'Median', 'p95'], table: phaseRows }],
    },
  ];
}

export function serviceTables(services: readonly ServiceRow[]): Block[] {
  const head = ['Service', 'Requests', 'Per minute', 'Failed', 'Median', 'p95', 'p99'];
  const rows = services.map((row) => [
    row.service,
    String(row.requests),
    String(row.per_minute),
    percent(row.failed / row.requests),
    ...[row.p50_ms, row.p95_ms, row.p99_ms].map(latencyCell),
  ]);
  const more = rows.slice(OPEN_SERVICES);
  return [
    { head, table: rows.slice(0, OPEN_SERVICES) },
    { summary: counted(more.length, 'more service'), folded: [{ head, table: more }] },
  ];
}

function latencyCell(ms: number | null | undefined): string {
  return typeof ms === 'number' ? duration(ms) : '';
}
