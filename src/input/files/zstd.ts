import { Decompress } from 'fzstd';
import { takeTurns } from '../../common/take-turns.ts';

const FRAME_MAGIC = 0xfd2fb528;
const SKIPPABLE_MAGIC = 0x184d2a5;
const RLE_BLOCK = 1;
const MAX_BLOCK_BYTES = 128 * 1024;
/** The default limit of the `zstd` tool. The decoder allocates the window that a header asks for. */
const MAX_WINDOW_BYTES = 128 * 1024 * 1024;
/** Four compressed bytes can stand for a whole block, so the head is decoded in small steps. */
const HEAD_STEP_BYTES = 256;

let xxhash: ReturnType<typeof import('xxhash-wasm').default> | undefined;

/** Whether data starts with a zstd frame, or with one that is to be skipped. */
export function isZstd(head: Buffer): boolean {
  return head.readUInt32LE(0) === FRAME_MAGIC || head.readUInt32LE(0) >>> 4 === SKIPPABLE_MAGIC;
}

/**
 * Decompresses zstd with fzstd. The frames are walked here (RFC 8878, 3.1), because fzstd neither verifies checksums
 * nor limits its memory.
 * @throws where the data is truncated or corrupt
 */
export async function* decompressZstd(chunks: AsyncIterable<Buffer>): AsyncGenerator<Uint8Array> {
  const input = new ByteQueue(chunks);
  while (await input.hasMore()) {
    const magic = await input.take(4);
    if (!isZstd(magic)) throw new Error('data that is not a zstd frame');
    if (magic.readUInt32LE(0) === FRAME_MAGIC) yield* decodeFrame(magic, input);
    else await input.skip((await input.take(4)).readUInt32LE(0));
  }
}

/** The first block of zstd data. @throws where it is corrupt */
export function zstdHead(head: Buffer): Buffer {
  if (head.readUInt32LE(0) === FRAME_MAGIC) checkWindow(head);
  let first: Uint8Array | undefined;
  const decoder = new Decompress((block) => {
    if (block.length > 0) first ??= block;
  });
  for (let at = 0; at < head.length && first === undefined; at += HEAD_STEP_BYTES)
    decoder.push(head.subarray(at, at + HEAD_STEP_BYTES));
  return Buffer.from(first ?? []);
}

async function* decodeFrame(magic: Buffer, input: ByteQueue): AsyncGenerator<Uint8Array> {
  const start = Buffer.concat([magic, await input.take(1)]);
  const descriptor = start.readUInt8(4);
  const header = Buffer.concat([start, await input.take(headerBytes(descriptor) - start.length)]);
  checkWindow(header);
  xxhash ??= import('xxhash-wasm').then((module) => module.default());
  const hash = (await xxhash).create64();
  const blocks: Uint8Array[] = [];
  const decoder = new Decompress((block) => {
    hash.update(block);
    blocks.push(block);
  });
  decoder.push(header);
  for (let isLast = false; !isLast;) {
    await takeTurns();
    const blockHeader = await input.take(3);
    const bits = blockHeader.readUIntLE(0, 3);
    if (bits >>> 3 > MAX_BLOCK_BYTES) throw new Error('invalid block size');
    isLast = (bits & 1) === 1;
    const body = await input.take(((bits >>> 1) & 3) === RLE_BLOCK ? 1 : bits >>> 3);
    decoder.push(Buffer.concat([blockHeader, body]));
    yield* blocks.splice(0);
  }
  const checksum = await input.take((descriptor & 4) === 0 ? 0 : 4);
  decoder.push(checksum, true);
  yield* blocks;
  if (checksum.length > 0 && checksum.readUInt32LE(0) !== Number(BigInt.asUintN(32, hash.digest())))
    throw new Error('the checksum does not match');
}

const isSingleSegment = (descriptor: number): boolean => (descriptor & 0x20) !== 0;
const dictionaryIdBytes = (descriptor: number): number => [0, 1, 2, 4][descriptor & 3] ?? 0;

function headerBytes(descriptor: number): number {
  const single = isSingleSegment(descriptor);
  const contentSizeBytes = [single ? 1 : 0, 2, 4, 8][descriptor >>> 6] ?? 0;
  return 5 + (single ? 0 : 1) + dictionaryIdBytes(descriptor) + contentSizeBytes;
}

function checkWindow(header: Buffer): void {
  const descriptor = header.readUInt8(4);
  const sizeAt = 5 + dictionaryIdBytes(descriptor);
  let bytes = 0;
  if (!isSingleSegment(descriptor)) {
    const window = header.readUInt8(5);
    bytes = 2 ** (10 + (window >>> 3)) * (1 + (window & 7) / 8);
  } else if (descriptor >>> 6 === 2) bytes = header.readUInt32LE(sizeAt);
  else if (descriptor >>> 6 === 3) bytes = Number(header.readBigUInt64LE(sizeAt));
  if (bytes > MAX_WINDOW_BYTES) throw new Error('it needs more than 128 MiB of memory; decompress it first');
}

/** Reads exact numbers of bytes from chunks of any size. */
class ByteQueue {
  readonly #chunks: AsyncIterator<Buffer>;
  #held: Buffer = Buffer.alloc(0);

  constructor(chunks: AsyncIterable<Buffer>) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  async hasMore(): Promise<boolean> {
    return this.#held.length > 0 || this.#fill();
  }

  async take(length: number): Promise<Buffer> {
    while (this.#held.length < length) if (!(await this.#fill())) throw new Error('unexpected end of file');
    const taken = this.#held.subarray(0, length);
    this.#held = this.#held.subarray(length);
    return taken;
  }

  async skip(length: number): Promise<void> {
    for (let left = length; left > 0; left -= MAX_BLOCK_BYTES)
      await this.take(Math.min(left, MAX_BLOCK_BYTES));
  }

  async #fill(): Promise<boolean> {
    const next = await this.#chunks.next();
    if (next.done) return false;
    this.#held = Buffer.concat([this.#held, next.value]);
    return true;
  }
}
