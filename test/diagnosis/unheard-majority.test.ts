import { describe, expect, it } from 'vitest';
import { type Logs, modelOf } from './diagnose-logs.ts';
import { member, rootsOf } from './members.ts';
import { every } from './write-log.ts';

// The log of a member that is not at fault is missing. The cases are written for this test.

const refused = (peer: string): string =>
  every(2, 50, 80, `WARN failed to connect to ${peer}: connection refused`);
const waits = (peer: string): string => every(2, 50, 80, `WARN connection to peer ${peer} timed out`);
const ALONE = every(2, 52, 80, 'WARN lost quorum');

describe('half of the members with a log are dead', () => {
  const dead = member(every(1, 2, 50, 'INFO applied batch #'), '80 INFO Starting server version 3.1.0');
  const beside = (...words: string[]): Logs => {
    const left = member(refused('kv3'), refused('kv4'), ...words);
    return { 'kv1.log': left, 'kv2.log': left, 'kv3.log': dead, 'kv4.log': dead };
  };

  it('reports their crash where the others choose a leader', () => {
    expect(rootsOf(beside('51 WARN lost leader kv3', '52 INFO elected leader kv1 at term 3'))).toEqual([
      'node-crash kv3',
      'node-crash kv4',
    ]);
  });

  it('reports their crash where the others need none, and have met a further member', () => {
    expect(
      rootsOf(
        beside(
          '2 INFO connection established to kv3:4567',
          '2 INFO connection established to 10.0.0.25:4567',
        ),
      ),
    ).toEqual(['node-crash kv3', 'node-crash kv4']);
  });

  it('reports a lost quorum where they have only met a client', () => {
    expect(rootsOf(beside('2 INFO New connection from 10.0.0.25:51234'))).toEqual(['quorum-loss kv3,kv4']);
  });

  it('reports a lost quorum where the others say so', () => {
    expect(rootsOf(beside(ALONE))).toEqual(['quorum-loss kv3,kv4']);
  });

  it('reports a lost quorum where nothing tells of a further member', () => {
    expect(rootsOf(beside())).toEqual(['quorum-loss kv3,kv4']);
  });
});

describe('one of two members with a log wakes without a quorum', () => {
  const beside = (...words: string[]): string[] =>
    rootsOf({
      'kv1.log': member(waits('kv2'), ...words),
      'kv2.log': member(
        every(1, 2, 47, 'INFO applied batch #'),
        '80.1 WARN lost connection to peer kv1: connection reset by peer',
        every(0.2, 80.1, 82, 'WARN lost quorum'),
      ),
    }).map((root) => root.split(' ')[0] ?? '');

  it('reports its pause alone where the other kept a majority', () => {
    expect(beside()).toEqual(['process-pause']);
  });

  it('reports the lost quorum where the other had none either', () => {
    expect(beside(ALONE)).toContain('quorum-loss');
  });
});

describe('a silent member whose last words were of a missing leader', () => {
  const paused = (...since: string[]): string[] =>
    modelOf({
      'kv1.log': member(waits('kv2')),
      'kv2.log': member(
        '30 WARN lost leader',
        ...since,
        '80.1 WARN lost connection to peer kv1: connection reset by peer',
      ),
    }).pauses.map(({ node }) => node.name);

  it('stood still where it had found one since', () => {
    expect(paused('30.2 INFO elected leader kv1 at term 3')).toEqual(['kv2']);
  });

  it('did not where it had found none', () => {
    expect(paused()).toEqual([]);
  });
});
