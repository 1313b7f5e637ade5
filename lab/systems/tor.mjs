// Tor as a private test network: three directory authorities that vote every 20 s, two exit relays, a client.
import { readFileSync } from 'node:fs';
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
import { outOfFiles } from '../limits.mjs';
import { pidsOn, run, writeFile } from '../network.mjs';

const AUTHORITIES = ['auth1', 'auth2', 'auth3'];
const RELAYS = ['relay1', 'relay2'];
const DATA = '/srv/tor';
const SITE = 'www.example.org';
const USER = 'debian-tor';
const TORRC = '/srv/torrc';
const CERTIFICATE = `${DATA}/keys/authority_certificate`;
/** Long enough for a round of voting before, two during and one after the fault. */
const ROUNDS = { before: 30, seconds: 45, after: 30 };

// Five relays are too few for circuits with two legs and for a second layer of guards.
const COMMON = `TestingTorNetwork 1
DataDirectory ${DATA}
Log notice stdout
ConfluxEnabled 0
VanguardsLiteEnabled 0`;

const VOTING = `AuthoritativeDirectory 1
V3AuthoritativeDirectory 1
DirPort 9030
V3AuthVotingInterval 20
V3AuthVoteDelay 4
V3AuthDistDelay 4
TestingV3AuthInitialVotingInterval 20
TestingV3AuthInitialVoteDelay 4
TestingV3AuthInitialDistDelay 4
TestingDirAuthVoteGuard *
ExitRelay 0`;

export const system = {
  name: 'tor',
  packages: ['tor', 'curl', 'python3'],
  version: ['tor', '--version'],
  logFormat: 'Tor: "Mon DD HH:MM:SS.mmm [level] message"; the client also has the errors of curl, with times',
  async prepare(lab) {
    await lab.addHosts([...AUTHORITIES, ...RELAYS, 'client'], { own: ['/srv'], reaps: true });
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      smallDisk(host, DATA, '16m');
      run(host, ['install', '-d', '-m', '700', '-o', USER, '-g', USER, DATA, `${DATA}/keys`]);
    }
    const authorities = AUTHORITIES.map((name) => makeAuthority(lab.host(name)));
    for (const host of lab.hosts()) {
      writeFile(host, TORRC, `${[COMMON, ...authorities, ...roleOf(host)].join('\n')}\n`);
    }
    // The site that is fetched through the network stands on the client's host, where no fault hits it.
    const client = lab.host('client');
    writeFile(client, '/srv/www/page', 'x'.repeat(20_000));
    writeFile(client, '/srv/www/archive', 'x'.repeat(5_000_000));
    lab.start(client, ['python3', '-m', 'http.server', '-d', '/srv/www', '80'], { log: null });
  },
  startHost: (lab, host) => lab.start(host, ['tor', '-f', TORRC], { user: USER }),
  ready: (lab) =>
    lab.until(
      'all have bootstrapped',
      () => lab.hosts().every((host) => readFileSync(lab.logOf(host), 'utf8').includes('Bootstrapped 100%')),
      150,
    ),
  load: (lab) => fetchOften(lab, 'page', 400),
  scenarios: lasting({
    'healthy-rolling-restart': restartEach([...RELAYS, ...AUTHORITIES], { settleSeconds: 10 }),
    'healthy-downloads': planned(
      'the client downloads an archive of 5 MB 25 times besides',
      (lab) => fetchOften(lab, 'archive', 25),
      { seconds: 35 },
    ),
    'authority-crash': crash('auth2'),
    'authority-pause': pause('auth3'),
    'authority-cut-off': cutOff('auth1'),
    'two-authorities-crash': crash(['auth1', 'auth3'], {
      pattern: 'quorum-loss',
      also: ['node-crash'],
      seconds: 70,
    }),
    'one-way-cut': oneWay('auth2', ['auth3'], { culpritsAccepted: ['auth2', 'auth3'] }),
    'disk-full': fillDisk('auth3', DATA),
    'out-of-files': mayEnd(outOfFiles('auth1', 9030, 'client', { match: 'tor', seconds: 45 })),
    'relay-crash-loop': crashLoop('relay1', {
      fault:
        'kill -9 on {culprits}, its data folder given to root, started 5 times in vain, later given back',
      spoil: (_lab, host) => run(host, ['chown', '-R', 'root', DATA]),
      mend: (_lab, host) => run(host, ['chown', '-R', USER, DATA]),
      everySeconds: 6,
    }),
  }),
};

/** Tor may end with a segmentation fault when it can open no file: then that is true too, and it is started again. */
function mayEnd(scenario) {
  const also = [];
  const heal = (lab, [host]) => {
    scenario.heal(lab, [host]);
    if (pidsOn(host).length > 0) return;
    also.push('node-crash');
    lab.say(`${host.name} had ended and is started again`);
    lab.startHost(host);
  };
  return { ...scenario, also, heal };
}

function lasting(scenarios) {
  return Object.fromEntries(
    Object.entries(scenarios).map(([name, parts]) => [name, { ...ROUNDS, ...parts }]),
  );
}

/** Makes an authority's keys; returns the line by which all others know it. */
function makeAuthority(host) {
  const keys = `-i ${DATA}/keys/authority_identity_key -s ${DATA}/keys/authority_signing_key -c ${CERTIFICATE}`;
  const gencert = `tor-gencert --create-identity-key -m 12 -a ${host.ip}:9030 --passphrase-fd 0 ${keys}`;
  run(host, gencert.split(' '), { user: USER, input: 'lab\n', seconds: 60 });
  const list = `tor -f - --list-fingerprint --ORPort 9001 --DataDirectory ${DATA}`;
  run(host, list.split(' '), { user: USER });
  const fingerprint = run(host, ['cat', `${DATA}/fingerprint`]).match(/\w{40}/)[0];
  const identity = run(host, ['cat', CERTIFICATE]).match(/^fingerprint (\w+)/m)[1];
  return `DirAuthority ${host.name} orport=9001 no-v2 v3ident=${identity} ${host.ip}:9030 ${fingerprint}`;
}

function roleOf({ name, ip }) {
  if (name === 'client') return ['SocksPort 9050', 'MaxCircuitDirtiness 10', `MapAddress ${SITE} ${ip}`];
  return [
    `Nickname ${name}`,
    `Address ${ip}`,
    `ContactInfo ${name}@example.org`,
    'ORPort 9001 IPv4Only',
    'SocksPort 0',
    'AssumeReachable 1',
    'ServerDNSDetectHijacking 0',
    'ServerDNSTestAddresses',
    AUTHORITIES.includes(name) ? VOTING : 'ExitRelay 1\nExitPolicy accept *:*',
  ];
}

function fetchOften(lab, page, times) {
  const client = lab.host('client');
  const curl = `curl -sS -m 20 -o /dev/null --noproxy '' --socks5-hostname 127.0.0.1:9050 http://${SITE}/${page}`;
  const once = `said=$(${curl} 2>&1) || echo "$(date '+%b %d %T.%3N') $said"`;
  lab.start(client, ['bash', '-c', `for i in $(seq ${times}); do ${once}; sleep 1; done`]);
}
