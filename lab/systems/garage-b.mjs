// Garage as another team runs it: five nodes at five sites that find each other by full names, with SQLite, secrets
// in files, compression, a web endpoint and debug logs; a museum stores scans and serves them.
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, fillDisk, leak, limit, pause, planned, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const at = (site) => `s3-${site}.infra.musee.example`;
const SITES = ['lyon', 'lille', 'metz', 'nice', 'brest'];
const HOSTS = SITES.map(at);
const KEY = { id: 'GK0b1c2d3e4f5061728394a5b6', secret: '9d'.repeat(32) };
const ENV = { GARAGE_CONFIG_FILE: '/srv/garage.toml', NO_COLOR: '1' };
const LEVELS = 'garage=info,garage_rpc=debug,garage_net=info,garage_block=debug';
const TIMES = { before: 18, seconds: 30, after: 20 };
const peers = [];

export const system = {
  name: 'garage-b',
  packages: ['conda-forge::garage', 'curl'],
  version: ['garage', '--version'],
  logFormat: 'Garage (Rust tracing) without colours: "time LEVEL module: message", with debug lines',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('garage')}/bin`]);
    await lab.addHosts([...HOSTS, 'scanner'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host, `${host.name}/garage.log`);
      if (lab.scenario.disk) smallDisk(host, '/srv/meta', lab.scenario.disk);
      writeFile(host, '/srv/rpc.secret', '5a'.repeat(32), 0o600);
      configure(host);
    }
  },
  startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    lab.start(host, ['garage', 'server'], {
      log: `${host.name}/garage.log`,
      env: { ...ENV, RUST_LOG: LEVELS },
    });
  },
  async ready(lab) {
    for (const [i, host] of HOSTS.map(lab.host).entries()) {
      const ownId = () => lab.ask(host, ['sh', '-c', 'garage status >&2 && garage node id -q'], { env: ENV });
      const [id] = (await lab.until(`${host.name} answers`, ownId)).split('@');
      peers.push(`${id}@${host.name}:3901`);
      if (i > 0) await lab.until('a connection', () => garage(lab, `node connect ${peers[i]}`));
      await lab.until('a part', () => garage(lab, `layout assign ${id} -z ${SITES[i]} -c 2T`));
    }
    for (const host of HOSTS.map(lab.host)) configure(host);
    garage(lab, 'layout apply --version 1');
    await lab.until('a bucket', () => garage(lab, 'bucket create scans') !== undefined);
    garage(lab, `key import ${KEY.id} ${KEY.secret} -n scanner --yes`);
    garage(lab, `bucket allow --read --write scans --key ${KEY.id}`);
    garage(lab, 'bucket website --allow scans');
  },
  load: (lab) => lab.start(lab.host('scanner'), ['bash', '-c', SCAN], { log: null }),
  scenarios: {
    'healthy-maintenance': planned(
      's3-metz restarted in order, later the capacity of s3-nice changed and the blocks scrubbed',
      async (lab) => {
        await restartAfter(lab, lab.host(at('metz')), () => {});
        await lab.sleep(25);
        garage(lab, `layout assign ${peers[3].slice(0, 16)} -c 3T`);
        garage(lab, 'layout apply --version 2');
        garage(lab, 'repair --yes scrub start');
      },
    ),
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-site': cutOff(at('brest'), { ...TIMES, seconds: 45 }),
    'node-pause': pause(at('lille'), { ...TIMES, seconds: 40 }),
    'majority-lost': crash(['lille', 'metz', 'nice'].map(at), {
      ...TIMES,
      pattern: 'quorum-loss',
      also: ['node-crash'],
    }),
    'disk-full': fillDisk(at('nice'), '/srv/meta', { ...TIMES, disk: '40m' }),
    'crash-loop': {
      ...crashLoop(at('metz'), {
        spoil: (_lab, host) => run(host, ['chmod', '644', '/srv/rpc.secret']),
        mend: (_lab, host) => run(host, ['chmod', '600', '/srv/rpc.secret']),
      }),
      fault: 'kill -9 on {culprits}, its secret made readable for all: started 5 times in vain, later mended',
    },
    'file-limit': {
      ...TIMES,
      fault:
        'a program leaks connections to {culprits}, which may have 128 files open; its S3 API ends until a restart',
      pattern: 'connection-exhaustion',
      pick: at('lyon'),
      inject: (lab, [host]) => {
        limit(host, 'nofile', 128);
        lab.start(lab.host('scanner'), leak(host, 3900, 160), { log: null });
      },
      heal: (lab, [host]) => restartAfter(lab, host, () => signal(lab.host('scanner'), 'SIGKILL', 'leak')),
    },
  },
};

const SCAN = `s3() { curl -s -m 4 --aws-sigv4 aws:amz:fr-1:s3 -u ${KEY.id}:${KEY.secret} -H x-amz-content-sha256:UNSIGNED-PAYLOAD "$@"; }
for i in $(seq 60); do for host in ${HOSTS.join(' ')}; do
  n=$((n + 1)); head -c 40000 /dev/urandom > /srv/$n.tif
  (s3 -T /srv/$n.tif http://$host:3900/scans/ && curl -s -m 4 -H Host:scans http://$host:3902/$n.tif) &
  sleep 0.8
done; done`;

const garage = (lab, words) => lab.ask(lab.host(HOSTS[0]), ['garage', ...words.split(' ')], { env: ENV });

async function restartAfter(lab, host, change) {
  await terminate(lab, host);
  change(host);
  lab.startHost(host);
}

function configure(host) {
  const settings = `metadata_dir = "/srv/meta"
data_dir = "/srv/blocks"
db_engine = "sqlite"
replication_factor = 3
compression_level = 3
rpc_bind_addr = "0.0.0.0:3901"
rpc_public_addr = "${host.name}:3901"
rpc_secret_file = "/srv/rpc.secret"
bootstrap_peers = ${JSON.stringify(peers)}
[s3_api]
s3_region = "fr-1"
api_bind_addr = "0.0.0.0:3900"
[s3_web]
bind_addr = "0.0.0.0:3902"
root_domain = ".web.musee.example"
`;
  writeFile(host, '/srv/garage.toml', settings);
}
