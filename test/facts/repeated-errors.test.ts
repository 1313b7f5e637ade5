import { describe, expect, it } from 'vitest';
import type { LogEvent } from '../../src/logs/event.ts';
import { every, factsOf, record } from './record.ts';

/** Tasks that fail, each under an id of its own, with the error that a stack trace ends with. */
function failing(error: (i: number) => string, stepS = 0.25): LogEvent[] {
  return every(stepS, 40, 60, (seconds, i) => ({
    ...record(seconds, `task t-${i} raised unexpected`),
    level: 'error',
    rest: ['Traceback (most recent call last):', '  File "loom.py", line 4', error(i)],
  }));
}
const found = (events: readonly LogEvent[]) =>
  factsOf('repeated-error', [...every(0.5, 0, 40, (s, i) => record(s, `task u-${i} done`)), ...events]);

describe('errors that say the same of the same things again and again', () => {
  it('are told once, with how many things and how often', () => {
    const facts = found(failing((i) => `PatternError: no thread for pattern ${700 + (i % 4)}`));
    expect(facts).toMatchObject([{ times: 80 }]);
    expect(facts[0]?.excerpts.filter(({ text }) => text.includes('PatternError'))).toHaveLength(4);
  });
  it.each([
    ['other things each time', (i: number) => `PatternError: no thread for pattern ${700 + i}`],
    ['nothing in particular', () => 'PatternError: no thread left'],
    [
      'where in the program they happened',
      (i: number) => `PatternError: no thread at loom.py:${71 + (i % 4)}`,
    ],
  ])('are none where they speak of %s', (_, error) => {
    expect(found(failing(error))).toEqual([]);
  });
  it('are told where a value without a number in it cannot be read, if only as news with its stack', () => {
    const errors = failing(() => 'NumberFormatException: For input string: "twelve"');
    const infos = errors.map((event): LogEvent => ({ ...event, level: 'info' }));
    expect(found(infos)).toMatchObject([{ times: 80 }]);
    expect(found(infos.map((event) => ({ ...event, rest: undefined })))).toEqual([]);
  });
  it('are told where the stack is indented', () => {
    expect(
      found(failing(() => '\tjava.lang.NumberFormatException: For input string: "twelve"')),
    ).toMatchObject([{ times: 80 }]);
  });
  it('are not many where they speak of one thing alone', () => {
    const facts = found(failing(() => 'PatternError: no thread for pattern 700'));
    expect(facts).toMatchObject([{ times: 80 }]);
  });
  it('are none where one failure is told in many lines', () => {
    expect(
      found(failing((i) => `PatternError: no thread for pattern ${700 + (i % 4)}`, 0.01).slice(0, 200)),
    ).toEqual([]);
  });
  it('are none where each comes now and then', () => {
    expect(found(failing((i) => `PatternError: no thread for pattern ${700 + (i % 4)}`, 3))).toEqual([]);
  });
});

describe('how long a try took', () => {
  const errors = (text: (i: number) => string): LogEvent[] =>
    every(0.25, 40, 60, (seconds, i) => ({ ...record(seconds, text(i)), level: 'error' }));

  it('is no thing that fails', () =>
    expect(found(errors((i) => `booking failed after ${5005 + (i % 4)}ms`))).toEqual([]));
  it('does not hide that the thing is the same', () =>
    expect(found(errors((i) => `booking 712 failed after ${100 + i}ms`))).toMatchObject([{ times: 80 }]));
});
