// RabbitMQ as another team runs it: five nodes with long names that pause in a minority, with the default tick time,
// TLS and a user for the clients, quorum queues, and logs in JSON files; a parcel service publishes its scans.
import { fileURLToPath } from 'node:url';
import { certify, TLS } from '../certificates.mjs';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const HOSTS = ['bus-7fk2.az-a', 'bus-q9xd.az-a', 'bus-m4tw.az-b', 'bus-z8hc.az-b', 'bus-c3vn.az-c'].map(
  (name) => `${name}.parcels.internal`,
);
const CLIENT = 'sorting';
const PARCELS = fileURLToPath(new URL('../services/amqp_parcels.py', import.meta.url));
const LOG = '/srv/log/broker.json';
const USER = 'daemon';
const TIMES = { before: 22, seconds: 28, after: 16 };
/** The nodes take up to 75 s to give up on one that is silent. */
const LONG = { ...TIMES, seconds: 80, after: 25 };
const stop = stopBy('SIGTERM', 'beam');

export const system = {
  name: 'rabbitmq-b',
  packages: ['rabbitmq-server', 'python3-pika', 'openssl'],
  version: ['dpkg-query', '-W', 'rabbitmq-server'],
  logFormat: "RabbitMQ's JSON formatter: time, level, msg, domain, pid",
  async prepare(lab) {
    lab.usePrograms(['/usr/lib/rabbitmq/bin']);
    await lab.addHosts([CLIENT, ...HOSTS], { own: ['/srv'], reaps: true });
    lab.shareNames();
    certify(lab);
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host);
      lab.collect(host, LOG, `${host.name}.log`);
      if (lab.scenario.disk) smallDisk(host, '/srv/data', lab.scenario.disk);
      writeFile(host, '/srv/rabbitmq.conf', SETTINGS + (lab.scenario.settings ?? ''));
      writeFile(host, '/srv/plugins', '[].');
      writeFile(host, '/srv/.erlang.cookie', 'PARCELSPROD', 0o400);
      useCertificate(host, TLS.own);
      run(host, ['chown', '-R', USER, '/srv']);
    }
  },
  async startHost(lab, host) {
    if (host.name === CLIENT) return;
    lab.start(host, ['rabbitmq-server'], { log: null, ...as(host) });
    // A new cluster is formed node by node.
    if (!lab.formed) await lab.until(`${host.name} listens`, () => listens(host), 60);
  },
  ready(lab) {
    lab.formed = true;
  },
  async load(lab) {
    startParcels(lab, 'scanner', HOSTS.slice(1));
    await lab.sleep(2);
    startParcels(lab, 'scanner', HOSTS.toReversed());
    startParcels(lab, 'tracker', [...HOSTS.slice(2), HOSTS[0]]);
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach(HOSTS.slice(1, 3), { stop: drainAndStop, settleSeconds: 14 }),
      before: TIMES.before,
      after: 10,
    },
    'healthy-steady': planned('a steady load', () => {}, { ...TIMES, seconds: 15 }),
    'isolate-leader': cutOff(HOSTS[1], LONG),
    'leader-crash': crash(HOSTS[1], { ...TIMES, after: 20 }),
    'leader-pause': pause(HOSTS[1], { ...TIMES, match: 'beam' }),
    'majority-lost': crash([HOSTS[0], HOSTS[1], HOSTS[3]], {
      ...TIMES,
      after: 35,
      pattern: 'quorum-loss',
      also: ['node-crash'],
    }),
    'disk-full': fillDisk(HOSTS[0], '/srv/data', { ...TIMES, disk: '200m' }),
    'memory-alarm': {
      ...TIMES,
      fault:
        'a program fills a queue on {culprits}, which may use 220 MB of memory; later the queue is deleted',
      pattern: 'memory-exhaustion',
      pick: HOSTS[3],
      settings: 'vm_memory_high_watermark.absolute = 220MB\nvm_memory_high_watermark_paging_ratio = 0.99\n',
      inject: (lab, [host]) => startParcels(lab, 'labels', [host.name]),
      heal: (lab, [host]) => {
        signal(lab.host(CLIENT), 'SIGTERM', 'labels');
        run(host, ['rabbitmqctl', 'delete_queue', '-p', 'parcels', 'labels'], as(host));
      },
    },
    'expired-certificate': {
      ...TIMES,
      fault: '{culprits} given an expired certificate and its clients disconnected, later a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: HOSTS[4],
      inject: (lab, [host]) => {
        reloadCertificate(host, TLS.expired);
        run(
          host,
          ['rabbitmqctl', 'close_all_connections', '-p', 'parcels', 'certificate rotation'],
          as(host),
        );
        startParcels(lab, 'scanner', [host.name]);
      },
      heal: (_lab, [host]) => reloadCertificate(host, TLS.own),
    },
  },
};

const SETTINGS = `cluster_name = parcels-prod
cluster_formation.peer_discovery_backend = classic_config
${HOSTS.map((name, i) => `cluster_formation.classic_config.nodes.${i + 1} = broker@${name}`).join('\n')}
cluster_partition_handling = pause_minority
listeners.tcp = none
listeners.ssl.default = 5671
ssl_options.cacertfile = ${TLS.authority}
ssl_options.certfile = /srv/tls/broker.pem
ssl_options.keyfile = ${TLS.key}
default_vhost = parcels
default_user = sorting
default_pass = conveyor
log.console = false
log.file = ${LOG}
log.file.level = info
log.file.formatter = json
`;

/** The user and the environment of the broker and its tools on a host. */
const as = (host) => ({
  user: USER,
  env: {
    HOME: '/srv',
    LANG: 'C.UTF-8',
    RABBITMQ_NODENAME: `broker@${host.name}`,
    RABBITMQ_USE_LONGNAME: 'true',
    RABBITMQ_DIST_PORT: '35197',
    RABBITMQ_CONFIG_FILE: '/srv/rabbitmq',
    RABBITMQ_MNESIA_BASE: '/srv/data',
    RABBITMQ_LOG_BASE: '/srv/log',
    RABBITMQ_ENABLED_PLUGINS_FILE: '/srv/plugins',
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '+sbwt none +sbwtdcpu none +sbwtdio none',
  },
});

const listens = (host) => run(host, ['ss', '-Hltn', 'sport = 5671']) !== '';
const useCertificate = (host, certificate) => run(host, ['cp', certificate, '/srv/tls/broker.pem']);

function reloadCertificate(host, certificate) {
  useCertificate(host, certificate);
  run(host, ['rabbitmqctl', 'eval', 'ssl:clear_pem_cache().'], as(host));
}

function startParcels(lab, role, hosts) {
  lab.start(lab.host(CLIENT), ['/usr/bin/python3', PARCELS, role, ...hosts], { log: null });
}

async function drainAndStop(lab, host) {
  run(host, ['rabbitmq-upgrade', 'drain'], { seconds: 60, ...as(host) });
  await stop(lab, host);
}
