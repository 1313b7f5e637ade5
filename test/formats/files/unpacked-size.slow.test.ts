import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { constants, gzipSync, zstdCompressSync } from 'node:zlib';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { bufferContent } from '#formats/files/content';
import { Spool } from '#formats/files/spool';
import { leastUnpackedBytes } from '#formats/files/unpacked-size';
import { readTable } from '../../telemetry/table/read-table.ts';
import { tarOf } from './build-archive.ts';

const MIB = 2 ** 20;
const linesOf = (count: number, line: (i: number) => string): Buffer =>
  Buffer.from(Array.from({ length: count }, (_, i) => `2026-03-01T10:00:00Z INFO ${line(i)}\n`).join(''));
const idOf = (i: number): string => createHash('sha256').update(String(i)).digest('hex');
const LOG = linesOf(150_000, (i) => `served request ${idOf(i).slice(0, 12)} in ${i % 977} ms`);
const REPEATED = linesOf(200_000, () => 'nothing happened');
const NOISE = linesOf(20_000, (i) => `sent ${idOf(i)}`);

/** The share of its true size that a compressed text is known to have. */
async function knownShare(packed: Buffer, bytes: number): Promise<number> {
  return (await leastUnpackedBytes({ path: 'a', content: bufferContent(packed, 0) }, 1)) / bytes;
}

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

describe('the least size of a compressed file', () => {
  it.each([
    ['one member', () => gzipSync(LOG)],
    [
      'two members',
      () => Buffer.concat([LOG.subarray(0, -9), LOG.subarray(-9)].map((part) => gzipSync(part))),
    ],
    ['a truncated member', () => gzipSync(LOG).subarray(0, -5)],
  ])('is near the true one for gzip data in %s', async (_, pack) => {
    const share = await knownShare(pack(), LOG.length);
    expect(share).toBeGreaterThan(0.7);
    expect(share).toBeLessThan(1);
  });

  it.each([
    ['its start', [REPEATED, NOISE]],
    ['its end', [NOISE, REPEATED]],
    ['every other part', [REPEATED, NOISE, REPEATED, NOISE]],
  ])('is not too high if %s compresses far better', async (_, parts) => {
    const text = Buffer.concat(parts);
    for (const packed of [gzipSync(text), Buffer.concat(parts.map((part) => gzipSync(part)))])
      expect(await knownShare(packed, text.length)).toBeLessThan(1);
  });

  it('is the size that zstd states, if it does', async () => {
    expect(await knownShare(zstdCompressSync(LOG, { pledgedSrcSize: LOG.length }), LOG.length)).toBe(1);
    const params = { [constants.ZSTD_c_contentSizeFlag]: 0 };
    expect(await knownShare(zstdCompressSync(LOG, { params }), LOG.length)).toBe(0);
  });

  it('is the size in the index of xz, unless that is cut off', async () => {
    const packed = readFileSync(new URL('fixtures/zeros-3-mib.xz', import.meta.url));
    expect(await knownShare(packed, 3 * MIB)).toBe(1);
    expect(await knownShare(packed.subarray(0, -4), 3 * MIB)).toBe(0);
  });
});

describe('a compressed file', () => {
  const halves = [LOG.subarray(0, 4 * MIB), LOG.subarray(4 * MIB, 8 * MIB)];

  it.each([
    ['a.log.gz', () => gzipSync(LOG)],
    ['a.tar.gz', () => gzipSync(tarOf(halves.map((data, i) => ({ name: `${i}.log`, data }))))],
  ])('beyond the limit is refused before it is unpacked: %s', async (name, pack) => {
    vi.stubEnv('DSDEBUG_MAX_UNPACKED_MB', '5');
    const append = vi.spyOn(Spool.prototype, 'append');
    await expect(readTable({ [name]: pack() })).rejects.toThrow(/limit of 5 MiB.*DSDEBUG_MAX_UNPACKED_MB/);
    expect(append).not.toHaveBeenCalled();
  });

  it.each([
    ['UTF-8', LOG],
    ['UTF-16', Buffer.from(`\ufeff${LOG}`, 'utf16le')],
  ])('just within the limit is read, in %s', async (_, text) => {
    vi.stubEnv('DSDEBUG_MAX_UNPACKED_MB', String((LOG.length + 1) / MIB));
    expect((await readTable({ 'a.log.gz': gzipSync(text) })).rows.length).toBe(150_000);
  });
});
