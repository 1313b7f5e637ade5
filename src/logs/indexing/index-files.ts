import { setImmediate as nextTurn } from 'node:timers/promises';
import { sumBy } from '../../common/counting.ts';
import { UserError } from '../../common/user-error.ts';
import { Utf8Converter } from '../../input/files/encoding.ts';
import { MARK_BYTES, startsWithMark } from '../../input/files/line-decoder.ts';
import { Spool } from '../../input/files/spool.ts';
import { isState } from '../../input/objects/sections.ts';
import type { LogFile } from '../event.ts';
import { END_BYTES } from '../formats/probe/file-ends.ts';
import { findHeader, isHeadComplete } from '../formats/tables/header.ts';
import { FENCE } from '../record-lines.ts';
import type { IndexedBlock } from './block-indexer.ts';
import { lastRecordStart, parserSettings } from './block-parser.ts';
import {
  type BlockDigest,
  digestBlock,
  FileIndex,
  fingerprint,
  type IndexEnvironment,
} from './file-index.ts';
import { IndexPool, MAX_BLOCK_BYTES, threadsFor } from './index-pool.ts';
import { inspect, type LogText, logText, readAt } from './log-text.ts';
import { inTurns, type Pace } from './turns.ts';

/** Less text is parsed faster than it is indexed. */
const MIN_TOTAL_BYTES = 4 * 2 ** 20;
const MIN_FILE_BYTES = 128 * 2 ** 10;
/** The usual ratio of a log's text to its compressed size. */
const COMPRESSION_RATIO = 10;
/** Blocks double from this size, so that the first round over many files is short. */
const FIRST_BLOCK_BYTES = 128 * 2 ** 10;
/** A file with a longer record is read in sequence. */
const MAX_RECORD_BYTES = 16 * MAX_BLOCK_BYTES;
/** A file with more of its first block in rows that must be parsed gains nothing from an index. */
const MAX_IRREGULAR_SHARE = 0.5;
/** At most this much work is lost if the process is killed. */
const SAVE_INTERVAL_MS = 2_000;
/** The share of the time that decompression may take. */
const DECOMPRESSION_SHARE = 0.7;

export interface IndexOptions extends IndexEnvironment {
  /** IANA zone of times that carry none. */
  timezone?: string | undefined;
  signal?: AbortSignal | undefined;
  /** The `performance.now()` value at which indexing stops. */
  deadlineMs?: number | undefined;
  /** Called with the share of a file that was just indexed or found in the cache. */
  onShare?: (file: LogFile, share: number) => void;
  /** For tests: the size from which a file is indexed, and the number of threads. */
  minBytes?: number | undefined;
  threads?: number;
}

/** The indexes of some files, and the work that they took. */
export interface Indexes {
  /** By file name. A file without an index is read in sequence. */
  byName: ReadonlyMap<string, FileIndex>;
  indexedBytes: number;
  parsedLines: number;
  /** The blocks that other threads indexed. */
  delegatedBlocks: number;
}

/**
 * Opens the indexes of the large files from the cache, and builds what is missing. All files advance together. At the
 * deadline their indexes are left incomplete, and the next call continues them. A file that cannot be read gets none.
 * @throws the reason of the signal, and UserError for an unknown time zone
 */
export async function indexFiles(files: readonly LogFile[], options: IndexOptions): Promise<Indexes> {
  const indexes = await openIndexes(largeFiles(files, options.minBytes), options);
  const unfinished = [...indexes].filter(([, index]) => !index.isComplete && !index.needsSequence);
  const work = { indexedBytes: 0, parsedLines: 0, delegatedBlocks: 0 };
  if (unfinished.length > 0) {
    const bytes = unfinished.reduce((sum, [, { text, end }]) => sum + text.bytes - end, 0);
    const pool = new IndexPool(options.kept(), options.threads ?? threadsFor(bytes));
    const builder = new IndexBuilder(pool, options, work);
    try {
      await inTurns(unfinished, ([file, index], pace) => builder.extend(file, index, pace));
      await pool.drain();
    } finally {
      builder.save();
      await pool.close();
    }
    work.delegatedBlocks = pool.delegated;
    for (const [file, index] of unfinished) if (builder.unreadable.has(index)) indexes.delete(file);
  }
  const usable = [...indexes].filter(([, index]) => !index.needsSequence);
  return { byName: new Map(usable.map(([file, index]) => [file.name, index])), ...work };
}

/** The files worth indexing. */
function largeFiles(files: readonly LogFile[], minBytes: number | undefined): LogFile[] {
  if (minBytes !== undefined) return files.filter(({ bytes }) => bytes >= minBytes);
  const sized = files.flatMap((file) => {
    if (file.bytes * COMPRESSION_RATIO < MIN_FILE_BYTES) return [];
    const bytes = file.bytes * (inspect(file)?.isCompressed ? COMPRESSION_RATIO : 1);
    return bytes >= MIN_FILE_BYTES ? { file, bytes } : [];
  });
  return sumBy(sized, ({ bytes }) => bytes) >= MIN_TOTAL_BYTES ? sized.map(({ file }) => file) : [];
}

async function openIndexes(
  files: readonly LogFile[],
  options: IndexOptions,
): Promise<Map<LogFile, FileIndex>> {
  const { signal, deadlineMs = Number.POSITIVE_INFINITY } = options;
  const indexes = new Map<LogFile, FileIndex>();
  const spool = new Spool();
  const untilMs = performance.now() + (deadlineMs - performance.now()) * DECOMPRESSION_SHARE;
  let bytesLeft = sumBy(files, ({ bytes }) => bytes);
  for (const file of files) {
    signal?.throwIfAborted();
    const nowMs = performance.now();
    const ownDeadlineMs = nowMs + ((untilMs - nowMs) * file.bytes) / bytesLeft;
    bytesLeft -= file.bytes;
    const text = await logText(file, spool, { deadlineMs: ownDeadlineMs, ...(signal && { signal }) });
    const index = text && openIndex(file, text, options);
    if (index === undefined) continue;
    indexes.set(file, index);
    options.onShare?.(file, index.end / index.text.bytes);
  }
  return indexes;
}

/** Undefined if the start of the file shows that it must be read in sequence, or if it cannot be read. */
function openIndex(file: LogFile, text: LogText, options: IndexOptions): FileIndex | undefined {
  try {
    const bytes = readAt(text, 0, Buffer.alloc(END_BYTES));
    const start = startsWithMark(bytes, 0) ? MARK_BYTES : 0;
    const head = bytes.subarray(start);
    const parser = isPlainLog(head, file.name) ? parserSettings(file, head, options.timezone) : undefined;
    if (parser === undefined) return undefined;
    const identity = `${fingerprint(head.subarray(0, END_BYTES / 4))} ${parser.firstMs}`;
    return new FileIndex(text, parser.settings, { head: fingerprint(Buffer.from(identity)), start }, options);
  } catch (error) {
    if (error instanceof UserError) throw error;
    return undefined;
  }
}

/** Whether a file starts as lines of UTF-8, and not as a table, a status report or a document. */
function isPlainLog(head: Buffer, name: string): boolean {
  const converter = new Utf8Converter();
  converter.push(head);
  converter.end();
  const text = head.toString();
  const lines = text.split(/\r?\n/).slice(0, -1);
  return (
    converter.isVerbatim &&
    lines.length > 1 &&
    !FENCE.test(lines[0] ?? '') &&
    !isState(text, name) &&
    !hasTableHeader(lines, name)
  );
}

function hasTableHeader(lines: readonly string[], name: string): boolean {
  const head: string[] = [];
  for (const line of lines) if (head.push(line) > 0 && isHeadComplete(head)) break;
  return findHeader(head, name) !== undefined;
}

/** Cuts files into blocks, has the pool index them, and appends the results in order. */
class IndexBuilder {
  /** The indexes whose file could not be read to its end. */
  readonly unreadable = new Set<FileIndex>();
  readonly #pool: IndexPool;
  readonly #options: IndexOptions;
  readonly #work: Pick<Indexes, 'indexedBytes' | 'parsedLines'>;
  readonly #buffer = Buffer.allocUnsafeSlow(MAX_BLOCK_BYTES);
  readonly #unsaved = new Set<FileIndex>();
  #savedAtMs = performance.now();

  constructor(pool: IndexPool, options: IndexOptions, work: Pick<Indexes, 'indexedBytes' | 'parsedLines'>) {
    this.#pool = pool;
    this.#options = options;
    this.#work = work;
  }

  async extend(file: LogFile, index: FileIndex, pace: Pace): Promise<void> {
    const { signal, deadlineMs = Number.POSITIVE_INFINITY } = this.#options;
    const { text } = index;
    /** The blocks that are indexed but wait for an earlier one, by offset. */
    const done = new Map<number, { block: IndexedBlock | undefined; digest: BlockDigest }>();
    for (let offset = index.end; offset < text.bytes && !index.needsSequence; ) {
      await pace(offset / text.bytes);
      // Lets results and cancellations arrive.
      await nextTurn();
      signal?.throwIfAborted();
      if (performance.now() > deadlineMs) return;
      if (performance.now() - this.#savedAtMs > SAVE_INTERVAL_MS) this.save();
      let bytes: Buffer | undefined;
      try {
        bytes = this.#readBlock(index, offset);
      } catch {
        // The problem may pass, so the cache does not record it. A sequential reading reports it.
        this.unreadable.add(index);
        return;
      }
      if (bytes === undefined) {
        if (text.isComplete) this.#giveUp(index);
        return;
      }
      const [at, digest] = [offset, digestBlock(bytes)];
      this.#pool.submit(bytes, index.settings, (block) => {
        done.set(at, { block, digest });
        for (let next = done.get(index.end); next && !index.needsSequence; next = done.get(index.end)) {
          done.delete(index.end);
          this.#append(file, index, next.block, next.digest);
        }
      });
      offset += bytes.length;
    }
  }

  save(): void {
    for (const index of this.#unsaved) index.save();
    this.#unsaved.clear();
    this.#savedAtMs = performance.now();
  }

  #append(file: LogFile, index: FileIndex, block: IndexedBlock | undefined, digest: BlockDigest): void {
    const { bytes = 0, irregularBytes = 0 } = block?.summary ?? {};
    if (block === undefined || (index.blocks.length === 0 && irregularBytes > bytes * MAX_IRREGULAR_SHARE)) {
      this.#giveUp(index);
      return;
    }
    index.append(block, digest);
    this.#unsaved.add(index);
    this.#work.indexedBytes += bytes;
    this.#work.parsedLines += block.parsedLines;
    this.#options.onShare?.(file, bytes / index.text.bytes);
  }

  #giveUp(index: FileIndex): void {
    index.giveUp();
    this.#unsaved.add(index);
  }

  /**
   * The whole records from an offset on, valid until the next call. Undefined if there are none.
   * @throws if they cannot be read
   */
  #readBlock({ text, settings }: FileIndex, offset: number): Buffer | undefined {
    const left = text.bytes - offset;
    let size = Math.min(MAX_BLOCK_BYTES, FIRST_BLOCK_BYTES + offset);
    // A file that starts without borders, such as one without any header, is unlikely to have them later.
    const limit = offset <= MARK_BYTES ? MAX_BLOCK_BYTES : MAX_RECORD_BYTES;
    for (; size <= limit; size *= 2) {
      const length = Math.min(size, left);
      const buffer =
        length <= MAX_BLOCK_BYTES ? this.#buffer.subarray(0, length) : Buffer.allocUnsafe(length);
      const bytes = readAt(text, offset, buffer);
      if (bytes.length < length) throw new Error('it shrank');
      if (length === left && text.isComplete) return bytes;
      const end = lastRecordStart(bytes, settings);
      if (end !== undefined || length === left) return end === undefined ? undefined : bytes.subarray(0, end);
    }
    return undefined;
  }
}
