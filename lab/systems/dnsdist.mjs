// dnsdist: two balancers before three PowerDNS servers (a primary and two secondaries); the kiosks of a cinema.
import { fileURLToPath } from 'node:url';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const SERVERS = ['auth1', 'auth2', 'auth3'];
const BALANCERS = ['lb1', 'lb2'];
const [PRIMARY] = SERVERS;
const ZONE = 'cinema.example';
const APPLICATION = fileURLToPath(new URL('../services/kiosks.py', import.meta.url));
const SCHEMA = '/usr/share/pdns-backend-sqlite3/schema/schema.sqlite3.sql';
const DATA = '/srv/data';
const SERVER = 'pdns_server';
const LONG = { seconds: 35, after: 22 };
/** A /dev of the host's own, so that /dev/log is too. */
const OWN_DEVICES =
  'mkdir /srv/dev && cp -a /dev/null /dev/zero /dev/random /dev/urandom /srv/dev/ && mount --bind /srv/dev /dev';

export const system = {
  name: 'dnsdist',
  packages: ['dnsdist', 'pdns-server', 'pdns-backend-sqlite3', 'sqlite3', 'python3-dnspython', 'busybox'],
  version: ['dnsdist', '--version'],
  logFormat: 'syslog: "Mon DD HH:MM:SS host facility.level program[pid]: message"; Python logging',
  async prepare(lab) {
    await lab.addHosts([...SERVERS, ...BALANCERS, 'kiosks'], {
      own: ['/srv', '/run', '/etc/powerdns', '/etc/dnsdist'],
    });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      if (host.name === 'kiosks') continue;
      if (SERVERS.includes(host.name)) prepareServer(lab, host);
      else configureBalancer(lab, host);
      run(host, ['sh', '-c', OWN_DEVICES]);
      lab.start(host, ['busybox', 'syslogd', '-n', '-O', '/srv/syslog'], { log: null });
      lab.collect(host, '/srv/syslog', `${host.name}.log`);
    }
  },
  async startHost(lab, host) {
    if (SERVERS.includes(host.name)) lab.start(host, [SERVER], { log: null });
    if (BALANCERS.includes(host.name)) lab.start(host, ['dnsdist', '--supervised'], { log: null });
    await lab.sleep(2);
  },
  load(lab) {
    const addresses = BALANCERS.map((name) => lab.host(name).ip);
    lab.start(lab.host('kiosks'), ['/usr/bin/python3', APPLICATION, ZONE, ...addresses]);
    const change = `pdnsutil add-record ${ZONE} film$i A 192.0.2.$i; pdnsutil increase-serial ${ZONE}`;
    lab.start(lab.host(PRIMARY), ['sh', '-c', `for i in $(seq 1 40); do ${change}; sleep 10; done`], {
      log: null,
    });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...SERVERS, ...BALANCERS], { stop }),
    'healthy-administration': planned(
      'each server drained, reloaded, its cache purged, and put back',
      administer,
    ),
    'secondary-crash': crash('auth2', { match: SERVER, ...LONG }),
    'balancer-crash': crash('lb1', { match: 'dnsdist', also: ['dns-failure'], ...LONG }),
    'isolate-primary': cutOff(PRIMARY, LONG),
    pause: pause('auth3', { match: SERVER, ...LONG }),
    'cut-pair': cutPair('lb2', 'auth2', {
      also: ['network-partition'],
      culpritsAccepted: ['lb2', 'auth2'],
      ...LONG,
    }),
    flapping: flap('auth3'),
    // The server does not survive it, and is not started again.
    'disk-full': fillDisk('auth2', DATA, { also: ['node-crash'], ...LONG }),
    'crash-loop': crashLoop('auth3', {
      match: SERVER,
      spoil: (_lab, host) =>
        run(host, ['sed', '-i', 's/^launch=.*/launch=gmysql/', '/etc/powerdns/pdns.conf']),
      mend: (_lab, host) => configureServer(host),
    }),
  },
};

async function stop(lab, host) {
  const program = SERVERS.includes(host.name) ? SERVER : 'dnsdist';
  if (program === SERVER) lab.ask(host, ['pdns_control', 'quit']);
  else signal(host, 'SIGTERM', program);
  await lab.until(`${host.name} has stopped`, () => pidsOn(host, program).length === 0);
}

async function administer(lab) {
  const tell = (command) => {
    for (const name of BALANCERS) run(lab.host(name), ['dnsdist', '-e', command]);
  };
  for (const [i, name] of SERVERS.entries()) {
    tell(`getServer(${i}):setDown()`);
    for (const command of ['reload', 'rediscover', 'purge']) run(lab.host(name), ['pdns_control', command]);
    await lab.sleep(5);
    tell(`getServer(${i}):setAuto()`);
    await lab.sleep(5);
  }
}

function prepareServer(lab, host) {
  smallDisk(host, DATA, '16m');
  configureServer(host);
  run(host, ['sqlite3', `${DATA}/pdns.db`, `.read ${SCHEMA}`]);
  if (host.name !== PRIMARY) {
    run(host, ['pdnsutil', 'create-secondary-zone', ZONE, lab.host(PRIMARY).ip]);
    return;
  }
  const records = [
    `@ 60 SOA ${PRIMARY}.${ZONE}. hostmaster.${ZONE}. 1 15 5 86400 60`,
    ...SERVERS.map((name) => `@ 60 NS ${name}.${ZONE}.\n${name} 60 A ${lab.host(name).ip}`),
    '* 60 A 192.0.2.200',
  ];
  writeFile(host, '/srv/zone', `${records.join('\n')}\n`);
  run(host, ['pdnsutil', 'load-zone', ZONE, '/srv/zone']);
  run(host, ['pdnsutil', 'set-kind', ZONE, 'primary']);
}

function configureServer(host) {
  const lines = [
    'launch=gsqlite3',
    `gsqlite3-database=${DATA}/pdns.db`,
    `local-address=${host.ip}`,
    `${host.name === PRIMARY ? 'primary' : 'secondary'}=yes`,
    'allow-axfr-ips=10.90.1.0/24',
    'xfr-cycle-interval=5',
    'socket-dir=/run',
    'security-poll-suffix=',
    'loglevel=5',
  ];
  writeFile(host, '/etc/powerdns/pdns.conf', `${lines.join('\n')}\n`);
}

function configureBalancer(lab, host) {
  const check = `checkName="${ZONE}.", checkType="SOA", mustResolve=true, maxCheckFailures=2`;
  const lines = [
    `setLocal("${host.ip}:53")`,
    'setSecurityPollSuffix("")',
    'controlSocket("127.0.0.1:5199")',
    `setKey("${Buffer.alloc(32, 'lab').toString('base64')}")`,
    'setServerPolicy(roundrobin)',
    ...SERVERS.map((name) => `newServer({address="${lab.host(name).ip}", name="${name}", ${check}})`),
  ];
  writeFile(host, '/etc/dnsdist/dnsdist.conf', `${lines.join('\n')}\n`);
}
