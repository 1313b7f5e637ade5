/**
 * Draws the timeline of the incident report. Findings are bars at the top, called spans here. Below them each node (a
 * process, pod or machine) has a lane with its state, its rate of log lines, and marks for changes in its log. A view
 * is one of the periods that the reader can choose. The y scale is in pixels.
 */

import { axisX, dot, gridX, type Markish, plot, rect, ruleY, text } from '@observablehq/plot';
import { truncateText } from '#common/shorten';
import type { NodeState, Period, TimelineChart } from '../charts.ts';
import type { Tone } from '../document.ts';
import { element, legend } from './page.ts';

const STATE_COLORS: Readonly<Record<NodeState, string>> = {
  running: 'color-mix(in srgb, var(--green) 55%, var(--ground))',
  leader: 'var(--blue)',
  paused: 'var(--purple)',
  silent: 'var(--yellow)',
  down: 'var(--red)',
  stopped: 'var(--gray)',
};
const TONE_COLORS: Readonly<Record<Tone, string>> = {
  critical: 'var(--red)',
  high: 'var(--orange)',
  medium: 'var(--yellow)',
  low: 'var(--gray)',
  info: 'var(--gray)',
};
const LINES_COLOR = 'color-mix(in srgb, var(--gray) 40%, var(--ground))';
const PROBLEMS_COLOR = 'var(--orange)';
const PARTITION_COLOR = 'var(--purple)';
const SIDE_COLORS = {
  hit: `color-mix(in srgb, ${PARTITION_COLOR} 28%, transparent)`,
  apart: `color-mix(in srgb, ${PARTITION_COLOR} 10%, transparent)`,
};
const SYMBOLS: Readonly<Record<string, readonly [symbol: string, glyph: string]>> = {
  new: ['circle', '●'],
  surge: ['triangle', '▲'],
  stopped: ['square', '■'],
  value: ['diamond', '◆'],
};

const SPAN_HEIGHT = 24;
/** Offsets in a lane: the marks, the strip of rates, the state bar and the leader bar. */
const LANE = { mark: 10, strip: 18, state: 40, leader: 48, end: 52, height: 56 };
const CHAR_WIDTH = 7;
const MAX_NAME_CHARS = 28;
const MARGIN_RIGHT = 30;
/**
 * Marks snap to slots of this many pixels. A mark takes the first free one of `MAX_CLUSTER` slots from its time on, or
 * is left out.
 */
const MARK_WIDTH = 10;
const MAX_CLUSTER = 3;

export function drawTimeline(target: HTMLElement, chart: TimelineChart, width: number): void {
  const chosen = Number(target.dataset.view ?? 0);
  const buttons = chart.views.map(({ name }, index) => {
    const button = element('button', { type: 'button', 'aria-pressed': String(index === chosen) }, name);
    button.addEventListener('click', () => {
      target.dataset.view = String(index);
      drawTimeline(target, chart, width);
      target.querySelectorAll('button')[index]?.focus();
    });
    return button;
  });
  target.replaceChildren(
    ...(buttons.length > 1 ? [element('div', { class: 'tools' }, ...buttons)] : []),
    drawView(chart, chosen, width),
    describeColors(chart),
  );
}

function drawView(chart: TimelineChart, index: number, width: number): Element {
  const view = chart.views[index] ?? { startMs: 0, endMs: 1 };
  const spans = chart.spans.filter((span) => isInside(span, view));
  const partitions = (chart.partitions ?? []).filter((partition) => isInside(partition, view));
  // Partitions have a row for each wording, below those of the findings.
  const injected = partitions.map(({ startMs, endMs, label }) => ({
    startMs,
    endMs,
    label,
    fill: PARTITION_COLOR,
  }));
  const bars = [
    ...spans.map((span) => ({ ...span, fill: TONE_COLORS[span.tone], href: `#${span.opens}` })),
    ...injected,
  ];
  const rows = [...new Set(bars.map(rowOf))];
  const topOf = (lane: number): number => rows.length * SPAN_HEIGHT + 4 + lane * LANE.height;
  const names = chart.lanes.map((lane, at) => ({ ...lane, name: shortName(lane.node), top: topOf(at) }));
  const marginLeft = 16 + CHAR_WIDTH * Math.max(6, ...names.map(({ name }) => name.length + 1));
  const msPerPixel = (view.endMs - view.startMs) / (width - marginLeft - MARGIN_RIGHT);
  const bottom = topOf(chart.lanes.length);
  const nameOptions = {
    frameAnchor: 'left',
    textAnchor: 'end',
    dx: -8,
    text: 'name',
    title: 'node',
  } as const;
  const y = ({ top }: { top: number }): number => top + LANE.height / 2 + 4;
  const ticks = Math.round(width / 130);
  return plot({
    width,
    height: bottom + 40,
    marginTop: 36,
    marginBottom: 4,
    marginLeft,
    marginRight: MARGIN_RIGHT,
    x: { type: 'utc', domain: [view.startMs, view.endMs], clamp: true },
    y: { axis: null, domain: [bottom, 0] },
    color: { type: 'identity' },
    symbol: { type: 'identity' },
    marks: [
      axisX({ anchor: 'top', ticks, tickFormat: tickFormat(view) }),
      gridX({ ticks }),
      ruleY(names, { y: 'top', stroke: 'var(--line)' }),
      text(
        names.filter(({ isCulprit }) => !isCulprit),
        { ...nameOptions, y },
      ),
      text(
        names.filter(({ isCulprit }) => isCulprit),
        { ...nameOptions, y, fontWeight: 700, fill: 'var(--red)' },
      ),
      text(
        names.filter(({ states, rates }) => states.length === 0 && !rates[index]?.lines.some(Boolean)),
        {
          frameAnchor: 'left',
          dx: 4,
          y,
          text: () => 'no timed records from this node',
          fill: 'var(--faint)',
        },
      ),
      partitionMark(partitions, topOf),
      ...rateMarks(chart, index, view, topOf),
      stateMark(chart, view, topOf, msPerPixel),
      ...spanMarks(bars, rows, view, msPerPixel),
      changeMark(chart, view, topOf, msPerPixel),
    ],
  });
}

/** Each strip has its own scale. It is a square root, so that a few errors show among many lines. */
function rateMarks(
  { lanes }: TimelineChart,
  index: number,
  view: Period,
  topOf: (lane: number) => number,
): Markish[] {
  return (['lines', 'problems'] as const).map((key) => {
    const bars = lanes.flatMap(({ rates }, lane) => {
      const { lines = [], problems = [] } = rates[index] ?? {};
      const binMs = (view.endMs - view.startMs) / lines.length;
      const highest = Math.max(1, ...lines);
      const base = topOf(lane) + LANE.state - 1;
      return (key === 'lines' ? lines : problems).flatMap((count, bin) => {
        const height = Math.max(1.5, Math.sqrt(Math.min(1, count / highest)) * (LANE.state - LANE.strip));
        const x1 = view.startMs + bin * binMs;
        const title = `${clock(x1)}: ${lines[bin]} lines, ${problems[bin]} warnings and errors`;
        return count > 0 ? { x1, x2: x1 + binMs, y1: base - height, y2: base, title } : [];
      });
    });
    const fill = key === 'lines' ? LINES_COLOR : PROBLEMS_COLOR;
    return rect(bars, { x1: 'x1', x2: 'x2', y1: 'y1', y2: 'y2', title: 'title', fill, ariaHidden: 'true' });
  });
}

function stateMark(
  { lanes }: TimelineChart,
  view: Period,
  topOf: (lane: number) => number,
  msPerPixel: number,
): Markish {
  const bars = lanes.flatMap(({ node, states }, lane) =>
    states
      .filter((period) => isInside(period, view))
      .map(({ state, startMs, endMs }) => ({
        x1: startMs,
        x2: Math.max(endMs, startMs + 2 * msPerPixel),
        y1: topOf(lane) + (state === 'leader' ? LANE.leader : LANE.state),
        y2: topOf(lane) + (state === 'leader' ? LANE.end : LANE.leader - 1),
        fill: STATE_COLORS[state],
        title: `${node}: ${state} from ${clock(startMs)} to ${clock(endMs)}`,
      })),
  );
  return rect(bars, {
    x1: 'x1',
    x2: 'x2',
    y1: 'y1',
    y2: 'y2',
    fill: 'fill',
    title: 'title',
    ariaLabel: 'title',
  });
}

/** The lanes of the nodes that were cut off are darker than those of the other side. */
function partitionMark(
  partitions: NonNullable<TimelineChart['partitions']>,
  topOf: (lane: number) => number,
): Markish {
  const bands = partitions.flatMap(({ hit, apart, ...partition }) =>
    [...hit, ...apart].map((lane) => ({ ...partition, top: topOf(lane), isHit: hit.includes(lane) })),
  );
  return rect(bands, {
    x1: 'startMs',
    x2: 'endMs',
    y1: 'top',
    y2: ({ top }) => top + LANE.height,
    fill: ({ isHit }) => (isHit ? SIDE_COLORS.hit : SIDE_COLORS.apart),
    title: ({ label, startMs, endMs }) => `${label}, from ${clock(startMs)} to ${clock(endMs)}`,
    className: 'partitions',
  });
}

/** A finding or a partition, above the lanes. */
type Bar = Period & { label: string; fill: string; href?: string };

function rowOf({ href, label }: Bar): string {
  return href ?? label;
}

function spanMarks(
  spans: readonly Bar[],
  rows: readonly string[],
  view: Period,
  msPerPixel: number,
): Markish[] {
  const bars = spans.map((span) => ({
    ...span,
    endMs: Math.max(span.endMs, span.startMs + 4 * msPerPixel),
    top: rows.indexOf(rowOf(span)) * SPAN_HEIGHT,
  }));
  const labels = bars
    .filter((bar, at) => bars.findIndex(({ top }) => top === bar.top) === at)
    .map((bar) => {
      // A label starts in its span. If more of it fits in front of the span, it stands there.
      const startMs = Math.max(bar.startMs, view.startMs);
      const [before = 0, after = 0] = [startMs - view.startMs, view.endMs - startMs].map((ms) =>
        Math.floor(ms / msPerPixel / CHAR_WIDTH),
      );
      const isInFront = bar.label.length > after && before > after;
      const room = isInFront ? before : after;
      return {
        ...bar,
        isInFront,
        label: truncateText(bar.label, room),
      };
    });
  return [
    rect(bars, {
      x1: 'startMs',
      x2: 'endMs',
      y1: ({ top }) => top + 3,
      y2: ({ top }) => top + SPAN_HEIGHT - 1,
      fill: 'fill',
      fillOpacity: 0.18,
      stroke: 'fill',
      rx: 3,
      href: 'href',
      title: 'label',
    }),
    ...[false, true].map((isInFront) =>
      text(
        labels.filter((label) => label.isInFront === isInFront),
        {
          x: 'startMs',
          y: ({ top }) => top + SPAN_HEIGHT / 2 + 1,
          dx: isInFront ? -6 : 6,
          text: 'label',
          textAnchor: isInFront ? 'end' : 'start',
          pointerEvents: 'none',
        },
      ),
    ),
  ];
}

/** The marks come in order of importance, so in a crowd the important ones get the places. */
function changeMark(
  { marks }: TimelineChart,
  view: Period,
  topOf: (lane: number) => number,
  msPerPixel: number,
): Markish {
  const taken = new Set<string>();
  const slotMs = MARK_WIDTH * msPerPixel;
  const placed = marks.flatMap((mark) => {
    if (mark.timeMs < view.startMs || mark.timeMs > view.endMs) return [];
    const first = Math.round((mark.timeMs - view.startMs) / slotMs);
    for (let slot = first; slot < first + MAX_CLUSTER; slot++) {
      const x = view.startMs + slot * slotMs;
      if (taken.has(`${mark.lane} ${slot}`) || x > view.endMs + slotMs / 2) continue;
      taken.add(`${mark.lane} ${slot}`);
      return { ...mark, x };
    }
    return [];
  });
  return dot(
    placed.sort((a, b) => a.lane - b.lane || a.x - b.x),
    {
      x: 'x',
      y: ({ lane }) => topOf(lane) + LANE.mark,
      r: 4,
      symbol: ({ change }: { change: string }) => SYMBOLS[change]?.[0],
      fill: ({ isProblem }) => (isProblem ? PROBLEMS_COLOR : 'var(--faint)'),
      href: ({ opens }) => `#${opens}`,
      title: 'label',
    },
  );
}

function describeColors({ lanes, marks, partitions }: TimelineChart): HTMLElement {
  const used = new Set<string>(lanes.flatMap(({ states }) => states.map(({ state }) => state)));
  const colors = legend([
    ...Object.entries(STATE_COLORS).filter(([state]) => used.has(state)),
    ...(partitions
      ? Object.entries({ 'cut off (injected)': SIDE_COLORS.hit, 'its other side': SIDE_COLORS.apart })
      : []),
    ['lines', LINES_COLOR],
    ['warnings and errors', PROBLEMS_COLOR],
  ]);
  for (const [change, [, glyph]] of Object.entries(SYMBOLS))
    if (marks.some((mark) => mark.change === change))
      colors.append(
        element(
          'span',
          {},
          `${glyph} ${change === 'new' ? 'new line' : change === 'stopped' ? 'line stopped' : change}`,
        ),
      );
  colors.append(element('span', {}, 'Times are UTC. Select a mark or a finding to see its lines.'));
  return colors;
}

function isInside({ startMs, endMs }: Period, view: Period): boolean {
  return endMs >= view.startMs && startMs <= view.endMs;
}

/** Long names mostly differ at their ends. */
function shortName(name: string): string {
  const half = MAX_NAME_CHARS / 2;
  return name.length > MAX_NAME_CHARS ? truncateText(name, half) + name.slice(-half) : name;
}

function clock(timeMs: number): string {
  return new Date(timeMs).toISOString().slice(11, 23);
}

/** A 24-hour time as precise as the view needs, under the date where that changes. */
function tickFormat({ startMs, endMs }: Period): (time: Date, index: number) => string {
  const lengthMs = endMs - startMs;
  // Where the ISO time is cut: after the milliseconds for a view under 15 s, the seconds under 15 min, and else the
  // minutes.
  const end = lengthMs < 15_000 ? 23 : lengthMs < 900_000 ? 19 : 16;
  let lastDay = '';
  return (time, index) => {
    const iso = time.toISOString();
    const day = iso.slice(0, 10);
    const isNewDay = index === 0 || day !== lastDay;
    lastDay = day;
    return `${isNewDay ? `${day}\n` : ''}${iso.slice(11, end)}`;
  };
}
