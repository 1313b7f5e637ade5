/**
 * Turns the answer of `analyze_metrics` into the tables and the description of the input that its written
 * report shows.
 */

import { counted } from '#common/plural';
import type { MetricsAnswer } from '../answer-schema.ts';

export interface AnswerTable {
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** The lists that have rows, each with the columns that have values. */
export function tablesOf(answer: MetricsAnswer): AnswerTable[] {
  const lists: [string, readonly object[]][] = [
    ['Thresholds', answer.thresholds],
    ['Scaling', answer.scaling],
    ['Suspects', answer.suspects],
    ['States', answer.states],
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
