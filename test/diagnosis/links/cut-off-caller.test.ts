import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { postgresStart } from '../everyday-logs.ts';
import { every, postgres, service, syslog } from '../write-log.ts';

const compiled = (fromS: number, toS: number): string =>
  every(1, fromS, toS, 'info "catalog compiled" "n":#');

/** A server, one that finds no route to it for 30 s, and another that works on. */
const culpritsOf = (...ofServer: string[]) =>
  diagnoseLogs({
    'hub.log': service('hub')(...ofServer),
    'kiosk.log': service('kiosk')(
      every(5, 0, 60, 'info "applied"'),
      every(3, 60, 90, 'error "dial tcp hub:8140: connect: no route to host"'),
      every(5, 92, 130, 'info "applied"'),
    ),
    'printer.log': syslog('printer')(every(5, 0, 130, 'agent[40]: run # finished')),
  }).find(({ pattern }) => pattern === 'network-partition')?.culprits;

describe('the only one that finds no route to a server', () => {
  it('is cut off itself where the server works on', () => {
    expect(culpritsOf(compiled(0, 130))).toEqual(['kiosk']);
  });
  it('is not where the server has little to do meanwhile', () => {
    expect(culpritsOf(compiled(0, 59), compiled(70, 72), compiled(92, 130))).toEqual(['hub']);
  });
});

describe('the only one that names a database as the one that it waits for', () => {
  const works = every(1, 0, 130, 'info "request done"');
  const blamedWith = (ofFellow: string) =>
    diagnoseLogs({
      'postgres.log': postgres(27)(postgresStart),
      'shop-1.log': service('shop-1')(works, every(1, 60, 90, 'error "connection timed out: postgres:5432"')),
      'shop-2.log': service('shop-2')(works, ofFellow),
    }).find(({ pattern }) => pattern === 'network-partition')?.culprits;

  it('is cut off where its fellow works on', () => expect(blamedWith('')).toEqual(['shop-1']));
  it('is not where its fellow waits too', () => {
    expect(blamedWith(every(1, 60, 90, 'error "context deadline exceeded"'))).not.toEqual(['shop-1']);
  });
});
