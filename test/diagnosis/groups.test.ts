import { describe, expect, it } from 'vitest';
import { diagnose } from '../../src/diagnosis/diagnose.ts';
import { condense } from '../../src/diagnosis/ranking/condense.ts';
import { caseOf, diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { every, service } from './write-log.ts';

// The cases are written for this test: clusters of more than three, and faults of several members at once.

const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i);
const names = (members: readonly number[]): string[] => members.map((n) => `kv${n}`);
const work = (toS = 120): string => every(1, 0, toS, 'info "key stored"');

function cluster(size: number, linesOf: (n: number) => string[]): Logs {
  const greetings = (n: number): string[] =>
    range(1, size).flatMap((other) => (other === n ? [] : `2 info "connected to peer kv${other}"`));
  return Object.fromEntries(
    range(1, size).map((n) => [`kv${n}.log`, service(`kv${n}`)(...greetings(n), ...linesOf(n))]),
  );
}

const misses = (other: number): string =>
  every(10, 60, 90, `warn "failed to heartbeat to kv${other}: i/o timeout"`);

function parted(size: number, sides: readonly number[][], also = ''): Logs {
  return cluster(size, (n) => {
    const others = sides.flat().includes(n) ? sides.filter((side) => !side.includes(n)).flat() : [];
    return [work(), also, ...others.map(misses)];
  });
}

describe('a cluster that falls apart', () => {
  it('names the whole smaller side, however many it has', () => {
    const [first] = diagnoseLogs(parted(20, [range(1, 12), range(13, 20)]));
    expect(first).toMatchObject({ pattern: 'network-partition', culprits: names(range(13, 20)) });
    expect(first?.summary).toContain('5 others | kv13, kv14');
  });
  it('tells of no sides where one member is cut off', () => {
    const [first] = diagnoseLogs(parted(7, [range(1, 6), [7]]));
    expect(first?.culprits).toEqual(['kv7']);
    expect(first?.summary).not.toContain('Groups');
  });
  it('names the member that reaches both sides', () => {
    expect(diagnoseLogs(parted(7, [range(1, 4), [6, 7]]))[0]).toMatchObject({
      pattern: 'asymmetric-partition',
      culprits: ['kv6', 'kv7'],
      title: expect.stringContaining('kv5 stayed reachable'),
    });
  });
  const THREE = [range(1, 3), [4, 5], [6, 7]];
  it('has lost its quorum where no side has a majority', () => {
    const [first] = diagnoseLogs(parted(7, THREE, '61 info "starting a new election"'));
    expect(first?.title).toBe('quorum lost: none of 3 partitioned groups has a majority');
  });
  it('has lost none where its members never vote', () => {
    expect(diagnoseLogs(parted(7, THREE))[0]?.title).toBe('7 members were partitioned into 3 groups');
  });
});

describe('a leader that loses followers which have no links among them', () => {
  const losing = (lost: readonly number[]): Logs =>
    cluster(5, (n) => [
      work(),
      ...(n === 1 ? lost.map(misses) : []),
      ...(lost.includes(n) ? [misses(1), '61 info "starting a new election"'] : []),
    ]);
  it('is not to blame while it keeps a majority', () => {
    expect(diagnoseLogs(losing([4, 5]))[0]?.culprits).toEqual(['kv4', 'kv5']);
  });
  it('is cut off where it loses all', () => {
    expect(diagnoseLogs(losing([2, 3, 4, 5]))[0]?.culprits).toEqual(['kv1']);
  });
});

describe('members that die', () => {
  const titles = (deaths: Record<number, number>): string[] => {
    const refusals = Object.entries(deaths).map(([n, s]) =>
      every(5, s, 120, `warn "dial kv${n}: connection refused"`),
    );
    const logs = cluster(9, (n) => (n in deaths ? [work(deaths[n])] : [work(), ...refusals]));
    const input = caseOf(logs);
    return condense(diagnose([input]).ranked, input.nodes).map(({ hypothesis }) => hypothesis.title);
  };
  it('are one finding where they die at one moment, and no lost quorum while most are left', () => {
    expect(titles({ 2: 60, 3: 60, 4: 60 })).toEqual(['kv2, kv3 and kv4 went down together']);
  });
  it('are one each where they die apart', () => {
    expect(titles({ 2: 50, 3: 90 }).sort()).toEqual(['kv2 crashed', 'kv3 crashed']);
  });
});

describe('a member that is removed', () => {
  const removed = (before: string): Logs =>
    cluster(4, (n) => [
      '90 info "removed member kv4"',
      ...(n === 4 ? [work(91)] : [work(), before, '90.1 warn "lost connection to peer kv4"']),
    ]);
  it('is no fault where nobody had missed it', () => {
    expect(diagnoseLogs(removed(''))).toEqual([]);
  });
  it('is one where the others had', () => {
    expect(diagnoseLogs(removed(misses(4)))[0]?.culprits).toEqual(['kv4']);
  });
});

describe('members that take the lead in turn', () => {
  const patterns = (shards: number): string[] =>
    diagnoseLogs(
      cluster(6, (n) => [
        work(),
        ...range(1, shards).map((shard) => `${40 + 5 * n} info "became leader" "group":${shard}`),
      ]),
    ).map(({ pattern }) => pattern);
  it('are restless where there is one lead', () => {
    expect(patterns(1)).toContain('leader-election-churn');
  });
  it('are not where each takes that of many shards', () => {
    expect(patterns(5)).toEqual([]);
  });
});

describe('a cluster that is stopped as a whole', () => {
  const START = 'info "server starting"';
  const stopped = (lastSaleS: number, trouble = ''): string[] =>
    diagnoseLogs({
      ...cluster(3, (n) => [
        `0 ${START}\n110 ${START}`,
        work(80 + 2 * n),
        ...range(1, n - 1).map((other) =>
          every(0.5, 80.1 + 2 * other, 80 + 2 * n, `warn "lost connection to peer kv${other}"`),
        ),
        `${80 + 2 * n} info "received SIGTERM, shutting down"`,
        n === 2 ? trouble : '',
      ]),
      'shop.log': service('shop')(
        `0 ${START}\n115 ${START}`,
        every(1, 1, lastSaleS, 'info "sold"'),
        every(1, 116, 150, 'info "sold"'),
      ),
    }).map(({ pattern, culprits }) => `${pattern} ${culprits}`);
  it('is no fault, though the later miss the earlier and its client says no goodbye', () => {
    expect(stopped(79)).toEqual([]);
  });
  it('hides no client that died long before', () => {
    expect(stopped(30)).toEqual(['node-crash shop']);
  });
  it('hides no server for the want of which they were restarted', () => {
    expect(stopped(70, every(1, 70, 80, 'error "dial shop: connection refused"'))).toContain(
      'node-crash shop',
    );
  });
  it('hides no full disk', () => {
    expect(stopped(79, every(0.5, 82, 84, 'error "write: no space left on device"'))).toContain(
      'disk-full kv2',
    );
  });
});

describe('quiet logs that all begin with the same change of the cluster', () => {
  const change = (s: number): string =>
    ['switched to another list of voters', 'pipeline set up', 'queue of the sender made']
      .map((words) => `${s} info "${words}"`)
      .join('\n');
  const patterns = (lastWords: string): string[] =>
    diagnoseLogs(
      Object.fromEntries(
        range(1, 3).map((n) => {
          const later =
            n === 3
              ? `${lastWords}\n100 info "server starting"`
              : every(2, 80, 99, 'warn "dial kv3: connection refused"');
          return [`kv${n}.log`, service(`kv${n}`)(change(0), change(40), later, '130 info "compacted"')];
        }),
      ),
    ).map(({ pattern, culprits }) => `${pattern} ${culprits}`);
  it('tell of no restart where it comes again', () => {
    expect(patterns('79.9 info "received SIGTERM, shutting down"')).toEqual([]);
  });
  it('tell of the one that has a banner and no goodbye', () => {
    expect(patterns('')).toEqual(['node-crash kv3']);
  });
});

describe('two of five that are back at once, one after the other and without a goodbye', () => {
  const crashed = (atStart: string): string[] =>
    diagnoseLogs(
      cluster(5, (n) => {
        const s = 50 + 10 * n;
        const again = [
          work(s),
          `${s + 1} info "server starting"`,
          `${s + 1.1} info "${atStart}"`,
          every(1, s + 2, 120, 'info "key stored"'),
        ];
        return ['0 info "server starting"', ...(n <= 2 ? again : [work()])];
      }),
    ).flatMap(({ culprits }) => culprits ?? []);
  it('were restarted on purpose', () => {
    expect(crashed('data loaded')).toEqual([]);
  });
  it('crashed, where they say that they were not shut down', () => {
    expect(
      crashed('database system was not properly shut down; automatic recovery in progress').sort(),
    ).toEqual(['kv1', 'kv2']);
  });
});
