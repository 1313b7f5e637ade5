// OpenVPN: two servers, and three pharmacies that dial one of them and fall back on the other; certificates.
import { certify, TLS } from '../certificates.mjs';
import { crash, cutOff, flap, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { mountFile, run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const SERVERS = ['vpn1', 'vpn2'];
/** Each pharmacy, and the servers in the order in which it tries them. */
const REMOTES = { lille: SERVERS, nantes: SERVERS, dijon: SERVERS.toReversed() };
const PHARMACIES = Object.keys(REMOTES);
const PROGRAM = 'openvpn';
const SETTINGS = '/srv/openvpn.conf';
const SHARED_KEY = '/srv/tls/shared.key';
const LONG = { seconds: 40, after: 25 };
const stop = stopBy('SIGTERM', PROGRAM);

export const system = {
  name: 'openvpn',
  packages: ['openvpn', 'busybox'],
  version: [PROGRAM, '--version'],
  logFormat: 'OpenVPN at verb 3: "YYYY-MM-DD HH:MM:SS [name/address:port] message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, ...PHARMACIES], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    const key = run(lab.host('vpn1'), [PROGRAM, '--genkey', 'secret']);
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      writeFile(host, SHARED_KEY, key, 0o600);
      run(host, ['chmod', '600', TLS.key]);
      run(host, [PROGRAM, '--genkey', 'secret', '/srv/tls/other.key']);
      configure(host);
    }
  },
  startHost(lab, host) {
    lab.start(host, [PROGRAM, '--config', SETTINGS]);
    return lab.sleep(1);
  },
  ready: (lab) =>
    lab.until('all tunnels are up', () =>
      PHARMACIES.every((name) => lab.ask(lab.host(name), ['busybox', 'ping', '-c1', '-W1', '10.8.0.1'])),
    ),
  load(lab) {
    const loop = 'for i in $(seq 1 400); do busybox ping -c1 -W1 10.8.0.1; sleep 1; done';
    for (const name of PHARMACIES) lab.start(lab.host(name), ['sh', '-c', loop], { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...SERVERS, ...PHARMACIES], { stop }),
    'healthy-reload': planned('each pharmacy told to read its settings anew; status asked', async (lab) => {
      for (const name of PHARMACIES) {
        signal(lab.host(name), 'SIGHUP', PROGRAM);
        await lab.sleep(9);
      }
      for (const name of SERVERS) signal(lab.host(name), 'SIGUSR2', PROGRAM);
    }),
    isolate: cutOff('nantes', LONG),
    crash: crash('vpn1', LONG),
    pause: pause('vpn1', LONG),
    'one-way': oneWay('dijon', SERVERS, { also: ['network-partition'], ...LONG }),
    flapping: flap('lille', { times: 4, downSeconds: 14, upSeconds: 14 }),
    'expired-certificate': misconfigured('lille', 'an expired certificate', {
      changes: { certificate: TLS.expired },
      also: ['certificate-rotation'],
    }),
    'wrong-key': misconfigured('dijon', "a shared key that is not the servers'", {
      changes: { sharedKey: '/srv/tls/other.key' },
    }),
    'names-lost': {
      fault: '{culprits} restarted, and resolves no name; later it does again',
      pattern: 'dns-failure',
      pick: 'nantes',
      ...LONG,
      inject: (lab, [host]) => {
        mountFile(host, '/etc/hosts', '127.0.0.1 localhost\n');
        return restart(lab, host);
      },
      heal: (lab) => lab.shareNames(),
    },
  },
};

function misconfigured(pick, what, { changes, ...truth }) {
  return {
    fault: `{culprits} restarted with ${what}, later with a good one`,
    pattern: 'tls-auth-failure',
    pick,
    ...LONG,
    ...truth,
    inject: (lab, [host]) => restart(lab, host, changes),
    heal: (lab, [host]) => restart(lab, host),
  };
}

async function restart(lab, host, changes) {
  await stop(lab, host);
  configure(host, changes);
  await lab.startHost(host);
}

function configure(host, { certificate = TLS.own, sharedKey = SHARED_KEY } = {}) {
  const role = SERVERS.includes(host.name)
    ? ['server 10.8.0.0 255.255.255.0', 'topology subnet', 'dh none', 'keepalive 2 6']
    : [
        ...REMOTES[host.name].map((name) => `remote ${name} 1194`),
        'client\nnobind\nverify-x509-name vpn name-prefix\nconnect-retry 2 4\nserver-poll-timeout 8',
      ];
  const settings = `${role.join('\n')}
dev tun
proto udp4
ca ${TLS.authority}
cert ${certificate}
key ${TLS.key}
tls-crypt ${sharedKey}
cipher AES-256-GCM
hand-window 10
explicit-exit-notify 1
persist-key
persist-tun
verb 3
`;
  writeFile(host, SETTINGS, settings);
}
