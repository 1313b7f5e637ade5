// NATS as another team runs it: five servers that find each other through two seeds, by name and over TLS, with
// accounts, default timeouts and debug logs in files; lorries fill a work queue and a key-value bucket.
import { appendFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { certify, TLS } from '../certificates.mjs';
import { crash, cutOff, fillDisk, limit, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { signal, writeFile } from '../network.mjs';
import { stopBy, terminate } from '../operations.mjs';
import { churn } from '../rare-faults.mjs';

const HOSTS = ['ams-msg-01', 'ams-msg-02', 'rtm-msg-01', 'rtm-msg-02', 'utr-msg-01'];
const SEEDS = ['ams-msg-01', 'rtm-msg-01'];
const FLEET = ['/usr/bin/python3', fileURLToPath(new URL('../services/nats_fleet.py', import.meta.url))];
const LOG = '/srv/log/nats-server.log';
const STREAMS = [
  { name: 'positions', subjects: ['gps.*'], retention: 'workqueue', num_replicas: 5 },
  { name: 'KV_lorries', subjects: ['$KV.lorries.>'], max_msgs_per_subject: 5, num_replicas: 3 },
];
const CONSUMER = { stream_name: 'positions', config: { durable_name: 'eta', ack_policy: 'explicit' } };
const TIMES = { before: 22, seconds: 28, after: 16 };

export const system = {
  name: 'nats-b',
  packages: ['nats-server', 'openssl'],
  version: ['nats-server', '--version'],
  logFormat: '"[pid] 2006/01/02 15:04:05.000000 [LVL] message", with debug lines',
  async prepare(lab) {
    await lab.addHosts(['depot', ...HOSTS], { own: ['/srv'] });
    lab.shareNames();
    certify(lab);
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host);
      lab.collect(host, LOG, `${host.name}.log`);
      writeFile(host, LOG, '');
      if (lab.scenario.disk) smallDisk(host, '/srv/store', lab.scenario.disk);
      configure(host, TLS.own);
    }
  },
  startHost(lab, host) {
    if (HOSTS.includes(host.name))
      lab.start(host, ['sh', '-c', `exec nats-server -c /srv/server.conf 2>>${LOG}`], { log: null });
  },
  async ready(lab) {
    await lab.sleep(5);
    for (const stream of STREAMS)
      await lab.until(stream.name, () => api(lab, `STREAM.CREATE.${stream.name}`, stream));
    await lab.until('the consumer', () => api(lab, 'CONSUMER.DURABLE.CREATE.positions.eta', CONSUMER));
  },
  load(lab) {
    for (const hosts of [HOSTS, HOSTS.toReversed()]) startFleet(lab, 'track', ...hosts);
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach(HOSTS.slice(1, 4), { stop: stopBy('SIGUSR2'), settleSeconds: 9 }),
      before: TIMES.before,
    },
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-leader': cutOff(leader, { ...TIMES, seconds: 30, after: 20 }),
    'leader-crash': crash(leader, TIMES),
    'leader-pause': pause(leader, TIMES),
    'majority-lost': crash(['ams-msg-01', 'ams-msg-02', 'utr-msg-01'], {
      ...TIMES,
      pattern: 'quorum-loss',
      also: ['node-crash'],
    }),
    'expired-certificate': {
      ...TIMES,
      fault: '{culprits} restarted with an expired certificate for its routes, later with a good one',
      pattern: 'tls-auth-failure',
      also: ['certificate-rotation'],
      pick: 'rtm-msg-02',
      inject: (lab, [host]) => restartWith(lab, host, TLS.expired),
      heal: (lab, [host]) => restartWith(lab, host, TLS.own),
    },
    'disk-full': fillDisk('ams-msg-02', '/srv/store', { ...TIMES, disk: '96m' }),
    'file-limit': {
      ...TIMES,
      fault: 'a program leaks connections to {culprits}, which may have 96 files open; later it is stopped',
      pattern: 'connection-exhaustion',
      pick: 'rtm-msg-01',
      inject: (lab, [host]) => {
        limit(host, 'nofile', 96);
        startFleet(lab, 'leak', host.name);
      },
      heal: (lab) => signal(lab.host('depot'), 'SIGTERM', 'leak'),
    },
    'slow-consumer': {
      ...TIMES,
      fault: 'two subscribers at {culprits} read too slowly; it drops them, and what waits for them',
      pattern: 'message-loss',
      also: ['message-delay'],
      pick: 'ams-msg-02',
      notes: 'The subscribers have no log: the culprit is the server that they are connected to.',
      inject: (lab, [host]) => {
        for (const role of ['viewer', 'viewer', 'cameras']) startFleet(lab, role, host.name);
      },
      heal: (lab) => {
        for (const role of ['cameras', 'viewer']) signal(lab.host('depot'), 'SIGTERM', role);
      },
    },
    'leader-churn': churn(leader, 'stopped', { awaySeconds: 12, backSeconds: 5 }),
    'many-connections': {
      ...TIMES,
      fault: 'a program leaks connections to {culprits}, which allows 40 clients; later it is stopped',
      pattern: 'connection-exhaustion',
      pick: 'ams-msg-02',
      leadUp: (lab, [host]) => {
        appendFileSync(`${host.dir}/srv/server.conf`, 'max_connections: 40\n');
        signal(host, 'SIGHUP', 'nats-server');
        return lab.sleep(5);
      },
      inject: (lab, [host]) => startFleet(lab, 'leak', host.name),
      heal: (lab) => signal(lab.host('depot'), 'SIGTERM', 'leak'),
    },
  },
};

const startFleet = (lab, ...words) => lab.start(lab.host('depot'), [...FLEET, ...words], { log: null });

/** JetStream's answer; undefined when it is an error. */
const api = (lab, subject, body = {}) =>
  lab.ask(lab.host('depot'), [...FLEET, 'ask', HOSTS[0], subject, JSON.stringify(body)]);

/** The server that leads the work queue. */
function leader(lab) {
  return lab.until('a leader', () => JSON.parse(api(lab, 'STREAM.INFO.positions') ?? '{}').cluster?.leader);
}

async function restartWith(lab, host, certificate) {
  await terminate(lab, host);
  configure(host, certificate);
  await lab.startHost(host);
}

function configure(host, certificate) {
  const settings = `server_name: ${host.name}
server_tags: ["site:${host.name.split('-')[0]}"]
port: 14222
http_port: 18222
log_file: "${LOG}"
debug: true
jetstream { store_dir: /srv/store }
accounts {
  FLEET { jetstream: enabled, users: [{ user: fleet, password: diesel }] }
  SYS { users: [{ user: operator, password: spanner }] }
}
system_account: SYS
cluster {
  name: telematics-prod
  port: 16222
  advertise: "${host.name}:16222"
  routes: [${SEEDS.map((name) => `"nats-route://${name}:16222"`).join(', ')}]
  connect_retries: 120
  tls { cert_file: "${certificate}", key_file: "${TLS.key}", ca_file: "${TLS.authority}" }
}
`;
  writeFile(host, '/srv/server.conf', settings);
}
