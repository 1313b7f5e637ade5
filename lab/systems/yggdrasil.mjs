// Yggdrasil: five lighthouses with a TLS link between each two, keys pinned; each pings the others over the mesh.
import { crash, crashLoop, cutOff, cutPair, flap, pause, restartEach, stopGently } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { maintenance } from '../operations.mjs';

const HOSTS = ['fastnet', 'hook', 'kish', 'loop', 'tuskar'];
const SETTINGS = '/srv/yggdrasil.conf';
const PORT = 9001;
// A lost peer is called again once a minute, which cannot be set.
const LONG = { seconds: 40, after: 65 };

export const system = {
  name: 'yggdrasil',
  packages: ['yggdrasil', 'iputils-ping'],
  version: ['dpkg-query', '-W', 'yggdrasil'],
  logFormat: 'Go log: "YYYY/MM/DD HH:MM:SS message"',
  async prepare(lab) {
    await lab.addHosts(HOSTS, { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) host.keys = newKeys(host);
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      configure(lab, host);
      host.address = run(host, ['yggdrasil', '-useconffile', SETTINGS, '-address']).trim();
    }
  },
  startHost(lab, host) {
    lab.start(host, ['yggdrasil', '-useconffile', SETTINGS]);
    return lab.sleep(1);
  },
  ready: (lab) =>
    lab.until('all answer over the mesh', () =>
      lab.hosts().every(({ address }) => lab.ask(lab.host('hook'), ['ping', '-c1', '-W1', address])),
    ),
  load(lab) {
    for (const host of lab.hosts())
      for (const { address } of peersOf(lab, host))
        lab.start(host, ['ping', '-i2', '-c150', address], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS),
    'healthy-maintenance': maintenance('kish'),
    crash: crash('hook', { seconds: 40, after: 30 }),
    isolate: cutOff('loop', LONG),
    pause: pause('kish', LONG),
    'cut-pair': cutPair('fastnet', 'tuskar', {
      also: ['network-partition'],
      culpritsAccepted: ['fastnet', 'tuskar'],
      ...LONG,
    }),
    flapping: flap('tuskar', { times: 3, downSeconds: 20, upSeconds: 40, before: 25 }),
    'wrong-key': {
      fault: '{culprits} restarted with a key that its peers do not know, later with its own',
      pattern: 'tls-auth-failure',
      pick: 'kish',
      seconds: 55,
      inject: (lab, [host]) => restart(lab, host, newKeys(host)),
      heal: (lab, [host]) => restart(lab, host),
    },
    'name-unknown': {
      fault: '{culprits} restarted, and resolves no name; later restarted, and does again',
      pattern: 'dns-failure',
      pick: 'tuskar',
      seconds: 35,
      inject: (lab, [host]) => {
        writeFile(host, '/etc/hosts', '127.0.0.1 localhost\n');
        return restart(lab, host);
      },
      heal: (lab, [host]) => {
        lab.shareNames();
        return restart(lab, host);
      },
    },
    'crash-loop': crashLoop('fastnet', {
      everySeconds: 5,
      spoil: (_lab, host) => run(host, ['truncate', '-s', '150', SETTINGS]),
      mend: configure,
    }),
  },
};

const peersOf = (lab, host) => lab.hosts().filter((peer) => peer !== host);

function newKeys(host) {
  const { PublicKey, PrivateKey } = JSON.parse(run(host, ['yggdrasil', '-genconf', '-json']));
  return { PublicKey, PrivateKey };
}

async function restart(lab, host, keys) {
  await stopGently(host);
  configure(lab, host, keys);
  await lab.startHost(host);
}

/** No search for neighbours by multicast: the peers are the lab's hosts alone. */
function configure(lab, host, keys = host.keys) {
  const peers = peersOf(lab, host);
  const settings = {
    ...keys,
    Listen: [`tls://${host.ip}:${PORT}`],
    Peers: peers.map((peer) => `tls://${peer.name}:${PORT}?key=${peer.keys.PublicKey}`),
    AllowedPublicKeys: peers.map((peer) => peer.keys.PublicKey),
    AdminListen: 'unix:///srv/yggdrasil.sock',
    MulticastInterfaces: [],
  };
  writeFile(host, SETTINGS, JSON.stringify(settings, null, 1));
}
