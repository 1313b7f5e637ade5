import { lineY, plot, rectX, ruleY } from '@observablehq/plot';
import type { Sparkline } from '../charts.ts';

export function drawSparkline(target: HTMLElement, { startMs, endMs, points, during }: Sparkline): void {
  target.append(
    plot({
      width: 170,
      height: 34,
      margin: 2,
      x: { axis: null, domain: [startMs, endMs], clamp: true },
      y: { axis: null, zero: true },
      marks: [
        rectX([during], { x1: 'startMs', x2: 'endMs', fill: 'var(--orange)', fillOpacity: 0.15 }),
        ruleY([0], { stroke: 'var(--line)' }),
        lineY(points, { x: ([timeMs]) => timeMs, y: ([, value]) => value, stroke: 'var(--blue)' }),
      ],
    }),
  );
}
