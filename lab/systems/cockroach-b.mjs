// CockroachDB as another team runs it: five nodes in three zones, by full names, SQL on a port of its own with
// passwords, and its own log files (a folder a node, a new file at each start); a depot that books pallets.
import { cpSync } from 'node:fs';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, pause, planned, slowDisk } from '../faults.mjs';
import { forgetNames, recallNames } from '../names.mjs';
import { pidsOn, run, signal } from '../network.mjs';

const HOSTS = ['a-01', 'a-02', 'b-01', 'b-02', 'c-01'].map((place) => `crdb-${place}.wms.osprey.internal`);
const CERTS = '--certs-dir=/srv/certs';
const NO_REPORTS = {
  COCKROACH_SKIP_ENABLING_DIAGNOSTIC_REPORTING: 'true',
  COCKROACH_SKIP_UPDATE_CHECK: 'true',
};
const SCHEMA = [
  'CREATE DATABASE wms',
  'CREATE TABLE pallets (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), label STRING)',
  "CREATE USER depot WITH PASSWORD 'forklift'",
  'GRANT ALL ON pallets TO depot',
];
const DEPOT = `for server in ${HOSTS.join(' ')}; do for i in $(seq 60); do
  for j in $(seq 20); do echo "INSERT INTO pallets (label) VALUES (repeat('$i-$j', 900));"; sleep 1; done |
    timeout 30 psql "postgres://depot:forklift@$server:5432/wms?sslmode=require&connect_timeout=5"
done & done; wait`;
const TIMES = { before: 20, seconds: 32, after: 20 };

export const system = {
  name: 'cockroach-b',
  packages: ['conda-forge::go-cockroach', 'postgresql-client'],
  version: ['cockroach', 'version'],
  logFormat: 'CockroachDB log files with their headers, one for each start',
  async prepare(lab) {
    lab.usePrograms([`${installFromConda('go-cockroach')}/bin`]);
    await lab.addHosts([...HOSTS, 'depot'], { own: ['/srv'] });
    lab.shareNames();
    const depot = lab.host('depot');
    certify(depot, 'create-ca');
    certify(depot, 'create-client', 'root');
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host, host.name);
      lab.collect(host, '/srv/log', host.name);
      cpSync(`${depot.dir}/srv`, `${host.dir}/srv`, { recursive: true });
      certify(host, 'create-node', host.name, host.ip);
    }
    // Only the main logs are kept: no links to them, no heap profiles, no statistics of the storage engine.
    const { copyLogs } = lab;
    lab.copyLogs = () => {
      for (const host of HOSTS.map(lab.host))
        run(host, ['find', '/srv/log', '-mindepth', '1', '!', '-name', 'cockroach.crdb-*', '-delete']);
      copyLogs();
    };
  },
  startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    const places = [CERTS, '--store=/srv/store', '--log-dir=/srv/log', '--sql-addr=:5432'];
    const cluster = [`--advertise-addr=${host.name}:26357`, '--listen-addr=:26357', '--max-offset=250ms'];
    const join = `--join=${[HOSTS[0], HOSTS[2], HOSTS[4]].map((name) => `${name}:26357`)}`;
    const zone = `--locality=region=north,zone=${host.name.split('-')[1]}`;
    lab.start(host, ['cockroach', 'start', ...places, ...cluster, join, zone], {
      log: null,
      env: NO_REPORTS,
    });
  },
  async ready(lab) {
    await lab.sleep(3);
    await lab.until('the cluster is founded', () => client(lab, 26357, 'init'));
    await lab.sleep(8);
    for (const statement of SCHEMA) await lab.until(statement, () => sql(lab, statement));
    const few = 'SELECT count(*) FROM crdb_internal.ranges_no_leases WHERE array_length(replicas, 1) < 3';
    await lab.until('three copies of each range', () => sql(lab, few)?.endsWith('\n0'), 90);
    await lab.sleep(10);
  },
  load: (lab) => lab.start(lab.host('depot'), ['sh', '-c', DEPOT], { log: null }),
  scenarios: {
    'healthy-maintenance': planned(
      'certificates reloaded on all, an index made, then one node drained and restarted',
      async (lab) => {
        for (const host of HOSTS.map(lab.host)) signal(host, 'SIGHUP');
        sql(lab, 'CREATE INDEX ON pallets (label)');
        await lab.sleep(10);
        await restart(lab, lab.host(HOSTS[3]));
      },
      TIMES,
    ),
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-node': cutOff(HOSTS[4], TIMES),
    'node-crash': crash(HOSTS[1], TIMES),
    'node-pause': pause(HOSTS[2], TIMES),
    'majority-lost': crash(HOSTS.slice(2), {
      ...TIMES,
      pattern: 'quorum-loss',
      also: ['node-crash'],
      seconds: 45,
    }),
    'slow-disk': slowDisk(HOSTS[0], { ...TIMES, also: ['latency-spike'], seconds: 60 }),
    'names-unknown': {
      ...TIMES,
      fault: '{culprits} cannot resolve the names of the other nodes and is restarted; later it can again',
      pattern: 'dns-failure',
      pick: HOSTS[1],
      inject: (lab, [host]) => {
        forgetNames(host);
        return restart(lab, host);
      },
      heal: (_lab, [host]) => recallNames(host),
    },
    'wrong-certificate': {
      ...TIMES,
      fault:
        '{culprits} restarted with a certificate made out to another name, later killed and started with a right one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: HOSTS[3],
      inject: (lab, [host]) => {
        certify(host, 'create-node', '--overwrite', host.name.replace('wms', 'staging'));
        return restart(lab, host);
      },
      heal: (lab, [host]) => {
        certify(host, 'create-node', '--overwrite', host.name, host.ip);
        signal(host, 'SIGKILL');
        return restart(lab, host);
      },
    },
  },
};

const certify = (host, ...words) => run(host, ['cockroach', 'cert', ...words, CERTS, '--ca-key=/srv/ca.key']);

const client = (lab, port, ...words) =>
  lab.ask(lab.host('depot'), ['cockroach', ...words, CERTS, `--host=${HOSTS[0]}:${port}`]);

const sql = (lab, statement) => client(lab, 5432, 'sql', '-d', 'wms', '-e', statement);

/** A node hands over its leases before it ends; one that cannot is killed after 30 s. */
async function restart(lab, host) {
  signal(host, 'SIGTERM');
  for (let i = 0; i < 60 && pidsOn(host).length > 0; i += 1) await lab.sleep(0.5);
  if (pidsOn(host).length > 0) lab.say(`${host.name} did not stop in time: SIGKILL`);
  signal(host, 'SIGKILL');
  await lab.sleep(1);
  lab.startHost(host);
}
