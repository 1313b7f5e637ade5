/**
 * Formats numbers, times and anomalies for the answer of `analyze_metrics`. An anomaly is one change of a
 * series, from the level `before` to the level `during`. A signal is a series as analyzed, with counters as
 * rates. A series' clock is dates (`epoch`), time since the start (`elapsed`) or row numbers (`rows`).
 */

import { counted } from '#common/plural';
import { truncateText } from '#common/shorten';
import { isOwnerKey, parseSelector } from '#telemetry/series/read/labels';
import { knownUnit, unitOfName } from '#telemetry/series/read/units';
import type { Series } from '#telemetry/series/series';
import type { MetricSignal } from '#telemetry/series/signal';
import type { AnomalyRow } from './answer-schema.ts';
import type { Anomaly } from './detect/anomalies.ts';

/** Rounds to five significant digits, but never within the whole part. */
export function rounded(value: number): number {
  return Math.abs(value) >= 10_000 ? Math.round(value) : Number(value.toPrecision(5));
}

export const twoDecimals = (value: number): number => Math.round(value * 100) / 100;

/** A name from the input, short enough to quote. */
export const shortName = (name: string): string => truncateText(name, 200);

/** ISO 8601, or `+12.5s` since the start, or `row 7` of the data. */
export function formatTime(time: number, { clock }: Pick<Series, 'clock'>): string {
  if (clock === 'rows') return `row ${time}`;
  const date = new Date(time);
  return clock === 'elapsed' || Number.isNaN(date.getTime())
    ? `+${rounded(time / 1000)}s`
    : date.toISOString();
}

/** The unit of the analyzed values. */
export function unitOf({ series, isRate }: MetricSignal): string | undefined {
  return isRate ? `${series.unit ?? ''}/${series.clock === 'rows' ? 'row' : 's'}` : series.unit;
}

export function toAnomalyRow(anomaly: Anomaly): AnomalyRow {
  const { signal, change, start, end, before, during, score, period, values } = anomaly;
  const { series } = signal;
  return {
    series: shortName(series.id),
    node: series.node && shortName(series.node),
    change,
    start: formatTime(start, series),
    end: end === undefined ? undefined : formatTime(end, series),
    before: rounded(before),
    during: during === undefined ? undefined : rounded(during),
    unit: change === 'reset' ? series.unit : unitOf(signal),
    score: twoDecimals(score),
    period_ms: series.clock === 'rows' ? undefined : period && rounded(period),
    values: values?.length ? [...values] : undefined,
    note: notesOf(anomaly).join('; '),
  };
}

function notesOf({ change, count = 0, precedents = 0, isOld, sharedWith = [] }: Anomaly): string[] {
  return [
    change === 'gap' && `${counted(count, 'point')} missing`,
    change === 'reset' && count > 1 && `${count} resets`,
    sharedWith.length > 0 && `also in ${sharedWith.length} other series`,
    precedents > 0 && `similar at ${counted(precedents, 'other time')}`,
    isOld === true && 'already so in the baseline or from the start',
  ].filter((note) => note !== false);
}

/** Labels that SDKs add to every series. */
const INCIDENTAL = /^(?:process[._]pid|url[._]scheme|network[._]protocol[._]\w{1,20})$/;

/** The metric with the labels that tell a series from the others of its owner: `memory.used (G1 Old Gen, heap)`. */
export function quantityOf({ id, metric }: Series): string {
  const labels = [...parseSelector(id.slice(Math.max(0, id.indexOf(`${metric}{`)))).labels]
    .filter(([name]) => !isOwnerKey(name) && !INCIDENTAL.test(name))
    .map(([name, value]) => (Number.isNaN(Number(value)) ? value : `${name} ${value}`));
  return shortName(labels.length > 0 ? `${metric} (${labels.join(', ')})` : metric);
}

/** What moved and by how much, without the owner and the time: `cpu_percent rose from 2% to 90% (45x)`. */
export function describeAnomaly(anomaly: Anomaly): string {
  return `${quantityOf(anomaly.signal.series)} ${describeChange(anomaly)}`;
}

/** What moved, by how much and when, with remarks. */
export function describeWithTime(anomaly: Anomaly, name: string = anomaly.signal.series.id): string {
  const { signal, change, start, end, period, affected, isSignificant } = anomaly;
  const [from, to] = [start, end].map((time) => (time === undefined ? '' : formatTime(time, signal.series)));
  const lasts = change === 'trend' || change === 'saturation' || period !== undefined || (affected && !to);
  const when = change === 'gap' && to ? `from ${from} to ${to}` : `${lasts ? 'since' : 'at'} ${from}`;
  const remarks = [...notesOf(anomaly), ...(isSignificant ? [] : ['noise could explain it'])].join('; ');
  return `${shortName(name)} ${describeChange(anomaly)} ${when}${remarks && ` (${remarks})`}`;
}

const VERBS = { step: ['rose', 'fell'], spike: ['spiked', 'dipped'], trend: ['grew', 'declined'] };

function describeChange(anomaly: Anomaly): string {
  const { signal, change, end, period, affected, before, during = before } = anomaly;
  if (change === 'gap') return end === undefined ? 'stopped reporting' : 'has no data';
  const { series } = signal;
  const named = series.unit ?? unitOfName(series.metric)?.name;
  const per = signal.isRate && change !== 'reset' ? `/${series.clock === 'rows' ? 'row' : 's'}` : '';
  const [from, to] = [before, during].map((value) => formatQuantity(value, named) + per);
  const every =
    period === undefined ? '' : ` every ${formatQuantity(period, series.clock === 'rows' ? 'rows' : 'ms')}`;
  if (change === 'reset') return `was reset from ${from} to ${to}${every}`;
  if (change === 'saturation')
    return `is held at a limit of ${to}${during > 1.05 * before ? ` (up from ${from})` : ''}`;
  if (change === 'trend' && every) return `climbs from ${from} to ${to} and resets${every}`;
  const extent = signal.meaning ? every && `, one${every}` : describeRatio(before, during);
  const share = affected ? ` in ${affected[0]} of ${affected[1]} points` : '';
  return `${VERBS[change][during > before ? 0 : 1]} from ${from} to ${to}${extent}${share}`;
}

const SCALES: Readonly<Record<string, readonly string[]>> = {
  ms: ['h', 'min', 's', 'ms', 'us'],
  bytes: ['TB', 'GB', 'MB', 'kB', 'bytes'],
  'bytes/s': ['GB/s', 'MB/s', 'kB/s', 'bytes/s'],
};

/** Three significant digits, in the largest unit of time or size that gives at least 1. */
function formatQuantity(value: number, unit = ''): string {
  const { base = '', factor = 1 } = knownUnit(unit) ?? {};
  const scales = (SCALES[base] ?? []).flatMap((name) => knownUnit(name) ?? []);
  const scale = scales.find((candidate) => Math.abs(value) * factor >= candidate.factor) ?? {
    name: unit,
    factor,
  };
  const amount = (value * factor) / scale.factor;
  // A percentage gets four digits, since a success rate such as 99.95% differs only in the last.
  const digits =
    Math.abs(amount) >= 1000 ? Math.round(amount) : Number(amount.toPrecision(base === '%' ? 4 : 3));
  return `${digits}${scale.name.replace(/^(?=\w)/, ' ')}`;
}

function describeRatio(before: number, during: number): string {
  if (before <= 0 || during <= 0) return '';
  const ratio = during / before;
  if (ratio >= 2) return ` (${Number(ratio.toPrecision(2))}x)`;
  return ` (${ratio > 1 ? '+' : ''}${Number((100 * (ratio - 1)).toPrecision(2))}%)`;
}
