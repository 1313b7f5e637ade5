import { omissionLines } from '../common/omission.ts';
import { joinParts, listSection, type MarkdownStyle, section } from '../common/safety/markup.ts';
import type { DifferenceRow, StateAnswer, ValueRow } from './answer-schema.ts';

/** Renders the answer of `compare_state` as compact Markdown with the same content as the JSON. */
export function renderStateMarkdown(answer: StateAnswer, style: MarkdownStyle): string {
  const { verdict, summary, root, nodes, files, groups, totals = {} } = answer;
  const facts: [string, string | undefined][] = [
    [
      `Snapshots in ${root}`,
      nodes.map((node, i) => (files?.[i] ? `${node} (${files[i]})` : node)).join(', '),
    ],
    ['Groups that agree', groups.length > 1 ? groups.map((group) => group.join(', ')).join(' | ') : ''],
    [
      'Differences',
      Object.entries(totals)
        .map(([relation, count]) => `${count} ${relation}`)
        .join(', '),
    ],
    ['Rows matched by', answer.inferred_keys?.join(', ')],
    ['Ignored', answer.ignored?.map(style.code).join(', ')],
  ];
  const { differences = [], warnings = [], omissions = [] } = answer;
  const lines = differences.flatMap((row) => differenceLines(row, style));
  return joinParts([
    `**${verdict}: ${summary}**`,
    facts.flatMap(([label, text]) => (text ? `${label}: ${text}` : [])).join('\n'),
    section('Differences', lines),
    listSection('Warnings', warnings),
    section('Left out', omissionLines(omissions, style)),
  ]);
}

function differenceLines(row: DifferenceRow, style: MarkdownStyle): string[] {
  const { path, relation, behind, judged_by: source, version, note } = row;
  const who = behind === undefined ? '' : ` (${relation === 'behind' ? '' : 'behind: '}${behind.join(', ')})`;
  const basis =
    source === undefined ? '' : `, by ${style.code(source)}${version === undefined ? '' : ` ${version}`}`;
  return [
    `- **${relation}**${who} at ${style.code(path)}${basis}${note === undefined ? '' : `. ${note}`}`,
    ...row.values.map((value) => `  - ${value.nodes.join(', ')}: ${valueText(value, style)}`),
  ];
}

function valueText(
  { value, missing, as_json: isJson, shortened, version }: ValueRow,
  style: MarkdownStyle,
): string {
  const text = missing ? 'missing' : style.code(isJson ? String(value) : JSON.stringify(value));
  return `${text}${shortened === undefined ? '' : ` (${shortened} in all)`}${version === undefined ? '' : ` at ${version}`}`;
}
