import { expect, it } from 'vitest';
import { serverNamed } from '../../src/topology/products.ts';

it.each([
  ['postgresql@15-main.service', 'postgres'],
  ['redis/redis-server.log', 'redis'],
  ['redis/redis-sentinel.log', 'sentinel'],
  ['kafka/logs/server.log', 'kafka'],
  ['kafka/logs/zookeeper-gc.log', 'zookeeper'],
  ['clickhouse-keeper', 'keeper'],
  ['Apache Kafka', 'kafka'],
])('knows %s for %s', (name, server) => expect(serverNamed(name)?.name).toBe(server));

it.each(['etcdctl', 'redis-cli', 'kafka-consumer.log', 'postgres_exporter', 'mongodump', 'myetcd', 'syslog'])(
  'knows %s for no server',
  (name) => expect(serverNamed(name)).toBeUndefined(),
);
