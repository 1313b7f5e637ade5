/** An answer as Markdown, and the parts of it that the report shares. */

import { counted } from '../common/plural.ts';
import {
  escapeLineStart,
  joinParts,
  listSection,
  type MarkdownStyle,
  section,
} from '../common/safety/markup.ts';
import type { MetricsAnswer } from './answer-schema.ts';
import { WEAK_EVIDENCE } from './verdict.ts';

export interface Table {
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** The lists that have rows, each with the columns that have values. */
export function tablesOf(answer: MetricsAnswer): Table[] {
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

export function describeInput({
  summary: { series, points, start, end, baseline },
  root,
}: MetricsAnswer): string {
  const span = start === undefined ? '' : `, ${start} to ${end}`;
  return `${counted(series, 'series', 'series')}, ${counted(points, 'point')}${span}, in ${root}.${baseline ? ` Baseline: ${baseline}.` : ''}`;
}

/** The findings, and the closing sentence that names the tools to use next. */
export function splitVerdict(verdict: string): [findings: string, advice: string] {
  const adviceStart = verdict.includes(WEAK_EVIDENCE) ? verdict.lastIndexOf(WEAK_EVIDENCE) : verdict.length;
  return [verdict.slice(0, adviceStart), verdict.slice(adviceStart)];
}

export function renderMetricsMarkdown(answer: MetricsAnswer, style: MarkdownStyle): string {
  const [findings, advice] = splitVerdict(answer.verdict);
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replace(/(?<!\\)\|/g, '\\|')).join(' | ')} |`;
  const omitted = answer.omissions.map(({ what, see }) => (see ? `${what} See: ${style.call(see)}` : what));
  return joinParts([
    `**${findings}${style.advice(advice)}**`,
    describeInput(answer),
    answer.report_path && `Report: ${answer.report_path}`,
    ...tablesOf(answer).map(({ title, columns, rows }) =>
      section(title, [line(columns), `|${'---|'.repeat(columns.length)}`, ...rows.map(line)]),
    ),
    listSection('Warnings', answer.warnings.map(escapeLineStart)),
    listSection('Omitted', omitted.map(escapeLineStart)),
  ]);
}
