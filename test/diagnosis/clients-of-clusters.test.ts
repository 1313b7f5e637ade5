import { describe, expect, it } from 'vitest';
import { caseOf, diagnoseLogs, type Logs, modelOf } from './diagnose-logs.ts';
import { etcdMember, postgresStart } from './everyday-logs.ts';
import { every, postgres, redis, service } from './write-log.ts';

// Applications whose errors name a client library and no server, in the words of their recordings in the lab.

const rootsOf = (logs: Logs): string[] =>
  diagnoseLogs(logs)
    .filter(({ role }) => role === 'root-cause')
    .map(({ pattern, culprits }) => `${pattern} ${culprits.toSorted().join()}`);
const app = (name: string, ...lines: string[]): string =>
  service(name)('0 info "listening on port 8000"', every(0.5, 1, 120, 'info "request completed"'), ...lines);
const fails = (error: string, library: string): string =>
  every(
    1,
    50,
    80,
    `error "${error}" "stack":"${error} at (/srv/node_modules/${library}/lib/index.js:392:27)"`,
  );

describe('applications before a replicated cache', () => {
  const replica = (pid: number): string =>
    redis(pid)('0 S * Ready to accept connections', '1 S * MASTER <-> REPLICA sync: Finished with success');
  const logsOf = (first: string, second = first): Logs => ({
    'app1.log': app('app1', first),
    'app2.log': app('app2', second),
    'cache1.log': redis(1)('0 M * Ready to accept connections', '0.5 M * MASTER MODE enabled'),
    'cache2.log': replica(2),
    'cache3.log': replica(3),
  });
  const culpritsOf = (logs: Logs): string[] => diagnoseLogs(logs)[0]?.culprits ?? [];

  it('quote the primary where it has no memory left', () => {
    const full = fails("ReplyError: OOM command not allowed when used memory > 'maxmemory'.", 'ioredis');
    expect(rootsOf(logsOf(full))).toEqual(['memory-exhaustion cache1']);
  });
  it('do not mean a database that has had an election since', () => {
    const db = postgres(27)(
      postgresStart,
      '20 LOG:  received promote request',
      '20.1 LOG:  selected new timeline ID: 2',
    );
    const full = fails("ReplyError: OOM command not allowed when used memory > 'maxmemory'.", 'ioredis');
    for (const error of [full, fails('Command timed out', 'ioredis')])
      expect(culpritsOf({ ...logsOf(error), 'db.log': db })).toEqual(['cache1']);
  });
  it('speak of themselves where their own heap is full', () => {
    expect(culpritsOf(logsOf(fails('JavaScript heap out of memory', 'ioredis'), ''))).toEqual(['app1']);
  });
  it('wait for the primary where its library times out', () => {
    expect(culpritsOf(logsOf(fails('Command timed out', 'ioredis')))).toEqual(['cache1']);
  });
  it('do not show that it stands still where only one of them waits', () => {
    expect(rootsOf(logsOf(fails('Command timed out', 'ioredis'), ''))).not.toContain('process-pause cache1');
  });
  it('do not wait for it while they are not let in', () => {
    const refused = fails('WRONGPASS invalid username-password pair', 'ioredis');
    const findings = diagnoseLogs(logsOf(`${refused}\n${fails('Command timed out', 'ioredis')}`, ''));
    expect(findings.flatMap(({ culprits }) => culprits)).not.toContain('cache1');
  });
  it('do not where another library does', () => {
    expect(culpritsOf(logsOf(fails('Command timed out', 'execa')))).not.toContain('cache1');
  });
});

describe('an application before two kinds of databases', () => {
  const [found] = diagnoseLogs({
    'app1.log': app(
      'app1',
      fails('could not extend file: No space left on device (SQLSTATE 53100)', 'psycopg2'),
    ),
    'db.log': postgres(27)(
      postgresStart,
      '10 LOG:  received promote request',
      '10.1 LOG:  selected new timeline ID: 2',
    ),
    'mongod.log': service('mongod')(
      '0 info "MongoDB starting"',
      '20 info "Transition to primary complete; database writes are now permitted"',
    ),
  });

  it('quotes the primary of the one that its library calls', () => expect(found?.culprits).toEqual(['db']));
  it('is said to be taken so', () => expect(found?.summary).toContain('are assumed to mean db'));
});

describe('timeouts while a service and a database are silent', () => {
  const logsOf = (library: string): Logs => {
    const waits = fails('TimeoutError: The operation was aborted due to timeout', library);
    const around = (text: string): string => `${every(0.4, 1, 46, text)}\n${every(0.4, 80, 120, text)}`;
    return {
      'app1.log': app('app1', waits),
      'app2.log': app('app2', waits),
      'rates.log': service('rates')(around('info "rate quoted"')),
      'db.log': postgres(27)(postgresStart, around('LOG:  statement: select 1')),
    };
  };
  const waitedFor = (library: string): string[] =>
    diagnoseLogs(logsOf(library)).flatMap(({ summary }) => /assumed to mean (\w+)/.exec(summary)?.[1] ?? []);

  it('are of the service where the calls go over HTTP', () => expect(waitedFor('undici')).toContain('rates'));
  it('are of neither where nothing tells', () => expect(waitedFor('p-timeout')).toEqual([]));
});

describe('names beside an error', () => {
  const subjectsOf = (log: string): string[] => {
    const { observations } = caseOf({ 'app1.log': log, 'www.log': app('www') });
    const errors = observations.filter(({ tone }) => tone === 'bad');
    expect(errors).not.toEqual([]);
    return errors.flatMap(({ subjects }) => subjects.map(({ name }) => name));
  };

  it('leave out the host that a request was made to', () => {
    const request = '"req":{"url":"/rooms","host":"www","remoteAddress":"10.0.9.5","remotePort":57090}';
    expect(subjectsOf(app('app1', `50 error "The operation was aborted due to timeout" ${request}`))).toEqual(
      [],
    );
  });
  it('leave out those of the JSON record before a line that a library prints', () => {
    const served = app('app1', '130 info "10.0.9.5 - POST /baskets HTTP/1.0 201"');
    expect(subjectsOf(`${served}[ioredis] Unhandled error event: Error: read ECONNRESET\n`)).toEqual([]);
  });
  it('leave them out also where that record is too long to be kept whole', () => {
    const served = app('app1', `130 info "served" "caller":"www","note":"${'long '.repeat(200)}"`);
    expect(subjectsOf(`${served}[ioredis] Unhandled error event: Error: read ECONNRESET\n`)).toEqual([]);
  });
  it('hold the host that was called', () => {
    expect(subjectsOf(app('app1', '50 error "request timed out" "call":{"host":"www"}'))).toEqual(['www']);
  });
});

describe('a database that takes a little longer for a while', () => {
  const severitiesOf = (stepS: number): string[] => {
    const took = (ms: number) => (n: number) =>
      `info "first command received" "elapsedMillis":${ms + (n % 3)}`;
    const log = service('db1')(
      every(0.5, 0, 60, took(5)),
      every(stepS, 60, 75, took(85)),
      every(0.5, 75, 150, took(5)),
    );
    return diagnoseLogs({ 'db1.log': log }).map(({ severity }) => severity);
  };

  it('is no finding to act on where a dozen operations show it', () =>
    expect(severitiesOf(1.3)).toEqual(['low']));
  it('is one where many do', () => expect(severitiesOf(0.4)).toEqual(['medium']));
});

describe('applications whose library gets no connection, and does not say to whom', () => {
  const timesOut = fails('Connection terminated due to connection timeout', 'pg-pool');
  const meant = (...servers: string[]): string[] => {
    const logs = Object.fromEntries(servers.map((name) => [`${name}.log`, postgres(27)(postgresStart)]));
    const { observations } = modelOf({ 'app1.log': app('app1', timesOut), ...logs }).input;
    const waits = observations.filter(({ signal }) => signal === 'connection-timeout');
    expect(waits).not.toEqual([]);
    return [...new Set(waits.flatMap(({ subjects }) => subjects.map(({ name }) => name)))];
  };

  it('mean the only server of its protocol', () => {
    expect(meant('db')).toEqual(['db']);
  });
  it('mean none of two that are no cluster', () => {
    expect(meant('orders', 'billing')).toEqual([]);
  });
});

describe('an application before a database and one cache', () => {
  const logsOf = (error: string): Logs => ({
    'app1.log': app('app1', error),
    'db.log': postgres(27)(postgresStart),
    'store.log': redis(1)('0 M * Ready to accept connections'),
  });
  const missedIn = (error: string): string[] =>
    caseOf(logsOf(fails(error, 'redis').replaceAll(' at (', '\\n    at (')))
      .unworded?.()
      .flatMap(({ subjects }) => subjects.map(({ name }) => name)) ?? [];

  it('quotes the cache where that has no memory left', () => {
    const full = fails("ReplyError: OOM command not allowed when used memory > 'maxmemory'.", 'ioredis');
    expect(rootsOf(logsOf(full))).toEqual(['memory-exhaustion store']);
  });
  it('does not miss the cache for a failure that only has its library in the stack', () => {
    expect(missedIn('unpacking failed')).toEqual([]);
  });
  it('does where that library tells of no reply', () => {
    expect(missedIn('overdue')).toContain('store');
  });
});

describe('an application before etcd and a database', () => {
  const blamedFor = (error: string, ofEtcd = ''): string[] =>
    diagnoseLogs({
      'app1.log': app('app1', every(1, 50, 80, `error "${error}"`)),
      'etcd1.log': etcdMember(1, '0.4 info "listening on port 2379"', ofEtcd),
      'db.log': postgres(27)(postgresStart),
    })[0]?.culprits ?? [];

  it('does not mean the database where the quota of etcd is reached', () => {
    const alarm = every(1, 50.2, 80, 'warn "alarm NOSPACE raised"');
    expect(blamedFor('etcdserver: mvcc: database space exceeded', alarm)).toEqual(['etcd1']);
  });
  it('does where its driver for PostgreSQL tells of timeouts', () => {
    expect(blamedFor('pq: canceling statement due to statement timeout')).toEqual(['db']);
  });
});
