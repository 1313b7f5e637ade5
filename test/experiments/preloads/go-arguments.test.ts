import { expect, it } from 'vitest';
import { flagsIn, testArgumentsIn, wordsOf } from '#experiments/preloads/go/arguments';

it.each([
  ['test', 'test ADDED'],
  ['test -run A ./... -v', 'test -run A -v ADDED ./...'],
  ['test --count=2 a b -test.timeout 1s', 'test --count=2 -test.timeout 1s ADDED a b'],
  ['-C sub test .', 'test -C sub ADDED .'],
  ['test . -own value -race', 'test -race ADDED . -own value'],
  ['test -own . -v', 'test -v ADDED -own .'],
  ['test . -v word -race', 'test -v ADDED . word -race'],
  ['test . -args -v', 'test ADDED . -args -v'],
])('puts a flag into "go %s" where Go reads it last', (given, expected) => {
  expect(wordsOf(testArgumentsIn(given.split(' ')), 'ADDED').join(' ')).toBe(expected);
});

it.each(['build test', 'help test', '-C test build', 'tool test2json'])('leaves "go %s" alone', (given) => {
  expect(testArgumentsIn(given.split(' '))).toBeUndefined();
});

it('reads GOFLAGS with its quotes', () => {
  expect(flagsIn(`-trimpath  '-exec=a b' -p=2`).map(({ name, value }) => [name, value])).toEqual([
    ['trimpath', 'true'],
    ['exec', 'a b'],
    ['p', '2'],
  ]);
});
