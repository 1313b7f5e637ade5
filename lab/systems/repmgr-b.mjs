// repmgr as another team runs it: a primary, two standbys on slots and a witness, by full names, with TLS, passwords,
// default timeouts, PostgreSQL's logs as CSV with connections, and repmgrd's status lines; a ticket office writes.
import { certify, TLS } from '../certificates.mjs';
import { crash, cutOff, fillDisk, pause, planned, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const full = (name) => `${name}.db.teatro.example`;
const HOSTS = ['mad-sql-1', 'mad-sql-2', 'bcn-sql-1', 'vlc-witness'].map(full);
const [PRIMARY, NEAR, FAR, WITNESS] = HOSTS;
const BIN = '/usr/lib/postgresql/15/bin';
const DATA = '/srv/pg/data';
const AS = {
  user: 'postgres',
  seconds: 60,
  env: { HOME: '/srv', PGUSER: 'repmgr', PGPASSWORD: 'telon', PGHOST: '/srv' },
};
const TIMES = { before: 18, seconds: 30, after: 18 };

export const system = {
  name: 'repmgr-b',
  packages: ['postgresql-15', 'repmgr', 'openssl'],
  version: [`${BIN}/postgres`, '--version'],
  logFormat: 'PostgreSQL csvlog, with connections; repmgrd: "[time] [LEVEL] message"',
  async prepare(lab) {
    lab.usePrograms([BIN]);
    await lab.addHosts([...HOSTS, 'taquilla'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    certify(lab);
    for (const host of HOSTS.map(lab.host)) {
      smallDisk(host, '/srv/pg', '300m');
      writeFile(host, '/srv/repmgr.conf', repmgrSettings(host.name));
      shell(host, `mkdir /srv/log && install -m 600 ${TLS.key} /srv/key.pem`);
      lab.collect(host, '/srv/log', host.name);
      lab.node(host.name, host, `${host.name}/postgresql.csv`);
      if ([PRIMARY, WITNESS].includes(host.name)) create(host);
      else repmgr(host, `-h ${PRIMARY} -U repmgr -d repmgr standby clone --fast-checkpoint`);
      shell(host, START);
      const role = { [PRIMARY]: 'primary', [WITNESS]: `-h ${PRIMARY} witness` }[host.name] ?? 'standby';
      repmgr(host, `${role} register`);
    }
    sql(lab.host(PRIMARY), 'create table seats (id serial, holder text)');
  },
  startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    const daemon = 'repmgrd -f /srv/repmgr.conf --daemonize=false --no-pid-file';
    lab.start(host, ['sh', '-c', `pg_isready || ${START}; exec ${daemon}`], { ...AS, log: null });
  },
  load: (lab) => lab.start(lab.host('taquilla'), ['bash', '-c', SALES], { ...AS, log: null }),
  scenarios: {
    'healthy-maintenance': planned(
      'repmgrd paused, a standby restarted in order, a vacuum, repmgrd resumed',
      async (lab) => {
        repmgr(lab.host(PRIMARY), 'service pause');
        await stopBy('SIGTERM', 'repmgrd')(lab, lab.host(FAR));
        shell(lab.host(FAR), `pg_ctl -D ${DATA} stop`);
        await lab.sleep(5);
        lab.startHost(lab.host(FAR));
        await lab.sleep(8);
        sql(lab.host(PRIMARY), 'vacuum analyze');
        repmgr(lab.host(PRIMARY), 'service unpause');
      },
    ),
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'primary-crash': {
      ...crash(PRIMARY, { ...TIMES, seconds: 75, after: 5 }),
      fault: 'kill -9 all processes on {culprits}, the primary, which stays down',
      heal: () => {},
    },
    'isolate-primary': cutOff(PRIMARY, {
      ...TIMES,
      fault: 'link of {culprits} down until a standby is promoted, then up again: two primaries',
      seconds: 100,
      also: ['split-brain'],
    }),
    'standby-pause': pause(NEAR, { ...TIMES, seconds: 70 }),
    'disk-full': {
      ...fillDisk(FAR, '/srv/pg', { ...TIMES, also: ['node-crash'] }),
      fault: '/srv/pg of {culprits} filled to the last byte, later freed and its server started',
      heal: (_lab, [host]) => {
        run(host, ['rm', '/srv/pg/ballast']);
        shell(host, `pg_isready || ${START}`);
      },
    },
    'wrong-password': {
      ...TIMES,
      fault: '{culprits} given a wrong password for replication, later the right one',
      pattern: 'tls-auth-failure',
      also: ['replication-lag'],
      pick: NEAR,
      inject: (_lab, [host]) => edit(host, "s/^primary_conninfo.*[^']/& password=foyer/"),
      heal: (_lab, [host]) => edit(host, 's/ password=foyer//'),
    },
    'connection-limit': {
      ...TIMES,
      fault: 'a program takes all 40 connections of {culprits} and keeps them; later it is stopped',
      pattern: 'connection-exhaustion',
      pick: PRIMARY,
      inject: (lab) => {
        const hold = `for i in $(seq 42); do sleep 200 | psql -h ${PRIMARY} -U repmgr & sleep 0.1; done; wait`;
        lab.start(lab.host('taquilla'), ['bash', '-c', hold], { ...AS, log: null });
      },
      heal: (lab) => signal(lab.host('taquilla'), 'SIGTERM', 'sleep 200'),
    },
  },
};

const START = `pg_ctl -D ${DATA} -l /srv/startup.log start`;
const SALES = `for i in $(seq 150); do
  timeout 5 psql "host=${PRIMARY},${NEAR},${FAR} user=repmgr target_session_attrs=read-write connect_timeout=2" \\
    -c "insert into seats (holder) select md5(g::text) from generate_series(1, 200) g"
  sleep 1.5
done`;

const shell = (host, line, input) => run(host, ['sh', '-c', line], { ...AS, input });
const repmgr = (host, words) => shell(host, `repmgr -f /srv/repmgr.conf ${words}`);
const sql = (host, statement) => run(host, ['psql', '-U', 'repmgr', '-c', statement], AS);

function edit(host, change) {
  run(host, ['sed', '-i', change, `${DATA}/postgresql.auto.conf`], AS);
  shell(host, `pg_ctl -D ${DATA} reload`);
}

function create(host) {
  writeFile(host, '/srv/password', AS.env.PGPASSWORD);
  shell(host, `initdb -D ${DATA} -N -U repmgr -A scram-sha-256 --pwfile /srv/password`);
  shell(host, `echo 'create database repmgr' | postgres --single -D ${DATA} postgres`);
  shell(host, `echo 'hostssl all,replication all samenet scram-sha-256' >> ${DATA}/pg_hba.conf`);
  shell(host, `cat >> ${DATA}/postgresql.conf`, POSTGRES);
}

const POSTGRES = `listen_addresses = '*'
unix_socket_directories = '/srv'
max_connections = 40
shared_buffers = 32MB
shared_preload_libraries = 'repmgr'
ssl = on
ssl_cert_file = '${TLS.own}'
ssl_key_file = '/srv/key.pem'
logging_collector = on
log_destination = 'csvlog'
log_directory = '/srv/log'
log_filename = 'postgresql.log'
log_file_mode = 0644
log_connections = on
log_disconnections = on
log_replication_commands = on
`;

const repmgrSettings = (name) => `node_id=${101 + HOSTS.indexOf(name)}
node_name='${name.split('.')[0]}'
conninfo='host=${name} user=repmgr dbname=repmgr sslmode=require connect_timeout=2 tcp_user_timeout=10000'
data_directory='${DATA}'
pg_bindir='${BIN}'
priority=${name === FAR ? 50 : 100}
use_replication_slots=yes
failover=automatic
primary_visibility_consensus=true
connection_check_type=query
promote_command='repmgr standby promote -f /srv/repmgr.conf --log-to-file'
follow_command='repmgr standby follow -f /srv/repmgr.conf --log-to-file --upstream-node-id=%n'
log_file='/srv/log/repmgrd.log'
log_status_interval=20
`;
