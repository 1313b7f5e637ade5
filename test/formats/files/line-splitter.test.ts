import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LineSplitter } from '#formats/files/line-splitter';

/** Feeds text in pieces of the given sizes, over and over, as a reader would: each piece in the same memory. */
function split(
  bytes: Buffer,
  sizes: readonly number[],
  maxLineBytes = 1000,
): { texts: string[]; splitter: LineSplitter } {
  const texts: string[] = [];
  const splitter = new LineSplitter((text) => void texts.push(text), maxLineBytes);
  const memory = Buffer.alloc(64);
  for (let at = 0, turn = 0; at < bytes.length; turn++) {
    const length = bytes.copy(memory, 0, at, at + (sizes[turn % sizes.length] ?? 1));
    splitter.push(memory.subarray(0, length));
    at += length;
  }
  splitter.end();
  return { texts, splitter };
}

const sizes = fc.array(fc.integer({ min: 1, max: 64 }), { minLength: 1, maxLength: 5 });
const line = fc
  .string({ unit: 'grapheme', maxLength: 40 })
  .map((text) => text.replace(/^[\0\ufeff]+|[\r\n]/g, ''));

describe('LineSplitter', () => {
  it('gives the same lines for any chunk boundaries', async () => {
    await fc.assert(
      fc.property(fc.array(line, { maxLength: 20 }), sizes, fc.boolean(), (lines, pieces, ended) => {
        const text = lines.join('\n') + (ended && lines.length > 0 ? '\n' : '');
        const wanted = ended ? lines : lines.slice(0, lines.at(-1) === '' ? -1 : undefined);
        expect(split(Buffer.from(text), pieces).texts).toEqual(wanted);
      }),
      { numRuns: 200 },
    );
  });

  it('never gives more than the limit, whatever the bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 400 }), sizes, (bytes, pieces) => {
        const { texts, splitter } = split(Buffer.from(bytes), pieces, 16);
        expect(texts.every((text) => text.length <= 16)).toBe(true);
        expect(splitter.lines).toBe(texts.length);
      }),
      { numRuns: 200 },
    );
  });
});
