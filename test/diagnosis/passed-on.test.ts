import { describe, expect, it } from 'vitest';
import { describeRule } from './describe-rule.ts';
import { caseOf, diagnoseLogs, type Logs, nodeNamed } from './diagnose-logs.ts';
import { app } from './everyday-logs.ts';
import { every, mysql, postgres, redis, service } from './write-log.ts';

// A server that runs out of disk, and what its clients say meanwhile.

const full = (from: number): string =>
  every(4, from, 90, 'M # Write error saving DB on disk: No space left on device');
const store = (...blocks: string[]): string =>
  redis(71)(
    '0 C # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    '0.3 M * Ready to accept connections',
    every(5, 2, 120, 'M * # changes in 60 seconds. Saving...'),
    ...blocks,
  );
const refused = every(
  1,
  51,
  90,
  'error "write failed" "err":"MISCONF Errors writing to the AOF file: No space left on device"',
);
const fullAt = (logs: Logs): string[] =>
  diagnoseLogs(logs)
    .filter(({ pattern, role }) => pattern === 'disk-full' && role === 'root-cause')
    .flatMap(({ culprits }) => culprits)
    .sort();

describe('a full disk', () => {
  it('is the fault of the server that says so, not of the client that passes it on', () => {
    expect(fullAt({ 'store.log': store(full(50)), 'loader.log': app('loader', refused) })).toEqual(['store']);
  });
  it('is the fault of the server that says so, not of the proxy through which a client hears it', () => {
    const through = every(1, 51, 90, 'error "write failed" "peer":"proxy1","err":"No space left on device"');
    const logs = { 'proxy1.log': app('proxy1'), 'loader.log': app('loader', through) };
    expect(new Set(fullAt({ ...logs, 'store.log': store(full(50)) }))).toEqual(new Set(['store']));
    expect(fullAt({ ...logs, 'store.log': store() })).toEqual(['proxy1']);
  });
  it('is the fault of the only server, where a client is refused in the words of one', () => {
    expect(fullAt({ 'store.log': store(), 'loader.log': app('loader', refused) })).toEqual(['store']);
  });
  it('is told as that of an unnamed server, where the logs have none', () => {
    const [found] = diagnoseLogs({ 'loader.log': app('loader', refused) });
    expect(found?.title).toBe('a server that loader calls ran out of disk space');
    expect(found?.culprits ?? []).toEqual([]);
    expect(found?.recommendations?.[0]).toContain('find which server loader calls');
  });
  it('is the fault of a service where no server says so, and it quotes none', () => {
    const own = every(1, 51, 90, 'error "write failed" "err":"No space left on device"');
    expect(fullAt({ 'store.log': store(), 'loader.log': app('loader', own) })).toEqual(['loader']);
  });
  it('is the fault of the one that says so first, where two name each other', () => {
    const said = 'No space left on device';
    const depot = app('depot', every(2, 51, 90, `error "cannot write a part: ${said}" "from":"site"`));
    const site = app('site', every(2, 51.01, 90, `error "depot answered: ${said}" "peer":"depot"`));
    expect(fullAt({ 'depot.log': depot, 'site.log': site })).toEqual(['depot']);
  });
  it('is the fault of the server that a client names now and then, and of no other', () => {
    const named = every(
      4,
      50,
      90,
      'warn "no answer from store" "peer":"store","err":"No space left on device"',
    );
    const summed = every(4, 50.1, 90, 'error "order lost" "err":"No space left on device"');
    expect(fullAt({ 'store.log': store(), 'loader.log': app('loader', named, summed) })).toEqual(['store']);
  });
  it('is the fault of a database that names the client it refuses', () => {
    const said = 'could not extend file "base/1/2": No space left on device';
    const database = postgres(41)(
      '0 LOG:  starting PostgreSQL 15.4 on x86_64',
      '0.3 LOG:  database system is ready to accept connections',
      every(1, 51, 90, `app@shop/orders ERROR:  ${said}`),
    );
    const orders = app('orders', every(1, 51.01, 90, `error "query failed" "err":${JSON.stringify(said)}`));
    expect(fullAt({ 'postgres.log': database, 'orders.log': orders })).toEqual(['postgres']);
  });
  it('is the fault of a database that also complains of the client which hangs up on it', () => {
    const database = mysql(
      '0 [Note] Starting MariaDB 10.11.19-MariaDB source revision 5843d84 as process 37',
      '1 [Note] mariadbd: ready for connections.',
      every(1, 51, 90, "[ERROR] mariadbd: The table 'orders' is full"),
      every(
        1,
        51,
        90,
        "[Warning] Aborted connection # to db: 'x' user: 'x' host: 'orders' (Got an error reading communication packets)",
      ),
    );
    const orders = app(
      'orders',
      every(1, 51.01, 90, `error "order lost" "err":"The table 'orders' is full"`),
    );
    expect(fullAt({ 'sql1.log': database, 'orders.log': orders })).toEqual(['sql1']);
  });
  it.each([
    'rpc error: code = Unavailable desc = write history: database or disk is full (13)',
    'Status { code: Unavailable, message: "write history: database or disk is full (13)" }',
    '14 UNAVAILABLE: write history: database or disk is full (13)',
  ])('is not the fault of a client that prints the status it was answered: %s', (status) => {
    const flows = app(
      'flows',
      every(1, 51, 90, 'error "write failed" "err":"database or disk is full (13)"'),
    );
    const clerk = app('clerk', every(7, 55, 90, `warn "task not done" "err":${JSON.stringify(status)}`));
    expect(fullAt({ 'flows.log': flows, 'clerk.log': clerk })).toEqual(['flows']);
  });
  it('is the fault of both where they say so at different times', () => {
    const early = every(1, 5, 15, 'error "write failed" "err":"write /data/spool: no space left on device"');
    expect(fullAt({ 'store.log': store(full(80)), 'loader.log': app('loader', early) })).toEqual([
      'loader',
      'store',
    ]);
  });
});

const tooFew = every(1, 60, 66, 'error "write failed: NOT_ENOUGH_REPLICAS"');
const brokers = (third: string) => ({
  'broker1.log': app('broker1'),
  'broker2.log': app('broker2'),
  'broker3.log': app('broker3', third),
  'till.log': app('till', tooFew),
});

describeRule('a client that is told of too few members', {
  patterns: ['quorum-loss'],
  fires: [{ name: 'no log says where it heard that', pattern: 'quorum-loss', startS: 60, logs: brokers('') }],
  quiet: [{ name: 'a member said so, and all members go on writing', logs: brokers(tooFew) }],
});

describe('a client that names its server beside a limit', () => {
  const outOfConnections = (error: string): string[] | undefined =>
    diagnoseLogs({
      'shop.log': app('shop', every(2, 50, 80, `error "call failed" "err":"10.0.0.7:6379: ${error}"`)),
      'cart.log': app('cart'),
    }).find(({ pattern }) => pattern === 'connection-exhaustion')?.culprits;

  it('has reached its own where it got no socket', () => {
    expect(outOfConnections('socket: too many open files')).toEqual(['shop']);
  });
  it("tells of the server's where that answered so", () => {
    expect(outOfConnections('ERR max number of clients reached')).toEqual(['10.0.0.7']);
  });
});

describe('a full disk of a server that also calls its clients', () => {
  const hub = (target: string): string =>
    app('hub', every(2, 50, 90, `error "cannot store what ${target} sent: no space left on device"`));
  const edge = (text: string): string =>
    app('hub2', every(2, 51, 90, `error "${text}: no space left on device"`));

  it('is not theirs, who quote its answer', () =>
    expect(fullAt({ 'hub.log': hub('hub2'), 'hub2.log': edge('hub:9090 returned status 500') })).toEqual([
      'hub',
    ]));
  it('is theirs where they say it of themselves', () =>
    expect(fullAt({ 'hub.log': hub('hub2'), 'hub2.log': edge('write /data/7.seg') })).toContain('hub2'));
});

describe('want of memory that a worker and its caller tell beside a server', () => {
  const failed = every(1, 51, 70, 'error "job failed: MemoryError"');
  const worker = (i: number, ...blocks: string[]): Logs => ({
    [`render${i}.log`]: app(`render${i}`, ...blocks),
  });
  const blamed = (...others: string[]): string[] | undefined =>
    diagnoseLogs({
      'store.log': store(),
      'desk.log': app('desk', failed),
      ...worker(1, failed),
      ...worker(2, ...others),
      ...worker(3, ...others),
    })[0]?.culprits;

  it("is not the server's where the other workers go on", () => expect(blamed()).not.toContain('store'));
  it("is the server's where all tell it", () => expect(blamed(failed)).toEqual(['store']));
});

it('takes the last words of a database for its death, and not for that of the client that quotes them', () => {
  const words = 'terminating connection due to unexpected postmaster exit';
  const dead = diagnoseLogs({
    'db.log': postgres(7)('0 LOG:  database system is ready to accept connections', `50 FATAL:  ${words}`),
    'mailer.log': service('mailer')(
      every(1, 1, 50, 'info "sent" "n":#'),
      `50.1 error "listener failed: ${words}"`,
    ),
    'shop.log': app('shop'),
  }).flatMap(({ pattern, culprits }) => (pattern === 'node-crash' ? culprits : []));
  expect(dead).toEqual(['db']);
});

describe('a node that names others in its own shortage', () => {
  const fails = (what: string, fromS: number, stepS = 4): string =>
    every(stepS, fromS, 90, `error "${what}: No space left on device"`);
  const others = { 'orders.log': app('orders'), 'members.log': app('members') };

  it('has it itself where it fails with several, which know nothing of it', () => {
    const backup = app('backup', fails('copy from orders', 50), fails('copy from members', 51));
    expect(fullAt({ ...others, 'backup.log': backup })).toEqual(['backup']);
  });
  it('has it itself where most records name nobody', () => {
    const backup = app(
      'backup',
      fails('cannot write', 50, 1),
      fails('cannot write the part of orders', 55, 10),
    );
    expect(fullAt({ ...others, 'backup.log': backup })).toEqual(['backup']);
  });
  it('has it itself where the one that it names is its fellow', () => {
    const logs = { 'store1.log': app('store1', fails('copy from store2', 50)), 'store2.log': app('store2') };
    expect(fullAt(logs)).toEqual(['store1']);
  });
  it('passes it on where it always names the same', () => {
    expect(fullAt({ ...others, 'backup.log': app('backup', fails('copy to orders', 50)) })).toEqual([
      'orders',
    ]);
  });
});

describe('a log with lines in the format of PostgreSQL', () => {
  const kindOf = (log: string): string | undefined => nodeNamed(caseOf({ 'shop.log': log }), 'shop').kind;
  const orders = Array.from({ length: 40 }, (_, i) => `10:00:${10 + i}.000 | INFO    | order ${i} taken`);

  it('is no database where a few of them are errors that it quotes', () => {
    const quoted = '10:00:50.000 | order 40 failed: PG::UniqueViolation: ERROR:  duplicate key';
    expect(kindOf(`${orders.join('\n')}\n${quoted}\n`)).toBeUndefined();
  });
  it('is one where they are its own', () => {
    expect(kindOf(postgres(7)(every(5, 2, 120, 'LOG:  checkpoint complete: wrote # buffers')))).toBe(
      'database',
    );
  });
});
