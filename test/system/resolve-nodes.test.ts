import { describe, expect, it } from 'vitest';
import { newIdentityHints, readIdentityHints } from '../../src/system/identity-hints.ts';
import { resolveNodes } from '../../src/system/resolve-nodes.ts';
import type { HintedStream } from '../../src/system/streams.ts';

function stream(source: string, lines: readonly string[], rawNode?: string, records = 100): HintedStream {
  const hints = newIdentityHints();
  for (const line of lines) readIdentityHints(hints, line);
  return { key: rawNode === undefined ? source : `${source}\0${rawNode}`, source, rawNode, records, hints };
}

describe('resolveNodes', () => {
  it('takes a rare label for a callee if that has its own log, and otherwise for a node', () => {
    const namesBeside = (other: string): string[] =>
      resolveNodes([
        stream('checker-1/app.log', [], 'checker'),
        stream('checker-1/app.log', [], 'broker', 3),
        stream('checker-2/app.log', [], 'checker'),
        stream(`${other}/app.log`, []),
      ]).nodes.map(({ name }) => name);
    expect(namesBeside('broker').sort()).toEqual(['broker', 'checker-1', 'checker-2']);
    expect(namesBeside('db')).toContain('broker');
  });

  it('knows a member by its own id and by the address that its peers pair with that id', () => {
    const directory = resolveNodes([
      stream('a.log', [
        '{"msg":"starting local member","local-member-id":"23fdbc6e96a1b56c"}',
        'read tcp 10.1.0.1:50->10.1.0.2:2380: i/o timeout',
      ]),
      stream('b.log', [
        '{"local-member-id":"6cd95ccd1742d8ff","remote-peer-id":"23fdbc6e96a1b56c","remote-peer-urls":["http://10.1.0.1:2380"]}',
      ]),
    ]);
    expect(directory.resolve('23fdbc6e96a1b56c')?.name).toBe('a');
    expect(directory.resolve('http://10.1.0.1:2380')?.name).toBe('a');
    expect(directory.resolve('6cd95ccd1742d8ff')?.name).toBe('b');
  });

  it('knows a member without a log by the id that others put beside its address', () => {
    const own = '"local-member-id":"23fdbc6e96a1b56c"';
    const directory = resolveNodes([
      stream('a.log', [
        `{${own}}`,
        `{"remote-peer-id":"6cd95ccd1742d8ff","remote-peer-urls":["http://10.1.0.2:2380"]}`,
        `{"session-id":"9a1c","remote-peer-id":"77aa01","remote-peer-urls":["http://10.1.0.9:2380"]}`,
      ]),
    ]);
    expect(directory.resolve('6cd95ccd1742d8ff')?.name).toBe('10.1.0.2');
    expect(directory.resolve('77aa01')).toBeUndefined();
  });

  it('knows a member by the id that extends its name, however often it logs the ids of others', () => {
    const asks = (id: string) => Array.from({ length: 5 }, () => `request timed out { nodeID: '${id}' }`);
    const directory = resolveNodes([
      stream('desk.log', ['Node ID: desk-10', ...asks('gate-12')]),
      stream('gate.log', ['Node ID: gate-12', ...asks('desk-10')]),
    ]);
    expect(directory.resolve('desk-10')?.name).toBe('desk');
    expect(directory.resolve('gate-12')?.name).toBe('gate');
  });

  it('knows a member by the id that it logs most often, even if that is unlike its name', () => {
    const directory = resolveNodes([stream('desk.log', ['node_id=k7f2a', 'node_id=k7f2a', 'node_id=x9'])]);
    expect(directory.resolve('k7f2a')?.name).toBe('desk');
    expect(directory.resolve('x9')).toBeUndefined();
  });

  it('pairs numeric ids with addresses', () => {
    const directory = resolveNodes([
      stream('x/zoo.log', ['[QuorumPeer[myid=1](plain)] LOOKING']),
      stream('y/zoo.log', [
        '[QuorumPeer[myid=3](plain)] LOOKING',
        'Cannot open channel to 1 at election address /10.1.0.7:3888',
      ]),
    ]);
    expect(directory.resolve('3')?.name).toBe('y');
    expect(directory.resolve('10.1.0.7:2888')?.name).toBe('x');
  });

  it('knows a member by an id that it and others put beside its address', () => {
    const joinLine = 'received=NotifyJoin node=01HQ7ZK3V9 addr=10.1.0.1:9094';
    const directory = resolveNodes([
      stream('a.log', [joinLine, 'level=info msg="Listening on" address=10.1.0.1:9093']),
      stream('b.log', [joinLine, 'level=info msg="Listening on" address=10.1.0.2:9093']),
    ]);
    expect(directory.resolve('01HQ7ZK3V9')?.name).toBe('a');
    expect(directory.resolve('10.1.0.2')?.name).toBe('b');
  });

  it('knows a router by the address of its own interface', () => {
    const directory = resolveNodes([
      stream('north.log', ['Nbr 10.1.0.2 on eth0:10.1.0.1: Down -> Init']),
      stream('south.log', ['Nbr 10.1.0.1 on eth0:10.1.0.2: Down -> Init']),
    ]);
    expect(directory.resolve('10.1.0.1')?.name).toBe('north');
    expect(directory.resolve('10.1.0.2')?.name).toBe('south');
    const mentioned = resolveNodes([stream('north.log', ['sent to ethel:10.1.0.3, no answer'])]);
    expect(mentioned.resolve('north')?.hosts.size).toBe(0);
  });

  it('does not take the end of a connection in a quoted error for the own address', () => {
    const joins = [
      'member joined: hub1 10.1.0.1',
      'member joined: hub2 10.1.0.2',
      'member joined: hub2 10.1.0.2',
    ];
    const directory = resolveNodes([
      stream('hub1.log', [...joins, 'my address is 10.1.0.1:8300']),
      stream('hub2.log', [...joins, 'hub1 answered: read tcp 10.1.0.1:8300->10.1.0.3:8300: i/o timeout']),
    ]);
    expect(directory.resolve('10.1.0.1')?.name).toBe('hub1');
    expect(directory.resolve('10.1.0.2')?.name).toBe('hub2');
  });

  it('reads the own address next to a loopback address', () => {
    const directory = resolveNodes([
      stream('store1.log', [
        'API: http://10.1.0.1:9000  http://127.0.0.1:9000',
        'no answer from 10.1.0.2:9000',
      ]),
      stream('store2.log', ['API: http://10.1.0.2:9000  http://127.0.0.1:9000']),
    ]);
    expect(directory.resolve('10.1.0.1')?.name).toBe('store1');
    expect(directory.resolve('10.1.0.2')?.name).toBe('store2');
  });

  it('knows the address that a process listens to from those that it connects to', () => {
    const directory = resolveNodes([
      stream('hub.log', [
        'Scheduler at:    tcp://10.1.0.1:8786',
        "Register worker <Worker 'tcp://10.1.0.3:4100', name: hand-b, status: init>",
        'Starting established connection to tcp://10.1.0.2:4646',
      ]),
      stream('hand-a.log', ['      Listening to:      tcp://10.1.0.2:4099']),
      stream('hand-b.log', ['Starting established connection to tcp://10.1.0.1:8786']),
    ]);
    expect(directory.resolve('10.1.0.2')?.name).toBe('hand-a');
    expect(directory.resolve('10.1.0.3')?.name).toBe('hand-b');
  });

  it("gives a member the address that follows its name, where that is nobody else's", () => {
    const lines = ['EventMemberJoin: elm 10.1.0.1', 'EventMemberFailed: oak 10.1.0.2'];
    const directory = resolveNodes([stream('elm.log', []), stream('oak.log', []), stream('ash.log', lines)]);
    expect(directory.resolve('10.1.0.1')?.name).toBe('elm');
    expect(directory.resolve('10.1.0.2')?.name).toBe('oak');
  });

  it('gives a member the address in brackets behind its full name, and none to a word that is no member', () => {
    const lines = [
      'connect from elm.mail.example[10.1.0.1]',
      'No response from oak[ident@10.1.0.2]',
      'connect from unknown[10.1.0.3]',
    ];
    const directory = resolveNodes([stream('elm.log', []), stream('oak.log', []), stream('ash.log', lines)]);
    expect(['10.1.0.1', '10.1.0.2', '10.1.0.3'].map((address) => directory.resolve(address)?.name)).toEqual([
      'elm',
      'oak',
      '10.1.0.3',
    ]);
  });

  it('takes no address from a word that stands before several, or before one that others bear', () => {
    const lines = ['told oak 10.1.0.2', 'told oak 10.1.0.3', 'told elm 10.1.0.9'];
    const directory = resolveNodes([
      stream('elm.log', ['my address is 10.1.0.1']),
      stream('oak.log', []),
      stream('ash.log', lines),
    ]);
    expect(directory.resolve('oak')?.hosts.size).toBe(0);
    expect([...(directory.resolve('elm')?.hosts ?? [])]).toEqual(['10.1.0.1']);
  });

  it('takes the name of a database or its user for no node, and that of a host for one', () => {
    const directory = resolveNodes([stream('shop.log', []), stream('db1.log', [])]);
    const named = (text: string): string[] => directory.mentionedIn(text).map(({ name }) => name);
    expect(named("replication stopped. Default database: 'shop'. Query: 'insert'")).toEqual([]);
    expect(named("closed a connection to db: 'shop' user: 'shop' host: 'shop'")).toEqual(['shop']);
    expect(named('"db":"db1"')).toEqual(['db1']);
  });

  it('reads the own address from what a descriptor is known as, not from its peer', () => {
    const directory = resolveNodes([
      stream('elm.log', ['unexpected EOF, called on fd 19, aka 10.1.0.7:49376, peer of 10.1.0.9:3301']),
      stream('oak.log', ['connected']),
    ]);
    expect(directory.resolve('10.1.0.7')?.name).toBe('elm');
    expect(directory.resolve('10.1.0.9')?.name).not.toBe('elm');
  });

  it('reads the own address from the local end of a connection, not from the remote one', () => {
    const directory = resolveNodes([
      stream('elm.log', ['msg="Lost a listener" local="10.1.0.7:8443" remote="10.1.0.9:8443"']),
      stream('oak.log', ['msg="Lost a listener" remote="10.1.0.7:8443"']),
    ]);
    expect(directory.resolve('10.1.0.7')?.name).toBe('elm');
    expect(directory.resolve('10.1.0.9')?.name).not.toBe('elm');
  });

  it('reads the own address from a port that a node calls its own, not from the port of another', () => {
    const directory = resolveNodes([
      stream('elm.log', ['accepting connections now, my election bind port: /10.1.0.1:3888']),
      stream('oak.log', ['connection to its election port: /10.1.0.1:3888 refused']),
    ]);
    expect(directory.resolve('10.1.0.1')?.name).toBe('elm');
  });

  it('takes a name that few lines of a merged log bear for a node, a stray name among unlabelled lines for none', () => {
    const labelled = resolveNodes([stream('all.log', [], 'web', 9_000), stream('all.log', [], 'db', 5)]);
    expect(labelled.nodes.map(({ name }) => name)).toEqual(['web', 'db']);
    const stray = resolveNodes([stream('all.log', [], undefined, 9_000), stream('all.log', [], 'db', 5)]);
    expect(stray.nodes).toHaveLength(1);
  });

  it('takes labels in a mostly unlabeled log for peers, not writers', () => {
    const directory = resolveNodes([
      stream('a.log', [], undefined, 250),
      stream('a.log', [], '01HQ7ZK3V9', 4),
      stream('a.log', [], '01HQ7ZK3VA', 4),
    ]);
    expect(directory.nodes.map(({ name }) => name)).toEqual(['a']);
  });

  it('takes a rare name for a stream where several write much of a mostly nameless log', () => {
    const directory = resolveNodes([
      stream('all.log', [], undefined, 10_000),
      stream('all.log', [], 'db-1', 1_600),
      stream('all.log', [], 'db-2', 1_500),
      stream('all.log', [], 'db-3', 40),
      stream('all.log', [], 'db-9', 2),
    ]);
    expect(directory.nodes.map(({ name }) => name).sort()).toEqual(['all', 'db-1', 'db-2', 'db-3']);
  });

  it('reads the own address from words and fields about listening, and from the head of a line about another', () => {
    const directory = resolveNodes([
      stream('a.log', ['LOG:  listening on IPv4 address "10.1.0.1", port 5432']),
      stream('b.log', ['10.1.0.2:4379: connected to 10.1.0.1:4379 - 1 connected']),
      stream('c.log', ["Bind addr: '10.1.0.3:7946'"]),
    ]);
    for (const [address, name] of [
      ['10.1.0.1', 'a'],
      ['10.1.0.2', 'b'],
      ['10.1.0.3', 'c'],
    ])
      expect(directory.resolve(address ?? '')?.name).toBe(name);
  });

  it('tells two processes of one machine apart by port', () => {
    const directory = resolveNodes([
      stream('cache1.log', ['Running mode=standalone, port=6379.', 'laddr=10.1.0.1:6379']),
      stream('guard1.log', ['Running mode=sentinel, port=26379.', 'laddr=10.1.0.1:26379']),
    ]);
    expect(directory.resolve('10.1.0.1:6379')?.name).toBe('cache1');
    expect(directory.resolve('10.1.0.1:26379')?.name).toBe('guard1');
  });

  it('does not assign addresses by number if one belongs to a node with another number', () => {
    const mention = ['Connecting to 10.1.0.1:9000', 'Connecting to 10.1.0.2:9000'];
    const directory = resolveNodes([
      stream('app1.log', mention),
      stream('app2.log', mention),
      stream('db1.log', ['listening on 10.1.0.2:9000']),
    ]);
    expect(directory.resolve('app2')?.hosts.size).toBe(0);
  });

  it('adds nodes without logs for names that are paired with addresses', () => {
    const list = [
      'starting, 3 stores: shelf-a (10.1.0.1:9000), shelf-b (10.1.0.2:9000), shelf-c (10.1.0.3:9000)',
    ];
    const directory = resolveNodes([stream('shop1.log', list), stream('shop2.log', list)]);
    expect(directory.resolve('10.1.0.2')?.name).toBe('shelf-b');
    expect(directory.resolve('shop2')?.hosts.size).toBe(0);
  });

  it('takes no word that stands beside many addresses for a name', () => {
    const list = ['10.1.0.9', '10.1.0.8', '10.1.0.7'].map(
      (host) => `retry-1 (${host}:9000), retry-2 (${host}:9000)`,
    );
    const directory = resolveNodes([stream('db1.log', list)]);
    expect(directory.resolve('10.1.0.8')?.name).toBe('10.1.0.8');
  });

  it('gives no node an address that no line connects with it', () => {
    const directory = resolveNodes([
      stream('db1.log', ['Connecting to 10.1.0.1:9000']),
      stream('db2.log', []),
    ]);
    expect(directory.resolve('10.1.0.2')?.name).toBe('10.1.0.2');
  });

  it('keeps the nodes of an aggregated file apart', () => {
    const directory = resolveNodes([stream('all.log', [], 'web-1'), stream('all.log', [], 'web-2')]);
    expect(directory.nodes.map((node) => node.name)).toEqual(['web-1', 'web-2']);
  });

  it('takes labels that name other logs for peers, unless all lines are labeled', () => {
    const presses = [stream('press-1.log', []), stream('press-2.log', [])];
    const named = [stream('desk.log', [], 'press-1', 90), stream('desk.log', [], 'press-2', 80)];
    const desk = resolveNodes([stream('desk.log', [], undefined, 2), ...named, ...presses]);
    expect(desk.nodes.map(({ name }) => name)).toEqual(['desk', 'press-1', 'press-2']);
    expect(desk.resolve('press-1')?.name).toBe('press-1');
    const merged = resolveNodes([...named, ...presses]);
    expect(merged.nodes.map(({ name }) => name)).not.toContain('desk');
  });

  it('takes the lines of one file with and without a name as one node', () => {
    const directory = resolveNodes([stream('a.log', []), stream('a.log', [], '23fdbc6e96a1b56c')]);
    expect(directory.nodes.map((node) => node.name)).toEqual(['a']);
    expect(directory.resolve('23fdbc6e96a1b56c')?.name).toBe('a');
  });

  it('does not take a host name that several files share for the name of one of them', () => {
    const directory = resolveNodes([stream('writer.log', [], 'vm'), stream('reader.log', [], 'vm')]);
    expect(directory.nodes.map((node) => node.name)).toEqual(['writer', 'reader']);
    expect(directory.resolve('vm')).toBeUndefined();
  });

  it('names files of one name after their folders', () => {
    const directory = resolveNodes([stream('n1/server.log', []), stream('n2/server.log', [])]);
    expect(directory.nodes.map((node) => node.name)).toEqual(['n1', 'n2']);
  });

  it('finds names in a text, the ports and versions left alone', () => {
    const directory = resolveNodes([stream('rmq1.log', []), stream('rmq2.log', [])]);
    expect(
      directory.mentionedIn('node rabbit@rmq2 down: connection_closed').map((node) => node.name),
    ).toEqual(['rmq2']);
    expect(directory.mentionedIn('version 1.2.3 listens on 0.0.0.0:5672, 127.0.0.1 too')).toEqual([]);
  });

  it('makes one node without logs of a paired name and address', () => {
    const directory = resolveNodes([
      stream('a.log', [
        'serf: EventMemberFailed: depot-7 10.1.0.7',
        'joined {mill-3}{Xl2a}{9fQw}{10.1.0.3}{10.1.0.3:9300}',
      ]),
    ]);
    const called = directory.atAddress('10.1.0.7', 8300);
    expect(directory.addHost('depot-7')).toBe(called);
    expect(called.name).toBe('depot-7');
    expect(directory.atAddress('10.1.0.3', undefined)).toBe(directory.addHost('mill-3'));
    expect(directory.addHost('depot-8')).not.toBe(called);
  });

  it('knows a member by the address with which it logs its own role', () => {
    const directory = resolveNodes([
      stream('a.log', ['raft: Node at 10.1.0.1:8300 [Candidate] entering Candidate state']),
      stream('b.log', ['raft: Remote peer 10.1.0.1:8300 is ahead']),
    ]);
    expect(directory.resolve('10.1.0.1:8300')?.name).toBe('a');
  });
});
