import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { WordFinder } from '#catalog/signals/phrase-index';

/** `word@end` of each word found in a text, in the order of the reports. */
function found(words: readonly string[], text: string): string[] {
  const codes = Uint16Array.from({ length: text.length }, (_, i) => text.charCodeAt(i));
  const reports: string[] = [];
  new WordFinder(words).search(codes, codes.length, (index, end) => reports.push(`${words[index]}@${end}`));
  return reports;
}

describe('search', () => {
  it('reports the end position of each word', () => {
    expect(found(['lost', 'leader lost'], 'lost: the leader lost it')).toEqual([
      'lost@4',
      'leader lost@21',
      'lost@21',
    ]);
  });

  it('ignores a mere suffix of a word', () => {
    expect(found(['leader lost', 'no quorum', 'oops'], 'reader lost; quorum; ops')).toEqual([]);
    expect(found(['leader lost'], 'eader lost')).toEqual([]);
  });

  it('agrees with a naive search, longest word first and equal words in order', async () => {
    const word = fc.stringMatching(/^[abß€]{3,12}$/);
    await fc.assert(
      fc.property(fc.array(word, { maxLength: 12 }), fc.array(word, { maxLength: 6 }), (words, others) => {
        const text = [...words, ...others].reverse().join('');
        const longestFirst = [...words].sort((a, b) => b.length - a.length);
        const expected: string[] = [];
        for (let end = 1; end <= text.length; end++)
          for (const each of longestFirst)
            if (text.slice(0, end).endsWith(each)) expected.push(`${each}@${end}`);
        expect(found(words, text)).toEqual(expected);
      }),
    );
  });
});
