/**
 * Draws a trace as a waterfall: its spans on a time axis, one row each. The critical path is the parts of spans that
 * decide the trace's duration. The y scale counts rows.
 */

import { axisX, gridX, type Markish, type PlotOptions, plot, rect, text } from '@observablehq/plot';
import { truncateText } from '#common/shorten';
import {
  formatDuration,
  type MicrosRange,
  serviceColors,
  type WaterfallChart,
  type WaterfallRow,
} from '../trace-charts.ts';
import { filterField, matches, scrollingBox } from './long-chart.ts';
import { element, legend } from './page.ts';
import { enableZoom, ZOOM_HELP } from './zoom.ts';

const FAILED_COLOR = 'var(--red)';
const CRITICAL_COLOR = 'var(--text)';
const ROW_HEIGHT = 22;
const CHAR_WIDTH = 7.3;
const MARGIN_RIGHT = 64;
const SCROLLBAR_WIDTH = 18;
const MAX_INDENT = 16;
const MAX_LEGEND = 24;

interface State {
  view: MicrosRange;
  filter: string;
  isCriticalOnly: boolean;
}

/** A chart in a dialog is created anew each time, so its state is kept here. The page has its own. */
const states = new Map<string, State>();

export function drawWaterfall(target: HTMLElement, chart: WaterfallChart, fullWidth: number): void {
  const key = `${chart.id} ${target.closest('dialog') !== null}`;
  const state = states.getOrInsertComputed(key, () => ({
    view: [0, chart.totalUs],
    filter: '',
    isCriticalOnly: false,
  }));
  const width = fullWidth - SCROLLBAR_WIDTH;
  const longest = Math.max(...chart.rows.map((row) => nameOf(row).length));
  // The names take at most 42% of the width, which leaves most of it to the bars.
  const marginLeft = Math.round(Math.min(width * 0.42, 16 + longest * CHAR_WIDTH));
  const colors = serviceColors(chart.rows);
  const { box, show } = scrollingBox();
  const count = element('span', { role: 'status', class: 'faint' });
  const draw = (): void => {
    const rows = chart.rows.filter(
      ({ title, critical }) => matches(title, state.filter) && (!state.isCriticalOnly || critical.length > 0),
    );
    count.textContent = rows.length < chart.rows.length ? `${rows.length} of ${chart.rows.length} spans` : '';
    show(...drawRows(rows, state.view, colors, width, marginLeft));
  };
  let frame = 0;
  const update = (change: Partial<State>): void => {
    Object.assign(state, change);
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(draw);
  };
  enableZoom(box, {
    totalUs: chart.totalUs,
    left: marginLeft,
    width: width - marginLeft - MARGIN_RIGHT,
    view: () => state.view,
    setView: (view) => update({ view }),
    timeOf: (part) => {
      const href = part.closest<SVGAElement>('a')?.href.baseVal;
      return chart.rows.find(({ opens }) => href === `#${opens}`)?.time;
    },
  });
  const criticalOnly = element('input', { type: 'checkbox' });
  criticalOnly.checked = state.isCriticalOnly;
  criticalOnly.addEventListener('change', () => update({ isCriticalOnly: criticalOnly.checked }));
  const reset = element('button', { type: 'button' }, 'Reset zoom');
  reset.addEventListener('click', () => update({ view: [0, chart.totalUs] }));
  const colorKey = legend([
    ['critical path', CRITICAL_COLOR],
    ['failed', FAILED_COLOR],
    ...[...colors].slice(0, MAX_LEGEND),
  ]);
  if (colors.size > MAX_LEGEND) colorKey.append(`and ${colors.size - MAX_LEGEND} more services`);
  target.replaceChildren(
    element(
      'div',
      { class: 'tools' },
      filterField(state.filter, (filter) => update({ filter })),
      element('label', {}, criticalOnly, ' critical path only'),
      reset,
      count,
    ),
    colorKey,
    box,
    element(
      'div',
      { class: 'tools faint' },
      `Click a span for its attributes and events, or use ↑, ↓ and Enter. ${ZOOM_HELP}`,
    ),
  );
  draw();
}

/** A failed span has a mark too, so that color is not the only sign. */
function nameOf({ depth, isFailed, service, operation }: WaterfallRow): string {
  return `${isFailed ? '✕' : '\u00a0'}${'\u00a0'.repeat(1 + Math.min(depth, MAX_INDENT))}${service} ${operation}`;
}

function drawRows(
  rows: readonly WaterfallRow[],
  view: MicrosRange,
  colors: ReadonlyMap<string, string>,
  width: number,
  marginLeft: number,
): [head: Element, rows: Element] {
  const frame: PlotOptions = {
    width,
    marginLeft,
    marginRight: MARGIN_RIGHT,
    marginBottom: 0,
    x: { domain: view, clamp: true, axis: null },
    color: { type: 'identity' },
  };
  const plotWidth = width - marginLeft - MARGIN_RIGHT;
  const ticks = Math.max(2, Math.round(plotWidth / 110));
  const tickFormat = (us: number): string => formatDuration(us, 12, view[1]);
  const placed = rows.map((row, y) => ({ ...row, y }));
  const head = plot({
    ...frame,
    height: 26,
    marginTop: 25,
    marks: [axisX({ anchor: 'top', ticks, tickFormat })],
  });
  const body = plot({
    ...frame,
    height: Math.max(1, rows.length) * ROW_HEIGHT,
    marginTop: 0,
    y: { axis: null, domain: [Math.max(1, rows.length), 0] },
    marks: [
      gridX({ ticks }),
      ...barMarks(placed, view, colors, (view[1] - view[0]) / plotWidth),
      text(placed, {
        frameAnchor: 'left',
        dx: 4 - marginLeft,
        y: ({ y }) => y + 0.5,
        text: (row) => truncateText(nameOf(row), Math.floor((marginLeft - 8) / CHAR_WIDTH)),
        fill: ({ isFailed }) => (isFailed ? FAILED_COLOR : 'var(--text)'),
        fontFamily: 'ui-monospace, monospace',
        ariaHidden: 'true',
        className: 'names',
      }),
      rect(placed, {
        y1: 'y',
        y2: ({ y }) => y + 1,
        insetLeft: 1 - marginLeft,
        insetRight: 1 - MARGIN_RIGHT,
        fill: 'transparent',
        href: ({ opens }) => `#${opens}`,
        title: 'title',
        className: 'spans',
      }),
    ],
  });
  return [head, body];
}

function barMarks(
  rows: readonly (WaterfallRow & { y: number })[],
  view: MicrosRange,
  colors: ReadonlyMap<string, string>,
  usPerPixel: number,
): Markish[] {
  const isVisible = ([from, to]: MicrosRange): boolean => to >= view[0] && from <= view[1];
  const bar = ([from, to]: MicrosRange, y: number, half: number) => {
    const x1 = Math.min(from, view[1] - usPerPixel);
    return { x1, x2: Math.max(to, x1 + usPerPixel), y1: y + 0.5 - half, y2: y + 0.5 + half };
  };
  const visible = rows.filter(({ time }) => isVisible(time));
  const bars = visible.map(({ time, y, isFailed, service }) => ({
    ...bar(time, y, 0.34),
    fill: isFailed ? FAILED_COLOR : colors.get(service),
  }));
  const sections = rows.flatMap(({ critical, y }) =>
    critical.filter(isVisible).map((time) => bar(time, y, 0.1)),
  );
  const corners = { x1: 'x1', x2: 'x2', y1: 'y1', y2: 'y2', ariaHidden: 'true' };
  return [
    rect(bars, { ...corners, fill: 'fill', className: 'bars' }),
    rect(sections, { ...corners, fill: CRITICAL_COLOR, className: 'path' }),
    text(visible, {
      x: ({ time }) => time[1],
      y: ({ y }) => y + 0.5,
      dx: 5,
      textAnchor: 'start',
      text: ({ time }) => formatDuration(time[1] - time[0]),
      fill: 'var(--faint)',
      fontSize: 11,
      ariaHidden: 'true',
    }),
  ];
}
