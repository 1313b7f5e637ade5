/** The anomalies of metrics, as changes. */

import { distinct, groupBy } from '../../common/collections.ts';
import { createEvent } from '../../logs/formats/format.ts';
import { describeAnomaly, quantityOf as labeledQuantity, toAnomalyRow } from '../../metrics/describe.ts';
import type { Anomaly } from '../../metrics/detect/anomalies.ts';
import type { Series } from '../../metrics/series.ts';
import { serviceOf } from '../../metrics/series.ts';
import type { Difference } from '../../requests/difference.ts';
import { makeExcerpt } from '../read/excerpt.ts';
import { sampleOf } from '../records/stores/record-sample.ts';
import type { Change } from './change.ts';

/** What the analysis of the metrics found. */
export interface MetricSurvey {
  /** The most important first. */
  readonly anomalies: readonly Anomaly[];
  /** The series that were searched. */
  readonly series: readonly Series[];
  readonly table: readonly Difference[];
}

const MAX_CHANGES = 200;

/** The quantity that a series is a statistic of. */
export function quantityOf({ metric, derived }: Series): string {
  return derived?.from ?? metric;
}

/** One change for each quantity of a service that moved in the harmful direction, however many instances and percentiles show it. */
export function metricChanges({ anomalies }: MetricSurvey): Change[] {
  const alike = groupBy(
    anomalies.filter(({ row }) => row),
    ({ signal: { series }, before, during = before }) => {
      return JSON.stringify([
        serviceOf(series),
        quantityOf(series),
        series.derived ? '' : labeledQuantity(series),
        during >= before,
      ]);
    },
  );
  return [...alike.values()].slice(0, MAX_CHANGES).flatMap((same): Change | [] => {
    const [anomaly] = same;
    if (anomaly === undefined) return [];
    const { series } = anomaly.signal;
    const isDated = series.clock === 'epoch';
    const own = same.filter(({ signal }) => signal.series.metric === series.metric);
    const startMs = isDated ? Math.min(...own.map(({ start }) => start)) : undefined;
    const isOngoing = own.some(({ end }) => end === undefined);
    const message = describeAnomaly(anomaly);
    const event = { ...createEvent('unknown', message, {}), message, line: 1, timeMs: startMs };
    return {
      change: 'value',
      sample: { ...sampleOf(series.file, event), quote: makeExcerpt(series.file, 1, startMs, series.metric) },
      startMs,
      endMs: isDated ? Math.max(...own.map(({ end }) => end ?? series.times.at(-1) ?? 0)) : undefined,
      isOngoing,
      nodes: distinct(own.map(({ signal }) => signal.series.node ?? serviceOf(series) ?? series.file)),
      service: serviceOf(series),
      count: own.length,
      severity: 'plain',
      templateId: undefined,
      detail: '',
      metric: { anomaly, values: toAnomalyRow(anomaly).values ?? [] },
    };
  });
}
