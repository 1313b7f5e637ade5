import { SystemMap } from '#telemetry/system/map';
/** Seeded series for the tests of the analysis. */

import { analyzeSeries } from '#analysis/metrics/analyze-metrics';

export { HEALTHY, seeded } from '../../../eval/scripts/noise-series.mjs';

const START = Date.parse('2026-11-02T10:00:00Z');
const STEP_MS = 10_000;
export const timeOf = (index) => START + index * STEP_MS;
export const isoOf = (index) => new Date(timeOf(index)).toISOString();

export const generate = (length, valueAt) => Array.from({ length }, (_, i) => valueAt(i));

/** A series with a point every ten seconds. `cart:cpu` belongs to the service `cart`. */
export function series(id, values, fields = {}) {
  const [metric, node] = id.split(':').reverse();
  return {
    id,
    metric,
    node,
    group: node,
    labels: node === undefined ? {} : { service: node },
    kind: 'unknown',
    unit: undefined,
    file: 'metrics.csv',
    times: Float64Array.from(values, (_, i) => timeOf(i)),
    clock: 'epoch',
    values: Float64Array.from(values),
    points: values.filter(Number.isFinite).length,
    ...fields,
  };
}

export const metricsOf = (all, isPartial = false) => ({
  root: '/data',
  series: all,
  states: [],
  warnings: [],
  isPartial,
  map: new SystemMap(),
});

export async function analyze(all, request = {}, baseline = undefined) {
  const { answer } = await analyzeSeries(metricsOf(all), baseline && metricsOf(baseline), request, {});
  return answer;
}
