/** Who calls whom, from left to right. */

import { arrow, dot, plot, text } from '@observablehq/plot';
import { truncateText } from '../../common/shorten.ts';
import type { ServiceMapChart } from '../trace-charts.ts';
import { element, legend } from './page.ts';

const CALL_COLOR = 'var(--gray)';
const FAILED_COLOR = 'var(--red)';
const SERVICE_COLOR = 'var(--blue)';
const SUSPECT_COLOR = 'var(--orange)';
const ROW_HEIGHT = 52;
const MIN_COLUMN = 110;
const MAX_COLUMN = 280;
const CHAR_WIDTH = 6.6;
const RADIUS = 7;

export function drawServiceMap(
  target: HTMLElement,
  { services, edges }: ServiceMapChart,
  width: number,
): void {
  const columns = 1 + Math.max(...services.map(({ column }) => column));
  const rows = Math.max(
    ...services.map((one) => services.filter(({ column }) => column === one.column).length),
  );
  const columnWidth = Math.max(MIN_COLUMN, Math.min(MAX_COLUMN, Math.floor(width / columns)));
  const busiest = Math.max(...edges.map(({ calls }) => calls));
  const arrows = edges.flatMap((edge) => {
    const [from, to] = [services[edge.from], services[edge.to]];
    if (from === undefined || to === undefined) return [];
    return { ...edge, x1: from.column, y1: from.row, x2: to.column, y2: to.row };
  });
  // Failures are drawn last, and so on top.
  arrows.sort((a, b) => a.failed - b.failed);
  // A straight arrow that skips a column or leads back would run through a service or over another arrow.
  const isBent = ({ x1, x2 }: { x1: number; x2: number }): boolean => x2 - x1 !== 1;
  const halo = { stroke: 'var(--ground)', strokeWidth: 4 };
  const map = plot({
    width: columns * columnWidth,
    height: Math.max(2, rows) * ROW_HEIGHT + 40,
    margin: 0,
    marginTop: 20,
    marginBottom: 20,
    x: { axis: null, domain: [-0.5, columns - 0.5] },
    y: { axis: null, domain: [1, 0] },
    color: { type: 'identity' },
    opacity: { type: 'identity' },
    marks: [
      ...[false, true].map((bent) =>
        arrow(
          arrows.filter((one) => isBent(one) === bent),
          {
            x1: 'x1',
            y1: 'y1',
            x2: 'x2',
            y2: 'y2',
            bend: bent ? 12 : 0,
            inset: RADIUS + 4,
            headLength: 6,
            stroke: ({ failed }) => (failed > 0 ? FAILED_COLOR : CALL_COLOR),
            strokeOpacity: ({ failed }) => (failed > 0 ? 0.9 : 0.45),
            strokeWidth: ({ calls }) => 1 + 2 * Math.sqrt(calls / busiest),
            title: 'title',
            className: 'edges',
          },
        ),
      ),
      text(
        arrows.filter((one) => one.failed > 0 && !isBent(one)),
        {
          ...halo,
          x: ({ x1, x2 }) => (x1 + x2) / 2,
          y: ({ y1, y2 }) => (y1 + y2) / 2,
          dy: -10,
          text: ({ failed, calls }) => `${failed} of ${calls} failed`,
          fill: FAILED_COLOR,
          fontSize: 11,
        },
      ),
      text(services, {
        ...halo,
        x: 'column',
        y: 'row',
        dy: RADIUS + 10,
        text: ({ name }) => truncateText(name, Math.floor(columnWidth / CHAR_WIDTH)),
        fill: 'var(--text)',
        ariaHidden: 'true',
      }),
      dot(services, {
        x: 'column',
        y: 'row',
        r: RADIUS,
        fill: ({ isSuspect }) => (isSuspect ? SUSPECT_COLOR : SERVICE_COLOR),
        href: ({ opens }) => `#${opens}`,
        title: 'name',
        className: 'services',
      }),
    ],
  });
  const colors = legend([
    ...(services.some(({ isSuspect }) => isSuspect) ? [['top suspect', SUSPECT_COLOR] as const] : []),
    ['calls', CALL_COLOR],
    ['calls with failures', FAILED_COLOR],
  ]);
  colors.append(element('span', {}, 'A wider arrow has more calls. Select a service to see its calls.'));
  target.replaceChildren(map, colors);
}
