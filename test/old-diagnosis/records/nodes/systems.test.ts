import { describe, expect, it } from 'vitest';
import { loadCatalog } from '../../../../src/catalog/patterns/load-catalog.ts';
import { buildEvidence } from '../../../../src/old-diagnosis/records/nodes/build-evidence.ts';
import { diagnoseLogs, type Logs, scanLogs } from '../../../synthetic/diagnose-logs.ts';
import { etcd, every, redis, service } from '../../../synthetic/write-log.ts';

/** Three members that name each other by address, from one second to another; further lines by member. */
function members(fromS: number, toS: number, more: Record<number, string> = {}): Logs {
  const log = (i: number): string =>
    etcd(
      `${fromS} info "starting an etcd server" "name":"etcd${i}","initial-advertise-peer-urls":["http://10.0.1.${i}:2380"]
       ${fromS + 0.1} info "established TCP streaming connection with remote peer" "remote":"http://10.0.1.${(i % 3) + 1}:2380"`,
      more[i] ?? every(1, fromS + 1, toS, 'info "applied request" "index":#'),
    );
  return { 'etcd1.log': log(1), 'etcd2.log': log(2), 'etcd3.log': log(3) };
}

/** A master and its replica, from one second to another. */
function caches(fromS: number, toS: number): Logs {
  const log = (i: number): string =>
    redis(i)(
      `${fromS} C # Redis version=7.0.15, bits=64, commit=00000000, modified=0, pid=${i}, just started
       ${fromS + 0.1} S * MASTER <-> REPLICA sync: connecting to redis${3 - i}:6379`,
      every(1, fromS + 1, toS, 'M * DB saved on disk, key #'),
    );
  return { 'redis1.log': log(1), 'redis2.log': log(2) };
}

const shop = (...names: string[]): Logs =>
  Object.fromEntries(
    names.map((name) => [`${name}.log`, service(name)(every(1, 0, 200, 'info "request done" "n":#'))]),
  );

const systemsOf = (logs: Logs): string[][] =>
  buildEvidence(scanLogs(logs), loadCatalog())
    .systems.map(({ nodes }) => nodes.map(({ name }) => name).sort())
    .sort();

const gone = 'error "panic: runtime error: invalid memory address" "exit":2';

describe('logs of several systems', () => {
  it('are diagnosed separately if they do not mention each other and were collected at different times', () => {
    expect(systemsOf({ ...members(0, 100), ...caches(40, 200) })).toEqual([
      ['etcd1', 'etcd2', 'etcd3'],
      ['redis1', 'redis2'],
    ]);
  });

  it('are one system if they start together in one folder, even if some stop early', () => {
    expect(systemsOf({ ...members(0, 100), ...caches(3, 200) })).toHaveLength(1);
  });

  it('are one system with a folder per node, and two with a folder per system', () => {
    const laidOut = (folderOf: (node: string) => string): Logs =>
      Object.fromEntries(
        Object.entries({ ...members(0, 100), ...caches(3, 200) }).map(([file, text]) => [
          `${folderOf(file.replace('.log', ''))}/server.log`,
          text,
        ]),
      );
    expect(systemsOf(laidOut((node) => node))).toHaveLength(1);
    expect(systemsOf(laidOut((node) => `${node.slice(0, -1)}-cluster/${node}`))).toHaveLength(2);
  });

  it('show no crash if the logs of one end earlier', () => {
    const last = `${every(1, 1, 100, 'info "applied request" "index":#')}\n99.9 ${gone}`;
    expect(diagnoseLogs(members(0, 100, { 3: last })).filter(({ severity }) => severity !== 'low')).toEqual(
      [],
    );
    const beside = diagnoseLogs({ ...members(0, 100, { 3: last }), ...caches(40, 200) });
    expect(beside.filter(({ severity }) => severity !== 'low')).toEqual([]);
  });

  it('show a crash in one as they would without the other', () => {
    const early = { 3: `${every(1, 1, 50, 'info "applied request" "index":#')}\n50 ${gone}` };
    for (const beside of [{}, caches(40, 200)]) {
      const [first] = diagnoseLogs({ ...members(0, 100, early), ...beside });
      expect(first).toMatchObject({ pattern: 'node-crash', culprits: ['etcd3'] });
    }
  });

  it.each([
    ['they were taken at one moment', { ...members(0, 200), ...caches(40, 200), 'redis2.log': '' }],
    ['nobody names anybody', shop('orders', 'payment', 'mail')],
  ])('stay one system if %s', (_, logs) => {
    expect(systemsOf(logs)).toHaveLength(1);
  });

  it('stay one system if one mentions the other, even if its logs end earlier', () => {
    const names = every(1, 41, 200, 'M * Connection to etcd at 10.0.1.2:2379 is up, lease #');
    const logs = { ...members(0, 100), 'redis1.log': redis(1)(names) };
    expect(systemsOf(logs)).toHaveLength(1);
  });

  it('are one system if some nodes log only at startup', () => {
    const quiet = Object.fromEntries(
      ['db', 'cache', 'search'].map((name) => [`${name}.log`, service(name)('1 info "ready to serve"')]),
    );
    expect(systemsOf({ ...shop('orders', 'payment'), ...quiet })).toHaveLength(1);
  });

  it('keep an unrelated node that crashes early with those that started with it', () => {
    const mail = service('mail')(every(1, 0, 50, 'info "request done" "n":#'));
    const logs = { ...shop('orders', 'payment'), 'mail.log': mail, ...caches(90, 300) };
    expect(systemsOf(logs)).toEqual([
      ['mail', 'orders', 'payment'],
      ['redis1', 'redis2'],
    ]);
  });
});

const within = (folder: string, logs: Logs): Logs =>
  Object.fromEntries(Object.entries(logs).map(([file, text]) => [`${folder}/${file}`, text]));

describe('clusters whose logs were collected at the same time', () => {
  const platform = { ...members(0, 200), ...caches(0, 200) };
  const slow = (fromS: number): string =>
    `${every(1, 1, 200, 'info "applied request" "index":#')}
     ${every(1, fromS, fromS + 20, 'warn "slow fdatasync" "took":"2.5s"')}`;
  const waiting = (fromS: number): Logs => ({
    'orders.log': service('orders')(every(1, fromS, fromS + 20, 'error "request timed out"')),
  });

  it('are diagnosed separately if neither mentions the other', () => {
    expect(systemsOf(platform)).toEqual([
      ['etcd1', 'etcd2', 'etcd3'],
      ['redis1', 'redis2'],
    ]);
  });

  it('include the nodes that log to their folders', () => {
    const logs = {
      ...within('store', members(0, 200)),
      ...within('sessions', { ...caches(0, 200), ...shop('mail') }),
    };
    expect(systemsOf(logs)).toContainEqual(['mail', 'redis1', 'redis2']);
  });

  it('stay with a service whose errors coincide with theirs', () => {
    const logs = { ...platform, ...members(0, 200, { 1: slow(100) }), ...waiting(100) };
    expect(systemsOf(logs)).toContainEqual(['etcd1', 'etcd2', 'etcd3', 'orders']);
  });

  it('are separate from a service whose errors come at another time', () => {
    const logs = { ...platform, ...members(0, 200, { 1: slow(100) }), ...waiting(40) };
    expect(systemsOf(logs)).toContainEqual(['etcd1', 'etcd2', 'etcd3']);
  });
});
