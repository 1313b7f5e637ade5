/** Decompresses bzip2, which Node.js has no decoder for, in bounded memory. */
import { setImmediate } from 'node:timers/promises';
import bitIterator, { type BitReader } from 'unbzip2-stream/lib/bit_iterator.js';
import bzip2 from 'unbzip2-stream/lib/bzip2.js';

/** Larger than any compressed block. The decoder cannot wait for input within a block. */
const LOOKAHEAD_BYTES = 2 * 1024 * 1024;
/** A stream's header gives its block size in this many bytes. */
const BLOCK_SIZE_UNIT = 100_000;
const OUTPUT_BYTES = 256 * 1024;
const STOPPED = new Error('stopped');

/**
 * Decompresses bzip2 with the block decoder of unbzip2-stream. Its stream wrapper is not used: that collects a block
 * in an array of numbers, which takes gigabytes for a few bytes of highly compressed input.
 * @throws where the data is truncated or corrupt
 */
export async function decompressBzip2(
  chunks: AsyncIterable<Buffer>,
  sink: (chunk: Buffer) => boolean,
): Promise<void> {
  const input = chunks[Symbol.asyncIterator]();
  const queue: Buffer[] = [];
  const output = Buffer.allocUnsafe(OUTPUT_BYTES);
  let received = 0;
  let filled = 0;
  let bits: BitReader | undefined;

  const nextBuffer = (): Buffer => {
    const buffer = queue.shift();
    if (buffer === undefined) throw new Error('unexpected end of file');
    return buffer;
  };
  /** Whether any input is left. */
  const readAhead = async (): Promise<boolean> => {
    while (received - (bits?.bytesRead ?? 0) < LOOKAHEAD_BYTES) {
      const next = await input.next();
      if (next.done) break;
      queue.push(next.value);
      received += next.value.length;
    }
    return received > (bits?.bytesRead ?? 0);
  };
  const flush = (): void => {
    const chunk = output.subarray(0, filled);
    filled = 0;
    if (chunk.length > 0 && !sink(chunk)) throw STOPPED;
  };
  const onByte = (byte: number): void => {
    output[filled++] = byte;
    if (filled === OUTPUT_BYTES) flush();
  };

  try {
    while (await readAhead()) {
      bits ??= bitIterator(nextBuffer);
      const work = new Int32Array(bzip2.header(bits) * BLOCK_SIZE_UNIT);
      for (let checksum: number | null = 0; checksum !== null;) {
        await Promise.all([readAhead(), setImmediate()]);
        checksum = decodeBlock(bits, onByte, work, checksum);
        flush();
      }
    }
  } catch (error) {
    if (error !== STOPPED) throw error;
  }
}

/** The library's own messages do not say what is wrong, so they are replaced. */
function decodeBlock(
  bits: BitReader,
  onByte: (byte: number) => void,
  work: Int32Array,
  checksum: number,
): number | null {
  try {
    return bzip2.decompress(bits, onByte, work, work.length, checksum);
  } catch (error) {
    throw error instanceof Error && error.name === 'Bzip2Error' ? new Error('a block is damaged') : error;
  }
}
