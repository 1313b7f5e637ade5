import { describe, expect, it } from 'vitest';
import { callersTestimony } from '../../src/diagnosis/links/callers-testimony.ts';
import { diagnoseLogs, modelOf, nodeNamed } from './diagnose-logs.ts';
import { member, rootsOf } from './members.ts';
import { every, log4j } from './write-log.ts';

describe('replicas that stop over a difference', () => {
  const differs = member(
    `62 ERROR Slave I/O: Got fatal error 1236 from master db1:3306 when reading data from binary log: 'connecting slave requested to start from GTID 0-1-176, which is not in the master's binlog'`,
  );
  const restarted = member(
    '55 INFO received SIGTERM',
    '60 INFO Starting server version 3.1.0',
    '61 INFO ready to accept connections',
  );

  it('point at their source where all do so after its restart', () =>
    expect(rootsOf({ 'db1.log': restarted, 'db2.log': differs, 'db3.log': differs })).toEqual([
      'state-divergence db1',
    ]));

  it('do not where one of them follows on', () =>
    expect(rootsOf({ 'db1.log': restarted, 'db2.log': differs, 'db3.log': member() })).toEqual([
      'state-divergence db2',
    ]));

  it('do not where it has run all the time', () =>
    expect(rootsOf({ 'db1.log': member(), 'db2.log': differs, 'db3.log': differs })).not.toContain(
      'state-divergence db1',
    ));
});

describe('a quiet member that one fellow gives up', () => {
  const quiet = log4j('0 INFO Starting server version 3.1.0', '1 INFO ready to accept connections');
  const givesUp = (name: string): string => `60 WARN connection to ${name}:7000 timed out`;
  const titles = (...words: string[]): string[] =>
    diagnoseLogs({ 'kv1.log': member(...words), 'kv2.log': quiet, 'kv3.log': member() }).map(
      ({ title }) => title,
    );

  it('may be gone', () =>
    expect(titles(givesUp('kv2'))).toContain('kv2 stopped logging and does not respond'));

  it('is not said to be where that fellow gives up a living one too', () =>
    expect(titles(givesUp('kv2'), givesUp('kv3'))).not.toContain('kv2 stopped logging and does not respond'));
});

describe('one warning of a loss in unknown words', () => {
  const LOST = 'WARN upstream kv1 has gone';
  const isQuoted = (second: number): boolean =>
    diagnoseLogs({
      'kv1.log': member(
        '65 WARN connection to kv2:7000 timed out',
        every(2, 2, 118, 'INFO segment # flushed'),
      ),
      'kv2.log': member(`${second} ${LOST}`, every(2, 2, 118, 'INFO segment # flushed')),
    }).some(({ evidence }) => evidence.some(({ text }) => text.includes(LOST)));

  it('counts where the other end times out about then', () => expect(isQuoted(60)).toBe(true));
  it('does not at another time', () => expect(isQuoted(30)).toBe(false));
});

describe('a server for which two callers wait in vain', () => {
  const waits = member(every(1, 40, 70, 'ERROR connection to peer kv3 timed out'));
  const testimonyWith = (stepS: number): number => {
    const model = modelOf({
      'kv1.log': waits,
      'kv2.log': waits,
      'kv3.log': member(every(stepS, 2, 118, 'INFO segment # flushed')),
    });
    return callersTestimony(model, model.outages[0]?.edges ?? [], [nodeNamed(model.input, 'kv3')]);
  };

  it('is reached where it works on at its pace', () => expect(testimonyWith(0.5)).toBeLessThan(0));
  it('need not be where it writes a line now and then', () => expect(testimonyWith(5)).toBe(0));
});

describe('the only log with lines among those of its name', () => {
  const full = log4j(every(1, 10, 20, 'ERROR write failed: No space left on device'));

  it('is of the machine whose folder holds it', () =>
    expect(rootsOf({ 'gfs1/brick.log': full, 'gfs2/brick.log': '' })).toEqual(['disk-full gfs1']));

  it('keeps its own name beside empty logs of other names', () =>
    expect(rootsOf({ 'run/brick.log': full, 'run/mailer.log': '' })).toEqual(['disk-full brick']));
});
