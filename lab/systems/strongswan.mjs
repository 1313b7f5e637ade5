// strongSwan: four gateways with an IKEv2 tunnel between each two, certificates and dead peer detection.
// ESP is done in user space (kernel-libipsec), so the kernel need not have it.
import { certify, TLS } from '../certificates.mjs';
import { crash, cutOff, cutPair, flap, oneWay, pause, planned, restartEach } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const HOSTS = ['gw-graz', 'gw-linz', 'gw-wels', 'gw-wien'];
const LONG = { seconds: 45, after: 25 };
const SETTINGS = `charon {
  load = random nonce aes sha1 sha2 hmac kdf pem pkcs1 pkcs8 x509 pubkey constraints openssl kernel-libipsec kernel-netlink socket-default vici
  retransmit_timeout = 2
  retransmit_base = 1.4
  retransmit_tries = 3
  start-scripts {
    load = swanctl --load-all --noprompt
  }
  filelog {
    stderr {
      default = 1
      time_format = %b %e %T
      ike_name = yes
    }
  }
}
swanctl {
  load = pem pkcs1 pkcs8 x509 pubkey openssl
}
`;

export const system = {
  name: 'strongswan',
  packages: [
    'strongswan-charon',
    'strongswan-swanctl',
    'libcharon-extra-plugins',
    'libstrongswan-standard-plugins',
    'busybox',
  ],
  version: ['dpkg-query', '-W', 'strongswan-charon'],
  logFormat: 'charon filelog: "Mon DD HH:MM:SS thread[GROUP] <connection|id> message"',
  async prepare(lab) {
    await lab.addHosts(HOSTS, { own: ['/srv', '/run'], copied: ['/etc/swanctl'] });
    certify(lab);
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      run(host, ['ip', 'address', 'add', `${netOf(host)}.1/32`, 'dev', 'eth0']);
      run(host, ['cp', TLS.authority, '/etc/swanctl/x509ca/']);
      run(host, ['cp', TLS.key, '/etc/swanctl/private/']);
      run(host, ['cp', TLS.own, '/etc/swanctl/x509/gateway.pem']);
      writeFile(host, '/srv/strongswan.conf', SETTINGS);
      const connections = peersOf(lab, host).map((peer) => connection(host, peer));
      writeFile(host, '/etc/swanctl/swanctl.conf', `connections {\n${connections.join('')}}\n`);
    }
  },
  async startHost(lab, host) {
    run(host, ['rm', '-f', '/run/charon.pid']);
    lab.start(host, ['/usr/lib/ipsec/charon'], { env: { STRONGSWAN_CONF: '/srv/strongswan.conf' } });
    for (const peer of peersOf(lab, host)) keepUp(lab, host, peer);
    await lab.sleep(1);
  },
  ready: (lab) =>
    lab.until('all tunnels carry packets', () =>
      lab.hosts().every((host) => peersOf(lab, host).every((peer) => lab.ask(host, ping(peer, 1)))),
    ),
  load(lab) {
    const office = lab.host('gw-wien');
    for (const peer of peersOf(lab, office)) lab.start(office, ping(peer, 300), { log: null });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { stop, settleSeconds: 16 }),
    'healthy-administration': planned('settings reloaded, tunnels given new keys', administer),
    crash: crash('gw-linz', LONG),
    isolate: cutOff('gw-wien', LONG),
    pause: pause('gw-graz', LONG),
    'one-way': oneWay('gw-wels', ['gw-graz', 'gw-linz', 'gw-wien'], { also: ['network-partition'], ...LONG }),
    'cut-pair': cutPair('gw-graz', 'gw-wels', {
      also: ['network-partition'],
      culpritsAccepted: ['gw-graz', 'gw-wels'],
      ...LONG,
    }),
    flapping: flap('gw-linz', { times: 4, downSeconds: 26, upSeconds: 14 }),
    'expired-certificate': {
      fault: '{culprits} restarted with an expired certificate, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'gw-wels',
      ...LONG,
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
  },
};

const netOf = (host) => `192.168.${HOSTS.indexOf(host.name) + 1}`;
const peersOf = (lab, host) => lab.hosts().filter((peer) => peer !== host);
const ping = (peer, times) => ['busybox', 'ping', '-W', '1', '-c', String(times), `${netOf(peer)}.1`];
/** Of each two gateways one opens the tunnel. */
const opens = (host, peer) => host.name > peer.name;

/** Opens a tunnel whenever it is missing: kernel-libipsec has no trap policies that would. */
function keepUp(lab, host, peer) {
  if (!opens(host, peer)) return;
  const check = `swanctl --list-sas --ike ${peer.name} | grep -q IKEv2 || swanctl --initiate --child ${peer.name} --timeout 2`;
  lab.start(host, ['sh', '-c', `sleep 2; for i in $(seq 1 50); do ${check}; sleep 8; done`], { log: null });
}

async function stop(lab, host) {
  signal(host, 'SIGTERM');
  await lab.until(`${host.name} has stopped`, () => pidsOn(host, 'charon').length === 0);
}

async function administer(lab) {
  for (const host of lab.hosts()) {
    const [first, second] = peersOf(lab, host);
    run(host, ['swanctl', '--load-all', '--noprompt']);
    run(host, ['swanctl', '--rekey', '--child', first.name]);
    await lab.sleep(4);
    run(host, ['swanctl', '--rekey', '--ike', second.name]);
    await lab.sleep(5);
  }
}

async function restartWith(lab, host, certificate) {
  await stop(lab, host);
  // The peers would go on using the certificate that they have cached.
  for (const peer of peersOf(lab, host)) run(peer, ['swanctl', '--flush-certs']);
  run(host, ['cp', certificate, '/etc/swanctl/x509/gateway.pem']);
  await lab.startHost(host);
}

function connection(host, peer) {
  return `${peer.name} {
  version = 2
  local_addrs = ${host.ip}
  remote_addrs = ${peer.ip}
  mobike = no
  dpd_delay = 10s
  keyingtries = 0
  local {
    certs = gateway.pem
    id = ${host.name}
  }
  remote {
    id = ${peer.name}
  }
  children {
    ${peer.name} {
      local_ts = ${netOf(host)}.0/24
      remote_ts = ${netOf(peer)}.0/24
      dpd_action = ${opens(host, peer) ? 'restart' : 'clear'}
    }
  }
}
`;
}
