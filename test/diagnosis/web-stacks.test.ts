import { describe, expect, it } from 'vitest';
import { caseOf, diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { postgresStart } from './everyday-logs.ts';
import { restart, shopsWith } from './shops.ts';
import { every, log4j, postgres, redis, service } from './write-log.ts';

// Applications on common frameworks, in the words of their recordings in the lab.

const db = { 'db.log': postgres(27)(postgresStart) };
const rootsOf = (logs: Logs): string[] =>
  diagnoseLogs(logs)
    .filter(({ role, confidence }) => role === 'root-cause' && confidence >= 0.5)
    .map(({ pattern, culprits }) => `${pattern} ${culprits.toSorted().join()}`);
const UNCONNECTED = every(
  2,
  70,
  100,
  'error "connection to server at db, port 5432 failed: timeout expired"',
);

describe('a pool that runs dry', () => {
  const DRY = 'error "Transaction API error: Unable to start a transaction in the given time."';
  const dry = every(2, 72, 100, DRY);

  it('is the fault where its database answers', () =>
    expect(rootsOf({ ...shopsWith([dry, '']), ...db })).toEqual(['connection-exhaustion shop-1']));
  it('is not where another gets no connection to the database', () =>
    expect(rootsOf({ ...shopsWith([dry, UNCONNECTED]), ...db })).not.toContain(
      'connection-exhaustion shop-1',
    ));
  it('is no sure fault where one caller alone meets it', () =>
    expect(diagnoseLogs(shopsWith([`72 ${DRY}`, '']))[0]?.confidence ?? 0).toBeLessThan(0.7));
});

describe('workers of a web server that are all busy', () => {
  const BUSY = '62 warn "[pool www] server reached pm.max_children setting (5), consider raising it"';
  const titlesOf = (log: string): string[] =>
    diagnoseLogs({ ...shopsWith([log, '']), ...db }).map(({ title }) => title);

  it('are told as such', () => expect(titlesOf(BUSY)).toEqual(['all workers of shop-1 were busy']));
  it('are not the fault where they wait for a connection', () =>
    expect(titlesOf(`${BUSY}\n${UNCONNECTED}`).join()).not.toMatch(/workers|out of connections/));
});

describe('a rate limit of a provider', () => {
  const limited = (level: string): string =>
    every(
      3,
      60,
      100,
      `${level} "RateLimitError: 429 Rate limit reached for gpt-4o on requests per min (RPM)"`,
    );

  it('is one fault of all whose calls fail at it', () =>
    expect(rootsOf(shopsWith([limited('error'), limited('error'), '']))).toEqual([
      'limit-reached shop-1,shop-2',
    ]));
  it('is not reached where they only warn and try again', () =>
    expect(rootsOf(shopsWith([limited('warn'), ''])).join()).not.toContain('limit-reached'));
});

describe('a worker that its supervisor starts again and again', () => {
  const loopOf = (lastWords: string) =>
    diagnoseLogs({
      'redis.log': redis(1)('0 M * Ready to accept connections'),
      'worker.log': log4j(
        every(1, 0, 60, 'INFO job # done'),
        every(6, 64, 100, `ERROR ${lastWords}`),
        every(6, 64.5, 100, 'WARN exited: laravel-worker (exit status 1; not expected)'),
      ),
    }).find(({ pattern }) => pattern === 'crash-loop');

  it('is told with the server that it wants', () =>
    expect(loopOf('RedisException: Connection timed out')?.summary).toContain('a failed call to redis'));
  it('is not where it ends with other words', () =>
    expect(loopOf('the invoice has no lines')?.summary).not.toContain('a failed call to'));
});

describe('a line that a library prints', () => {
  it('is not of the visitor in the access log before it', () => {
    const served = '10.0.9.5 - - [20/Nov/2026:10:00:41 +0000] "POST /graphql HTTP/1.1" 200 39 "-" "curl"';
    const { observations } = caseOf({
      'catalog.log': `${served}\n${served}\nError: Connection terminated due to connection timeout\n${served}\n`,
    });
    const errors = observations.filter(({ tone }) => tone === 'bad');
    expect(errors).not.toEqual([]);
    expect(errors.flatMap(({ subjects }) => subjects)).toEqual([]);
  });
});

describe('a log that is called after its environment', () => {
  it('is of the machine in whose folder it lies', () => {
    const log = service('shop')(every(1, 0, 30, 'info "order taken"')).replaceAll('"service":"shop",', '');
    const { nodes } = caseOf({ 'web1/prod.log': log, 'web1/service.log': log, 'web2/service.log': log });
    expect(nodes.map(({ name }) => name).sort()).toEqual(['web1', 'web2']);
  });
});

describe('a service that is slow since its restart', () => {
  const adviceOn = (change: string): string | undefined => {
    const took = (ms: number) => (n: number) => `info "request completed" "durationMs":${ms + (n % 7)}`;
    const log = `${every(0.5, 1, 60, took(20))}\n${change}\n${every(0.5, 63, 120, took(2400))}`;
    return diagnoseLogs(shopsWith([log]))[0]?.recommendations?.[0];
  };

  it('is first asked what was changed', () => expect(adviceOn(restart(60))).toMatch(/^find what changed/));
  it('is not where there was none', () => expect(adviceOn('')).not.toMatch(/changed/));
});
