import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { every, service } from './write-log.ts';

const work = every(1, 0, 80, 'info "order taken" "n":#');

function refused(error: string, besides = '') {
  return diagnoseLogs({
    'shop.log': service('shop')(work, every(1, 50.5, 80, `error "call failed" "err":"bank: ${error}"`)),
    'bank.log': service('bank')(work, besides),
  })[0];
}

describe('refused logins', () => {
  it('say that a certificate has expired, and to renew it', () => {
    const finding = refused('certificate has expired');
    expect(finding?.title).toMatch(/: a certificate has expired$/);
    expect(finding?.recommendations?.[0]).toContain('expiry date of the certificate of bank');
  });
  it('say that a certificate is not accepted where its time has not yet come', () => {
    const early = 'x509: certificate has expired or is not yet valid: current time 10:00 is before 11:00';
    expect(refused(early)?.title).toMatch(/: invalid certificate$/);
  });
  it('give no reason where the records give none', () => {
    expect(refused('authentication failed')?.title).toMatch(/are rejected$/);
  });
  it('take no reason from a record of another time', () => {
    const old = '1.5 info "removed an expired certificate from the store"';
    expect(refused('authentication failed', old)?.title).toMatch(/are rejected$/);
  });
  it('say that one end does not speak TLS, and do not send the reader to the certificates', () => {
    const finding = refused('tls: first record does not look like a TLS handshake');
    expect(finding?.title).toMatch(/: one end does not use TLS$/);
    expect(finding?.recommendations?.join()).not.toMatch(/authority|\bCA\b|expiry/);
  });
  it('do not take the reason of one stray record for that of all', () => {
    const stray =
      '60.2 error "call failed" "err":"shop: tls: first record does not look like a TLS handshake"';
    expect(refused('authentication failed', stray)?.title).toMatch(/are rejected$/);
  });
});

/** The findings where a member logs an error again and again. */
function exhausted(error: string) {
  return diagnoseLogs({
    'kv1.log': service('kv1')(work, every(2, 50, 70, `error "request failed" "err":"${error}"`)),
  });
}

describe('what has run out', () => {
  it.each([
    ['accept4: too many open files', 'kv1 ran out of file descriptors', '/proc/PID/limits'],
    ['connect: cannot assign requested address', 'kv1 ran out of local ports', 'TIME_WAIT'],
    ['connection pool exhausted', 'the connection pool of kv1 was exhausted', 'pooled connections'],
    [
      'java.lang.OutOfMemoryError: Java heap space',
      "kv1 ran out of memory: it reached its runtime's memory limit",
      'heap dump',
    ],
    [
      'java.lang.OutOfMemoryError: unable to create native thread',
      'kv1 could not create more threads',
      'pids.max',
    ],
    ['etcdserver: no space', 'the database of kv1 reached its quota', 'alarm disarm'],
    [
      'inotify_add_watch /srv/data: no space left on device',
      'kv1 ran out of file watches',
      'max_user_watches',
    ],
    [
      'nf_conntrack: table full, dropping packet',
      "the kernel's connection tracking table on kv1 is full",
      'nf_conntrack_max',
    ],
    ['fork: retry: Resource temporarily unavailable', 'kv1 could not create more threads', 'pids.max'],
    ['java.lang.OutOfMemoryError: Map failed', 'kv1 ran out of memory mappings', 'vm.max_map_count'],
    ['write /dev/shm/queue: no space left on device', 'the shared memory of kv1 is full', '/dev/shm'],
  ])('is named, with advice of its own, where the lines say "%s"', (error, title, advice) => {
    const [finding] = exhausted(error);
    expect(finding?.title).toBe(title);
    expect(finding?.recommendations?.[0]).toContain(advice);
  });
  it.each([
    ['max connections reached', 'kv1 ran out of connections'],
    ['1024 worker_connections are not enough', 'kv1 ran out of connections'],
    ['cannot allocate memory', 'kv1 ran out of memory'],
    ['no space left on device', 'kv1 ran out of disk space'],
  ])('is told as usual where the lines say "%s"', (error, title) => {
    expect(exhausted(error)[0]?.title).toBe(title);
  });
  it('is no disk where the kernel refuses a control group in the words of one', () => {
    expect(exhausted('mkdir /sys/fs/cgroup/memory/pod1: no space left on device')).toEqual([]);
  });
  it('is named where a client passes on the words of a server that it does not name', () => {
    const [finding] = exhausted('etcdserver: mvcc: database space exceeded');
    expect(finding?.title).toBe('the database of a server that kv1 calls reached its quota');
    expect(finding?.recommendations?.[1]).toContain('history at that server');
  });
});

describe('a disk that is found full', () => {
  const fullAt = (...seconds: number[]) =>
    diagnoseLogs({
      'kv1.log': service('kv1')(
        every(1, 0, 400, 'info "key read" "n":#'),
        ...seconds.map((second) => `${second} error "cannot save: no space left on device"`),
      ),
    });

  it('was so in between where it is again at the next try', () => expect(fullAt(100, 140)).toHaveLength(1));
  it('was so twice where minutes lie between', () => expect(fullAt(100, 300)).toHaveLength(2));
});

describe('starts in vain', () => {
  function loop(last: string, atEachStart = '') {
    const start = (second: number): string =>
      `${second} info "starting server"${atEachStart && `\n${second + 0.1} warn "${atEachStart}"`}`;
    const inVain = [60, 65, 70, 75].map(
      (second) => `${start(second)}\n${second + 0.5} fatal "failed to start: ${last}"`,
    );
    const log = service('kv1')(
      start(0),
      '1 info "ready to accept connections"',
      every(1, 2, 50, 'info "key read" "n":#'),
      ...inVain,
    );
    return diagnoseLogs({
      'kv1.log': log,
      'shop.log': service('shop')(every(1, 0, 120, 'info "order taken" "n":#')),
    })[0];
  }

  it.each([
    ['bind: address already in use', 'its port is in use', 'ss -ltnp'],
    ['open /data/db: permission denied', 'access to its files is denied', 'owner, mode'],
    ['unknown option cache-sise', 'its configuration is invalid', 'last configuration change'],
    ['/etc/kv/kv.conf:2: syntax error', 'its configuration is invalid', 'last configuration change'],
    ['failed to obtain node locks', 'its data is locked by another process', 'second instance'],
    ['database files are incompatible with server', 'its data is from another version', 'image tag'],
  ])('are told with their reason where the last words are "%s"', (last, reason, advice) => {
    const finding = loop(last);
    expect(finding?.title).toBe(`kv1 crashes on every start: ${reason}`);
    expect(finding?.recommendations?.[0]).toContain(advice);
  });
  it('are told without one where the last words are not known', () => {
    expect(loop('the moon is wrong')?.title).toBe('kv1 crashes on every start');
  });
  it('take no reason from what a start that went well said too', () => {
    expect(loop('the moon is wrong', 'unknown option colour is ignored')?.title).toBe(
      'kv1 crashes on every start',
    );
  });
});
