import { describe, expect, it } from 'vitest';
import { caseOf, diagnoseLogs, modelOf, nodeNamed } from './diagnose-logs.ts';
import { meets, member, tries, twoOfThree, work } from './forming-cluster.ts';
import { atSecond, etcd, every, postgres, service } from './write-log.ts';

const REFUSED = 'connect: connection refused';

describe('a fault that lasts to the end', () => {
  it('is dated from the start where its words go back to it', () => {
    const [first] = diagnoseLogs(twoOfThree(tries(3, 2, 90, REFUSED)));
    expect(Date.parse(first?.start ?? '')).toBe(atSecond(2));
  });

  it('is not where a calm lies between', () => {
    const [first] = diagnoseLogs(twoOfThree(`${tries(3, 2, 7, REFUSED)}\n${tries(3, 50, 90, REFUSED)}`));
    expect(Date.parse(first?.start ?? '')).toBe(atSecond(50));
    expect(first?.summary).not.toContain('never show it working');
  });
});

it('does not take a restart for the first start where others had met the member before', () => {
  const third = etcd(
    '40 info "starting an etcd server" "etcd-version":"3.5.9","name":"etcd3","initial-advertise-peer-urls":["http://10.0.0.3:2380"]',
    tries(1, 42, 90),
    tries(2, 42, 90),
  );
  const titles = (before: string): string[] =>
    diagnoseLogs({ ...twoOfThree(`${before}\n${tries(3, 42, 90)}`), 'etcd3.log': third }).map(
      ({ title }) => title,
    );
  expect(titles('')).toContain('etcd3 started but is unreachable');
  expect(titles(meets(3))).not.toContain('etcd3 started but is unreachable');
});

describe('logins that are refused while a cluster forms', () => {
  const rejects = every(
    1,
    2,
    8,
    'warn "rejected connection" "remote-addr":"10.0.0.3:41000","error":"tls: bad certificate"',
  );
  const patternsOf = (then: string): string[] =>
    diagnoseLogs(twoOfThree(`${rejects}\n${then}`, work())).map(({ pattern }) => pattern);

  it('are a fault where that member never meets the others', () => {
    expect(patternsOf('')).toContain('tls-auth-failure');
  });

  it('are none where it does', () => {
    expect(patternsOf(meets(3, 9))).not.toContain('tls-auth-failure');
  });
});

describe('a primary that was never started', () => {
  const standby = (i: number): string =>
    postgres(7)(
      `0 LOG:  starting PostgreSQL 15.4
       0.1 LOG:  listening on IPv4 address "10.0.0.${i}", port 5432`,
      every(
        5,
        0.2,
        90,
        'FATAL:  could not connect to the primary server: connection to server at "db1" (10.0.0.1), port 5432 failed: Connection refused',
      ),
    );

  it('is the root cause, and is called by its name', () => {
    const [first] = diagnoseLogs({ 'db2.log': standby(2), 'db3.log': standby(3) });
    expect([first?.pattern, first?.culprits]).toEqual(['node-crash', ['db1']]);
  });

  it('keeps its address where the name is like that of no log', () => {
    const { directory } = caseOf({ 'east.log': standby(2), 'west.log': standby(3) });
    expect(directory.resolve('10.0.0.1')?.name).toBe('10.0.0.1');
  });
});

describe('a restart beside a member that is away', () => {
  const stops = (atS: number): string => `${atS} info "received signal; shutting down" "signal":"terminated"
    ${atS + 4} info "starting an etcd server" "etcd-version":"3.5.9","name":"etcd1"`;
  const isPlanned = (awayFromS: number): boolean => {
    const { input, isExcused } = modelOf({
      'etcd1.log': member(1, work(3, 60), tries(3, awayFromS, 60, REFUSED), stops(60), work(65)),
      'etcd2.log': member(
        2,
        work(),
        tries(3, awayFromS, 90, REFUSED),
        every(
          0.5,
          60.5,
          64,
          `warn "failed to reach the peer URL" "error":"dial tcp 10.0.0.1:2380: ${REFUSED}"`,
        ),
      ),
    });
    return isExcused(nodeNamed(input, 'etcd1'), atSecond(62));
  };

  it('is planned where that has long been so', () => {
    expect(isPlanned(30)).toBe(true);
  });

  it('is none where the member stops just after it lost the other', () => {
    expect(isPlanned(57)).toBe(false);
  });
});

describe('an address to which no route leads', () => {
  const culpritsOf = (waitsFor: string[]): string[] => {
    const waits = waitsFor.map((name) =>
      every(1, 40, 70, `warn "call failed" "target":"${name}","err":"${name}/pay timed out after 2000 ms"`),
    );
    const idle = every(5, 1, 120, 'info "health" "heapMb":40');
    return (
      diagnoseLogs({
        'shop.log': service('shop')(
          every(1, 1, 120, 'info "order taken" "order":#'),
          ...waits,
          every(1, 43, 70, 'error "request failed" "err":"connect EHOSTUNREACH 10.0.0.6:8080"'),
        ),
        'ledger.log': service('ledger')(idle),
        'stock.log': service('stock')(idle),
      })[0]?.culprits ?? []
    );
  };

  it('is that of the one service for which the caller waits just then', () => {
    expect(culpritsOf(['ledger'])).toEqual(['ledger']);
  });

  it('is not placed where it waits for several', () => {
    expect(culpritsOf(['ledger', 'stock'])).toEqual(['10.0.0.6']);
  });
});

it('never tells as sure what leaves open whether a node crashed or was restarted', () => {
  const again = `${work(3, 40)}\n41 info "starting an etcd server" "etcd-version":"3.5.9","name":"etcd3"\n${work(42)}`;
  const [first] = diagnoseLogs(twoOfThree(`${meets(3)}\n${tries(3, 39.5, 41, REFUSED)}`, again));
  expect([first?.title, first?.confidence]).toEqual(['etcd3 crashed or was restarted', 0.75]);
});

describe('the first process in a log', () => {
  const titleOf = (failsAtS: number): string | undefined => {
    const third = `${work(1, failsAtS)}\n${failsAtS} fatal "failed to start etcd" "error":"listen tcp 10.0.0.3:2380: bind: address already in use"`;
    return diagnoseLogs(twoOfThree(tries(3, failsAtS + 1, 90, REFUSED), third))[0]?.title;
  };

  it('has failed to start where it says so within seconds', () => {
    expect(titleOf(2)).toBe('etcd3 failed to start: its port is in use');
  });

  it('has crashed where it had run for long', () => {
    expect(titleOf(60)).toBe('etcd3 crashed');
  });
});
