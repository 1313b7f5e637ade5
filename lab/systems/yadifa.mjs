// YADIFA: a hidden primary that takes a registrar's dynamic updates, three secondaries that transfer the zone with a key.

import { readFileSync } from 'node:fs';
import { edited, failsAgain, misconfigured } from '../changes.mjs';
import {
  crash,
  cutOff,
  cutPair,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  skewClock,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { listening } from '../services/sites/site.mjs';
import { lastingToTheEnd } from '../timings.mjs';

const PUBLIC = ['ns1', 'ns2', 'ns3'];
const SERVERS = ['hidden', ...PUBLIC];
const CONF = '/srv/yadifad.conf';
const TIMES = { before: 20, seconds: 28, after: 14 };
const ZONE = `$ORIGIN coop.example.
$TTL 300
@ SOA ns1 hostmaster 2027010100 10 5 45 60
${PUBLIC.map((name, i) => `@ NS ${name}\n${name} A 192.0.2.${i + 1}`).join('\n')}
`;

const secret = (text) => Buffer.from(text.padEnd(33, '.')).toString('base64');
const key = (name) => `<key>\nname ${name}\nalgorithm hmac-sha256\nsecret ${secret(name)}\n</key>`;
const setRate = (lab, rate) => writeFile(lab.host('registrar'), '/srv/rate', String(rate));
const pair = (name) => ({
  also: ['network-partition', 'replication-lag'],
  culpritsAccepted: [name, 'hidden'],
});
const stop = (_lab, host) => stopGently(host);
const lasting = lastingToTheEnd(36);

function settings(lab, host) {
  const role =
    host.name === 'hidden'
      ? `type primary\nallow-update key update-key\nallow-transfer key xfr-key\nnotify-auto off
notifies ${PUBLIC.map((name) => lab.host(name).ip).join(',')}`
      : `type secondary\nnotify-auto off\nprimaries ${lab.host('hidden').ip} key xfr-key\nallow-notify ${lab.host('hidden').ip}`;
  return `<main>
daemon off
chroot off
logpath /srv
pidfile /srv/yadifad.pid
datapath /srv/disk
keyspath /srv/disk
xfrpath /srv/disk/xfr
listen ${host.ip}
allow-query any
statistics off
queries-log-type 0
</main>
<channels>
stdout STDOUT
</channels>
<loggers>
${['database', 'server', 'system', 'zone'].map((name) => `${name} EMERG,ALERT,CRIT,ERR,WARNING,NOTICE,INFO stdout`).join('\n')}
</loggers>
${key('xfr-key')}
${key('update-key')}
<zone>
domain coop.example
file coop.example.zone
${role}
</zone>
`;
}

const scenarios = {
  'healthy-steady': planned('the usual registrations', () => {}, { seconds: 15 }),
  'healthy-rolling-restart': { ...restartEach(SERVERS, { settleSeconds: 6 }), after: 10 },
  'healthy-peak': {
    ...planned('six times as many registrations for a while', (lab) => setRate(lab, 6), { seconds: 20 }),
    heal: (lab) => setRate(lab, 1),
  },
  'primary-killed': crash('hidden'),
  'secondary-paused': pause('ns2'),
  'secondary-cut-off': cutOff('ns3'),
  'cut-pair': cutPair('ns1', 'hidden', pair('ns1')),
  'one-way': oneWay('ns2', ['hidden'], pair('ns2')),
  'secondaries-lost': lasting(crash(PUBLIC), 'kill -9 on all secondaries, {culprits}'),
  'disk-full': fillDisk('hidden', '/srv/disk'),
  'wrong-key': misconfigured('ns3', edited(CONF, secret('xfr-key'), secret('old-key')), {
    stop,
    pattern: 'tls-auth-failure',
    also: ['replication-lag'],
  }),
  'clock-ahead': skewClock('ns1', 900, { also: ['replication-lag'] }),
  'setting-mistyped': failsAgain('ns2', edited(CONF, 'type secondary', 'type secundary'), {
    stop,
    times: 6,
    also: ['faulty-release'],
  }),
  'serial-set-back': lasting(
    {
      pattern: 'state-divergence',
      also: ['lost-update', 'replication-lag'],
      pick: 'hidden',
      before: 45,
      inject: async (lab, [host]) => {
        await stopGently(host);
        run(host, ['sh', '-c', 'rm -r /srv/disk/*; mkdir /srv/disk/xfr; cat > /srv/disk/coop.example.zone'], {
          input: ZONE,
        });
        await lab.startHost(host);
      },
    },
    '{culprits} is restored from an old zone file, with a lower serial than its secondaries have',
  ),
  'transfers-forbidden': lasting(
    misconfigured('hidden', edited(CONF, 'allow-transfer key xfr-key', 'allow-transfer none'), {
      stop,
      pattern: 'faulty-release',
      also: ['replication-lag'],
    }),
    '{culprits} restarted with a changed setting that allows nobody to transfer the zone',
  ),
};

export const system = {
  name: 'yadifa',
  packages: ['yadifa', 'python3-dnspython', 'libfaketime'],
  version: ['yadifad', '-V'],
  logFormat: "YADIFA's own, with columns between bars; Python's logging in text",
  async prepare(lab) {
    await lab.addHosts([...SERVERS, 'registrar'], { own: ['/srv'], reaps: true });
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of SERVERS.map(lab.host)) {
      smallDisk(host, '/srv/disk', '8m');
      run(host, ['mkdir', '/srv/disk/xfr']);
      writeFile(host, CONF, settings(lab, host));
    }
    run(lab.host('hidden'), ['tee', '/srv/disk/coop.example.zone'], { input: ZONE });
    const registrar = readFileSync(new URL('../services/yadifa/registrar.py', import.meta.url));
    writeFile(lab.host('registrar'), '/srv/registrar.py', registrar);
    setRate(lab, 1);
  },
  startHost(lab, host) {
    if (SERVERS.includes(host.name)) lab.start(host, ['yadifad', '-c', CONF]);
  },
  async ready(lab) {
    for (const name of SERVERS) await listening(lab, lab.host(name), 53);
  },
  load: (lab) =>
    lab.start(lab.host('registrar'), ['/usr/bin/python3', '/srv/registrar.py'], {
      env: { SECRET: secret('update-key'), SERVERS: SERVERS.map((name) => lab.host(name).ip).join(' ') },
    }),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
