// chrony: a reference clock, three time servers that follow it, three clients that ask those with NTS, each preferring one.
// Every chronyd runs with -x and without the right to set the time: the machine's clock is never touched.
// Debian's package would displace the machine's own time service, so it is unpacked and not installed.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { crash, cutOff, cutPair, pause, planned, restartEach, stopGently } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';

const FOLDER = join(tmpdir(), 'lab-debian-chrony');
const UNPACK = `work=$(mktemp -d); trap 'rm -rf $work' EXIT; cd $work
  apt-get download chrony; dpkg-deb -x chrony_*.deb root; mv -T root ${FOLDER}`;
const REFERENCE = 'gps';
const SERVERS = ['ntp1', 'ntp2', 'ntp3'];
const CLIENTS = ['app1', 'app2', 'app3'];
const CHRONYD = 'setpriv --bounding-set -sys_time chronyd -x -d -u root -f /srv/chrony.conf';
const POLL = 'iburst minpoll 0 maxpoll 1';
const COMMON = 'driftfile /srv/chrony.drift\nntsdumpdir /srv/nts\nmakestep 1 3\nmaxupdateskew 100.0\n';
const LONG = { before: 20, seconds: 45, after: 25 };

export const system = {
  name: 'chrony',
  packages: ['debian::chrony', 'openssl'],
  version: ['chronyd', '--version'],
  logFormat: 'chronyd -d: "YYYY-MM-DDTHH:MM:SSZ message", without a level',
  async prepare(lab) {
    if (!existsSync(FOLDER)) execFileSync('sh', ['-ec', UNPACK], { stdio: 'pipe' });
    lab.usePrograms([`${FOLDER}/usr/sbin`, `${FOLDER}/usr/bin`]);
    await lab.addHosts([REFERENCE, ...SERVERS, ...CLIENTS], { own: ['/srv', '/run'], reaps: true });
    lab.shareNames();
    const trusted = SERVERS.map((name) => certify(lab.host(name), 'server')).join('');
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      writeFile(host, '/srv/trusted.crt', trusted);
      run(host, ['mkdir', '/srv/nts']);
    }
  },
  async startHost(lab, host) {
    writeFile(host, '/srv/chrony.conf', COMMON + settingsOf(host));
    run(host, ['rm', '-f', '/run/chrony/chronyd.pid']);
    lab.start(host, CHRONYD.split(' '));
    await lab.sleep(1);
  },
  ready: (lab) => lab.until('clients are in step', () => CLIENTS.every((name) => inStep(lab, name)), 60),
  scenarios: {
    'healthy-rolling-restart': restartEach([...SERVERS, ...CLIENTS], { settleSeconds: 7 }),
    'healthy-steady': planned('an ordinary hour', () => {}, { seconds: 25 }),
    'server-crash': crash('ntp2', LONG),
    'reference-pause': pause(REFERENCE, LONG),
    'server-cut-off': cutOff('ntp1', LONG),
    'cut-pair': cutPair('app3', 'ntp3', {
      ...LONG,
      also: ['network-partition'],
      culpritsAccepted: ['app3', 'ntp3'],
    }),
    'wrong-time': restarted('ntp3', {
      fault: '{culprits} restarted with a wrong offset for its source: its time is 7 s off; later without it',
      pattern: 'clock-skew',
      change: (host) => {
        host.settings = { offset: 7 };
      },
    }),
    'wrong-certificate': restarted('ntp1', {
      fault:
        '{culprits} restarted with new NTS keys and a certificate that no client trusts, later with the old',
      pattern: 'tls-auth-failure',
      change: (host) => {
        certify(host, 'renewed');
        run(host, ['mkdir', '/srv/nts-new']);
        host.settings = { certificate: 'renewed', keys: '/srv/nts-new' };
      },
    }),
  },
};

/** A host runs for a while with what `change` does to its settings. */
function restarted(pick, { change, ...truth }) {
  return {
    pick,
    ...LONG,
    ...truth,
    inject: async (lab, [host]) => {
      await stopGently(host);
      change(host);
      await lab.startHost(host);
    },
    heal: async (lab, [host]) => {
      await stopGently(host);
      host.settings = undefined;
      await lab.startHost(host);
    },
  };
}

function settingsOf({ name, settings: { offset = 0, certificate = 'server', keys = '/srv/nts' } = {} }) {
  if (name === REFERENCE) return 'local stratum 1\nallow\n';
  if (SERVERS.includes(name))
    return `server ${REFERENCE} ${POLL} offset ${offset}
allow
ntsservercert /srv/${certificate}.crt
ntsserverkey /srv/${certificate}.key
ntsdumpdir ${keys}
`;
  const nearest = SERVERS[CLIENTS.indexOf(name)];
  const sources = SERVERS.map(
    (server) => `server ${server} ${POLL} nts${server === nearest ? ' prefer' : ''}`,
  );
  return `${sources.join('\n')}\nntstrustedcerts /srv/trusted.crt\n`;
}

/** Makes a key and a self-signed certificate on a host; returns the certificate. */
function certify(host, file) {
  const subject = `-subj /CN=${host.name} -addext subjectAltName=DNS:${host.name}`;
  const files = `-keyout /srv/${file}.key -out /srv/${file}.crt`;
  run(host, `openssl req -x509 -newkey ed25519 -nodes -days 90 ${subject} ${files}`.split(' '));
  return readFileSync(join(host.dir, `srv/${file}.crt`), 'utf8');
}

const inStep = (lab, name) => lab.ask(lab.host(name), ['chronyc', '-n', 'waitsync', '1']);
