/** What a report draws: the state and the rate of each node over time, the requests of episodes, and what changed. */

import type { PatternId } from '../../catalog/patterns/names.ts';
import { groupBy, maxBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import type { Interval } from '../../common/interval.ts';
import { REDACTED } from '../../common/safety/secrets/redaction.ts';
import type { Bucket } from '../../common/statistics/usual-rate.ts';
import type { Anomaly } from '../../metrics/detect/anomalies.ts';
import type {
  Lane,
  NodeState,
  Period,
  Points,
  Rates,
  RequestChart,
  RequestSeries,
  Sparkline,
  TimelineChart,
} from '../../pages/charts.ts';
import { valueInContext } from '../../requests/context.ts';
import type { Request } from '../../requests/request.ts';
import { matches, type Selector } from '../../requests/split.ts';
import { vitalsOf } from '../../requests/status.ts';
import { before, hasExamples, weightIn } from '../../requests/weights.ts';
import type { Node } from '../../system/node.ts';
import { isSerious } from '../causes/ranking/conclusions.ts';
import type { ClusterTimeline } from '../causes/timeline/timeline.ts';
import type { Change } from '../changes/change.ts';
import { SAME_MOMENT_MS } from '../read/time-scales.ts';
import type { BuiltEvidence } from '../records/nodes/build-evidence.ts';
import type { LogScan } from '../records/pass/log-scan.ts';
import type { Activity } from '../summary/activity.ts';
import { spread } from '../summary/histogram.ts';
import { bucketsOf } from '../summary/summary.ts';
import type { ChangeRow } from './answer-schema.ts';
import type { Diagnosis } from './build-analysis.ts';
import { describeSelectors } from './explain/requests.ts';
import type { MapFigure } from './map-chart.ts';
import { mapFigure } from './map-chart.ts';
import type { Analysis, Finding } from './types.ts';

const RATE_BINS = 120;
const MIN_BIN_MS = 500;
const MAX_STATES = 200;
const MAX_TRENDS = 16;
const TREND_POINTS = 60;
/** An incident gets its own view if it would fill less than this share of the logs. */
const MAX_INCIDENT_SHARE = 0.4;
const MIN_MARGIN_MS = 15_000;
const MAX_FIGURES = { all: 12, perEpisode: 3 };
/** The requests per chart point, enough for a share and percentiles, and the least number of points. */
const REQUEST_POINTS = { requests: 12, least: 12 };
/** The margin of a request chart on each side of its change: a multiple of the change's length, and a minimum. */
const REQUEST_MARGIN = { lengths: 12, leastMs: 300_000 };

export interface ChartData {
  /** Empty if no record has a time. */
  views: TimelineChart['views'];
  lanes: Lane[];
  /** The most important surges, stops and moved values. */
  trends: { row: ChangeRow; sparkline: Sparkline | undefined }[];
  figures: RequestFigure[];
  map: MapFigure | undefined;
}

/** The rate per minute, the bad share from 0 to 1, and durations in ms. Null without requests or durations. */
type Measures = { rate: number } & Record<'share' | 'median' | 'p95', number | null>;

/** The requests that one change of an episode is about. */
export interface RequestFigure {
  row: ChangeRow;
  chart: RequestChart;
  /** The measures before, during and after the change, for each group of the chart. */
  phases: (Measures & { phase: string })[][];
  /** The bad shares inside and outside each condition. Each condition narrows the one before it. */
  split: (Pick<Selector, 'inside' | 'outside'> & { condition: string })[];
}

type State = Lane['states'][number];

export function buildChartData(
  run: { scan: LogScan; built: BuiltEvidence; requested: Interval; sampling: number },
  diagnosis: Pick<Diagnosis, 'timelines' | 'changeList' | 'changes' | 'episodes'>,
  analysis: Analysis,
): ChartData {
  const { timelines, changeList, changes, episodes } = diagnosis;
  const { findings } = analysis;
  const { input, streamStats } = run.built;
  // The scan includes context on both sides of the requested time.
  const startMs = Math.max(input.startMs, run.requested.startMs);
  const endMs = Math.min(input.endMs, run.requested.endMs ?? Infinity);
  const all = { startMs, endMs: Math.max(endMs, startMs + 1000) };
  const views = input.endMs > 0 ? chooseViews(all, findings.filter(isIncident)) : [];
  const activities = new Map(Array.from(streamStats, ([{ name }, { activity }]) => [name, activity]));
  const lanes = timelines.flatMap((timeline) =>
    timeline.nodes.map((node): Lane => {
      const activity = activities.get(node.name);
      const own = findings.filter((finding) => isIncident(finding) && finding.culprits.includes(node.name));
      const lifecycle = lifecycleStates(timeline, node, own, all);
      const states = [
        ...lifecycle,
        ...silenceStates(timeline, node, all),
        ...diagnosedStates(own, lifecycle, all),
        ...leaderStates(timeline, node, lifecycle),
      ];
      return {
        node: node.name,
        states: clip(states, all).slice(0, MAX_STATES),
        rates: views.map((view) => ratesOf(activity, view)),
      };
    }),
  );
  // The entries of an analysis are in the order of its changes.
  const listed = analysis.changes.flatMap(({ row }, i) => (changes[i] ? { row, change: changes[i] } : []));
  const drawn = episodes
    .filter(({ harm }, i) => i === 0 || harm !== 'low')
    .flatMap(({ changes: own, circumstances: { deployments } }) =>
      listed
        .filter(
          ({ row, change }) =>
            row.episode &&
            ((change.requests ?? change.requestLines)?.fault ?? change.traffic) &&
            own.includes(change),
        )
        .slice(0, MAX_FIGURES.perEpisode)
        .map((one) => ({ ...one, deployments })),
    )
    .slice(0, MAX_FIGURES.all);
  const figures = drawn.map(({ row, change, deployments }) => ({
    row,
    ...figureOf(
      change,
      change.requestLines?.span ?? changeList.requests?.span ?? all,
      deployments,
      change.requestLines ? 1 : run.sampling,
    ),
  }));
  const trends = listed
    .filter(({ change: { value, metric, untested, count } }) => (value ?? metric) && !untested && count > 0)
    .filter(({ row }) => !figures.some((figure) => figure.row === row))
    .slice(0, MAX_TRENDS)
    .map(({ row, change }) => ({
      row,
      sparkline: change.metric ? metricSparkline(change.metric.anomaly) : logSparkline(change, run, views),
    }));
  return { views, lanes, trends, figures, map: mapFigure(changeList.map, analysis) };
}

/** Whether a finding is about something that failed. */
export function isIncident({ role }: Finding): boolean {
  return role === 'root-cause' || role === 'consequence';
}

function clip<Item extends Period>(periods: readonly Item[], { startMs, endMs }: Period): Item[] {
  return periods
    .filter((one) => one.startMs <= endMs && one.endMs >= startMs)
    .map((one) => ({ ...one, startMs: Math.max(one.startMs, startMs), endMs: Math.min(one.endMs, endMs) }));
}

/** The time ranges to draw: all logs, preceded by a close-up of the serious findings if they fill a small share. */
function chooseViews(all: Period, findings: readonly Finding[]): ChartData['views'] {
  const whole = { name: 'All logs', ...all };
  const periods = findings.filter(isSerious).flatMap((finding) => periodsOf(finding, all));
  if (periods.length === 0) return [whole];
  const fromMs = Math.min(...periods.map(({ startMs }) => startMs));
  const toMs = Math.max(...periods.map(({ endMs }) => endMs));
  const marginMs = Math.max(MIN_MARGIN_MS, (toMs - fromMs) / 2);
  const startMs = Math.max(all.startMs, fromMs - marginMs);
  const endMs = Math.min(all.endMs, toMs + marginMs);
  const share = (endMs - startMs) / (all.endMs - all.startMs);
  return share > 0 && share < MAX_INCIDENT_SHARE ? [{ name: 'Incident', startMs, endMs }, whole] : [whole];
}

/** When a finding lasted. One that is ongoing lasts until the end of the logs. */
export function periodsOf({ start, end, occurrences }: Finding, logs: Period): Period[] {
  const all = occurrences ?? (start === undefined ? [] : [{ start, end }]);
  const periods = all.map((one) => ({
    startMs: Date.parse(one.start),
    endMs: one.end === null ? logs.endMs : Date.parse(one.end ?? one.start),
  }));
  return clip(periods, logs);
}

function ratesOf(activity: Activity | undefined, { startMs, endMs }: Period): Rates {
  const length = activity?.timed ? Math.min(RATE_BINS, Math.ceil((endMs - startMs) / MIN_BIN_MS)) : 0;
  const [fromMs, untilMs] = [startMs, endMs + 1];
  const edge = (bin: number): number =>
    bin === 0 ? fromMs : bin === length ? untilMs : startMs + ((endMs - startMs) * bin) / length;
  // Rounding the running total keeps a record that is spread over two bins from being lost or doubled.
  const counts = (between: (toMs: number) => number): number[] =>
    Array.from({ length }, (_, bin) => Math.round(between(edge(bin + 1))) - Math.round(between(edge(bin))));
  return {
    lines: counts((toMs) => activity?.countBetween(fromMs, toMs) ?? 0),
    problems: counts((toMs) => activity?.problemsBetween(fromMs, toMs) ?? 0),
  };
}

/**
 * The running, stopped and down periods of a node. An abrupt end is moved to the onset of a finding that blames the
 * node, because a quiet process may run long after its last record.
 */
function lifecycleStates(
  timeline: ClusterTimeline,
  node: Node,
  own: readonly Finding[],
  logs: Period,
): State[] {
  if (timeline.activity.get(node)?.firstMs === undefined) return [];
  const onsets = own.flatMap((finding) => periodsOf(finding, logs).map(({ startMs }) => startMs));
  return (timeline.incarnations.get(node) ?? []).flatMap(
    ({ startMs, endMs: lastMs, ending, next }): State[] => {
      if (ending === 'running') return [{ state: 'running', startMs, endMs: lastMs }];
      const backMs = next?.startMs ?? logs.endMs;
      const noticed =
        ending === 'abrupt' ? onsets.filter((timeMs) => timeMs >= lastMs && timeMs <= backMs) : [];
      const endMs = noticed.length > 0 ? Math.min(...noticed) : lastMs;
      return [
        { state: 'running', startMs, endMs },
        { state: ending === 'graceful' ? 'stopped' : 'down', startMs: endMs, endMs: backMs },
      ];
    },
  );
}

function silenceStates({ downtime }: ClusterTimeline, node: Node, logs: Period): State[] {
  return downtime.flatMap((one): State[] => {
    if (one.node !== node || one.kind !== 'silence') return [];
    const { startMs, endMs = logs.endMs, onResume } = one;
    return [{ state: onResume.length > 0 ? 'paused' : 'silent', startMs, endMs }];
  });
}

/** The state that a finding of each pattern implies for its culprit, whose own log may not show it. */
const STATE_OF_PATTERN: ReadonlyMap<string, NodeState> = new Map<PatternId, NodeState>([
  ['node-crash', 'down'],
  ['process-pause', 'paused'],
  ['split-brain', 'leader'],
]);

function diagnosedStates(own: readonly Finding[], lifecycle: readonly State[], logs: Period): State[] {
  return own.filter(isSerious).flatMap((finding) => {
    const isLead = finding.role === 'root-cause' && !finding.confirmed;
    const state = isLead ? undefined : STATE_OF_PATTERN.get(finding.pattern);
    if (state === undefined || lifecycle.some((known) => known.state === state)) return [];
    return periodsOf(finding, logs).map((period) => ({ state, ...period }));
  });
}

/** The periods in which a node leads: until it steps down, or else until the next term, and at most until it ends. */
function leaderStates(
  { leadership, observations }: ClusterTimeline,
  node: Node,
  lifecycle: readonly State[],
): State[] {
  const terms = leadership.terms.filter(({ leader }) => leader.cluster === node.cluster);
  return terms.flatMap(({ leader, startMs, isIncumbent }, index): State[] => {
    if (leader !== node) return [];
    const run = lifecycle.findLast((one) => one.state === 'running' && one.startMs <= startMs);
    const later = terms.slice(index + 1);
    const againMs = later.find((term) => term.leader === node)?.startMs ?? Infinity;
    const stepDown = observations
      .find(['leader-stepped-down'], { observer: node })
      .find(({ timeMs }) => timeMs > startMs && timeMs < againMs);
    const endMs = Math.min(stepDown?.timeMs ?? later[0]?.startMs ?? Infinity, run?.endMs ?? startMs);
    return run && endMs > startMs
      ? [{ state: 'leader', startMs: isIncumbent ? run.startMs : startMs, endMs }]
      : [];
  });
}

/**
 * The chart of the requests around a change, with their measures by phase and their split by selector.
 * @param sampling one in this many requests was kept
 */
function figureOf(
  change: Change,
  traced: Period,
  deployments: readonly Change[],
  sampling: number,
): Omit<RequestFigure, 'row'> {
  const { requests, traffic, selectors = [], startMs = 0, endMs = traffic?.endMs ?? startMs } = change;
  const fault = (requests ?? change.requestLines)?.fault;
  const deploymentsMs = deployments.flatMap((one) => one.startMs ?? []);
  const marginMs = Math.max(REQUEST_MARGIN.leastMs, REQUEST_MARGIN.lengths * (endMs - startMs));
  const view = {
    startMs: Math.max(traced.startMs, Math.min(startMs, ...deploymentsMs) - marginMs),
    endMs: Math.min(traced.endMs, endMs + marginMs),
  };
  const during = { startMs, endMs: change.isOngoing ? view.endMs : endMs };
  const measure = (some: readonly Request[], fromMs: number, toMs: number): Measures => {
    const period = { ...before(toMs), startMs: fromMs };
    const { requests: count, failed, p50Ms, p95Ms } = vitalsOf(some, period);
    const bad = fault ? sumBy(some, (one) => (fault.bad.has(one) ? weightIn(period, one) : 0)) : failed;
    const known = (value: number): number | null => (value >= 0 ? Number(value.toPrecision(4)) : null);
    return {
      rate: known((count * sampling * 60_000) / Math.max(SAME_MOMENT_MS, toMs - fromMs)) ?? 0,
      share: known(bad / count),
      median: known(p50Ms),
      p95: known(p95Ms),
    };
  };
  const sides = groupBy(
    (fault?.all ?? traffic?.requests ?? []).filter((one) => weightIn(view, one) > 0),
    (request) => selectors.every((selector) => matches(selector, valueInContext(request, selector.name))),
  );
  const groups = [sides.get(true) ?? [], ...(selectors.length > 0 ? [sides.get(false) ?? []] : [])];
  const wanted = Math.round((groups[0]?.length ?? 0) / REQUEST_POINTS.requests);
  const stepMs = (view.endMs - view.startMs) / Math.min(TREND_POINTS, Math.max(REQUEST_POINTS.least, wanted));
  const phases = [
    { phase: 'before', startMs: view.startMs, endMs: startMs },
    { phase: 'during', startMs, endMs: during.endMs + 1 },
    { phase: 'after', startMs: during.endMs + 1, endMs: view.endMs },
  ].filter((one) => one.phase === 'during' || 2 * (one.endMs - one.startMs) >= Math.max(1, stepMs));
  // No point mixes two phases, so a rise is not drawn before its onset.
  const seriesOf = (some: readonly Request[]): RequestSeries => {
    const series: RequestSeries = { rate: [], share: [], median: [], p95: [] };
    for (const { startMs: fromMs, endMs: toMs } of phases) {
      const length = Math.max(1, Math.round((toMs - fromMs) / Math.max(1, stepMs)));
      const binMs = (toMs - fromMs) / length;
      // Examples are not grouped by bin, because one stands for requests in several bins.
      const bins = hasExamples(some)
        ? undefined
        : groupBy(some, ({ timeMs }) => Math.floor((timeMs - fromMs) / binMs));
      for (let bin = 0; bin < length; bin++) {
        const measures = measure(
          bins ? (bins.get(bin) ?? []) : some,
          fromMs + bin * binMs,
          fromMs + (bin + 1) * binMs,
        );
        const values = { ...measures, share: measures.share && 100 * measures.share };
        for (const key of ['rate', 'share', 'median', 'p95'] as const)
          series[key].push([Math.round(fromMs + (bin + 0.5) * binMs), values[key]]);
      }
    }
    return series;
  };
  const conditions = describeSelectors({ selectors }).map((text) => text.slice(0, text.lastIndexOf(': ')));
  return {
    chart: {
      ...view,
      problem: fault?.problem ?? 'failed',
      groups: groups.map(seriesOf),
      during,
      deploymentsMs: deploymentsMs.filter((timeMs) => timeMs >= view.startMs && timeMs <= view.endMs),
    },
    phases: groups.map((some) =>
      phases.map((one) => ({ phase: one.phase, ...measure(some, one.startMs, one.endMs) })),
    ),
    split: selectors.map(({ inside, outside }, i) => ({ condition: conditions[i] ?? '', inside, outside })),
  };
}

/** A metric's series, downsampled to the point of each group that is furthest from the usual level, so spikes show. */
function metricSparkline({ signal: { times, values }, start, end, before }: Anomaly): Sparkline {
  const all = Array.from(times, (time, i): [number, number] => [time, values[i] ?? before]);
  const size = Math.ceil(all.length / (2 * TREND_POINTS));
  const points: Points = [];
  for (let i = 0; i < all.length; i += size)
    points.push(maxBy(all.slice(i, i + size), ([, value]) => Math.abs(value - before)) ?? [start, null]);
  const endMs = Math.max(times.at(-1) ?? start, end ?? start);
  return { startMs: times[0] ?? start, endMs, points, during: { startMs: start, endMs: end ?? endMs } };
}

/** The values or the line rate of a change over time. Undefined if it is untimed, redacted or has under two points. */
function logSparkline(
  change: Change,
  { scan, built }: { scan: LogScan; built: BuiltEvidence },
  views: ChartData['views'],
): Sparkline | undefined {
  const { startMs, endMs, templateId, nodes, value } = change;
  if (startMs === undefined || value?.during.includes(REDACTED)) return undefined;
  const view = views.find((one) => one.startMs < startMs && startMs < one.endMs) ?? views.at(-1);
  if (view === undefined) return undefined;
  const node = built.input.nodes.find(({ name }) => name === nodes[0]);
  const all =
    change.change === 'value'
      ? (change.points?.() ?? [])
      : ratePoints(
          [...scan.summary.series.values()]
            .filter(
              ({ stream, kind }) =>
                node?.streams.includes(stream) && scan.miner.resolve(kind.templateId) === templateId,
            )
            .flatMap(bucketsOf),
          view,
        );
  const points = all.filter(([timeMs]) => timeMs >= view.startMs && timeMs <= view.endMs);
  if (points.length < 2) return undefined;
  return {
    startMs: view.startMs,
    endMs: view.endMs,
    points,
    during: { startMs, endMs: endMs ?? view.endMs },
  };
}

function ratePoints(buckets: readonly Bucket[], { startMs, endMs }: Period): Points {
  if (buckets.length === 0) return [];
  const stepMs = SAME_MOMENT_MS * Math.ceil((endMs - startMs) / TREND_POINTS / SAME_MOMENT_MS);
  const counts = new Array<number>(Math.floor((endMs - startMs) / stepMs)).fill(0);
  // The records of a bucket are spread over its time, so that a steady rate is a flat line.
  for (const bucket of buckets)
    spread(bucket, 1, TREND_POINTS, (timeMs, part) => {
      const at = Math.floor((timeMs - startMs) / stepMs);
      if (at >= 0 && at < counts.length) counts[at] = (counts[at] ?? 0) + part;
    });
  return counts.map((count, at) => [Math.round(startMs + (at + 0.5) * stepMs), count]);
}
