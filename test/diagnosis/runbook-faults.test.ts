import { describe, expect, it } from 'vitest';
import { observationsOf } from '../../src/diagnosis/case.ts';
import { diagnoseLogs, type Logs, modelOf } from './diagnose-logs.ts';
import { app, checkpoints, postgresStart } from './everyday-logs.ts';
import { atSecond, every, log4j, postgres, redis } from './write-log.ts';

// The cases are written for this test, in the wording of the systems they name.

const first = (logs: Logs) => diagnoseLogs(logs)[0];
const patternsIn = (logs: Logs): string[] => diagnoseLogs(logs).map(({ pattern }) => pattern);
const at = (second: number): string => new Date(atSecond(second)).toISOString();
const java = (...blocks: string[]): string => log4j(every(2, 0, 120, 'INFO handled batch #'), ...blocks);
const database = (...blocks: string[]): string => postgres(10)(postgresStart, checkpoints, ...blocks);

describe('messages larger than a limit', () => {
  const refused = (length: number): Logs => ({
    'zk1.log': java(
      every(3, 50, 80, `WARN Close of session: java.io.IOException: Unreasonable length = ${length}`),
    ),
  });

  it('are poison', () =>
    expect(first(refused(2_000_000))).toMatchObject({ pattern: 'poison-message', start: at(50) }));

  it('are none where the length is four letters of another protocol', () =>
    expect(patternsIn(refused(1_195_725_856))).not.toContain('poison-message'));
});

describe('a reader that seeks an offset', () => {
  it('has lost messages where that is gone', () =>
    expect(
      first({
        'reader.log': java('50 INFO Fetch offset 1 is out of range for partition orders-4, resetting offset'),
      }),
    ).toMatchObject({ pattern: 'message-loss', culprits: ['reader'] }));

  it('has lost none where it begins a partition', () =>
    expect(
      patternsIn({ 'reader.log': java('50 INFO Resetting offset for partition orders-4 to offset 0.') }),
    ).toEqual([]));
});

describe('a consumer that takes longer than it may', () => {
  const EXPIRED = 'WARN consumer poll timeout has expired.';

  it('gets nowhere where that recurs', () =>
    expect(first({ 'reader.log': java(every(20, 40, 100, EXPIRED)) })?.pattern).toBe('livelock'));

  it('is in no livelock after once', () =>
    expect(patternsIn({ 'reader.log': java(`40 ${EXPIRED}`) })).not.toContain('livelock'));
});

describe('a log that cannot be archived', () => {
  const FULL = every(2, 90, 110, 'ERROR:  could not extend file "base/5/16387": No space left on device');

  it('is where a full disk began', () =>
    expect(
      first({
        'db1.log': database(every(3, 30, 110, 'LOG:  archive command failed with exit code 1'), FULL),
      }),
    ).toMatchObject({ title: 'db1 ran out of disk space: it could not archive its log', start: at(30) }));

  it('is not, after one failure', () =>
    expect(
      first({ 'db1.log': database('30 LOG:  archive command failed with exit code 1', FULL) }),
    ).toMatchObject({
      title: 'db1 ran out of disk space',
      start: at(90),
    }));
});

describe('a standby whose source has removed what it lacks', () => {
  const REMOVED = `50 FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 000000010000000000000004 has already been removed`;
  const titles = (...more: string[]): string =>
    diagnoseLogs({ 'db2.log': database(REMOVED, ...more) })
      .map(({ title }) => title)
      .join();

  it('is stranded, though it says so only once', () => expect(titles()).toContain('cannot catch up'));

  it('is a fault though it finds that out as it comes back from a planned stop', () => {
    const restarted = postgres(10)(
      postgresStart,
      every(5, 2, 28, 'LOG:  restartpoint complete: wrote # buffers'),
      `30 LOG:  received fast shutdown request
       30.2 LOG:  database system is shut down
       49.5 LOG:  starting PostgreSQL 15.4 on x86_64-pc-linux-gnu
       49.8 LOG:  database system is ready to accept read-only connections`,
      REMOVED,
      every(5, 52, 120, 'LOG:  restartpoint complete: wrote # buffers'),
    );
    const found = diagnoseLogs({ 'db1.log': database(), 'db2.log': restarted });
    expect(found.find(({ title }) => title.includes('cannot catch up'))?.role).toBe('root-cause');
  });

  it('is not where it streams again at its next try', () =>
    expect(titles('50.5 LOG:  started streaming WAL from primary at 0/5000000 on timeline 1')).not.toContain(
      'cannot catch up',
    ));
});

describe('a disk above its last watermark', () => {
  it('is that of the node which the leader names', () => {
    const flood = every(
      10,
      50,
      100,
      'WARN flood stage disk watermark [95%] exceeded on [Zx8f][search2][/data] free: 0b',
    );
    expect(first({ 'search1.log': java(flood), 'search2.log': java() })).toMatchObject({
      pattern: 'disk-full',
      culprits: ['search2'],
    });
  });
});

describe('the refusal that a client passes on without naming a server', () => {
  const saves = (role: string): string =>
    every(10, 1, 120, `${role} * Background saving terminated with success`);
  const replica = redis(8)(
    '0 S * Connecting to MASTER cache1:6379\n0.5 S * MASTER <-> REPLICA sync: Finished with success',
    saves('S'),
  );
  const culprits = (words: string) =>
    first({
      'cache1.log': redis(7)(saves('M')),
      'cache2.log': replica,
      'cache3.log': replica,
      'shop.log': app('shop', every(2, 50, 90, `error "${words}"`)),
    })?.culprits;

  it('is of the primary where it is in the words of a server', () =>
    expect(culprits('OOM command not allowed when used memory > maxmemory.')).toEqual(['cache1']));

  it('is its own otherwise', () =>
    expect(culprits('java.lang.OutOfMemoryError: Java heap space')).toEqual(['shop']));
});

describe('a script that holds a server', () => {
  it('is a pause of that server', () =>
    expect(
      first({
        'cache1.log': redis(7)(
          every(10, 1, 120, 'M * Background saving terminated with success'),
          '55 M # Slow script detected: still in execution after 5018 milliseconds.',
        ),
      }),
    ).toMatchObject({ pattern: 'process-pause', title: 'a long-running script blocked cache1' }));
});

describe('a replica that loses its master and turns to another', () => {
  const server = (i: number, ...blocks: string[]): string =>
    redis(i)(`0 M * Running mode=cluster, bind 10.0.0.${i}:6379`, ...blocks);
  const swapped = (noticedS: number): Logs => ({
    'cache1.log': server(1, `${noticedS} M # Connection with replica cache3:6379 lost.`),
    'cache2.log': server(2, '110 M * Background saving terminated with success'),
    'cache3.log': server(
      3,
      `1 S * Connecting to MASTER cache1:6379
       60.664 S # Connection with master lost.
       60.665 S * Connecting to MASTER cache2:6379`,
    ),
  });
  const lossesIn = (logs: Logs) => observationsOf(modelOf(logs).input, ['peer-unreachable']);

  it('was told to, where the old master notices at once', () =>
    expect(lossesIn(swapped(60.666))).toEqual([]));

  it('has lost it, where that notices only later', () => expect(lossesIn(swapped(90))).toHaveLength(2));
});

describe('a leader that is replaced and gives way late', () => {
  const replaced = (ofOld: string, ofNew: string): Logs => ({
    'store1.log': java(
      '1 INFO entering leader state\n75 INFO entering follower state',
      every(2, 52, 74, (n) => `WARN dial tcp store${2 + (n % 2)}:7000: connect: no route to host`),
      ofOld,
    ),
    'store2.log': java(
      every(2, 50, 74, 'WARN dial tcp store1:7000: i/o timeout'),
      '60 INFO entering leader state',
      ofNew,
    ),
    'store3.log': java(every(2, 50, 74, 'WARN dial tcp store1:7000: i/o timeout')),
  });
  const roleOfSplit = (logs: Logs) =>
    diagnoseLogs(logs).find(({ pattern }) => pattern === 'split-brain')?.role;

  it('is a fault of its own where the new one was appointed', () =>
    expect(roleOfSplit(replaced('', ''))).toBe('root-cause'));

  it('is a consequence where the members elected the new one', () =>
    expect(roleOfSplit(replaced('', '59 INFO entering candidate state'))).toBe('consequence'));

  it('is a consequence where the old one could write nothing', () =>
    expect(roleOfSplit(replaced('49 ERROR write failed: No space left on device', ''))).toBe('consequence'));
});
