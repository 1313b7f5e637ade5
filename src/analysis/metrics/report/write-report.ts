/** The report of `analyze_metrics`: one document, written as HTML or Markdown. */

import { extname } from 'node:path';
import { inPlainTerms } from '#common/safety/command-line';
import { writeOutput } from '#common/safety/output-file';
import { sanitize } from '#common/safety/safe-output';
import { type Block, type PageDocument, section, type Tone } from '#reports/document';
import { renderHtmlPage } from '#reports/html';
import { renderMarkdownPage } from '#reports/markdown';
import type { MetricsAnswer } from '../answer-schema.ts';
import { type AnswerTable, describeInput, tablesOf } from './answer-tables.ts';
import { type Evidence, type Figure, type Figures, scalingFigures, seriesFigures } from './figures.ts';

/** How many figures, and rows of a table, are visible at first. The rest are collapsed. */
const OPEN = { figures: 6, rows: 20 };

/** Writes a report to a path from `checkOutputPath`, as HTML or Markdown by its ending. */
export async function writeMetricsReport(
  path: string,
  answer: MetricsAnswer,
  evidence: Evidence,
): Promise<void> {
  const safe = sanitize({ answer, scaling: scalingFigures(evidence), changes: seriesFigures(evidence) });
  const report = buildReport(safe.answer, safe.scaling, safe.changes);
  const isHtml = extname(path).toLowerCase() === '.html';
  await writeOutput(
    path,
    isHtml ? renderHtmlPage(report, 'metrics') : renderMarkdownPage(report),
    'output_path',
  );
}

function buildReport(
  answer: MetricsAnswer,
  scaling: Figures<unknown>,
  changes: Figures<unknown>,
): PageDocument {
  const withFlags = (text: string): string => inPlainTerms(text).replaceAll('"series"', '--series');
  return {
    title: 'Metrics analysis',
    blocks: [
      { paragraph: answer.verdict, lead: toneOf(answer) },
      { paragraph: { faint: describeInput(answer) } },
      ...section('Warnings', 2, [{ list: answer.warnings.map(withFlags) }]),
      ...section('Cost against size', 2, figureBlocks('scaling', scaling)),
      ...section('Notable series', 2, figureBlocks('series', changes)),
      ...tablesOf(answer).flatMap((table) => section(table.title, 2, tableBlocks(table))),
      ...section('Omitted', 2, [{ list: answer.omissions.map(({ what }) => withFlags(what)) }]),
    ],
  };
}

function toneOf({ thresholds, anomalies }: MetricsAnswer): Tone {
  return anomalies.length > 0 || thresholds.some(({ holds }) => !holds) ? 'high' : 'info';
}

function figureBlocks(chart: string, { shown, total }: Figures<unknown>): Block[] {
  const blocksOf = ({ series, caption, data }: Figure<unknown>): Block[] => [
    { heading: series, level: 3 },
    { paragraph: caption },
    { chart, label: `${series}: ${caption}`, data },
  ];
  const rest = shown.slice(OPEN.figures);
  const limit = `These are the first ${shown.length} of ${total}. Select others with --series.`;
  return [
    ...shown.slice(0, OPEN.figures).flatMap(blocksOf),
    { folded: rest.flatMap(blocksOf), summary: `${rest.length} more series` },
    ...(total > shown.length ? [{ paragraph: { faint: limit } }] : []),
  ];
}

function tableBlocks({ columns, rows }: AnswerTable): Block[] {
  const head = columns.map((name) => name.replaceAll('_', ' '));
  // A table that is only a little too long is shown whole.
  const open = rows.length > 1.5 * OPEN.rows ? OPEN.rows : rows.length;
  return [
    { head, table: rows.slice(0, open) },
    { folded: [{ head, table: rows.slice(open) }], summary: `${rows.length - open} more rows` },
  ];
}
