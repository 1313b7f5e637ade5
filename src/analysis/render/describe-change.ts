import type { ChangeRow, NodeSummary } from '../finding.ts';

/** The values of `ending` that do not read as English after "ends". */
const ENDINGS: Partial<Record<NonNullable<NodeSummary['ending']>, string>> = {
  'graceful shutdown': 'with a graceful shutdown',
  'like its siblings': 'like its peers',
  idle: 'while idle',
};

/** The line of a change with all that goes with it, as plain text for Markdown and HTML alike. */
export function describeChange(row: ChangeRow): string {
  const { text, exception, frame, field, before, during, after, note, finding } = row;
  const details = [
    field && `${field}: ${[before, during, after].filter((value) => value !== undefined).join(' → ')}`,
    exception && `wrapped in ${exception}`,
    frame && `at ${frame}`,
    note,
    finding && `quoted by ${finding}`,
  ].filter(Boolean);
  return details.length === 0 ? text : `${text} [${details.join('; ')}]`;
}

/** The nodes of a change: `a, b, c and 4 more`. */
export function describeNodes({ nodes, node_count: count = nodes.length }: ChangeRow): string {
  return nodes.join(', ') + (count > nodes.length ? ` and ${count - nodes.length} more` : '');
}

/** How a node's log ends, as a clause that begins with a semicolon; nothing where that is not known. */
export function describeEnding({ ending, last_line: last }: NodeSummary): string {
  if (ending === undefined) return '';
  const how = ENDINGS[ending] ?? ending;
  return `; ends ${how}${last ? ` (${last.file}:${last.line}: ${last.text})` : ''}`;
}
