// A client's log alone, with what servers are known to answer; the lines about them are written for the tests.
import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { every, postgres, service } from './write-log.ts';

function told(error: string, stepS = 2) {
  const errors = every(stepS, 60.5, 90, `error "call failed" "err":${JSON.stringify(error)}`);
  return diagnoseLogs({
    'shop.log': service('shop')(every(1, 0, 140, 'info "order taken" "n":#'), errors),
  })[0];
}

describe('a client that passes on what its server answers', () => {
  it.each([
    ['CLUSTERDOWN The cluster is down', 'quorum-loss'],
    ['etcdserver: no leader', 'quorum-loss'],
    [
      'NotEnoughReplicasException: Messages are rejected since there are fewer in-sync replicas',
      'quorum-loss',
    ],
    ['FATAL: sorry, too many clients already', 'connection-exhaustion'],
    ['ERROR 1040 (HY000): Too many connections', 'connection-exhaustion'],
    ['org.postgresql.util.PSQLException: ERROR: out of memory', 'memory-exhaustion'],
    ['could not extend file "base/16384/2619": No space left on device', 'disk-full'],
    [
      'MISCONF Redis is configured to save RDB snapshots, but it is currently unable to persist to disk',
      'disk-full',
    ],
  ])('is not at fault for "%s", and is sent to find the server', (error, pattern) => {
    const finding = told(error);
    expect(finding?.pattern).toBe(pattern);
    expect(finding?.culprits ?? []).toEqual([]);
    expect(finding?.recommendations?.[0]).toContain('configuration');
  });
  it.each([
    ['write /var/cache/shop/41: no space left on device', 'disk-full'],
    ['accept failed: too many connections', 'connection-exhaustion'],
    ['lost quorum', 'quorum-loss'],
    ['org.postgresql.util.PSQLException: ERROR: deadlock detected', 'distributed-deadlock'],
  ])('is at fault for "%s", which may be its own', (error, pattern) => {
    expect(told(error)).toMatchObject({ pattern, culprits: ['shop'] });
  });
  it('is not the server that writes the same words in its own log', () => {
    const log = postgres(7)(
      every(1, 0, 140, 'LOG:  statement: select #'),
      every(2, 60.5, 90, 'FATAL:  sorry, too many clients already'),
    );
    expect(diagnoseLogs({ 'main.log': log })[0]?.culprits).toEqual(['main']);
  });
  it('is told to connect anew where it writes to one that is read-only', () => {
    expect(told("READONLY You can't write against a read only replica.")?.recommendations?.[0]).toContain(
      'reconnect',
    );
  });
});

describe('requests that are refused for lack of a right', () => {
  it.each([
    'permission denied for table orders',
    "NOPERM this user has no permissions to run the 'set' command",
    'TopicAuthorizationException: Not authorized to access topics: [orders]',
  ])('are reported where "%s" goes on, with a look at the grants', (error) => {
    const finding = told(error);
    expect(finding?.title).toBe('requests on shop are refused: a permission is missing');
    expect(finding?.recommendations?.[0]).toContain('grants');
  });
  it('are not where they are few', () => {
    expect(told('permission denied for table orders', 10)).toBeUndefined();
  });
  it('are not those of a file', () => {
    expect(told('open /etc/shop/extra.conf: permission denied')).toBeUndefined();
  });
});
