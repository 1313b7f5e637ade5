/** Tells how large a compressed file is at least, so that one beyond a limit is refused before it is unpacked. */

import { crc32 } from 'node:zlib';
import { sumBy } from '#common/counting';
import { MIB } from '#common/quantity';
import { takeTurns } from '#common/take-turns';
import { decompressHead, detectCompression } from './compression.ts';
import { type Located, type OpenContent, openContent, readPart } from './content.ts';
import { deflateRatioAt } from './deflate-ratio.ts';

const HEAD_BYTES = 16 * 1024;
/** No gzip data is compressed better. */
const MAX_GZIP_RATIO = 1032;
const SAMPLES = 64;
/** A sample has about this much text, and at most this many compressed bytes. */
const [SAMPLE_TEXT_BYTES, MAX_SAMPLE_BYTES] = [MIB, 128 * 1024];
/** An estimate is lowered by this many standard errors, and then to this share, for what all samples may have missed. */
const [STANDARD_ERRORS, TRUSTED_SHARE] = [4, 0.97];
/**
 * Multiples of this number place each sample differently in its part of the file, so that no period in the data matches
 * the samples.
 */
const IRRATIONAL = Math.SQRT2;
const XZ_FOOTER_BYTES = 12;
const MAX_XZ_INDEX_BYTES = MIB;

/**
 * A size that a file is sure to reach when it is decompressed. It is 0 if that is unknown, as for bzip2.
 * @param limitBytes a size that seems far below this is not worth measuring
 */
export async function leastUnpackedBytes(file: Located, limitBytes: number): Promise<number> {
  try {
    using content = openContent(file);
    const head = readPart(content, 0, HEAD_BYTES);
    const compression = detectCompression(head);
    if (compression === 'zstd') return zstdBytes(head);
    if (compression === 'xz') return xzBytes(content);
    if (compression !== 'gzip' || content.size * MAX_GZIP_RATIO < limitBytes) return 0;
    const headRatio = decompressHead(compression, head).length / head.length;
    // Sampling is skipped if the file would reach the limit only by compressing four times better than its head does.
    if (content.size * headRatio < limitBytes / 4) return 0;
    return await gzipBytes(content, Math.min(MAX_SAMPLE_BYTES, Math.ceil(SAMPLE_TEXT_BYTES / headRatio)));
  } catch {
    // Reading the file reports what is wrong with it.
    return 0;
  }
}

/**
 * The size that gzip states is of no use: it wraps at 4 GiB, is that of the last member alone, and is arbitrary in a
 * truncated file. So the size is estimated from samples all over the file.
 */
async function gzipBytes(content: OpenContent, sampleBytes: number): Promise<number> {
  const ratios: number[] = [];
  for (let i = 0; i < SAMPLES; i++) {
    await takeTurns();
    const share = (i + (((i + 1) * IRRATIONAL) % 1)) / SAMPLES;
    const position = Math.floor(share * content.size);
    ratios.push(deflateRatioAt(content, position, sampleBytes));
  }
  const mean = sumBy(ratios, (ratio) => ratio) / SAMPLES;
  const standardError = Math.sqrt(sumBy(ratios, (ratio) => (ratio - mean) ** 2)) / SAMPLES;
  return Math.max(0, mean - STANDARD_ERRORS * standardError) * TRUSTED_SHARE * content.size;
}

/** The size that the first frame states (RFC 8878, 3.1.1.1), if that takes four bytes or eight. */
function zstdBytes(head: Buffer): number {
  const flags = head.readUInt8(4);
  const isSkippable = head.readUInt8(0) !== 0x28;
  if (isSkippable || flags >> 6 < 2) return 0;
  const [windowBytes, dictionaryBytes] = [flags & 0x20 ? 0 : 1, (1 << (flags & 3)) >> 1];
  const at = 5 + windowBytes + dictionaryBytes;
  return flags >> 6 === 2 ? head.readUInt32LE(at) : Number(head.readBigUInt64LE(at));
}

/** The size of the last stream, from the index before its footer (The .xz File Format, 2.1.2 and 4). */
function xzBytes(content: OpenContent): number {
  const footer = readPart(content, content.size - XZ_FOOTER_BYTES, XZ_FOOTER_BYTES);
  const indexBytes = (footer.readUInt32LE(4) + 1) * 4;
  if (crc32(footer.subarray(4, 10)) !== footer.readUInt32LE(0) || indexBytes > MAX_XZ_INDEX_BYTES) return 0;
  const index = readPart(content, content.size - XZ_FOOTER_BYTES - indexBytes, indexBytes);
  let at = 1;
  const next = (): number => {
    const byte = index.readUInt8(at++);
    return byte < 0x80 ? byte : byte - 0x80 + 0x80 * next();
  };
  let bytes = 0;
  for (let blocks = next(); blocks > 0; blocks--) {
    // The compressed size comes first.
    next();
    bytes += next();
  }
  return bytes;
}
