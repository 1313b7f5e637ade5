import { describe, expect, it } from 'vitest';
import { addressesIn } from '../../src/topology/address.ts';
import { diagnoseLogs, evidenceOf, type Logs, nodeNamed } from '../synthetic/diagnose-logs.ts';
import { every, log4j, zookeeper } from '../synthetic/write-log.ts';

// Logs that are fetched by time lack the start, where a node says who it is. The cases are written for this test.

const hostsOf = (logs: Logs, name: string): string[] => [...nodeNamed(evidenceOf(logs), name).hosts];

describe('the address of a member', () => {
  const ensemble = (line: string): Logs => ({
    'ash.log': zookeeper(1)('1 INFO [main:QuorumPeer@1] - FOLLOWING'),
    'elm.log': zookeeper(2)(`1 INFO ${line}`),
  });

  it('is the one that its leader tells beside its id', () => {
    const line = '[main:LearnerHandler@510] - Follower sid: 1 : info : 10.0.7.41:2888:3888:participant';
    expect(hostsOf(ensemble(line), 'ash')).toEqual(['10.0.7.41']);
  });

  it('is the one that its listening thread is named after', () => {
    expect(hostsOf(ensemble('[ListenerHandler-/10.0.7.9:3888:Listener@1] - Received'), 'elm')).toEqual([
      '10.0.7.9',
    ]);
  });

  it('is not the one that a thread which serves another is named after', () => {
    expect(hostsOf(ensemble('[LearnerHandler-/10.0.7.9:41730:Learner@1] - Received'), 'elm')).toEqual([]);
  });

  const bricks = (ofOther: number): Logs => ({
    'store1.log': log4j('0 INFO options: listen-port=49154', '1 INFO allowed 10.0.7.41'),
    'store2.log': log4j(`0 INFO options: listen-port=${ofOther}`),
    'mount.log': log4j('9 WARN server 10.0.7.41:49154 has not responded'),
  });

  it('is the one at which a port is called that it alone serves', () => {
    expect(hostsOf(bricks(50200), 'store1')).toEqual(['10.0.7.41']);
  });

  it('is not where its fellow serves the same', () => {
    expect(hostsOf(bricks(49154), 'store1')).toEqual([]);
  });

  const numbered = (...names: string[]): Logs =>
    Object.fromEntries(
      names.map((name) => [`${name}.log`, log4j('1 INFO slots of 10.0.0.1 and 10.0.0.2 are in order')]),
    );

  it('goes by its number where that is its own', () => {
    expect(hostsOf(numbered('shard-a1', 'shard-a2'), 'shard-a1')).toEqual(['10.0.0.1']);
  });

  it('does not where a fellow bears the same', () => {
    expect(hostsOf(numbered('shard-a1', 'shard-a2', 'shard-b1', 'shard-b2'), 'shard-a1')).toEqual([]);
  });

  it('is no version of four parts', () => {
    expect(addressesIn('java.version=17.0.4.1 host=10.0.4.1').map(({ host }) => host)).toEqual(['10.0.4.1']);
  });
});

describe('an empty log', () => {
  const culprits = (trouble: string, empty: string): string[] | undefined =>
    diagnoseLogs({
      'shop.log': log4j(every(1, 0, 150, 'INFO page served'), every(1, 60, 90, `ERROR ${trouble}`)),
      [empty]: '',
    })[0]?.culprits;

  it('is of the server that clients speak of by its kind', () => {
    expect(culprits('Cache skipped: Command timed out', 'redis.log')).toEqual(['redis']);
  });

  it('is of the member that a monitor names', () => {
    expect(culprits('replica lagging host=db2', 'db2.log')).toEqual(['db2']);
  });

  it.each(['error.log', 'redis-exporter.log'])('is of nobody as %s', (file) => {
    expect(culprits('Cache skipped after error: Command timed out', file)).toEqual(['shop']);
  });
});
