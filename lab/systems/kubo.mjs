// Kubo: a private IPFS network of four libraries with a swarm key, each peered with all others.
// A scanning desk adds scans in Leiden and has the others pin them, through their APIs.
import { randomBytes } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { edited, failsAgain, misconfigured } from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import { runErrands } from '../errands.mjs';
import { crash, cutOff, fillDisk, flap, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const LIBRARIES = ['leiden', 'delft', 'utrecht', 'zwolle'];
const IPFS = join(tmpdir(), 'lab-conda-kubo', 'bin', 'ipfs');
const REPO = '/srv/disk/ipfs';
const [KEY, OTHER_KEY] = [randomBytes(32).toString('hex'), randomBytes(32).toString('hex')];
const env = { HOME: '/srv', IPFS_PATH: REPO, IPFS_TELEMETRY: 'off' };
const stop = stopBy('SIGTERM', 'ipfs daemon');

export const system = {
  name: 'kubo',
  packages: ['conda-forge::kubo', 'curl'],
  version: [IPFS, 'version'],
  logFormat:
    'go-log: "ISO time, LEVEL, subsystem, file:line, message" between tabs, and lines without a time that the daemon prints; the desk: "YYYY-MM-DD HH:MM:SS.mmm LEVEL errand: message"',
  async prepare(lab) {
    installFromConda('kubo');
    await lab.addHosts([...LIBRARIES, 'desk'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of LIBRARIES.map(lab.host)) {
      smallDisk(host, '/srv/disk', '200m');
      run(host, [IPFS, 'init'], { env });
      host.config = JSON.parse(run(host, ['cat', `${REPO}/config`]));
      put(host, 'swarm.key', `/key/swarm/psk/1.0.0/\n/base16/\n${KEY}\n`);
    }
    for (const host of LIBRARIES.map(lab.host)) configure(lab, host);
  },
  startHost(lab, host) {
    if (host.name !== 'desk')
      lab.start(host, [IPFS, 'daemon'], {
        env: { ...env, GOLOG_LOG_LEVEL: 'info', GOLOG_LOG_FMT: 'nocolor' },
      });
  },
  async ready(lab) {
    const peers = (name) =>
      lab.ask(lab.host('desk'), ['sh', '-c', api(name, 'swarm/peers')])?.match(/"Peer"/g);
    for (const name of LIBRARIES) await lab.until(`peers of ${name}`, () => peers(name)?.length >= 3);
  },
  load: (lab) => scan(lab, 'scan', 50_000, 2),
  scenarios: {
    'healthy-rolling-restart': restartEach(LIBRARIES, { stop, settleSeconds: 9 }),
    'healthy-steady': planned('scans are added and pinned, nothing else', () => {}, { seconds: 25 }),
    'healthy-busy': planned(
      'an atlas is scanned on top of the usual',
      (lab) => scan(lab, 'atlas', 1_000_000, 1),
      { seconds: 20 },
    ),
    'healthy-garbage-collection': planned('garbage collected in each repository in turn', async (lab) => {
      for (const name of LIBRARIES) {
        run(lab.host('desk'), ['sh', '-c', api(name, 'repo/gc')]);
        await lab.sleep(4);
      }
    }),
    'node-crash': crash('utrecht', { seconds: 35 }),
    'node-pause': pause('zwolle', { seconds: 40 }),
    'isolate-node': cutOff('delft', { seconds: 40, after: 22 }),
    flapping: flap('utrecht', { times: 3, downSeconds: 14, upSeconds: 10, after: 10 }),
    'crash-loop': failsAgain('zwolle', edited(`${REPO}/config`, '"Peering":', '"Peering"'), { stop }),
    'disk-full': {
      ...fillDisk('delft', '/srv/disk', { seconds: 35, after: 22 }),
      fault: '/srv/disk of {culprits} filled to the last byte; later freed, and the daemon restarted',
      async heal(lab, [host]) {
        run(host, ['rm', '/srv/disk/ballast']);
        await stop(lab, host);
        lab.startHost(host);
      },
    },
    'wrong-swarm-key': misconfigured(
      'utrecht',
      { ...edited(`${REPO}/swarm.key`, KEY, OTHER_KEY), what: 'it has another swarm key' },
      { stop, pattern: 'tls-auth-failure', also: ['cluster-id-mismatch'] },
    ),
  },
};

const put = (host, file, input) => run(host, ['tee', `${REPO}/${file}`], { input });
const api = (name, call) => `curl -sS --fail-with-body -XPOST "http://${name}:5001/api/v0/${call}"`;

/** Files of so many `bytes` are added in Leiden, and each is pinned by one of the others. */
function scan(lab, what, bytes, everySeconds) {
  const add = `said=$(head -c ${bytes} /dev/urandom | ${api('leiden', 'add')} -F file=@-) || exit`;
  const errands = LIBRARIES.slice(1).map((name) => [
    `${what} from leiden to ${name}`,
    `${add}; ${api(name, "pin/add?arg=$(echo $said | grep -o 'Qm[0-9A-Za-z]*' | tail -1)")}`,
  ]);
  runErrands(lab, lab.host('desk'), Object.fromEntries(errands), { everySeconds });
}

function configure(lab, host) {
  const { config } = host;
  const others = LIBRARIES.filter((name) => name !== host.name).map(lab.host);
  const peers = others.map((peer) => ({
    ID: peer.config.Identity.PeerID,
    Addrs: [`/ip4/${peer.ip}/tcp/4001`],
  }));
  Object.assign(config, {
    AutoConf: { Enabled: false },
    AutoTLS: { Enabled: false },
    // With bootstrap peers, connections may come before Bitswap listens, and it then never asks those peers.
    Bootstrap: [],
    Peering: { Peers: peers },
    Discovery: { MDNS: { Enabled: false } },
    DNS: { Resolvers: {} },
    Routing: { Type: 'dht' },
  });
  Object.assign(config.Addresses, { Swarm: [`/ip4/${host.ip}/tcp/4001`], API: '/ip4/0.0.0.0/tcp/5001' });
  config.Ipns.DelegatedPublishers = [];
  config.Swarm.DisableNatPortMap = true;
  config.Swarm.Transports.Network.Websocket = false;
  put(host, 'config', JSON.stringify(config, null, 2));
}
