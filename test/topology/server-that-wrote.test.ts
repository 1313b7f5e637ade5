import { describe, expect, it } from 'vitest';
import { serverBySignature } from '../../src/topology/products.ts';
import { evidenceOf } from '../synthetic/diagnose-logs.ts';
import { log4j, mysql } from '../synthetic/write-log.ts';

describe('serverThatWrote', () => {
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
  ])('tells %s by its own record, and not by that of another program', (server, own, other) => {
    expect(serverBySignature([own])).toBe(server);
    expect(serverBySignature([other])).toBeUndefined();
  });

  it('takes an application with an embedded server for none', () =>
    expect(
      serverBySignature(['[myid:1] - INFO Notification', 'order placed', 'order paid']),
    ).toBeUndefined());
});

describe('logs without a start', () => {
  const { nodes } = evidenceOf({
    'hekla.log': mysql('5 [Note] InnoDB: Buffer pool(s) dump completed'),
    'katla.log': mysql('9 [Note] Slave I/O thread: connected'),
    'shop.log': log4j('7 INFO order placed'),
  });

  it('tell which nodes are databases', () =>
    expect(nodes.map(({ kind }) => kind)).toEqual(['database', 'database', undefined]));
  it('tell it of a namesake whose lines bear no mark', () => {
    const pair = evidenceOf({
      'sql1.log': mysql('5 [Warning] Aborted connection 12'),
      'sql2.log': mysql('9 [Note] Slave I/O thread: connected'),
    });
    expect(pair.nodes.map(({ kind }) => kind)).toEqual(['database', 'database']);
  });
  it('tell which run one software', () =>
    expect(nodes.map(({ cluster: family }) => family)).toEqual(['hekla', 'hekla', 'shop']));
});
