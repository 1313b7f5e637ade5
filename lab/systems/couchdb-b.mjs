// CouchDB as another team runs it: four nodes with TLS between them, default timeouts and logs at level info that go
// to syslog; a fifth server gets a copy by continuous replication. Inspectors of lifts file their reports.
import { readFileSync } from 'node:fs';
import { certify, TLS } from '../certificates.mjs';
import { installFromConda } from '../conda.mjs';
import { crash, crashLoop, cutOff, fillDisk, leak, pause, planned, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';
import { intoSyslog, startSyslog } from '../syslog.mjs';

const full = (name) => `${name}.prod.aufzug.example`;
const MEMBERS = ['docdb-11', 'docdb-12', 'docdb-21', 'docdb-22'].map(full);
const STANDBY = full('docdb-dr');
const SERVERS = [...MEMBERS, STANDBY];
const SERVER = 'beam.smp';
const ADMIN = { username: 'ops', password: 'counterweight' };
const PASSWORD = `_node/_local/_config/admins/${ADMIN.username}`;
const TIMES = { before: 18, seconds: 28, after: 18, match: SERVER };
const stop = stopBy('SIGTERM', SERVER);

let folder;

export const system = {
  name: 'couchdb-b',
  packages: ['conda-forge::couchdb', 'rsyslog', 'openssl', 'curl'],
  version: ['sh', '-c', 'cat /srv/version'],
  logFormat: "CouchDB's syslog writer through rsyslog: RFC 3339 time, host, tag, message; level info",
  async prepare(lab) {
    folder = `${installFromConda('couchdb')}/lib/couchdb`;
    await lab.addHosts([...SERVERS, 'tablet'], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    const [, version] = readFileSync(`${folder}/releases/start_erl.data`, 'utf8').split(' ');
    for (const host of SERVERS.map(lab.host)) {
      writeFile(host, '/srv/version', `CouchDB ${version}`);
      smallDisk(host, '/srv/data', '60m');
      configure(host);
      run(host, ['chown', '-R', 'daemon', '/srv']);
      await startSyslog(lab, host, 'RSYSLOG_FileFormat');
    }
  },
  startHost(lab, host) {
    if (!SERVERS.includes(host.name)) return;
    const env = {
      HOME: '/srv',
      COUCHDB_ARGS_FILE: '/srv/vm.args',
      COUCHDB_INI_FILES: `${folder}/etc/default.ini /srv/local.ini`,
    };
    lab.start(host, intoSyslog('couchdb', [`${folder}/bin/couchdb`]), { log: null, user: 'daemon', env });
  },
  async ready(lab) {
    const [first, ...others] = MEMBERS;
    for (const name of SERVERS) await lab.until(`${name} answers`, () => http(lab, name, 'GET', ''));
    for (const name of others) http(lab, first, 'PUT', `_node/_local/_nodes/db@${name}`);
    const joined = (name) => JSON.parse(http(lab, name, 'GET', '_membership')).all_nodes.length === 4;
    await lab.until('four members', () => MEMBERS.every(joined));
    for (const database of ['_users', '_replicator', 'reports'])
      for (const name of [first, STANDBY]) http(lab, name, 'PUT', database);
    const [source, target] = [first, STANDBY].map((name) => ({
      url: `http://${name}:5984/reports`,
      auth: { basic: ADMIN },
    }));
    http(lab, first, 'PUT', '_replicator/to-dr', { source, target, continuous: true });
  },
  load: (lab) => lab.start(lab.host('tablet'), ['bash', '-c', REPORTS], { log: null }),
  scenarios: {
    'healthy-maintenance': planned(
      'docdb-22 put in maintenance mode, restarted in order and taken back; the database compacted',
      async (lab) => {
        const host = lab.host(full('docdb-22'));
        const mode = (value) =>
          http(lab, host.name, 'PUT', '_node/_local/_config/couchdb/maintenance_mode', value);
        mode('true');
        await lab.sleep(4);
        await stop(lab, host);
        lab.startHost(host);
        await lab.sleep(10);
        await lab.until('the end of maintenance', () => mode('false'));
        http(lab, MEMBERS[0], 'POST', 'reports/_compact');
      },
      { seconds: 4 },
    ),
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-node': cutOff(full('docdb-21'), { ...TIMES, seconds: 85, after: 22 }),
    'node-crash': crash(full('docdb-12'), TIMES),
    'node-pause': pause(full('docdb-22'), { ...TIMES, seconds: 80 }),
    'disk-full': fillDisk(full('docdb-21'), '/srv/data', { ...TIMES, seconds: 15 }),
    'crash-loop': {
      ...crashLoop(full('docdb-22'), {
        match: SERVER,
        times: 4,
        everySeconds: 7,
        spoil: (_lab, host) => run(host, ['chown', '-R', 'root', '/srv/data/couchdb']),
        mend: (_lab, host) => run(host, ['chown', '-R', 'daemon', '/srv/data/couchdb']),
      }),
      fault:
        'kill -9 on {culprits}, its files given to root: started 4 times in vain, later mended and started',
    },
    'file-limit': {
      ...TIMES,
      fault: 'a program leaks connections to {culprits}, which may have 128 files open; later it is stopped',
      pattern: 'connection-exhaustion',
      pick: full('docdb-12'),
      inject: (lab, [host]) => {
        lab.ask(host, ['sh', '-c', `prlimit --nofile=128 --pid $(pidof ${SERVER})`], { user: 'daemon' });
        lab.start(lab.host('tablet'), leak(host, 5984, 150), { log: null });
      },
      heal: (lab) => signal(lab.host('tablet'), 'SIGKILL', 'leak'),
    },
    'standby-password': {
      ...TIMES,
      fault: 'the password on {culprits} changed, not that of the replication to it; later changed back',
      pattern: 'tls-auth-failure',
      also: ['replication-lag'],
      pick: STANDBY,
      seconds: 45,
      inject: (lab) => http(lab, STANDBY, 'PUT', PASSWORD, 'handrail'),
      heal: (lab) => http(lab, STANDBY, 'PUT', PASSWORD, ADMIN.password, 'handrail'),
    },
  },
};

const REPORTS = `for i in $(seq 70); do for host in ${MEMBERS.join(' ')}; do
  url=http://${ADMIN.username}:${ADMIN.password}@$host:5984/reports/lift-$((n += 1))
  (curl -sf -m 6 -X PUT -d '{"passed":true}' $url && curl -s -m 6 $url) &
  sleep 0.9
done; done`;

function http(lab, name, method, path, body = {}, password = ADMIN.password) {
  const data = method === 'GET' ? [] : ['--json', JSON.stringify(body)];
  const url = `http://${ADMIN.username}:${password}@${name}:5984/${path}`;
  return lab.ask(lab.host('tablet'), ['curl', '-sf', '-m', '15', '-X', method, ...data, url]);
}

function configure(host) {
  const tls = `[{certfile,"${TLS.own}"},{keyfile,"${TLS.key}"},{cacertfile,"${TLS.authority}"},{verify,verify_peer}]`;
  writeFile(host, '/srv/dist.conf', `[{server,${tls}},{client,${tls}}].\n`);
  const machine = readFileSync(`${folder}/etc/vm.args`, 'utf8')
    .replace('\n-name couchdb@127.0.0.1', `\n-name db@${host.name}`)
    .replace('{127,0,0,1}', '{0,0,0,0}');
  const more =
    '-setcookie shaft\n-proto_dist inet_tls\n-ssl_dist_optfile /srv/dist.conf\n+sbwt none\n+sbwtdio none';
  writeFile(host, '/srv/vm.args', `${machine}\n${more}\n`);
  const settings = `[couchdb]
uuid = ${(host.name === STANDBY ? 'd4' : 'a7').repeat(16)}
database_dir = /srv/data/couchdb
view_index_dir = /srv/data/couchdb
[smoosh]
state_dir = /srv/data/couchdb
[cluster]
n = ${host.name === STANDBY ? 1 : 3}
q = 4
[chttpd]
bind_address = 0.0.0.0
[chttpd_auth]
secret = 41d7c09be35f8a62
[log]
writer = syslog
syslog_host = 127.0.0.1
level = info
[admins]
${ADMIN.username} = ${ADMIN.password}
`;
  writeFile(host, '/srv/local.ini', settings);
}
