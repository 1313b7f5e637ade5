import { describe, expect, it } from 'vitest';
import { expandPhrase } from '../../src/patterns/expand-phrase.ts';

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
