/**
 * Keeps some of the records that the scan of the files had to parse, so that no later stage parses them again.
 *
 * A batch is one line or JSON document that holds many records, as in an OTLP export. A part is the place of one record
 * in a batch, with the reader that can parse it alone.
 *
 * The table (table.ts) has a row for each log record. A form is a group of records that differ only in their variable
 * parts, called slots: `17` in `job 17 failed`.
 */

import { sumBy } from '#common/counting';
import { MIB } from '#common/quantity';
import type { LogEvent } from '#formats/logs/event';
import type { BatchPart, ElementReader } from '#formats/logs/parsers/format';

/** The memory for the first record of each form, which every stage asks for, and as much again for the others. */
const BUDGET_BYTES = 24 * MIB;
/** A reader holds what the records of its list share, such as a resource. */
const MAX_READER_CHARS = 16 * MIB;
/** The offset, the length and the reader of a part. */
const PART_FIELDS = 3;

/**
 * About how many bytes a parsed record takes: 400 for the object, 3 per character for its first line and the values
 * read from that line, and 2 per character plus 40 for each further line.
 */
export function recordBytes({ raw, rest = [] }: LogEvent): number {
  return 400 + 3 * raw.length + sumBy(rest, (line) => 2 * line.length + 40);
}

export class KeptRecords {
  #events = new Map<number, LogEvent>();
  readonly #spent = { first: 0, other: 0, readers: 0 };
  /** By row. It grows only for rows from batches. The length is 0 for any other row. */
  #parts = new Float64Array(0);
  readonly #readers: ElementReader[] = [];
  readonly #readerIds = new Map<string, number>();

  /** About how much memory the kept records take. */
  get bytes(): number {
    const { first, other, readers } = this.#spent;
    return first + other + 3 * readers + this.#parts.byteLength;
  }

  /** The rows whose records are kept. */
  get rows(): Iterable<number> {
    return this.#events.keys();
  }

  /** Keeps a record if there is room, and its place if it is from a batch. */
  add(row: number, event: LogEvent, isFirstOfForm: boolean, part?: BatchPart): void {
    const isPlaced = part !== undefined && this.#addPart(row, part);
    const budget = isFirstOfForm ? 'first' : 'other';
    if ((isPlaced && !isFirstOfForm) || this.#spent[budget] >= BUDGET_BYTES) return;
    const bytes = recordBytes(event);
    if (bytes > BUDGET_BYTES) return;
    this.#spent[budget] += bytes;
    this.#events.set(row, event);
  }

  eventOf(row: number): LogEvent | undefined {
    return this.#events.get(row);
  }

  /** Where a row's record can be read without the rest of its batch. */
  partOf(row: number): BatchPart | undefined {
    const at = PART_FIELDS * row;
    const bytes = at < this.#parts.length ? (this.#parts[at + 1] ?? 0) : 0;
    const reader = bytes > 0 ? this.#readers[this.#parts[at + 2] ?? 0] : undefined;
    return reader && { offset: this.#parts[at] ?? 0, bytes, reader };
  }

  /** Forgets the rows in a range. */
  remove(firstRow: number, endRow: number): void {
    for (let row = firstRow; row < endRow; row++) this.#events.delete(row);
    this.#parts.fill(0, PART_FIELDS * firstRow, PART_FIELDS * endRow);
  }

  /** Follows the removal of some rows, which renumbers the later ones. */
  drop(isDropped: Uint8Array): void {
    const events = new Map<number, LogEvent>();
    let to = 0;
    for (let from = 0; from < isDropped.length; from++) {
      if (isDropped[from] === 1) continue;
      const event = this.#events.get(from);
      if (event !== undefined) events.set(to, event);
      for (let i = 0; i < PART_FIELDS && PART_FIELDS * to < this.#parts.length; i++)
        this.#parts[PART_FIELDS * to + i] = this.#parts[PART_FIELDS * from + i] ?? 0;
      to++;
    }
    this.#events = events;
  }

  #addPart(row: number, { offset, bytes, reader }: BatchPart): boolean {
    const key = reader.key();
    let id = this.#readerIds.get(key);
    if (id === undefined) {
      if (this.#spent.readers + key.length > MAX_READER_CHARS) return false;
      this.#spent.readers += key.length;
      id = this.#readers.push(reader) - 1;
      this.#readerIds.set(key, id);
    }
    if (PART_FIELDS * row >= this.#parts.length) {
      const larger = new Float64Array(2 * PART_FIELDS * (row + 1));
      larger.set(this.#parts);
      this.#parts = larger;
    }
    this.#parts.set([offset, bytes, id], PART_FIELDS * row);
    return true;
  }
}
