import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from '../diagnose-logs.ts';
import { app } from '../everyday-logs.ts';
import { every } from '../write-log.ts';

const lookups = (from: number, to: number, stepS = 5): string =>
  every(stepS, from, to, 'error "mail not sent" "err":"getaddrinfo ENOTFOUND relay.old.example"');
const slowDisk = every(4, 60, 80, 'warn "slow fdatasync" "took":"2.5s"');
const told = (logs: Logs): string[] =>
  diagnoseLogs(logs).map(({ role, pattern, culprits }) => `${role} ${pattern} ${culprits}`);

describe('trouble from the first record to the last', () => {
  it('is the background of what begins in the logs, and says so', () => {
    const logs = { 'news.log': app('news', lookups(1, 120)), 'store.log': app('store', slowDisk) };
    expect(told(logs)).toEqual(['root-cause slow-disk store', 'background dns-failure news']);
    expect(diagnoseLogs(logs)[1]).toMatchObject({
      title: 'chronic: news cannot resolve relay.old.example',
      end: null,
    });
  });

  it('is the root cause where nothing else happens', () => {
    const logs = { 'news.log': app('news', lookups(1, 120)), 'store.log': app('store') };
    expect(told(logs)).toEqual(['root-cause dns-failure news']);
    expect(diagnoseLogs(logs)[0]?.summary).toMatch(/not the cause of a problem that began later/);
  });

  it.each([
    ['begins after a calm', lookups(40, 120)],
    ['ends before the logs do', lookups(1, 70)],
    ['surges', `${lookups(1, 120)}\n${lookups(90, 100, 0.2)}`],
  ])('is a root cause beside the other where it %s', (_, lines) => {
    expect(told({ 'news.log': app('news', lines), 'store.log': app('store', slowDisk) })).toContain(
      'root-cause dns-failure news',
    );
  });

  it('is no background where it is of a node whose log is here', () => {
    const logins = every(5, 1, 120, 'error "authentication failed" "peer":"ledger-1"');
    const logs = {
      'news.log': app('news', logins),
      'ledger-1.log': app('ledger-1'),
      'store.log': app('store', slowDisk),
    };
    expect(told(logs)).toContainEqual(expect.stringMatching(/^root-cause tls-auth-failure/));
  });
});

describe('one without a log', () => {
  const port = (n: number): number => 40_000 + n * 7;
  const comesAndGoes = (portOf: (n: number) => number): Logs => ({
    'db1.log': app(
      'db1',
      every(3, 40, 70, (n) => `info "Received connection request from /10.0.0.9:${portOf(n)}"`),
      every(3, 40.5, 70, (n) => `warn "******* GOODBYE /10.0.0.9:${portOf(n)} ********"`),
    ),
  });

  it('is not missed where it calls from another port each time and hangs up', () => {
    expect(told(comesAndGoes(port))).toEqual([]);
  });

  it('is missed where it is named with the one port that it serves', () => {
    expect(told(comesAndGoes(() => 2380))[0]).toBe('root-cause membership-flapping 10.0.0.9');
  });

  it.each([
    ['medium', 'all the time', 1],
    ['high', 'from some time on', 60],
  ])('is of %s severity where its logins are refused %s', (severity, _, from) => {
    const refused = every(
      4,
      from,
      120,
      (n) => `error "10.0.0.9:${port(n)} - rid:${n} - authentication error"`,
    );
    const called = `${from} info "Received connection request from /10.0.0.9:${port(1)}"`;
    expect(diagnoseLogs({ 'db1.log': app('db1', called, refused) })).toMatchObject([
      { pattern: 'tls-auth-failure', severity },
    ]);
  });
});
