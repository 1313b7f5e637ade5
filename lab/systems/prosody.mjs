// Prosody: three XMPP servers that federate over TLS and archive messages; park rangers who chat across them.
import { fileURLToPath } from 'node:url';
import { certify, TLS } from '../certificates.mjs';
import {
  crash,
  cutOff,
  cutPair,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';

const HOSTS = ['abisko', 'sarek', 'tiveden'];
const APPLICATION = fileURLToPath(new URL('../services/rangers.py', import.meta.url));
const DATA = '/srv/data';
const CERTIFICATE = '/srv/tls/server.pem';
const PASSWORD = 'reindeer';
const AS = { user: 'prosody' };
const LONG = { seconds: 65, after: 30 };

export const system = {
  name: 'prosody',
  packages: ['prosody', 'lua-unbound', 'python3-slixmpp'],
  version: ['dpkg-query', '-W', 'prosody'],
  logFormat: 'Prosody: "Mon DD HH:MM:SS source<tab>level<tab>message"; Python logging',
  async prepare(lab) {
    await lab.addHosts([...HOSTS, 'rangers'], { own: ['/srv', '/etc/prosody'] });
    lab.shareNames();
    certify(lab);
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of HOSTS.map((name) => lab.host(name))) {
      smallDisk(host, DATA, '4m');
      // TCP gives up within half a minute, not a quarter of an hour.
      run(host, ['sysctl', 'net.ipv4.tcp_retries2=5']);
      run(host, ['mkdir', '/etc/prosody/certs']);
      run(host, ['cp', TLS.own, CERTIFICATE]);
      writeFile(host, '/etc/prosody/prosody.cfg.lua', settings(host));
      register(host, 'ranger');
      lab.collect(host, '/srv/prosody.log', `${host.name}.log`);
    }
  },
  startHost(lab, host) {
    if (HOSTS.includes(host.name)) lab.start(host, ['prosody', '-F'], { ...AS, log: null });
  },
  ready: (lab) => lab.sleep(4),
  load(lab) {
    lab.start(lab.host('rangers'), ['/usr/bin/python3', APPLICATION, TLS.authority, PASSWORD, ...HOSTS]);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { settleSeconds: 15 }),
    'healthy-administration': planned('accounts made, settings and certificates reloaded', async (lab) => {
      for (const host of HOSTS.map((name) => lab.host(name))) {
        register(host, 'trainee');
        signal(host, 'SIGHUP', 'prosody');
        await lab.sleep(9);
      }
    }),
    crash: crash('sarek', { seconds: 35, after: 35 }),
    isolate: cutOff('tiveden', LONG),
    pause: pause('abisko', { ...LONG, seconds: 80 }),
    'one-way': oneWay('sarek', ['abisko', 'tiveden'], { also: ['network-partition'], ...LONG }),
    'cut-pair': cutPair('abisko', 'tiveden', {
      also: ['network-partition'],
      culpritsAccepted: ['abisko', 'tiveden'],
      ...LONG,
    }),
    'disk-full': fillDisk('tiveden', DATA, { seconds: 40 }),
    'expired-certificate': {
      fault: '{culprits} restarted with an expired certificate, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'abisko',
      seconds: 35,
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
  },
};

const register = (host, user) => run(host, ['prosodyctl', 'register', user, host.name, PASSWORD], AS);

async function restartWith(lab, host, certificate) {
  await stopGently(host);
  run(host, ['cp', certificate, CERTIFICATE]);
  await lab.startHost(host);
}

/** There is no name server: the resolver answers from /etc/hosts alone. */
function settings(host) {
  return `data_path = "${DATA}"
pidfile = "/srv/prosody.pid"
log = { info = "/srv/prosody.log" }
modules_enabled = { "disco", "roster", "saslauth", "tls", "ping", "carbons", "mam", "smacks" }
authentication = "internal_hashed"
s2s_secure_auth = true
s2s_timeout = 15
network_settings = { read_timeout = 20 }
use_ipv6 = false
unbound = { hoststxt = true, resolvconf = false, options = { ["local-zone:"] = ". static" } }
ssl = { certificate = "${CERTIFICATE}", key = "${TLS.key}", cafile = "${TLS.authority}" }
VirtualHost "${host.name}"
`;
}
