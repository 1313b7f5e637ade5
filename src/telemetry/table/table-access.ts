/**
 * What one tool call uses to get from the rows of a table to their records and fields. It also finds which slots a
 * result depends on, so that the result can be reused for other rows without parsing them.
 *
 * The table (table.ts) has a row for each log record. A form is a group of records that differ only in their variable
 * parts, called slots: `17` in `job 17 failed`.
 */

import { memoizeWeakly } from '#common/collections';
import type { RunContext } from '#common/run-context';
import { takeTurns } from '#common/take-turns';
import type { LogEvent } from '#formats/logs/event';
import { ownLine } from '#formats/logs/fields/record-values';
import { LineMasker } from './line-masker.ts';
import { type LoadedTable, nodeOf } from './load-table.ts';
import { RecordReader } from './record-reader.ts';
import { RowRecord } from './row-record.ts';
import { MAX_SCANNED_BYTES, scannedText } from './scan/file-scan.ts';
import { type Form, hasVariableKeys, hasWordSlots } from './table.ts';

/** A value of a form that a result depends on. */
export interface Dependency {
  /** In the form's `slots`. */
  position: number;
  /** False if changing the value also changed how the line is parsed, so that the result may have changed for that reason. */
  isCertain: boolean;
  /** The result when the value is `PROBE`, or `OTHER_PROBE` if it was that already. Set for a number. */
  probed?: { value: number; result: unknown };
}

/**
 * Numbers that are put into a slot to see what changes. Both are valid as a status, and unlikely to occur by chance.
 */
const [PROBE, OTHER_PROBE] = [557, 443];
/** The clock is read, and other calls get a turn, once in this many rows. */
const BATCH_ROWS = 2_048;
/** The time past the budget in which what was read is still queried. MCP hosts allow 15 s beyond the default budget. */
const GRACE_MS = 5_000;

/** An instance holds parsed records, so it should not outlive the tool call. */
export class TableAccess {
  readonly loaded: LoadedTable;
  readonly reader: RecordReader;
  readonly context: RunContext;
  /** Whether the time ran out during any `forEach`, so that whatever was derived from the rows is partial. */
  wasCutShort = false;
  readonly #masker = new LineMasker();

  constructor(loaded: LoadedTable, context: RunContext) {
    this.loaded = loaded;
    this.reader = new RecordReader(loaded.table);
    this.context = context;
  }

  /** A line or a value with its secrets masked. It is fast enough for every row. */
  readonly mask = (text: string): string => this.#masker.mask(text);

  /**
   * A row of the same form whose record is already parsed, or else the row itself. Its wording is the same, but its
   * values may differ.
   */
  sampleOf(row: number): number {
    return samplesOf(this.loaded).get(this.loaded.table.form[row] ?? 0) ?? row;
  }

  record(row: number): RowRecord {
    return this.#recordOf(row, this.reader.event(row));
  }

  #recordOf(row: number, event: LogEvent): RowRecord {
    const { log, pipeline } = this.loaded.table.fileOf(row);
    return new RowRecord(event, log.name, nodeOf(this.loaded, row), pipeline.header, this.mask);
  }

  /**
   * Visits a list or a range of rows until the time runs out, and returns how many it visited. That is at least one batch.
   * @throws the reason of the signal when aborted
   */
  async forEach(
    rows: readonly number[] | { first: number; end: number },
    visit: (row: number) => void,
  ): Promise<number> {
    const { signal, deadlineMs = Infinity } = this.context;
    const count = 'first' in rows ? rows.end - rows.first : rows.length;
    let done = 0;
    while (done < count && (done === 0 || performance.now() < deadlineMs + GRACE_MS)) {
      const end = Math.min(count, done + BATCH_ROWS);
      if ('first' in rows) for (; done < end; done++) visit(rows.first + done);
      else for (; done < end; done++) visit(rows[done] ?? 0);
      await takeTurns();
      signal?.throwIfAborted();
    }
    this.wasCutShort ||= done < count;
    return done;
  }

  /** Scans the text of a row again, so that the scanner describes it. Returns its values. */
  scanAgain(row: number): Float64Array {
    const { reader, loaded } = this;
    const form = loaded.table.formOf(row);
    return this.valuesIn(form.isScanned ? reader.firstLine(row) : scannedText(reader.event(row)), form);
  }

  /**
   * Like `scanAgain`, and tells whether the scanner now has the row's slots. The slots can differ if the scanner has
   * since learned that one of them is a message, or if the row was masked because of an earlier line.
   * @param line the row's line, if the caller has read it
   */
  findsSlots(row: number, line?: string): boolean {
    const { table } = this.loaded;
    const form = table.formOf(row);
    const values = line === undefined ? this.scanAgain(row) : this.valuesIn(line, form);
    return form.slots.every(({ index }, position) => values[index] === table.valueAt(row, position));
  }

  /**
   * The values that a row would have for a line. They are valid until the next call.
   * @param form that of the line, which says which of its words are slots
   */
  valuesIn(line: string, form?: Form): Float64Array {
    const { scanner } = this.loaded;
    const bytes = Buffer.from(line.slice(0, MAX_SCANNED_BYTES));
    scanner.scan(bytes, 0, bytes.length, 0);
    if (form && hasWordSlots(form)) scanner.scanWords(form.slots.flatMap(({ word }) => word?.position ?? []));
    return scanner.values.subarray(0, scanner.slots);
  }

  /**
   * Finds the values that something derived from a record depends on, by changing each in the row's line and parsing
   * that. The result holds for all rows of its form. Undefined if their values do not determine it, because their form is
   * not scanned, it has variable keys, or the result depends on their time.
   */
  dependencies(row: number, derive: (record: RowRecord) => unknown): Dependency[] | undefined {
    const { loaded, reader } = this;
    const { table, scanner } = loaded;
    const form = table.formOf(row);
    const { isScanned, slots, format, level } = form;
    if (!isScanned || hasVariableKeys(form)) return undefined;
    const line = reader.firstLine(row);
    if (!this.findsSlots(row, line)) return undefined;
    const values = scanner.values.subarray(0, scanner.slots);
    const parse = (text: string): RowRecord | undefined => {
      const event = reader.parseInstead(row, text);
      return event && this.#recordOf(row, event);
    };
    const original = parse(line);
    const result = original && derive(original);
    const found: Dependency[] = [];
    for (let slot = 0; slot < values.length; slot++) {
      const position = slots.findIndex(({ index }) => index === slot);
      const value = values[slot] === PROBE ? OTHER_PROBE : PROBE;
      const isNumber = slots[position]?.isNumber === true;
      const rewrite =
        position < 0
          ? otherTime
          : isNumber
            ? (text: string) => text.replace(/^[\d.]+/, String(value))
            : otherWord;
      const changed = parse(scanner.lineWith([slot], rewrite));
      const changedResult = changed && derive(changed);
      if (changedResult === result) continue;
      if (position < 0) return undefined;
      const isCertain = changed?.event.format === format && changed.event.level === level;
      found.push({ position, isCertain, ...(isNumber && { probed: { value, result: changedResult } }) });
    }
    return found;
  }

  /**
   * Like `dependencies`, for a record with further lines and something that is derived from its text alone. Returns the
   * positions of the values that it depends on, besides `Table.restOf`.
   */
  textDependencies(row: number, derive: (event: LogEvent) => unknown): number[] | undefined {
    const { table, scanner } = this.loaded;
    const form = table.formOf(row);
    const event = this.reader.event(row);
    if (!this.findsSlots(row) || form.isOverflow || scannedText(event) !== ownLine(event)) return undefined;
    const { rest } = event.own ?? event;
    const result = derive(event);
    return form.slots.flatMap(({ index }, position) => {
      const raw = scanner.lineWith([index], otherWord);
      return derive({ ...event, own: { raw, rest, lacksFields: false } }) === result ? [] : position;
    });
  }
}

/** By form, a row whose record the scan has kept. */
const samplesOf = memoizeWeakly(({ table }: LoadedTable) => {
  const samples = new Map<number, number>();
  for (const row of table.kept.rows)
    if (!samples.has(table.form[row] ?? 0)) samples.set(table.form[row] ?? 0, row);
  return samples;
});

function otherDigit(digit: string): string {
  return digit === '1' ? '2' : '1';
}

/** Only the last digit changes, so that the timestamp stays valid. */
function otherTime(text: string): string {
  return text.replace(/\d(?=\D{0,8}$)/, otherDigit);
}

/** Every part of the word changes, since a result may have only one of them. The letters and digits of escapes stay. */
function otherWord(text: string): string {
  return text.replace(/\\u[\da-f]{4}|\\.|\d|(?<![a-z\d])[a-z\x80-\uffff](?![a-z]{0,8}\d)/gi, (match) => {
    if (match.startsWith('\\')) return match;
    return /\d/.test(match) ? otherDigit(match) : match === 'a' ? 'b' : 'a';
  });
}
