/**
 * Lets a stack trace that repeats skip the parsers. A line group is a line that has a shortcut, and the lines below it
 * that have none. The parsers read the first group with a given wording, and later ones get the same rows with their
 * own values.
 *
 * A shortcut (shortcuts.ts) reads a line without the parsers, from what an earlier line like it showed. The table
 * (table.ts) has a row for each log record. A form is a group of records that differ only in their variable parts,
 * called slots: `17` in `job 17 failed`. A stream is the records of one file that name the same writer. An envelope is
 * what a collector such as Docker wraps around a line.
 *
 * Doubts are counts of what suggests that a file was misread (misreading.ts).
 */

import { NEWLINE } from '#common/chars';
import { maySpanSecret } from '#common/safety/secrets/secret-names';
import { textEnd } from '#formats/files/line-decoder';
import type { LogEvent } from '#formats/logs/event';
import { addDoubts, type Doubts, sumDoubts } from '#formats/logs/misreading';
import { SAME_WRITE_MS } from '#formats/logs/parsers/records/joiner';
import { mayTakeLine } from '#formats/logs/parsers/records/open-record';
import { CLOCK } from '#formats/logs/parsers/text/timestamps';
import { Hash, HashMap } from '../hashing.ts';
import { type Form, hasWordSlots, type Table } from '../table.ts';
import { MAX_SLOTS } from './scan-codes.ts';
import type { Shortcuts } from './shortcuts.ts';

/** What the parsers made of a group. */
interface LineGroup {
  /**
   * The form of the group's first record. Its slots are those of the first line's form from `firstSlot` on; the earlier
   * slots belong to an envelope.
   */
  readonly form: Form;
  readonly firstSlot: number;
  readonly others: readonly OtherRecord[];
  readonly last: LogEvent;
  /** Undefined if the group raises no doubts. */
  readonly doubts: Doubts | undefined;
}

/** A further record of a group, such as a trace below a line that says nothing of it. */
interface OtherRecord {
  /** The number of lines before it. */
  readonly distance: number;
  readonly form: Form;
  readonly stream: number;
  /** Whether it has the time of the first record, and not none. */
  readonly isTimed: boolean;
}

/** Some first lines of a known group. */
interface Beginning {
  /** Set if these lines are a whole group. */
  whole: LineGroup | undefined;
}

const MAX_BEGINNINGS = 200_000;
const MAX_LINES = 1_000;
const CLASS_ENDINGS = ['Exception', 'Error'].map((ending) => Buffer.from(ending));

/** The groups of one file. At most one group is open at a time, and the caller adds its lines one by one. */
export class LineGroups {
  readonly #table: Table;
  readonly #shortcuts: Shortcuts;
  readonly #known = new HashMap<Beginning>();
  readonly #hash = new Hash();
  /** A hash of the values in the open group's further lines. */
  readonly #valuesHash = new Hash();
  /** The two halves of the hash after each further line of the open group. */
  readonly #hashes: number[] = [];
  /** The row of the open group's first line, as the shortcut gave it. Undefined if no group is open. */
  #first: { row: number; line: number; timeMs: number; form: Form; stream: number } | undefined;
  readonly #firstValues = new Float64Array(MAX_SLOTS);
  readonly #values = new Float64Array(MAX_SLOTS);
  /** The time of the open group's last line. NaN unless all its lines have had a time, and were written at once. */
  #lastMs = Number.NaN;
  #lastLine = { start: 0, end: 0 };
  #records: LogEvent[] = [];

  constructor(table: Table, shortcuts: Shortcuts) {
    this.#table = table;
    this.#shortcuts = shortcuts;
  }

  /** Opens a group with the last row of the table. */
  open(): void {
    const table = this.#table;
    const row = table.rows - 1;
    const [form, stream, timeMs] = [table.formOf(row), table.stream[row] ?? 0, table.timeOf(row)];
    this.#first = { row, line: table.line[row] ?? 0, timeMs, form, stream };
    for (let i = 0; i < form.slots.length; i++) this.#firstValues[i] = table.valueAt(row, i);
    this.#hash.start(form.id, stream).addInt(Number(Number.isNaN(timeMs)));
    this.#valuesHash.start(0);
    this.#hashes.length = this.#records.length = 0;
    this.#lastMs = timeMs;
    this.#lastLine.start = this.#lastLine.end = 0;
  }

  /** Forgets the open group. */
  close(): void {
    this.#first = undefined;
  }

  /**
   * Adds the line that the shortcuts were given last, and returns whether a known group begins with the lines so far.
   * @param isRead whether the shortcuts found the line's time and writer, which are those of an envelope
   */
  extend(isRead: boolean): boolean {
    // `#hashes` has two entries for each line.
    if (this.#hashes.length >= 2 * MAX_LINES) this.close();
    if (this.#first === undefined) return false;
    const { scanner, lineHash, timeMs, timePlace, stream } = this.#shortcuts;
    const { bytes, start, end, slots, values, isNumber, ends } = scanner;
    const hash = this.#hash.addInt(lineHash.low).addInt(lineHash.high);
    const time = isRead ? timePlace : undefined;
    for (let slot = 0; slot < slots; slot++) {
      if (time !== undefined && slot >= time.first && slot <= time.last) continue;
      this.#valuesHash.addNumber(values[slot] ?? 0);
      // `0 failed` states no failure, and the class of an exception may have a digit.
      if (isNumber[slot] === 1) hash.addInt(Number(values[slot] === 0));
      else if (endsClass(bytes, ends[slot] ?? 0)) hash.addNumber(values[slot] ?? 0);
    }
    this.#lastMs = isRead && Math.abs(timeMs - this.#lastMs) <= SAME_WRITE_MS ? timeMs : Number.NaN;
    if (!Number.isNaN(this.#lastMs)) hash.addInt(~stream);
    // A line that repeats the one before it may start a record.
    const last = this.#lastLine;
    if (last.end - last.start === end - start && bytes.compare(bytes, last.start, last.end, start, end) === 0)
      hash.addInt(1);
    [last.start, last.end] = [start, end];
    this.#hashes.push(hash.low, hash.high);
    return this.#known.get(hash) !== undefined;
  }

  /** Takes each record that the parsers emit. */
  note(event: LogEvent): void {
    if (this.#first !== undefined) this.#records.push(event);
  }

  /** Remembers the open group, whose records have all been emitted, unless others like it may be read otherwise. */
  learn(): void {
    const group = this.#known.size < MAX_BEGINNINGS ? this.#asParsed() : undefined;
    this.close();
    if (group === undefined) return;
    let beginning: Beginning | undefined;
    for (let i = 0; i < this.#hashes.length; i += 2) {
      const hash = this.#hash.start(this.#hashes[i] ?? 0, this.#hashes[i + 1]);
      beginning = this.#known.get(hash) ?? this.#known.add(hash, { whole: undefined });
    }
    if (beginning !== undefined) beginning.whole = group;
  }

  /**
   * Gives the open group its rows if it is a known group, and returns whether it was. This overwrites the scanner's
   * state.
   * @param offset the offset of `bytes` in the file
   * @param start where the group starts in `bytes`
   * @param nextLine gives the line after the group
   * @param doubts gets what the group leaves unexplained
   */
  repeat(bytes: Buffer, offset: number, start: number, nextLine: () => string, doubts: Doubts): boolean {
    const [table, first] = [this.#table, this.#first];
    const group = first && this.#known.get(this.#hash)?.whole;
    if (first === undefined || group === undefined || mayTakeLine(group.last, nextLine)) return false;
    const { form, firstSlot } = group;
    const { scanner } = this.#shortcuts;
    const rest = this.#valuesHash.addNumber(this.#hash.value).value;
    for (const [i, { index }] of form.slots.entries())
      this.#values[index] = this.#firstValues[firstSlot + i] ?? 0;
    table.truncate(first.row);
    table.add(first.timeMs, offset + start, first.line, form, first.stream, this.#values, rest);
    let [at, lines] = [start, 0];
    for (const other of group.others) {
      for (; lines < other.distance; lines++) at = bytes.indexOf(NEWLINE, at) + 1;
      scanner.scan(bytes, at, textEnd(bytes, at, bytes.indexOf(NEWLINE, at)), 0);
      const timeMs = other.isTimed ? first.timeMs : Number.NaN;
      table.add(timeMs, offset + at, first.line + lines, other.form, other.stream, scanner.values, rest);
    }
    if (group.doubts !== undefined) Object.assign(doubts, sumDoubts([doubts, group.doubts]));
    this.close();
    return true;
  }

  #asParsed(): LineGroup | undefined {
    const [table, first, records] = [this.#table, this.#first, this.#records];
    const last = records.at(-1);
    if (first === undefined || last === undefined || records[0]?.line !== first.line) return undefined;
    const isAsFirst =
      Object.is(table.timeOf(first.row), first.timeMs) && table.stream[first.row] === first.stream;
    // Which lines of an envelope belong together depends on their times.
    const isWrapped = records.some(({ own }) => own !== undefined);
    if (!isAsFirst || (isWrapped && (records.length > 1 || Number.isNaN(this.#lastMs)))) return undefined;
    if (records.some(({ raw, rest = [] }) => [raw, ...rest].some(maySpanSecret))) return undefined;
    const form = table.formOf(first.row);
    const firstSlot = this.#firstSlotOf(first.row, first.form);
    const others = records.slice(1).flatMap((event, i) => this.#otherRecord(event, first.row + 1 + i) ?? []);
    if (firstSlot === undefined || others.length < records.length - 1) return undefined;
    const doubts = sumDoubts([]);
    for (const event of records) addDoubts(event, doubts);
    return {
      form,
      firstSlot,
      others,
      last,
      doubts: Object.values(doubts).some(Boolean) ? doubts : undefined,
    };
  }

  /** Where the values of a parsed row are among those that the shortcut found in its first line. Undefined if unclear. */
  #firstSlotOf(row: number, scanned: Form): number | undefined {
    const table = this.#table;
    const { slots } = table.formOf(row);
    const wordsOf = (all: Form['slots']): number => all.filter(({ word }) => word).length;
    if (wordsOf(slots) !== wordsOf(scanned.slots)) return undefined;
    if (slots.length === 0) return 0;
    const places = [...scanned.slots.keys()].filter(
      (from) =>
        from + slots.length <= scanned.slots.length &&
        slots.every((_, i) => table.valueAt(row, i) === this.#firstValues[from + i]),
    );
    return places.length === 1 ? places[0] : undefined;
  }

  /** Undefined for a record with a header of its own, whose time or writer may differ in another group. */
  #otherRecord({ format, raw, line, timeMs }: LogEvent, row: number): OtherRecord | undefined {
    const [table, first] = [this.#table, this.#first];
    const form = table.formOf(row);
    if (first === undefined || (format !== 'unknown' && format !== 'crash')) return undefined;
    if (CLOCK.test(raw) || hasWordSlots(form) || (timeMs !== undefined && timeMs !== first.timeMs))
      return undefined;
    return {
      distance: line - first.line,
      form,
      stream: table.stream[row] ?? 0,
      isTimed: timeMs !== undefined,
    };
  }
}

function endsClass(bytes: Buffer, end: number): boolean {
  return CLASS_ENDINGS.some(
    (ending) =>
      bytes[end - 1] === ending.at(-1) &&
      end >= ending.length &&
      ending.compare(bytes, end - ending.length, end) === 0,
  );
}
