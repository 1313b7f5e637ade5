/** An answer as Markdown, and as a report file. */

import { extname } from 'node:path';
import { counted } from '../logs/plural.ts';
import { escapeLineStart, escapeMarkup, type MarkdownStyle, renderEscaped } from '../safety/markup.ts';
import { writeOutput } from '../safety/output-file.ts';
import { sanitize } from '../safety/safe-output.ts';
import type { MetricsAnswer } from './answer.ts';
import { WEAK_EVIDENCE } from './verdict.ts';

interface Table {
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** The lists that have rows, each with the columns that have values. */
function tablesOf(answer: MetricsAnswer): Table[] {
  const lists: [string, readonly object[]][] = [
    ['Thresholds', answer.thresholds],
    ['Scaling', answer.scaling],
    ['Suspects', answer.suspects],
    ['Anomalies', answer.anomalies],
    ['Correlations', answer.correlations],
    ['Groups', answer.groups],
    ['Series', answer.series],
  ];
  return lists
    .filter(([, rows]) => rows.length > 0)
    .map(([title, rows]) => {
      const cells = rows.map(
        (row) => new Map(Object.entries(row).map(([name, value]) => [name, formatCell(value)])),
      );
      const names = new Set(cells.flatMap((row) => [...row.keys()]));
      const columns = [...names].filter((name) => cells.some((row) => row.get(name)));
      return { title, columns, rows: cells.map((row) => columns.map((name) => row.get(name) ?? '')) };
    });
}

function formatCell(value: unknown): string {
  if (value === undefined || (typeof value === 'number' && !Number.isFinite(value))) return '';
  return Array.isArray(value) ? value.join(', ') : String(value);
}

function describeInput({ summary: { series, points, start, end, baseline }, root }: MetricsAnswer): string {
  const span = start === undefined ? '' : `, ${start} to ${end}`;
  return `${counted(series, 'series', 'series')}, ${counted(points, 'point')}${span}, in ${root}.${baseline ? ` Baseline: ${baseline}.` : ''}`;
}

export function renderMetricsMarkdown(answer: MetricsAnswer, style: MarkdownStyle): string {
  const { verdict } = answer;
  const adviceStart = verdict.includes(WEAK_EVIDENCE) ? verdict.lastIndexOf(WEAK_EVIDENCE) : verdict.length;
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replace(/(?<!\\)\|/g, '\\|')).join(' | ')} |`;
  const list = (title: string, items: readonly string[]): string[] =>
    items.length > 0
      ? [[`## ${title}`, ...items.map((item) => `- ${escapeLineStart(item)}`)].join('\n')]
      : [];
  return [
    `**${verdict.slice(0, adviceStart)}${style.advice(verdict.slice(adviceStart))}**`,
    describeInput(answer),
    ...(answer.report_path === undefined ? [] : [`Report: ${answer.report_path}`]),
    ...tablesOf(answer).map(({ title, columns, rows }) =>
      [`## ${title}`, line(columns), `|${'---|'.repeat(columns.length)}`, ...rows.map(line)].join('\n'),
    ),
    ...list('Warnings', answer.warnings),
    ...list(
      'Omitted',
      answer.omissions.map(({ what, see }) => (see ? `${what} See: ${style.call(see)}` : what)),
    ),
  ].join('\n\n');
}

const STYLE = `
body{font:15px/1.5 system-ui,sans-serif;margin:2rem auto;max-width:80rem;padding:0 1rem;color-scheme:light dark}
table{border-collapse:collapse;width:100%;font-size:.85rem}
td,th{border-bottom:1px solid #8886;padding:.2rem .5rem;text-align:left;vertical-align:top}
.verdict{font-size:1.1rem;border-left:4px solid #0a6ebd;padding:.4rem 1rem}
`;

/** A self-contained page without scripts. All text is escaped. */
function renderHtml(answer: MetricsAnswer): string {
  const each = (tag: string, texts: readonly string[]): string =>
    texts.map((text) => `<${tag}>${escapeMarkup(text)}</${tag}>`).join('');
  const notes = [...answer.warnings, ...answer.omissions.map(({ what }) => what)];
  return [
    '<!doctype html>',
    '<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">',
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">`,
    `<title>Metrics analysis</title><style>${STYLE}</style></head><body><h1>Metrics analysis</h1>`,
    `<p class="verdict">${escapeMarkup(answer.verdict)}</p>`,
    each('p', [describeInput(answer)]),
    ...tablesOf(answer).flatMap(({ title, columns, rows }) => [
      `<h2>${title}</h2><table><tr>${each('th', columns)}</tr>`,
      ...rows.map((row) => `<tr>${each('td', row)}</tr>`),
      '</table>',
    ]),
    ...(notes.length > 0 ? [`<h2>Notes</h2><ul>${each('li', notes)}</ul>`] : []),
    '</body></html>\n',
  ].join('\n');
}

/** Writes a report to a path from `checkOutputPath`, as HTML or Markdown by its ending. */
export async function writeMetricsReport(path: string, answer: MetricsAnswer): Promise<void> {
  const safe = sanitize(answer);
  const isHtml = extname(path).toLowerCase() === '.html';
  await writeOutput(
    path,
    isHtml ? renderHtml(safe) : `${renderEscaped(safe, renderMetricsMarkdown)}\n`,
    'output_path',
  );
}
