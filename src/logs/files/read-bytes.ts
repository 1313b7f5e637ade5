import { type ChunkSink, type Compression, decompress, detectCompression } from './compression.ts';
import { type Located, type OpenContent, openContent, readPart } from './content.ts';
import { Utf8Converter } from './encoding.ts';
import { reasonOf } from './problems.ts';

/** Measured: larger is no faster, a quarter of it costs a fifth more. */
const CHUNK_BYTES = 1024 * 1024;
/** Decoders that run on the main thread take small chunks, so that other requests get their turn. */
const COMPRESSED_CHUNK_BYTES: Readonly<Record<Compression, number>> = {
  gzip: CHUNK_BYTES,
  zstd: 16 * 1024,
  bzip2: 16 * 1024,
  xz: 16 * 1024,
};
const MAGIC_BYTES = 16;

export interface ReadBytesOptions {
  /** Where to begin in an uncompressed file; compressed ones are read from their start. */
  offset?: number;
  signal?: AbortSignal;
  /** Called with the number of bytes just taken from the disk (compressed bytes of a compressed file). */
  onBytes?: (bytes: number) => void;
}

/** Takes decompressed bytes, valid only during the call; `false` stops reading. */
type ByteSink = (chunk: Buffer, isCompressed: boolean) => boolean;

/**
 * Reads a file up to the size it had at the start and hands on its bytes, decompressed where its first bytes are those
 * of gzip, zstd, bzip2 or xz. Memory is bounded whatever the size.
 * @returns what went wrong, worded to follow the file's name, or undefined: corrupt or truncated data, a file that shrank or cannot be opened
 * @throws the reason of the signal when aborted, and what the sink throws
 */
export async function readBytes(
  file: Located,
  sink: ByteSink,
  options: ReadBytesOptions = {},
): Promise<string | undefined> {
  options.signal?.throwIfAborted();
  let thrown: { error: unknown } | undefined;
  let compression: Compression | undefined;
  const guarded: ChunkSink = (chunk) => {
    try {
      options.signal?.throwIfAborted();
      return thrown === undefined && sink(chunk, compression !== undefined);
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
    if (content === undefined) problem = `could not be read: ${reasonOf(error)}`;
    else if (compression === undefined) problem = `could not be read completely: ${reasonOf(error)}`;
    else
      problem = `is truncated or corrupt (${compression}: ${reasonOf(error)}); the part that could be decompressed was read`;
  } finally {
    content?.close();
  }
  if (thrown !== undefined) throw thrown.error;
  return problem;
}

/**
 * Reads as `readBytes` does, but hands on UTF-8 with line feeds whatever the file's encoding and line ends. The sink's
 * second argument says whether positions in the text so far are positions in the file.
 */
export async function readText(
  file: Located,
  sink: (chunk: Buffer, isVerbatim: boolean) => boolean,
  options: ReadBytesOptions = {},
): Promise<string | undefined> {
  const converter = new Utf8Converter((options.offset ?? 0) > 0);
  let isPlain = true;
  let wanted = true;
  const give = (text: Buffer): boolean => {
    wanted = text.length === 0 || sink(text, isPlain && converter.isVerbatim);
    return wanted;
  };
  const problem = await readBytes(
    file,
    (chunk, isCompressed) => {
      isPlain = !isCompressed;
      return give(converter.push(chunk));
    },
    options,
  );
  if (wanted) give(converter.end());
  return problem;
}

async function readPlain(
  content: OpenContent,
  sink: ChunkSink,
  options: ReadBytesOptions,
): Promise<string | undefined> {
  const buffer = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, content.size));
  for (let position = options.offset ?? 0; position < content.size; ) {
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
    for (let position = 0; position < content.size; ) {
      options.signal?.throwIfAborted();
      const length = Math.min(COMPRESSED_CHUNK_BYTES[compression], content.size - position);
      const chunk = await content.read(Buffer.allocUnsafe(length), position);
      if (chunk.length === 0) return;
      position += chunk.length;
      options.onBytes?.(chunk.length);
      yield chunk;
    }
  }
  const source = chunks();
  try {
    await decompress(compression, source, sink);
  } finally {
    // Waits for a read that is still under way: the file is closed next.
    await source.return();
  }
}
