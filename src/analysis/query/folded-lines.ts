/**
 * The `lines` format of `query_logs`: lists records as short lines. Records of one file with the same node, level and
 * text are *folded* into one line with a count, even if they are not adjacent.
 *
 * A *row* is a record's index in the table. A *form* is the records that differ only in their *slots*, or variable
 * parts, whose values the table stores. A *shape* is a hash of a text without its variable words.
 */

import { sumBy } from '#common/counting';
import { formatTime } from '#common/iso';
import { counted } from '#common/plural';
import { eventAttributes } from '#formats/logs/fields/attributes';
import { shapeOf } from '#formats/logs/templates/shape';
import type { TextSearch } from '#formats/logs/text-search';
import { Hash, HashMap } from '#telemetry/table/hashing';
import { nodeOf } from '#telemetry/table/load-table';
import { compactText, formatPair, recordBody } from '#telemetry/table/record-body';
import { type Form, hasWordSlots } from '#telemetry/table/table';
import type { Dependency } from '#telemetry/table/table-access';
import { valuesOfWords, variableWordsOf } from '#telemetry/table/variable-words';
import type { RecordRow } from './answer-schema.ts';
import type { FieldAccess } from './field-access.ts';
import { hiddenMatches, recordRow, selectFields } from './record-row.ts';

/** A record and its repeats. */
export interface FoldedRow extends RecordRow {
  repeats?: { count: number; last: string | undefined };
}

interface Fold {
  row: number;
  count: number;
  lastMs: number;
}

export interface FoldOptions {
  /** The lines to skip, and the most to return after them. */
  offset: number;
  limit: number;
  /** The fields to show in place of the text. */
  fields: readonly string[] | undefined;
  search: TextSearch | undefined;
  /** By row, a note on the messages between replicas that the row stands for. */
  notes?: ReadonlyMap<number, string> | undefined;
}

/**
 * A page of lines, and the number of records in the lines before it.
 * @param rows in the order of the answer
 */
export async function foldRows(
  access: FieldAccess,
  rows: readonly number[],
  options: FoldOptions,
): Promise<{ lines: FoldedRow[]; recordsBefore: number; isLate: boolean }> {
  const folder = new Folder(access, options);
  const done = await access.forEach(rows, (row) => folder.add(row));
  return {
    lines: folder.folds.slice(options.offset).map((fold) => toRow(access, fold, options)),
    recordsBefore: sumBy(folder.folds.slice(0, options.offset), ({ count }) => count),
    isLate: done < rows.length,
  };
}

/**
 * Finds the first lines of an answer, and counts their repeats. Most records are compared by their slots' values in the
 * table, so their text need not be read.
 */
class Folder {
  readonly folds: Fold[] = [];
  readonly #access: FieldAccess;
  readonly #options: FoldOptions;
  readonly #byText = new HashMap<Fold>();
  /** Folds by form, stream and shown values. False for records that belong to no line of the page. */
  readonly #byValues = new HashMap<Fold | false>();
  /**
   * The message shapes and the values in the lines so far. Once the page is full, a record with another shape or value
   * cannot be a repeat, and is skipped unread.
   */
  readonly #shapes = new Set<number>();
  readonly #values = new Set<number>();
  readonly #shapeOfForm: (number | undefined)[] = [];
  readonly #shownOfForm = new Map<Form, Dependency[] | undefined>();
  readonly #textHash = new Hash();
  readonly #valuesHash = new Hash();

  constructor(access: FieldAccess, options: FoldOptions) {
    this.#access = access;
    this.#options = options;
  }

  get #isFull(): boolean {
    return this.folds.length >= this.#options.offset + this.#options.limit;
  }

  add(row: number): void {
    const fold = this.#options.fields === undefined ? this.#foldByValues(row) : this.#foldByText(row);
    if (fold === false) return;
    fold.count++;
    fold.lastMs = this.#access.loaded.table.timeOf(row) || fold.lastMs;
  }

  #foldByValues(row: number): Fold | false {
    const { table } = this.#access.loaded;
    const form = table.formOf(row);
    if (this.#isFull && !form.isOverflow && !this.#shapes.has(this.#shapeOf(form)) && !hasWordSlots(form))
      return false;
    this.#shownOfForm.getOrInsertComputed(form, () => this.#shownValues(row));
    const shown = this.#shownOfForm.get(form);
    if (shown === undefined) return this.#foldByText(row);
    const hash = this.#valuesHash.start(form.id, table.stream[row]);
    for (const { position, isCertain } of shown) {
      const value = table.valueAt(row, position);
      if (this.#isFull && isCertain && !this.#values.has(value)) return false;
      hash.addNumber(value);
    }
    return this.#byValues.get(hash) ?? this.#byValues.add(hash, this.#foldByText(row));
  }

  /** The slots of a row's form that its line shows. Undefined if their values do not determine the line. */
  #shownValues(row: number): Dependency[] | undefined {
    const { isScanned, isPlainJson, slots } = this.#access.loaded.table.formOf(row);
    if (!isScanned || !isPlainJson) return this.#access.dependencies(row, ({ event }) => recordBody(event));
    // A member is shown if it is an attribute, and the other slots are words of the message or the error.
    const names = new Set(eventAttributes(this.#access.reader.event(row)).map(({ name }) => name));
    return slots.flatMap(({ member }, position) =>
      member === undefined || names.has(member) ? { position, isCertain: true } : [],
    );
  }

  #foldByText(row: number): Fold | false {
    const { loaded, reader } = this.#access;
    const { table } = loaded;
    const { fields, search } = this.#options;
    const hash = this.#textHash
      .start(table.fileOf(row).firstRow)
      .addText(`${nodeOf(loaded, row)} ${table.formOf(row).level}`);
    if (fields !== undefined)
      for (const name of fields) hash.addText(String(this.#access.field(name).valueOf(row)));
    else {
      const event = reader.event(row);
      const rest = (event.own ?? event).rest?.join('\n') ?? '';
      // Further lines may differ in their numbers, unless a search may quote one of them.
      hash.addText(recordBody(event)).addText(search === undefined ? String(shapeOf(rest)) : rest);
    }
    return this.#byText.get(hash) ?? (!this.#isFull && this.#byText.add(hash, this.#start(row)));
  }

  #start(row: number): Fold {
    const fold = { row, count: 0, lastMs: Number.NaN };
    this.folds.push(fold);
    if (this.#options.fields !== undefined) return fold;
    const event = this.#access.reader.event(row);
    this.#shapes.add(this.#shapeOf(this.#access.loaded.table.formOf(row)));
    for (const text of [event.raw, recordBody(event)])
      for (const value of this.#access.valuesIn(text)) this.#values.add(value);
    // The same word may be fixed in one form, and a slot in another.
    this.#shapes.add(shapeOf(event.message));
    for (const value of valuesOfWords(this.#access, recordBody(event)).values()) this.#values.add(value);
    for (const { value } of variableWordsOf(this.#access, row)) this.#values.add(value);
    return fold;
  }

  #shapeOf({ id, members, message }: Form): number {
    this.#shapeOfForm[id] ??= members === undefined ? shapeOf(message) : 0;
    return this.#shapeOfForm[id];
  }
}

function toRow(
  access: FieldAccess,
  { row, count, lastMs }: Fold,
  { fields, search, notes }: FoldOptions,
): FoldedRow {
  const record = access.record(row);
  const { file, event, node } = record;
  const text = fields ? selectFields(record, fields).map(formatPair).join(' ') : compactText(event);
  const folded: FoldedRow = { ...recordRow(file, event, node, text), ...hiddenMatches(event, text, search) };
  if (fields) delete folded.more_lines;
  if (notes?.has(row)) folded.folded = notes.get(row);
  if (count > 1) folded.repeats = { count, last: formatTime(lastMs) };
  return folded;
}

/**
 * Formats rows as `file:line time node level text`. As with grep, the file is left out if only one was read.
 * The node is left out if the file name contains it, and the date if it is the returned `date`.
 */
export function formatLines(
  rows: readonly FoldedRow[],
  withFile: boolean,
): { date?: string; lines: string[] } {
  const date = rows.find((row) => row.time !== undefined)?.time?.split('T')[0];
  const clock = (time: string | undefined): string | undefined =>
    time?.startsWith(`${date}T`) ? time.slice(`${date}T`.length, -1) : time;
  const lines = rows.map((row) => {
    const notes: string[] = [];
    if (row.repeats) {
      const { count, last } = row.repeats;
      notes.push(last === undefined || last === row.time ? `x${count}` : `x${count}, last ${clock(last)}`);
    }
    if (row.folded !== undefined) notes.push(row.folded);
    if (row.more_lines !== undefined) notes.push(`+${counted(row.more_lines, 'line')}`);
    const parts = [
      withFile ? `${row.file}:${row.line}` : `${row.line}:`,
      clock(row.time),
      row.node === undefined || row.file.includes(row.node) ? undefined : row.node,
      row.level,
      row.text,
      notes.length > 0 ? `(${notes.join('; ')})` : undefined,
      ...(row.matches ?? []).map((match) => `| line ${match.line}: ${match.text}`),
      row.more_matches === undefined ? undefined : `| +${counted(row.more_matches, 'matching line')}`,
    ];
    return parts.filter((part) => part !== undefined && part !== '').join(' ');
  });
  return { ...(date !== undefined && { date }), lines };
}
