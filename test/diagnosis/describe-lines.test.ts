import { describe, expect, it } from 'vitest';
import { describeLines, quoteMessage } from '../../src/diagnosis/describe-lines.ts';
import { says, stream } from './observe.ts';

const HEADER = '2026-11-20 10:00:00,000 ERROR ';

describe('describeLines', () => {
  const db = stream('db');
  const full = (second: number) => says(second, db, 'no-space', [], { text: `${HEADER}No space left.` });

  it('quotes a single line with its time', () =>
    expect(describeLines([full(1)], 1)).toBe('At 10:00:01, db logged "No space left"'));

  it('counts several lines and quotes the first', () =>
    expect(describeLines([full(1), full(30)], 6)).toBe(
      'From 10:00:01 to 10:00:30, db logged 6 lines such as "No space left"',
    ));
});

describe('quoteMessage', () => {
  it.each(['"deadlock detected"', '{"message":"deadlock detected"}'])('adds the error field %s', (err) => {
    const text = `{"level":"error","time":"2026-11-20T10:00:00Z","err":${err},"msg":"transfer failed"}`;
    expect(quoteMessage({ text })).toBe('"transfer failed: deadlock detected"');
  });

  it('keeps the matched phrase of a long message', () => {
    const text = `${HEADER}${'while writing a segment '.repeat(9)}no space left on device`;
    const quote = quoteMessage({ text, words: 'no space left' });
    expect(quote).toMatch(/^"….*no space left on device"$/);
    expect(quote.length).toBeLessThanOrEqual(82);
  });

  it('masks a secret wherever the cut falls', () => {
    for (let padding = 0; padding < 80; padding++) {
      const text = `${HEADER}login with password: hunter2secret ${'x'.repeat(padding)} was denied`;
      expect(quoteMessage({ text, words: 'was denied' })).not.toContain('secret');
    }
  });
});
