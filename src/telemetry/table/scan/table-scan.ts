/**
 * The one pass over the input files, which fills the table in chunks. The pass stops when the time of a tool call runs
 * out, and a later call goes on from there. A compressed or UTF-16 file is first converted into a spool, which is
 * temporary storage.
 *
 * The table (table.ts) has a row for each log record. A stream is the records of one file that name the same writer.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { NEWLINE } from '#common/chars';
import { sumBy } from '#common/counting';
import { errorReason } from '#common/errors';
import { counted } from '#common/plural';
import { MIB } from '#common/quantity';
import type { RunContext } from '#common/run-context';
import { takeTurns } from '#common/take-turns';
import { UserError } from '#common/user-error';
import type { OpenContent } from '#formats/files/content';
import { Spool } from '#formats/files/spool';
import type { LogFile } from '#formats/logs/event';
import { createFileContext, DEFAULT_ZONE, isDocument } from '#formats/logs/file-context';
import { fileHead } from '#formats/logs/parsers/probe/file-ends';
import { traceDirection } from '#formats/logs/parsers/traces/direction';
import { timestampWarnings } from '#formats/logs/reading-warnings';
import { Table, type TableFile, type TableLimits } from '../table.ts';
import { placeStrays } from '../time-warnings.ts';
import { FileScan, MAX_LINE_BYTES } from './file-scan.ts';
import { dateFirstLines } from './first-dates.ts';
import { hasMoreLines } from './line-count.ts';
import type { LineScanner } from './line-scanner.ts';
import { checkRoomFor, isPlain, spoolText } from './plain-text.ts';
import { Shortcuts } from './shortcuts.ts';

export interface ScanOptions {
  /** The zone of times that have none. By default that of the file, or UTC. */
  timezone?: string | undefined;
  statesAsLines: boolean;
  limits?: TableLimits | undefined;
}

/** A file that is being read. */
interface OpenFile {
  scan: FileScan;
  offset: number;
  /** The number of streams that the table had before this file. */
  streamsBefore: number;
  /** Set once its text is being unpacked or converted. */
  spooling?: Promise<void> | undefined;
  isSpooled?: true;
  /** Set for a file whose newest record comes first, until it is known in which order its lines are joined. */
  mayNeedReversing?: boolean;
  /** The file stays open from chunk to chunk, but not between calls. */
  content?: OpenContent | undefined;
  problem?: string | undefined;
}

/** Whole lines of a file. */
interface Chunk {
  bytes: Buffer;
  /** Where the next lines start, and where the file ends. */
  next: number;
  size: number;
  /** Whether the file ended earlier than that. */
  isShort?: boolean;
}

const CHUNK_BYTES = MIB;
/**
 * A chunk whose first 64 lines average at most 8 bytes has so many lines that it takes seconds, and limits would be
 * noticed late. Such text gets smaller chunks.
 */
const DENSE = { lineBytes: 8, probedLines: 64, chunkBytes: 64 * 1024 };
/** A file is newest first if its times step back at least this often, and this many times as often as forward. */
const MIN_STEPS_BACK = 2;
const BACK_PER_FORWARD = 4;
/** This much of a newest-first file is searched for a stack trace, which shows the order of the lines in a record. */
const MAX_PROBED_BYTES = 128 * MIB;
/** The total number of records is projected only from this many on. Fewer say too little about the rest. */
const MIN_PROJECTED_ROWS = 10_000;
const POLL_MS = 50;

export class TableScan {
  readonly table: Table;
  readonly #logs: readonly LogFile[];
  readonly #options: ScanOptions;
  readonly #shortcuts: Shortcuts;
  readonly #spool = new Spool();
  readonly #totalBytes: number;
  #doneBytes = 0;
  #isCounted = false;
  #open: OpenFile | undefined;
  #buffer: Buffer = Buffer.alloc(0);

  constructor(logs: readonly LogFile[], options: ScanOptions) {
    this.#logs = logs;
    this.#options = options;
    this.#totalBytes = sumBy(logs, ({ bytes }) => bytes);
    this.table = new Table(this.#totalBytes, options.limits);
    this.#shortcuts = new Shortcuts(this.table);
  }

  get scanner(): LineScanner {
    return this.#shortcuts.scanner;
  }

  /** The files that have not been read to their end. */
  get unread(): LogFile[] {
    return this.#logs.slice(this.table.files.length - Number(this.#open !== undefined));
  }

  /** Whether the limit on rows ended the reading. */
  get isFull(): boolean {
    return this.table.rows >= this.table.limits.rows && this.unread.length > 0;
  }

  /**
   * Reads on, at least one chunk, until all is read, the table is full or the deadline has passed. Calls must not overlap.
   * @throws UserError if the table is certain to become full, or a compressed file to exceed the limit on unpacked data
   */
  async run(context: RunContext): Promise<void> {
    try {
      await this.#readOn(context);
    } finally {
      if (this.#open !== undefined) close(this.#open);
      this.#buffer = Buffer.alloc(0);
    }
  }

  async #readOn(context: RunContext): Promise<void> {
    const { signal, deadlineMs = Infinity, onProgress } = context;
    do {
      await takeTurns();
      signal?.throwIfAborted();
      const log = this.#logs[this.table.files.length];
      if (this.table.rows >= this.table.limits.rows) break;
      if (this.#open === undefined && log !== undefined) this.#open = await this.#start(log, false, context);
      if (this.#open === undefined) break;
      const share = await this.#step(this.#open, context);
      const doneBytes = Math.round(this.#doneBytes + share * (this.#open?.scan.file.log.bytes ?? 0));
      onProgress?.(doneBytes, this.#totalBytes);
      await this.#checkSize(doneBytes, context);
    } while (performance.now() <= deadlineMs);
  }

  /**
   * Once the records so far suggest that the input has too many, its lines are counted.
   * @throws UserError if they confirm it
   */
  async #checkSize(doneBytes: number, context: RunContext): Promise<void> {
    const { rows, limits, files } = this.table;
    if (this.#isCounted || rows < MIN_PROJECTED_ROWS || rows >= limits.rows) return;
    if (rows * this.#totalBytes <= limits.rows * doneBytes) return;
    const lines = sumBy(files, ({ report }) => report?.lines ?? this.#open?.scan.lines ?? 0);
    if (await hasMoreLines(this.#logs, (limits.rows * lines) / rows, context))
      throw new UserError(
        `The logs have more than ${counted(limits.rows, 'record')}, which is the limit. Pass fewer files, or a part of them.`,
      );
    this.#isCounted = true;
  }

  async #start(log: LogFile, isReversed: boolean, { signal }: RunContext): Promise<OpenFile> {
    const { table } = this;
    const timezone = this.#options.timezone ?? log.timezone ?? DEFAULT_ZONE;
    const head = fileHead(log);
    const context = createFileContext(log, timezone, undefined, head);
    if (await isDocument(log, head, { ...(signal && { signal }) })) context.isDocument = true;
    const options = { timezone, isReversed, statesAsLines: this.#options.statesAsLines };
    const scan = new FileScan(log, context, options, { table, shortcuts: this.#shortcuts });
    table.files.push(scan.file);
    return { scan, offset: 0, streamsBefore: table.streams.length };
  }

  /** Reads one chunk of a file, and returns the share of it that is done. */
  async #step(open: OpenFile, context: RunContext): Promise<number> {
    const { scan, offset } = open;
    if (open.spooling !== undefined) {
      await Promise.race([open.spooling, sleep(POLL_MS)]);
      return 0;
    }
    const chunk = this.#read(open);
    if (chunk !== undefined && offset === 0 && !open.isSpooled && !isPlain(chunk.bytes)) {
      close(open);
      await checkRoomFor(scan.file.log, this.#spool);
      this.#startSpooling(open, context);
      return 0;
    }
    if (chunk !== undefined) scan.push(chunk.bytes, offset);
    open.offset = chunk?.next ?? offset;
    const isLast = chunk === undefined || chunk.next >= chunk.size;
    if (isLast) this.#finish(open);
    if (offset === 0 && !scan.file.isNewestFirst && this.#runsBackwards(scan.file))
      scan.file.isNewestFirst = open.mayNeedReversing = true;
    if (open.mayNeedReversing && scan.dependsOnOrder) await this.#reverse(open, context);
    else if (isLast) {
      this.#doneBytes += scan.file.log.bytes;
      this.#open = undefined;
    }
    return open.offset / (chunk?.size || 1);
  }

  #finish(open: OpenFile): void {
    close(open);
    const { scan, problem } = open;
    const { log } = scan.file;
    const { timezone } = this.#options;
    scan.finish(problem, () => timestampWarnings(log, scan.context, timezone));
    dateFirstLines(this.table, scan.file);
    placeStrays(this.table, scan.file);
  }

  /** Unpacking goes on in the background if the call's time runs out. If the call is canceled, a later one starts over. */
  #startSpooling(open: OpenFile, { signal }: RunContext): void {
    const { file } = open.scan;
    open.spooling = spoolText(file.log, this.#spool, signal)
      .then(({ text, problem }) => {
        file.text = text;
        Object.assign(open, { isSpooled: true, problem });
      })
      .catch((error: unknown) => {
        if (signal?.aborted !== true) throw error;
      })
      .finally(() => {
        open.spooling = undefined;
      });
  }

  /** The next whole lines of a file. Undefined if there are none, or if it cannot be read, which sets `problem`. */
  #read(open: OpenFile): Chunk | undefined {
    const { text, log } = open.scan.file;
    try {
      open.content ??= text.open();
      const { content } = open;
      // What is appended meanwhile is left for a later table, so that the pass ends.
      const size = open.isSpooled ? content.size : log.bytes;
      const chunk = this.#readLines(content, open.offset, Math.min(size, content.size));
      if (content.size < size || chunk?.isShort)
        open.problem = 'shrank while it was being read (rotated or truncated); the available part was read';
      return chunk;
    } catch (error) {
      open.problem = `could not be read${open.offset > 0 ? ' completely' : ''}: ${errorReason(error)}`;
      return undefined;
    }
  }

  #readLines(content: OpenContent, offset: number, size: number): Chunk | undefined {
    for (let length = CHUNK_BYTES; offset < size; length = Math.min(length * 4, MAX_LINE_BYTES + 1)) {
      const wanted = Math.min(length, size - offset);
      if (this.#buffer.length < wanted) this.#buffer = Buffer.allocUnsafe(Math.max(wanted, CHUNK_BYTES));
      const bytes = content.readSync(this.#buffer.subarray(0, wanted), offset);
      const isShort = bytes.length < wanted;
      const denseEnd =
        wanted > DENSE.chunkBytes && isDense(bytes) ? bytes.lastIndexOf(NEWLINE, DENSE.chunkBytes) + 1 : 0;
      if (denseEnd > 0) return { bytes: bytes.subarray(0, denseEnd), next: offset + denseEnd, size };
      if (isShort || offset + wanted === size) return { bytes, next: size, size, isShort };
      const end = bytes.lastIndexOf(NEWLINE) + 1;
      if (end > 0) return { bytes: bytes.subarray(0, end), next: offset + end, size };
      if ((offset === 0 && !isPlain(bytes)) || length > MAX_LINE_BYTES)
        return { bytes, next: nextLine(content, offset + wanted, size), size };
    }
    return undefined;
  }

  #runsBackwards({ firstRow, endRow, log, markup }: TableFile): boolean {
    let [back, forward, lastMs] = [0, 0, Number.NaN];
    for (let row = firstRow; row < endRow; row++) {
      const timeMs = this.table.timeOf(row);
      if (timeMs < lastMs) back++;
      else if (timeMs > lastMs) forward++;
      if (!Number.isNaN(timeMs)) lastMs = timeMs;
    }
    return !log.state && !markup && back >= MIN_STEPS_BACK && back > forward * BACK_PER_FORWARD;
  }

  /** Whether the lines of each record are in order, in a file whose newest record comes first. */
  #readsTopDown(open: OpenFile): boolean {
    const { file, context } = open.scan;
    if (context.columns !== undefined || context.json !== undefined) return file.pipeline.isTopDown;
    const probe: OpenFile = { ...open, content: undefined, offset: 0 };
    let direction: ReturnType<typeof traceDirection>;
    while (direction === undefined && probe.offset < MAX_PROBED_BYTES) {
      const chunk = this.#read(probe);
      if (chunk === undefined) break;
      direction = traceDirection(chunk.bytes.toString('latin1').split('\n'));
      probe.offset = chunk.next;
    }
    close(probe);
    return direction === undefined ? file.pipeline.isTopDown : direction === 'upright';
  }

  /** Starts a file over with its lines reversed, so that the lines of its stack traces join. */
  async #reverse(open: OpenFile, context: RunContext): Promise<void> {
    const { table } = this;
    const { file } = open.scan;
    open.mayNeedReversing = false;
    if (this.#readsTopDown(open)) {
      if (file.report !== undefined) this.#open = undefined;
      return;
    }
    close(open);
    table.truncate(file.firstRow);
    table.streams.length = open.streamsBefore;
    table.files.pop();
    this.#open = undefined;
    const { scan } = await this.#start(file.log, true, context);
    scan.file.text = file.text;
    this.#open = { ...open, scan, offset: 0 };
  }
}

function isDense(bytes: Buffer): boolean {
  const start = bytes.subarray(0, DENSE.lineBytes * DENSE.probedLines);
  return start.filter((byte) => byte === NEWLINE).length >= DENSE.probedLines;
}

function close(open: OpenFile): void {
  open.content?.[Symbol.dispose]();
  open.content = undefined;
}

/** The offset after the next line feed. */
function nextLine(content: OpenContent, from: number, size: number): number {
  const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
  for (let offset = from; offset < size; offset += buffer.length) {
    const feed = content.readSync(buffer, offset).indexOf(NEWLINE);
    if (feed >= 0) return offset + feed + 1;
  }
  return size;
}
