// NATS: three servers with a replicated JetStream stream, a shop that publishes orders and waits for their acks.

import { fileURLToPath } from 'node:url';
import { certify, TLS } from '../certificates.mjs';
import {
  edited,
  failsAgain,
  failsOnce,
  inSteps,
  misconfigured,
  portTaken,
  restartedTooFast,
  wiped,
} from '../changes.mjs';
import { rotAtRest } from '../damage.mjs';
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
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { lateMember, majorityAbsent, walledOff, wrongSecret } from '../first-start.mjs';
import { blockPorts, losePackets, reboot, reject, starve } from '../grey-faults.mjs';
import { sameId } from '../identity.mjs';
import { outOfMemory } from '../limits.mjs';
import { byNames, namesLost } from '../names.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import { fullRestart, maintenance, staggeredStart, stopBy } from '../operations.mjs';
import { churn } from '../rare-faults.mjs';
import { killedByProbe, restartedInVain, wrongOneRestarted } from '../responses.mjs';
import { allKilled, briefCrash, briefIsolate, duringRestart, successorCrash } from '../timings.mjs';

const HOSTS = ['nats-a', 'nats-b', 'nats-c'];
const CLIENT = ['/usr/bin/python3', fileURLToPath(new URL('../services/nats_client.py', import.meta.url))];
const STREAM = { name: 'ORDERS', subjects: ['orders.*'], num_replicas: 3, storage: 'file' };
const RETURNS = { ...STREAM, name: 'RETURNS', subjects: ['returns.*'] };

/** The server sends its clients away, hands over what it leads, and ends. */
const lameDuck = stopBy('SIGUSR2');

/** The system, without scenarios, with a server on each of `hosts`; `stream` overrides settings of the stream. */
export const natsOn = (hosts, stream = {}) => ({
  packages: ['nats-server'],
  version: ['nats-server', '--version'],
  logFormat: '"[pid] 2006/01/02 15:04:05.000000 [LVL] message"; Python logging of the client',
  async prepare(lab) {
    lab.members = hosts;
    await lab.addHosts([...hosts, 'client'], { own: ['/srv'] });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    for (const host of hosts.map(lab.host)) {
      if (lab.scenario.disk) smallDisk(host, '/srv/js', lab.scenario.disk);
      // A server does not ping a route that it writes to: the kernel has to give a dead one up, in some 13 s.
      run(host, ['sysctl', 'net.ipv4.tcp_retries2=5']);
      configure(lab, host);
    }
  },
  startHost(lab, host) {
    if (hosts.includes(host.name)) lab.start(host, ['nats-server', '-c', '/srv/nats.conf']);
  },
  async ready(lab) {
    await lab.sleep(6);
    await lab.until('the stream', () =>
      api(lab, 'STREAM.CREATE.ORDERS', JSON.stringify({ ...STREAM, ...stream })),
    );
  },
  load: (lab) => startClient(lab, 'publish', ...hosts),
});

export const system = {
  ...natsOn(HOSTS),
  name: 'nats',
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { settleSeconds: 10 }),
    'healthy-lame-duck': restartEach(['nats-a', 'nats-b'], {
      settleSeconds: 12,
      stop: (lab, host) => {
        signal(host, 'SIGUSR2');
        return lab.until(`the end of ${host.name}`, () => pidsOn(host).length === 0);
      },
    }),
    'healthy-step-down': planned(
      'the leader of the stream asked to step down, the stream purged, the settings reloaded',
      async (lab) => {
        for (const subject of ['STREAM.LEADER.STEPDOWN.ORDERS', 'STREAM.PURGE.ORDERS']) {
          api(lab, subject);
          await lab.sleep(8);
        }
        for (const name of HOSTS) signal(lab.host(name), 'SIGHUP');
      },
    ),
    'isolate-server': cutOff('nats-b', { seconds: 35, after: 30 }),
    'node-crash': crash('nats-c', { match: 'nats-server', seconds: 25 }),
    'one-way': oneWay('nats-b', ['nats-a', 'nats-c'], { also: ['network-partition'], seconds: 35 }),
    'quorum-loss': {
      ...crash(['nats-b', 'nats-c'], { match: 'nats-server', also: ['node-crash'], seconds: 25 }),
      pattern: 'quorum-loss',
    },
    'leader-pause': pause(leader, { seconds: 40 }),
    'cut-pair': cutPair('nats-a', 'nats-c', {
      also: ['network-partition', 'leader-election-churn'],
      culpritsAccepted: ['nats-a', 'nats-c'],
      seconds: 40,
    }),
    flapping: flap(leader, {
      times: 4,
      downSeconds: 20,
      upSeconds: 9,
      also: ['network-partition', 'leader-election-churn'],
    }),
    'disk-full': fillDisk(leader, '/srv/js', { disk: '64m', seconds: 30 }),
    'crash-loop': crashLoop('nats-b', {
      spoil: (_lab, host) => run(host, ['sh', '-c', 'cd /srv/js && mv jetstream good && touch jetstream']),
      mend: (_lab, host) => run(host, ['sh', '-c', 'cd /srv/js && rm jetstream && mv good jetstream']),
    }),
    'max-connections': {
      fault: 'the client starts 16 more publishers at {culprits}, which allows 12 connections',
      pattern: 'connection-exhaustion',
      pick: 'nats-b',
      culpritsAccepted: ['nats-b', 'client'],
      settings: 'max_connections: 12\n',
      inject: (lab, [host]) => {
        for (let i = 0; i < 16; i += 1) startClient(lab, 'publish', host.ip);
      },
      heal: (lab, [host]) => signal(lab.host('client'), 'SIGTERM', `publish ${host.ip}`),
    },
    'wrong-route-password': {
      fault: '{culprits} restarted with a wrong password for its routes, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'nats-c',
      inject: (lab, [host]) => restartWith(lab, host, 'wrong'),
      heal: (lab, [host]) => restartWith(lab, host, 'right'),
    },
    'slow-consumer': {
      fault:
        'a subscriber on {culprits} reads too slowly; nats-b drops it, and what waits for it, again and again',
      pattern: 'message-loss',
      also: ['message-delay'],
      pick: 'client',
      culpritsAccepted: ['client', 'nats-b'],
      settings: 'max_pending: 4MB\nwrite_deadline: "2s"\n',
      seconds: 40,
      inject: (lab) => {
        for (const role of ['prices', 'display']) startClient(lab, role, 'nats-b');
      },
      heal: (lab) => signal(lab.host('client'), 'SIGTERM', 'display'),
    },
    'healthy-full-restart': fullRestart(HOSTS, { stop: lameDuck, isUp: leader }),
    'healthy-staggered-start': staggeredStart(HOSTS),
    'healthy-member-maintenance': maintenance('nats-b', { stop: lameDuck }),
    'damaged-data': rotAtRest('nats-b', "the stream's messages and its description", {
      where: () => ({
        files: '/srv/js/jetstream/*/streams/ORDERS/msgs/*.blk /srv/js/jetstream/*/streams/ORDERS/meta.inf',
      }),
    }),
    'port-taken': failsOnce('nats-c', portTaken(4222), { match: 'nats-server' }),
    'setting-mistyped': failsAgain('nats-b', edited('/srv/nats.conf', 'max_file_store', 'max_files_store')),
    'other-cluster': misconfigured(
      'nats-c',
      wiped('/srv/js', edited('/srv/nats.conf', 'name: shop', 'name: staging')),
      { pattern: 'cluster-id-mismatch', also: ['network-partition', 'membership-flapping'] },
    ),
    'restarted-too-fast': restartedTooFast(['nats-b', 'nats-c'], { stop: lameDuck }),
    'healthy-streams-changed': inSteps(
      'a stream and a consumer made, changed and deleted; one name mistyped',
      (lab, [subject, body]) => api(lab, subject, body && JSON.stringify(body)),
      [
        ['STREAM.CREATE.RETURNS', RETURNS],
        [
          'CONSUMER.DURABLE.CREATE.RETURNS.desk',
          { stream_name: 'RETURNS', config: { durable_name: 'desk', ack_policy: 'explicit' } },
        ],
        ['STREAM.UPDATE.RETURNS', { ...RETURNS, max_msgs: 1000 }],
        ['STREAM.DELETE.RETRUNS'],
        ['STREAM.DELETE.RETURNS'],
        ['STREAM.CREATE.RETURNS', RETURNS],
      ],
    ),
    'healthy-log-rotated': planned(
      'the log level debug for 10 s by two reloads, then the logs rotated',
      debugAndRotate,
      { settings: 'log_file: /srv/nats.log\ndebug: false\n' },
    ),
    'packet-loss': losePackets(leader, 60),
    rejected: reject('nats-c', HOSTS, 'icmp-host-prohibited'),
    'peer-port-blocked': blockPorts('nats-a', [6222]),
    'cpu-starved': starve(leader, 0.1),
    'machine-rebooted': reboot(leader),
    'isolate-restarted-in-vain': restartedInVain(cutOff('nats-b'), { waitSeconds: 20 }),
    'pause-killed-by-probe': killedByProbe(pause(leader)),
    'crash-wrong-one-restarted': wrongOneRestarted(crash('nats-c'), HOSTS, { also: ['quorum-loss'] }),
    'from-start-isolate': walledOff('nats-c'),
    'from-start-alone': majorityAbsent(['nats-b', 'nats-c']),
    'from-start-wrong-password': wrongSecret('nats-b', {
      what: 'the password of the routes is wrong',
      make: (lab, host) => configure(lab, host, 'wrong'),
    }),
    'healthy-late-member': lateMember('nats-c', 30, { patience: 40 }),
    'brief-isolate': briefIsolate(leader, 10),
    'brief-crash': briefCrash(leader),
    'pause-during-restart': duringRestart(pause(leader), HOSTS, { settleSeconds: 10 }),
    'successor-crash': successorCrash(leader),
    'all-killed': allKilled(HOSTS),
    'leader-churn': churn(leader, 'stopped', { awaySeconds: 11, backSeconds: 3 }),
    'memory-store-full': {
      fault:
        'prices are kept in a stream in memory without a limit, until the 64 MB that {culprits} allow are used; later it is deleted',
      pattern: 'memory-exhaustion',
      pick: HOSTS,
      seconds: 30,
      inject: (lab) => {
        api(
          lab,
          'STREAM.CREATE.PRICES',
          JSON.stringify({ ...STREAM, name: 'PRICES', subjects: ['prices'], storage: 'memory' }),
        );
        for (const name of HOSTS) startClient(lab, 'prices', name);
      },
      heal: (lab) => {
        signal(lab.host('client'), 'SIGTERM', 'prices');
        api(lab, 'STREAM.DELETE.PRICES');
      },
    },
    'stream-limit': {
      fault:
        'the stream, led by {culprits}, is limited to 50 messages and discards new ones; the shop does not send them again',
      pattern: 'message-loss',
      pick: leader,
      culpritsAccepted: [...HOSTS, 'client'],
      seconds: 25,
      inject: (lab) =>
        api(lab, 'STREAM.UPDATE.ORDERS', JSON.stringify({ ...STREAM, max_msgs: 50, discard: 'new' })),
      heal: (lab) => api(lab, 'STREAM.UPDATE.ORDERS', JSON.stringify(STREAM)),
    },
    'disk-io-errors': failingDisk(leader, '/srv/js'),
    'out-of-memory': outOfMemory(
      'nats-b',
      10,
      (lab) => {
        api(
          lab,
          'STREAM.CREATE.PRICES',
          JSON.stringify({
            ...STREAM,
            name: 'PRICES',
            subjects: ['prices'],
            storage: 'memory',
            max_bytes: 50e6,
          }),
        );
        lab.start(lab.host('client'), ['timeout', '22', ...CLIENT, 'prices', 'nats-a']);
      },
      { match: 'nats-server' },
    ),
    'unknown-name': namesLost('nats-c', { setUp: byNames(HOSTS, '/srv/nats.conf') }),
    'routes-with-tls': misconfigured(
      'nats-b',
      edited(
        '/srv/nats.conf',
        'name: shop',
        `name: shop, tls { cert_file: "${TLS.own}", key_file: "${TLS.key}", ca_file: "${TLS.authority}" }`,
      ),
      {
        pattern: 'tls-auth-failure',
        also: ['version-skew'],
        notes: 'One server speaks TLS on its routes, the others do not: a protocol setting, not a version.',
        setUp: certify,
        seconds: 25,
      },
    ),
    'same-id': sameId(
      'nats-c',
      'nats-b',
      edited('/srv/nats.conf', 'server_name: nats-c', 'server_name: nats-b'),
      { also: ['membership-flapping'] },
    ),
  },
};

const startClient = (lab, ...words) => lab.start(lab.host('client'), [...CLIENT, ...words]);

/** JetStream's answer; undefined when it is an error. */
const api = (lab, subject, body = '') =>
  lab.ask(lab.host('client'), [...CLIENT, 'request', lab.members[0], `$JS.API.${subject}`, body]);

/** The name of the server that leads the stream. */
export function leader(lab) {
  return lab.until(
    'a leader of the stream',
    () => JSON.parse(api(lab, 'STREAM.INFO.ORDERS') ?? '{}').cluster?.leader,
  );
}

async function restartWith(lab, host, password) {
  await stopGently(host);
  configure(lab, host, password);
  await lab.startHost(host);
}

function configure(lab, host, password = 'right') {
  const routes = lab.members
    .filter((name) => name !== host.name)
    .map((name) => `"nats://route:${password}@${lab.host(name).ip}:6222"`);
  const settings = `server_name: ${host.name}
listen: 0.0.0.0:4222
ping_interval: "2s"
lame_duck_grace_period: "3s"
lame_duck_duration: "30s"
jetstream { store_dir: /srv/js, max_file_store: 1GB, max_memory_store: 64MB }
cluster {
  name: shop
  listen: 0.0.0.0:6222
  authorization { user: route, password: ${password} }
  routes: [${routes.join(', ')}]
}
${lab.scenario.settings}`;
  writeFile(host, '/srv/nats.conf', settings);
}

async function debugAndRotate(lab) {
  const hosts = HOSTS.map(lab.host);
  for (const debug of [true, false]) {
    for (const host of hosts) {
      run(host, ['sed', '-i', `s/^debug: .*/debug: ${debug}/`, '/srv/nats.conf']);
      signal(host, 'SIGHUP');
    }
    await lab.sleep(10);
  }
  for (const host of hosts) {
    run(host, ['mv', '/srv/nats.log', '/srv/nats.log.1']);
    signal(host, 'SIGUSR1');
    for (const end of ['log', 'log.1']) lab.collect(host, `/srv/nats.${end}`, `${host.name}.${end}`);
  }
}
