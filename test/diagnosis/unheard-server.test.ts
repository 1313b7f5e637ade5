import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { every, log4j } from './write-log.ts';

// The cases are written for this test, in the words of libraries: three clients, and no log of their server.

const client = (error: string): string =>
  log4j(
    every(1, 0, 89, 'INFO order handled'),
    every(3, 90, 129, `ERROR ${error}`),
    every(1, 130, 200, 'INFO order handled'),
  );
const first = (error: string, more: Logs = {}) =>
  diagnoseLogs({
    'shop-a.log': client(error),
    'shop-b.log': client(error),
    'mailer.log': client(error),
    ...more,
  })[0];

describe('a server that has no log', () => {
  it.each([
    "Can't reach database server at `db.prod.internal:5432`",
    "Can't connect to MySQL server on 'db.prod.internal' ([Errno 111] Connection refused)",
    'Cannot connect to amqp://app:**@db.prod.internal:5672//: [Errno 111] Connection refused.',
    "HTTPConnectionPool(host='db.prod.internal', port=8080): Read timed out. (read timeout=5)",
    'Get "http://db.prod.internal/api": context deadline exceeded',
    'HttpRequestException: Connection refused (db.prod.internal:8080)',
    'Failed to connect to db.prod.internal port 8080 after 1 ms',
    'db.prod.internal:9092/2: Timed out FetchRequest in flight (after 10687ms, timeout #0)',
  ])('is named by %s', (error) => expect(first(error)?.culprits).toEqual(['db.prod.internal']));

  it.each([
    ['a page of help', 'Connection refused (Background on this error at: https://sqlalche.me/e/20/e3q8)'],
    ['a source file', 'Connection refused at db.pool.go:120'],
    ['a logger', 'shop.services.orders:120 Connection refused'],
    ['the name of a number', 'Connection refused on port:5432'],
    ['a field with a status', 'Connection refused, gave up at httpStatus:502'],
    ['one of several', 'Connection refused by db1.prod.internal:5432, db2.prod.internal:5432'],
    ['this machine', 'Failed to connect to localhost:5432: Connection refused'],
  ])('is not %s', (_, error) => expect(first(error)?.culprits ?? []).toEqual([]));

  it('is not a site, where its proxy may be among the logs', () => {
    const proxy = { 'proxy1.log': log4j(every(1, 0, 200, 'INFO passed on')) };
    const found = first('Get "https://shop.example.org/api": context deadline exceeded', proxy);
    expect(found?.culprits ?? []).not.toContain('shop.example.org');
  });
});

describe('clients that time out and name nobody', () => {
  const TIMED_OUT = 'RedisCommandTimeoutException: Command timed out after 5 second(s)';

  it('are not at fault where all do', () => {
    expect(first(TIMED_OUT)?.title).toBe('requests from shop-a, shop-b and mailer time out');
    expect(first(TIMED_OUT)?.culprits ?? []).toEqual([]);
  });
  it('are where the trouble shows, where one alone does', () => {
    const calm = log4j(every(1, 0, 200, 'INFO order handled'));
    expect(first(TIMED_OUT, { 'shop-b.log': calm, 'mailer.log': calm })?.culprits).toEqual(['shop-a']);
  });
});

describe('a server that is refused for a moment', () => {
  const summary = (rest: string): string | undefined => {
    const refused = every(0.2, 90, 91, `ERROR Connect to 10.0.0.4:9092 failed: Connection refused${rest}`);
    const log = log4j(every(1, 0, 200, 'INFO order handled'), refused);
    return diagnoseLogs({ 'shop-a.log': log, 'shop-b.log': log.replaceAll('order', 'cart') })[0]?.summary;
  };

  it('may have been restarted on purpose', () => expect(summary('')).toContain('as brief'));
  it('may have been away for long, where its callers hold back repeats', () =>
    expect(summary(' (1 identical error(s) suppressed)')).toContain('much longer'));
});
