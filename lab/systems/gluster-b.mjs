// GlusterFS as another team runs it: four servers with long names that hold a volume in two pairs, with TLS for
// management and data, server quorum and default timeouts; two workstations keep an archive of pictures on it.
import { certify, TLS } from '../certificates.mjs';
import { crash, cutOff, fillDisk, limit, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { mountFile, run, signal } from '../network.mjs';
import { terminate } from '../operations.mjs';

const HOSTS = ['stor-r1-01', 'stor-r2-01', 'stor-r1-02', 'stor-r2-02'].map(
  (name) => `${name}.media.example.org`,
);
const DESKS = ['desk-1', 'desk-2'];
const VOLUME = 'picture-archive';
const DISK = '/srv/xfs1';
const OPTIONS = {
  'client.ssl': 'on',
  'server.ssl': 'on',
  'cluster.server-quorum-type': 'server',
  'cluster.heal-timeout': '30',
};
const TIMES = { before: 22, seconds: 30, after: 18 };

export const system = {
  name: 'gluster-b',
  packages: ['glusterfs-server', 'openssl'],
  version: ['gluster', '--version'],
  logFormat:
    'gluster, each server with its folder of logs: "[time] LEVEL [file:line:function] domain: message"',
  async prepare(lab) {
    await lab.addHosts([...HOSTS, ...DESKS], {
      own: ['/srv', '/var/log/glusterfs', '/run', '/mnt'],
      copied: ['/var/lib/glusterd'],
      reaps: true,
    });
    lab.shareNames();
    certify(lab);
    for (const host of lab.hosts()) {
      run(host, ['sh', '-ec', MACHINE]);
      if (!HOSTS.includes(host.name)) continue;
      mountFile(host, '/etc/glusterfs/glusterd.vol', MANAGEMENT);
      if (lab.scenario.disk) smallDisk(host, DISK, lab.scenario.disk);
      run(host, ['mkdir', '-p', `${DISK}/brick`]);
      lab.node(host.name, host, `${host.name}/glusterd.log`);
      for (const log of ['glusterd.log', 'glustershd.log', 'bricks'])
        lab.collect(host, `/var/log/glusterfs/${log}`, `${host.name}/${log}`);
    }
  },
  startHost(lab, host) {
    if (HOSTS.includes(host.name)) lab.start(host, ['glusterd', '--no-daemon'], { log: null });
  },
  async ready(lab) {
    const [first] = lab.hosts();
    const gluster = (...words) => lab.ask(first, ['gluster', '--mode=script', ...words], { seconds: 40 });
    for (const name of HOSTS.slice(1)) await lab.until(name, () => gluster('peer', 'probe', name));
    const bricks = HOSTS.map((name) => `${name}:${DISK}/brick`);
    await lab.until('a volume', () =>
      gluster('volume', 'create', VOLUME, 'replica', '2', ...bricks, 'force'),
    );
    await lab.until('its options', () => gluster('volume', 'set', VOLUME, ...Object.entries(OPTIONS).flat()));
    await lab.until('its start', () => gluster('volume', 'start', VOLUME));
    await lab.sleep(3);
    const servers = HOSTS.map((name) => `--volfile-server=${name}`);
    for (const name of DESKS)
      run(lab.host(name), ['glusterfs', ...servers, `--volfile-id=${VOLUME}`, '/mnt']);
    await lab.sleep(5);
  },
  load(lab) {
    for (const name of DESKS) lab.start(lab.host(name), ['bash', '-c', ARCHIVING], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach([HOSTS[3], HOSTS[0]], { stop: terminate, settleSeconds: 36 }),
      before: TIMES.before,
    },
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-server': cutOff(HOSTS[2], { ...TIMES, seconds: 60, after: 22 }),
    'server-crash': crash(HOSTS[1], TIMES),
    'majority-lost': crash([HOSTS[1], HOSTS[3]], { ...TIMES, pattern: 'quorum-loss', also: ['node-crash'] }),
    'brick-pause': pause(HOSTS[0], { ...TIMES, match: 'glusterfsd', seconds: 75 }),
    'expired-certificate': {
      ...TIMES,
      fault: '{culprits} restarted with an expired certificate, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: HOSTS[3],
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'disk-full': fillDisk(HOSTS[1], DISK, { ...TIMES, disk: '128m' }),
    'file-limit': {
      ...TIMES,
      fault:
        'an indexer keeps ever more files open; the brick of {culprits} may have 64; later it is stopped',
      pattern: 'connection-exhaustion',
      pick: HOSTS[2],
      inject: (lab, [host]) => {
        limit(host, 'nofile', '64:', 'glusterfsd');
        const loop =
          'for i in $(seq 1 300); do exec {fd}>/mnt/index-$i; sleep 0.05; done; sleep 60 # indexer';
        lab.start(lab.host(DESKS[0]), ['bash', '-c', `${loop}\ntrue`], { log: null });
      },
      heal: (lab) => {
        for (const match of ['indexer', 'sleep 60']) signal(lab.host(DESKS[0]), 'SIGKILL', match);
      },
    },
  },
};

async function restartWith(lab, host, certificate) {
  await terminate(lab, host);
  run(host, ['ln', '-sf', certificate, '/srv/tls/used.pem']);
  await lab.startHost(host);
}

const MACHINE = `mkdir -p /run/gluster /var/log/glusterfs/bricks /srv/ssl
touch /var/lib/glusterd/secure-access
rm -f /var/lib/glusterd/glusterd.info
ln -s ${TLS.own} /srv/tls/used.pem
ln -s /srv/tls/used.pem /srv/ssl/glusterfs.pem
ln -s ${TLS.key} /srv/ssl/glusterfs.key
ln -s ${TLS.authority} /srv/ssl/glusterfs.ca
openssl genpkey -genparam -algorithm DH -pkeyopt group:ffdhe2048 -out /srv/ssl/dhparam.pem
mount -t overlay -o lowerdir=/srv/ssl:/usr/lib/ssl overlay /usr/lib/ssl`;

const MANAGEMENT = `volume management
  type mgmt/glusterd
  option working-directory /var/lib/glusterd
  option transport-type socket
  option transport.socket.keepalive-time 20
  option transport.socket.keepalive-interval 5
  option transport.socket.read-fail-log off
  option ping-timeout 30
  option base-port 50100
  option max-port 50199
end-volume
`;

const ARCHIVING = `mkdir -p /mnt/$HOSTNAME
for i in $(seq 1 300); do
  dd if=/dev/urandom of=/mnt/$HOSTNAME/IMG_$i.raw bs=64k count=2 conv=fsync
  echo "$HOSTNAME IMG_$i.raw" >> /mnt/catalogue-$((i % 6)).txt
  rm -f /mnt/$HOSTNAME/IMG_$((i - 30)).raw
  sleep 0.6
done`;
