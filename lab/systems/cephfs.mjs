// CephFS: three metadata servers (one active, two that stand by), three machines with a monitor and an OSD each,
// two editing suites of a newsroom that work in the same folder.

import { randomUUID } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { edited, failsAgain, misconfigured, startedWith } from '../changes.mjs';
import { crash, cutOff, cutPair, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const STORES = ['store1', 'store2', 'store3'];
const METAS = ['meta1', 'meta2', 'meta3'];
const SUITES = ['suite1', 'suite2'];
const KEYRING = '/etc/ceph/keyring';
const SETTINGS = '/etc/ceph/ceph.conf';
const TIMES = { before: 20, seconds: 35, after: 18 };
const APPLICATION = fileURLToPath(new URL('../services/newsreels.py', import.meta.url));

const administer = (lab, command) => run(lab.host('store1'), command.split(' '), { seconds: 60 });
const idOf = (host) => String(STORES.indexOf(host.name));
const newKey = (host) => run(host, ['ceph-authtool', '--gen-print-key']).trim();
const daemon = (lab, host, kind, id) =>
  lab.start(host, [`ceph-${kind}`, '-f', '-i', id], { log: `${host.name}/stderr.log` });

function setRate(lab, rate) {
  for (const name of SUITES) writeFile(lab.host(name), '/srv/rate', String(rate));
}

const lasting = lastingToTheEnd();

/** The first metadata server starts before the others, and so is the active one. */
const scenarios = {
  'healthy-steady': planned('the usual cuts', () => {}, { seconds: 20 }),
  'healthy-rolling-restart': { ...restartEach(METAS.toReversed(), { settleSeconds: 12 }), after: 10 },
  'healthy-rush': {
    ...planned('ten times as many cuts for a while', (lab) => setRate(lab, 10), { seconds: 25 }),
    heal: (lab) => setRate(lab, 1),
    after: 10,
  },
  'crash-active': crash('meta1'),
  'crash-standby': lasting(crash('meta3'), 'kill -9 on {culprits}, a metadata server that stands by'),
  'pause-active': pause('meta1'),
  'isolate-active': cutOff('meta1', { after: 25 }),
  'one-way': lasting(
    oneWay('meta1', STORES, { also: ['network-partition'], seconds: 45 }),
    'packets from the three stores to {culprits}, the active metadata server, dropped, not the other way round',
  ),
  'cut-pair': cutPair('meta1', 'store2', {
    also: ['network-partition'],
    culpritsAccepted: ['meta1', 'store2'],
    seconds: 48,
    after: 25,
  }),
  'monitors-killed': {
    ...crash(['store2', 'store3'], { match: 'ceph-mon', pattern: 'quorum-loss', also: ['node-crash'] }),
    heal: (lab, hosts) => hosts.map((host) => daemon(lab, host, 'mon', host.name)),
    after: 25,
  },
  'pool-full': lasting(
    {
      pattern: 'disk-full',
      also: ['limit-reached'],
      pick: STORES,
      notes: 'The quota is of a pool that lies on all three stores; no device is full.',
      quota: 30_000_000,
      seconds: 40,
      inject: (lab) =>
        run(lab.host('suite1'), [
          '/usr/bin/python3',
          '-c',
          `import cephfs; fs = cephfs.LibCephFS(conffile=''); fs.mount(); fd = fs.open('/rushes.mxf', 'w', 0o644)
fs.write(fd, b'x' * 32_000_000, 0); fs.close(fd); fs.shutdown()`,
        ]),
    },
    'a large file takes the data pool on {culprits} over its quota of 30 MB',
  ),
  'crash-loop': failsAgain('meta2', edited(SETTINGS, '^public_network.*', 'public_addr = 10.90.7.5'), {
    times: 22,
    everySeconds: 2,
    also: ['node-crash', 'faulty-release'],
  }),
  'wrong-key': failsAgain(
    'meta1',
    {
      what: 'its keyring holds another key',
      make: (_lab, host) => run(host, ['sed', '-i.good', `s|^key = .*|key = ${newKey(host)}|`, KEYRING]),
      undo: (_lab, host) => run(host, ['mv', `${KEYRING}.good`, KEYRING]),
    },
    {
      pattern: 'tls-auth-failure',
      also: ['crash-loop'],
    },
  ),
  'same-name': lasting(
    misconfigured('meta3', startedWith({ id: 'meta1' }), {
      pattern: 'duplicate-node-id',
      also: ['membership-flapping', 'leader-election-churn'],
      culpritsAccepted: ['meta3', 'meta1'],
      seconds: 40,
    }),
    '{culprits} stopped in order and started under the name of meta1, the active metadata server',
  ),
  'client-frozen': pause('suite2', { seconds: 75 }),
};

export const system = {
  name: 'cephfs',
  packages: ['ceph-mon', 'ceph-mgr', 'ceph-osd', 'ceph-mds', 'python3-cephfs'],
  version: ['ceph-mds', '--version'],
  logFormat: 'ceph: "ISO-time thread level message", the cluster log, stderr; Python logging of the suites',
  async prepare(lab) {
    const own = ['/srv', '/etc/ceph', '/var/lib/ceph', '/var/log/ceph', '/run/ceph'];
    await lab.addHosts([...STORES, ...METAS, ...SUITES], { own, reaps: true });
    lab.shareNames();
    const [fsid, keyring] = [randomUUID(), makeKeyring(lab.host('store1'))];
    for (const host of lab.hosts()) {
      writeFile(host, SETTINGS, configuration(fsid, STORES.map(lab.host)));
      writeFile(host, KEYRING, keyring);
      if (SUITES.includes(host.name)) lab.node(host.name, host);
      else {
        lab.node(host.name, host, host.name);
        lab.collect(host, '/var/log/ceph', host.name);
      }
    }
    setRate(lab, 1);
    await startStores(lab, fsid);
  },
  async startHost(lab, host) {
    if (!METAS.includes(host.name)) return;
    daemon(lab, host, 'mds', host.settings?.id ?? host.name);
    if (lab.hasActive) return;
    await lab.until('an active server', () => administer(lab, 'ceph mds stat').includes('up:active'));
    lab.hasActive = true;
  },
  async ready(lab) {
    await lab.until('two that stand by', () => administer(lab, 'ceph mds stat').includes('2 up:standby'));
    if (lab.scenario.quota)
      administer(lab, `ceph osd pool set-quota newsroom_data max_bytes ${lab.scenario.quota}`);
    await lab.until('the manager', () =>
      /^\d+ pgs: \d+ active\+clean;/.test(administer(lab, 'ceph pg stat')),
    );
    await lab.until('health', () => administer(lab, 'ceph health').includes('HEALTH_OK'));
    // Monitors and OSDs log megabytes when a cluster is made: that is rotated away.
    for (const name of STORES) run(lab.host(name), ['sh', '-c', 'truncate -s 0 /var/log/ceph/*.log']);
  },
  load(lab) {
    for (const name of SUITES) lab.start(lab.host(name), ['/usr/bin/python3', APPLICATION]);
  },
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};

/** Monitors, a manager, OSDs, and the file system with its two pools. */
async function startStores(lab, fsid) {
  const stores = STORES.map(lab.host);
  const start = (host, line) => lab.start(host, ['sh', '-c', line], { log: null });
  const members = stores.flatMap(({ name, ip }) => ['--addv', name, `[v2:${ip}:3300,v1:${ip}:6789]`]);
  for (const host of stores) {
    run(host, ['monmaptool', '--create', '--fsid', fsid, ...members, '/srv/monmap']);
    const make = `ceph-mon --mkfs -i ${host.name} --monmap /srv/monmap --keyring ${KEYRING} --log-file=`;
    start(host, `${make} && exec ceph-mon -f -i ${host.name}`);
  }
  administer(lab, 'ceph mon stat');
  start(stores[0], 'exec ceph-mgr -f -i store1');
  for (const host of stores) {
    const [id, uuid] = [idOf(host), randomUUID()];
    const make = `ceph osd create ${uuid} ${id} && ceph-osd --mkfs -i ${id} --osd-uuid ${uuid} --log-file=`;
    start(host, `mkdir /srv/osd && ${make} && exec ceph-osd -f -i ${id}`);
  }
  for (const pool of ['meta', 'data']) administer(lab, `ceph osd pool create newsroom_${pool} 8`);
  await lab.sleep(5);
  await lab.until('three OSDs', () => administer(lab, 'ceph osd stat').includes('3 up'));
  administer(lab, 'ceph fs new newsroom newsroom_meta newsroom_data');
}

/** The text of one keyring for all daemons and the administrator. */
function makeKeyring(host) {
  const caps = ['mon', 'mgr', 'osd', 'mds'].map((kind) => `caps ${kind} = "allow *"\n`).join('');
  const daemons = [...STORES.map((_, i) => `osd.${i}`), ...METAS.map((name) => `mds.${name}`)];
  return ['mon.', 'client.admin', 'mgr.store1', ...daemons]
    .map((name) => `[${name}]\nkey = ${newKey(host)}\n${caps}`)
    .join('');
}

const configuration = (fsid, monitors) => `[global]
fsid = ${fsid}
mon_host = ${monitors.map(({ ip }) => ip).join(', ')}
public_network = ${monitors[0].ip.replace(/\d+$/, '0/24')}
keyring = ${KEYRING}
mon_data = /srv/mon
osd_data = /srv/osd
mon_data_avail_warn = 10
auth_allow_insecure_global_id_reclaim = false
mgr_initial_modules = iostat
osd_pool_default_pg_autoscale_mode = off
bluestore_block_size = 2G
`;
