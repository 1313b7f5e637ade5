import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { every, log4j } from '../write-log.ts';

/** The pauses of a talkative member that is silent from second 50 on and writes `words` at second 78. */
function pausesWith(words: string, ...more: string[]): string[] {
  const work = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'INFO wove row #');
  return diagnoseLogs({
    'loom1.log': log4j(work(0, 50), `78 INFO ${words}`, work(78.5, 120), ...more),
    'loom2.log': log4j(work(0, 120)),
  })
    .filter(({ pattern, severity }) => pattern === 'process-pause' && severity === 'high')
    .map(({ title }) => title);
}

describe('a duration in unknown words', () => {
  it.each(['shuttle loop overran by 28.3 s', 'watchdog last fed PT28.3S ago', 'tick came 28300 ms behind'])(
    'tells of a pause where it is of a timer and as long as the silence: %s',
    (words) => expect(pausesWith(words)).toEqual([expect.stringContaining('loom1 was paused')]),
  );
  it('tells of none where it is of work', () => expect(pausesWith('bolt woven in 28.3 s')).toEqual([]));
  it('tells of none where it is a round figure, as timeouts are', () =>
    expect(pausesWith('shuttle loop overran by 25.0 s')).toEqual([]));
  it('tells of none where it is the time for which another was awaited', () =>
    expect(pausesWith('tick of loom2 came 28.3 s behind')).toEqual([]));
  it('tells of none where the process wrote meanwhile', () =>
    expect(pausesWith('shuttle loop overran by 28.3 s', '66 INFO wove row 0')).toEqual([]));
});
