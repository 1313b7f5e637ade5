// A blood bank: six Python services (Flask, waitress, psycopg2, redis-py, python-etcd), PostgreSQL, Redis, three etcd.
// portal > orders > stock over HTTP; the planner that holds a lease in etcd > packer > courier over lists in Redis

import { readdirSync, readFileSync } from 'node:fs';
import { redeployer } from '../changes.mjs';
import {
  crash,
  cutOff,
  cutPair,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { listening, PASSWORD, preparePostgres, sql, startPostgres } from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const ETCD = ['etcd-1', 'etcd-2', 'etcd-3'];
const TWICE = ['orders', 'planner', 'packer'].flatMap((name) => [`${name}-1`, `${name}-2`]);
const SERVICES = ['stock', 'courier', ...TWICE, 'portal'];
const FOLDER = new URL('../services/blood-bank/', import.meta.url);
const PYTHON = '/usr/bin/python3';
const SETTINGS = { RELEASE: '2.8.0', DB_PASSWORD: PASSWORD };
const TIMES = { before: 18, seconds: 24, after: 12 };
const TABLES = `create table orders (id serial primary key, ward int, grp text, units int, note text, state text default 'new');
create table trips (order_id int primary key, van int);
create table stock as select unnest('{O+,O-,A+,A-,B+,AB+}'::text[]) grp, 9000 bags;\n`;

const source = (file) => readFileSync(new URL(file, FOLDER), 'utf8');
const fileOf = (host) => `${host.name.replace(/-\d$/, '')}.py`;
const setRate = (lab, rate) => writeFile(lab.host('wards'), '/srv/rate', String(rate));
const leader = (lab) =>
  JSON.parse(run(lab.host('wards'), ['curl', '-s', 'etcd-1:2379/v2/keys/planner/leader'])).node.value;
const pair = (...names) => ({ also: ['network-partition'], culpritsAccepted: names });

const lasting = lastingToTheEnd(30);
const redeploy = redeployer(SETTINGS, { source, fileOf });

const scenarios = {
  'healthy-steady': planned('the usual orders', () => {}, { seconds: 15 }),
  'healthy-rolling-restart': { ...restartEach(TWICE, { settleSeconds: 4 }), after: 6 },
  'healthy-peak': {
    ...planned('four times as many orders for a while', (lab) => setRate(lab, 8), { seconds: 20 }),
    heal: (lab) => setRate(lab, 2),
  },
  'leader-killed': crash(leader),
  'leader-paused': pause(leader),
  'database-cut-off': cutOff('db', { after: 15 }),
  'cut-pair': cutPair('packer-1', 'queue', pair('packer-1', 'queue')),
  'one-way': oneWay('stock', ['orders-2'], pair('stock', 'orders-2')),
  'etcd-majority-lost': crash(['etcd-1', 'etcd-3'], {
    pattern: 'quorum-loss',
    also: ['node-crash'],
    after: 16,
  }),
  'disk-full': lasting(
    fillDisk('queue', '/srv/disk'),
    'the disk with the append-only file of Redis on {culprits} filled to the last byte',
  ),
  'faulty-release': {
    fault: 'a release to {culprits} reads a field that few orders have; later taken back',
    pattern: 'faulty-release',
    pick: ['orders-1', 'orders-2'],
    inject: (lab, hosts) =>
      redeploy(lab, hosts, { RELEASE: '2.9.0' }, (text) =>
        text.replace('    answer = ', '    order["urgent"] = order["priority"] == 1\n$&'),
      ),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'old-password': {
    fault: '{culprits} restarted with an old password for the database, later with the right one',
    pattern: 'tls-auth-failure',
    pick: 'courier',
    inject: (lab, hosts) => redeploy(lab, hosts, { DB_PASSWORD: 'of-last-year' }),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'poison-message': lasting(
    {
      pattern: 'poison-message',
      pick: 'courier',
      inject: (lab) => run(lab.host('queue'), ['redis-cli', 'rpush', 'delivery', '{"id":17,"ward":"ICU"}']),
    },
    'a delivery with a name for a ward number is queued; {culprits} fails on it for ever, and the others wait behind it',
  ),
  'connections-used-up': {
    fault:
      'a report job takes all connections of PostgreSQL on {culprits}; stock is restarted meanwhile and gets none',
    pattern: 'connection-exhaustion',
    pick: 'db',
    inject: async (lab) => {
      const hoard = `import psycopg2, time\nheld = []\nfor _ in range(3000):
  try: held.append(psycopg2.connect('host=db user=blood password=${PASSWORD}'))
  except psycopg2.Error: time.sleep(0.3)`;
      lab.start(lab.host('wards'), [PYTHON, '-c', hoard], { log: null });
      await lab.sleep(4);
      await redeploy(lab, [lab.host('stock')]);
    },
    heal: (lab) => signal(lab.host('wards'), 'SIGKILL', 'psycopg2'),
  },
  'ids-used-up': lasting(
    {
      pattern: 'limit-reached',
      pick: 'db',
      inject: (lab) => sql(lab, 'blood', "select setval('orders_id_seq', 2147483645);"),
    },
    'the sequence of order numbers on {culprits} reaches its maximum',
  ),
};

function startEtcd(lab, host) {
  const peers = ETCD.map((name) => `${name}=http://${name}:2380`).join(',');
  const command = `etcd --name ${host.name} --data-dir /srv/etcd --enable-v2 --logger zap --initial-cluster ${peers}
    --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://${host.name}:2380
    --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://${host.name}:2379`;
  lab.start(host, command.split(/\s+/));
}

export const system = {
  name: 'blood-bank',
  packages: [
    ...['etcd-server', 'postgresql-15', 'redis-server', 'curl'],
    ...['flask', 'waitress', 'requests', 'psycopg2', 'redis', 'etcd'].map((name) => `python3-${name}`),
  ],
  version: ['etcd', '--version'],
  logFormat: "Python's logging in text, with tracebacks; etcd JSON, PostgreSQL, Redis",
  async prepare(lab) {
    await lab.addHosts([...ETCD, 'queue', 'db', ...SERVICES, 'wards'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const name of [...ETCD, 'queue', ...SERVICES]) lab.node(name, lab.host(name));
    lab.node('db', lab.host('db'), 'db');
    for (const host of [...SERVICES, 'wards'].map(lab.host)) {
      host.env = SETTINGS;
      for (const file of readdirSync(FOLDER)) writeFile(host, `/srv/app/${file}`, source(file));
    }
    setRate(lab, 2);
    smallDisk(lab.host('queue'), '/srv/disk', '16m');
    preparePostgres(lab.host('db'), 'max_connections = 40\n');
  },
  async startHost(lab, host) {
    if (host.name === 'db') await startPostgres(lab, host, 'blood', TABLES);
    else if (host.name === 'queue')
      lab.start(host, 'redis-server --dir /srv/disk --protected-mode no --appendonly yes'.split(' '));
    else if (ETCD.includes(host.name)) startEtcd(lab, host);
    else if (SERVICES.includes(host.name)) lab.start(host, [PYTHON, `/srv/app/${fileOf(host)}`]);
  },
  async ready(lab) {
    for (const name of ['stock', 'orders-1', 'orders-2', 'portal'])
      await listening(lab, lab.host(name), 8000);
  },
  load: (lab) => lab.start(lab.host('wards'), [PYTHON, '/srv/app/wards.py'], { log: null }),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
