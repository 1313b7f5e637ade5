// lsyncd: a folder of sea charts on one machine, mirrored to three rsync daemons; a publisher that writes into it.
import { fileURLToPath } from 'node:url';
import { crash, cutOff, fillDisk, oneWay, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, writeFile } from '../network.mjs';

const CODE = fileURLToPath(new URL('../services/sea_charts.py', import.meta.url));
const MIRRORS = ['mirror1', 'mirror2', 'mirror3'];
const CHARTS = '/srv/charts';
const PASSWORD = 'fathom';
const LSYNCD = `settings { logfile = "/srv/lsyncd.log", statusFile = "/srv/lsyncd.status", insist = true }
for _, mirror in ipairs({ ${MIRRORS.map((name) => `"${name}"`).join(', ')} }) do
  sync {
    default.rsync,
    source = "${CHARTS}",
    target = "publisher@" .. mirror .. "::charts",
    delay = 3,
    rsync = { password_file = "/srv/rsync.password", timeout = 10, _extra = { "--contimeout=5" } },
  }
end
`;
const RSYNCD = `log file = /srv/rsyncd.log
timeout = 20
[charts]
path = ${CHARTS}
read only = no
auth users = publisher
secrets file = /srv/rsyncd.secrets
`;
const FAULT = { seconds: 30, after: 16 };

export const system = {
  name: 'lsyncd',
  packages: ['lsyncd', 'rsync', 'python3'],
  version: ['lsyncd', '-version'],
  logFormat:
    'lsyncd: "Www Mmm DD HH:MM:SS YYYY Level: message", and what rsync prints, without a time; rsyncd: "YYYY/MM/DD HH:MM:SS [pid] message"; Python logging of the publisher',
  async prepare(lab) {
    await lab.addHosts([...MIRRORS, 'origin'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of MIRRORS.map(lab.host)) {
      smallDisk(host, CHARTS, '20m');
      run(host, ['chown', 'nobody:nogroup', CHARTS]);
      writeFile(host, '/srv/rsyncd.conf', RSYNCD);
      setSecret(host, PASSWORD);
      lab.collect(host, '/srv/rsyncd.log', `${host.name}.log`);
      lab.node(host.name, host);
    }
    const origin = lab.host('origin');
    writeFile(origin, `${CHARTS}/README`, 'Corrections to sea charts\n');
    writeFile(origin, '/srv/lsyncd.conf.lua', LSYNCD);
    writeFile(origin, '/srv/rsync.password', `${PASSWORD}\n`, 0o600);
    lab.collect(origin, '/srv/lsyncd.log', 'origin.log');
    lab.node('origin', origin);
    lab.node('publisher', origin);
  },
  async startHost(lab, host) {
    if (host.name === 'origin')
      return void lab.start(host, ['lsyncd', '/srv/lsyncd.conf.lua'], { log: null });
    lab.start(host, ['rsync', '--daemon', '--no-detach', '--config=/srv/rsyncd.conf'], { log: null });
    await lab.until('rsyncd listens', () => lab.ask(host, ['ss', '-Hltn', 'sport = 873']));
  },
  ready: (lab) =>
    lab.until('all mirrors are filled', () =>
      MIRRORS.every((name) => lab.ask(lab.host(name), ['ls', `${CHARTS}/README`])),
    ),
  load: (lab) => publish(lab),
  scenarios: {
    'healthy-rolling-restart': restartEach(MIRRORS, { settleSeconds: 6 }),
    'healthy-new-edition': planned(
      'a new edition of 40 files is published at once',
      (lab) => publish(lab, '5001', '40', '100'),
      { seconds: 15 },
    ),
    'mirror-crash': crash('mirror2', FAULT),
    'mirror-pause': pause('mirror1', { ...FAULT, seconds: 36 }),
    'mirror-cut-off': cutOff('mirror3', FAULT),
    'one-way': oneWay('mirror2', ['origin'], { ...FAULT, culpritsAccepted: ['mirror2', 'origin'] }),
    'disk-full': fillDisk('mirror1', CHARTS, FAULT),
    'wrong-password': {
      ...FAULT,
      fault:
        'the password in the secrets file of {culprits} is changed, but not on origin; later changed back',
      pattern: 'tls-auth-failure',
      pick: 'mirror3',
      culpritsAccepted: ['mirror3', 'origin'],
      inject: (_lab, [host]) => setSecret(host, 'league'),
      heal: (_lab, [host]) => setSecret(host, PASSWORD),
    },
  },
};

const setSecret = (host, password) =>
  writeFile(host, '/srv/rsyncd.secrets', `publisher:${password}\n`, 0o600);

function publish(lab, ...words) {
  lab.start(lab.host('origin'), ['python3', CODE, CHARTS, ...words], { log: 'publisher.log' });
}
