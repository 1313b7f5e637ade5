import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type BlockBytes, caselessSearches } from '../../../src/logs/indexing/byte-search.ts';

const blockOf = (line: string): BlockBytes => ({ offset: 0, bytes: Buffer.from(line), encoding: 'latin1' });
const text = (minLength: number, maxLength: number): fc.Arbitrary<string> =>
  fc.string({ unit: fc.constantFrom(...'aAbB1.'), minLength, maxLength, size: 'max' });

describe.each([
  ['has a rare byte', Buffer.from('aaaa....')],
  ['has only common bytes', Buffer.from('ab1.')],
])('a caseless search for a word that %s', (_, sample) => {
  it('finds the first occurrence from each position', () => {
    fc.assert(
      fc.property(text(0, 200), text(2, 5), fc.array(fc.nat(200)), (line, word, positions) => {
        const [search] = caselessSearches([word], sample);
        const block = blockOf(line);
        for (const from of positions) {
          const at = line.toLowerCase().indexOf(word.toLowerCase(), from);
          expect(search?.(block, from)).toBe(at < 0 ? line.length : at);
        }
      }),
      { numRuns: 500 },
    );
  });

  it('finds a long word by its start', () => {
    const word = 'ab1'.repeat(100);
    expect(caselessSearches([word], sample)[0]?.(blockOf(`id=${word.toUpperCase()}`), 0)).toBe(3);
  });
});
