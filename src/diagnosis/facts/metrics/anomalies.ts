/** Chooses the anomalies of metrics that matter, words them, and decides whether they are a failure. */

import { distinct, firstOfEach } from '../../../common/collections.ts';
import type { Period } from '../../../common/interval.ts';
import { describeAnomaly, formatTime, shortName } from '../../../metrics/describe.ts';
import type { Anomaly } from '../../../metrics/detect/anomalies.ts';
import type { Difference } from '../../../requests/difference.ts';
import { ALARMING, rankSuspects, type Suspect } from '../../../requests/suspects.ts';
import { Clock } from '../../run/clock.ts';
import type { Run } from '../../run/run.ts';
import type { Observations, Statement } from '../../run/statement.ts';
import type { MetricSurvey } from './survey.ts';

/** What the latency and the errors of a service keep of their harm if there are spans and none is of that service. */
const BESIDE_SPANS = 0.3;
/** An anomaly with less harm is not told, unless it is one of errors. */
const MIN_HARM = 0.25;
const MAX_STATEMENTS = 5;
/** Requests and objects say more about a failure than a metric does. */
const MAX_FAILURE_HARM = 0.5;
const FAILURES: readonly Difference['measure'][] = ['errors', 'time', 'transit', 'saturation'];

/** A row of the table, with its anomaly if noise cannot explain it. */
interface MetricRow {
  readonly row: Difference;
  readonly anomaly: Anomaly | undefined;
}

/** @param traced the services that have spans */
export function tellAnomalies(run: Run, survey: MetricSurvey, traced: ReadonlySet<string>): Observations {
  const metricRows = rowsOf(survey, traced, run.period ? run.clock : new Clock(survey.period));
  const rows = metricRows.map(({ row }) => row);
  const suspects = rankSuspects(rows, run.loaded.inputs.map, { endMs: survey.period?.endMs ?? Infinity });
  const told = choose(metricRows, suspects);
  const isAlarming = (suspects[0]?.score ?? 0) >= ALARMING;
  const failing = told.find(({ row }) => isAlarming && FAILURES.includes(row.measure));
  const doubtful = told.find(({ row, anomaly }) => anomaly?.change === 'step' || row.measure === 'errors');
  const change = doubtful && statementOf(doubtful, false);
  return {
    statements: told.map((metricRow) => statementOf(metricRow, metricRow === failing)),
    ...(change && { blindSpot: `the metrics do not tell whether this did harm: ${change.text}` }),
    // Elapsed times and row numbers cannot be compared with the times of other sources.
    differences: rows
      .filter(({ service }) => service !== '')
      .map((row) => (survey.period ? row : { ...row, period: undefined })),
  };
}

function rowsOf({ table, anomalies }: MetricSurvey, traced: ReadonlySet<string>, clock: Clock): MetricRow[] {
  const byRow = new Map(anomalies.map((anomaly) => [anomaly.row, anomaly]));
  return table.flatMap((row): MetricRow | [] => {
    const harm = harmOf(row, traced);
    const anomaly = byRow.get(row);
    if (harm === 0) return [];
    return { row: { ...row, harm, why: anomaly ? describe(anomaly, clock) : row.why }, anomaly };
  });
}

/** The reasons of the first suspect, then the first reason of each other, then the anomalies in their own order. */
function choose(metricRows: readonly MetricRow[], suspects: readonly Suspect[]): MetricRow[] {
  const byRow = new Map(metricRows.map((metricRow) => [metricRow.row, metricRow]));
  const reasons = [...(suspects[0]?.reasons ?? []), ...suspects.map(({ reasons: [first] }) => first)];
  const ranked = distinct(
    reasons.flatMap((row) => byRow.get(row) ?? []),
    metricRows,
  );
  // A replica that differs from its peers all the time has no anomaly, and no period.
  const notable = ranked.filter(({ row, anomaly }) =>
    anomaly ? row.harm >= MIN_HARM || row.measure === 'errors' : row.harm >= MIN_HARM && !row.period,
  );
  // The instances and the percentiles of a service tell the same.
  return firstOfEach(notable, ({ row }) => `${row.service}\n${row.measure}`).slice(0, MAX_STATEMENTS);
}

/** Spans show better than metrics how their service is doing, and a change of traffic only misleads. */
function harmOf({ measure, scope, service, harm }: Difference, traced: ReadonlySet<string>): number {
  if (measure === 'traffic') return 0;
  if (traced.size === 0 || scope === 'circumstance' || measure === 'uptime') return harm;
  return traced.has(service) ? 0 : harm * BESIDE_SPANS;
}

function statementOf({ row, anomaly }: MetricRow, isFailure: boolean): Statement {
  const { component, why, harm, file, line } = row;
  const isNamed = why.startsWith(component);
  const sentence = isNamed ? why : `On ${component}, ${why}`;
  return {
    topic: 'metrics',
    text: isNamed ? why : `${component}: ${why}`,
    place: { file, line },
    period: anomaly && periodOf(anomaly),
    nodes: component === '' ? [] : [component],
    failure: isFailure ? { sentence, harm: Math.min(harm, MAX_FAILURE_HARM) } : undefined,
  };
}

function periodOf({ signal: { series, times }, start, end }: Anomaly): Period | undefined {
  return series.clock === 'epoch'
    ? { startMs: start, endMs: Math.max(start, end ?? times.at(-1) ?? start) }
    : undefined;
}

/** `cart_cpu rose from 2% to 90% (45x) since 14:02:10`. A column whose name has its owner is named as it is written. */
function describe(anomaly: Anomaly, clock: Clock): string {
  const { signal, start, end } = anomaly;
  const { series } = signal;
  const { id, metric } = series;
  const owner = id.endsWith(metric) && !id.endsWith(`:${metric}`) ? id.slice(0, -metric.length) : '';
  const at = (time: number): string => (series.clock === 'epoch' ? clock.at(time) : formatTime(time, series));
  const when =
    end === undefined
      ? `since ${at(start)}`
      : end === start
        ? `at ${at(start)}`
        : `between ${at(start)} and ${at(end)}`;
  return `${shortName(owner)}${describeAnomaly(anomaly)} ${when}`;
}
