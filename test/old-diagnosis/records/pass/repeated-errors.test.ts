import { describe, expect, it } from 'vitest';
import type { LogEvent } from '../../../../src/logs/event.ts';
import { collect, every, record } from '../../record.ts';

/** Tasks that fail, each under an id of its own, with the error that a stack trace ends with. */
function failing(error: (i: number) => string, stepS = 0.25): LogEvent[] {
  return every(stepS, 40, 60, (seconds, i) => ({
    ...record(seconds, `task t-${i} raised unexpected`),
    level: 'error',
    rest: ['Traceback (most recent call last):', '  File "loom.py", line 4', error(i)],
  }));
}
const found = (events: readonly LogEvent[]) =>
  collect([...every(0.5, 0, 40, (s, i) => record(s, `task u-${i} done`)), ...events]).errors.facts('a');

describe('errors that repeat for the same inputs', () => {
  it('are reported once, with their count', () => {
    const facts = found(failing((i) => `PatternError: no thread for pattern ${700 + (i % 4)}`));
    expect(facts).toMatchObject([{ times: 80 }]);
    expect(facts[0]?.excerpts.filter(({ text }) => text.includes('PatternError'))).toHaveLength(4);
  });
  it.each([
    ['a different input each time', (i: number) => `PatternError: no thread for pattern ${700 + i}`],
    ['no input', () => 'PatternError: no thread left'],
    ['only a source location', (i: number) => `PatternError: no thread at loom.py:${71 + (i % 4)}`],
  ])('are not reported if they name %s', (_, error) => {
    expect(found(failing(error))).toEqual([]);
  });
  it('are reported for a quoted value, even at info level if they have a stack trace', () => {
    const errors = failing(() => 'NumberFormatException: For input string: "twelve"');
    const infos = errors.map((event): LogEvent => ({ ...event, level: 'info' }));
    expect(found(infos)).toMatchObject([{ times: 80 }]);
    expect(found(infos.map((event) => ({ ...event, rest: undefined })))).toEqual([]);
  });
  it('are reported if the stack is indented', () => {
    expect(
      found(failing(() => '\tjava.lang.NumberFormatException: For input string: "twelve"')),
    ).toMatchObject([{ times: 80 }]);
  });
  it('are reported for a single input', () => {
    const facts = found(failing(() => 'PatternError: no thread for pattern 700'));
    expect(facts).toMatchObject([{ times: 80 }]);
  });
  it('are not reported for one failure that is logged in many lines', () => {
    expect(
      found(failing((i) => `PatternError: no thread for pattern ${700 + (i % 4)}`, 0.01).slice(0, 200)),
    ).toEqual([]);
  });
  it('are not reported if they are infrequent', () => {
    expect(found(failing((i) => `PatternError: no thread for pattern ${700 + (i % 4)}`, 3))).toEqual([]);
  });
});

describe('the duration of an attempt', () => {
  const errors = (text: (i: number) => string): LogEvent[] =>
    every(0.25, 40, 60, (seconds, i) => ({ ...record(seconds, text(i)), level: 'error' }));

  it('does not identify an input', () =>
    expect(found(errors((i) => `booking failed after ${5005 + (i % 4)}ms`))).toEqual([]));
  it('does not hide that the input is the same', () =>
    expect(found(errors((i) => `booking 712 failed after ${100 + i}ms`))).toMatchObject([{ times: 80 }]));
});
