/**
 * Reads the records of a table again from their files. The table (table.ts) has a row for each log record, with its
 * offset but not its text.
 *
 * A batch is one line or JSON document that holds many records. A form is a group of records that differ only in their
 * variable parts. A stream is the records of one file that name the same writer.
 */

import { LRUCache } from 'lru-cache';
import { partitionPoint } from '#common/binary-search';
import { NEWLINE } from '#common/chars';
import { errorReason } from '#common/errors';
import { MIB } from '#common/quantity';
import { UserError } from '#common/user-error';
import { type OpenContent, readPart } from '#formats/files/content';
import { encodingOf, LineDecoder } from '#formats/files/line-decoder';
import type { LogEvent } from '#formats/logs/event';
import { createEvent, type FormatContext } from '#formats/logs/parsers/format';
import { recordBytes } from './kept-records.ts';
import { MAX_LINE_BYTES } from './scan/file-scan.ts';
import type { Table, TableFile } from './table.ts';

/** Rows that share an offset, and are parsed together. Most blocks are one record. */
export interface Block {
  firstRow: number;
  endRow: number;
  offset: number;
  endOffset: number;
}

/** This much is read ahead after a row that was near the one before it. */
const WINDOW_BYTES = 64 * 1024;
const NEAR_BYTES = 4 * 1024;
/**
 * The most bytes of text whose blocks with several records stay parsed, and how many of those bytes are never evicted.
 * Many blocks must fit, because reading in time order alternates between the blocks of all files.
 */
const [MAX_PARSED_BYTES, LASTING_BYTES] = [40 * MIB, 28 * MIB];

/** The memory for the first records that are asked for. Several stages ask for the same few. */
const MAX_PICKED_BYTES = 16 * MIB;

/**
 * Safely below the limit on open files: Node.js raises that limit to the hard limit, which is some thousands at least.
 */
const MAX_OPEN_FILES = 128;

interface OpenText {
  context: FormatContext;
  window: Buffer;
  windowOffset: number;
}

/** A reader holds parsed records and buffers, so it should not outlive a tool call. */
export class RecordReader {
  readonly #table: Table;
  readonly #decoder = new LineDecoder(MAX_LINE_BYTES);
  readonly #texts = new LRUCache<TableFile, OpenText>({
    maxSize: MAX_PARSED_BYTES,
    sizeCalculation: () => WINDOW_BYTES,
  });
  /** By first row, the oldest first. */
  readonly #parsed = new Map<number, { events: (LogEvent | undefined)[]; bytes: number }>();
  #parsedBytes = 0;
  readonly #picked = new Map<number, LogEvent>();
  #pickedBytes = 0;
  readonly #open = new Map<TableFile, OpenContent>();
  #last: { row: number; event: LogEvent } | undefined;

  constructor(table: Table) {
    this.#table = table;
  }

  /**
   * The record of a row. Its time, level and writer are those in the table, since they may depend on earlier lines.
   * @throws UserError if its file can no longer be read
   */
  event(row: number): LogEvent {
    if (this.#last?.row === row) return this.#last.event;
    const table = this.#table;
    const { level, format } = table.formOf(row);
    const { node, resource, origin, program } = table.streamOf(row);
    const event = table.kept.eventOf(row) ?? this.#picked.get(row) ?? this.#read(row, format);
    const timeMs = table.fileOf(row).strays?.get(row)?.timeMs ?? table.timeOf(row);
    event.timeMs = Number.isNaN(timeMs) ? undefined : timeMs;
    event.line = table.line[row] ?? 0;
    event.level = level;
    event.node = node;
    event.resource = resource;
    event.origin = origin;
    event.program = program;
    this.#last = { row, event };
    return event;
  }

  /** The first line of a row's block, which is the whole record if its form `isScanned`. */
  firstLine(row: number): string {
    const known = this.#table.formOf(row).isScanned ? this.#table.kept.eventOf(row) : undefined;
    return known?.raw ?? this.#linesOf(this.#table.fileOf(row), this.blockOf(row), 1)[0] ?? '';
  }

  /** The lines of a row's record. It is parsed only if it shares its block, or other records interrupt it. */
  linesOf(row: number): Pick<LogEvent, 'raw' | 'rest'> {
    const [file, block] = [this.#table.fileOf(row), this.blockOf(row)];
    if (block.endRow > block.firstRow + 1 || file.pipeline.endAt(block.offset) > 0) return this.event(row);
    const [raw = '', ...rest] = this.#linesOf(file, block);
    return { raw, rest };
  }

  /** Parses a given line as if it stood in a row's place in the file. */
  parseInstead(row: number, line: string): LogEvent | undefined {
    const file = this.#table.fileOf(row);
    const start = { offset: this.#table.offset[row] ?? 0, line: this.#table.line[row] ?? 0 };
    return file.pipeline.parseAgain([line], start, this.#textOf(file).context, true)[0];
  }

  blockOf(row: number): Block {
    const { offset: offsets } = this.#table;
    const file = this.#table.fileOf(row);
    const offset = offsets[row] ?? 0;
    const isShared = (other: number): boolean =>
      other >= file.firstRow && other < file.endRow && offsets[other] === offset;
    const firstRow = isShared(row - 1) ? this.rowAt(file, offset - 1) + 1 : row;
    const endRow = isShared(row + 1) ? this.rowAt(file, offset) + 1 : row + 1;
    const next = endRow < file.endRow ? (offsets[endRow] ?? 0) : Infinity;
    return { firstRow, endRow, offset, endOffset: Math.min(next, textEndAfter(file, offset)) };
  }

  /** The last row of a file whose block starts at or before an offset. It is before the file's first row if there is none. */
  rowAt({ firstRow, endRow }: TableFile, offset: number): number {
    const offsets = this.#table.offset;
    return firstRow + partitionPoint(endRow - firstRow, (i) => (offsets[firstRow + i] ?? 0) <= offset) - 1;
  }

  /**
   * Some bytes of a file's text, or fewer at its end.
   * @throws UserError if the file can no longer be read
   */
  bytesAt(file: TableFile, offset: number, length: number): Buffer {
    try {
      return readPart(this.#contentOf(file), offset, length);
    } catch (error) {
      throw new UserError(`${file.log.name} can no longer be read: ${errorReason(error)}. Repeat the call.`);
    }
  }

  /** Opening costs more than reading a record, so the files stay open until the caller next waits. */
  #contentOf(file: TableFile): OpenContent {
    let content = this.#open.get(file);
    if (content !== undefined) return content;
    if (this.#open.size === 0) queueMicrotask(() => this.#close());
    else if (this.#open.size >= MAX_OPEN_FILES) this.#close();
    content = file.text.open();
    this.#open.set(file, content);
    return content;
  }

  #close(): void {
    for (const content of this.#open.values()) content[Symbol.dispose]();
    this.#open.clear();
  }

  #read(row: number, format: string): LogEvent {
    const event = this.#parsePart(row) ?? this.#parseInBlock(row) ?? this.#unparsed(row, format);
    if (this.#pickedBytes < MAX_PICKED_BYTES) {
      this.#picked.set(row, event);
      this.#pickedBytes += recordBytes(event);
    }
    return event;
  }

  /** Parses the record of a row from a batch, without the batch's other records. */
  #parsePart(row: number): LogEvent | undefined {
    const part = this.#table.kept.partOf(row);
    if (part === undefined) return undefined;
    const file = this.#table.fileOf(row);
    const text = this.#window(file, part.offset, part.offset + part.bytes).toString();
    return file.pipeline.parsePart(
      text,
      part.reader,
      this.#table.offset[row] ?? 0,
      this.#textOf(file).context,
    );
  }

  #parseInBlock(row: number): LogEvent | undefined {
    const block = this.blockOf(row);
    return this.#parse(block)[row - block.firstRow];
  }

  /** The record of each row of a block. */
  #parse(block: Block): (LogEvent | undefined)[] {
    const { firstRow, endRow, offset, endOffset } = block;
    const known = this.#parsed.get(firstRow);
    if (known !== undefined) return known.events;
    const lines = this.#table.line;
    const file = this.#table.fileOf(firstRow);
    const start = { offset, line: file.pipeline.lineAt(offset, lines[firstRow] ?? 0) };
    const lastOffset = Math.min(textEndAfter(file, offset), Math.max(endOffset, file.pipeline.endAt(offset)));
    const parsed = file.pipeline.parseAgain(
      this.#linesOf(file, { ...block, endOffset: lastOffset }),
      start,
      this.#textOf(file).context,
      endRow === firstRow + 1,
    );
    // The block may have records without a row, such as copies of exported ones.
    let next = 0;
    const events = Array.from(lines.subarray(firstRow, endRow), (line) => {
      for (let at = next; at < parsed.length; at++) {
        if (parsed[at]?.line !== line) continue;
        next = at + 1;
        return parsed[at];
      }
      return undefined;
    });
    if (events.length > 1) this.#keep(firstRow, events, endOffset - offset);
    return events;
  }

  /**
   * Caches a parsed block. The earliest blocks are never evicted: otherwise a second pass over more blocks than fit
   * would find none of them cached.
   */
  #keep(firstRow: number, events: (LogEvent | undefined)[], bytes: number): void {
    this.#parsedBytes += bytes;
    let older = 0;
    for (const [row, block] of this.#parsed) {
      if (this.#parsedBytes <= MAX_PARSED_BYTES) break;
      older += block.bytes;
      if (older <= LASTING_BYTES) continue;
      this.#parsed.delete(row);
      this.#parsedBytes -= block.bytes;
    }
    this.#parsed.set(firstRow, { events, bytes });
  }

  /** Stands in for a record that is no longer there, because its file was rewritten during the call. */
  #unparsed(row: number, format: string): LogEvent {
    const raw = this.firstLine(row);
    return { ...createEvent(format, raw, {}), raw, line: this.#table.line[row] ?? 0 };
  }

  /** Some bytes of a file's text. It reads ahead if they follow the last ones closely. */
  #window(file: TableFile, offset: number, endOffset: number): Buffer {
    const text = this.#textOf(file);
    if (offset < text.windowOffset || endOffset > text.windowOffset + text.window.length) {
      const isNext =
        offset >= text.windowOffset && offset <= text.windowOffset + text.window.length + NEAR_BYTES;
      text.window = this.bytesAt(file, offset, Math.max(isNext ? WINDOW_BYTES : 0, endOffset - offset));
      text.windowOffset = offset;
    }
    return text.window.subarray(offset - text.windowOffset, endOffset - text.windowOffset);
  }

  #linesOf(file: TableFile, { offset, endOffset }: Block, most: number = Infinity): string[] {
    const bytes = this.#window(file, offset, endOffset);
    const encoding = encodingOf(bytes);
    this.#decoder.hasNul = bytes.includes(0);
    const lines: string[] = [];
    for (let start = 0; start < bytes.length && lines.length < most;) {
      const feed = bytes.indexOf(NEWLINE, start);
      const stop = feed < 0 ? bytes.length : feed;
      lines.push(this.#decoder.decode(bytes, start, stop, 0, encoding));
      start = stop + 1;
    }
    if (offset === 0 && lines[0]?.startsWith('\ufeff')) lines[0] = lines[0].slice(1);
    return lines;
  }

  #textOf(file: TableFile): OpenText {
    let text = this.#texts.get(file);
    if (text === undefined) {
      text = { context: file.pipeline.newContext(), window: Buffer.alloc(0), windowOffset: 0 };
      this.#texts.set(file, text);
    }
    return text;
  }
}

/**
 * The offset beyond which a record that starts at `offset` cannot reach: the next XML markup, or the end of the text.
 */
function textEndAfter({ markup, endOffset }: TableFile, offset: number): number {
  return markup?.startAfter(offset) ?? endOffset;
}
