import { describe, expect, it } from 'vitest';
import { findCounterLists, parseCounters } from '../../../src/logs/fields/counter-lists.ts';
import { endOf, has, IS_CLOCK, MAX_TEXT, splitWords, startOf } from '../../../src/logs/fields/words.ts';

function wordsIn(whole: string, traits?: number): string[] {
  const { text, words } = splitWords(whole);
  return words
    .filter((word) => traits === undefined || has(word, traits))
    .map((word) => text.slice(startOf(word), endOf(word)));
}

describe('splitting a text into words', () => {
  it.each([
    ['put ok (lag=-1.5, node1:2379).', ['put', 'ok', 'lag', '-1.5', 'node1:2379', '.']],
    ['sku="red apple"', ['sku', '"', 'red', 'apple', '"']],
    ['40 => 39 → 38', ['40', '=>', '39', '→', '38']],
    ['GET /orders?id=7&page=2', ['GET', '/orders', '?id', '7', '&page', '2']],
    ['任务job-17完成 12µs', ['任务job-17', '完成', '12µs']],
    ['', []],
  ])('splits %j', (text, words) => {
    expect(wordsIn(text)).toEqual(words);
  });

  it('cuts a long text', () => {
    expect(wordsIn('a '.repeat(5000))).toHaveLength(MAX_TEXT / 2);
  });

  it.each([
    ['merged clock={a:1, b:2} ok', '{a:1, b:2}'],
    ['vv=map[a:1 b:2]', '[a:1 b:2]'],
    ['state vector is [1,0,3]', '[1,0,3]'],
    ['sent (vc a=1,b=2)', 'a=1,b=2'],
  ])('keeps the clock in %j in one piece', (text, clock) => {
    expect(wordsIn(text, IS_CLOCK)).toEqual([clock]);
  });

  it.each(['voters=[1,2,3]', 'clock (drift 12)', 'svc a=1,b=2', 'clock [1234]'])(
    'finds no clock in %j',
    (text) => {
      expect(wordsIn(text, IS_CLOCK)).toEqual([]);
    },
  );
});

describe('lists of counters', () => {
  it('are named by the word before them', () => {
    expect(findCounterLists('acks={b:2, a:1} sent')).toContainEqual({
      name: 'acks',
      start: 5,
      end: 15,
      isClock: false,
    });
  });

  it.each([
    ['acks', '{"b": 2, "a": 1, "c": 0}', 'a:1,b:2'],
    ['clock', '<a=>1>', 'a:1'],
    ['acks', '{a:1}', undefined],
    ['clock', '{a:1, b:x}', undefined],
  ])('reads %s %s as %s', (name, text, counters) => {
    expect(parseCounters(name, text)).toBe(counters);
  });
});
