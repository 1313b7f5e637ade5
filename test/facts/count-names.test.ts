import { describe, expect, it } from 'vitest';
import { scanFields } from '../../src/facts/text-fields.ts';

function namesIn(text: string): string[] {
  const names: string[] = [];
  scanFields(text, { number: (name) => names.push(name), word: () => undefined });
  return names;
}

describe('a number before a word of waiting', () => {
  it.each([
    ['tube render: 38 ready', 'render ready'],
    ['12 jobs pending', 'pending'],
  ])('is a count of what waits in "%s"', (text, name) => {
    expect(namesIn(text)).toEqual([name]);
  });

  it.each(['job 17 queued', 'job=17 queued', 'job 17 not ready'])(
    'is the id of one thing in "%s"',
    (text) => {
      expect(namesIn(text)).toEqual(['job']);
    },
  );
});
