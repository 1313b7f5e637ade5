import { describe, expect, it } from 'vitest';
import { loadCatalog } from '../../src/catalog/patterns/load-catalog.ts';
import { productsFile } from '../../src/catalog/patterns/product-schema.ts';
import { ownAddressesIn, servedPortsIn } from '../../src/system/identity-hints.ts';
import { clientIn, stripIncidentalNames } from '../../src/system/mentions.ts';
import { capturedIn, compileProducts, serverBySignature, serverNamed } from '../../src/system/products.ts';
import { evidenceOf, nodeNamed } from '../synthetic/diagnose-logs.ts';
import { every, log4j, mysql } from '../synthetic/write-log.ts';

it.each([
  ['postgresql@15-main.service', 'postgres'],
  ['redis/redis-server.log', 'redis'],
  ['redis/redis-sentinel.log', 'sentinel'],
  ['kafka/logs/server.log', 'kafka'],
  ['kafka/logs/zookeeper-gc.log', 'zookeeper'],
  ['clickhouse-keeper', 'keeper'],
  ['Apache Kafka', 'kafka'],
])('recognizes %s as %s', (name, server) => expect(serverNamed(name)?.name).toBe(server));

it.each(['etcdctl', 'redis-cli', 'kafka-consumer.log', 'postgres_exporter', 'mongodump', 'myetcd', 'syslog'])(
  'does not take %s for a server',
  (name) => expect(serverNamed(name)).toBeUndefined(),
);

describe('serverBySignature', () => {
  it.each([
    [
      'postgres',
      'UTC [31] LOG:  checkpoint starting: time',
      'ERROR OperationalError: FATAL:  too many clients',
    ],
    ['mysql', '7 [Note] WSREP: Winning thread:', "ERROR (1047, 'WSREP has not yet prepared node')"],
    [
      'tarantool',
      "[8] main/112/applier/10.0.0.3:3301 I> can't read row",
      '[8] main/worker: tarantool timed out',
    ],
    [
      'elasticsearch',
      '[INFO ][o.e.c.s.MasterService] node-left',
      'WARN o.e.client.RestClient request failed',
    ],
    [
      'rabbitmq',
      '[error] <0.327.0> ** Node rabbit@mq2 not responding **',
      'ERROR home node rabbit@mq2 is down',
    ],
    [
      'kafka',
      'INFO Shrinking ISR (kafka.cluster.Partition)',
      'WARN gone (org.apache.kafka.clients.NetworkClient)',
    ],
    ['nats', '[INF] JetStream cluster no metadata leader', '[ERR] nats: JetStream cluster unavailable'],
    ['etcd', 'W | etcdserver: read-only range request', 'ERROR put failed: etcdserver: request timed out'],
    ['zookeeper', '[myid:2] - INFO Notification', '[myid:zk1:2181] - INFO (org.apache.zookeeper.ClientCnxn)'],
    [
      'consul',
      '[WARN]  agent.server.raft: heartbeat timeout reached',
      'INFO agent.client: calling the model',
    ],
  ])('recognizes %s by its own record, not by that of another program', (server, own, other) => {
    expect(serverBySignature([own])).toBe(server);
    expect(serverBySignature([other])).toBeUndefined();
  });

  it('ignores a server that is embedded in an application', () =>
    expect(
      serverBySignature(['[myid:1] - INFO Notification', 'order placed', 'order paid']),
    ).toBeUndefined());
});

describe('logs without a startup', () => {
  const { nodes } = evidenceOf({
    'hekla.log': mysql('5 [Note] InnoDB: Buffer pool(s) dump completed'),
    'katla.log': mysql('9 [Note] Slave I/O thread: connected'),
    'shop.log': log4j('7 INFO order placed'),
  });

  it('show which nodes are databases', () =>
    expect(nodes.map(({ kind }) => kind)).toEqual(['database', 'database', undefined]));
  it('show it for a peer whose lines have no signature', () => {
    const pair = evidenceOf({
      'sql1.log': mysql('5 [Warning] Aborted connection 12'),
      'sql2.log': mysql('9 [Note] Slave I/O thread: connected'),
    });
    expect(pair.nodes.map(({ kind }) => kind)).toEqual(['database', 'database']);
  });
  it('show which nodes run the same software', () =>
    expect(nodes.map(({ cluster }) => cluster)).toEqual(['hekla', 'hekla', 'shop']));
});

const kindOf = (name: string, text: string): string | undefined =>
  nodeNamed(evidenceOf({ [`${name}.log`]: text }), name).kind;
const startedWith = (banner: string): string => log4j(`0 INFO ${banner}`, every(1, 1, 9, 'INFO at work'));

it.each([
  ['kafka-1', 'at work', 'broker'],
  ['gnatsd', 'at work', 'broker'],
  ['minio2', 'at work', 'storage'],
  ['oracle-1', 'at work', 'database'],
  ['clickhouse-1', 'at work', 'database'],
  ['n1', 'starting PostgreSQL 16.2 on x86_64-pc-linux-gnu', 'database'],
  ['n1', 'starting an etcd server', 'coordinator'],
  ['n1', '[o.e.n.Node] version[8.13.0], pid[22], JVM[Oracle Corporation]', 'database'],
  ['consul-1', 'at work', 'coordinator'],
])('recognizes %s with the banner "%s" as a %s', (name, banner, kind) =>
  expect(kindOf(name, startedWith(banner))).toBe(kind),
);

it.each([
  ['kafka-consumer-1', 'at work'],
  ['postgres-exporter', 'at work'],
  ['salt-minion', 'at work'],
  ['consultations', 'at work'],
  ['shop', 'starting server with postgres://db:5432/shop'],
  ['shop', 'Starting RedisCacheApplication v1.4 using Java 21'],
  ['shop', 'Kafka Connect worker initializing ...'],
  ['shop', 'starting server on JVM[Oracle Corporation/OpenJDK 64-Bit Server VM]'],
])('gives no kind to %s with the banner "%s"', (name, banner) =>
  expect(kindOf(name, startedWith(banner))).toBeUndefined(),
);

it("does not take the log of Kafka's client library for a broker's", () => {
  const line = '%5|1798581607.797|REQTMOUT|mill#consumer-1| [thrd:main]: Timed out FetchRequest in flight\n';
  expect(kindOf('mill', line.repeat(5))).toBeUndefined();
});

it.each([
  ['I261224 23:40:49.633348 88 server/node.go:451  [n1] node connected', 'database'],
  ['I1224 23:40:49.633348 volume.go:451 volume 7 is written', undefined],
])('distinguishes the header of CockroachDB from that of a glog fork: %s', (line, kind) =>
  expect(kindOf('host', `${line}\n`.repeat(5))).toBe(kind),
);

describe('products.yaml', () => {
  const { own_addresses, listening_ports, request_clients, incidental_names, captures } =
    loadCatalog().products;
  const examplesOf = (phrases: readonly { examples: string[] }[]): string[] =>
    phrases.flatMap(({ examples }) => examples);

  it.each(Object.entries(own_addresses))('has examples of own addresses under %s', (key, phrases) => {
    for (const text of examplesOf(phrases))
      expect(ownAddressesIn(text), text).toContainEqual([key, '10.0.0.1']);
  });

  it.each(examplesOf(listening_ports))('finds the port in %s', (text) =>
    expect(servedPortsIn(text)).toContain(8080),
  );

  it.each(examplesOf(request_clients))('finds the client in %s', (text) =>
    expect(clientIn(text)).toBe('10.0.0.9'),
  );

  it.each(examplesOf(incidental_names))('removes a name from %s', (text) =>
    expect(stripIncidentalNames(text)).not.toBe(text),
  );

  it.each(Object.entries(captures))(
    'captures the %s in its examples, and in no other kind of line',
    (kind, phrases) => {
      const examples = phrases.flatMap(({ examples }) => Object.entries(examples));
      expect(examples).not.toEqual([]);
      for (const [text, value] of examples) expect(capturedIn(text, kind)[0], text).toBe(value);
      expect(capturedIn('order 17 placed from 10.0.0.9 in region=eu-west-1', kind)).toEqual([]);
    },
  );

  it('matches plain strings literally, and entries in slashes as regular expressions', () => {
    const { isClientTool } = compileProducts(productsFile.parse({ client_tools: ['a.b', '/^x\\d$/'] }));
    expect(['A.B', 'axb', 'x1', 'X1'].filter(isClientTool)).toEqual(['A.B', 'x1']);
  });

  it.each([{ client_tools: ['/(/'] }, { listening_ports: [{ regex: 'port', examples: ['port'] }] }])(
    'rejects %j',
    (entry) => expect(productsFile.safeParse(entry).success).toBe(false),
  );
});
