/** Numbers, times and anomalies as an answer shows them. */

import { counted } from '../common/plural.ts';
import { truncateText } from '../common/shorten.ts';
import type { AnomalyRow } from './answer.ts';
import type { Anomaly } from './detect/anomalies.ts';
import type { Series } from './series.ts';
import type { Signal } from './signal.ts';

/** Rounds to five significant digits, but never within the whole part. */
export function rounded(value: number): number {
  return Math.abs(value) >= 10_000 ? Math.round(value) : Number(value.toPrecision(5));
}

export const twoDecimals = (value: number): number => Math.round(value * 100) / 100;

/** A name from the input, short enough to quote. */
export const shortName = (name: string): string => truncateText(name, 200);

/** ISO 8601, or `+12.5s` since the start, or `row 7` of the data. */
export function formatTime(time: number, { clock }: Series): string {
  if (clock === 'rows') return `row ${time}`;
  const date = new Date(time);
  return clock === 'elapsed' || Number.isNaN(date.getTime())
    ? `+${rounded(time / 1000)}s`
    : date.toISOString();
}

/** The unit of the analyzed values. */
export function unitOf({ series, isRate }: Signal): string | undefined {
  return isRate ? `${series.unit ?? ''}/${series.clock === 'rows' ? 'row' : 's'}` : series.unit;
}

export function toAnomalyRow(anomaly: Anomaly): AnomalyRow {
  const { signal, change, start, end, before, during, score } = anomaly;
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

/** What moved, by how much and when: `cpu rose from 2 to 90 (45x) at …`. */
export function describeAnomaly(anomaly: Anomaly, name: string = anomaly.signal.series.id): string {
  const notes = notesOf(anomaly);
  const noise = anomaly.isSignificant ? [] : ['noise could explain it'];
  const remarks = [...notes, ...noise].join('; ');
  return `${shortName(name)} ${describeChange(anomaly)}${remarks && ` (${remarks})`}`;
}

function describeChange({ signal, change, start, end, before, during = before }: Anomaly): string {
  const time = formatTime(start, signal.series);
  const [from, to] = [rounded(before), rounded(during)];
  if (change === 'reset') return `was reset from ${from} to ${to} at ${time}`;
  if (change === 'gap')
    return end === undefined
      ? `stopped reporting at ${time}`
      : `has no data from ${time} to ${formatTime(end, signal.series)}`;
  const unit = unitOf(signal)?.replace(/^(?=\w)/, ' ') ?? '';
  if (change === 'saturation')
    return `is held at a limit of ${to}${unit} from ${time}${during > 1.05 * before ? `, up from ${from}` : ''}`;
  const isUp = during > before;
  const verb = { step: ['rose', 'fell'], spike: ['spiked', 'dipped'], trend: ['grew', 'declined'] }[change][
    isUp ? 0 : 1
  ];
  return `${verb} from ${from} to ${to}${unit}${describeRatio(before, during)} ${change === 'trend' ? 'since' : 'at'} ${time}`;
}

function describeRatio(before: number, during: number): string {
  if (before <= 0 || during <= 0) return '';
  const ratio = during / before;
  if (ratio >= 2) return ` (${Number(ratio.toPrecision(2))}x)`;
  return ` (${ratio > 1 ? '+' : ''}${Number((100 * (ratio - 1)).toPrecision(2))}%)`;
}
