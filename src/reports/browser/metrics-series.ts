/**
 * Draws one metric series in the metrics report, against its baseline (its normal level, or the same series in a
 * healthy run), its thresholds and its peers (the same metric on other nodes). A trace here is a stretch of a series,
 * not a distributed trace.
 */

import { dot, line, type Markish, plot, pointerX, rect, ruleX, ruleY, text, tip } from '@observablehq/plot';
import type { AxisRange, SeriesChart, Trace } from '../metrics-charts.ts';
import { formatNumber } from './metrics-numbers.ts';
import { element, legend } from './page.ts';

const COLORS = {
  series: 'var(--blue)',
  baseline: 'var(--green)',
  band: 'color-mix(in srgb, var(--green) 20%, transparent)',
  anomaly: 'color-mix(in srgb, var(--orange) 16%, transparent)',
  threshold: 'var(--red)',
  peers: 'var(--purple)',
};
const MARGIN = { marginLeft: 60, marginRight: 40, marginTop: 22, marginBottom: 36 };
/** The share of the width that the baseline run takes. */
const RUN_SHARE = 0.3;
/** Up to this many points are drawn as dots too. */
const MAX_DOTS = 100;
/** A limit is drawn if it is within this multiple of the largest value. Further off, it would flatten the series. */
const MAX_LIMIT_RATIO = 5;

export function drawSeries(target: HTMLElement, chart: SeriesChart, width: number): void {
  const { whole, closeUp, baselineRun, level, band, peerLevel, anomalies, thresholds } = chart;
  const isClose = closeUp !== undefined && target.dataset.view === 'close';
  const trace = isClose ? closeUp : whole;
  const values = [trace, baselineRun].flatMap((one) => one?.points.flatMap(([, value]) => value ?? []) ?? []);
  values.push(...[level ?? [], band ?? [], peerLevel ?? []].flat());
  const reach = MAX_LIMIT_RATIO * Math.max(...values.map(Math.abs));
  const near = thresholds.filter(({ limit }) => Math.abs(limit) <= reach || reach === 0);
  const domain = domainOf([...values, ...near.map(({ limit }) => limit)]);

  const runWidth = baselineRun ? Math.round(RUN_SHARE * width) : 0;
  const drawn = { ...chart, thresholds: near };
  const perPixel = (trace.range[1] - trace.range[0]) / (width - runWidth);
  const plots = [
    ...(baselineRun ? [drawTrace(baselineRun, drawn, domain, runWidth, COLORS.baseline, [])] : []),
    drawTrace(trace, drawn, domain, width - runWidth, COLORS.series, eventMarks(chart, trace, perPixel)),
  ];
  const entries: [isUsed: unknown, label: string, color: string][] = [
    [baselineRun, 'baseline run (left)', COLORS.baseline],
    [level !== undefined, 'baseline level (dashed)', COLORS.baseline],
    [band, 'usual range', COLORS.band],
    [anomalies.length, 'anomaly', COLORS.anomaly],
    [peerLevel !== undefined, 'median of the peers', COLORS.peers],
    ...thresholds.map((one): [boolean, string, string] => [
      true,
      near.includes(one) ? one.rule : `${one.rule} (off the scale)`,
      COLORS.threshold,
    ]),
  ];
  const key = legend(entries.filter(([isUsed]) => isUsed).map(([, label, color]) => [label, color]));
  if (trace.clock === 'epoch') key.append(element('span', {}, 'Times are UTC.'));
  target.replaceChildren(element('div', { style: 'display:flex' }, ...plots), key);
  if (closeUp === undefined) return;

  const button = element('button', { type: 'button', 'aria-pressed': String(isClose) }, 'Close-up');
  button.addEventListener('click', () => {
    target.dataset.view = isClose ? 'whole' : 'close';
    drawSeries(target, chart, width);
    target.querySelector('button')?.focus();
  });
  target.prepend(element('div', { class: 'tools' }, button));
}

/**
 * The range of the y axis. It starts at zero, unless the lowest value is at least 85% of the highest, which would
 * flatten the series.
 */
function domainOf(values: readonly number[]): AxisRange {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  if (values.every((value) => value === 0)) return [0, 1];
  if (low === high) return [Math.min(0, 2 * low), Math.max(0, 2 * low)];
  return [low > 0 && low < 0.85 * high ? 0 : low, high];
}

function drawTrace(
  { clock, range, points }: Trace,
  { unit, level, band, peerLevel, thresholds = [] }: Partial<SeriesChart>,
  domain: AxisRange,
  width: number,
  color: string,
  events: readonly Markish[],
): Element {
  const present = points.filter(([, value]) => value !== null);
  const position = { x: ([time]: AxisRange) => time, y: ([, value]: AxisRange) => value };
  const rule = (values: readonly (number | undefined)[], stroke: string, strokeDasharray: string): Markish =>
    ruleY(
      values.filter((value) => value !== undefined),
      { stroke, strokeDasharray, strokeWidth: 1.3 },
    );
  const formatTime = (time: number): string =>
    clock === 'epoch' ? new Date(time).toISOString() : clock === 'rows' ? `row ${time}` : `+${time / 1000}s`;
  return plot({
    ...MARGIN,
    width,
    height: 190,
    style: { minWidth: '0' },
    x: {
      type: clock === 'epoch' ? 'utc' : 'linear',
      domain: range,
      clamp: true,
      label: null,
      ticks: Math.max(2, Math.round(width / 130)),
      tickFormat:
        clock === 'epoch'
          ? dateTicks(range)
          : (time: number) => (clock === 'rows' && !Number.isInteger(time) ? '' : formatTime(time)),
    },
    y: {
      domain,
      nice: true,
      grid: true,
      ticks: 4,
      tickFormat: formatNumber,
      label: unit ?? null,
      labelArrow: false,
    },
    marks: [
      rect(band ? [band] : [], { y1: ([low]) => low, y2: ([, high]) => high, fill: COLORS.band }),
      ...events,
      rule([level], COLORS.baseline, '5 4'),
      rule([peerLevel], COLORS.peers, '2 3'),
      rule(
        thresholds.map(({ limit }) => limit),
        COLORS.threshold,
        'none',
      ),
      line(points, { ...position, stroke: color, strokeWidth: present.length > 5 * MAX_DOTS ? 1 : 1.5 }),
      dot(present.length <= MAX_DOTS ? present : [], { ...position, r: 2, fill: color, ariaHidden: 'true' }),
      tip(
        present,
        pointerX({
          ...position,
          title: ([time, value]: AxisRange) => `${formatTime(time)}\n${formatNumber(value)} ${unit ?? ''}`,
          fill: 'var(--ground)',
        }),
      ),
    ],
  });
}

/** The anomalous intervals, at least a few pixels wide, and the ends of the time in question. */
function eventMarks(
  { anomalies, bounds }: Pick<SeriesChart, 'anomalies' | 'bounds'>,
  { range }: Pick<Trace, 'range'>,
  perPixel: number,
): Markish[] {
  const [first, last] = range;
  const inside = bounds.filter(({ time }) => time >= first && time <= last);
  return [
    rect(
      anomalies.filter(([start, end]) => end >= first && start <= last),
      { x1: ([start]) => start - 3 * perPixel, x2: ([, end]) => end + 3 * perPixel, fill: COLORS.anomaly },
    ),
    ruleX(inside, { x: 'time', stroke: 'var(--faint)' }),
    ...inside.map(({ name, time }) =>
      text([name], {
        x: time,
        frameAnchor: 'top',
        textAnchor: name === 'since' ? 'end' : 'start',
        dy: -14,
        fill: 'var(--faint)',
      }),
    ),
  ];
}

/** A 24-hour time as precise as the range needs, above the date where that changes. */
function dateTicks([first, last]: AxisRange): (time: Date, index: number) => string {
  // Where the ISO time is cut: after the milliseconds for a range under 15 s, the seconds under 15 min, and else the
  // minutes.
  const end = last - first < 15_000 ? 23 : last - first < 900_000 ? 19 : 16;
  let lastDay = '';
  return (time, index) => {
    const iso = time.toISOString();
    const isNewDay = index === 0 || !iso.startsWith(lastDay);
    lastDay = iso.slice(0, 10);
    return `${iso.slice(11, end)}${isNewDay ? `\n${lastDay}` : ''}`;
  };
}
