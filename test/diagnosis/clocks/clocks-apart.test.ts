import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs, modelOf } from '../diagnose-logs.ts';
import { member } from '../members.ts';
import { every, redis } from '../write-log.ts';

// Clocks differ by a second or two, and nothing in the logs shows it. The cases are written for this test.

const paused = (logs: Logs): string[] => modelOf(logs).pauses.map(({ node }) => node.name);
const reset = (atS: number, peer: string): string =>
  `${atS} WARN lost connection to peer ${peer}: connection reset by peer`;
const timeout = (atS: number, peer: string): string => `${atS} WARN connection to peer ${peer} timed out`;

describe('a member that tells later than its fellows', () => {
  const broken = (atS: number): Logs => ({
    'kv1.log': member(reset(50, 'kv3')),
    'kv2.log': member(reset(50, 'kv3')),
    'kv3.log': member(reset(atS, 'kv1'), reset(atS, 'kv2')),
  });

  it('did not stand still where it tells the same of their link two seconds later', () => {
    expect(paused(broken(52.01))).toEqual([]);
  });

  it('stood still where they timed out, and it finds the link closed two seconds later', () => {
    const waited = member(timeout(50, 'kv3'));
    expect(paused({ ...broken(52.01), 'kv1.log': waited, 'kv2.log': waited })).toEqual(['kv3']);
  });

  const elections = (ofKv3: string, toldS: number): Logs => ({
    'kv1.log': member(`${toldS} INFO became leader at term 3`),
    'kv2.log': member(),
    'kv3.log': member(`20.1 INFO ${ofKv3}`, '60.1 INFO became follower at term 4'),
  });

  it('was not deposed in a pause where it had only told of the election of another', () => {
    expect(paused(elections('elected leader kv1 at term 3', 21))).toEqual([]);
  });

  it('was where it had led itself', () => {
    expect(paused(elections('became leader at term 2', 45))).toEqual(['kv3']);
  });
});

describe('connections that break before the last record of a process', () => {
  const summary = (lostS: number): string | undefined =>
    diagnoseLogs({
      'kv1.log': member(reset(lostS, 'kv3')),
      'kv2.log': member(reset(lostS, 'kv3')),
      'kv3.log': member(every(1, 2, 51, 'INFO applied batch #'), '70 INFO Starting server version 3.1.0'),
    }).find(({ pattern }) => pattern === 'node-crash')?.summary;

  it('tell of its death where that is a second later', () => {
    expect(summary(49)).toContain('lost contact with it');
  });

  it('do not where it wrote on for long', () => {
    expect(summary(40)).not.toContain('lost contact with it');
  });
});

describe('a watcher that tells of the old leader', () => {
  const leaders = (toldS: number): string[] =>
    modelOf({
      'cache1.log': redis(7)('0 M * Ready to accept connections'),
      'cache2.log': redis(8)('50 M * MASTER MODE enabled'),
      'watch.log': redis(9)(`${toldS} X # +elected-leader master main cache1 6379`),
    }).leadership.reigns.map(({ leader }) => leader.name);

  it.each([49, 51])(
    'at second %d does not make it the successor of who took the lead at second 50',
    (toldS) => {
      expect(leaders(toldS)).toEqual(['cache1', 'cache2']);
    },
  );
});
