/** Checks that the SQL of `query_sql` is a single read-only query, and turns SQLite's errors into advice. */

import { nearestName } from '#common/nearest-name';
import { truncateText } from '#common/shorten';
import { UserError } from '#common/user-error';
import { FUNCTIONS, TABLE_NAMES, TABLES, type TableName, tableSignature } from '../tables.ts';

/** The end of each kind of comment, string and quoted name, by its start. */
const CLOSERS: Readonly<Record<string, string>> = {
  '--': '\n',
  '/*': '*/',
  "'": "'",
  '"': '"',
  '`': '`',
  '[': ']',
};
const READ_ONLY = '"sql" must be one SELECT statement, which may begin with WITH. The tables are read-only';

/**
 * A query without its final semicolon. SQLite counts `ATTACH` and `PRAGMA` as read-only, so the first word decides. A
 * write after `WITH` fails because the file is opened read-only.
 * @throws UserError for any other statement, and for several
 */
export function checkQuery(sql: string): string {
  const [first = '', ...others] = blankQuoted(sql).split(';');
  if (others.some((other) => other.trim() !== ''))
    throw new UserError(`${READ_ONLY}. Make one call for each statement.`);
  if (!/^(?:select|with|values)\b/i.test(first.trimStart()))
    throw new UserError(`${READ_ONLY}. Omit "sql" to see their columns and attributes.`);
  return sql.slice(0, first.trimEnd().length);
}

/** A query with spaces for its comments, and with question marks for its strings and quoted names. */
export function blankQuoted(sql: string): string {
  let code = '';
  while (code.length < sql.length) {
    const at = code.length;
    const opener = [sql.slice(at, at + 2), sql.charAt(at)].find((start) => start in CLOSERS);
    const closer = CLOSERS[opener ?? ''];
    if (opener === undefined || closer === undefined) code += sql.charAt(at);
    else {
      const end = sql.indexOf(closer, at + opener.length);
      code = code.padEnd(end < 0 ? sql.length : end + closer.length, opener.length === 2 ? ' ' : '?');
    }
  }
  return code;
}

/** What other dialects write, and what to write instead. */
const REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [/\bilike\b/i, 'Write LIKE for ILIKE; it ignores case.'],
  [/::/, 'Write CAST(x AS INTEGER), REAL or TEXT for a cast with two colons.'],
  [
    /\bwithin\s{1,9}group\b|percentile_(?:cont|disc)|quantile/i,
    'Write percentile(x, 95) for a percentile; there is no WITHIN GROUP.',
  ],
  [/\binterval\b/i, "Write datetime(x, '-5 minutes') or ms - 300000 for an INTERVAL."],
  [/\b(?:date_trunc|time_bucket)\b/i, "Write bucket(ms, '1m') to round a time."],
];

/** The words of a query in lower case, quoted ones too, since SQLite may take a string for a name. */
export const wordsIn = (sql: string): Set<string> => new Set(sql.toLowerCase().split(/\W/));

/** The tables whose names occur in a query. */
export function tablesIn(sql: string): TableName[] {
  const words = wordsIn(sql);
  return TABLE_NAMES.filter((table) => words.has(table));
}

/** An error of SQLite, with the names that exist. */
export function explainSqlError(message: string, sql: string): UserError {
  // After the word "token" and a colon, the text would be masked as a secret.
  const reason = truncateText(message, 500).replace('unrecognized token:', 'unrecognized text');
  const start = `SQL error: ${reason.replace(/[.?]$/, '')}.`;
  const code = blankQuoted(sql);
  const advice = REPLACEMENTS.flatMap(([form, text]) => (form.test(code) ? text : []));
  if (advice.length > 0 && /syntax error|unrecognized|no such function/.test(message))
    return new UserError(`${start} ${advice.join(' ')}`);
  if (/readonly|cannot modify|returns? data/.test(message)) return new UserError(`${READ_ONLY}.`);
  if (message.includes(' function'))
    return new UserError(`${start} Besides SQLite's functions there are: ${FUNCTIONS}.`);
  if (!/no such|syntax error|ambiguous|incomplete|unrecognized/.test(message)) return new UserError(start);
  const named = message.startsWith('no such table') ? [] : tablesIn(sql);
  const tables = named.length > 0 ? named : TABLE_NAMES;
  const column = /^no such column: "?([\w.]{1,80})/.exec(message)?.[1];
  const near =
    column &&
    nearestName(
      column.slice(column.indexOf('.') + 1),
      tables.flatMap((table) => TABLES[table]),
    );
  return new UserError(
    `${start}${near ? ` Did you mean ${near}?` : ''} Columns: ${tables.map(tableSignature).join('; ')}. ` +
      `Read an attribute with attr(attrs, '${column ?? 'key'}'); omit "sql" to list the keys.`,
  );
}
