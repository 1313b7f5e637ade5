/**
 * Reads the text of an SQL statement, for every protocol that carries SQL: separates code from strings and comments,
 * finds the operation, and masks the values if the statement names a secret, such as a column `password`. Secret
 * values are also learned, so that they are masked in the rest of the run.
 */

import { isUtf8 } from 'node:buffer';
import { once } from '#common/once';
import { REDACTED } from '#common/safety/secrets/redaction';
import { runTables } from '../events/run-secrets.ts';
import { tablesIn } from '../events/sql-meaning.ts';
import { isSecretParameter, mentionsSecret, namesSecret } from './secrets.ts';
import { type Columns, learnValues, readColumns, type Token, tokenizer } from './sql-columns.ts';
import { wordsOf } from './words.ts';

/** In MySQL a backslash escapes, `#` begins a comment, `/*!` does not, and double quotes make a string. */
export type Dialect = 'postgres' | 'mysql' | 'sqlite';

export interface Statement {
  /** The statement on one line, with its comments. Its strings are masked if it names a secret. */
  readonly words: string;
  /** The same without its comments and strings. */
  readonly code: string;
  /** Its first keyword, in capitals. */
  readonly operation: string | undefined;
  /**
   * Whether the statement names a secret, or inserts without column names into a table that has a secret column. All
   * its values are then masked.
   */
  readonly isSecret: boolean;
  /** Which value goes into which column, computed on first use. */
  readonly columns?: () => Columns;
}

const OPENING: Record<Dialect, RegExp> = {
  postgres: /--|\/\*|(?<!\w)[eE]'|['"]|(?<![\w$])\$(?:[A-Za-z_]\w{0,63})?\$/g,
  sqlite: /--|\/\*|['"`]/g,
  mysql: /--(?=\s)|#|\/\*(?!M?!)|['"`]/g,
};
/** `IDENTIFIED BY` sets a password without naming one. */
const CREDENTIALS = /\bIDENTIFIED\b/i;
/** What gives a name to a statement, a cursor or, in MySQL, a value. */
const DEFINITION = /(?:\b(?:PREPARE|DECLARE) ["`]?|@)(\w{1,64})/gi;
/** The most names of secret statements that are remembered. From then on, every statement is treated as secret. */
const MAX_NAMES = 10_000;
/** A statement that may define columns, or leave them unnamed. */
const OF_COLUMNS = /\b(?:CREATE|ALTER|COPY|LOAD)\b|\b(?:INSERT|REPLACE)\b[^(;]{1,200}\b(?:VALUES?|SELECT)\b/i;
const WHOLE_ROWS = /^SELECT \* FROM [^,(]{1,200}(?:$| WHERE )/i;
const KEYWORD = /[a-z]{2,32}/i;

interface Part {
  readonly type: 'code' | 'comment' | 'string';
  readonly text: string;
}

/** Follows the statements of one connection, since `EXECUTE` and `FETCH` have only the name that `PREPARE` or `DECLARE` gave. */
export function statementReader(dialect: Dialect): (bytes: Buffer) => Statement {
  const secretNames = new Set<string>();
  const usesOne = (code: string): boolean =>
    secretNames.size >= MAX_NAMES ||
    (secretNames.size > 0 && code.split(/\W+/).some((word) => secretNames.has(word.toLowerCase())));
  return (bytes) => {
    const statement = readStatement(bytes, dialect, usesOne);
    for (const [, name = ''] of statement.isSecret ? statement.code.matchAll(DEFINITION) : [])
      if (secretNames.size < MAX_NAMES) secretNames.add(name.toLowerCase());
    return statement;
  };
}

/** Whether the values of one execution are secret. Those that are secrets themselves are learned. */
export function bindValues({ isSecret, code, columns }: Statement, values: readonly string[]): boolean {
  const isNamed = isSecret || values.some(isSecretParameter);
  if (columns === undefined || !(isNamed || OF_COLUMNS.test(code))) return isNamed;
  learnValues(columns(), values);
  // The table may have been described since the statement was prepared.
  return isNamed || fillsSecretTable(columns());
}

/** Notes the names of the columns with which a server answers a statement. */
export function noteResult({ code }: Statement, names: readonly string[]): void {
  const areSecret = names.map(namesSecret);
  const isWhole = WHOLE_ROWS.test(code);
  if (names.length === 0 || (!isWhole && !areSecret.includes(true))) return;
  const tables = tablesIn(code);
  if (isWhole && tables.length === 1) runTables().noteOrder(tables.join(), areSecret);
  else if (areSecret.includes(true)) noteSecretIn(tables);
}

/**
 * Marks the tables that may have a secret column: the only table or, of several, each whose columns are not known.
 */
function noteSecretIn(tables: readonly string[]): void {
  for (const table of tables)
    if (tables.length === 1 || runTables().orderOf(table) === undefined) runTables().noteSecret(table);
}

/** Whether a statement uses a table in which the run has shown a secret's column. */
export function usesSecretTable({ code }: Statement): boolean {
  return tablesIn(code).some((table) => runTables().hasSecret(table));
}

function fillsSecretTable({ unnamed }: Columns): boolean {
  return unnamed.some((table) => runTables().hasSecret(table));
}

function tokensOf(parts: readonly Part[]): Token[] {
  const tokensIn = tokenizer();
  return parts.flatMap(({ type, text }) => {
    if (type !== 'string') return type === 'code' ? tokensIn(text) : [];
    const quoteChars = text.startsWith('$') ? text.indexOf('$', 1) + 1 : 1;
    return { value: text.slice(/^e/i.test(text) ? 2 : quoteChars, -quoteChars) };
  });
}

function readStatement(given: Buffer, dialect: Dialect, usesSecret: (code: string) => boolean): Statement {
  // A driver may put raw bytes into a statement's strings. Invalid bytes are replaced, so that the statement is still
  // read as text.
  const bytes = isUtf8(given) ? given : Buffer.from(given.toString());
  const parts = split(bytes.toString(), dialect);
  const join = (texts: readonly string[]): string => wordsOf(Buffer.from(texts.join('')));
  const plain = parts.length === 1 ? wordsOf(bytes) : undefined;
  const code = plain ?? join(parts.map(({ type, text }) => (type === 'code' ? text : ' ')));
  // A table of settings has the name in a string: `WHERE name = 'api_key'`.
  const columns = once(() => readColumns(tokensOf(parts)));
  const isMentioned = mentionsSecret(code);
  // Each statement of a script has its own tables.
  for (const one of isMentioned ? code.split(';') : []) if (mentionsSecret(one)) noteSecretIn(tablesIn(one));
  const isOfColumns = OF_COLUMNS.test(code);
  const isSecret =
    (isOfColumns && fillsSecretTable(columns())) ||
    isMentioned ||
    usesSecret(code) ||
    CREDENTIALS.test(code) ||
    parts.some((part) => part.type === 'string' && mentionsSecret(part.text));
  if (isSecret || isOfColumns) learnValues(columns(), []);
  const shown = ({ type, text }: Part): string => (type === 'string' && isSecret ? `'${REDACTED}'` : text);
  const words = plain ?? (isSecret ? join(parts.map(shown)) : wordsOf(bytes));
  const operation = KEYWORD.exec(code)?.[0].toUpperCase();
  // The value of a setting needs no quotation marks.
  const valueAt = isSecret && operation === 'SET' ? words.search(/(?<= TO |= ?)[^\s'=]/i) : -1;
  return {
    words: valueAt < 0 ? words : words.slice(0, valueAt) + REDACTED,
    code,
    operation,
    isSecret,
    columns,
  };
}

function split(text: string, dialect: Dialect): Part[] {
  const opening = OPENING[dialect];
  const parts: Part[] = [];
  let at = 0;
  opening.lastIndex = 0;
  for (let match = opening.exec(text); match; match = opening.exec(text)) {
    const [mark] = match;
    const end = endOf(text, mark, opening.lastIndex, dialect);
    const isName = mark === '`' || (mark === '"' && dialect !== 'mysql');
    const type = isName ? 'code' : mark === '--' || mark === '#' || mark === '/*' ? 'comment' : 'string';
    parts.push(
      { type: 'code', text: text.slice(at, match.index) },
      { type, text: text.slice(match.index, end) },
    );
    at = opening.lastIndex = end;
  }
  return [...parts, { type: 'code', text: text.slice(at) }];
}

/** Where a comment, a string or a quoted name ends. One that is not closed runs to the end. */
function endOf(text: string, mark: string, from: number, dialect: Dialect): number {
  const after = (closing: string): number => {
    const at = text.indexOf(closing, from);
    return at < 0 ? text.length : at + closing.length;
  };
  if (mark === '--' || mark === '#') return after('\n');
  if (mark === '/*') return dialect === 'postgres' ? endOfNested(text, from) : after('*/');
  if (mark.startsWith('$')) return after(mark);
  const quote = mark.at(-1);
  const hasEscapes = dialect === 'mysql' ? quote !== '`' : mark.length > 1;
  for (let at = from; at < text.length; at++)
    if ((hasEscapes && text[at] === '\\') || (text[at] === quote && text[at + 1] === quote)) at++;
    else if (text[at] === quote) return at + 1;
  return text.length;
}

/** PostgreSQL's comments nest. */
function endOfNested(text: string, from: number): number {
  const marks = /\/\*|\*\//g;
  marks.lastIndex = from;
  for (let depth = 1, match = marks.exec(text); match; match = marks.exec(text)) {
    depth += match[0] === '/*' ? 1 : -1;
    if (depth === 0) return marks.lastIndex;
  }
  return text.length;
}
