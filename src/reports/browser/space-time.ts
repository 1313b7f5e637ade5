/**
 * Draws a space-time diagram: events in causal order, one column for each host, with arrows for messages. The x scale
 * counts hosts, and the y scale counts events.
 */

import { arrow, dot, type PlotOptions, plot, ruleX, text } from '@observablehq/plot';
import { truncateText } from '#common/shorten';
import type { SpaceTimeChart } from '../trace-charts.ts';
import { filterField, matches, scrollingBox } from './long-chart.ts';
import { element } from './page.ts';

const ROW_HEIGHT = 22;
const CHAR_WIDTH = 6.6;
const MIN_COLUMN = 150;
const MAX_COLUMN = 420;
/** An event has its row to itself, so its text may run into the next columns. */
const TEXT_COLUMNS = 3;
const MARGIN_LEFT = 16;
const SCROLLBAR_WIDTH = 18;
const DIMMED = 0.15;

export function drawSpaceTime(target: HTMLElement, chart: SpaceTimeChart, width: number): void {
  const { box, show } = scrollingBox();
  const draw = (filter: string): void => {
    target.dataset.filter = filter;
    show(...drawColumns(chart, filter, width - SCROLLBAR_WIDTH));
  };
  const filter = target.dataset.filter ?? '';
  const help =
    'Time runs downward, and an arrow is a message. Click an event to read it, or use ↑, ↓ and Enter.';
  target.replaceChildren(
    element('div', { class: 'tools' }, filterField(filter, draw), element('span', { class: 'faint' }, help)),
    box,
  );
  draw(filter);
}

function drawColumns(
  { hosts, events, messages }: SpaceTimeChart,
  filter: string,
  width: number,
): [head: Element, rows: Element] {
  const column = Math.max(MIN_COLUMN, Math.min(MAX_COLUMN, Math.floor((width - MARGIN_LEFT) / hosts.length)));
  const fit = (name: string, columns: number): string =>
    truncateText(name, Math.floor((columns * column - 20) / CHAR_WIDTH));
  const frame: PlotOptions = {
    width: MARGIN_LEFT + hosts.length * column,
    margin: 0,
    marginLeft: MARGIN_LEFT,
    x: { axis: null, domain: [0, hosts.length] },
    opacity: { type: 'identity' },
  };
  const index = (_: unknown, i: number): number => i;
  const opacity = ({ title }: { title: string }): number => (matches(title, filter) ? 1 : DIMMED);
  const names = text(hosts, {
    x: index,
    dx: -5,
    text: (host: string) => fit(host, 1),
    title: (host: string) => host,
    textAnchor: 'start',
    fontWeight: 700,
  });
  const rows = plot({
    ...frame,
    height: (events.length + 1) * ROW_HEIGHT,
    y: { axis: null, domain: [events.length, -1] },
    marks: [
      ruleX(hosts, { x: index, stroke: 'var(--line)' }),
      dot(events, { x: 'host', y: index, r: 4.5, fill: 'var(--blue)', opacity, ariaHidden: 'true' }),
      text(events, {
        x: 'host',
        y: index,
        dx: -4,
        // The leading space makes the link cover the dot.
        text: (event) => `\u2003${fit(event.text, Math.min(TEXT_COLUMNS, hosts.length - event.host))}`,
        textAnchor: 'start',
        fill: 'var(--text)',
        opacity,
        href: ({ opens }) => `#${opens}`,
        title: 'title',
        className: 'events',
      }),
      arrow(messages, {
        x1: ({ from }) => events[from]?.host,
        x2: ({ to }) => events[to]?.host,
        y1: 'from',
        y2: 'to',
        inset: 6,
        stroke: 'var(--blue)',
        strokeWidth: 1.2,
        strokeOpacity: 0.6,
        pointerEvents: 'none',
        className: 'messages',
      }),
    ],
  });
  return [plot({ ...frame, height: 26, marks: [names] }), rows];
}
