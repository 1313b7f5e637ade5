/** Draws a trace's waterfall chart as a standalone SVG file, with one bar for each span. Sizes are in pixels. */

import { counted } from '#common/plural';
import { escapeMarkup } from '#common/safety/markup';
import { formatDuration, serviceColors, type WaterfallChart, type WaterfallRow } from '#reports/trace-charts';
import { label } from './layout.ts';

const WIDTH = 1280;
/** The width of the column of span names. */
const LABELS = 380;
/** Space to the right of the bars for the duration. */
const MARGIN = 60;
const PLOT = WIDTH - LABELS - MARGIN;
const ROW = 20;
const BAR = 12;
const TICKS = 7;
/** The width of one character of the monospace font. */
const CHAR = 7.3;
const MAX_SERVICES = 24;

/** Supports light and dark mode. */
const STYLE = `
text{font:12px ui-monospace,monospace;fill:#1b1f24}.ground{fill:#fff}.grid line{stroke:#e6e9ed}.rule{stroke:#8c959f}.faint,.ticks text{fill:#57606a}
.service{font-weight:600}.critical{fill:#1b1f24}.error .bar,.error .label{fill:#c8232f}.took{font-size:11px;paint-order:stroke;stroke:#fff;stroke-width:3px}
.span:hover .row{fill:#8c959f;fill-opacity:.15}.row{fill:none;pointer-events:all}
@media (prefers-color-scheme:dark){text,.critical{fill:#e6edf3}.ground{fill:#0d1117}.grid line{stroke:#21262d}.faint,.ticks text{fill:#9198a1}.error .bar,.error .label{fill:#ff6b6b}.took{stroke:#0d1117}}`;

/** A waterfall as an SVG file. Bars have the color of their service, or are red if they failed. */
export function drawWaterfall({ rows: shown, totalUs, hidden: left }: WaterfallChart): string {
  const colors = serviceColors(shown);
  const legend = drawLegend(colors);
  const top = legend.height + 24;
  const rows = shown.map((row, i) => drawRow(row, top + i * ROW, colors.get(row.service) ?? 'gray', totalUs));
  const height = top + shown.length * ROW + (left > 0 ? ROW : 8);
  const ticks = timeTicks(totalUs);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" role="img" aria-label="Waterfall of the trace">`,
    `<style>${STYLE}</style><rect class="ground" width="${WIDTH}" height="${height}"/>`,
    `<g class="grid">${ticks.map(({ x }) => `<line x1="${round(x)}" x2="${round(x)}" y1="${top - 4}" y2="${height}"/>`).join('')}</g>`,
    `<g class="rows">${rows.join('\n')}</g>`,
    left > 0
      ? `<text class="faint" x="4" y="${height - 6}">${counted(left, 'less significant span')} not shown</text>`
      : '',
    `<g class="head"><rect class="ground" width="${WIDTH}" height="${top - 4}"/>${legend.svg}<line class="rule" x1="${LABELS}" x2="${LABELS + PLOT}" y1="${top - 4}" y2="${top - 4}"/>`,
    `<g class="ticks">${ticks.map(({ x, label }) => `<text x="${round(x)}" y="${top - 9}" text-anchor="middle">${label}</text>`).join('')}</g></g>`,
    '</svg>',
  ].join('\n');
}

/** About seven ticks at round times. */
function timeTicks(totalUs: number): { x: number; label: string }[] {
  const rough = totalUs / TICKS;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((times) => times * power >= rough) ?? 10);
  return Array.from({ length: Math.floor(totalUs / step) + 1 }, (_, i) => ({
    x: LABELS + ((i * step) / totalUs) * PLOT,
    label: formatDuration(i * step, 9, totalUs),
  }));
}

function drawRow(row: WaterfallRow, y: number, color: string, totalUs: number): string {
  const [from, to] = [row.time[0] / totalUs, row.time[1] / totalUs];
  const indent = Math.min(row.depth, 20) * 8;
  const room = Math.floor((LABELS - indent - 16) / CHAR);
  const service = label(row.service, Math.max(8, Math.min(room, 24)));
  const operation = label(row.operation, Math.max(6, room - service.length - 1));
  const bars = [
    bar(from, to, 3, BAR, `class="bar" fill="${color}"`),
    ...row.critical.map(([a, b]) => bar(a / totalUs, b / totalUs, 1 + BAR / 2, 4, 'class="critical"')),
  ];
  const name = `<tspan class="service">${escapeMarkup(service)}</tspan> ${escapeMarkup(operation)}`;
  return [
    `<g class="span${row.isFailed ? ' error' : ''}" transform="translate(0 ${y})"><title>${escapeMarkup(row.title)}</title>`,
    `<rect class="row" width="${WIDTH}" height="${ROW}"/><text class="label" x="${indent + 4}" y="14">${name}</text>`,
    `${bars.join('')}${durationText(from, to, formatDuration(row.time[1] - row.time[0]))}</g>`,
  ].join('');
}

/** Places the duration after the bar if it fits, or else before it, or else inside it. */
function durationText(from: number, to: number, took: string): string {
  const need = (took.length * CHAR) / PLOT;
  const [at, anchor] =
    (to + need) * PLOT < PLOT + MARGIN - 4 ? [to, 'start'] : from - need > 0 ? [from, 'end'] : [to, 'end'];
  const gap = anchor === 'start' ? 4 : -4;
  return `<text class="took" x="${round(LABELS + at * PLOT + gap)}" y="13" text-anchor="${anchor}">${took}</text>`;
}

function drawLegend(colors: ReadonlyMap<string, string>): { svg: string; height: number } {
  const parts: string[] = [];
  let x = 4;
  let y = 14;
  const place = (swatch: string, caption: string): void => {
    const width = caption.length * CHAR + 34;
    if (x + width > WIDTH) {
      x = 4;
      y += 18;
    }
    parts.push(
      `<g transform="translate(${round(x)} ${y})">${swatch}<text x="20">${escapeMarkup(caption)}</text></g>`,
    );
    x += width;
  };
  place('<rect class="critical" y="-6" width="14" height="5"/>', 'critical path');
  place('<g class="error"><rect class="bar" y="-9" width="14" height="9"/></g>', 'failed');
  let count = 0;
  for (const [service, color] of colors) {
    count += 1;
    if (count > MAX_SERVICES) break;
    place(`<rect class="bar" y="-9" width="14" height="9" fill="${color}"/>`, label(service, 28));
  }
  if (colors.size > MAX_SERVICES) place('', `and ${colors.size - MAX_SERVICES} more`);
  return { svg: parts.join(''), height: y + 8 };
}

function bar(from: number, to: number, y: number, height: number, rest: string): string {
  const width = Math.max(1, (to - from) * PLOT);
  return `<rect x="${round(LABELS + from * PLOT)}" y="${y}" width="${round(width)}" height="${height}" ${rest}/>`;
}

function round(value: number): number {
  return Number(value.toFixed(2));
}
