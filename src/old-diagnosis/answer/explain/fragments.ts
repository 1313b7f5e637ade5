import { counted } from '../../../common/plural.ts';
import { andMore } from '../../../common/shorten.ts';
import type { ChangeRow, NodeSummary } from '../answer-schema.ts';
import type { Analysis, Finding } from '../types.ts';
import { onlyOrMainly } from './requests.ts';

/** The values of `ending` that do not read as English after "ends". */
const ENDINGS: Partial<Record<NonNullable<NodeSummary['ending']>, string>> = {
  'graceful shutdown': 'with a graceful shutdown',
  'like its siblings': 'like its peers',
  idle: 'while idle',
};

/** A change's line and details as plain text, for both Markdown and HTML. */
export function describeChange(row: ChangeRow): string {
  const { text, exception, frame, field, before, during, after, note, finding } = row;
  const details = [
    field && `${field}: ${[before, during, after].filter((value) => value !== undefined).join(' → ')}`,
    row.only_where && onlyOrMainly(row.only_where.join('; ')),
    row.values?.join(' '),
    exception && `wrapped in ${exception}`,
    frame && `at ${frame}`,
    note,
    row.story && `story: ${row.story.join(' | ')}`,
    finding && `quoted by ${finding}`,
  ].filter(Boolean);
  return details.length === 0 ? text : `${text} [${details.join('; ')}]`;
}

/** A finding's role in words. An unconfirmed root cause is a `lead`, and what follows from one is only `possible`. */
export function describeRole(
  { role, confirmed, caused_by: ids = [] }: Finding,
  all: readonly Finding[],
): string {
  if (role === 'root-cause') return confirmed ? role : 'lead';
  const isProven = all.some((other) => other.confirmed && ids.includes(other.id));
  return ids.length === 0 ? role : `${isProven ? '' : 'possible '}${role} of ${ids.join(', ')}`;
}

/** The nodes of a change: `a, b, c and 4 more`. */
export function describeNodes({ nodes, node_count: count = nodes.length }: ChangeRow): string {
  return nodes.join(', ') + andMore(count - nodes.length);
}

/** How a node's log ends, as a clause that starts with a semicolon. Empty if unknown. */
export function describeEnding({ ending, last_line: last }: NodeSummary): string {
  if (ending === undefined) return '';
  const how = ENDINGS[ending] ?? ending;
  return `; ends ${how}${last ? ` (${last.file}:${last.line}: ${last.text})` : ''}`;
}

/** `120 records from 3 nodes, 900 spans`. */
export function describeInput(
  { events, spans, series, objects, dumps }: Analysis['summary'],
  nodes?: number,
): string {
  const others = [
    spans && counted(spans, 'span'),
    series && counted(series, 'metric series', 'metric series'),
    objects && counted(objects, 'object'),
    dumps && counted(dumps, 'dump'),
  ].filter(Boolean);
  const logs = counted(events, 'record') + (nodes === undefined ? '' : ` from ${counted(nodes, 'node')}`);
  return (events > 0 || others.length === 0 ? [logs, ...others] : others).join(', ');
}

/** The date that all records share, `2026-11-22`; undefined where there are several or none. */
export function commonDay({ summary: { start, end } }: Pick<Analysis, 'summary'>): string | undefined {
  const day = start?.slice(0, 10);
  return day !== undefined && end?.startsWith(day) ? day : undefined;
}
