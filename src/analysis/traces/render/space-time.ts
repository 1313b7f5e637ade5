/**
 * Draws the space-time diagram of a log with vector clocks, as chart data, SVG or text. Each host is a column, and
 * events run downward in causal order.
 */

import { counted } from '#common/plural';
import { escapeMarkup } from '#common/safety/markup';
import type { SpaceTimeChart } from '#reports/trace-charts';
import { type CausalOrder, eventName, ownCounter } from '../causality/causal-order.ts';
import { label } from './layout.ts';

const MAX_EVENTS = 2000;
/** The layout in pixels: the left margin, a column's width, a row's height and the top margin. */
const LEFT = 80;
const COLUMN = 170;
const ROW = 22;
const TOP = 40;

/** Supports light and dark mode. */
const STYLE = `
text{font:11px ui-monospace,monospace;fill:#1b1f24}.event text{paint-order:stroke;stroke:#fff;stroke-width:3px}.ground{fill:#fff}.host{stroke:#b8c0c8}.message{stroke:#0969da;stroke-width:1.5;opacity:.7}circle{fill:#0969da}.name{font-size:12px;font-weight:600}.faint{fill:#57606a}
@media (prefers-color-scheme:dark){text{fill:#e6edf3}.event text{stroke:#0d1117}.ground{fill:#0d1117}.host{stroke:#484f58}.message{stroke:#58a6ff}circle{fill:#58a6ff}.faint{fill:#9198a1}}`;

/** The first events of an execution in causal order. */
export function spaceTimeChart(order: CausalOrder): SpaceTimeChart {
  const shown = order.events.slice(0, MAX_EVENTS);
  const row = new Map(shown.map((event, i) => [event, i]));
  const column = new Map(order.hosts.map((host, i) => [host, i]));
  const events = shown.map((event, i) => {
    const text = label(event.text, 200);
    const title = `${label(eventName(event))} line ${event.line}: ${text}`;
    return { host: column.get(event.host) ?? 0, text, title, opens: `event-${i}` };
  });
  const messages = order.messages.flatMap((message) => {
    const [from, to] = [row.get(message.from), row.get(message.to)];
    return from === undefined || to === undefined ? [] : { from, to };
  });
  const hosts = order.hosts.map((host) => label(host, 200));
  return { hosts, events, messages, hidden: order.events.length - shown.length };
}

/** A space-time diagram as an SVG file: one column per host, one line per message, and time running downward. */
export function drawSpaceTime(chart: SpaceTimeChart): string {
  const x = (at: number): number => LEFT + (chart.events[at]?.host ?? 0) * COLUMN;
  const y = (at: number): number => TOP + at * ROW;
  const width = LEFT + chart.hosts.length * COLUMN;
  const height = TOP + chart.events.length * ROW + 20;
  const lines = chart.hosts.map((_, i) => {
    const at = LEFT + i * COLUMN;
    return `<line class="host" x1="${at}" x2="${at}" y1="${TOP - 14}" y2="${height - 20}"/>`;
  });
  const names = chart.hosts.map(
    (host, i) =>
      `<text class="name" x="${LEFT + i * COLUMN}" y="17" text-anchor="middle"><title>${escapeMarkup(host)}</title>${escapeMarkup(label(host, 20))}</text>`,
  );
  const messages = chart.messages.map(
    ({ from, to }) => `<line class="message" x1="${x(from)}" y1="${y(from)}" x2="${x(to)}" y2="${y(to)}"/>`,
  );
  const events = chart.events.map((event, at) => {
    const [title, text] = [event.title, label(event.text, 20)].map(escapeMarkup);
    return `<g class="event"><title>${title}</title><circle cx="${x(at)}" cy="${y(at)}" r="5"/><text x="${x(at) + 9}" y="${y(at) + 4}">${text}</text></g>`;
  });
  const left = chart.hidden;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img" aria-label="Space-time diagram">`,
    `<style>${STYLE}</style><rect class="ground" width="${width}" height="${height}"/>`,
    ...lines,
    ...messages,
    ...events,
    left > 0
      ? `<text class="faint" x="4" y="${height - 6}">${counted(left, 'later event')} not shown</text>`
      : '',
    `<g class="head"><rect class="ground" width="${width}" height="${TOP - 14}"/>${names.join('')}</g>`,
    '</svg>',
  ].join('\n');
}

/** A space-time diagram as text: one column per host, and one row per event with the senders of what it received. */
export function writeSpaceTime(order: CausalOrder, maxBytes: number): string {
  const received = Map.groupBy(order.messages, ({ to }) => to);
  // The columns together take about 100 characters, and each takes 3 to 12.
  const width = Math.max(3, Math.min(12, Math.floor(100 / Math.max(1, order.hosts.length))));
  const cell = (text: string): string => text.slice(0, width - 1).padEnd(width);
  const lines = [order.hosts.map((host) => cell(label(host))).join('')];
  let bytes = lines[0]?.length ?? 0;
  for (const [i, event] of order.events.entries()) {
    const cells = order.hosts.map((host) => cell(host === event.host ? `${ownCounter(event) || '?'}` : '|'));
    const senders = received.get(event)?.map(({ from }) => label(eventName(from), 30));
    const line = `${cells.join('')} ${label(event.text, 60)}${senders ? ` <- ${senders.join(', ')}` : ''}`;
    bytes += Buffer.byteLength(line) + 1;
    if (bytes > maxBytes) {
      lines.push(`... ${counted(order.events.length - i, 'later event')}`);
      break;
    }
    lines.push(line);
  }
  return lines.join('\n');
}
