// Knot DNS: a primary that takes dynamic updates of two zones, three secondaries that transfer them with a TSIG key.
import { hardened, inSteps } from '../changes.mjs';
import { readOnlyDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const PRIMARY = 'ns0';
const SECONDARIES = ['ns1', 'ns2', 'ns3'];
const ZONES = ['harbour.example', 'marina.example'];
const TIMES = { before: 30, seconds: 35, after: 25 };
const RECORDS = '$TTL 60\n@ SOA ns0 hostmaster 1 20 8 3600 60\n@ NS ns0\nns0 A 192.0.2.1\n';

export const system = {
  name: 'knot',
  packages: ['knot', 'knot-dnsutils'],
  version: ['knotd', '--version'],
  logFormat: 'Knot DNS: "time level: [zone] message"',
  async prepare(lab) {
    await lab.addHosts([PRIMARY, ...SECONDARIES], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      smallDisk(host, '/srv/data', '16m');
      configure(lab, host);
    }
    for (const zone of ZONES) run(lab.host(PRIMARY), ['tee', `/srv/data/${zone}.zone`], { input: RECORDS });
  },
  startHost(lab, host) {
    run(host, ['rm', '-f', '/srv/knot.pid']);
    lab.start(host, ['stdbuf', '-oL', 'knotd', '-c', '/srv/knot.conf']);
  },
  ready: (lab) =>
    lab.until('all serve the zones', () =>
      lab
        .hosts()
        .every((host) =>
          ZONES.every((zone) =>
            lab.ask(host, ['kdig', '@127.0.0.1', '+short', '+time=1', '+retry=0', zone, 'SOA']),
          ),
        ),
    ),
  load(lab) {
    for (const [i, zone] of ZONES.entries())
      update(lab, zone, { name: 'berth', times: 300, everySeconds: 3 + 2 * i });
  },
  scenarios: {
    'healthy-rolling-restart': { ...restartEach([...SECONDARIES, PRIMARY], { stop }), before: 30 },
    'healthy-reload-and-burst': planned(
      'all reload their configuration, then 60 updates come quickly',
      async (lab) => {
        for (const host of lab.hosts()) signal(host, 'SIGHUP', 'knotd');
        await lab.sleep(5);
        update(lab, ZONES[0], { name: 'crane', times: 60, everySeconds: 0.2 });
      },
      { before: 30, seconds: 25 },
    ),
    'isolate-secondary': cutOff('ns2', TIMES),
    'primary-crash': crash(PRIMARY, { ...TIMES, match: 'knotd' }),
    'secondary-crash': crash('ns1', TIMES),
    'secondary-pause': pause('ns3', TIMES),
    'crash-loop': crashLoop('ns2', {
      before: 30,
      after: 25,
      times: 7,
      spoil: (lab, host) => configure(lab, host, { port: '53x' }),
      mend: configure,
    }),
    'disk-full': fillDisk('ns1', '/srv/data', TIMES),
    'wrong-key': {
      fault: '{culprits} reloaded with a wrong TSIG secret, later with the right one',
      pattern: 'tls-auth-failure',
      also: ['replication-lag'],
      pick: 'ns3',
      ...TIMES,
      inject: (lab, [host]) => reload(lab, host, { secret: 'of last year' }),
      heal: (lab, [host]) => reload(lab, host),
    },
    'cut-pair': cutPair('ns1', PRIMARY, {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['ns1', PRIMARY],
      notes: 'Secondaries talk to the primary alone: in the logs this is like a secondary that is cut off.',
    }),
    'disk-read-only': readOnlyDisk('ns2', '/srv/data'),
    'healthy-hardened': hardened(
      [PRIMARY, ...SECONDARIES],
      ['/etc', '/srv/knot.conf'],
      inSteps(
        'zones flushed, transferred anew, frozen and thawed on ns1',
        (lab, step) => lab.ask(lab.host('ns1'), ['knotc', '-c', '/srv/knot.conf', step]),
        ['zone-flush', 'zone-retransfer', 'zone-freeze', 'zone-thaw', 'reload'],
      ),
    ),
  },
};

function update(lab, zone, { name, times, everySeconds }) {
  const request = `server 127.0.0.1\nzone ${zone}.\nadd ${name}$i.${zone}. 60 A 192.0.2.9\nsend`;
  const loop = `for i in $(seq ${times}); do echo "${request}" | knsupdate -t 2 -r 0; sleep ${everySeconds}; done`;
  lab.start(lab.host(PRIMARY), ['sh', '-c', loop], { log: null });
}

function stop(lab, host) {
  signal(host, 'SIGTERM', 'knotd');
  return lab.until('knotd ends', () => pidsOn(host, 'knotd').length === 0);
}

function reload(lab, host, settings) {
  configure(lab, host, settings);
  signal(host, 'SIGHUP', 'knotd');
}

function configure(lab, host, { secret = 'of this year', port = 53 } = {}) {
  const remotes = lab.hosts().map(({ name, ip }) => `  - id: ${name}\n    address: ${ip}\n    key: xfr`);
  const text = `server:
  rundir: /srv
  listen: 0.0.0.0@${port}
log:
  - target: stdout
    any: info
database:
  storage: /srv/data
key:
  - id: xfr
    algorithm: hmac-sha256
    secret: ${btoa(secret)}
remote:
${remotes.join('\n')}
acl:
  - id: peers
    key: xfr
    action: [transfer, notify]
  - id: local
    address: 127.0.0.1
    action: update
template:
  - id: default
    storage: /srv/data
    acl: [peers, local]
    ${host.name === PRIMARY ? `notify: [${SECONDARIES.join(', ')}]` : `master: ${PRIMARY}`}
zone:
${ZONES.map((zone) => `  - domain: ${zone}`).join('\n')}
`;
  writeFile(host, '/srv/knot.conf', text);
}
