import { describe, expect, it } from 'vitest';
import { diagnoseLogs, modelOf } from '../diagnose-logs.ts';
import { every, service, zookeeper } from '../write-log.ts';

describe('a death cry just before a log ends', () => {
  const endingOf = (...after: string[]): string | undefined => {
    const log = zookeeper(1)(
      '0 INFO [main:QuorumPeerMain@152] - Starting quorum peer, myid=1',
      '60 ERROR [SyncThread:1:ZooKeeperCriticalThread@49] - Severe unrecoverable error, from thread : SyncThread:1',
      ...after,
    );
    return [...modelOf({ 'zk1.log': log }).lives.values()][0]?.at(-1)?.ending;
  };

  it('is the end of its process', () => expect(endingOf()).toBe('panic'));

  it('is that of a thread where the process gets ready again', () => {
    expect(endingOf('60.2 INFO [QuorumPeer:Learner@721] - Learner received UPTODATE message')).toBe(
      'running',
    );
  });
});

describe('a crash loop that the logs end soon after', () => {
  const works = every(1, 1, 50, 'info "order taken" "n":#');
  const endOf = (...blocks: string[]): string | null | undefined =>
    diagnoseLogs({ 'shop.log': service('shop')(works, ...blocks) }).find(
      ({ pattern }) => pattern === 'crash-loop',
    )?.end;
  const fatal = every(6, 54, 79, 'fatal "no such field in the settings"');
  const start = (s: number): string => `${s} info "server starting"`;
  const vain = [0, 54, 60, 66].map((s) => `${start(s)}\n${s + (s ? 0.1 : 50)} error "panic: nil map"`);

  it('is over where a process without a banner writes on', () => {
    expect(endOf(fatal, every(0.3, 84, 88, 'info "order taken" "n":#'))).toMatch(/10:01:2/);
  });

  it('is not over where that process fails in other words', () => {
    const talk = every(0.3, 84, 88, 'info "order taken" "n":#');
    expect(endOf(fatal, talk, '84.5 error "panic: nil map"')).toBeNull();
  });

  it('is not over where only a word follows the last end', () => {
    expect(endOf(fatal, '84 info "order taken" "n":1')).toBeNull();
  });

  it('is over where the last start got much further than those before', () => {
    expect(endOf(...vain, start(72), every(0.1, 72.1, 74, 'info "order taken" "n":#'))).toMatch(/10:01:12/);
  });

  it('is not over where the last start has only begun', () => {
    expect(endOf(...vain, start(72))).toBeNull();
  });
});
