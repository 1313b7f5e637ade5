// PowerDNS: a primary whose zone changes every few seconds, three secondaries that transfer it with a TSIG key; SQLite.
import {
  crash,
  crashLoop,
  cutOff,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { pidsOn, run, writeFile } from '../network.mjs';
import { OWN_DEVICES, startSyslog } from '../syslog.mjs';

const PRIMARY = 'ns0';
const SECONDARIES = ['ns1', 'ns2', 'ns3'];
const ZONE = 'orchard.example';
const SERVER = 'pdns_server';
const SCHEMA = '/usr/share/pdns-backend-sqlite3/schema/schema.sqlite3.sql';
const TIMES = { before: 25, seconds: 35, after: 22 };

export const system = {
  name: 'powerdns',
  packages: ['pdns-server', 'pdns-backend-sqlite3', 'sqlite3', 'rsyslog'],
  version: ['sh', '-c', `${SERVER} --version 2>&1 | grep -o 'PowerDNS Auth.*'`],
  logFormat: 'syslog: "ISO-time host pdns[pid]: message"',
  async prepare(lab) {
    await lab.addHosts([PRIMARY, ...SECONDARIES], { own: ['/srv', '/run', '/etc/powerdns'] });
    lab.shareNames();
    for (const host of lab.hosts()) {
      smallDisk(host, '/srv/data', '16m');
      configure(lab, host);
      createZone(lab, host);
      run(host, ['sh', '-c', OWN_DEVICES]);
      await startSyslog(lab, host, 'RSYSLOG_FileFormat');
    }
  },
  async startHost(lab, host) {
    lab.start(host, [SERVER], { log: null });
    await lab.sleep(1);
  },
  ready: (lab) =>
    lab.until('all have the zone', () =>
      lab.hosts().every((host) => lab.ask(host, ['pdnsutil', 'list-zone', ZONE])?.includes('SOA')),
    ),
  load: (lab) => update(lab, { name: 'tree', times: 200, everySeconds: 4 }),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach([...SECONDARIES, PRIMARY], { stop }), before: 25 },
    'healthy-busy': planned(
      '50 more changes of the zone come quickly',
      (lab) => update(lab, { name: 'crate', times: 50, everySeconds: 0.5 }),
      TIMES,
    ),
    'healthy-administration': planned(
      'each secondary in turn is reloaded, has its cache purged and retrieves the zone anew',
      async (lab) => {
        for (const name of SECONDARIES)
          for (const command of [['reload'], ['rediscover'], ['purge'], ['retrieve', ZONE]]) {
            run(lab.host(name), ['pdns_control', ...command]);
            await lab.sleep(2);
          }
      },
      { before: 25 },
    ),
    'primary-crash': crash(PRIMARY, { ...TIMES, match: SERVER }),
    // The primary says nothing of a secondary until a notification has gone unanswered for half a minute.
    'secondary-crash': crash('ns1', { ...TIMES, seconds: 55, match: SERVER }),
    'secondary-pause': pause('ns3', { ...TIMES, seconds: 55, match: SERVER }),
    'isolate-secondary': cutOff('ns2', TIMES),
    'isolate-primary': cutOff(PRIMARY, TIMES),
    'one-way': oneWay('ns1', [PRIMARY], {
      ...TIMES,
      also: ['network-partition'],
      culpritsAccepted: ['ns1', PRIMARY],
      notes: 'Secondaries talk to the primary alone: in the logs this is like a secondary that is cut off.',
    }),
    'crash-loop': crashLoop('ns2', {
      before: 25,
      after: 22,
      times: 7,
      match: SERVER,
      spoil: (lab, host) => configure(lab, host, '/srv/date/pdns.db'),
      mend: configure,
    }),
    'disk-full': {
      ...fillDisk('ns3', '/srv/data', { ...TIMES, also: ['node-crash'] }),
      notes:
        'The server aborts at the first transfer that it cannot store; it is started again when there is room.',
      heal: (lab, [host]) => {
        run(host, ['rm', '/srv/data/ballast']);
        return lab.startHost(host);
      },
    },
    'wrong-key': {
      fault: '{culprits} given a wrong TSIG secret, later the right one',
      pattern: 'tls-auth-failure',
      also: ['replication-lag'],
      pick: 'ns1',
      ...TIMES,
      inject: (_lab, [host]) => importKey(host, 'of last year'),
      heal: (_lab, [host]) => importKey(host),
    },
  },
};

function update(lab, { name, times, everySeconds }) {
  const change = `pdnsutil add-record ${ZONE} ${name}$i A 192.0.2.9; pdnsutil increase-serial ${ZONE}`;
  const loop = `for i in $(seq ${times}); do ${change}; sleep ${everySeconds}; done`;
  lab.start(lab.host(PRIMARY), ['sh', '-c', loop], { log: null });
}

function stop(lab, host) {
  lab.ask(host, ['pdns_control', 'quit']);
  return lab.until(`${host.name} has stopped`, () => pidsOn(host, SERVER).length === 0);
}

function importKey(host, secret = 'of this year') {
  run(host, ['pdnsutil', 'import-tsig-key', 'xfr', 'hmac-sha256', btoa(secret)]);
}

function createZone(lab, host) {
  run(host, ['sqlite3', '/srv/data/pdns.db', `.read ${SCHEMA}`]);
  if (host.name === PRIMARY) {
    const servers = lab.hosts().map(({ name, ip }) => `@ 60 NS ${name}.${ZONE}.\n${name} 60 A ${ip}\n`);
    writeFile(
      host,
      '/srv/zone',
      `@ 60 SOA ns0.${ZONE}. hostmaster.${ZONE}. 1 15 5 86400 60\n${servers.join('')}`,
    );
    run(host, ['pdnsutil', 'load-zone', ZONE, '/srv/zone']);
    run(host, ['pdnsutil', 'set-kind', ZONE, 'primary']);
  } else run(host, ['pdnsutil', 'create-secondary-zone', ZONE, lab.host(PRIMARY).ip]);
  importKey(host);
  run(host, ['pdnsutil', 'activate-tsig-key', ZONE, 'xfr', host.name === PRIMARY ? 'primary' : 'secondary']);
}

function configure(lab, host, database = '/srv/data/pdns.db') {
  const others = SECONDARIES.map((name) => lab.host(name).ip);
  const text = `launch=gsqlite3
gsqlite3-database=${database}
local-address=${host.ip}
${host.name === PRIMARY ? `primary=yes\nonly-notify=${others}` : 'secondary=yes'}
xfr-cycle-interval=3
socket-dir=/run
security-poll-suffix=
loglevel=5
`;
  writeFile(host, '/etc/powerdns/pdns.conf', text);
}
