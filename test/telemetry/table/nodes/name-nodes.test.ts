import { describe, expect, it } from 'vitest';
import { nameNodes } from '#telemetry/table/nodes/name-nodes';
import { at, json, lines, load, namesOf, syslog, text } from './build-logs.ts';

const [OLD_POD, NEW_POD] = ['cart-7f9c8d6b5-x2k4q', 'cart-5d8f7c9b4-m7n2p'];
const compose = (...names) =>
  lines((time, i) => `${names[i % names.length]}  | ${time} INFO request served`, 12);
const ecs = (service, host) => json({ 'service.name': service, 'host.name': host });
const listOf = (items) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, null, 2);
const POD_LIST = listOf([
  {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'db-0', namespace: 'shop' },
    spec: { containers: [] },
    status: { phase: 'Running', podIP: '10.1.0.4' },
  },
]);

function eventAbout(kind, name) {
  const involvedObject = { kind, name, namespace: 'shop' };
  const metadata = { name: `${name}.1`, namespace: 'shop' };
  const what = { type: 'Warning', reason: 'BackOff', message: 'Back-off', lastTimestamp: at(5) };
  return listOf([{ apiVersion: 'v1', kind: 'Event', metadata, involvedObject, ...what }]);
}

describe('the names of nodes', () => {
  it.each([
    ['the labels of a merged log', { 'all.log': compose('db-1', 'web-1') }, 'db-1 web-1'],
    [
      'equal labels in two merged logs',
      { 'monday.log': compose('db-1', 'web-1'), 'tuesday.log': compose('web-1', 'db-1') },
      'db-1 web-1',
    ],
    ['the host in a generic file', { 'app.log': json({ hostname: 'oak' }) }, 'oak'],
    ['the host of one service', { 'export.json': ecs('cart', 'oak') + ecs('cart', 'elm') }, 'elm oak'],
    ['services on one host', { 'export.json': ecs('cart', 'oak') + ecs('mail', 'oak') }, 'cart@oak mail@oak'],
    [
      'pods that replace each other',
      { [`${OLD_POD}.log`]: text(), [`${NEW_POD}.log`]: text('up', 9, 200) },
      'cart',
    ],
    [
      'an event about a pod with a log',
      { 'cart.log': text(), 'events.json': eventAbout('Pod', OLD_POD) },
      'cart',
    ],
    [
      'servers in a syslog',
      { syslog: syslog('db1', 'etcd') + syslog('db1', 'patroni') + syslog('db1', 'kernel') },
      'db1 etcd@db1 postgres@db1',
    ],
    ['concatenated logs', { 'both.log': text() + text('cache filled') }, 'both(1) both(2)'],
    [
      'concatenated logs that state their addresses',
      { 'both.log': text('listening on 10.0.0.1:80') + text('listening on 10.0.0.2:80') },
      '10.0.0.1 10.0.0.2',
    ],
    [
      'clusters in folders, by their addresses',
      Object.fromEntries(
        ['eu/api', 'eu/db', 'us/api', 'us/db'].map((name, i) => [
          `${name}.log`,
          text(`listening on 10.0.0.${i + 1}:80`),
        ]),
      ),
      'eu/api eu/db us/api us/db',
    ],
  ])('come from %s', async (_, files, names) => {
    expect((await namesOf(files)).join(' ')).toBe(names);
  });

  it.each([
    [
      'a host that two processes share',
      { 'a.log': json({ hostname: 'laptop' }), 'b.log': json({ hostname: 'laptop', pid: 2 }) },
      'a b',
    ],
    [
      'a field that names a peer',
      { 'web.log': json({ hostname: 'oak' }, 40) + json({ hostname: 'db' }, 3, 400), 'db.log': text() },
      'db web',
    ],
    [
      'the workload of pods that run side by side',
      { [`${OLD_POD}.log`]: text(), [`${NEW_POD}.log`]: text('up') },
      `${NEW_POD} ${OLD_POD}`,
    ],
    ['an event about a workload', { 'events.json': eventAbout('Deployment', 'cart') }, '-'],
    [
      "another pod's log",
      { [`${NEW_POD}.log`]: text(), 'events.json': eventAbout('Pod', OLD_POD) },
      `${NEW_POD} ${OLD_POD}`,
    ],
    ['other output beside the state', { 'pods.json': POD_LIST, 'ping.txt': 'db is alive\n' }, '-'],
    ['one record beside the state', { 'pods.json': POD_LIST, 'version.json': json({}, 1) }, '-'],
    ['several records beside the state', { 'pods.json': POD_LIST, 'web.json': json({}, 2) }, 'web'],
    ['a table', { 'web.csv': `time,level,message\n${lines((time) => `${time},info,served`)}` }, 'web'],
    ['the only server in a syslog', { syslog: syslog('db1', 'etcd') + syslog('db1', 'redis-cli') }, 'db1'],
    ['a late line', { 'web.log': text() + text('slow request', 1) + text('done', 9, 100) }, 'web'],
    ['a clock that was set back', { 'web.log': text('up', 100) + text('up', 10, 600) }, 'web'],
    [
      "a log stream's id",
      {
        'resize.log': lines(
          (time, i) => `${time} 2026/03/02/[$LATEST]${`${i % 2}a`.repeat(16)} image resized`,
        ),
      },
      'resize',
    ],
  ])('do not come from %s', async (_, files, names) => {
    expect((await namesOf(files)).join(' ')).toBe(names);
  });

  it('stay the same when they are decided again', async () => {
    const { table, nodes, inputs } = await load({ 'both.log': text() + text('listening on 10.0.0.2:80') });
    const again = nameNodes(table, inputs.map);
    expect(again.byStream).toEqual(nodes.byStream);
    expect(inputs.map.ownerOf('10.0.0.2:80')).toBe('10.0.0.2');
  });
});

describe('the nodes that a name stands for', () => {
  const member = (n) =>
    json({ msg: 'serving', 'advertise-client-urls': [`http://10.77.1.${n}:2379`] }, 1) +
    json({ 'local-member-id': `8e9e05c52164694${n}` }, 9, 10) +
    json({ msg: 'dial tcp 10.77.1.9:2380: connection refused' }, 1, 100);
  const files = {
    'etcd2.log': member(2),
    'etcd3.log': member(3),
    'export.json': ecs('cart', 'oak') + ecs('mail', 'oak') + ecs('cart', 'elm'),
    'auth.log': text('listening on 10.0.0.5:81') + text('started on port 8001', 1, 100),
    'rates.log': text('listening on 10.0.0.5:82') + text('started on port 8002', 1, 100),
    'db-0.log': text(),
    'pods.json': POD_LIST,
  };

  it.each([
    ['ETCD3', 'etcd3'],
    ['10.77.1.3', 'etcd3'],
    ['10.77.1.3:2380', 'etcd3'],
    ['8e9e05c521646942', 'etcd2'],
    ['etcd2.log', 'etcd2'],
    ['etcd', 'etcd2 etcd3'],
    ['cart', 'cart@oak elm'],
    ['oak', 'cart@oak mail@oak'],
    ['10.0.0.5', 'auth rates'],
    ['10.0.0.5:8002', 'rates'],
    ['10.1.0.4', 'db-0'],
  ])('%s is %s', async (name, nodes) => {
    expect((await load(files)).nodes.named(name).sort().join(' ')).toBe(nodes);
  });

  it.each(['10.77.1.9', '10.77.1', 'etcd4', 'etc', '8e9e05c5', 'pods', ''])('"%s" is none', async (name) => {
    expect((await load(files)).nodes.named(name)).toEqual([]);
  });

  it('gives an address an owner in the map only if one node states it', async () => {
    const { map } = (await load(files)).inputs;
    const owners = ['10.77.1.2:2380', '8e9e05c521646943', '10.0.0.5', '10.77.1.9'].map((peer) =>
      map.ownerOf(peer),
    );
    expect(owners).toEqual(['etcd2', 'etcd3', undefined, undefined]);
  });
});
