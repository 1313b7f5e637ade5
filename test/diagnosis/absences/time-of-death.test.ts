// When a process that wrote no last words died, and how exactly that is told; the logs are written for the tests.
import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { atSecond, every, log4j } from '../write-log.ts';

const start = (second: number): string =>
  `${second} INFO Starting server version 2.1\n${second + 0.2} INFO ready to accept connections`;
const work = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'INFO wove row #');
const seldom = '40 INFO snapshot saved';

/** The death of loom1, which starts again at second 130. */
function deathWith(own: string, second: string, third = '') {
  const death = diagnoseLogs({
    'loom1.log': log4j(start(0), own, start(130), '130.3 WARN recovering after a crash'),
    'loom2.log': log4j(start(0), every(4, 1, 160, 'INFO spool changed'), second),
    'loom3.log': log4j(start(0), every(4, 1, 160, 'INFO spool changed'), third),
  }).find(({ pattern }) => pattern === 'node-crash');
  if (!death) throw new Error('no crash was found');
  return { ...death, second: Math.round((Date.parse(death.start ?? '') - atSecond(0)) / 1_000) };
}

describe('the death of a quiet process', () => {
  const givenUp = '100 WARN loom1 is unreachable';
  const refused = '100 ERROR call to loom1 failed: connection refused';

  it('lies between its last record and the word of a failure detector', () => {
    const { summary, recommendations = [], next_steps = [] } = deathWith(seldom, givenUp);
    expect(summary).toContain('between 10:00:40 and 10:01:40 and restarted at 10:02:10');
    expect(recommendations[0]).toContain('exited between 10:00:40 and 10:01:40');
    expect(next_steps[0]?.arguments.since).toBe('2026-11-20T10:00:40.000Z');
  });
  it('lies before its next start where nobody missed it', () =>
    expect(deathWith(seldom, '').summary).toContain('between 10:00:40 and 10:02:10'));
  it('lies before one caller was refused, who may not have called for long', () =>
    expect(deathWith(seldom, refused).summary).toContain('between'));
  it('is at the moment in which a connection was reset', () => {
    const { summary, recommendations = [] } = deathWith(seldom, '100 WARN loom1: connection reset by peer');
    expect(summary).toContain('restarted 30 s later');
    expect(recommendations[0]).toContain('exited at 10:01:40');
  });
  it('is at the moment in which several callers were refused', () =>
    expect(deathWith(seldom, refused, refused).summary).not.toContain('between'));
  it('is not left open where its last record is recent', () =>
    expect(deathWith('95 INFO snapshot saved', givenUp).summary).not.toContain('between'));

  it('is not at its last record where callers that were refused then got through', () => {
    const late =
      '39.8 ERROR call to loom1 failed: connection refused\n40.2 INFO Connection with loom1 activated';
    expect(deathWith(seldom, `${late}\n${refused}`).second).toBe(100);
  });

  it('is dated by new trouble that names nobody, before it is named', () => {
    const { second, evidence } = deathWith(seldom, `88 WARN connection reset by peer\n${givenUp}`);
    expect(second).toBe(88);
    expect(evidence.map(({ note }) => note)).toContain('first sign of the crash');
  });
  it('is at resets that name nobody, where those who then are refused together all had one', () => {
    const both = `94 WARN connection reset by peer\n${refused}`;
    expect(deathWith(seldom, both, both).second).toBe(94);
    expect(deathWith(seldom, both, refused).second).toBe(100);
  });
  const tookOver = '88 INFO Switching to state: MASTER';
  it('is dated by another that takes over, where nobody ever names it', () =>
    expect(deathWith(seldom, tookOver).summary).toContain('between 10:00:40 and 10:01:28'));
  it('is not dated so where it wrote every few seconds until its end', () =>
    expect(deathWith(every(6, 4, 41, 'INFO snapshot saved'), tookOver).second).toBe(40));
  it('is not dated by trouble that was there before', () =>
    expect(
      deathWith(seldom, `60 WARN connection reset by peer\n88 WARN connection reset by peer\n${givenUp}`)
        .second,
    ).toBe(100));
});

describe('the death of a talkative process that is missed late', () => {
  const givenUp = '100 WARN loom1 is unreachable';
  const deathBeside = (fellow: string): number => {
    const death = diagnoseLogs({
      'loom1.log': log4j(start(0), work(1, 60), start(130), work(131, 160)),
      'loom2.log': log4j(start(0), fellow, givenUp),
      'loom3.log': log4j(start(0), every(4, 1, 160, 'INFO spool changed'), givenUp),
    }).find(({ pattern }) => pattern === 'node-crash');
    return Math.round((Date.parse(death?.start ?? '') - atSecond(0)) / 1_000);
  };

  it('is when its next record was due', () => expect(deathBeside(work(1, 160))).toBe(60));
  it('is not where a fellow that lived on fell silent with it', () =>
    expect(deathBeside(`${work(1, 60)}\n${work(131, 160)}`)).toBe(100));
});

describe('two of three quiet members that start again', () => {
  /** loom1 writes last at second 40 and is back at 44; loom2 writes last at 41. */
  const patternsWith = (backS: number) =>
    diagnoseLogs({
      'loom1.log': log4j(
        start(0),
        '1 INFO became leader',
        seldom,
        start(44),
        '44.3 WARN recovering after a crash',
      ),
      'loom2.log': log4j(
        start(0),
        '1 INFO voted for loom1',
        '41 INFO snapshot saved',
        start(backS),
        `${backS + 0.3} WARN recovering after a crash`,
      ),
      'loom3.log': log4j(start(0), '1 INFO voted for loom1', every(4, 1, 160, 'INFO spool changed')),
    }).map(({ pattern }) => pattern);

  it('are a lost quorum where both must have been away at once', () =>
    expect(patternsWith(44.5)).toContain('quorum-loss'));

  it('are none where one may have run until long after the other was back', () =>
    expect(patternsWith(100)).not.toContain('quorum-loss'));
});
