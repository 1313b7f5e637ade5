/**
 * Finds which value of an SQL statement goes into which column, as far as that shows without a parser. If a
 * statement names a secret, all its values are masked in that statement. But only the values of the secret's column
 * should be learned, which means masked in the rest of the run too.
 */

import { runSecrets, runTables } from '../events/run-secrets.ts';
import { isSecretParameter, learnRow, namesSecret } from './secrets.ts';
import { setOf } from './words.ts';

/** A name in lower case or a sign, the content of a string or a number, or the index of a parameter. */
export type Token = { readonly word: string } | { readonly value: string } | { readonly parameter: number };

/** A column by its name, or by its place in a table. */
type Column = string | { readonly table: string; readonly index: number };

/** The values that belong together: a row of an `INSERT`, or all those of another statement. */
type Row = { readonly column: Column; readonly token: Token }[];

export interface Columns {
  readonly rows: readonly Row[];
  /**
   * The tables whose rows the statement reads or writes without naming their columns, and where no reply names them
   * either.
   */
  readonly unnamed: readonly string[];
  /** For `COPY` and `LOAD DATA`, the column at each place. */
  readonly copied?: (index: number) => Column;
}

const TOKEN = /[$?]\d{1,5}|\?|(?<!:)[:@$][a-z_]\w{0,63}|["`[]([^"`\]]{1,128})["`\]]|[\w$]{1,128}|[(),;=]/gi;
const CONSTRAINTS = setOf('constraint primary foreign unique check key index exclude fulltext like');
/** Words to skip between a column and its value, or before the name of a table. */
const FILLERS = setOf('= ( like to with into only if not exists ignore or replace abort fail rollback');
const HASHES = /^(?:crypt|md5|sha\d{0,3}|digest|lower|upper|trim|hex)$/;

/** Returns a function that splits the code between the strings of one statement. */
export function tokenizer(): (code: string) => Token[] {
  const names = new Map<string, number>();
  let count = 0;
  return (code) =>
    // A name is taken without that of its schema or table.
    Array.from(code.matchAll(TOKEN)).flatMap(({ 0: text, 1: quoted, index }): Token | [] => {
      if (code[index + text.length] === '.') return [];
      if (quoted !== undefined) return { word: quoted.toLowerCase() };
      if (/^\d+$/.test(text)) return { value: text };
      if (/^[$?]\d/.test(text)) return { parameter: Number(text.slice(1)) - 1 };
      if (text === '?') return { parameter: count++ };
      if (/^[:@$]/.test(text)) return { parameter: names.getOrInsertComputed(text, () => count++) };
      return { word: text.toLowerCase() };
    });
}

function wordOf(token: Token | undefined): string {
  return token && 'word' in token ? token.word : '';
}

/** The items between the parenthesis at an index and its partner, and the index after that. */
function listAt(tokens: readonly Token[], start: number): { items: Token[][]; end: number } {
  const items: Token[][] = [[]];
  let end = start + 1;
  for (let depth = 1; end < tokens.length; end++) {
    const word = wordOf(tokens[end]);
    depth += Number(word === '(') - Number(word === ')');
    if (depth === 0) break;
    if (word === ',' && depth === 1) items.push([]);
    else items.at(-1)?.push(...tokens.slice(end, end + 1));
  }
  return { items, end: end + 1 };
}

/** The name of the table after a keyword, the names in the list after it if it has one, and the index after both. */
function tableAfter(
  tokens: readonly Token[],
  keyword: number,
): { table: string; names?: string[]; end: number } {
  let at = keyword + 1;
  while (FILLERS.has(wordOf(tokens[at])) || wordOf(tokens[at]) === 'table') at++;
  const table = wordOf(tokens[at++]);
  if (wordOf(tokens[at]) === 'as' && wordOf(tokens[at + 2]) === '(') at += 2;
  if (wordOf(tokens[at]) !== '(' || wordOf(tokens[at + 1]) === 'select') return { table, end: at };
  const { items, end } = listAt(tokens, at);
  return { table, names: items.map(([first]) => wordOf(first)), end };
}

/** Notes the columns that `CREATE TABLE` and `ALTER TABLE` show. */
function noteDefinition(tokens: readonly Token[], words: readonly string[]): void {
  const keyword = words.indexOf('table');
  if (keyword < 0) return;
  const [tables, { table, names, end }] = [runTables(), tableAfter(tokens, keyword)];
  const columns = names?.filter((name) => !CONSTRAINTS.has(name)) ?? [];
  if (columns.length > 0) tables.noteOrder(table, columns.map(namesSecret));
  const order = tables.orderOf(table);
  const added = words
    .slice(end)
    .flatMap((word, i) =>
      word === 'add' ? tableAfter(tokens, end + i + Number(words[end + i + 1] === 'column')).table : [],
    );
  if (order && added.length > 0)
    tables.noteOrder(table, [...order, ...added.filter((name) => !CONSTRAINTS.has(name)).map(namesSecret)]);
  // A table that is copied or renamed keeps its columns.
  for (const [i, word] of words.entries()) {
    const isRenamed = word === 'rename' && words[i + 1] === 'to';
    if (!isRenamed && word !== 'like' && word !== 'from') continue;
    const [source = '', copy = ''] = isRenamed ? [table, words[i + 2]] : [words[i + 1], table];
    if (tables.hasSecret(source)) tables.noteSecret(copy);
    const copied = tables.orderOf(source);
    if (copied && word !== 'from') tables.noteOrder(copy, copied);
  }
}

/** The values after a column's name: `password = ?`, `PASSWORD 'x'`, `IDENTIFIED BY 'x'`, `hash = crypt(?, …)`. */
function assignedIn(tokens: readonly Token[]): Row {
  let column = '';
  return tokens.flatMap((token) => {
    if ('word' in token) {
      if (token.word === 'by' && column === 'identified') column = 'password';
      else if (!FILLERS.has(token.word) && !HASHES.test(token.word)) column = token.word;
      return [];
    }
    const cell = { column, token };
    column = '';
    return cell;
  });
}

function readOne(tokens: readonly Token[]): Columns {
  const words = tokens.map(wordOf);
  const [verb] = words;
  if (verb === 'create' || verb === 'alter') noteDefinition(tokens, words);
  const isCopy = (verb === 'copy' && words[1] !== '(') || verb === 'load';
  const isInsert = (word: string, i: number): boolean =>
    word === 'insert' || (word === 'replace' && words[i + 1] !== '(');
  const keyword = isCopy ? Math.max(0, words.indexOf('table')) : words.findIndex(isInsert);
  if (keyword < 0 || verb === 'create') {
    const sources = verb === 'copy' ? words.filter((_, i) => /^(?:from|join)$/.test(words[i - 1] ?? '')) : [];
    return { rows: [assignedIn(tokens)], unnamed: sources };
  }
  const { table, names, end } = tableAfter(tokens, keyword);
  const columnAt = (index: number): Column => (names ? (names[index] ?? '') : { table, index });
  const rows: Row[] = [];
  let at = end;
  for (let before = /^values?$/; before.test(words[at] ?? '') && words[at + 1] === '('; before = /^,$/) {
    const list = listAt(tokens, at + 1);
    rows.push(
      list.items.flatMap((item, index) => {
        const token = item.find((part) => !('word' in part));
        return token ? { column: columnAt(index), token } : [];
      }),
    );
    at = list.end;
  }
  rows.push(assignedIn(tokens.slice(at)));
  return { rows, unnamed: names ? [] : [table], ...(isCopy && { copied: columnAt }) };
}

/** Reads the statements of a script, and notes the tables that they define. */
export function readColumns(tokens: readonly Token[]): Columns {
  const statements: Token[][] = [[]];
  for (const token of tokens)
    if (wordOf(token) === ';') statements.push([]);
    else statements.at(-1)?.push(token);
  const all = statements.map(readOne);
  const copied = all.find((one) => one.copied)?.copied;
  return {
    rows: all.flatMap(({ rows }) => rows),
    unnamed: all.flatMap(({ unnamed }) => unnamed),
    ...(copied && { copied }),
  };
}

/** Learns the secrets among the strings of a statement and its parameters. */
export function learnValues({ rows }: Columns, parameters: readonly string[]): void {
  const textOf = (token: Token): string =>
    'value' in token ? token.value : 'parameter' in token ? (parameters[token.parameter] ?? '') : '';
  for (const row of rows)
    learnCells(
      row.map(({ column }) => column),
      row.map(({ token }) => textOf(token)),
    );
}

/** Learns the secrets in the lines that a statement copies, whose cells are separated by tabs or commas. */
export function learnCopied(columns: Columns | undefined, data: Buffer): void {
  const copied = columns?.copied;
  if (copied === undefined) return;
  for (const line of data.toString().split('\n')) {
    const cells = line.split(line.includes('\t') ? '\t' : ',').map((cell) => cell.replace(/^"|"?\r?$/g, ''));
    learnCells(
      cells.map((_, index) => copied(index)),
      cells,
    );
  }
}

function learnCells(columns: readonly Column[], values: readonly string[]): void {
  for (const [i, column] of columns.entries())
    if (typeof column !== 'string') runTables().noteValue(column.table, column.index, values[i] ?? '');
  learnRow(
    columns.map((column) => (typeof column === 'string' ? column : '')),
    values,
  );
  // A setting in a table whose columns are not known has its value after its name.
  const nameAt = columns.every((column) => typeof column !== 'string')
    ? values.findIndex(isSecretParameter)
    : -1;
  if (nameAt >= 0) runSecrets().learn(values[nameAt + 1] ?? '', 'near');
}
