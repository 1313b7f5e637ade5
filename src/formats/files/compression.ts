/** Detects gzip, zstd, bzip2 and xz from a file's first bytes, and decompresses them as a stream. */
import { pipeline, Readable } from 'node:stream';
import { constants, createGunzip, createZstdDecompress, gunzipSync, zstdDecompressSync } from 'node:zlib';
import { errorCode } from '#common/errors';

export type Compression = 'gzip' | 'zstd' | 'bzip2' | 'xz';

/** Takes decompressed bytes, valid only during the call; `false` stops reading. */
export type ChunkSink = (chunk: Buffer) => boolean;

/** Compressed bytes in buffers that the decoder may keep. */
type Chunks = AsyncIterable<Buffer>;

const XZ_MAGIC = Buffer.from('\xfd7zXZ\0', 'latin1');
/** The stream header, and the header of a first block or of the end. */
const BZIP2_START = /^BZh[1-9](?:1AY&SY|\x17rE8P\x90)/;
const INFLATED_CHUNK_BYTES = 256 * 1024;
const ZSTD_MAGIC = 0xfd2fb528;
/** The magic number of a skippable zstd frame, without its last four bits, which vary. */
const ZSTD_SKIPPABLE_MAGIC = 0x184d2a5;
/** Four bytes of zstd can stand for 128 KiB, so the head of a file alone can decode to gigabytes. */
const MAX_HEAD_BYTES = 2 ** 26;
/** Held back at the end of a chunk, so that a stream header across two chunks is found. */
const XZ_BOUNDARY_BYTES = 8;

/** The compression that the first bytes of a file indicate; the file's name is not considered. */
export function detectCompression(head: Buffer): Compression | undefined {
  if (head.length < 4) return undefined;
  if (head[0] === 0x1f && head[1] === 0x8b && head[2] === 8) return 'gzip';
  const magic = head.readUInt32LE(0);
  if (magic === ZSTD_MAGIC || magic >>> 4 === ZSTD_SKIPPABLE_MAGIC) return 'zstd';
  if (head.subarray(0, XZ_MAGIC.length).equals(XZ_MAGIC)) return 'xz';
  return BZIP2_START.test(head.toString('latin1', 0, 10)) ? 'bzip2' : undefined;
}

/**
 * Decompresses in bounded memory, concatenated streams included. The sink must not throw.
 * @throws where the data is truncated or corrupt, after the sink has got what could be decoded
 */
export async function decompress(compression: Compression, chunks: Chunks, sink: ChunkSink): Promise<void> {
  if (compression === 'bzip2') return (await import('./bzip2.ts')).decompressBzip2(chunks, sink);
  const decoded = compression === 'xz' ? decompressXz(chunks) : decompressWithZlib(compression, chunks);
  for await (const { buffer, byteOffset, length } of decoded)
    if (length > 0 && !sink(Buffer.from(buffer, byteOffset, length))) return;
}

/** What the first bytes of a gzip or zstd file decode to; empty where they are corrupt, which reading reports. */
export function decompressHead(compression: 'gzip' | 'zstd', head: Buffer): Buffer {
  try {
    return compression === 'zstd'
      ? zstdHead(head)
      : gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    return Buffer.alloc(0);
  }
}

/** The first block of zstd data, and perhaps more. Node decodes all that it is given, so it gets as little as will do. */
function zstdHead(head: Buffer): Buffer {
  const options = { finishFlush: constants.ZSTD_e_flush, maxOutputLength: MAX_HEAD_BYTES };
  for (let length = 256; ; length *= 2) {
    const decoded = zstdDecompressSync(head.subarray(0, length), options);
    if (decoded.length > 0 || length >= head.length) return decoded;
  }
}

/** Errors surface in the iteration, so the callback has nothing to do. */
async function* decompressWithZlib(compression: 'gzip' | 'zstd', chunks: Chunks): AsyncGenerator<Uint8Array> {
  const create = compression === 'gzip' ? createGunzip : createZstdDecompress;
  const decoder = create({ chunkSize: INFLATED_CHUNK_BYTES });
  let givenBytes = 0;
  const input = Readable.from(chunks, { highWaterMark: 1 }).on('data', (chunk: Buffer) => {
    givenBytes += chunk.length;
  });
  try {
    yield* pipeline(input, decoder, () => {});
  } catch (error) {
    if (errorCode(error) !== 'ZSTD_error_frameParameter_windowTooLarge') throw error;
    throw new Error('it needs more than 128 MiB of memory; decompress it first');
  }
  // The decoder ends quietly at data that is not a frame. With `rejectGarbageAfterEnd` it would drop the last text
  // before that data.
  if (compression === 'zstd' && decoder.bytesWritten < givenBytes)
    throw new Error('data that is not a zstd frame');
}

/** The library stops at the end of the first stream, so each stream of the file gets a decoder of its own. */
async function* decompressXz(chunks: Chunks): AsyncGenerator<Uint8Array> {
  const { default: xz } = await import('xz-decompress');
  const parts = splitXzStreams(chunks);
  let next = await parts.next();
  while (!next.done) {
    let isFirst = true;
    const input = new ReadableStream<Uint8Array>(
      {
        async pull(controller) {
          if (!isFirst) next = await parts.next();
          if (next.done || (next.value.startsStream && !isFirst)) controller.close();
          else controller.enqueue(next.value.bytes);
          isFirst = false;
        },
      },
      { highWaterMark: 0 },
    );
    const current = next;
    yield* new xz.XzReadableStream(input);
    while (!next.done && (next === current || !next.value.startsStream)) next = await parts.next();
  }
}

/** Splits xz data at stream headers, which are aligned to four bytes. */
async function* splitXzStreams(
  chunks: Chunks,
): AsyncGenerator<{ bytes: Buffer; startsStream: boolean }, void> {
  let rest: Buffer = Buffer.alloc(0);
  const part = (bytes: Buffer, from: number, to: number): { bytes: Buffer; startsStream: boolean } => ({
    bytes: bytes.subarray(from, to),
    startsStream: bytes.subarray(from, from + XZ_MAGIC.length).equals(XZ_MAGIC),
  });
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([rest, chunk]);
    const end = Math.max(0, bytes.length - XZ_BOUNDARY_BYTES) & ~3;
    let from = 0;
    for (let at = bytes.indexOf(XZ_MAGIC, 1); at > 0 && at < end; at = bytes.indexOf(XZ_MAGIC, at + 1)) {
      if (at % 4 !== 0) continue;
      yield part(bytes, from, at);
      from = at;
    }
    if (end > from) yield part(bytes, from, end);
    rest = bytes.subarray(end);
  }
  if (rest.length > 0) yield part(rest, 0, rest.length);
}
