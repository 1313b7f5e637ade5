// NFS-Ganesha: two servers that export a folder of scans each, three desks that use both with libnfs (NFS 3).
import { fileURLToPath } from 'node:url';
import { failingDisk, fullOwnDisk, ownDisk } from '../disks.mjs';
import { crash, crashLoop, cutOff, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { outOfFiles } from '../limits.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const CODE = fileURLToPath(new URL('../services/scans.sh', import.meta.url));
const SERVERS = ['filer1', 'filer2'];
const DESKS = ['desk1', 'desk2', 'desk3'];
const LOG = '/var/log/ganesha/ganesha.log';
const DAEMON = 'ganesha.nfsd';

export const system = {
  name: 'nfs-ganesha',
  packages: ['nfs-ganesha', 'nfs-ganesha-vfs', 'libnfs-utils', 'rpcbind', 'dbus', 'xfsprogs'],
  version: [DAEMON, '-v'],
  logFormat:
    'Ganesha: "dd/mm/yyyy time : epoch : host : program[thread] function :COMPONENT :LEVEL :message"; desks: "time LEVEL message"',
  async prepare(lab) {
    const own = ['/srv', '/run', '/etc/ganesha', '/var/lib/nfs', '/var/log/ganesha'];
    await lab.addHosts(SERVERS, { own, reaps: true });
    await lab.addHosts(DESKS, { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of SERVERS.map(lab.host)) {
      run(host, ['mkdir', '-p', '/run/dbus', '/run/rpcbind', '/run/ganesha', '/var/lib/nfs/ganesha']);
      ownDisk(host, '/srv/scans');
      configure(host);
      lab.collect(host, LOG, `${host.name}.log`);
    }
  },
  async startHost(lab, host) {
    if (!SERVERS.includes(host.name)) return;
    if (pidsOn(host, 'rpcbind').length === 0) {
      run(host, ['rm', '-f', '/run/dbus/pid']);
      lab.start(host, ['rpcbind', '-f'], { log: null });
      lab.start(host, ['dbus-daemon', '--system', '--nofork'], { log: null });
      await lab.sleep(1);
    }
    lab.start(host, [DAEMON, '-F', '-L', LOG, '-f', '/etc/ganesha/ganesha.conf', '-N', 'NIV_EVENT'], {
      log: null,
    });
  },
  ready: (lab) =>
    lab.until('the grace period is over', () =>
      SERVERS.every((name) => lab.ask(lab.host(name), ['grep', 'NOT IN GRACE', LOG])),
    ),
  load(lab) {
    for (const name of DESKS) file(lab, name, 400, 1.5, 64);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop, settleSeconds: 22 }),
    'healthy-busy': planned(
      'desk3 files 60 large scans on each server besides',
      (lab) => file(lab, 'desk3', 60, 0.2, 2048),
      { seconds: 20 },
    ),
    'server-crash': crash('filer1', { match: DAEMON, after: 25 }),
    'server-pause': pause('filer2', { match: DAEMON, seconds: 28 }),
    'server-cut-off': cutOff('filer1', { seconds: 30 }),
    'one-way-cut': oneWay('filer2', ['desk2'], { seconds: 30, culpritsAccepted: ['filer2', 'desk2'] }),
    'disk-full': fullOwnDisk('filer2', '/srv/scans', { match: DAEMON, setUp: undefined }),
    'disk-failure': failingDisk('filer1', '/srv/scans', { match: DAEMON, setUp: undefined, after: 25 }),
    'crash-loop': crashLoop('filer2', {
      fault:
        'kill -9 on {culprits}, started 5 times in vain with a Bind_Addr that it does not have, later mended',
      match: DAEMON,
      after: 25,
      spoil: (_lab, host) => configure(host, 'NFS_CORE_PARAM { Bind_Addr = 10.90.2.2; }\n'),
      mend: (_lab, host) => configure(host),
    }),
    'out-of-files': outOfFiles('filer1', 2049, 'desk3', { match: DAEMON }),
  },
};

async function stop(lab, host) {
  signal(host, 'SIGTERM', DAEMON);
  await lab.until(`${host.name} has ended`, () => pidsOn(host, DAEMON).length === 0);
}

function configure(host, more = '') {
  const settings = `${more}NFSv4 { Lease_Lifetime = 10; Grace_Period = 10; }
EXPORT {
  Export_Id = 1;
  Path = /srv/scans;
  Pseudo = /srv/scans;
  Protocols = 3, 4;
  SecType = sys;
  FSAL { Name = VFS; }
  CLIENT { Clients = 10.90.1.0/24; Access_Type = RW; }
}
`;
  writeFile(host, '/etc/ganesha/ganesha.conf', settings);
}

function file(lab, desk, ...how) {
  lab.start(lab.host(desk), ['bash', CODE, ...how.map(String), ...SERVERS]);
}
