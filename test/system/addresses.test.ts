import { describe, expect, it } from 'vitest';
import { addressesIn } from '../../src/system/address.ts';
import { diagnoseLogs, evidenceOf, type Logs, nodeNamed } from '../synthetic/diagnose-logs.ts';
import { every, log4j, zookeeper } from '../synthetic/write-log.ts';

const hostsOf = (logs: Logs, name: string): string[] => [...nodeNamed(evidenceOf(logs), name).hosts];

describe('the address of a member', () => {
  const ensemble = (line: string): Logs => ({
    'ash.log': zookeeper(1)('1 INFO [main:QuorumPeer@1] - FOLLOWING'),
    'elm.log': zookeeper(2)(`1 INFO ${line}`),
  });

  it('is the one that its leader logs with its id', () => {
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

  it('is not guessed from a port or from the number in its name', () => {
    const logs = {
      'store1.log': log4j('0 INFO options: listen-port=49154'),
      'store2.log': log4j('0 INFO options: listen-port=50200'),
      'mount.log': log4j('9 WARN servers 10.0.7.1:49154 and 10.0.7.2:50200 have not responded'),
    };
    expect(hostsOf(logs, 'store1')).toEqual([]);
  });

  it('is no version of four parts', () => {
    expect(addressesIn('java.version=17.0.4.1 host=10.0.4.1').map(({ host }) => host)).toEqual(['10.0.4.1']);
  });
});

describe('an empty log', () => {
  const culprits = (error: string, empty: string): string[] | undefined =>
    diagnoseLogs({
      'shop.log': log4j(every(1, 0, 150, 'INFO page served'), every(1, 60, 90, `ERROR ${error}`)),
      [empty]: '',
    })[0]?.culprits;

  it('belongs to the server that clients refer to by its kind', () => {
    expect(culprits('Cache skipped: Command timed out', 'redis.log')).toEqual(['redis']);
  });

  it('is of the member that a monitor names', () => {
    expect(culprits('replica lagging host=db2', 'db2.log')).toEqual(['db2']);
  });

  it.each(['error.log', 'redis-exporter.log'])('belongs to no node if it is named %s', (file) => {
    expect(culprits('Cache skipped after error: Command timed out', file)).toEqual(['shop']);
  });
});
