/**
 * Draws the service map of a report: which service calls which, from left to right. `map-layout.ts` has already placed
 * the services.
 */

import { arrow, dot, plot, text } from '@observablehq/plot';
import { truncateText } from '#common/shorten';
import type { MapEdgeKind, MapRole, ServiceMapChart } from '../trace-charts.ts';
import { element, legend } from './page.ts';

const EDGE_COLORS: Readonly<Record<MapEdgeKind, string>> = {
  calls: 'var(--gray)',
  'calls with failures': 'var(--red)',
  'depends on': 'var(--purple)',
};
const ROLE_COLORS: Readonly<Record<MapRole, string>> = {
  'first suspect': 'var(--red)',
  'other suspect': 'var(--purple)',
  suffers: 'var(--orange)',
};
const SERVICE_COLOR = 'var(--blue)';
const ROW_HEIGHT = 58;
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
  const busiest = Math.max(1, ...edges.map(({ calls = 0 }) => calls));
  const arrows = edges.flatMap((edge) => {
    const [from, to] = [services[edge.from], services[edge.to]];
    if (from === undefined || to === undefined) return [];
    return { ...edge, x1: from.column, y1: from.row, x2: to.column, y2: to.row };
  });
  // Failures are drawn last, and so on top.
  arrows.sort((a, b) => Number(a.kind !== 'calls') - Number(b.kind !== 'calls'));
  // A straight arrow that skips a column or leads back would run through a service or over another arrow.
  const isBent = ({ x1, x2 }: { x1: number; x2: number }): boolean => x2 - x1 !== 1;
  const isLinked = services.some(({ opens }) => opens);
  const colorOf = ({ role }: (typeof services)[number]): string => (role ? ROLE_COLORS[role] : SERVICE_COLOR);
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
            stroke: ({ kind }: (typeof arrows)[number]) => EDGE_COLORS[kind],
            strokeOpacity: ({ kind }) => (kind === 'calls' ? 0.45 : 0.9),
            strokeWidth: ({ calls = 0 }) => 1.2 + 2 * Math.sqrt(calls / busiest),
            title: 'title',
            className: 'edges',
          },
        ),
      ),
      text(
        arrows.filter((one) => one.note && !isBent(one)),
        {
          ...halo,
          x: ({ x1, x2 }) => (x1 + x2) / 2,
          y: ({ y1, y2 }) => (y1 + y2) / 2,
          dy: -10,
          text: 'note',
          fill: ({ kind }: (typeof arrows)[number]) => EDGE_COLORS[kind],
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
      // The role is written too, so that it does not depend on color alone.
      text(
        services.filter(({ role }) => role),
        {
          ...halo,
          x: 'column',
          y: 'row',
          dy: -RADIUS - 8,
          text: 'role',
          fill: colorOf,
          fontSize: 11,
          fontWeight: 600,
          className: 'roles',
        },
      ),
      dot(services, {
        x: 'column',
        y: 'row',
        r: RADIUS,
        fill: colorOf,
        ...(isLinked && { href: ({ opens }) => `#${opens}` }),
        title: 'name',
        className: 'services',
      }),
    ],
  });
  const colors = legend(
    Object.entries(EDGE_COLORS).filter(([kind]) => edges.some((edge) => edge.kind === kind)),
  );
  if (isLinked)
    colors.append(element('span', {}, 'A wider arrow has more calls. Select a service to see its calls.'));
  target.replaceChildren(map, colors);
}
