// Unbound: two validating resolvers of branches forward by TLS to a central one, which asks a fourth that serves a signed zone.
import { certify, TLS } from '../certificates.mjs';
import { runErrands } from '../errands.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  pause,
  planned,
  restartEach,
  skewClock,
  smallDisk,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const AUTHORITY = 'zones';
const CENTRAL = 'central';
const BRANCHES = ['branch1', 'branch2'];
const SERVERS = [AUTHORITY, CENTRAL, ...BRANCHES];
const CLIENT = 'tills';
const ZONE = 'bookshop.example';
const SETTINGS = '/srv/unbound.conf';
const DATA = '/srv/data';
const ANCHOR = `${DATA}/anchor.key`;
const DAY = 86400;
const TIMES = { seconds: 35, after: 22 };

export const system = {
  name: 'unbound',
  packages: ['unbound', 'ldnsutils', 'bind9-host', 'openssl', 'faketime'],
  version: ['unbound', '-V'],
  logFormat:
    'Unbound at its default verbosity, with log-servfail: "[epoch-seconds] unbound[pid:thread] level: message"; the tills: "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, CLIENT], { own: ['/srv'], reaps: true });
    lab.shareNames();
    certify(lab);
    for (const host of lab.hosts()) lab.node(host.name, host);
    const authority = lab.host(AUTHORITY);
    writeFile(authority, '/srv/zone', RECORDS);
    const key = shell(authority, `cat $(ldns-keygen -k -a ECDSAP256SHA256 ${ZONE}).key`);
    sign(authority, 30);
    for (const host of SERVERS.map(lab.host)) {
      smallDisk(host, DATA, '1m');
      if (BRANCHES.includes(host.name)) run(host, ['tee', ANCHOR], { input: key });
      configure(lab, host);
    }
  },
  startHost(lab, host) {
    if (host.name === CLIENT) return;
    lab.start(host, ['unbound', '-d', '-p', '-c', SETTINGS]);
    return lab.sleep(1);
  },
  ready: (lab) =>
    lab.until('the branches resolve', () =>
      BRANCHES.every((name) => lab.ask(lab.host(CLIENT), ['sh', '-c', lookUp('stock', name)])),
    ),
  load(lab) {
    const errands = BRANCHES.map((name) => [`ask ${name}`, lookUp('shelf$i.stock', name)]);
    runErrands(lab, lab.host(CLIENT), Object.fromEntries(errands));
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(SERVERS, { stop: terminate, settleSeconds: 6 }),
    'healthy-administration': planned(
      'the zone signed anew, then caches flushed and settings reloaded',
      async (lab) => {
        publish(lab.host(AUTHORITY), 60);
        for (const host of [CENTRAL, ...BRANCHES].map(lab.host))
          for (const command of [`flush_zone ${ZONE}`, 'reload']) {
            control(host, command);
            await lab.sleep(3);
          }
      },
    ),
    crash: crash(CENTRAL, TIMES),
    pause: pause(CENTRAL, TIMES),
    isolate: cutOff(AUTHORITY, TIMES),
    'cut-pair': cutPair('branch1', CENTRAL, {
      also: ['network-partition'],
      culpritsAccepted: ['branch1', CENTRAL],
      ...TIMES,
    }),
    'crash-loop': crashLoop('branch2', {
      times: 6,
      spoil: (_lab, host) => shell(host, `sed -i s/forward-addr:/forward-address:/ ${SETTINGS}`),
      mend: configure,
    }),
    'disk-full': fillDisk('branch1', DATA, TIMES),
    'certificate-expired': {
      fault: '{culprits} restarted with a certificate that has expired, later with a good one',
      pattern: 'certificate-rotation',
      also: ['tls-auth-failure'],
      pick: CENTRAL,
      ...TIMES,
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'signatures-expired': {
      fault: '{culprits} serves its zone with signatures that have expired, later with good ones',
      pattern: 'dns-failure',
      pick: AUTHORITY,
      ...TIMES,
      inject: (_lab, [host]) => publish(host, -3),
      heal: (_lab, [host]) => publish(host, 30),
    },
    'clock-behind': skewClock('branch2', -20 * DAY, {
      stop: terminate,
      also: ['tls-auth-failure'],
      ...TIMES,
    }),
  },
};

const shell = (host, line) => run(host, ['sh', '-c', `cd /srv && ${line}`]);
const control = (host, command) => shell(host, `unbound-control -c ${SETTINGS} ${command}`);
const lookUp = (label, server) => `host -t A -W 2 ${label}.${ZONE}. ${server}`;

/** The signatures are good from ten days ago until in so many `days`. */
function sign(host, days) {
  const [from, until] = [-10, days].map((offset) => Math.round(Date.now() / 1000) + offset * DAY);
  shell(host, `ldns-signzone -i ${from} -e ${until} zone $(basename K*.key .key)`);
}

function publish(host, days) {
  sign(host, days);
  control(host, `auth_zone_reload ${ZONE}`);
}

async function restartWith(lab, host, certificate) {
  await terminate(lab, host);
  configure(lab, host, certificate);
  await lab.startHost(host);
}

function configure(lab, host, certificate = TLS.own) {
  const roles = {
    [AUTHORITY]: `auth-zone:
  name: ${ZONE}
  zonefile: /srv/zone.signed`,
    [CENTRAL]: `  interface: 0.0.0.0@853
  tls-service-pem: ${certificate}
  tls-service-key: ${TLS.key}
stub-zone:
  name: ${ZONE}
  stub-addr: ${lab.host(AUTHORITY).ip}`,
  };
  const branch = `  tls-cert-bundle: ${TLS.authority}
  auto-trust-anchor-file: ${ANCHOR}
  permit-small-holddown: yes
  val-bogus-ttl: 5
forward-zone:
  name: .
  forward-tls-upstream: yes
  forward-addr: ${lab.host(CENTRAL).ip}@853#${CENTRAL}`;
  const text = `remote-control:
  control-enable: yes
  control-interface: /srv/unbound.ctl
server:
  interface: 0.0.0.0
  access-control: 0.0.0.0/0 allow
  do-ip6: no
  username: ""
  directory: /srv
  use-syslog: no
  log-servfail: yes
  infra-host-ttl: 10
  aggressive-nsec: no
${roles[host.name] ?? branch}
`;
  writeFile(host, SETTINGS, text);
}

const RECORDS = `$ORIGIN ${ZONE}.
$TTL 10
@ SOA zones hostmaster 1 3600 600 86400 10
@ NS zones.example.
stock A 192.0.2.10
*.stock A 192.0.2.11
`;
