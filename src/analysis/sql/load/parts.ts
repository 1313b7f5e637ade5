/**
 * Decides from the words of an SQL statement which *parts* must be loaded for it: which tables, and which costly
 * columns. When in doubt, it asks for more than the statement reads.
 */

import { distinct } from '#common/collections';
import { tablesIn, wordsIn } from '../run/statement.ts';
import { type SqlTerm, termsOf } from '../run/terms.ts';
import { TABLE_NAMES, TABLES, type TableName } from '../tables.ts';

/** A table's rows, or a group of its columns that are costly to fill. Columns that are not loaded stay empty. */
export type LoadPart =
  | TableName
  | 'log templates'
  | 'log text'
  | 'log components'
  | 'log trace ids'
  | 'first logs'
  | 'attributes'
  | `attribute ${string}`;

/** The parts for which a record must be read again. `first logs` stands for all of them, in the first rows only. */
export const RECORD_PARTS: readonly LoadPart[] = [
  'log text',
  'log components',
  'log trace ids',
  'attributes',
];
export const FIRST_ROWS = 1000;

const NAMED_ATTRIBUTE =
  /\battr\s{0,80}\(\s{0,80}(?:\w{1,80}\.)?attrs\s{0,80},\s{0,80}'([^']{1,200})'\s{0,80}\)/gi;
const ATTRIBUTE = 'attribute ';
/** The tables behind the view `logs`, and those in which SQLite describes the file. */
const INTERNAL = /^(?:log_records|log_templates|dbstat|sqlite_|pragma_)/;
/** A statement with more parentheses may be nested too deeply to analyze, so all columns are loaded for it. */
const MAX_PARENTHESES = 500;

/** The parts that a statement can read. Without one, the tables are described, which reads all. */
export function partsFor(sql = ''): LoadPart[] {
  const parts = partsNamed(sql);
  const others = parts.filter((part) => !RECORD_PARTS.includes(part));
  return others.length < parts.length && readsFirstLogs(sql) ? [...others, 'first logs'] : parts;
}

/** Whether a statement only looks at the first rows, as `SELECT * FROM logs LIMIT 5` does. */
function readsFirstLogs(sql: string): boolean {
  if (sql.includes('(')) return false;
  const [select, ...names] = termsOf(sql).map(({ name }) => name);
  const [from, table, limit, count] = names.splice(-4);
  const isPlain = names.every((name) => ['*', ',', ...TABLES.logs].includes(name));
  return (
    isPlain &&
    `${select} ${from} ${table} ${limit}` === 'select from logs limit' &&
    Number(count) <= FIRST_ROWS
  );
}

function partsNamed(sql: string): LoadPart[] {
  const words = wordsIn(sql);
  const isAll = sql === '' || [...words].some((word) => INTERNAL.test(word));
  const parts: LoadPart[] = isAll || tablesIn(sql).length === 0 ? [...TABLE_NAMES] : tablesIn(sql);
  const isTooDeep = sql.split('(').length > MAX_PARENTHESES;
  const isWide = isAll || isTooDeep || words.has('natural') || readsAllColumns(termsOf(sql), sql);
  const reads = (table: TableName, ...columns: string[]): boolean =>
    parts.includes(table) && (isWide || columns.some((column) => words.has(column)));
  if (reads('logs', 'template')) parts.push('log templates');
  if (reads('logs', 'message', 'component')) parts.push('log text');
  if (reads('logs', 'component')) parts.push('log components');
  if (reads('logs', 'trace_id')) parts.push('log trace ids');
  if (!reads('logs', 'attrs') && !reads('spans', 'attrs')) return parts;
  if (isWide || wordsIn(sql.replace(NAMED_ATTRIBUTE, ' ')).has('attrs')) return [...parts, 'attributes'];
  return distinct(
    parts,
    Array.from(sql.matchAll(NAMED_ATTRIBUTE), ([, key]): LoadPart => `${ATTRIBUTE}${key}`),
  );
}

/** The keys of the attributes that are loaded; undefined if all are. */
export function keysIn(parts: readonly LoadPart[]): string[] | undefined {
  if (parts.includes('attributes')) return undefined;
  return parts.flatMap((part) => (part.startsWith(ATTRIBUTE) ? part.slice(ATTRIBUTE.length) : []));
}

/** Whether loading `parts` also covers `part`. */
export function hasPart(parts: readonly LoadPart[], part: LoadPart): boolean {
  if (part === 'first logs' && RECORD_PARTS.every((each) => parts.includes(each))) return true;
  return parts.includes(part) || (part.startsWith(ATTRIBUTE) && parts.includes('attributes'));
}

/** Whether there is an `IN table`, or a `*` or `l.*` that selects from more than a subquery. */
function readsAllColumns(terms: readonly SqlTerm[], sql: string): boolean {
  const is = (term: SqlTerm | undefined, ...words: string[]): boolean =>
    term !== undefined && words.includes(sql.slice(term.start, term.end).toLowerCase());
  return terms.some(({ name, inner }, i) => {
    const [next, source, after] = terms.slice(i + 1, i + 4);
    if (inner) return readsAllColumns(inner, sql);
    if (name === 'in') return next?.name !== '';
    if (name !== '*') return false;
    const isSubquery = is(source?.inner?.[0], 'select', 'with') && (!after || is(after, 'where', 'limit'));
    return is(next, ',') || (is(next, 'from') && !isSubquery);
  });
}
