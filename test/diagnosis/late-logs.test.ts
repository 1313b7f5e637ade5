// The log of one node begins later than the others: it was rotated, or its container is new.
import { describe, expect, it } from 'vitest';
import { diagnoseLogs, modelOf, nodeNamed } from './diagnose-logs.ts';
import { etcdMember, rabbitNode, rabbitStart } from './everyday-logs.ts';
import { etcd, every, rabbitmq, service } from './write-log.ts';

describe('a log that begins late', () => {
  it('does not make a leader of its member, beside the one that won the term', () => {
    const logs = {
      'etcd1.log': etcd(every(1, 80, 120, 'info "applied request" "index":#')),
      'etcd2.log': etcdMember(2, '0.6 info "b2 became follower at term 1"'),
      'etcd3.log': etcdMember(
        3,
        '0.6 info "c3 became follower at term 1"',
        '2 info "c3 became leader at term 2"',
      ),
    };
    expect(diagnoseLogs(logs)).toEqual([]);
  });

  const withStartAt80 = (said: string): string[] =>
    diagnoseLogs({
      'rmq1.log': rabbitNode(1, said),
      'rmq2.log': rabbitNode(2, said),
      'rmq3.log': rabbitmq(
        every(0.2, 73, 80, 'info Feature flags: [x] flag_#'),
        rabbitStart(80, 'rabbit@rmq3'),
      ),
    }).map(({ pattern, culprits }) => `${pattern} ${culprits}`);

  it('tells of a death where it opens with a start, and others lost the node before', () => {
    expect(withStartAt80('50 info node rabbit@rmq3 down: connection_closed')).toEqual(['node-crash rmq3']);
  });

  it('tells of none where nobody did', () => expect(withStartAt80('')).toEqual([]));
});

describe('a node that refused its callers', () => {
  const summaryWith = (own: string): string | undefined => {
    const caller = (name: string): string =>
      service(name)(
        every(1, 0, 200, 'info "sold" "n":#'),
        every(0.5, 50, 56, 'error "dial stock1:80: connection refused"'),
      );
    const logs = {
      'shop1.log': caller('shop1'),
      'shop2.log': caller('shop2'),
      'stock1.log': service('stock1')(own),
    };
    return diagnoseLogs(logs)[0]?.summary;
  };

  it('is not said to have written nothing where its log begins later', () =>
    expect(summaryWith(every(1, 57, 200, 'info "counted" "n":#'))).toContain('its own log starts later'));

  it('is said to where its log covers that time', () =>
    expect(summaryWith('0 info "counted"\n57 info "weighed"')).toContain('logged nothing meanwhile'));
});

describe('the last record before a start', () => {
  const endingAfter = (last: string): string | undefined => {
    const log = service('shop')(
      '0 info "service starting"',
      every(0.5, 1, 50, 'info "basket saved" "n":#'),
      `50 info "${last}"`,
      '80 info "service starting"',
      every(0.5, 81, 120, 'info "basket saved" "n":#'),
    );
    const model = modelOf({ 'shop.log': log });
    return model.lives.get(nodeNamed(model.input, 'shop'))?.[0]?.ending;
  };

  it('is a goodbye where it is said at no other time', () =>
    expect(endingAfter('the till is closed for today')).toBe('orderly'));
  it('is none where it is the request of a scanner', () =>
    expect(endingAfter('GET /.env HTTP/1.1')).toBe('unclean'));
});

describe('trouble from the first line of a log that was kept for a shorter time than the others', () => {
  const told = (toS: number, ...opening: string[]): string[] => {
    const fromS = toS / 2;
    return diagnoseLogs({
      'store.log': service('store')(
        every(toS / 200, 0, toS, 'info "basket saved" "n":#'),
        every(4, toS * 0.8, toS * 0.8 + 20, 'warn "slow fdatasync" "took":"2.5s"'),
      ),
      'news.log': service('news')(
        ...opening,
        every(toS / 200, fromS, toS, 'info "digest made" "n":#'),
        every(5, fromS + 1, toS, 'error "mail not sent" "err":"getaddrinfo ENOTFOUND relay.old.example"'),
      ),
    })
      .filter(({ role }) => role === 'root-cause')
      .map(({ pattern }) => pattern);
  };

  it.each([200, 7_200])('is no news in logs of %d s', (toS) => expect(told(toS)).toEqual(['slow-disk']));
  it.each([200, 7_200])('is news in logs of %d s where it opens with a start', (toS) =>
    expect(told(toS, `${toS / 2} info "service starting"`)).toContain('dns-failure'),
  );
});

describe('the time before a log begins', () => {
  const pausesWhenMissedAt = (second: number): string[] =>
    modelOf({
      'rmq1.log': rabbitNode(1, `${second} error ** Node rabbit@rmq2 not responding **`),
      'rmq2.log': rabbitmq(
        '60 info node rabbit@rmq3 down: connection_closed',
        every(1, 61, 120, 'info accepting AMQP connection #'),
      ),
    }).pauses.map(({ node }) => node.name);

  it('is a pause where others missed the node in it', () => expect(pausesWhenMissedAt(40)).toEqual(['rmq2']));
  it('is none where they did only while the cluster formed', () => expect(pausesWhenMissedAt(3)).toEqual([]));
});
