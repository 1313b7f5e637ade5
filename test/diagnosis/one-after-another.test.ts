// Several faults in one log: what belongs to one is not laid to the next. Written for the tests.
import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { atSecond, etcd, every, rabbitmq, service } from './write-log.ts';

/** `pattern culprits` of each root cause. */
const rootsOf = (logs: Logs): string[] =>
  diagnoseLogs(logs)
    .filter(({ role }) => role === 'root-cause')
    .map(({ pattern, culprits }) => `${pattern} ${culprits.toSorted()}`);

describe('a broker that dies some time after it was cut off', () => {
  const banner = (s: number): string => `${s} info Starting RabbitMQ 3.10.8 on Erlang 25.2.3 [jit]`;
  const work = (from: number, to: number): string => every(3, from, to, 'info checked queue #');
  const down = (s: number, name: string, why = 'net_tick_timeout'): string =>
    `${s} info node rabbit@${name} down: ${why}`;
  const up = (s: number, name: string): string => `${s} info node rabbit@${name} up`;
  const recalls = (own: string, other: string): string =>
    `180.2 error Mnesia(rabbit@${own}): ** ERROR ** mnesia_event got {inconsistent_database, starting_partitioned_network, rabbit@${other}}`;
  const logs = (isCut: boolean): Logs => {
    const cut = (...names: string[]): string[] =>
      isCut ? names.flatMap((name) => [down(45, name), up(75, name)]) : [];
    const fellow = (own: string, other: string): string =>
      rabbitmq(
        banner(0),
        work(1, 220),
        ...cut('mq3'),
        down(150, 'mq3', 'connection_closed'),
        up(180, 'mq3'),
        recalls(own, other),
      );
    return {
      'mq1.log': fellow('mq1', 'mq2'),
      'mq2.log': fellow('mq2', 'mq1'),
      'mq3.log': rabbitmq(banner(0), work(1, 150), ...cut('mq1', 'mq2'), banner(180), work(181, 220)),
    };
  };

  it('has no second partition where its start recalls the first', () =>
    expect(rootsOf(logs(true)).toSorted()).toEqual(['network-partition mq3', 'node-crash mq3']));

  it('has a partition where that word is all that tells of one', () =>
    expect(rootsOf(logs(false))).toContainEqual(expect.stringMatching(/partition mq1,mq2/)));
});

describe('a slow service that its caller has never complained of', () => {
  const timed = (message: string, usualMs: number, fromS: number): string =>
    every(0.5, 1, 200, (n) => {
      const tookMs = usualMs + (n % 7) + (n / 2 > fromS && n / 2 < fromS + 30 ? 1_600 : 0);
      return `info "${message}" "durationMs":${tookMs}`;
    });

  it('is the cause, though another complaint tells who calls that caller', () => {
    const [first] = diagnoseLogs({
      'desk.log': service('desk')(
        timed('job done', 420, 60),
        every(1, 150, 153, 'warn "call to http://clerk:80 failed: request timed out"'),
      ),
      'clerk.log': service('clerk')(timed('form filed', 400, 60)),
      'rates.log': service('rates')(timed('rate found', 30, 59)),
    }).filter(({ pattern, start }) => pattern === 'latency-spike' && Date.parse(start ?? '') < atSecond(70));
    expect(first?.culprits).toEqual(['rates']);
  });
});

describe('two workers that wait for a lock of the other', () => {
  const worker = (name: string, atS: number, account: number, holder: string): string =>
    service(name)(
      every(1, 0, 120, 'info "form filed" "n":#'),
      `${atS} warn "waiting for lock" "reason":"account/${account} is held by ${holder}"`,
    );
  const rootsWith = (account: number): string[] =>
    rootsOf({ 'w1.log': worker('w1', 60, 7, 'w2'), 'w2.log': worker('w2', 62, account, 'w1') });

  it('are deadlocked over two locks', () => expect(rootsWith(8)).toEqual(['distributed-deadlock w1,w2']));
  it('take turns at one', () => expect(rootsWith(7)).toEqual([]));
});

describe('a heap that doubles in ten minutes', () => {
  const rootsFrom = (mb: number): string[] =>
    rootsOf({
      'rates.log': service('rates')(
        every(20, 2, 600, (n) => `info "heap" "heapUsedMb":${mb * (1 + n / 15)}`),
      ),
    });

  it('leaks where that is much', () => expect(rootsFrom(150)).toEqual(['memory-leak rates']));
  it('does not where that is a few megabytes', () => expect(rootsFrom(4.5)).toEqual([]));
});

describe('a key that takes most of some records while a service is slow', () => {
  const rootsEvery = (stepS: number): string[] => {
    const userOf = (n: number): string => (n > 50 && n < 110 ? 'system' : `u-${(n * 7) % 5}`);
    const slow = (n: number): number => (n > 220 && n < 300 ? 700 : 8 + (n % 5));
    return rootsOf({
      'store.log': service('store')(
        every(stepS, 0, 200 * stepS, (n) => `info "signed in" "user":"${userOf(n)}"`),
        every(stepS / 4, 0, 200 * stepS, (n) => `info "read done" "durationMs":${slow(n)}`),
      ),
    });
  };

  it('is a hot spot where these come briskly', () => expect(rootsEvery(0.5)).toContain('hot-spot store'));
  it('is none where they come every few seconds', () =>
    expect(rootsEvery(5)).toEqual(['latency-spike store']));
});

describe('a server that could not start several times', () => {
  const start = (s: number): string => `${s} info "starting an etcd server"`;
  const ready = (s: number): string => `${start(s)}\n${s + 0.5} info "ready to serve client requests"`;
  const work = (from: number, to: number): string => every(1, from, to, 'info "applied request" "index":#');
  const fails = (s: number): string => `${start(s)}\n${s + 0.2} fatal "panic: cannot read the journal"`;
  const rootsWith = (...then: string[]): string[] =>
    rootsOf({
      'etcd1.log': etcd(ready(0), work(1, 50), fails(52), fails(56), fails(60), ...then),
    }).toSorted();

  it('has a crash of its own where it dies after it had served again', () =>
    expect(
      rootsWith(
        ready(64),
        work(65, 104),
        '104 fatal "panic: index out of range"',
        ready(130),
        work(131, 160),
      ),
    ).toEqual(['crash-loop etcd1', 'node-crash etcd1']));

  it('is in one loop where it fails to start again as late', () =>
    expect(rootsWith(fails(104), ready(130), work(131, 160))).toEqual(['crash-loop etcd1']));
});

describe('memory that grew for a minute and was never freed', () => {
  const leakUntil = (endS: number) =>
    diagnoseLogs({
      'rates.log': service('rates')(
        every(3, 0, endS, (n) => `info "runtime" "rssMb":${60 + 30 * Math.min(20, Math.max(0, n - 10))}`),
      ),
    }).find(({ pattern }) => pattern === 'memory-leak');

  it('lasts where the logs end with that', () => expect(leakUntil(95)?.end).toBeNull());
  it('has an end that nothing confirms where it has long been level', () =>
    expect(leakUntil(300)).toMatchObject({ end: expect.any(String), end_unconfirmed: true }));
});
