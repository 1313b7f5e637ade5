/**
 * Builds the timeline charts of a report. A lane is one node's row, a span marks the period of a finding (it
 * is no span of a trace), a mark is a change in the log lines, and a view is a period that the chart can
 * show.
 */

import { lengthOf, type Period } from '#common/interval';
import { counted } from '#common/plural';
import { sanitize } from '#common/safety/safe-output';
import { truncateText } from '#common/shorten';
import { describePartition, partitionsOf } from '#formats/files/injected-partitions';
import type { Lane, TimelineChart } from '#reports/charts';
import type { Block } from '#reports/document';
import { count } from '../answer/row-writer.ts';
import type { ChangeRow } from '../answer-schema.ts';
import { isFailure, type ReportDraft, roleOf } from './draft.ts';
import { clip, lanesOf, UNNAMED } from './lanes.ts';

const OPEN_LANES = 10;
/** The number of unaffected nodes shown next to the affected ones, for comparison. */
const HEALTHY_LANES = 2;
const MAX_FOLDED_LANES = 300;
const MAX_SPANS = 8;
const MAX_LABEL_CHARS = 200;
/** An incident gets its own view if it would fill less than this share of the logs. */
const MAX_INCIDENT_SHARE = 0.4;
const MIN_MARGIN_MS = 15_000;
const MIN_VIEW_MS = 1_000;

/** The timeline charts, affected nodes first. With many nodes, the rest share one lane and get a folded chart. */
export function timelineCharts(draft: ReportDraft): Block[] {
  const { diagnosis, answer } = draft;
  const { run } = diagnosis;
  if (run.rows.length === 0) return [];
  if (run.period === undefined)
    return [{ paragraph: { faint: 'The records have no times, so there is no timeline.' } }];
  const asked = clip(run.period, diagnosis.question.period) ?? run.period;
  const whole = { ...asked, endMs: Math.max(asked.endMs, asked.startMs + MIN_VIEW_MS) };
  const views = chooseViews(whole, diagnosis.incident?.period);
  const { ordered, affected } = orderLanes(sanitize(lanesOf(diagnosis, views, whole)), draft);
  const culprits = new Set(answer.findings.flatMap((finding) => (finding.confirmed ? finding.culprits : [])));
  const chartOf = (shown: readonly Lane[], spans: TimelineChart['spans']): Block => {
    const lanes = shown.map((lane) => ({ ...lane, isCulprit: culprits.has(lane.node) }));
    const partitions = partitionsIn(shown, whole, draft);
    const marks = marksOf(shown, whole, draft);
    const data: TimelineChart = { views, lanes, spans, marks, ...(partitions.length > 0 && { partitions }) };
    return { chart: 'timeline', label: 'Timeline with one lane for each node', data };
  };
  const spans = spansOf(whole, draft);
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

/** `new, 9×`, or `median of took 20 ms → 900 ms, 40×` */
export function describeChange({ change, count: times, field, before, during, after }: ChangeRow): string {
  if (change === 'stopped') return `stopped after ${count(times)}×`;
  const medians = [before, during, after].filter(Boolean).join(' → ');
  return `${change === 'value' ? `median of ${field} ${medians}` : change}, ${count(times)}×`;
}

/** All logs, preceded by a close-up of the incident if it fills a small share of them. */
function chooseViews(whole: Period, incident: Period | undefined): TimelineChart['views'] {
  const all = { name: 'All logs', ...whole };
  if (incident === undefined) return [all];
  const marginMs = Math.max(MIN_MARGIN_MS, lengthOf(incident) / 2);
  const near = clip({ startMs: incident.startMs - marginMs, endMs: incident.endMs + marginMs }, whole);
  const share = near ? lengthOf(near) / lengthOf(whole) : 0;
  return near && share > 0 && share < MAX_INCIDENT_SHARE ? [{ name: 'Incident', ...near }, all] : [all];
}

function spansOf(whole: Period, { answer }: ReportDraft): TimelineChart['spans'] {
  return answer.findings
    .filter(isFailure)
    .slice(0, MAX_SPANS)
    .flatMap((finding) => {
      const { id, title, severity, start, end } = finding;
      if (start === undefined) return [];
      const period = {
        startMs: Date.parse(start),
        endMs: end === null ? whole.endMs : Date.parse(end ?? start),
      };
      const label = `${id} ${roleOf(finding) === 'lead' ? '(lead) ' : ''}${title}`;
      return clip({ ...period, label, tone: severity, opens: id }, whole) ?? [];
    });
}

function partitionsIn(
  lanes: readonly Lane[],
  whole: Period,
  { diagnosis }: ReportDraft,
): NonNullable<TimelineChart['partitions']> {
  const lanesOfSide = (names: readonly string[] = []): number[] =>
    lanes.flatMap(({ node }, i) => (names.includes(node) ? i : []));
  return diagnosis.run.loaded.inputs.recordings.flatMap(partitionsOf).flatMap(({ fault, startMs, endMs }) => {
    const leaders = (fault.leaders ?? []).map(({ name }) => `; ${name} was taken to lead`);
    const label = sanitize(`Injected: ${describePartition(fault)}${leaders.join('')}`);
    return (
      clip({ startMs, endMs, label, hit: lanesOfSide(fault.hit), apart: lanesOfSide(fault.apart) }, whole) ??
      []
    );
  });
}

/** Sorts lanes: those that a partition cut off, culprits, suspects, affected nodes, nodes with a change, the rest. */
function orderLanes(
  lanes: readonly Lane[],
  { answer, diagnosis }: ReportDraft,
): { ordered: Lane[]; affected: number } {
  const { findings, changes = [] } = answer;
  const failures = findings.filter(isFailure);
  const tiers = [
    diagnosis.run.loaded.inputs.recordings.flatMap(partitionsOf).flatMap(({ fault }) => fault.hit ?? []),
    failures.flatMap(({ confirmed, culprits }) => (confirmed ? culprits : [])),
    ...diagnosis.suspects.map(({ nodes }) => nodes),
    failures.flatMap(({ culprits, nodes }) => [...culprits, ...nodes]),
    changes.filter(isComplaint).flatMap(({ nodes }) => nodes),
    changes.flatMap(({ nodes }) => nodes),
  ].map((names) => new Set(names));
  const byName = new Intl.Collator('en', { numeric: true });
  const ranked = lanes
    .map((lane) => ({
      lane,
      tier: [...tiers, new Set([lane.node])].findIndex((names) => names.has(lane.node)),
    }))
    .sort((a, b) => a.tier - b.tier || byName.compare(a.lane.node, b.lane.node));
  return {
    ordered: ranked.map(({ lane }) => lane),
    affected: ranked.filter(({ tier }) => tier < tiers.length).length,
  };
}

function sumLanes(lanes: readonly Lane[]): Lane {
  const rates: Lane['rates'] = [];
  for (const lane of lanes) {
    for (const [view, laneRates] of lane.rates.entries()) {
      const sums = rates[view] ?? { lines: [], problems: [] };
      rates[view] = sums;
      for (const key of ['lines', 'problems'] as const)
        for (const [bin, count] of laneRates[key].entries()) sums[key][bin] = (sums[key][bin] ?? 0) + count;
    }
  }
  return { node: counted(lanes.length, 'other node'), states: [], rates };
}

/** A mark for each change, on the lane of its first node. Warnings and errors come first. */
function marksOf(
  lanes: readonly Lane[],
  whole: Period,
  { answer, clock, lines }: ReportDraft,
): TimelineChart['marks'] {
  return (answer.changes ?? [])
    .toSorted((a, b) => Number(isComplaint(b)) - Number(isComplaint(a)))
    .flatMap((row) => {
      const lane = lanes.findIndex(({ node }) => node === (row.nodes[0] ?? UNNAMED));
      const timeMs = Date.parse(row.time ?? '');
      const opens =
        lane >= 0 && timeMs >= whole.startMs && timeMs <= whole.endMs ? lines.idOf(row) : undefined;
      if (opens === undefined) return [];
      const label = `${clock(row.time)} ${describeChange(row)}: ${truncateText(row.text, MAX_LABEL_CHARS)}`;
      return { lane, timeMs, change: row.change, isProblem: isComplaint(row), label, opens };
    });
}

function isComplaint({ level, episode }: ChangeRow): boolean {
  return level === 'warn' || level === 'error' || level === 'fatal' || episode !== undefined;
}
