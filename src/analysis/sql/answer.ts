/**
 * Builds the answer of `query_sql` within `max_bytes`: the rows of a query, or a description of the tables. An
 * *attribute* is a key in a table's JSON column `attrs`.
 */

import { sumBy } from '#common/counting';
import type { Omission, OmissionList } from '#common/omission';
import { counted } from '#common/plural';
import type { SuggestedCall } from '#common/safety/markup';
import { MAX_QUOTE_CHARS, quoteLine } from '#common/safety/quote-line';
import { listAndCount, truncateText } from '#common/shorten';
import { fitToSize } from '#common/size/fit-to-size';
import { UserError } from '#common/user-error';
import type { Overview } from './load/load-database.ts';
import type { ColumnSummary, ResultCell, ResultRows } from './run/messages.ts';
import { tablesIn } from './run/statement.ts';
import { TABLE_NAMES, type TableName, tableSignature } from './tables.ts';

export interface SqlAnswer {
  notice?: string;
  root?: string;
  columns: string[];
  rows: (string | number)[][];
  hint?: string;
  warnings: string[];
  omissions?: Omission[];
}

interface AnswerRequest {
  sql: string;
  /** The arguments that follow-up calls repeat. */
  call: Record<string, unknown>;
  maxBytes: number;
}

const MAX_WARNINGS = 5;
const MAX_HINTS = 3;
const MAX_NAME_CHARS = 80;

/** The first rows of a result, with a call for the next ones. @throws UserError if not even the column names fit */
export function fitRows(
  result: ResultRows,
  overview: Overview,
  { sql, call, maxBytes }: AnswerRequest,
): SqlAnswer {
  const { total, hasMore, missingKeys, hints, compared } = result;
  const columns = result.columns.map((name) => quoteLine(name, MAX_NAME_CHARS) || "''");
  const all = result.rows.map((row) => row.map(showCell));
  const empty = tablesIn(sql).filter((table) => overview.counts[table] === 0);
  const hint = [
    ...(total === 0 ? ['The query returned no rows.'] : []),
    ...hints.slice(0, MAX_HINTS).map((text) => quoteLine(text)),
    ...compared.slice(0, MAX_HINTS).map((summary) => quoteLine(describeValues(summary))),
    ...(missingKeys.length > 0
      ? [
          `No row that was read has the attribute ${listAndCount(missingKeys, 3, (key) => `'${truncateText(key, MAX_NAME_CHARS)}'`)}.`,
        ]
      : []),
    ...(total === 0 || empty.length > 0 ? [describeCounts(overview, call)] : []),
    ...(total === 0 || missingKeys.length > 0 ? ['Omit "sql" to see the keys and values.'] : []),
  ].join(' ');
  return fitToSize(maxBytes, {
    caps: { rows: all.length, warnings: MAX_WARNINGS, chars: MAX_QUOTE_CHARS, hasCall: true },
    reductions: [
      { warnings: 2 },
      { shrink: 'rows', to: 1 },
      { hasCall: false, warnings: 0 },
      { shrink: 'chars', to: 20 },
      { rows: 0 },
    ],
    build(caps, omitted): SqlAnswer {
      const rows = all
        .slice(0, caps.rows)
        .map((row) => row.map((cell) => (typeof cell === 'string' ? truncateText(cell, caps.chars) : cell)));
      const next = `SELECT * FROM (${sql}) LIMIT -1 OFFSET ${rows.length}`;
      omitted.add({
        what: hasMore ? 'further rows (at least this many)' : 'further rows',
        count: total - rows.length,
        ...(caps.hasCall && { see: followUp(call, next) }),
      });
      const isCut = (cell: string | number): number =>
        Number(typeof cell === 'string' && cell.length >= caps.chars - 1 && cell.endsWith('…'));
      omitted.count('ends of long values (read them with substr or attr)', sumBy(rows.flat(), isCut));
      const root = columns.includes('file') && { root: overview.root };
      return { ...frame(overview, caps.warnings, omitted), ...root, columns, rows, hint };
    },
    lastResorts() {
      throw new UserError('The result has too many columns for "max_bytes". Select fewer, or raise it.');
    },
  });
}

/** One row for each column and attribute that has values. If there is no room, the rarest attributes are only named. */
export function fitDescription(
  summaries: readonly ColumnSummary[],
  overview: Overview,
  { call, maxBytes }: AnswerRequest,
): SqlAnswer {
  const filled = TABLE_NAMES.filter((table) => overview.counts[table] !== 0);
  const hint = `${describeCounts(overview, call)} Columns: ${(filled.length > 0 ? filled : TABLE_NAMES).map(tableSignature).join('; ')}.`;
  const of = (table: TableName, isAttribute: boolean): ColumnSummary[] =>
    summaries.filter(
      (summary) => summary.table === table && summary.isAttribute === isAttribute && summary.count > 0,
    );
  return fitToSize(maxBytes, {
    caps: { values: 5, attributes: 500, keys: 150, columns: 20, warnings: MAX_WARNINGS, hasCall: true },
    reductions: [
      { values: 3, warnings: 2 },
      { values: 2 },
      { shrink: 'attributes', to: 5 },
      { shrink: 'keys', to: 0 },
      { values: 1, warnings: 0, hasCall: false },
      { shrink: 'columns', to: 0 },
      { shrink: 'attributes', to: 0 },
    ],
    build(caps, omitted): SqlAnswer {
      const sentences = [hint];
      const rows = filled.flatMap((table) => {
        const attributes = of(table, true);
        const named = attributes.slice(caps.attributes).slice(0, caps.keys);
        if (named.length > 0)
          sentences.push(
            `More attributes of ${table}: ${named.map(({ name }) => truncateText(name, MAX_NAME_CHARS)).join(', ')}.`,
          );
        const keys = `SELECT key, count(*) FROM ${table}, json_each(attrs) GROUP BY 1 ORDER BY 2 DESC, 1`;
        omitted.add({
          what: `attributes of ${table}`,
          count: attributes.length - caps.attributes,
          ...(caps.hasCall && { see: followUp(call, keys) }),
        });
        const shown = [
          ...omitted.head('columns (raise "max_bytes")', of(table, false), caps.columns),
          ...attributes.slice(0, caps.attributes),
        ];
        return shown.map(({ count, distinct, values, ...column }) => [
          table,
          expressionOf(column),
          count,
          distinct,
          values.slice(0, caps.values).join(', '),
        ]);
      });
      const columns = ['table', 'column', 'rows', 'distinct', 'common values (rows) or range'];
      return {
        ...frame(overview, caps.warnings, omitted),
        root: overview.root,
        columns,
        rows,
        hint: sentences.join(' '),
      };
    },
  });
}

function expressionOf({ name, isAttribute }: Pick<ColumnSummary, 'name' | 'isAttribute'>): string {
  return isAttribute ? `attr(attrs, '${truncateText(name, 200).replaceAll("'", "''")}')` : name;
}

function describeValues({ table, count, distinct, values, ...column }: ColumnSummary): string {
  const isWhole = distinct === values.length || !values[0]?.endsWith(')');
  const held =
    count === 0 ? 'only NULL' : `${isWhole ? '' : `${distinct} values, such as `}${values.join(', ')}`;
  return `In ${table}, ${expressionOf(column)} holds ${held}.`;
}

/** Answers hold no null and no empty text, and a row cannot leave a value out, so both are written as in SQL. */
function showCell(cell: ResultCell): string | number {
  return typeof cell === 'string' ? quoteLine(cell) || "''" : (cell ?? 'NULL');
}

function frame(
  { notices, warnings }: Overview,
  maxWarnings: number,
  omitted: OmissionList,
): Pick<SqlAnswer, 'notice' | 'warnings'> {
  return { notice: notices.join(' '), warnings: omitted.head('warnings', warnings, maxWarnings) };
}

function followUp(call: AnswerRequest['call'], sql: string): SuggestedCall {
  return { tool: 'query_sql', arguments: { ...call, sql } };
}

function describeCounts({ counts }: Overview, call: AnswerRequest['call']): string {
  const filters = ['since', 'until', 'nodes'].filter((name) => name in call).map((name) => `"${name}"`);
  const sizes = Object.entries(counts).map(([table, rows]) => `${table} has ${counted(rows, 'row')}`);
  return `The table ${sizes.join(', ')}${filters.length > 0 ? ` within ${filters.join(' and ')}` : ''}.`;
}
