// SeaweedFS as another team runs it: three masters on HashiCorp's Raft, four volume servers in two data centres and
// two filers with S3, by full names, with client certificates and verbose JSON logs; an insurer stores claims.
import { certify, TLS } from '../certificates.mjs';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, fillDisk, leak, limit, planned, smallDisk } from '../faults.mjs';
import { signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const full = (name) => `${name}.blob.polis.example`;
const MASTERS = ['swm-a', 'swm-b', 'swm-c'].map(full);
const VOLUMES = ['swv-east-1', 'swv-east-2', 'swv-west-1', 'swv-west-2'].map(full);
const FILERS = ['swf-east', 'swf-west'].map(full);
const SERVERS = [...MASTERS, ...VOLUMES, ...FILERS];
const PEERS = MASTERS.map((name) => `${name}:9333`).join(',');
const KEY = { accessKey: 'claims', secretKey: 'hailstorm' };
const TIMES = { before: 18, seconds: 30, after: 20 };

export const system = {
  name: 'seaweedfs-b',
  packages: ['conda-forge::seaweedfs', 'openssl', 'curl'],
  version: ['sh', '-c', 'weed version 2>/dev/null'],
  logFormat: 'SeaweedFS with -log_json and -v=1; text lines of its Raft library between',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('seaweedfs')}/bin`]);
    await lab.addHosts([...SERVERS, 'claims'], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    for (const host of SERVERS.map(lab.host)) {
      lab.node(host.name, host);
      smallDisk(host, '/srv/data', '300m');
      configure(host, TLS.own);
      const identities = [{ name: 'claims', credentials: [KEY], actions: ['Read', 'Write'] }];
      writeFile(host, '/srv/s3.json', JSON.stringify({ identities }));
    }
  },
  async startHost(lab, host) {
    if (!SERVERS.includes(host.name)) return;
    // A new filer ends when it finds a peer that does not answer yet.
    if (host.name === FILERS[1])
      await lab.until('the first filer', () => http(lab, `${FILERS[0]}:8888/`), 60);
    const weed = ['weed', '-logtostderr', '-log_json', '-v=1', '-config_dir=/srv'];
    const address = [`-ip=${host.name}`, '-ip.bind=0.0.0.0'];
    lab.start(host, ['env', '-i', `PATH=${process.env.PATH}`, ...weed, ...roleOf(host.name), ...address]);
  },
  async ready(lab) {
    const first = await leader(lab);
    const known = () => VOLUMES.every((name) => http(lab, `${first}:9333/dir/status`)?.includes(name));
    await lab.until('all volume servers', known, 60);
    for (const name of FILERS)
      await lab.until(name, () => http(lab, `${name}:8888/buckets/claims/ca`, '-T', TLS.authority), 60);
  },
  load: (lab) => lab.start(lab.host('claims'), ['bash', '-c', CLAIMS], { log: null }),
  scenarios: {
    'healthy-rolling-restart': planned(
      'a master that follows and a filer restarted in order',
      async (lab) => {
        for (const name of [(await followers(lab))[0], FILERS[1]]) {
          await restartWith(lab, lab.host(name), TLS.own);
          await lab.sleep(12);
        }
      },
    ),
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-volume': cutOff(full('swv-west-1'), { ...TIMES, seconds: 40 }),
    'leader-crash': crash(leader, TIMES),
    'masters-lost': crash(followers, { ...TIMES, pattern: 'quorum-loss', also: ['node-crash'] }),
    'disk-full': fillDisk(writtenTo, '/srv/data', TIMES),
    'expired-certificate': {
      ...TIMES,
      fault: '{culprits} restarted with an expired certificate, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: async (lab) => (await followers(lab))[0],
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'file-limit': {
      ...TIMES,
      fault: 'a program leaks connections to {culprits}, which may have 128 files open; later it is stopped',
      pattern: 'connection-exhaustion',
      pick: full('swf-east'),
      inject: (lab, [host]) => {
        limit(host, 'nofile', 128);
        lab.start(lab.host('claims'), leak(host, 8333, 400), { log: null });
      },
      heal: (lab) => signal(lab.host('claims'), 'SIGKILL', 'leak'),
    },
  },
};

const CLAIMS = `head -c 60000 /dev/urandom > /srv/claim.pdf
s3() { curl -sf -m 20 --aws-sigv4 aws:amz:us-east-1:s3 -u ${KEY.accessKey}:${KEY.secretKey} -H x-amz-content-sha256:UNSIGNED-PAYLOAD "$@"; }
for i in $(seq 120); do for host in ${FILERS.join(' ')}; do
  url=http://$host:8333/claims/$((n += 1)).pdf
  (s3 -T /srv/claim.pdf $url && s3 $url) &
  sleep 0.9
done; done`;

function roleOf(name) {
  if (MASTERS.includes(name))
    return ['master', `-peers=${PEERS}`, '-raftHashicorp', '-mdir=/srv/data', '-defaultReplication=100'];
  const place = [`-master=${PEERS}`, `-dataCenter=${name.split(/[-.]/)[1]}`];
  if (VOLUMES.includes(name)) return ['volume', ...place, '-dir=/srv/data', '-max=30', '-index=leveldb'];
  const sockets = ['-localSocket=/srv/filer.sock', '-s3.localSocket=/srv/s3.sock'];
  return ['filer', ...place, '-defaultStoreDir=/srv/data', '-s3', '-s3.config=/srv/s3.json', ...sockets];
}

const http = (lab, url, ...more) =>
  lab.ask(lab.host('claims'), ['curl', '-sf', '-m', '5', ...more, `http://${url}`]);

function leader(lab) {
  const leads = (name) => http(lab, `${name}:9333/cluster/status`)?.includes('"IsLeader":true');
  return lab.until('a leader', () => MASTERS.find(leads), 60);
}

/** A volume server that takes claims. */
async function writtenTo(lab) {
  return JSON.parse(http(lab, `${await leader(lab)}:9333/dir/assign?collection=claims`)).url.split(':')[0];
}

async function followers(lab) {
  const first = await leader(lab);
  return MASTERS.filter((name) => name !== first);
}

async function restartWith(lab, host, certificate) {
  await terminate(lab, host);
  configure(host, certificate);
  await lab.startHost(host);
}

function configure(host, certificate) {
  const parts = ['master', 'volume', 'filer', 's3', 'client'].map(
    (part) => `[grpc.${part}]\ncert = "${certificate}"\nkey = "${TLS.key}"\n`,
  );
  writeFile(host, '/srv/security.toml', `[grpc]\nca = "${TLS.authority}"\n${parts.join('')}`);
}
