// Ceph's object store: a monitor with a manager, four OSDs (BlueStore in a file), a dental practice that stores pictures.
import { randomUUID } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  flap,
  oneWay,
  pause,
  planned,
  restartEach,
  skewClock,
  slowDisk,
} from '../faults.mjs';
import { otherCluster, refilled } from '../identity.mjs';
import { run, writeFile } from '../network.mjs';

/** The first holds osd.0, and so on. */
const STORES = ['store-a', 'store-b', 'store-c', 'store-d'];
const KEYRING = '/etc/ceph/keyring';
const APPLICATION = fileURLToPath(new URL('../services/xrays.py', import.meta.url));
const ADMINISTRATION = [
  'ceph osd pool mksnap xrays nightly',
  'rados -p xrays bench 4 write -b 16384 -t 1',
  'ceph osd pool deep-scrub xrays',
  'ceph auth get-or-create client.backup',
  'ceph osd reweight 2 0.7',
  'ceph osd pool rmsnap xrays nightly',
];
const ROLLING_RESTART = restartEach(STORES, { settleSeconds: 14 });

export const system = {
  name: 'ceph-osd',
  packages: ['ceph-mon', 'ceph-mgr', 'ceph-osd', 'python3-rados', 'faketime'],
  version: ['ceph-osd', '--version'],
  logFormat: 'ceph: "ISO-time thread level message"; Python logging of the practice',
  async prepare(lab) {
    const own = ['/srv', '/etc/ceph', '/var/lib/ceph', '/var/log/ceph', '/run/ceph'];
    await lab.addHosts(['mon1', ...STORES, 'practice'], { own });
    lab.shareNames();
    const monitor = lab.host('mon1');
    const [fsid, keyring] = [randomUUID(), makeKeyring(monitor)];
    for (const host of lab.hosts()) {
      writeFile(host, '/etc/ceph/ceph.conf', configuration(fsid, monitor, host));
      writeFile(host, KEYRING, keyring);
    }
    run(monitor, ['ceph-mon', '--mkfs', '-i', 'mon1', '--keyring', KEYRING, '--log-file=']);
    lab.node('mon1', monitor, 'mon1');
    for (const file of ['ceph-mon.mon1.log', 'ceph-mgr.mon1.log'])
      lab.collect(monitor, `/var/log/ceph/${file}`, `mon1/${file}`);
    for (const host of STORES.map(lab.host)) {
      lab.node(host.name, host);
      lab.collect(host, `/var/log/ceph/ceph-osd.${idOf(host)}.log`, `${host.name}.log`);
    }
    lab.node('practice', lab.host('practice'));
  },
  startHost(lab, host) {
    if (host.name === 'mon1')
      for (const daemon of ['ceph-mon', 'ceph-mgr'])
        lab.start(host, [daemon, '-f', '-i', 'mon1'], { log: null });
    if (!STORES.includes(host.name)) return;
    host.uuid ??= makeOsd(lab, host);
    lab.start(host, ['ceph-osd', '-f', '-i', idOf(host)], { log: null });
  },
  async ready(lab) {
    await lab.until('four OSDs', () => administer(lab, 'ceph osd stat').includes('4 up'));
    administer(lab, 'ceph osd pool create xrays 16');
    administer(lab, 'ceph osd pool application enable xrays pictures');
    await lab.sleep(4);
    await lab.until('clean groups', () =>
      /^(1\d) pgs: \1 active\+clean/.test(administer(lab, 'ceph pg stat')),
    );
    // Each start of an OSD logs a quarter of a megabyte: where more starts follow, the first is rotated away.
    if (lab.scenario.rotated)
      for (const name of STORES) run(lab.host(name), ['sh', '-c', 'truncate -s 0 /var/log/ceph/*.log']);
  },
  load(lab) {
    lab.start(lab.host('practice'), ['/usr/bin/python3', APPLICATION]);
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...ROLLING_RESTART,
      rotated: true,
      inject: async (lab) => {
        administer(lab, 'ceph osd set noout');
        await ROLLING_RESTART.inject(lab);
        administer(lab, 'ceph osd unset noout');
      },
    },
    'healthy-administration': planned(
      'a snapshot, a burst of writes, a deep scrub, a new user, an OSD given less weight',
      async (lab) => {
        for (const command of ADMINISTRATION) {
          administer(lab, command);
          await lab.sleep(3);
        }
      },
    ),
    'osd-crash': crash('store-c', { seconds: 28, after: 20 }),
    'isolate-osd': cutOff('store-a', { seconds: 45, after: 25 }),
    'osd-pause': pause('store-d', { seconds: 40, after: 20 }),
    'cut-pair': cutPair('store-b', 'store-d', { culpritsAccepted: ['store-b', 'store-d'], seconds: 50 }),
    'one-way': oneWay('store-c', ['store-a', 'store-b', 'store-d'], { seconds: 55, after: 20 }),
    'crash-loop': crashLoop('store-b', {
      spoil: (_lab, host) => run(host, ['mv', '/srv/osd/block', '/srv/block']),
      mend: (_lab, host) => run(host, ['mv', '/srv/block', '/srv/osd/block']),
      after: 20,
    }),
    flapping: flap('store-d', { times: 3, downSeconds: 30, upSeconds: 16 }),
    'slow-disk': slowDisk('store-b', { also: ['latency-spike'], seconds: 50 }),
    'clock-skew': skewClock('store-a', 14400, { rotated: true, seconds: 40, after: 20 }),
    'other-cluster': otherCluster(
      'store-b',
      refilled('/srv/osd', 'is formatted for another cluster', (_lab, host) =>
        run(
          host,
          [
            'ceph-osd',
            '--mkfs',
            '-i',
            idOf(host),
            '--fsid',
            randomUUID(),
            '--osd-uuid',
            randomUUID(),
            '--no-mon-config',
            '--log-file=',
          ],
          { seconds: 60 },
        ),
      ),
      { rotated: true },
    ),
  },
};

const idOf = (host) => String(STORES.indexOf(host.name));

const administer = (lab, command) => run(lab.host('mon1'), command.split(' '), { seconds: 40 });

/** Makes a host's OSD known to the monitor and formats its store. Returns its UUID. */
function makeOsd(lab, host) {
  const uuid = randomUUID();
  administer(lab, `ceph osd create ${uuid} ${idOf(host)}`);
  run(host, ['mkdir', '/srv/osd']);
  run(host, ['ceph-osd', '--mkfs', '-i', idOf(host), '--osd-uuid', uuid, '--log-file='], { seconds: 60 });
  return uuid;
}

/** The text of one keyring for all daemons and the administrator. */
function makeKeyring(host) {
  const entry = (name) => {
    const caps = ['mon', 'mgr', 'osd', 'mds'].map((kind) => `caps ${kind} = "allow *"\n`).join('');
    return `[${name}]\nkey = ${run(host, ['ceph-authtool', '--gen-print-key'])}${caps}`;
  };
  return ['mon.', 'client.admin', 'mgr.mon1', ...STORES.map((_, i) => `osd.${i}`)].map(entry).join('');
}

function configuration(fsid, monitor, host) {
  return `[global]
fsid = ${fsid}
mon_initial_members = mon1
mon_host = ${monitor.ip}
public_network = ${host.ip.replace(/\d+$/, '0/24')}
keyring = ${KEYRING}
mon_data = /srv/mon
osd_data = /srv/osd
mon_data_avail_warn = 10
auth_allow_insecure_global_id_reclaim = false
mgr_initial_modules = iostat
osd_pool_default_pg_autoscale_mode = off
bluestore_block_size = 2G
`;
}
