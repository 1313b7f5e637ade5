/** What statements of SQL read and write. Their keys are their tables, since finding the rows would take a parser. */

import { distinct } from '#common/collections';
import type { Decode, Meaning } from './meaning.ts';

const READ_CHARS = 4_000;
const MAX_HEAD_CHARS = 100;
const MAX_REMEMBERED = 50;
/** The name of a table, with or without its schema and quotes. `FOR UPDATE` and `DO UPDATE` are followed by none. */
const TABLE =
  /\b(?:FROM|INTO|JOIN|COPY|TRUNCATE(?: TABLE)?|TABLE(?: IF(?: NOT)? EXISTS)?|(?<!FOR |DO |KEY )UPDATE) (?:ONLY )?(?:["`]?\w{1,64}["`]?\.)?["`]?([a-z_]\w{0,63})["`]?/gi;
const CHANNEL = /^(?:LISTEN|NOTIFY) "?(\w{1,64})/i;
const WRITING = /\b(?:INSERT INTO|DELETE FROM|MERGE INTO)\b|(?<!FOR |KEY )\bUPDATE /i;
const READS = new Set(['SELECT', 'WITH', 'VALUES', 'TABLE', 'FETCH', 'EXPLAIN', 'LISTEN']);
const CHORES = new Set(
  'BEGIN START SET RESET SHOW USE PRAGMA SAVEPOINT RELEASE DEALLOCATE DISCARD'.split(' '),
);
const ENDS = new Set(['COMMIT', 'END', 'ROLLBACK']);

/** Follows the statements of one connection, since `COMMIT` writes what its transaction has changed. */
export function sqlDecoder(): (operation: string, statement: string) => Decode {
  let transaction: string[] = [];
  return (operation, statement) => {
    const ended = ENDS.has(operation) ? transaction : undefined;
    if (ended || operation === 'BEGIN' || operation === 'START') transaction = [];
    else if (operation !== 'SELECT' && transaction.push(statement.slice(0, READ_CHARS)) > MAX_REMEMBERED)
      transaction.shift();
    return (text) => {
      const meaning = meaningOf(operation, text.slice(0, READ_CHARS));
      return ended ? { ...meaning, keys: distinct(ended.flatMap(tablesIn)) } : meaning;
    };
  };
}

function meaningOf(operation: string, text: string): Meaning {
  const keys = distinct(tablesIn(text), CHANNEL.exec(text)?.slice(1) ?? []);
  const [table] = text.matchAll(TABLE);
  const end = table ? table.index + table[0].length : 0;
  const head = end > MAX_HEAD_CHARS ? (table?.[0] ?? '') : text.slice(0, end) || text.split(' ', 2).join(' ');
  const access = READS.has(operation) && !WRITING.test(text) ? 'read' : 'write';
  const isChore = keys.length === 0 && (CHORES.has(operation) || text.toUpperCase().startsWith('SELECT 1'));
  return { access: isChore ? 'none' : access, keys, head, kind: [operation, ...keys].join(' ') };
}

function tablesIn(text: string): string[] {
  return Array.from(text.matchAll(TABLE), ([, name = '']) => name.toLowerCase());
}
