// Boat hire on a lake: five Go services (Gin, GORM, etcd's client) over three etcd members and PostgreSQL.
// gateway > rentals > tariffs over HTTP; etcd holds instances, tariffs, reservations, positions and who bills

import { chmodSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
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
import { run, writeFile } from '../network.mjs';
import { buildGo, once } from '../once.mjs';
import { listening, PASSWORD, preparePostgres, psql, startPostgres } from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'];
const BILLERS = ['biller-1', 'biller-2'];
const SERVICES = ['tariffs', 'tracker', ...BILLERS, 'rentals-1', 'rentals-2', 'gateway'];
const OUTSIDE = ['payments', 'visitors'];
const FOLDER = fileURLToPath(new URL('../services/boat-hire/', import.meta.url));
const SUPERVISED = ['sh', '-c', 'trap "exit 0" TERM; until "$@"; do sleep 3; done', 'sh'];
const ENDPOINTS = MEMBERS.map((name) => `${name}:2379`).join(',');
const SETTINGS = {
  RELEASE: '1.14.2',
  ETCD_ENDPOINTS: ENDPOINTS,
  DB_PASSWORD: PASSWORD,
  TARIFFS_URL: 'http://tariffs:8080',
  BILL_EVERY: '2s',
};
const TIMES = { before: 22, seconds: 28, after: 14 };
const TABLES =
  'create table rentals (id serial primary key, boat int, kind text, pence int, state text, created_at timestamptz);\n';

const setRate = (lab, rate) => writeFile(lab.host('visitors'), '/srv/rate', String(rate));
const control = (lab, words, input) =>
  lab.ask(lab.host('visitors'), ['etcdctl', '--endpoints', ENDPOINTS, ...words], { input });
const leader = (lab) => control(lab, ['endpoint', 'status']).match(/^(etcd-\d).*, true, false,/m)[1];
const followers = (lab) => MEMBERS.toSpliced(MEMBERS.indexOf(leader(lab)), 1);

const lasting = lastingToTheEnd(35);
const redeploy = redeployer(SETTINGS);

const scenarios = {
  'healthy-steady': planned('the usual visitors', () => {}, { seconds: 15 }),
  'healthy-rolling-restart': {
    ...restartEach(['rentals-1', 'rentals-2', ...BILLERS, ...MEMBERS], { settleSeconds: 4 }),
    after: 6,
  },
  'healthy-rush': {
    ...planned('six times as many visitors for a while', (lab) => setRate(lab, 18), { seconds: 22 }),
    heal: (lab) => setRate(lab, 3),
  },
  'leader-killed': crash(leader),
  'instance-killed': lasting(crash('rentals-2'), 'kill -9 on {culprits}, one of two instances'),
  'database-frozen': pause('db'),
  'member-cut-off': lasting(
    cutOff((lab) => followers(lab)[0]),
    'link of {culprits}, a follower, down',
  ),
  'one-way': oneWay(leader, MEMBERS, {
    fault: 'packets from the other members to {culprits}, the leader, dropped, not the other way round',
    also: ['network-partition'],
    // Its own address is among the senders; what it sends to itself still arrives.
    leadUp: (_lab, [host]) => run(host, ['iptables', '-A', 'INPUT', '-i', 'lo', '-j', 'ACCEPT']),
  }),
  'cut-pair': cutPair('rentals-1', 'tariffs', {
    also: ['network-partition'],
    culpritsAccepted: ['rentals-1', 'tariffs'],
  }),
  'majority-lost': crash(followers, { pattern: 'quorum-loss', also: ['node-crash'], after: 22 }),
  'member-disk-full': lasting(
    fillDisk((lab) => followers(lab)[1], '/srv/disk', { also: ['node-crash'] }),
    'the disk of {culprits} filled to the last byte',
  ),
  'crash-loop': lasting({
    fault: '{culprits} deployed with an interval that has no unit: they end at each start',
    pattern: 'crash-loop',
    also: ['faulty-release'],
    pick: BILLERS,
    inject: (lab, hosts) => redeploy(lab, hosts, { BILL_EVERY: '5' }),
  }),
  'wrong-port': {
    fault: '{culprits} restarted with a wrong port in the address of tariffs, later with the right one',
    pattern: 'faulty-release',
    pick: 'rentals-2',
    inject: (lab, hosts) => redeploy(lab, hosts, { TARIFFS_URL: 'http://tariffs:8000' }),
    heal: (lab, hosts) => redeploy(lab, hosts),
  },
  'quota-reached': lasting({
    fault: 'an import of charts takes the database of {culprits} over its quota: writes are refused',
    pattern: 'disk-full',
    also: ['limit-reached'],
    pick: MEMBERS,
    inject: async (lab) => {
      for (let i = 0; i < 12; i += 1) {
        control(lab, ['put', `/charts/${i}`], 'x'.repeat(500_000));
        await lab.sleep(0.2);
      }
    },
  }),
  'table-locked': lasting({
    fault: 'a migration on {culprits} locks the table of rentals and is left uncommitted',
    pattern: 'latency-spike',
    also: ['throughput-collapse', 'cascading-failure'],
    notes: 'One holder of a lock and no circle: no deadlock. The catalogue has no pattern of its own for it.',
    pick: 'db',
    inject: (lab, [host]) => {
      const steps = ['begin', 'alter table rentals add jetty int', '\\! sleep 300'];
      const words = steps.flatMap((step) => ['-c', step]);
      lab.start(host, [...psql('boats'), ...words], { user: 'postgres', log: null });
    },
  }),
};

function startMember(lab, host) {
  const peers = MEMBERS.map((name) => `${name}=http://${name}:2380`).join(',');
  const options = `--name ${host.name} --data-dir /srv/disk/etcd --quota-backend-bytes 4194304
    --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://${host.name}:2380
    --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://${host.name}:2379`;
  lab.start(host, ['etcd', ...options.split(/\s+/), '--initial-cluster', peers]);
}

function build(target) {
  buildGo(`./${relative('.', FOLDER)}`, join(target, 'boats'));
  chmodSync(target, 0o755);
}

export const system = {
  name: 'boat-hire',
  packages: [
    'etcd-server',
    'etcd-client',
    'postgresql-15',
    'golang-go',
    'golang-etcd-server-dev',
    ...['gin-gonic-gin', 'jinzhu-gorm', 'lib-pq'].map((name) => `golang-github-${name}-dev`),
  ],
  version: ['etcd', '--version'],
  logFormat:
    "Go's log, Gin's access log, GORM's coloured errors, zap JSON of etcd's client; etcd (capnslog); PostgreSQL",
  async prepare(lab) {
    await lab.addHosts([...MEMBERS, 'db', ...OUTSIDE, ...SERVICES], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const name of [...MEMBERS, ...SERVICES]) lab.node(name, lab.host(name));
    lab.node('db', lab.host('db'), 'db');
    for (const name of MEMBERS) smallDisk(lab.host(name), '/srv/disk', '200m');
    await once('boat-hire', FOLDER, join(lab.dir, 'app'), build);
    for (const name of SERVICES) lab.host(name).env = SETTINGS;
    preparePostgres(lab.host('db'));
  },
  async startHost(lab, host) {
    const program = [join(lab.dir, 'app/boats'), host.name.replace(/-\d$/, '')];
    if (MEMBERS.includes(host.name)) startMember(lab, host);
    else if (host.name === 'db') await startPostgres(lab, host, 'boats', TABLES);
    else if (host.name === 'payments') lab.start(host, program, { log: null });
    else if (host.name === 'visitors')
      for (const [kind, pence] of Object.entries({ rowing: 1200, pedalo: 900, canoe: 1500 }))
        await lab.until('a tariff', () => control(lab, ['put', `/tariffs/${kind}`, `{"pence":${pence}}`]));
    else lab.start(host, [...SUPERVISED, ...program]);
  },
  async ready(lab) {
    await listening(lab, lab.host('gateway'), 8080);
    await lab.sleep(2);
  },
  load: (lab) => lab.start(lab.host('visitors'), [join(lab.dir, 'app/boats'), 'visitors'], { log: null }),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
