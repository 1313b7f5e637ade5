// CouchDB: three nodes that share a database behind HAProxy, and the hive scales of a beekeepers' association.
import { pbkdf2Sync } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { edited, failsOnce, portTaken, reconfigured } from '../changes.mjs';
import { installFromConda } from '../conda.mjs';
import { failingDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  oneWay,
  pause,
  planned,
  restartEach,
  skewClock,
  smallDisk,
} from '../faults.mjs';
import { absent, lateMember, walledOff } from '../first-start.mjs';
import { outOfMemory } from '../limits.mjs';
import { mountFile, pidsOn, run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';
import { repeat } from '../rare-faults.mjs';
import { killedByProbe } from '../responses.mjs';
import { allKilled, duringRestart } from '../timings.mjs';

const HOSTS = ['couch1', 'couch2', 'couch3'];
const DOMAIN = 'bees.example';
const SERVER = 'beam.smp';
const ADMIN = 'admin:honey';
const APPLICATION = fileURLToPath(new URL('../services/hives.rb', import.meta.url));
const COOKIE = 'bees-in-the-garden';
const DESIGN = {
  views: {
    weight: {
      map: 'function (doc) { if (doc.type === "reading") emit(doc.hive, doc.grams); }',
      reduce: '_stats',
    },
  },
};
/** What comes of a node that the others do not reach while the proxy does: it goes on by itself. */
const ALONE = ['split-brain', 'state-divergence', 'concurrent-update-conflict'];

let folder;

export const system = {
  name: 'couchdb',
  packages: ['conda-forge::couchdb', 'haproxy', 'ruby', 'libfaketime'],
  version: ['sh', '-c', 'cat /srv/version'],
  logFormat:
    'CouchDB: "[level] time node <pid> request message"; HAProxy with ISO times; Ruby Logger of the application',
  async prepare(lab) {
    folder = `${installFromConda('couchdb')}/lib/couchdb`;
    await lab.addHosts([...HOSTS, 'proxy', 'portal'], { own: ['/srv'] });
    const names = lab.hosts().map(({ ip, name }) => `${ip} ${name}.${DOMAIN} ${name}\n`);
    for (const host of lab.hosts()) {
      mountFile(host, '/etc/hosts', `127.0.0.1 localhost\n${names.join('')}`);
      lab.node(host.name, host);
    }
    const [, version] = readFileSync(`${folder}/releases/start_erl.data`, 'utf8').split(' ');
    writeFile(lab.host('couch1'), '/srv/version', `CouchDB ${version}`);
    for (const name of HOSTS) {
      const host = lab.host(name);
      smallDisk(host, '/srv/data', lab.scenario.disk ?? '1g');
      configure(lab, host);
      run(host, ['chown', '-R', 'daemon', '/srv']);
    }
    writeFile(lab.host('proxy'), '/srv/haproxy.cfg', PROXY);
  },
  async startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    const env = {
      HOME: '/srv',
      COUCHDB_ARGS_FILE: '/srv/vm.args',
      COUCHDB_INI_FILES: `${folder}/etc/default.ini /srv/local.ini`,
    };
    const limits = lab.scenario.files ? ['prlimit', `--nofile=${lab.scenario.files}`] : [];
    await lab.until(`${host.name} has ended`, () => pidsOn(host, SERVER).length === 0);
    lab.start(host, [...limits, `${folder}/bin/couchdb`], { user: 'daemon', env });
  },
  async ready(lab) {
    for (const name of HOSTS) await lab.until(`${name} answers`, () => http(lab, name, '/'));
    for (const name of HOSTS.slice(1))
      http(lab, 'couch1', `/_node/_local/_nodes/couchdb@${name}.${DOMAIN}`, 'PUT', {});
    const members = () => JSON.parse(http(lab, 'couch3', '/_membership') ?? '{}').all_nodes;
    await lab.until('three members', () => members()?.length === 3);
    for (const database of ['_users', '_replicator', '_global_changes', 'apiary'])
      await lab.until(`the database ${database}`, () => http(lab, 'couch1', `/${database}`, 'PUT'));
    const user = { name: 'hives', password: 'wax', roles: [], type: 'user' };
    http(lab, 'couch1', '/_users/org.couchdb.user:hives', 'PUT', user);
    http(lab, 'couch1', '/apiary/_security', 'PUT', { members: { names: ['hives'] } });
    http(lab, 'couch1', '/apiary/_design/readings', 'PUT', DESIGN);
    const docs = Array.from({ length: 12 }, (_, i) => ({
      _id: `hive-${String(i + 1).padStart(2, '0')}`,
      type: 'hive',
      notes: [],
    }));
    await lab.until('the hives', () => http(lab, 'couch1', '/apiary/_bulk_docs', 'POST', { docs }));
  },
  load(lab) {
    lab.start(lab.host('proxy'), ['sh', '-c', 'exec haproxy -f /srv/haproxy.cfg 2>/dev/null']);
    startApplication(lab);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(['couch2', 'couch3', 'couch1'], { settleSeconds: 10, stop }),
    'healthy-import': planned(
      'an index made, 6000 old readings imported, the database compacted',
      async (lab) => {
        const index = { index: { fields: ['hive', 'at'] }, name: 'by-hive' };
        http(lab, 'couch1', '/apiary/_index', 'POST', index);
        for (let i = 0; i < 12; i += 1) {
          const docs = Array.from({ length: 500 }, (_, j) => ({
            type: 'reading',
            hive: `hive-${String(i + 1).padStart(2, '0')}`,
            grams: 30000 + j,
            at: 1700000000 + j * 3600,
          }));
          http(lab, HOSTS[i % 3], '/apiary/_bulk_docs', 'POST', { docs });
          await lab.sleep(1);
        }
        http(lab, 'couch2', '/apiary/_compact', 'POST', {});
      },
    ),
    'isolate-node': cutOff('couch2', { seconds: 38, after: 20 }),
    'node-crash': crash('couch3', { match: SERVER, seconds: 20 }),
    'node-pause': pause('couch1', { match: SERVER, seconds: 32, after: 20 }),
    // One node still takes all that is asked of it.
    'majority-crash': crash(['couch1', 'couch2'], { match: SERVER, also: ['quorum-loss'], seconds: 25 }),
    'crash-loop': {
      ...crashLoop('couch2', {
        match: SERVER,
        spoil: (_lab, host) => run(host, ['sed', '-i', 's/^\\[admins]/;[admins]/', '/srv/local.ini']),
        mend: (_lab, host) => run(host, ['sed', '-i', 's/^;\\[admins]/[admins]/', '/srv/local.ini']),
      }),
      fault:
        'kill -9 on {culprits}, its settings no longer name an administrator: started 5 times in vain, later mended and started',
    },
    'cut-pair': cutPair('couch1', 'couch3', {
      also: ['network-partition'],
      culpritsAccepted: ['couch1', 'couch3'],
      seconds: 36,
      after: 20,
    }),
    'one-way': oneWay('couch3', ['couch1', 'couch2'], {
      also: ['network-partition', ...ALONE],
      seconds: 35,
      after: 20,
    }),
    'disk-full': fillDisk('couch1', '/srv/data', { disk: '60m', seconds: 28 }),
    'other-cookie': {
      fault: '{culprits} restarted with another Erlang cookie than the other nodes have, later with theirs',
      pattern: 'tls-auth-failure',
      also: ALONE,
      pick: 'couch2',
      seconds: 26,
      after: 20,
      inject: (lab, [host]) => restartWithCookie(lab, host, 'nobody-knows-this'),
      heal: (lab, [host]) => restartWithCookie(lab, host),
    },
    'many-feeds': {
      fault:
        'a program on the host of the portal follows the changes of {culprits} 450 times and closes nothing; the node may have 400 files open',
      pattern: 'connection-exhaustion',
      pick: 'couch3',
      culpritsAccepted: ['couch3', 'portal'],
      seconds: 28,
      files: 400,
      inject: (lab, [host]) =>
        lab.start(lab.host('portal'), ['timeout', '27', 'ruby', '-rsocket', '-e', FEEDS, host.name], {
          log: null,
        }),
      heal: () => {},
    },
    'node-clock': skewClock('couch3', 1500, { also: ['tls-auth-failure'], seconds: 25, stop }),
    flapping: flap('couch1', { times: 3, downSeconds: 21, upSeconds: 10 }),
    'port-taken': failsOnce('couch3', portTaken(5984), { stop, match: SERVER }),
    'healthy-setting-changed': reconfigured(
      'couch1',
      edited('/srv/local.ini', '^view_index_dir', 'max_dbs_open = 800\\n&'),
      30,
      stop,
    ),
    'from-start-isolate': walledOff('couch3'),
    'from-start-absent': absent('couch2'),
    'healthy-late-member': lateMember('couch2', 30, { patience: 50 }),
    'pause-killed-by-probe': killedByProbe(pause('couch3', { match: SERVER })),
    'crash-during-restart': duringRestart(crash('couch3', { match: SERVER }), HOSTS, {
      stop,
      settleSeconds: 10,
    }),
    'all-killed': allKilled(HOSTS),
    'pause-during-restart': duringRestart(pause('couch2', { match: SERVER }), HOSTS, {
      stop,
      settleSeconds: 10,
    }),
    'disk-io-errors': failingDisk('couch2', '/srv/data', { match: SERVER }),
    'out-of-memory': outOfMemory(
      'couch3',
      30,
      (lab, host) => {
        const docs = Array.from({ length: 40 }, () => ({ type: 'sound', samples: Array(200_000).fill(7) }));
        writeFile(lab.host('portal'), '/srv/sounds.json', JSON.stringify({ docs }));
        const url = `http://${ADMIN}@${host.name}:5984/apiary/_bulk_docs`;
        repeat(lab, lab.host('portal'), `curl -m 8 --json @/srv/sounds.json ${url}`, {
          seconds: 15,
          apartSeconds: 3,
        });
      },
      { match: SERVER },
    ),
    'application-password': {
      fault: 'the application on {culprits} started anew with a wrong password, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'portal',
      seconds: 25,
      inject: (lab, [host]) => restartApplication(lab, host, 'propolis'),
      heal: (lab, [host]) => restartApplication(lab, host),
    },
  },
};

/** Follows the changes of a database, over and over. */
const FEEDS = `feeds = (1..450).map do
  feed = TCPSocket.new(ARGV[0], 5984)
  feed.write("GET /apiary/_changes?feed=continuous&since=now HTTP/1.1\\r\\nHost: couch\\r\\n" \\
             "Authorization: Basic #{['hives:wax'].pack('m0')}\\r\\n\\r\\n")
  sleep 0.02
  feed
rescue SystemCallError
  sleep 0.1
end
sleep`;

/** Asks a node as its administrator; undefined when it refuses. */
function http(lab, name, path, method = 'GET', body = '') {
  const data = body === '' ? [] : ['-H', 'Content-Type: application/json', '-d', JSON.stringify(body)];
  const url = `http://${ADMIN}@${name}:5984${path}`;
  return lab.ask(lab.host(name), ['curl', '-sf', '-m', '15', '-X', method, ...data, url]);
}

async function stop(lab, host) {
  signal(host, 'SIGTERM', SERVER);
  await lab.until(`${host.name} has stopped`, () => pidsOn(host, SERVER).length === 0);
}

async function restartWithCookie(lab, host, cookie) {
  await stop(lab, host);
  configure(lab, host, cookie);
  await lab.startHost(host);
}

async function restartApplication(lab, host, password) {
  await terminate(lab, host);
  startApplication(lab, password);
}

function startApplication(lab, password = 'wax') {
  const env = { HIVES_USER: 'hives', HIVES_PASSWORD: password };
  lab.start(lab.host('portal'), ['ruby', APPLICATION, 'http://proxy:5984'], { env });
}

/** All nodes must have the same hash of the administrator's password. */
function hashed(password) {
  const salt = '8f1d2c3b4a59687786958a4b3c2d1e0f';
  return `-pbkdf2-${pbkdf2Sync(password, salt, 10, 20, 'sha1').toString('hex')},${salt},10`;
}

/** The package's own settings for the Erlang machine, with a name, a cookie and an open port. */
function configure(lab, host, cookie = COOKIE) {
  const text = readFileSync(`${folder}/etc/vm.args`, 'utf8')
    .replace('\n-name couchdb@127.0.0.1', `\n-name couchdb@${host.name}.${DOMAIN}`)
    .replace('# -setcookie', `-setcookie ${cookie}`)
    .replace('{127,0,0,1}', '{0,0,0,0}');
  writeFile(host, '/srv/vm.args', `${text}\n-kernel net_ticktime 15\n`);
  const [user, password] = ADMIN.split(':');
  writeFile(
    host,
    '/srv/local.ini',
    `[couchdb]
uuid = 5f0c1f5e5d0a4b0f8f4f6f1f0c7d2a11
database_dir = /srv/data
view_index_dir = /srv/data
[smoosh]
state_dir = /srv/data
[chttpd]
bind_address = 0.0.0.0
${lab.scenario.settings ?? ''}
[chttpd_auth]
secret = 92c1b7e0aa1d4c55
[admins]
${user} = ${hashed(password)}
`,
  );
}

const PROXY = `global
  maxconn 512
  log stdout format iso local0
defaults
  mode http
  log global
  option httplog
  option log-health-checks
  option forwardfor
  option redispatch
  retries 4
  balance roundrobin
  timeout connect 2s
  timeout client 60s
  timeout server 60s
frontend http-in
  bind *:5984
  default_backend couchdbs
backend couchdbs
  option httpchk GET /_up
  http-check disable-on-404
${HOSTS.map((name) => `  server ${name} ${name}:5984 check inter 5s\n`).join('')}`;
