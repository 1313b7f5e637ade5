/** The requests of an episode: their rate, bad share and latency side by side, and the shares of a split. */

import { barX, line, plot, ruleX } from '@observablehq/plot';
import type { Points, RequestChart } from '../charts.ts';
import type { Interval } from '../metrics-charts.ts';
import { COLORS, domainOf, drawTrace, eventMarks } from './metrics-series.ts';
import { element, legend } from './page.ts';

const OTHERS_COLOR = 'var(--gray)';
const MEDIAN_COLOR = 'var(--green)';
const DEPLOYMENT_COLOR = 'var(--purple)';
/** Narrower plots stand below each other. */
const MIN_PLOT_WIDTH = 300;

export function drawRequests(target: HTMLElement, chart: RequestChart, width: number): void {
  const { startMs, endMs, problem, groups, during, deploymentsMs } = chart;
  const [own, others] = groups;
  if (own === undefined) return;
  const range: Interval = [startMs, endMs];
  const hasLatency = own.p95.some(([, ms]) => ms !== null);
  const panels = [
    { unit: 'requests/min', points: own.rate, rest: others?.rate },
    { unit: `% ${problem}`, points: own.share, rest: others?.share },
    ...(hasLatency ? [{ unit: 'ms, p95', points: own.p95, rest: others?.p95, median: own.median }] : []),
  ];
  const plotWidth = width < panels.length * MIN_PLOT_WIDTH ? width : Math.floor(width / panels.length);
  const anomalies: Interval[] = [[during.startMs, during.endMs]];
  const plots = panels.map(({ unit, points, rest = [], median = [] }) => {
    const values = [...points, ...rest].flatMap(([, value]: Points[number]) => value ?? []);
    return drawTrace(
      { clock: 'epoch', range, points },
      { unit },
      domainOf([0, ...values]),
      plotWidth,
      COLORS.series,
      [
        ...eventMarks({ anomalies, bounds: [] }, { range }, (endMs - startMs) / plotWidth / 3),
        ruleX(deploymentsMs, { stroke: DEPLOYMENT_COLOR, strokeDasharray: '4 3' }),
        line(rest, { stroke: OTHERS_COLOR }),
        line(median, { stroke: MEDIAN_COLOR }),
      ],
    );
  });
  const entries: [isUsed: unknown, label: string, color: string][] = [
    [true, others ? 'selected requests' : 'requests', COLORS.series],
    [hasLatency, 'their median latency', MEDIAN_COLOR],
    [others, 'other requests', OTHERS_COLOR],
    [true, 'episode', COLORS.anomaly],
    [deploymentsMs.length, 'deployment', DEPLOYMENT_COLOR],
  ];
  const key = legend(entries.filter(([isUsed]) => isUsed).map(([, label, color]) => [label, color]));
  key.append(element('span', {}, 'Times are UTC.'));
  target.append(element('div', { style: 'display:flex;flex-wrap:wrap' }, ...plots), key);
}

/** @param shares of the selected requests and of the others, from 0 to 1 */
export function drawShares(target: HTMLElement, shares: number[]): void {
  target.append(
    plot({
      width: 170,
      height: 26,
      margin: 1,
      x: { axis: null, domain: [0, 1] },
      y: { axis: null, type: 'band' },
      color: { type: 'identity' },
      marks: [
        barX([1, 1], { fill: 'var(--panel)' }),
        barX(shares, { fill: (_, i) => (i === 0 ? COLORS.series : OTHERS_COLOR) }),
      ],
    }),
  );
}
