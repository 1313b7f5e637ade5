import { expect, it } from 'vitest';
import { evidenceOf, nodeNamed } from '../synthetic/diagnose-logs.ts';
import { every, log4j } from '../synthetic/write-log.ts';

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
])('knows %s, which begins with "%s", for a %s', (name, banner, kind) =>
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
])('takes %s, which begins with "%s", for no such server', (name, banner) =>
  expect(kindOf(name, startedWith(banner))).toBeUndefined(),
);

it("does not take the log of Kafka's client library for a broker's", () => {
  const line = '%5|1798581607.797|REQTMOUT|mill#consumer-1| [thrd:main]: Timed out FetchRequest in flight\n';
  expect(kindOf('mill', line.repeat(5))).toBeUndefined();
});

it.each([
  ['I261224 23:40:49.633348 88 server/node.go:451  [n1] node connected', 'database'],
  ['I1224 23:40:49.633348 volume.go:451 volume 7 is written', undefined],
])("tells CockroachDB's header from that of a fork of glog: %s", (line, kind) =>
  expect(kindOf('host', `${line}\n`.repeat(5))).toBe(kind),
);
