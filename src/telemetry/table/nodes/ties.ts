/**
 * Finds the lines that give two names of one node, such as a host name and its address, whoever wrote them. Such a pair
 * is a tie.
 *
 * A node is the process, pod or machine that wrote a log. A form is a group of records that differ only in their
 * variable parts, called slots: `17` in `job 17 failed`.
 */

import { memoize } from '#common/collections';
import { allMatches } from '#common/text-search';
import { RecordReader } from '../record-reader.ts';
import { sharedMessages } from '../shared-messages.ts';
import type { Table } from '../table.ts';
import { lineOf } from './own-statements.ts';

const TIES = [
  // Java prints an address as `db-1/10.0.0.1`.
  /(?<![\w./-])(?<host>[a-z][\w.-]{0,120})\/(?<alias>\d{1,3}(?:\.\d{1,3}){3}):\d/gi,
  /\bresolv(?:ing|ed) (?<host>[a-z][\w.-]{0,120})(?::\d{1,5})? to (?<alias>\d{1,3}(?:\.\d{1,3}){3})/gi,
  /\bmember (?<alias>[\da-f]{12,32}) \[https?:\/\/(?<host>[\w.-]{1,120})/gi,
];
/** A list of members has a line for each, so several rows of a form are read. */
const ROWS_PER_FORM = 32;
const MAX_ROWS = 1_000;
const MESSAGE_CHARS = 400;

/** Each address or member id that a line gives with a host. */
export function findTies(table: Table): { host: string; alias: string }[] {
  const tiesIn = memoize((message: string) =>
    TIES.flatMap((tie) => allMatches(message.slice(0, MESSAGE_CHARS), tie)).map(
      ({ groups: { host = '', alias = '' } = {} }) => ({ host, alias }),
    ),
  );
  const left = Uint8Array.from(sharedMessages(table.forms), (message) =>
    tiesIn(message).length > 0 ? ROWS_PER_FORM : 0,
  );
  const rows: number[] = [];
  for (let row = 0; row < table.rows && rows.length < MAX_ROWS; row++) {
    const form = table.form[row] ?? 0;
    if (!left[form]) continue;
    left[form]--;
    rows.push(row);
  }
  const reader = new RecordReader(table);
  return rows.flatMap((row) => tiesIn(lineOf(table, reader, row)));
}
