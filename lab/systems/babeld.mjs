// babeld: four stations of a mesh that reach each other by Babel's host routes alone, with HMAC keys.
// On each, a rain gauge fetches the readings of the others. At its usual level babeld itself writes little.
import { fileURLToPath } from 'node:url';
import { crash, cutOff, flap, pause, planned, restartEach } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const CODE = fileURLToPath(new URL('../services/rainfall.mjs', import.meta.url));
const STATIONS = ['ridge', 'mill', 'chapel', 'weir'];
const KERNEL = 'net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.eth0.send_redirects=0';
const LONG = { seconds: 40, after: 25 };

export const system = {
  name: 'babeld',
  packages: ['babeld'],
  version: ['sh', '-c', 'babeld -V 2>&1'],
  logFormat: 'babeld.log: bare messages, without time and level; rainfall.log: "ISO-time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts(STATIONS, { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host, host.name);
      run(host, ['ip', 'address', 'del', `${host.ip}/24`, 'dev', 'eth0']);
      run(host, ['ip', 'address', 'add', `${host.ip}/32`, 'dev', 'eth0']);
      run(host, ['sysctl', ...KERNEL.split(' ')]);
    }
    await lab.sleep(3);
  },
  startHost(lab, host) {
    writeFile(host, '/srv/babeld.conf', settings(host.secret));
    const argv = ['babeld', '-c', '/srv/babeld.conf', '-S', '/srv/state', '-I', ''];
    lab.start(host, argv, { log: `${host.name}/babeld.log` });
  },
  ready: (lab) => lab.until('all have routes', () => lab.hosts().every((host) => hasRoutes(lab, host)), 60),
  load(lab) {
    for (const host of lab.hosts()) {
      const others = STATIONS.filter((name) => name !== host.name);
      lab.start(host, ['node', CODE, ...others], { log: `${host.name}/rainfall.log` });
    }
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(STATIONS, { stop, settleSeconds: 35 }),
    'healthy-steady': planned('an ordinary hour', () => {}, { seconds: 25 }),
    crash: crash('mill', { match: 'babeld', ...LONG, seconds: 85 }),
    pause: pause('chapel', LONG),
    'cut-off': cutOff('weir', LONG),
    flapping: flap('ridge', { times: 3, downSeconds: 12, upSeconds: 16 }),
    'cut-pair': {
      fault: 'no packets between {culprits} and weir on their direct link; both reach the others',
      pattern: 'asymmetric-partition',
      also: ['network-partition'],
      pick: 'mill',
      culpritsAccepted: ['mill', 'weir'],
      ...LONG,
      inject: (lab, [host]) => dropFrames(host, lab.host('weir'), '-A'),
      heal: (lab, [host]) => dropFrames(host, lab.host('weir'), '-D'),
    },
    'wrong-key': {
      fault: 'babeld of {culprits} restarted with a wrong HMAC key, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'chapel',
      ...LONG,
      inject: (lab, [host]) => restart(lab, host, 'the key of last winter'),
      heal: (lab, [host]) => restart(lab, host),
    },
  },
};

const settings = (secret = 'the key of the valley') => `
key id valley type hmac-sha256 value ${Buffer.from(secret).toString('hex')}
interface eth0 type wireless key valley
redistribute local ip 10.0.0.0/8 allow
redistribute local deny
`;

const hasRoutes = (lab, host) =>
  lab.ask(host, ['ip', 'route', 'show', 'proto', 'babel'])?.match(/ via /g)?.length === STATIONS.length - 1;

async function stop(lab, host) {
  signal(host, 'SIGTERM', 'babeld');
  await lab.until('babeld has ended', () => pidsOn(host, 'babeld').length === 0);
}

async function restart(lab, host, secret) {
  await stop(lab, host);
  host.secret = secret;
  lab.startHost(host);
}

/** By hardware address and for IPv6 too, which Babel speaks: what another station passes on still arrives. */
function dropFrames(one, other, action) {
  for (const [at, from] of [
    [one, other],
    [other, one],
  ]) {
    const [{ address }] = JSON.parse(run(from, ['ip', '-json', 'link', 'show', 'eth0']));
    const rule = `-t raw ${action} PREROUTING -m mac --mac-source ${address} -j DROP`.split(' ');
    for (const program of ['iptables', 'ip6tables']) run(at, [program, ...rule]);
  }
}
