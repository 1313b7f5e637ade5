/**
 * The analysis behind `analyze_metrics`: checks thresholds, fits costs against size, finds anomalies and
 * outliers, ranks the suspects and assembles the answer.
 *
 * A signal is a series as it is analyzed, so a counter becomes its rate. A subject is a signal with its
 * window (the time in question) and its baseline. An anomaly is a change over time, and an outlier is a node
 * that differs from its peers. The `table` has a `Difference` for each finding, whose `harm` is its weight in
 * the ranking of suspects.
 */

import { maxBy, memoize, soleItem } from '#common/collections';
import { sumBy } from '#common/counting';
import { counted, countedOf } from '#common/plural';
import { takeTurns } from '#common/take-turns';
import { UserError } from '#common/user-error';
import { fullScaleOf, isHeadroom, isOfSdk, measuresHarm } from '#telemetry/series/metric-names';
import type { Metrics, MetricsContext } from '#telemetry/series/read/read-metrics';
import { Selection } from '#telemetry/series/read/selection';
import type { Series } from '#telemetry/series/series';
import {
  extremesOf,
  type MetricSignal,
  type TimeWindow,
  toSignal,
  toSignals,
  usualInterval,
} from '#telemetry/series/signal';
import type { SystemMap } from '#telemetry/system/map';
import type { Difference } from '../requests/difference.ts';
import type { Focus } from '../requests/suspects.ts';
import { ALARMING, rankSuspects, timeliness } from '../requests/suspects.ts';
import { type FullAnswer, MAX_LIMIT } from './answer.ts';
import type { SuspectRow } from './answer-schema.ts';
import { COMPLEXITIES, type MetricsAnswer, type ScalingRow, type ThresholdRow } from './answer-schema.ts';
import type { MetricsArguments } from './arguments.ts';
import { calleeRows } from './callees.ts';
import { findCorrelations } from './correlations.ts';
import { formatTime, shortName, toAnomalyRow, twoDecimals } from './describe.ts';
import {
  type Anomaly,
  findInterruptions,
  findLevelChange,
  mergeInterruptions,
  type Subject,
  toSubject,
} from './detect/anomalies.ts';
import { MIN_BASELINE_POINTS } from './detect/episodes.ts';
import { shapeOf } from './detect/shape.ts';
import { matcherOf } from './find-series.ts';
import { findOutliers, groupRows, outlierRow, percentilesOf } from './groups.ts';
import { lastingFailures } from './lasting-failures.ts';
import { anomalyRows } from './metric-rows.ts';
import type { Evidence } from './report/figures.ts';
import { type Curve, findCurves, fitComplexity } from './scaling.ts';
import { describeStates, findStateChanges, type StateChange, stateRow } from './state-changes.ts';
import { type Check, checkRule, parseRule } from './thresholds.ts';
import { writeVerdict } from './verdict.ts';

type MetricsRequest = MetricsArguments & TimeWindow;

interface Analysis extends FullAnswer {
  readonly evidence: Evidence;
  readonly table: readonly Difference[];
  readonly states: readonly StateChange[];
}

/** However late reading ends, the analysis gets this long. */
const MIN_ANALYSIS_MS = 500;

/**
 * The series that an analysis needs whatever `series` selects.
 * @throws UserError for a threshold that cannot be read
 */
export function neededNames({ scale_by, thresholds = [] }: MetricsArguments): string[] {
  return [...thresholds.map((rule) => parseRule(rule).name), ...(scale_by === undefined ? [] : [scale_by])];
}

/** Analyzes series that have been read. */
export async function analyzeSeries(
  metrics: Metrics,
  baseline: Metrics | undefined,
  request: MetricsRequest,
  context: Pick<MetricsContext, 'signal' | 'deadlineMs'>,
): Promise<Analysis> {
  const { scale_by: scaleBy, series: select = [], sinceMs, limit } = request;
  const endMs = Math.max(context.deadlineMs ?? Infinity, performance.now() + MIN_ANALYSIS_MS);
  const hasTime = async (): Promise<boolean> => {
    await takeTurns();
    context.signal?.throwIfAborted();
    return performance.now() < endMs;
  };
  const warnings = [
    ...metrics.warnings,
    ...(baseline?.warnings ?? []).map((warning) => `Baseline: ${warning}`),
  ];
  warnings.push(...checkWindow(metrics.series, request), ...describeThinning(metrics.series));

  const rules = (request.thresholds ?? []).map(parseRule);
  const all = toSignals(metrics.series, ({ clock }) => scaleBy === undefined || clock !== 'rows');
  const thresholds: ThresholdRow[] = [];
  const checks: Check[][] = [];
  for (const rule of rules) {
    const checked = (await hasTime()) ? checkRule(rule, all, request, metrics.isPartial) : undefined;
    thresholds.push(checked?.row ?? { rule: rule.text, holds: false, note: 'not checked: time ran out' });
    checks.push(checked?.checks ?? []);
  }
  const namesOf = (series: Series): string[] => [
    series.metric,
    series.id,
    series.derived?.from ?? series.metric,
  ];
  const [isSelected, isNeeded] = [matcherOf(select, namesOf), matcherOf(neededNames(request), namesOf)];
  const signals =
    select.length === 0 ? all : all.filter(({ series }) => isSelected(series) || !isNeeded(series));
  const selected = new Set(signals);

  const curves =
    scaleBy === undefined
      ? []
      : findCurves(all, scaleBy, request).filter((curve) =>
          curve.signals.some((signal) => selected.has(signal)),
        );
  const fits: { curve: Curve; row: ScalingRow }[] = [];
  for (const curve of curves)
    if (await hasTime()) fits.push({ curve, row: fitComplexity(curve.name, curve.measure()) });
  fits.sort((a, b) => steepness(b.row) - steepness(a.row));
  const scaling = fits.map(({ row }) => row);

  // In a scaling test, costs are meant to change with the size.
  const looksForChanges = scaleBy === undefined || sinceMs !== undefined || baseline !== undefined;
  const references = matchBaseline(signals, baseline?.series ?? []);
  const dataEnds = lastTimes(metrics);
  const subjects: Subject[] = [];
  const changes: Anomaly[] = [];
  const interruptions: Anomaly[] = [];
  // The more series are tested, the stricter the test. Failure rates are counted apart, so that many other
  // series do not hide them.
  const rates = Math.max(1, signals.filter(isRateOfFailure).length);
  for (const signal of signals) {
    if (!(await hasTime())) break;
    const time = signal.series.clock === 'epoch' ? request : {};
    const subject = toSubject(signal, time, references.get(signal));
    subjects.push(subject);
    if (!looksForChanges || isOfSdk(signal.series)) continue;
    const change = findLevelChange(subject, isRateOfFailure(signal) ? rates : signals.length);
    // An insignificant change is kept only if there is a baseline, since a search of a whole series always
    // finds a near miss.
    if (change && (change.isSignificant || subject.baseline)) changes.push(change);
    interruptions.push(
      ...findInterruptions(signal, time, dataEnds.get(signal.series.file) ?? 0, signals.length),
    );
  }
  const tested = subjects.filter(({ signal }) => !isOfSdk(signal.series));
  if (baseline !== undefined || sinceMs !== undefined)
    warnings.push(...checkBaseline(tested, baseline && references));

  const found = [...changes, ...mergeInterruptions(interruptions, signals)];
  const rows = anomalyRows(found, signals);
  const focus = focusOf(signals, sinceMs);
  // Harm decides the order, and the score counts a tenth: a large change in the harmless direction is often
  // only a recovery.
  const importance = memoize((anomaly: Anomaly): number => {
    const row = rows.get(anomaly);
    return (row ? row.harm * timeliness(row, focus) : 0) + anomaly.score / 10;
  });
  found.sort((a, b) => importance(b) - importance(a));
  const anomalies = found.flatMap((anomaly) =>
    anomaly.isSignificant ? { ...anomaly, values: shapeOf(anomaly, request), row: rows.get(anomaly) } : [],
  );
  const outliers = looksForChanges ? findOutliers(tested) : [];
  const notable = [...anomalies, ...outliers].map(({ signal }) => signal);
  const odd = outliers
    .filter((outlier) => outlierRow(outlier).measure === 'errors')
    .flatMap(({ apart }) => apart.odd.flatMap(({ members }) => members));
  const told = new Set(
    [...anomalies.filter(({ row }) => row?.measure === 'errors'), ...odd].map(({ signal }) => signal),
  );
  const lasting = looksForChanges ? lastingFailures(tested, told) : [];
  const table =
    notable.length === 0
      ? lasting
      : [
          ...rows.values(),
          ...calleeRows(rows, signals, metrics.map),
          ...outliers.map(outlierRow),
          ...lasting,
        ];
  const selection = new Selection(select);
  const states = findStateChanges(
    metrics.states.filter(({ name, node }) => selection.accepts([name, `${node}:${name}`], '', new Map())),
    request,
  );
  const suspects = suspectRows([...table, ...states.map(stateRow)], signals, metrics.map, focus);
  const ordered = inOrderOf(notable, subjects);
  const groups = groupRows(ordered, outliers);

  const unanalyzed = Math.max(signals.length - subjects.length, curves.length - scaling.length);
  const isUnread = metrics.isPartial || baseline?.isPartial === true;
  const partial = [
    ...(isUnread ? ['some input was not read (see warnings)'] : []),
    ...(unanalyzed > 0
      ? [`time ran out before ${countedOf(unanalyzed, signals.length, 'series was', 'series were')} analyzed`]
      : []),
  ].join(', and ');
  const tooShort = looksForChanges ? tested.filter(isTooShort).length : 0;
  const searched = looksForChanges ? tested.length - tooShort : 0;
  const answer: MetricsAnswer = {
    verdict: writeVerdict({
      thresholds,
      scaling,
      suspects,
      states,
      anomalies,
      nearest: maxBy(found, ({ score }) => score),
      outliers,
      lasting,
      searched,
      tooShort,
      ofSdk: looksForChanges ? subjects.length - tested.length : 0,
      partial: partial || undefined,
    }),
    root: metrics.root,
    summary: summarize(signals, looksForChanges ? subjects : []),
    thresholds: thresholds.toSorted((a, b) => Number(a.holds) - Number(b.holds)),
    scaling,
    suspects,
    states: states.slice(0, MAX_LIMIT).map((change) => ({
      subject: change.subject || undefined,
      change: describeStates(change),
      file: change.first.file,
      line: change.first.line,
    })),
    anomalies: anomalies.slice(0, MAX_LIMIT).map(toAnomalyRow),
    correlations: findCorrelations(anomalies),
    groups: groups.slice(0, limit).map((build) => build()),
    series: ordered.slice(0, limit).map((subject) => {
      const { id, node } = subject.signal.series;
      return { series: shortName(id), node: node && shortName(node), ...percentilesOf([subject]) };
    }),
    warnings,
    omissions:
      unanalyzed > 0
        ? [{ what: 'Series that were not analyzed in time. Select fewer with "series".', count: unanalyzed }]
        : [],
  };
  return {
    answer,
    table,
    states,
    totals: {
      states: states.length,
      anomalies: anomalies.length,
      groups: groups.length,
      series: subjects.length,
    },
    evidence: {
      time: request,
      scaleBy,
      isPartial: metrics.isPartial,
      subjects,
      anomalies,
      outliers,
      checks,
      fits,
    },
  };
}

/** An alert may come this many points before or after the change that it is about. */
const ALERT_STEPS = 3;
const MAX_SUSPECTS = 5;

function focusOf(signals: readonly MetricSignal[], sinceMs: number | undefined): Focus {
  const { times = new Float64Array() } = maxBy(signals, (signal) => signal.times.at(-1) ?? -Infinity) ?? {};
  const episode =
    sinceMs === undefined
      ? undefined
      : { startMs: sinceMs, endMs: sinceMs + ALERT_STEPS * usualInterval(times) };
  return { endMs: times.at(-1) ?? 0, episode };
}

/**
 * Ranks the services that may be at fault, or the nodes if all belong to one service. If even the best score
 * is below `ALARMING`, suspects are listed only if the caller gave `since`, or no series measures harm.
 */
function suspectRows(
  table: readonly Difference[],
  signals: readonly MetricSignal[],
  map: SystemMap,
  focus: Focus,
): SuspectRow[] {
  const isOneService = new Set(signals.flatMap(({ series }) => series.group ?? [])).size <= 1;
  const rows = isOneService ? table.map((row) => ({ ...row, service: row.component })) : table;
  const ranked = rankSuspects(
    rows.filter(({ service }) => service !== ''),
    map,
    focus,
  );
  const isAsked = focus.episode !== undefined || !signals.some(({ series }) => measuresHarm(series));
  return (isAsked || (ranked[0]?.score ?? 0) >= ALARMING ? ranked : [])
    .slice(0, MAX_SUSPECTS)
    .map(({ service, score, reasons }) => ({
      service,
      score: twoDecimals(score),
      why: reasons
        .slice(0, 2)
        .map(({ why }) => why)
        .join('; '),
    }));
}

/** Whether a series is a share of requests that succeed or fail, and ever moves. */
function isRateOfFailure(signal: MetricSignal): boolean {
  const { role, series } = signal;
  if (role !== 'errors' && (role !== 'success' || isHeadroom(series.metric))) return false;
  const { min, max } = extremesOf(signal);
  return min < max && fullScaleOf(series, max) !== undefined;
}

/**
 * The sort key of a fit: the index of its complexity class. An undecided fit ranks just above its mildest
 * candidate.
 */
function steepness({ best_fit, candidates = [] }: ScalingRow): number {
  const classes = best_fit === 'undecided' ? candidates : [best_fit];
  return classes.length === 0
    ? 0
    : Math.min(...classes.map((name) => COMPLEXITIES.indexOf(name))) + (best_fit === 'undecided' ? 0.1 : 0);
}

function isTooShort({ window, baseline }: Subject): boolean {
  return window.values.length <= (baseline ? 0 : MIN_BASELINE_POINTS);
}

/** The subjects of some signals first, in their order, and then the others. */
function inOrderOf(first: readonly MetricSignal[], subjects: readonly Subject[]): Subject[] {
  const subjectOf = new Map(subjects.map((subject) => [subject.signal, subject]));
  return [...new Set([...first.flatMap((signal) => subjectOf.get(signal) ?? []), ...subjects])];
}

function spanOf(series: readonly Series[]): { start: string; end: string } | undefined {
  const first = maxBy(series, ({ times }) => -(times[0] ?? Infinity));
  const last = maxBy(series, ({ times }) => times.at(-1) ?? -Infinity);
  return (
    first &&
    last && { start: formatTime(first.times[0] ?? 0, first), end: formatTime(last.times.at(-1) ?? 0, last) }
  );
}

/**
 * @returns a warning if the window does not apply to some series
 * @throws UserError if it selects nothing.
 */
function checkWindow(
  series: readonly Series[],
  { sinceMs = -Infinity, untilMs = Infinity }: TimeWindow,
): string[] {
  if ((sinceMs === -Infinity && untilMs === Infinity) || series.length === 0) return [];
  const dated = series.filter(({ clock }) => clock === 'epoch');
  const span = spanOf(dated);
  if (span === undefined)
    throw new UserError(
      '"since" and "until" need series with dates, but these have only row numbers or elapsed times; omit both to search the whole series',
    );
  if (!dated.some(({ times }) => times.some((time) => time >= sinceMs && time <= untilMs)))
    throw new UserError(
      `No point lies between "since" and "until": the data runs from ${span.start} to ${span.end}. Check the times and "timezone", or omit them.`,
    );
  const undated = series.length - dated.length;
  return undated > 0
    ? [`"since" and "until" were not applied to ${counted(undated, 'series', 'series')} without dates.`]
    : [];
}

function describeThinning(series: readonly Series[]): string[] {
  const thinned = series.filter((candidate) => candidate.thinned !== undefined).length;
  if (thinned === 0) return [];
  return [
    `${counted(thinned, 'long series was', 'long series were')} sampled to bound memory. Percentiles, means and times are estimates; the highest and lowest values were kept. Select fewer with "series" to keep more points.`,
  ];
}

/** Finds each series in the baseline files: by id, else by metric and node, else as the only one of its service. */
function matchBaseline(
  signals: readonly MetricSignal[],
  baseline: readonly Series[],
): Map<MetricSignal, MetricSignal> {
  const keys: ((series: Series) => string)[] = [
    ({ id }) => id,
    ({ metric, node }) => JSON.stringify([metric, node]),
    ({ metric, group }) => JSON.stringify([metric, group]),
  ];
  const lookups = keys.map((keyOf) => ({ keyOf, index: Map.groupBy(baseline, keyOf) }));
  const matches = new Map<MetricSignal, MetricSignal>();
  for (const signal of signals) {
    const match = lookups
      .map(({ keyOf, index }) => soleItem(index.get(keyOf(signal.series)) ?? []))
      .find(Boolean);
    if (match === undefined) continue;
    // Both must be rates, or neither, whatever the shape of the baseline suggests.
    const kind = signal.isRate ? (signal.series.kind === 'delta' ? 'delta' : 'counter') : 'gauge';
    matches.set(signal, toSignal({ ...match, kind }));
  }
  return matches;
}

function checkBaseline(
  subjects: readonly Subject[],
  references: ReadonlyMap<MetricSignal, MetricSignal> | undefined,
): string[] {
  const lacking = subjects.filter(
    ({ baseline, isContinuous }) => baseline === undefined || (references && isContinuous),
  );
  const [first] = lacking;
  if (first === undefined) return [];
  const where = references ? 'in "baseline_paths"' : 'before "since"';
  return [
    `Fewer than ${MIN_BASELINE_POINTS} points ${where} for ${countedOf(lacking.length, subjects.length, 'series', 'series')}, such as '${shortName(first.signal.series.id)}'. Changes were looked for within those series instead.`,
  ];
}

/** The last time with a value in each file. Unknown for input that was not read to its end. */
function lastTimes({ series, isPartial }: Metrics): Map<string, number> {
  const ends = new Map<string, number>();
  for (const { file, times, values } of isPartial ? [] : series)
    ends.set(
      file,
      Math.max(ends.get(file) ?? -Infinity, times[values.findLastIndex(Number.isFinite)] ?? -Infinity),
    );
  return ends;
}

function summarize(signals: readonly MetricSignal[], searched: readonly Subject[]): MetricsAnswer['summary'] {
  const series = signals.map((signal) => signal.series);
  const dated = series.filter(({ clock }) => clock === 'epoch');
  const compared = searched.find(({ baseline }) => baseline !== undefined);
  const selfBaseline = searched.length > 0 ? 'the rest of each series' : undefined;
  return {
    series: series.length,
    points: sumBy(series, ({ points }) => points),
    ...spanOf(dated.length > 0 ? dated : series),
    baseline: compared
      ? compared.isContinuous
        ? 'the points before the time in question'
        : 'the baseline files'
      : selfBaseline,
  };
}
