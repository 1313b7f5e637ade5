// Whose fault a wait is, and when it is none; the logs are written for the tests.
import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { every, service } from './write-log.ts';

const served = (fromS: number, toS: number, ms: number): string =>
  every(0.5, fromS, toS, (n) => `info "request served" "duration_ms":${ms + (n % 5)}`);

/** A service that is slow for a time within two minutes. */
const web = (fromS: number, toS: number, ...more: string[]): string =>
  service('web')(served(0, fromS, 30), served(fromS, toS, 900), served(toS, 140, 30), ...more);

const slowness = (logs: Record<string, string>) =>
  diagnoseLogs(logs).find(({ pattern }) => pattern === 'latency-spike');

describe('a service that becomes slow', () => {
  const givesUp = (stepS: number): string =>
    every(stepS, 60.2, 80, 'warn "request to cache1:11211 timed out"');

  it('is not at fault where it gives up waiting for another about as often', () => {
    expect(slowness({ 'web.log': web(60, 80, givesUp(0.5)) })).toMatchObject({
      culprits: ['cache1'],
      title: 'web became slow waiting for cache1',
    });
  });
  it('is where failures climb from, where its own caller slows down with it', () => {
    const edge = service('edge')(served(0, 60, 40), served(60.3, 80, 950), served(80, 140, 40));
    expect(slowness({ 'web.log': web(60, 80, givesUp(0.5)), 'edge.log': edge })?.title).toBe(
      'web became slow, along with edge',
    );
  });
  it('is at fault where it does so only once or twice', () => {
    expect(slowness({ 'web.log': web(60, 80, givesUp(15)) })?.culprits).toEqual(['web']);
  });
});

describe('a duration in whole seconds', () => {
  const rising = (toS: number) => {
    const sent = (fromS: number, untilS: number, s: number): string =>
      every(0.5, fromS, untilS, `info "mail # delivered delay=${s}s"`);
    return slowness({ 'mail.log': service('mail')(sent(0, 60, 0), sent(60, 80, toS), sent(80, 140, 0)) });
  };

  it('is slowness where it rises from 0 to 5', () => expect(rising(5)?.culprits).toEqual(['mail']));
  it('is none where it rises from 0 to 1', () => expect(rising(1)).toBeUndefined());
});

describe('slowness about a planned restart', () => {
  const db = service('db')(
    '0 info "starting server"',
    every(1, 1, 60, 'info "row read" "n":#'),
    '60 info "received SIGTERM, shutting down"',
    '72 info "starting server"',
    every(1, 73, 140, 'info "row read" "n":#'),
  );

  it('is nothing to act upon where it begins and ends with that', () => {
    expect(slowness({ 'web.log': web(61, 75), 'db.log': db })?.role).toBe('background');
  });
  it.each([
    ['began before', 45, 75],
    ['lasts beyond it', 61, 100],
  ])('is a fault where it %s', (_, fromS, toS) => {
    expect(slowness({ 'web.log': web(fromS, toS), 'db.log': db })?.role).toBe('root-cause');
  });
});

describe('members that each time out on every other', () => {
  const MEMBERS = ['kv1', 'kv2', 'kv3'];

  function firstFinding(untilS: number) {
    const log = (name: string): string =>
      service(name)(
        every(1, 0, 140, 'info "key stored" "n":#'),
        ...MEMBERS.filter((other) => other !== name).flatMap((other) => [
          every(2, 60, untilS, `error "dial ${other}:3301: i/o timeout"`),
          `${untilS} info "peer ${other} became active"`,
        ]),
      );
    return diagnoseLogs(Object.fromEntries(MEMBERS.map((name) => [`${name}.log`, log(name)])))[0];
  }

  it('raise no alarm where that is over in seconds', () => {
    expect(firstFinding(65)).toMatchObject({
      severity: 'medium',
      title: expect.stringContaining('briefly'),
    });
  });
  it('were cut off where it lasts, and have lost no quorum where nobody votes', () => {
    expect(firstFinding(95)).toMatchObject({ pattern: 'network-partition', severity: 'critical' });
  });
});

describe('a full disk in a record that names an address', () => {
  const culpritsWith = (address: string) =>
    diagnoseLogs({
      'store.log': service('store')(
        every(1, 0, 90, 'info "file read" "n":#'),
        every(5, 60, 80, `error "write for ${address} failed: no space left on device"`),
      ),
    })[0]?.culprits;

  it('is that of the stream where it has accepted a connection from there', () => {
    expect(culpritsWith('[::ffff:10.0.0.6]')).toEqual(['store']);
  });
  it('is that of the address where the stream is a client of it', () => {
    expect(culpritsWith('10.0.0.6:9000')).toEqual(['10.0.0.6']);
  });
});
