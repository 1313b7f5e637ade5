// Redis Cluster as another team runs it: three masters with two replicas each, with host names, TLS, ACL users, the
// default node timeout, an append-only file and verbose logs. The load is redis-cli, and has no log.
import { certify, TLS } from '../certificates.mjs';
import { crash, crashLoop, cutOff, fillDisk, pause, planned, slowDisk, smallDisk } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

/** The first three begin as masters. */
const HOSTS = Array.from({ length: 9 }, (_, i) => `carts-${i}.carts.shop.svc.cluster.local`);
const PORT = 7443;
const CLI = `redis-cli -p ${PORT} --tls --cacert ${TLS.authority} --cert ${TLS.own} --key ${TLS.key}`;
const ADMIN = `${CLI} --no-auth-warning --user admin --pass trolley`;
const SHOP = `${CLI} --no-auth-warning --user shop --pass basket`;
const TIMES = { before: 25, seconds: 42, after: 25 };

export const system = {
  name: 'redis-cluster-b',
  packages: ['redis-server', 'redis-tools', 'openssl'],
  version: ['redis-server', '--version'],
  logFormat: 'redis: "pid:role DD Mon YYYY HH:MM:SS.mmm level message", verbose',
  async prepare(lab) {
    await lab.addHosts(['web', ...HOSTS], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host);
      if (lab.scenario.realDisk) run(host, ['mkdir', '/srv/data']);
      else smallDisk(host, '/srv/data', '32m');
      configure(host);
    }
  },
  startHost(lab, host) {
    if (HOSTS.includes(host.name)) lab.start(host, ['redis-server', '/srv/redis.conf']);
  },
  async ready(lab) {
    await lab.sleep(2);
    const addresses = HOSTS.map((name) => `${lab.host(name).ip}:${PORT}`).join(' ');
    admin(lab, `--cluster create ${addresses} --cluster-replicas 2 --cluster-yes`);
    await lab.until('a cluster', () => admin(lab, `-h ${HOSTS[0]} cluster info`)?.includes('state:ok'));
  },
  /** A connection to each of the first masters, made anew every 10 s; the tags belong to their slots. */
  load(lab) {
    for (const [i, tag] of ['b', 'c', 'a'].entries()) {
      const carts = `for j in $(seq 50); do echo "setex cart:{${tag}}$RANDOM 90 $(printf %0400d $j)"; sleep 0.2; done`;
      const loop = `for i in $(seq 40); do ${carts} | timeout 15 ${SHOP} -c -h ${HOSTS[i]}; sleep 0.5; done`;
      lab.start(lab.host('web'), ['bash', '-c', loop], { log: null });
    }
  },
  scenarios: {
    'healthy-maintenance': planned(
      `${HOSTS[1]} hands over to a replica and is restarted in order; 40 slots moved; an append-only file rewritten`,
      async (lab) => {
        const replica = /slave0:ip=([\d.]+)/.exec(admin(lab, `-h ${HOSTS[1]} info replication`))[1];
        admin(lab, `-h ${replica} cluster failover`);
        await lab.sleep(8);
        await restartWith(lab, lab.host(HOSTS[1]));
        await lab.sleep(12);
        const [from, to] = [HOSTS[0], HOSTS[2]].map((name) => admin(lab, `-h ${name} cluster myid`));
        const move = `--cluster-from ${from} --cluster-to ${to} --cluster-slots 40 --cluster-yes`;
        admin(lab, `--cluster reshard ${HOSTS[0]}:${PORT} ${move}`);
        admin(lab, `-h ${HOSTS[0]} bgrewriteaof`);
      },
      { ...TIMES, seconds: 10 },
    ),
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-master': cutOff(HOSTS[2], TIMES),
    'master-pause': pause(HOSTS[0], TIMES),
    'replica-crash': crash(HOSTS[7], TIMES),
    'majority-lost': crash(HOSTS.slice(1, 3), { ...TIMES, pattern: 'quorum-loss', also: ['node-crash'] }),
    'disk-full': fillDisk(HOSTS[1], '/srv/data', TIMES),
    'slow-disk': slowDisk(HOSTS[0], { ...TIMES, realDisk: true }),
    'expired-certificate': {
      ...TIMES,
      fault: '{culprits} restarted with an expired certificate, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: HOSTS[5],
      seconds: 25,
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host),
    },
    'crash-loop': crashLoop(HOSTS[2], {
      ...TIMES,
      seconds: 1,
      everySeconds: 7,
      spoil: (_lab, host) => run(host, ['sh', '-c', "sed -i '200s/^/x/;201s/^/x/' /srv/data/*/*.incr.aof"]),
      mend: (_lab, host) => run(host, ['sh', '-c', "sed -i '200,201s/^x//' /srv/data/*/*.incr.aof"]),
    }),
  },
};

const admin = (lab, words) => lab.ask(lab.host('web'), `${ADMIN} ${words}`.split(' '), { seconds: 40 });

async function restartWith(lab, host, certificate) {
  await terminate(lab, host);
  configure(host, certificate);
  await lab.startHost(host);
}

function configure(host, certificate = TLS.own) {
  const settings = `port 0
tls-port ${PORT}
tls-cert-file ${certificate}
tls-key-file ${TLS.key}
tls-ca-cert-file ${TLS.authority}
tls-cluster yes
tls-replication yes
user default off
user admin on >trolley ~* &* +@all
user shop on >basket ~cart:* +@read +@write +@connection
user mirror on >aisle +psync +replconf +ping
masteruser mirror
masterauth aisle
cluster-enabled yes
cluster-announce-hostname ${host.name}
cluster-require-full-coverage no
loglevel verbose
dir /srv/data
appendonly yes
save ""
maxmemory 256mb
maxmemory-policy volatile-lru
`;
  writeFile(host, '/srv/redis.conf', settings);
}
