import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { postgresStart } from './everyday-logs.ts';
import { every, log4j, mysql, postgres, redis, service } from './write-log.ts';

// Services in Java and Go before a database and a cache, in the words of their recordings in the lab.

const rootsOf = (logs: Logs): string[] =>
  diagnoseLogs(logs)
    .filter(({ role }) => role === 'root-cause')
    .map(({ pattern, culprits }) => `${pattern} ${culprits.toSorted().join()}`);
const db = (...lines: string[]): string => postgres(27)(postgresStart, ...lines);

describe('a pool of HikariCP that has no connection to give', () => {
  const DRY =
    'java.sql.SQLTransientConnectionException: HikariPool-1 - Connection is not available, request timed out after 10002ms.';
  const frames = (count: number): string => '¶\tat org.example.Filter.doFilter(Filter.java:17)'.repeat(count);
  const trace = (cause: string, depth: number): string =>
    `ERROR Servlet.service() threw exception¶org.springframework.jdbc.CannotGetJdbcConnectionException: Could not get JDBC Connection; nested exception is ${DRY}${frames(depth)}${cause && `¶Caused by: ${cause}${frames(3)}`}`;
  const works = (fromS: number, toS: number): string => every(1, fromS, toS, 'INFO rental created');
  const fails = (cause: string, depth = 30): string =>
    log4j(
      works(0, 40),
      every(1, 50, 55, () => trace('', depth)),
      every(1, 55, 75, () => trace(cause, depth)),
      works(76, 120),
    ).replaceAll('¶', '\n');
  const www = every(1, 50, 75, 'error "request failed with status 500 "');
  const logsOf = (app1: string, app2: string): Logs => ({
    'app1.log': app1,
    'app2.log': app2,
    'db.log': db(),
    'www.log': service('www')(every(1, 0, 120, 'info "page sent"'), www),
  });
  const [READ, CONNECT] = ['Read', 'Connect'].map((of) => `java.net.SocketTimeoutException: ${of} timed out`);

  it.each([30, 300])('tells of a database that stands still by the cause behind %i frames', (depth) => {
    const app = fails(`${READ}`, depth);
    expect(rootsOf(logsOf(app, app))).toEqual(['process-pause db']);
  });
  it('tells of a broken link where one instance gets no connection and the other works', () => {
    expect(rootsOf(logsOf(fails(`${CONNECT}`), log4j(works(0, 120))))).toEqual([
      'asymmetric-partition app1,db',
    ]);
  });
  it('has run dry by itself where its traces name no cause', () => {
    expect(rootsOf(logsOf(fails(''), log4j(works(0, 120))))).toEqual(['connection-exhaustion app1']);
  });
});

describe('a silent cache that its callers wait for', () => {
  const callers = (error: string): Logs => {
    const caller = (name: string): string =>
      service(name)(
        every(0.3, 0, 120, 'info "rpc finished"'),
        every(1, 50, 80, `warn "cache get failed" "error":"${error}"`),
      );
    return {
      'app1.log': caller('app1'),
      'app2.log': caller('app2'),
      'cache.log': redis(10)('0 M * Ready to accept connections'),
    };
  };

  it('stood still where only reads time out', () => {
    expect(rootsOf(callers('read tcp 10.0.0.3:446#->cache:6379: i/o timeout'))).toEqual([
      'process-pause cache',
    ]);
  });
  it('was out of reach where connections time out', () => {
    expect(rootsOf(callers('dial tcp cache:6379: i/o timeout'))).toEqual(['network-partition cache']);
  });
});

describe('a gateway that quotes what its backend answered', () => {
  const DIAL = 'query balance: dial tcp db:5432: i/o timeout';
  const works = every(0.5, 0, 120, 'info "rpc finished"');
  const logsOf = (ofSecond: string): Logs => ({
    'app1.log': service('app1')(works, every(1, 50, 80, `error "rpc failed" "error":"${DIAL}"`)),
    'app2.log': service('app2')(works, ofSecond),
    'db.log': db(),
    'www.log': service('www')(
      every(0.5, 0, 120, 'info "request"'),
      every(2, 50.001, 80, `error "wallet call failed" "error":"rpc error: code = Internal desc = ${DIAL}"`),
    ),
  });

  it('is no second witness against the database', () => {
    expect(rootsOf(logsOf(''))).toEqual(['asymmetric-partition app1,db']);
  });
  it('takes nothing from two backends that miss it', () => {
    expect(rootsOf(logsOf(every(1, 50.4, 80, `error "rpc failed" "error":"${DIAL}"`)))).toEqual([
      'network-partition db',
    ]);
  });
});

describe('services that time out and do not say on whom', () => {
  const caller = (name: string): string =>
    service(name)(
      every(0.5, 0, 50, 'info "rpc finished"'),
      every(1, 55, 80, 'error "rpc failed" "error":"timeout: context deadline exceeded"'),
      every(0.5, 80, 120, 'info "rpc finished"'),
    );
  const logsOf = (said: string): Logs => ({
    'app1.log': caller('app1'),
    'app2.log': caller('app2'),
    'cache.log': redis(10)('0 M * Ready to accept connections'),
    'db.log': db(every(0.5, 51, 80, said)),
  });

  it('wait for the database where statements queue before a lock', () => {
    const waits = 'LOG:  process # still waiting for RowExclusiveLock on relation 16387 after 1000.176 ms';
    expect(rootsOf(logsOf(waits))).toEqual(['latency-spike db']);
  });
  it('wait for the one silent server where the database is at ease', () => {
    expect(rootsOf(logsOf('LOG:  connection authorized: user=shop'))).toEqual(['process-pause cache']);
  });
});

describe('ids that are missing at one instance', () => {
  const created = (name: string, ids: readonly number[]): string =>
    service(name)(ids.map((id) => `${id} info "Created rental ${id}"`).join('\n'));
  const all = Array.from({ length: 200 }, (_, i) => i + 1);
  const isOthers = (id: number): boolean => id > 100 && id < 130 && id % 3 === 0;
  const hasLoss = (ofSecond: readonly number[]): boolean =>
    diagnoseLogs({
      'app1.log': created(
        'app1',
        all.filter((id) => !isOthers(id)),
      ),
      'app2.log': created('app2', ofSecond),
    }).some(({ pattern }) => pattern === 'message-loss');

  it('are not lost where its fellow has drawn them', () => expect(hasLoss(all.filter(isOthers))).toBe(false));
  it('are lost where its fellow has all', () => expect(hasLoss(all)).toBe(true));
});

describe('a database that refuses a login', () => {
  const DENIED = "Access denied for user 'tours'@'app2' (using password: YES)";
  const untimed = (line: string): string => `${line}\n`.repeat(20);
  const refused = (...hosts: string[]): string =>
    mysql(
      '0 [Note] mariadbd: ready for connections.',
      ...hosts.map((host) => every(2, 50, 80, `[Warning] ${DENIED.replace('app2', host)}`)),
    );
  const logsOf = (...hosts: string[]): Logs => ({
    'app1.log': untimed('INFO:     Application startup complete.'),
    'app2.log': untimed(`ERROR:    pymysql.err.OperationalError: (1045, "${DENIED}")`),
    'db.log': refused(...hosts),
  });

  it('is not at fault where it is that of one instance', () => {
    expect(rootsOf(logsOf('app2'))[0]).toBe('tls-auth-failure app2');
  });
  it('is at fault where it refuses all', () => {
    expect(rootsOf(logsOf('app1', 'app2'))[0]).toBe('tls-auth-failure db');
  });
});

describe('an upstream without a log to which a proxy gets no connection', () => {
  const TIMED_OUT =
    'error "upstream timed out (110: Connection timed out) while connecting to upstream, upstream: http://10.0.0.4:8080/cars"';
  const rootsWith = (lines: string): string[] =>
    rootsOf({ 'www.log': service('www')(every(1, 0, 120, 'info "page sent"'), lines) });

  it('is told where that lasts', () => {
    expect(rootsWith(every(4, 50, 75, TIMED_OUT))).toEqual(['network-partition 10.0.0.4']);
  });
  it('is not told for a moment of it', () => expect(rootsWith(every(0.2, 50, 51.2, TIMED_OUT))).toEqual([]));
});

describe('a service on ASP.NET Core', () => {
  /** The console logger: the header in one line, the message in the next. */
  const dotnet = (...blocks: string[]): string =>
    log4j(...blocks).replace(/^\[(.{19}),(\d+)\] (.+?\]) /gm, '$1.$2 $3\n      ');
  const works = every(1, 1, 120, 'info: Tyres[0] Reserved # tyres');
  const START = 'info: Tyres[0] Starting orders 3.0.2';

  it('has not died of an exception in a request', () => {
    const thrown =
      'fail: Microsoft.AspNetCore.Server.Kestrel[13] An unhandled exception was thrown by the application.';
    expect(diagnoseLogs({ 'app1.log': dotnet(`0 ${START}`, works, `50.5 ${thrown}`) })).toEqual([]);
  });
  it('has not crashed between its banner and the word that it listens', () => {
    const starts = (s: number, bootS: number): string =>
      `${s} ${START}\n${s + bootS} info: Microsoft.Hosting.Lifetime[14] Now listening on: http://[::]:8080`;
    const serves = (fromS: number, toS: number): string =>
      every(1, fromS, toS, 'info: Tyres[0] Reserved # tyres');
    const stops = '60 info: Microsoft.Hosting.Lifetime[0] Application is shutting down...';
    const log = dotnet(starts(0, 0.2), serves(6, 60), stops, starts(62, 1.4), serves(68, 120));
    expect(diagnoseLogs({ 'app1.log': log })).toEqual([]);
  });
  it('is quoted by its messages, not by their headers', () => {
    const answers = every(
      0.5,
      1,
      120,
      (n) => `info: Orders[101] Request finished in ${n > 120 && n < 180 ? 5000 : 10 + (n % 3)}ms`,
    );
    const [slow] = diagnoseLogs({ 'app1.log': dotnet(`0 ${START}`, answers) });
    expect(slow?.evidence[0]?.text).toContain('Request finished in');
  });
});

describe('callers that reject a certificate and do not say whose', () => {
  const caller = (name: string): string =>
    service(name)(
      every(1, 0, 120, 'info "claim settled"'),
      every(2, 52, 80, 'error "Error: certificate has expired"'),
    );
  const start = (s: number): string =>
    `${s} info "Starting bank server"\n${s + 0.1} info "listening on port 8443"`;
  const blamed = (...ofBank: string[]): string | undefined =>
    rootsOf({
      'claims1.log': caller('claims1'),
      'claims2.log': caller('claims2'),
      'bank.log': service('bank')(start(0), every(1, 1, 49, 'info "paid"'), ...ofBank),
    }).find((root) => root.startsWith('tls-auth-failure'));

  it('mean the one that was restarted just before', () =>
    expect(blamed(start(50))).toBe('tls-auth-failure bank'));
  it('do not mean one that was restarted later', () => expect(blamed(start(100))).not.toContain('bank'));
});

describe('what PHP writes', () => {
  const patternsOf = (error: string): string[] =>
    rootsOf({
      'db.log': db(),
      'shop.log': service('shop')(every(1, 0, 120, 'info "sold"'), every(5, 50, 80, `error "${error}"`)),
    });

  it('of its memory is of itself, in whichever file it happened', () => {
    const error =
      'Allowed memory size of 134217728 bytes exhausted at /usr/share/php/Illuminate/Database/Connection.php:373';
    expect(patternsOf(error)).toEqual(['memory-exhaustion shop']);
  });
  it('of a read on a connection is of no disk', () => {
    expect(patternsOf('read error on connection to redis:6379').join()).not.toContain('disk');
  });
});
