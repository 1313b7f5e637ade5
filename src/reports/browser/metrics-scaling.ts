/**
 * Draws the scaling chart of the metrics report: a measured cost, such as latency, against the size of the system, with
 * the two models that fit best.
 */

import { dot, line, plot, ruleX } from '@observablehq/plot';
import type { ScalingChart } from '../metrics-charts.ts';
import { formatNumber } from './metrics-numbers.ts';
import { element, legend } from './page.ts';

const MODEL_COLORS = ['var(--blue)', 'var(--orange)'];
const MAX_WIDTH = 820;
/** An axis is logarithmic if its values are positive and span this factor. */
const LOG_RANGE = 20;

export function drawScaling(target: HTMLElement, chart: ScalingChart, width: number): void {
  const { sizeName, unit, measured, models } = chart;
  const largest = measured.at(-1)?.size ?? 0;
  const costs = measured.flatMap(({ low, high }) => [low, high]);
  const ends = models.flatMap(({ points }) => points.slice(-1));
  const isLogX = suitsLog([...measured.map(({ size }) => size), ...ends.map(([size]) => size)]);
  const isLogY = suitsLog([...costs, ...ends.map(([, cost]) => cost)]);
  // A model that fits badly may dive toward zero, which would stretch a logarithmic axis without end.
  const floor = isLogY ? Math.min(...costs) / 3 : -Infinity;
  const curves = models.map(({ points }, rank) => {
    const visible = points.filter(([, cost]) => cost > floor);
    const style = { stroke: MODEL_COLORS[rank] ?? 'none', strokeWidth: rank === 0 ? 2 : 1.3 };
    return [
      line(
        visible.filter(([size]) => size <= largest),
        style,
      ),
      line(
        visible.filter(([size]) => size >= largest),
        { ...style, strokeDasharray: '4 5' },
      ),
    ];
  });
  const axis = (isLog: boolean, name: string | undefined) =>
    ({
      type: isLog ? 'log' : 'linear',
      label: [name, isLog && '(log scale)'].filter(Boolean).join(' ') || null,
      labelArrow: false,
      grid: true,
      ticks: 6,
      tickFormat: formatNumber,
    }) as const;
  const key = legend([
    ['measured: median and range', 'var(--text)'],
    ...models.map(({ name }, rank) => [name, MODEL_COLORS[rank] ?? ''] as const),
  ]);
  if (models.length > 0) key.append(element('span', {}, 'Dashed lines are extrapolated.'));
  target.append(
    plot({
      width: Math.min(width, MAX_WIDTH),
      height: 320,
      marginLeft: 60,
      marginRight: 30,
      marginTop: 28,
      marginBottom: 40,
      x: { ...axis(isLogX, sizeName), insetLeft: 12, labelOffset: 34 },
      y: { ...axis(isLogY, unit), zero: !isLogY, inset: 6 },
      marks: [
        ...curves.reverse(),
        ruleX(measured, { x: 'size', y1: 'low', y2: 'high' }),
        dot(measured, {
          x: 'size',
          y: 'cost',
          r: measured.length > 40 ? 2 : 3.5,
          fill: 'currentColor',
          title: ({ size, cost }) => `${formatNumber(cost)} at ${formatNumber(size)}`,
        }),
      ],
    }),
    key,
  );
}

function suitsLog(values: readonly number[]): boolean {
  const low = Math.min(...values);
  return low > 0 && Math.max(...values) >= LOG_RANGE * low;
}
