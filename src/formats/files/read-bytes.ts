/**
 * Streams the bytes of a file to a callback (the sink), decompressed if necessary and within a deadline. Damage is
 * returned as a message and not thrown, so that the readable part is still used.
 */
import { errorReason } from '#common/errors';
import { takeTurns } from '#common/take-turns';
import { type ChunkSink, type Compression, decompress, detectCompression } from './compression.ts';
import { type Located, type OpenContent, openContent, readPart } from './content.ts';
import { Utf8Converter } from './encoding.ts';

/** Measured: larger chunks are no faster, and chunks a quarter of this size are 20% slower. */
const CHUNK_BYTES = 1024 * 1024;
/** Decoders other than gzip's run on the main thread. They get small chunks, so that they do not block it. */
const SMALL_CHUNK_BYTES = 16 * 1024;
const MAGIC_BYTES = 16;
/** The bytes that a sink still gets after the deadline, so that it can stop at a record of its choice. */
const LATE_BYTES = 4 * 1024 * 1024;

export interface ReadBytesOptions {
  signal?: AbortSignal;
  /** `performance.now()` value soon after which reading ends with a problem, even if the data holds no record. */
  deadlineMs?: number | undefined;
  /** Reading ends without a problem after about this many decompressed bytes. */
  maxBytes?: number;
  /** The size of the parts in which a plain file is read, for a reader that may need only the first. */
  chunkBytes?: number;
  /** Called with the number of bytes just taken from the disk (compressed bytes of a compressed file). */
  onBytes?: (bytes: number) => void;
}

/**
 * Streams a file in bounded memory, up to the size it had when opened. Data that starts like gzip, zstd, bzip2 or xz is
 * decompressed.
 * @returns a problem, worded to follow the file name: corrupt or truncated data, or a file that shrank or cannot be
 * opened
 * @throws the reason of the signal when aborted, and what the sink throws
 */
export async function readBytes(
  file: Located,
  sink: ChunkSink,
  options: ReadBytesOptions = {},
): Promise<string | undefined> {
  await takeTurns();
  options.signal?.throwIfAborted();
  const { deadlineMs = Infinity, maxBytes = Infinity } = options;
  let bytes = 0;
  let lateBytes = 0;
  let thrown: { error: unknown } | undefined;
  let compression: Compression | undefined;
  const guarded: ChunkSink = (chunk) => {
    try {
      options.signal?.throwIfAborted();
      if (performance.now() > deadlineMs) lateBytes += chunk.length;
      if (lateBytes > LATE_BYTES || bytes >= maxBytes) return false;
      bytes += chunk.length;
      return thrown === undefined && sink(chunk);
    } catch (error) {
      thrown = { error };
      return false;
    }
  };
  let content: OpenContent | undefined;
  let problem: string | undefined;
  try {
    content = openContent(file);
    compression = detectCompression(readPart(content, 0, MAGIC_BYTES));
    if (compression === undefined) problem = await readPlain(content, guarded, options);
    else await readCompressed(content, compression, guarded, options);
  } catch (error) {
    options.signal?.throwIfAborted();
    if (content === undefined) problem = `could not be read: ${errorReason(error)}`;
    else if (compression === undefined) problem = `could not be read completely: ${errorReason(error)}`;
    else
      problem = `is truncated or corrupt (${compression}: ${errorReason(error)}); the part that could be decompressed was read`;
  } finally {
    content?.[Symbol.dispose]();
  }
  if (thrown !== undefined) throw thrown.error;
  return lateBytes > LATE_BYTES ? 'was not read to its end within the time budget' : problem;
}

/** Like `readBytes`, but gives UTF-8 with line feeds and without a byte order mark. */
export async function readText(
  file: Located,
  sink: ChunkSink,
  options: ReadBytesOptions = {},
): Promise<string | undefined> {
  const converter = new Utf8Converter();
  let wanted = true;
  const emit = (text: Buffer): boolean => {
    wanted = text.length === 0 || sink(text);
    return wanted;
  };
  const problem = await readBytes(file, (chunk) => emit(converter.push(chunk)), options);
  if (wanted) emit(converter.end());
  return problem ?? converter.problem;
}

async function readPlain(
  content: OpenContent,
  sink: ChunkSink,
  options: ReadBytesOptions,
): Promise<string | undefined> {
  const buffer = Buffer.allocUnsafe(Math.min(options.chunkBytes ?? CHUNK_BYTES, content.size));
  for (let position = 0; position < content.size;) {
    const chunk = await content.read(buffer, position);
    if (chunk.length === 0)
      return 'shrank while it was being read (rotated or truncated); the available part was read';
    position += chunk.length;
    options.onBytes?.(chunk.length);
    if (!sink(chunk)) break;
  }
  return undefined;
}

async function readCompressed(
  content: OpenContent,
  compression: Compression,
  sink: ChunkSink,
  options: ReadBytesOptions,
): Promise<void> {
  async function* chunks(): AsyncGenerator<Buffer, void> {
    for (let position = 0; position < content.size;) {
      options.signal?.throwIfAborted();
      const length = Math.min(
        compression === 'gzip' ? CHUNK_BYTES : SMALL_CHUNK_BYTES,
        content.size - position,
      );
      const chunk = await content.read(Buffer.allocUnsafe(length), position);
      if (chunk.length === 0) return;
      position += chunk.length;
      yield chunk;
      // Counted once it is decoded, since a chunk can stand for hundreds of megabytes.
      options.onBytes?.(chunk.length);
    }
  }
  const source = chunks();
  try {
    await decompress(compression, source, sink);
  } finally {
    // Wait for any pending read, because the file is closed next.
    await source.return();
  }
}
