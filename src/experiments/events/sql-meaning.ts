/**
 * Works out what SQL statements read and write. A statement's keys are its tables, since finding the rows would take a
 * parser.
 */

import { distinct } from '#common/collections';
import { placeIn } from './keys.ts';
import type { Decode, Meaning } from './meaning.ts';
import { shortStatement } from './short-statement.ts';
import { boundariesIn } from './sql-clauses.ts';

const READ_CHARS = 4_000;
const MAX_HEAD_CHARS = 100;
const MAX_REMEMBERED = 50;
/**
 * Matches a table's name, with or without its schema and quotes. The word after `FOR UPDATE` or `DO UPDATE` is not a
 * table, and neither is a function in a list.
 */
const TABLE =
  /(?:\b(?:FROM|INTO|JOIN|USING(?= \S{1,130} (?:\w{1,64} ){0,2}WHERE)|COPY|TRUNCATE(?: TABLE)?|TABLE(?: IF(?: NOT)? EXISTS)?|(?<!FOR |DO |KEY |ON )UPDATE(?: OR \w{4,8}| LOW_PRIORITY| IGNORE){0,2}) |, ?(?![\w.]{1,130}\())(?:ONLY )?(?:["`]?([\w-]{1,64})["`]?\.)?["`]?(?!LATERAL\b)([a-z_]\w{0,63})["`]?/gi;
const CHANNEL = /^(?:LISTEN|NOTIFY) "?(\w{1,64})/i;
const WRITING = /\b(?:INSERT INTO|DELETE FROM|MERGE INTO)\b|(?<!FOR |KEY )\bUPDATE /i;
const READS = new Set(['SELECT', 'WITH', 'VALUES', 'TABLE', 'FETCH', 'EXPLAIN', 'LISTEN']);
const CHORES = new Set(
  'BEGIN START SET RESET SHOW USE PRAGMA SAVEPOINT RELEASE DEALLOCATE DISCARD'.split(' '),
);
const ENDS = new Set(['COMMIT', 'END', 'ROLLBACK']);

/** The database of a table, given the name before the table's in a statement, as in `shop.orders`. Undefined if unknown. */
export type DatabaseOf = (qualifier: string | undefined) => string | undefined;

interface Executed {
  readonly code: string;
  readonly databaseOf: DatabaseOf;
}

/**
 * Follows the statements of one connection, since `COMMIT` writes what its transaction has changed. The function that it
 * returns takes the code of a statement without its comments and strings.
 */
export function sqlDecoder(): (operation: string, code: string, databaseOf: DatabaseOf) => Decode {
  let transaction: Executed[] = [];
  return (operation, code, databaseOf) => {
    const own = { code: code.slice(0, READ_CHARS), databaseOf };
    const ended = ENDS.has(operation) ? transaction : undefined;
    if (ended || operation === 'BEGIN' || operation === 'START') transaction = [];
    else if (operation !== 'SELECT' && transaction.push(own) > MAX_REMEMBERED) transaction.shift();
    return (text) => ({
      ...meaningOf(operation, own.code, text),
      ...(ended && { keys: distinct(ended.flatMap(({ code }) => tablesIn(code))) }),
      places: placesOf(ended ?? [own]),
    });
  };
}

function placesOf(statements: readonly Executed[]): string[] | undefined {
  const places = new Set<string>();
  for (const { code, databaseOf } of statements) {
    const channels = (CHANNEL.exec(code)?.slice(1) ?? []).map((name) => ['', undefined, name]);
    for (const [, qualifier, name = ''] of [...matchTables(code), ...channels]) {
      const database = databaseOf(qualifier);
      if (database === undefined) return undefined;
      places.add(placeIn(database, name.toLowerCase()));
    }
  }
  return [...places];
}

function meaningOf(operation: string, code: string, text: string): Meaning {
  const keys = distinct(tablesIn(code), CHANNEL.exec(code)?.slice(1) ?? []);
  const [table] = matchTables(code);
  const [verb = '', object] = code.split(' ', 2);
  const heads = table
    ? [code.slice(0, table.index + table[0].length), table[0]]
    : [object === undefined ? verb : `${verb} ${object}`];
  const head = heads.find((start) => start.length <= MAX_HEAD_CHARS && text.includes(start)) ?? verb;
  const access = READS.has(operation) && !WRITING.test(code) ? 'read' : 'write';
  const isChore = keys.length === 0 && (CHORES.has(operation) || code.toUpperCase().startsWith('SELECT 1'));
  const form = [operation, ...keys].join(' ');
  return { access: isChore ? 'none' : access, keys, head, form, brief: () => shortStatement(text) };
}

/** The names of the tables in the code of a statement, in lower case. */
export function tablesIn(text: string): string[] {
  return Array.from(matchTables(text), ([, , name = '']) => name.toLowerCase());
}

/**
 * Finds the tables. `FROM` and a comma count only at a clause boundary, which rules out `extract(epoch FROM t)`. After
 * a false match the search resumes one character on, since the matched word may be the keyword before a real table.
 */
function* matchTables(code: string): Generator<RegExpExecArray> {
  const boundaries = new Set(boundariesIn(code).map(({ index }) => index));
  for (let at = 0; ;) {
    TABLE.lastIndex = at;
    const match = TABLE.exec(code);
    if (match === null) return;
    const isTable = boundaries.has(match.index) || !/^(?:FROM|,)/i.test(match[0]);
    at = match.index + (isTable ? match[0].length : 1);
    if (isTable) yield match;
  }
}
