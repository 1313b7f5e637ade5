import { counted } from '../logs/plural.ts';
import { codeBlock, type MarkdownStyle, PLAIN_STYLE } from '../safety/markup.ts';
import type { HistoryAnswer, OperationRow } from './answer.ts';

/** Renders the answer of `check_history` as compact Markdown with the same content as the JSON. */
export function renderHistoryMarkdown(answer: HistoryAnswer, style: MarkdownStyle = PLAIN_STYLE): string {
  const {
    verdict,
    summary,
    model,
    model_reason: reason,
    operations,
    elapsed_ms: elapsed,
    file,
    root,
  } = answer;
  const where = file === undefined ? '' : ` in ${root}/${file}`;
  const parts = [
    `**${verdict}: ${summary}**`,
    `${counted(operations, 'operation')}${where}, model ${model}${reason === undefined ? '' : ` (${reason})`}, ${elapsed} ms`,
  ];
  const levels = [
    answer.consistency_models && `Checked against: ${answer.consistency_models.join(', ')}`,
    answer.ruled_out && `Ruled out: ${answer.ruled_out.join(', ')}`,
  ].filter((line) => line !== undefined);
  if (levels.length > 0) parts.push(levels.join('\n'));
  if (answer.progress !== undefined) parts.push(`Progress: ${answer.progress}`);
  const smallest = answer.smallest_counterexample ?? [];
  if (smallest.length > 0) parts.push(section('Smallest counterexample', smallest.map(operationLine)));
  if (answer.visualization !== undefined) parts.push(codeBlock(answer.visualization, 'text'));
  const anomalies = answer.anomalies ?? [];
  if (anomalies.length > 0) {
    const lines = anomalies.flatMap(({ type, summary: words, pattern, count, operations: rows }) => [
      `- **${type}**${count === undefined ? '' : ` (${counted(count, 'occurrence')})`}: ${words}${pattern === undefined ? '' : ` [pattern ${pattern}]`}`,
      ...(isTold(rows, smallest) ? [] : rows.map((row) => `  ${operationLine(row)}`)),
    ]);
    parts.push(section('Anomalies', lines));
  }
  if (answer.warnings)
    parts.push(
      section(
        'Warnings',
        answer.warnings.map((warning) => `- ${warning}`),
      ),
    );
  if (answer.omissions) {
    const lines = answer.omissions.map(({ what, count, see }) => {
      const call = see === undefined ? '' : `; see ${style.code(style.call(see))}`;
      return `- ${what}${count === undefined ? '' : `: ${count}`}${call}`;
    });
    parts.push(section('Left out', lines));
  }
  return parts.join('\n\n');
}

/** Whether the rows repeat the smallest counterexample, which is already shown. */
function isTold(rows: readonly OperationRow[], smallest: readonly OperationRow[]): boolean {
  return rows.length === smallest.length && rows.every(({ line }, i) => line === smallest[i]?.line);
}

function section(title: string, lines: readonly string[]): string {
  return [`## ${title}`, ...lines].join('\n');
}

function operationLine({ line, end_line: end, process, operation, outcome }: OperationRow): string {
  const lines = end === undefined || end === line ? `line ${line}` : `lines ${line} to ${end}`;
  const how = outcome === undefined ? '' : outcome === 'fail' ? ', failed' : ', outcome unknown';
  return `- ${lines}: ${process === undefined ? '' : `process ${process} `}${operation}${how}`;
}
