/**
 * Draws the runs of an experiment side by side as sequence diagrams, with the injected faults in red. The x scale
 * counts processes, and the y scale counts steps. A partition is drawn as bands over the processes on its two sides,
 * `hit` and `apart`.
 */

import { arrow, dot, plot, rect, ruleX, text } from '@observablehq/plot';
import { truncateText } from '#common/shorten';
import type { SequenceChart, SequenceStep } from '../sequence-chart.ts';
import { element } from './page.ts';

const ROW_HEIGHT = 36;
const CHAR_WIDTH = 6.1;
const MARGIN = { left: 72, right: 12 };
const GAP = 24;
/** If each run would get less than this width, the runs are drawn below each other. */
const MIN_RUN_WIDTH = 480;
/** Runs with a partition are also drawn below each other if each process would get less than this width. */
const MIN_COLUMN_WIDTH = 130;
/** Lifelines keep this share of a column from the edges. */
const INSET = 0.25;

export function drawSequence(target: HTMLElement, { runs }: SequenceChart, width: number): void {
  const shared = Math.floor((width - GAP * (runs.length - 1)) / runs.length);
  const names = runs.flatMap(({ steps }) => steps.flatMap(({ from, to }) => [from, to ?? from]));
  // The sides of a partition stand together, behind the processes that reach both.
  const members = runs.flatMap(({ steps }) =>
    steps.flatMap(({ sides }) => (sides ? [...sides.hit, ...sides.apart] : [])),
  );
  const processes = [...new Set([...names.filter((name) => !members.includes(name)), ...members])];
  const isNarrow =
    shared < Math.max(MIN_RUN_WIDTH, members.length > 0 ? processes.length * MIN_COLUMN_WIDTH : 0);
  const figures = runs.map(({ title, hasFailed, steps }) =>
    element(
      'div',
      {},
      element('h3', { style: `color:var(--${hasFailed ? 'red' : 'green'})` }, title),
      drawRun(steps, processes, isNarrow ? width : shared),
    ),
  );
  target.replaceChildren(element('div', { style: `display:flex;flex-wrap:wrap;gap:0 ${GAP}px` }, ...figures));
}

function drawRun(steps: readonly SequenceStep[], processes: readonly string[], width: number): Element {
  const span = processes.length - 1 + 2 * INSET;
  const column = (width - MARGIN.left - MARGIN.right) / span;
  const rows = steps.map((step, y) => {
    const [x1, x2] = [processes.indexOf(step.from), processes.indexOf(step.to ?? step.from)];
    const color = step.role === 'fault' || step.role === 'end' ? 'var(--red)' : 'var(--text)';
    // A label starts at the left end of its arrow, or as far left as it must to fit.
    const x = Math.max(
      -INSET,
      Math.min(x1, x2, span - INSET - ((step.text.length + 2) * CHAR_WIDTH) / column),
    );
    const label = shortened(step.text, Math.floor(((span - INSET - x) * column) / CHAR_WIDTH) - 1);
    return { ...step, x, x1, x2, y, color, label };
  });
  // A held message leaves at its own step, and arrives at the end of the fault.
  const arrows = rows.flatMap((row) => {
    const end = rows.find(
      ({ role, y, from }) => role === 'end' && y > row.y && [row.from, row.to].includes(from),
    );
    if (row.role !== 'fault' || row.sides || end === undefined)
      return row.to === undefined ? [] : { ...row, y2: row.y };
    return { ...row, x1: row.x1 + row.x2 - end.x1, x2: end.x1, y2: end.y };
  });
  const bands = rows.flatMap(({ sides, y, text: title }) => {
    const y2 = rows.find((row) => row.role === 'end' && row.y > y)?.y ?? steps.length;
    return [sides?.hit ?? [], sides?.apart ?? []].flatMap((side, i) => {
      const columns = side.map((name) => processes.indexOf(name));
      const [x1, x2] = [Math.min(...columns) - INSET, Math.max(...columns) + INSET];
      return side.length > 0 ? { x1, x2, y1: y, y2, title, isHit: i === 0 } : [];
    });
  });
  const halo = { stroke: 'var(--ground)', strokeWidth: 4 };
  return plot({
    width,
    height: (steps.length + 1) * ROW_HEIGHT,
    margin: 0,
    marginLeft: MARGIN.left,
    marginRight: MARGIN.right,
    style: { fontSize: '11.5px' },
    x: { axis: null, domain: [-INSET, span - INSET] },
    y: { axis: null, domain: [steps.length - 0.7, -1.3] },
    color: { type: 'identity' },
    marks: [
      rect(bands, {
        x1: 'x1',
        x2: 'x2',
        y1: 'y1',
        y2: 'y2',
        fill: ({ isHit }) => `color-mix(in srgb, var(--red) ${isHit ? 22 : 8}%, transparent)`,
        title: 'title',
        className: 'partitions',
      }),
      ruleX(processes, {
        x: (_, i) => i,
        y1: -0.75,
        y2: steps.length,
        stroke: 'var(--line)',
        strokeWidth: 2,
      }),
      text(processes, {
        x: (_, i) => i,
        y: -1,
        text: (name) => truncateText(name, Math.floor(column / CHAR_WIDTH)),
        fontWeight: 700,
      }),
      arrow(arrows, {
        x1: 'x1',
        x2: 'x2',
        y1: 'y',
        y2: 'y2',
        stroke: ({ role }) => (role === 'fault' ? 'var(--red)' : 'var(--blue)'),
        strokeWidth: ({ role }) => (role === undefined ? 1.2 : 2.2),
        className: 'messages',
      }),
      dot(
        rows.filter(({ to }) => to === undefined),
        { x: 'x1', y: 'y', r: 3.5, fill: 'color' },
      ),
      text(rows, {
        x: 'x',
        y: 'y',
        dx: 6,
        dy: -10,
        text: 'label',
        title: 'text',
        textAnchor: 'start',
        fill: 'color',
        ...halo,
      }),
      text(rows, {
        x: -INSET,
        y: 'y',
        dx: -8,
        text: ({ timeMs }) => `+${timeMs} ms`,
        textAnchor: 'end',
        fill: 'var(--faint)',
      }),
    ],
  });
}

/**
 * Shortens a label. A label with a reply (`request = value`) is cut in the middle, since the value is often at its end.
 */
function shortened(text: string, chars: number): string {
  if (text.length <= chars || !text.includes(' = ')) return truncateText(text, chars);
  const end = Math.floor(chars / 2);
  return truncateText(text, chars - end) + text.slice(text.length - end).toWellFormed();
}
