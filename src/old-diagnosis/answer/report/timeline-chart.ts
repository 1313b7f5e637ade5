/** Arranges the lanes, findings and changes of an analysis as charts. */

import { withoutDay } from '../../../common/format-numbers.ts';
import { counted } from '../../../common/plural.ts';
import { truncateText } from '../../../common/shorten.ts';
import type { Lane, TimelineChart } from '../../../pages/charts.ts';
import type { Block } from '../../../pages/document.ts';
import type { AnalysisAnswer, ChangeRow } from '../answer-schema.ts';
import { type ChartData, isIncident, periodsOf } from '../chart-data.ts';
import { describeChange, describeRole } from '../explain/fragments.ts';
import type { ContextLines } from './context-lines.ts';

const OPEN_LANES = 10;
/** The number of unaffected nodes shown next to the affected ones, for comparison. */
const HEALTHY_LANES = 2;
const MAX_FOLDED_LANES = 300;
const MAX_SPANS = 8;

/** The timeline charts, affected nodes first. With many nodes, the rest share one lane and get a folded chart. */
export function timelineCharts(
  answer: AnalysisAnswer,
  { views, lanes }: ChartData,
  lines: ContextLines,
): Block[] {
  const logs = views.at(-1);
  if (logs === undefined)
    return [{ paragraph: { faint: 'The records have no times, so there is no timeline.' } }];
  const findings = answer.findings.filter(isIncident).slice(0, MAX_SPANS);
  const culprits = new Set(findings.flatMap((finding) => (finding.confirmed ? finding.culprits : [])));
  const changes = (answer.changes ?? []).filter(({ count }) => count > 0);
  const { ordered, affected } = orderLanes(lanes, answer, changes);
  const chartOf = (shown: readonly Lane[], spans: TimelineChart['spans']): Block => {
    const data: TimelineChart = {
      views,
      lanes: shown.map((lane) => ({ ...lane, isCulprit: culprits.has(lane.node) })),
      spans,
      marks: marksOf(shown, changes, lines),
    };
    return { chart: 'timeline', label: 'Timeline with one lane for each node', data };
  };
  const spans = findings.flatMap((finding) =>
    periodsOf(finding, logs).map((period) => ({
      ...period,
      label: `${finding.id} ${describeRole(finding, findings) === 'lead' ? '(lead) ' : ''}${finding.title}`,
      tone: finding.severity,
      opens: finding.id,
    })),
  );
  if (ordered.length <= OPEN_LANES + 1) return [chartOf(ordered, spans)];
  const open = Math.min(OPEN_LANES, affected + HEALTHY_LANES);
  const rest = ordered.slice(open);
  const folded = rest.slice(0, MAX_FOLDED_LANES);
  const summary = `${folded.length < rest.length ? `${folded.length} of the ` : 'The '}${counted(rest.length, 'other node')}`;
  return [
    chartOf([...ordered.slice(0, open), sumLanes(rest)], spans),
    { folded: [chartOf(folded, [])], summary },
  ];
}

/** Sorts lanes: culprits, affected nodes, nodes with a change, the rest. Of nodes without logs, only culprits stay. */
function orderLanes(
  lanes: readonly Lane[],
  { findings }: AnalysisAnswer,
  changes: readonly ChangeRow[],
): { ordered: Lane[]; affected: number } {
  const relevant = findings.filter(isIncident);
  const tiers = [
    ...relevant.map(({ culprits }) => culprits),
    relevant.flatMap(({ evidence }) => evidence.map(({ node }) => node)),
    relevant.flatMap(({ nodes }) => nodes),
    changes.filter(isProblem).flatMap(({ nodes }) => nodes),
    changes.flatMap(({ nodes }) => nodes),
  ].map((names) => new Set(names));
  const byName = new Intl.Collator('en', { numeric: true });
  const ranked = lanes
    .map((lane) => ({
      lane,
      tier: [...tiers, new Set([lane.node])].findIndex((names) => names.has(lane.node)),
    }))
    .filter(({ lane, tier }) => tier < relevant.length || lane.rates.some(({ lines }) => lines.length > 0))
    .sort((a, b) => a.tier - b.tier || byName.compare(a.lane.node, b.lane.node));
  return {
    ordered: ranked.map(({ lane }) => lane),
    affected: ranked.filter(({ tier }) => tier < tiers.length).length,
  };
}

function sumLanes(lanes: readonly Lane[]): Lane {
  const rates: Lane['rates'] = [];
  for (const lane of lanes) {
    for (const [view, own] of lane.rates.entries()) {
      const sums = rates[view] ?? { lines: [], problems: [] };
      rates[view] = sums;
      for (const key of ['lines', 'problems'] as const)
        for (const [bin, count] of own[key].entries()) sums[key][bin] = (sums[key][bin] ?? 0) + count;
    }
  }
  return { node: counted(lanes.length, 'other node'), states: [], rates };
}

/** A mark for each change, on the lane of its first node. Warnings and errors come first. */
function marksOf(
  lanes: readonly Lane[],
  changes: readonly ChangeRow[],
  lines: ContextLines,
): TimelineChart['marks'] {
  return changes
    .toSorted((a, b) => Number(isProblem(b)) - Number(isProblem(a)))
    .flatMap((row) => {
      const lane = lanes.findIndex(({ node }) => node === row.nodes[0]);
      const opens = lane < 0 || row.time === undefined ? undefined : lines.idOf({ ...row, words: row.field });
      if (opens === undefined || row.time === undefined) return [];
      const label = `${withoutDay(row.time, row.time.slice(0, 10))} ${row.change}, ${row.count}×: ${truncateText(describeChange(row), 200)}`;
      return {
        lane,
        timeMs: Date.parse(row.time),
        change: row.change,
        isProblem: isProblem(row),
        label,
        opens,
      };
    });
}

function isProblem({ level, frame, exception }: ChangeRow): boolean {
  return level === 'warn' || level === 'error' || level === 'fatal' || (frame ?? exception) !== undefined;
}
