import * as fc from 'fast-check';
import { RE2JS } from 're2js';
import { describe, expect, it } from 'vitest';
import { requiredTexts } from '#formats/logs/required-text';

const partsOf = (source: string): string[][] =>
  requiredTexts(source).map((text) => text.split(' ').filter((part) => part !== ''));

function compiled(source: string): RE2JS | undefined {
  try {
    return RE2JS.compile(source);
  } catch {
    return undefined;
  }
}

describe('requiredTexts', () => {
  it.each<[string, string[][]]>([
    ['^took \\d+ms$', [['took', 'ms']]],
    ['10\\.0\\.[0-9|)]{1,3}x', [['10.0.', 'x']]],
    ['(?i)colou?r', [['colo', 'r']]],
    ['time(?:out|r)|(?P<why>lost)+ it', [['timeout'], ['timer'], ['lost', 'it']]],
    ['a\\x41b\\p{Greek}c\\pLd[]a[:digit:]]e', [['a', 'b', 'c', 'd', 'e']]],
    ['a|.*', [['a'], []]],
    ['\\Qa|b\\E', [[]]],
  ])('of /%s/', (source, parts) => {
    expect(partsOf(source)).toEqual(parts);
  });

  it('are in every text that matches', async () => {
    const tokens = 'a a b b 1 . \\. | | ( (?: ) ) (?s) * + ? {0} {1,} { } [ ] [^a] \\x61 \\141 \\d ^ $'.split(
      ' ',
    );
    const text = (units: string[]): fc.Arbitrary<string> =>
      fc.string({ unit: fc.constantFrom(...units), maxLength: 7, size: 'max' });
    const lines = fc.array(text(['a', 'b', '1', '.', '{', ']']), { minLength: 20, maxLength: 20 });
    await fc.assert(
      fc.property(text(tokens), lines, (source, some) => {
        const regex = compiled(source);
        const hasParts = (line: string): boolean =>
          partsOf(source).some((parts) => parts.every((part) => line.includes(part)));
        return regex === undefined || some.filter((line) => regex.test(line)).every(hasParts);
      }),
      { numRuns: 3_000 },
    );
  });
});
