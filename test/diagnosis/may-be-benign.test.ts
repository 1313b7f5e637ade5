// What planned work and idleness look like too is told, and is no alarm; the logs are written for the tests.
import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { every, log4j } from './write-log.ts';

const start = (second: number): string =>
  `${second} INFO Starting server version 2.1\n${second + 0.2} INFO ready to accept connections`;
const work = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'INFO wove row #');
const refused = (fromS: number, toS: number): string =>
  every(0.4, fromS, toS, 'ERROR call to loom1 failed: connection refused');

/** The severity of the death of a member that writes last at second 50 and starts again at `backS`. */
function severityWith(backS: number, own: string, others: string): string | undefined {
  return diagnoseLogs({
    'loom1.log': log4j(start(0), work(1, 50), start(backS), work(backS + 1, 120), own),
    'loom2.log': log4j(start(0), work(1, 120), others),
  }).find(({ pattern }) => pattern === 'node-crash')?.severity;
}

describe('a process that ends without a goodbye', () => {
  it('is no alarm where it is back at once, as after a restart', () =>
    expect(severityWith(51, '', refused(50, 51))).toBe('medium'));
  it('is an alarm where others missed it for long', () =>
    expect(severityWith(75, '', refused(50, 75))).toBe('critical'));
  it('is an alarm where its next start says that it had crashed', () =>
    expect(severityWith(51, '51.1 WARN recovering after a crash', refused(50, 51))).toBe('critical'));
});

describe('a process that is back at once after rare last words, where those for its start are not known', () => {
  const opens = (second: number): string =>
    `${second} INFO loom wakes, build 2.1\n${second + 0.01} INFO warp threaded\n${second + 0.02} INFO shuttle wound`;
  const patternsWith = (own: string): string[] =>
    diagnoseLogs({
      'loom1.log': log4j(
        opens(0),
        work(1, 50),
        '50.2 INFO the reed is at rest',
        opens(51),
        own,
        work(52, 120),
      ),
      'loom2.log': log4j(opens(0), work(1, 120), refused(50.3, 51)),
    }).map(({ pattern }) => pattern);

  it('is taken to have said goodbye', () => expect(patternsWith('')).not.toContain('node-crash'));
  it('has crashed where its next start says so', () =>
    expect(patternsWith('51.1 WARN recovering after a crash')).toContain('node-crash'));
});

describe('members of software that writes nothing when it is stopped on purpose', () => {
  const opens = (second: number): string => `${second} INFO Starting quorum peer\n${start(second + 0.1)}`;
  const lost = (name: string, fromS: number, toS: number, how = 'connection refused'): string =>
    every(0.4, fromS, toS, `ERROR call to ${name} failed: ${how}`);
  const firstWith = (own: string, others: string) =>
    diagnoseLogs({
      'loom1.log': log4j(opens(0), work(1, 50), own),
      'loom2.log': log4j(opens(0), work(1, 120), others),
      'loom3.log': log4j(opens(0), work(1, 120), others),
    })[0];
  const back = `${opens(90)}\n${work(91, 120)}`;

  it('raise a question where one is away for a while', () =>
    expect(firstWith(back, lost('loom1', 50, 90))).toMatchObject({
      title: 'loom1 crashed or was restarted',
      role: 'root-cause',
      severity: 'medium',
    }));
  it('raise an alarm where it does not come back', () =>
    expect(firstWith('', lost('loom1', 50, 120))?.severity).toBe('critical'));
  it('raise an alarm where it closed no connections', () =>
    expect(firstWith(back, lost('loom1', 55, 90, 'connection timed out'))?.severity).toBe('critical'));

  const inTurn = (lastWords: string) =>
    diagnoseLogs({
      'loom1.log': log4j(opens(0), '2 INFO became leader at term 1', work(1, 50), back),
      'loom2.log': log4j(opens(0), work(1, 54), lost('loom1', 50, 54), back, lost('loom3', 90.5, 92)),
      'loom3.log': log4j(opens(0), work(1, 58), lost('loom2', 54, 58), lastWords, opens(92), work(93, 120)),
    })[0];

  it('raise a question where all go in turn and come back', () =>
    expect(inTurn('')).toMatchObject({ pattern: 'quorum-loss', severity: 'medium' }));
  it('raise an alarm where one of them panicked', () =>
    expect(inTurn('58 FATAL panic: index out of range')).toMatchObject({
      pattern: 'quorum-loss',
      severity: 'critical',
    }));
});
