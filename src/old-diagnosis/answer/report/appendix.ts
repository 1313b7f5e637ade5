/** The end of a report: the changes that belong to no episode, and what was read. */

import { duration } from '../../../common/format-numbers.ts';
import { counted } from '../../../common/plural.ts';
import { type Block, section, type Text } from '../../../pages/document.ts';
import type { AnalysisAnswer, BaselineComparison, ChangeRow, TemplateRow } from '../answer-schema.ts';
import { describeChange, describeEnding, describeNodes } from '../explain/fragments.ts';
import { type ContextLines, markedText } from './context-lines.ts';

/** How the parts of one report show times and lines. */
export interface ReportStyle {
  /** Formats a time, without the date if all records are from one day. */
  clock(time: string | undefined): string;
  lines: ContextLines;
}

export function appendix(answer: AnalysisAnswer, style: ReportStyle): Block[] {
  const { other_lines: others = [], summary, templates, baseline } = answer;
  const changes = (answer.changes ?? []).filter(({ episode }) => episode === undefined);
  const { clock } = style;
  const nodes = summary.nodes.map((node) => [
    node.node,
    node.files.join(', '),
    ...[node.lines, node.errors, node.warnings].map(String),
    clock(node.start),
    `${clock(node.end)}${describeEnding(node)}`,
  ]);
  const lists = {
    surging: templates.surging,
    rare: templates.rare,
    'not in the baseline': templates.new_since_baseline,
  };
  const templateRows = Object.entries(lists).flatMap(([list, rows = []]) =>
    rows.map((row): Text[] => [list, String(row.count), ...templateCells(row, style)]),
  );
  const formats = summary.formats
    .map(({ format, lines }) => `${format} (${counted(lines, 'line')})`)
    .join(', ');
  return section('Appendix', 2, [
    {
      summary: `Changes outside the episodes (${changes.length})`,
      folded: [{ lines: changes.map((row) => changeLine(row, style)) }],
    },
    { summary: 'One line of every other template', folded: [{ list: others.map((code) => ({ code })) }] },
    {
      summary: 'Templates',
      folded: [{ head: ['Type', 'Count', 'Template', 'First', 'Nodes'], table: templateRows }],
    },
    { summary: 'Comparison with the baseline', folded: baseline ? baselineBlocks(baseline, style) : [] },
    {
      summary: 'What was read',
      folded: [
        {
          paragraph: [
            'Under ',
            { code: answer.root },
            `. Formats: ${formats}. ${counted(summary.unparsed_lines, 'line')} could not be parsed.`,
          ],
        },
        { head: ['Node', 'Files', 'Lines', 'Errors', 'Warnings', 'From', 'To'], table: nodes },
      ],
    },
  ]);
}

/** A change as a report line. A row with a count of 0 gets no link, because it refers to a file of the baseline. */
export function changeLine(row: ChangeRow, { clock, lines }: ReportStyle): { source: Text; text: Text } {
  const when = [row.time, row.last].filter(Boolean).map(clock).join(' to ');
  const what = [when, row.change, row.level, `${row.count}×`, describeNodes(row)].filter(Boolean).join(' ');
  const quote = { ...row, words: row.field };
  return {
    source: [row.count > 0 ? lines.link(quote) : `${row.file}:${row.line}`, { faint: ` ${what}` }],
    text: [markedText(quote), { faint: describeChange({ ...row, text: '' }) }],
  };
}

function templateCells(
  { template, first, nodes }: Pick<TemplateRow, 'template' | 'first' | 'nodes'>,
  style?: ReportStyle,
): Text[] {
  const place = style?.lines.link({ text: template, ...first }) ?? `${first.file}:${first.line}`;
  return [{ code: first.text ?? template }, place, nodes.join(', ')];
}

function baselineBlocks(baseline: BaselineComparison, style: ReportStyle): Block[] {
  const counts = (['gone', 'surging', 'fading'] as const).flatMap((list) =>
    (baseline[list] ?? []).map((row): Text[] => [
      list,
      String(row.expected),
      String(row.count),
      ...templateCells(row, list === 'gone' ? undefined : style),
    ]),
  );
  const latencies = (baseline.latencies ?? []).map((row): Text[] => [
    `${row.z > 0 ? 'longer' : 'shorter'} ${row.field}`,
    `p50 ${duration(row.baseline_p50_ms)}, p95 ${duration(row.baseline_p95_ms)}`,
    `p50 ${duration(row.p50_ms)}, p95 ${duration(row.p95_ms)}`,
    ...templateCells(row, style),
  ]);
  return [
    { paragraph: [`${baseline.summary} (baseline in `, { code: baseline.root }, ')'] },
    {
      head: ['Change', 'Expected', 'Observed', 'Template', 'First', 'Nodes'],
      table: [...counts, ...latencies],
    },
  ];
}
