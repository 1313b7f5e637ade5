import { describe, expect, it } from 'vitest';
import { NameWords } from '../../src/system/name-words.ts';

describe('the words that may contain a name', () => {
  it.each([
    ['lost DB1, then db1.lan.', ['db1', 'db1.lan']],
    ['from a to b', ['a']],
    ['"@timestamp":1, rabbit@mq2 is down', ['rabbit@mq2']],
    ['worker-7-db1-45423 left', ['worker-7-db1-45423']],
    ['mydb1 is not one of them', []],
  ])('in %s', (text, expected) => {
    const words = new NameWords();
    for (const name of ['db1', 'a']) words.expect(name);
    const found = words.findIn(text);
    expect(found.map(({ word }) => word)).toEqual(expected);
    expect(found.map(({ start, end }) => text.slice(start, end).toLowerCase())).toEqual(expected);
  });
});
