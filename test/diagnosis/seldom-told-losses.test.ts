import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { every, service } from './write-log.ts';

const told = (logs: Logs): string[] =>
  diagnoseLogs(logs).map(({ pattern, culprits }) => `${pattern} ${culprits.join()}`);
const work = (fromS: number, toS: number): string => every(2, fromS, toS, 'info "query answered" "n":#');

describe('a server that a balancer gives up once and takes back', () => {
  const logs = (backS: number): Logs => ({
    'balancer.log': service('balancer')(
      work(0, 120),
      `60.5 info "Marking downstream store as 'down'"`,
      `${backS} info "Marking downstream store as 'up'"`,
    ),
    'store.log': service('store')(work(0, 120)),
  });

  it('is reported when that took half a minute', () => {
    expect(told(logs(90.5))).toEqual(['network-partition store']);
  });

  it('is not when it took seconds', () => {
    expect(told(logs(63.5))).toEqual([]);
  });
});

describe('a server that comes back without a word, before the last refusals are logged', () => {
  const logs = (backS: number): Logs => ({
    'planner.log': service('planner')(
      work(0, 120),
      every(3, 60.5, 96, 'warn "could not connect to store:9103: Connection refused"'),
    ),
    'store.log': service('store')(
      '0 info "starting server"',
      every(20, 1, 50, 'info "volume written" "n":#'),
      every(20, backS, 120, 'info "volume written" "n":#'),
    ),
  });

  it('was down when it wrote nothing for most of that time', () => {
    expect(told(logs(90))[0]).toBe('node-crash store');
  });

  it('was not when it wrote on', () => {
    expect(told(logs(62))).not.toContain('node-crash store');
  });
});

describe('a server that one caller misses once', () => {
  const logs = (store: string, ...more: string[]): Logs => ({
    'planner.log': service('planner')(
      work(0, 120),
      '60.5 info "connect to store failed: Connection timed out"',
      ...more,
    ),
    'store.log': service('store')(store),
  });
  const silent = `${work(0, 4)}\n${work(100, 104)}`;

  it('is an unsure lead where it is silent too', () => {
    expect(diagnoseLogs(logs(silent))).toMatchObject([
      { pattern: 'network-partition', culprits: ['store'], role: 'background' },
    ]);
  });

  it('is none where it writes on, or where something is surer', () => {
    expect(told(logs(work(0, 120)))).toEqual([]);
    expect(told(logs(silent, '20.5 error "No space left on device"'))).toEqual(['disk-full planner']);
  });
});
