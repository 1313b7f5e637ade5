/**
 * Finds what each stream states about its writer, from a few of its rows. A statement is a line in which a process
 * gives its own address, port, id or name, such as `listening on 10.0.0.1:80`.
 *
 * The table (table.ts) has a row for each log record. A stream is the records of one file that name the same writer. A
 * form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`.
 */

import { memoize } from '#common/collections';
import { MIB } from '#common/quantity';
import { UserError } from '#common/user-error';
import { isWire } from '#formats/logs/parsers/wire';
import { RecordReader } from '../record-reader.ts';
import { sharedMessages } from '../shared-messages.ts';
import type { Form, Slot, Table } from '../table.ts';
import { isOwnKey, type StatedIdentity, statementsIn } from './statements.ts';

/** A stream gets an equal share of `TOTAL_ROWS`, but at least one row and at most `MAX_ROWS`. */
const TOTAL_ROWS = 2_000;
const MAX_ROWS = 16;
/** A statement is the point of its message, so it comes early. A member of a long record may come late. */
const MESSAGE_CHARS = 400;
const LINE_CHARS = 4_000;
/** One record of a larger document is not worth parsing all of it again. */
const MAX_BLOCK_BYTES = MIB;

const UNTESTED = 0;
const STATES = 1;
const SILENT = 2;

/** By stream index, the statements found. Of each form that may have a statement, a stream's first row is read. */
export function ownStatements(table: Table): Map<number, StatedIdentity[]> {
  const reader = new RecordReader(table);
  const found = new Map<number, StatedIdentity[]>();
  for (const row of rowsToRead(table)) {
    const stream = table.stream[row] ?? 0;
    const statements = statementsIn(lineOf(table, reader, row).slice(0, LINE_CHARS));
    for (const statement of statements) found.getOrInsert(stream, []).push(statement);
  }
  return found;
}

function rowsToRead(table: Table): number[] {
  const { rows, form: forms, stream: streams } = table;
  const share = Math.min(MAX_ROWS, Math.ceil(TOTAL_ROWS / table.streams.length));
  const taken = new Uint8Array(table.streams.length);
  const verdicts = new Uint8Array(table.forms.length);
  // Thousands of forms share a list of slots, and forms that differ only in their fields share a message.
  const hasOwnMember = memoize((slots: readonly Slot[]) =>
    slots.some(({ member }) => member && isOwnKey(member)),
  );
  const hasStatement = memoize((message: string) => statementsIn(message.slice(0, MESSAGE_CHARS)).length > 0);
  const messages = sharedMessages(table.forms);
  const mayState = (form: Form): boolean =>
    !isWire(form) && (hasOwnMember(form.slots) || hasStatement(messages[form.id] ?? ''));
  const pairs = new Set<number>();
  const chosen: number[] = [];
  for (let row = 0; row < rows; row++) {
    const form = forms[row] ?? 0;
    const stream = streams[row] ?? 0;
    if (verdicts[form] === SILENT || taken[stream] === share) continue;
    if (verdicts[form] === UNTESTED) verdicts[form] = mayState(table.formOf(row)) ? STATES : SILENT;
    const pair = stream * verdicts.length + form;
    if (verdicts[form] === SILENT || pairs.has(pair)) continue;
    pairs.add(pair);
    taken[stream] = (taken[stream] ?? 0) + 1;
    chosen.push(row);
  }
  return chosen;
}

/** The first line of a record as its program wrote it. Empty if it cannot be read, which a query of it will report. */
export function lineOf(table: Table, reader: RecordReader, row: number): string {
  const { offset, endOffset } = reader.blockOf(row);
  if (endOffset - offset > MAX_BLOCK_BYTES) return '';
  try {
    const { isScanned, isPlainJson } = table.formOf(row);
    if (isScanned && isPlainJson) return reader.firstLine(row);
    const event = reader.event(row);
    return (event.own ?? event).raw;
  } catch (error) {
    if (error instanceof UserError) return '';
    throw error;
  }
}
