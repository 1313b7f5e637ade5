import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { app, postgresStart } from './everyday-logs.ts';
import { atSecond, every, gunicorn, phpFpm, postgres, service } from './write-log.ts';

// Application servers before a database, in the words of their recordings in the lab.

const isDeath = ({ pattern }: { pattern: string }): boolean =>
  pattern === 'node-crash' || pattern === 'crash-loop';
const deathsIn = (logs: Logs) => diagnoseLogs(logs).filter(isDeath);
const iso = (second: number): string => new Date(atSecond(second)).toISOString();

describe('the sessions of PostgreSQL, each of which is a process', () => {
  const start = (s: number): string => `
    ${s} LOG:  starting PostgreSQL 15.4 on x86_64-pc-linux-gnu
    ${s + 0.1} LOG:  listening on IPv4 address "0.0.0.0", port 5432
    ${s + 0.2} LOG:  database system is ready to accept connections`;

  it('are no start where they tell of its death', () => {
    const gone = '60 sales@shop FATAL:  terminating connection due to unexpected postmaster exit';
    const log = postgres(27)(start(0)) + postgres(39)(gone) + postgres(38)(gone) + postgres(41)(start(94));
    expect(deathsIn({ 'db.log': log }).map(({ end }) => end)).toEqual([iso(94.1)]);
  });
  it('are no crash where one after the other has many errors', () => {
    const errors = [40, 50, 60, 70].map((s) =>
      postgres(s)(every(0.01, s, s + 0.25, 'shop@shop ERROR:  column plays.subtitle does not exist')),
    );
    expect(deathsIn({ 'db.log': postgres(27)(start(0)) + errors.join('') })).toEqual([]);
  });
});

describe('queries that do not fit the schema', () => {
  const db = postgres(27)(postgresStart, every(2, 50, 80, 'ERROR:  column plays.subtitle does not exist'));
  const blamed = (logs: Logs): string[] =>
    diagnoseLogs(logs).flatMap(({ pattern, culprits }) => (pattern === 'version-skew' ? culprits : []));

  it('are laid at the one that sends them, where it tells of them', () => {
    const said = every(2, 50, 80, 'error "ProgrammingError: column plays.subtitle does not exist"');
    expect(blamed({ 'db.log': db, 'shop.log': app('shop', said) })).toEqual(['shop']);
  });
  it('are told of the database where nobody else does', () => {
    expect(blamed({ 'db.log': db, 'shop.log': app('shop') })).toEqual(['db']);
  });
});

describe('an application server', () => {
  it('has not died of the fatal errors of two requests', () => {
    const fatal = 'PHP Fatal error:  Uncaught DivisionByZeroError: Division by zero in /srv/index.php:37';
    expect(deathsIn({ 'app1.log': phpFpm(`30 ${fatal}\n70 ${fatal}`), 'shop.log': app('shop') })).toEqual([]);
  });
  it('has died where its workers find their parent gone', () => {
    const start = (s: number, pid: number): string =>
      `${s} [${pid}] [INFO] Starting gunicorn 20.1.0\n${s} [${pid}] [INFO] Listening at: http://0.0.0.0:8000 (${pid})`;
    const orphaned =
      '50 [13] [INFO] Parent changed, shutting down: <Worker 13>\n50 [13] [INFO] Worker exiting (pid: 13)';
    const [death] = deathsIn({ 'app1.log': gunicorn(start(0, 11), orphaned, start(90, 20)) });
    expect(death?.start).toBe(iso(50));
  });
});

describe('a console without times beside a log of requests', () => {
  const served = (fromS: number, toS: number): string => every(0.25, fromS, toS, 'info "request # done"');
  const BANNER = '[10] Puma starting in cluster mode...\n[10] * Listening on http://0.0.0.0:3000\n';
  const findingsOf = (end: string) =>
    diagnoseLogs({
      'app1/puma.log': `${BANNER}${end}\n${BANNER}`,
      'app1/production.log': service('shop')(served(0, 50), served(80, 130)),
      'app2/puma.log': BANNER,
      'app2/production.log': service('shop')(served(0, 130)),
    });

  it('tells that the silence was a crash, and the silence when', () => {
    const [first] = findingsOf('[25] ! Detected parent died, dying\n[23] ! Detected parent died, dying');
    expect(first).toMatchObject({ pattern: 'node-crash', culprits: ['app1'] });
    expect(Math.abs(Date.parse(first?.start ?? '') - atSecond(50))).toBeLessThan(2_000);
  });
  it('tells that it was a planned restart', () => {
    expect(findingsOf('[10] - Gracefully shutting down workers...')).toEqual([]);
  });
});

describe('an address to which a proxy cannot connect for a while', () => {
  const served = (fromS: number, toS: number): string => every(0.25, fromS, toS, 'info "request # done"');
  const firstOf = (port: number) =>
    diagnoseLogs({
      'front.log': app('front', every(3, 55, 76, `error "dial tcp 10.0.0.4:${port}: i/o timeout"`)),
      'app1.log': service('app1')(served(0, 130)),
      'app2.log': service('app2')(served(0, 50), served(84, 130)),
      'db.log': postgres(27)(postgresStart, '0.1 LOG:  listening on IPv4 address "0.0.0.0", port 5432'),
    }).find(({ pattern }) => pattern === 'network-partition');

  it('is that of the one that is silent just then, which was cut off', () => {
    expect(firstOf(3000)?.culprits).toEqual(['app2']);
  });
  it('is not, where another serves that port', () => {
    expect(firstOf(5432)?.culprits).not.toEqual(['app2']);
  });
});
