import { describe, expect, it } from 'vitest';
import { expandPhrase, PhraseError, parsePhrase } from '#catalog/patterns/phrase';

it.each([
  ['a \\<ms> \\... b', 'a <ms> ... b'],
  ['path c:\\\\temp', 'path c:\\temp'],
  ['if a < b', 'if a < b'],
  ['Two  SPACES', 'two spaces'],
])('%j is the literal text %j', (source, text) => {
  expect(parsePhrase(source).segments).toEqual([
    { parts: [{ kind: 'text', text }], wordStart: true, wordEnd: true },
  ]);
});

it('treats white space next to a gap as a word boundary', () => {
  expect(parsePhrase('lost ...<peer>!').segments).toEqual([
    { parts: [{ kind: 'text', text: 'lost' }], wordStart: true, wordEnd: true },
    {
      parts: [
        { kind: 'capture', capture: 'peer' },
        { kind: 'text', text: '!' },
      ],
      wordStart: false,
      wordEnd: true,
    },
  ]);
});

it.each([
  ['took <secs>', /unknown capture <secs>; valid captures are <ms>.* write \\< for a literal </],
  ['ab', /at least 3 consecutive/],
  ['   a', /at least 3 consecutive/],
  ['', /text before the first|both sides/],
  ['<peer> ... down', /text before the first/],
  ['starting ...', /text on both sides of \.\.\.; write \\\.\.\. for three literal dots/],
  ['... starting', /text on both sides/],
  ['from <peer><n>', /two captures without text between/],
])('%j is refused', (source, message) => {
  expect(() => parsePhrase(source)).toThrow(PhraseError);
  expect(() => parsePhrase(source)).toThrow(message);
});

describe('a phrase with choices', () => {
  it('expands to every combination', () => {
    expect(expandPhrase('{no|lost} {leader|primary}').sort()).toEqual([
      'lost leader',
      'lost primary',
      'no leader',
      'no primary',
    ]);
  });

  it('may choose between texts of several words, captures and gaps', () => {
    expect(expandPhrase('{could not|cannot} find ... {<peer>|a leader}')).toHaveLength(4);
    expect(expandPhrase('lost {the|...} leader')).toEqual(['lost the leader', 'lost ... leader']);
  });

  it('expands two equal choices independently', () => {
    expect(new Set(expandPhrase('{a|b} to {a|b}'))).toEqual(
      new Set(['a to a', 'b to a', 'a to b', 'b to b']),
    );
  });

  it('keeps `$&` in a choice as it is', () => {
    expect(expandPhrase('x {$&|$1}')).toEqual(['x $&', 'x $1']);
  });
});

describe('a phrase without choices', () => {
  it.each(['no leader', 'Members {size:<n>', 'added {', '{"code":11600}', 'a | b', '{}', '{|}', '{a}'])(
    'expands to itself: %s',
    (phrase) => {
      expect(expandPhrase(phrase)).toEqual([phrase]);
    },
  );
});
