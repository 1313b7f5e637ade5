// RabbitMQ: three nodes in a cluster.

import { fileURLToPath } from 'node:url';
import {
  clientRedeployed,
  edited,
  failsAgain,
  failsOnce,
  hardened,
  inSteps,
  portTaken,
} from '../changes.mjs';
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
  stopGently,
} from '../faults.mjs';
import { absent, lateMember, unresolved, walledOff, wrongSecret } from '../first-start.mjs';
import { blockPorts, losePackets, reboot, reject } from '../grey-faults.mjs';
import { replaced } from '../identity.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { decommission, fullRestart, plannedOn, stopBy } from '../operations.mjs';
import { churn } from '../rare-faults.mjs';
import { allRestarted, fenced, killedByProbe, restartedInVain, wrongOneRestarted } from '../responses.mjs';
import { allFrozen, allKilled, briefPause, duringRestart } from '../timings.mjs';

const HOSTS = ['mq1', 'mq2', 'mq3'];
const CLIENT = fileURLToPath(new URL('../services/amqp_client.py', import.meta.url));
const QUORUM = '[{<<"x-queue-type">>,longstr,<<"quorum">>}]';
const FIRST_START = { patience: 25, seconds: 65 };
const AS = {
  user: 'daemon',
  env: {
    HOME: '/srv',
    RABBITMQ_CONFIG_FILE: '/srv/rabbitmq',
    RABBITMQ_MNESIA_BASE: '/srv/mnesia',
    RABBITMQ_LOG_BASE: '/srv/log',
    RABBITMQ_LOGS: '-',
    RABBITMQ_ENABLED_PLUGINS_FILE: '/srv/plugins',
    LANG: 'C.UTF-8',
  },
};

/** The system, without scenarios, with a node on each of `hosts` (mq1, mq2…); `queue` holds the arguments of the queue. */
export const rabbitmqOn = (hosts, queue = QUORUM) => ({
  packages: ['rabbitmq-server', 'python3-pika'],
  version: ['dpkg-query', '-W', 'rabbitmq-server'],
  logFormat: 'rabbitmq: "time [level] <pid> message"',
  async prepare(lab, programs = ['/usr/lib/rabbitmq/bin']) {
    lab.usePrograms(programs);
    await lab.addHosts([...hosts, 'client'], { own: ['/srv', '/var/lib/rabbitmq', '/var/log/rabbitmq'] });
    lab.shareNames();
    for (const host of hosts.map((name) => lab.host(name))) {
      if (lab.scenario.disk) smallDisk(host, '/srv/mnesia', lab.scenario.disk);
      const peers = hosts
        .map((name, i) => `cluster_formation.classic_config.nodes.${i + 1} = rabbit@${name}\n`)
        .join('');
      writeFile(
        host,
        '/srv/rabbitmq.conf',
        `cluster_formation.peer_discovery_backend = classic_config\n${peers}net_ticktime = 10\nlog.console = true\nlog.console.level = info\ncluster_partition_handling = ${lab.scenario.handling ?? 'ignore'}\nloopback_users = none\n${lab.scenario.settings ?? ''}`,
      );
      writeFile(host, '/srv/.erlang.cookie', 'LABCOOKIE', 0o400);
      writeFile(host, '/srv/plugins', '[].');
      for (const path of ['/var/lib/rabbitmq', '/srv'])
        writeFile(host, `${path}/.erlang.cookie`, 'LABCOOKIE', 0o400);
      run(host, ['chown', '-R', AS.user, '/srv', '/var/lib/rabbitmq', '/var/log/rabbitmq']);
      lab.node(host.name, host);
    }
    lab.node('client', lab.host('client'));
  },
  async startHost(lab, host) {
    if (host.name === 'client') return;
    lab.start(host, ['rabbitmq-server'], AS);
    await lab.sleep(host.name === 'mq1' ? 6 : 1);
  },
  async ready(lab) {
    const running = () =>
      control(lab, 'cluster_status --formatter json')?.match(/"running_nodes":\[[^\]]*\]/)?.[0] ?? '';
    await lab.until('all nodes running', () => running().split(',').length === hosts.length, 50);
    control(
      lab,
      `eval rabbit_amqqueue:declare({resource,<<"/">>,queue,<<"orders">>},true,false,${lab.scenario.queue ?? queue},none,<<"lab">>).`,
    );
  },
  load(lab) {
    startClient(lab, 'publisher', 'mq1');
    if (lab.scenario.consumer !== null) startClient(lab, lab.scenario.consumer ?? 'consumer', 'mq2');
  },
});

export const system = {
  ...rabbitmqOn(HOSTS),
  name: 'rabbitmq',
  scenarios: {
    'healthy-rolling-restart': restartEach(['mq2', 'mq3'], { settleSeconds: 14 }),
    'isolate-node': cutOff('mq2', { seconds: 30 }),
    'node-crash': crash('mq3', { seconds: 20, after: 20 }),
    'process-pause': pause('mq2', { match: 'beam', seconds: 28 }),
    'pause-minority': cutOff('mq1', { seconds: 30, after: 25, handling: 'pause_minority' }),
    'cut-pair': cutPair('mq1', 'mq3', { seconds: 30, culpritsAccepted: ['mq1', 'mq3'] }),
    'one-way': oneWay('mq1', ['mq3'], {
      seconds: 30,
      culpritsAccepted: ['mq1', 'mq3'],
      also: ['network-partition'],
    }),
    flapping: flap('mq3', { times: 3, downSeconds: 16, upSeconds: 10 }),
    'disk-full': fillDisk('mq1', '/srv/mnesia', {
      disk: '160m',
      settings: 'disk_free_limit.absolute = 60MB\n',
    }),
    'crash-loop': crashLoop('mq3', {
      times: 4,
      spoil: (_lab, host) =>
        run(host, ['sh', '-c', 'echo "listeners.tcp.default = none" >> /srv/rabbitmq.conf']),
      mend: (_lab, host) => run(host, ['sed', '-i', '$d', '/srv/rabbitmq.conf']),
    }),
    'many-connections': {
      ...cutOff('mq2', {
        pattern: 'connection-exhaustion',
        seconds: 30,
        culpritsAccepted: ['mq2', 'client'],
      }),
      fault: 'a client opens connections to {culprits} and keeps them; it allows 60',
      settings: 'connection_max = 60\n',
      inject: (lab, [host]) => startClient(lab, 'leaker', host.name, { seconds: 30 }),
      heal: () => {},
    },
    'wrong-cookie': {
      ...cutOff('mq3', { pattern: 'tls-auth-failure', seconds: 30, after: 25 }),
      fault: '{culprits} restarted with another Erlang cookie, later with the right one',
      inject: (lab, [host]) => restartWithCookie(lab, host, 'OTHERCOOKIE'),
      heal: (lab, [host]) => restartWithCookie(lab, host, 'LABCOOKIE'),
    },
    'wrong-password': {
      ...cutOff('client', { pattern: 'tls-auth-failure', seconds: 25, culpritsAccepted: ['client', 'mq2'] }),
      fault: 'a second publisher logs in to mq2 with a wrong password',
      inject: (lab) => startClient(lab, 'publisher', 'mq2', { seconds: 25, env: { PASSWORD: 'old' } }),
      heal: () => {},
    },
    'poison-message': {
      ...cutOff('client', { pattern: 'livelock', seconds: 25 }),
      fault:
        'the consumer fails at some messages and puts them back into the queue, from which it gets them again',
      queue: '[]',
      consumer: null,
      culpritsAccepted: ['client', 'refuser'],
      inject: (lab) => startClient(lab, 'refuser', 'mq3', { seconds: 25 }),
      heal: () => {},
    },
    'message-loss': {
      ...cutOff('client', { pattern: 'message-loss', seconds: 28 }),
      fault: 'a consumer without acknowledgements loses its connection every 5 s with what it had fetched',
      queue: '[]',
      consumer: null,
      inject: (lab) => startClient(lab, 'careless', 'mq3', { seconds: 28 }),
      heal: () => {},
    },
    'memory-alarm': {
      ...cutOff('mq1', { pattern: 'memory-exhaustion', also: ['throughput-collapse'], seconds: 30 }),
      fault:
        'a client fills a queue on {culprits}, which may use 170 MB of memory; the queue is purged at the end',
      queue: '[]',
      consumer: null,
      settings: 'vm_memory_high_watermark.absolute = 170MB\n',
      inject: (lab) => startClient(lab, 'bulk', 'mq1', { seconds: 30, bytes: 200_000 }),
      heal: (lab) => control(lab, 'purge_queue orders'),
    },
    'clock-skew': skewClock('mq3', 200, { seconds: 30, after: 25 }),
    'healthy-busy-clients': planned('clients come and go', async (lab) => {
      for (let i = 0; i < 6; i += 1) {
        startClient(lab, i % 2 ? 'consumer' : 'publisher', HOSTS[i % 3], { seconds: 4 });
        await lab.sleep(3);
      }
    }),
    'healthy-decommission': decommission('mq3', leave),
    'healthy-full-restart': fullRestart(HOSTS.toReversed(), {
      stopLoad,
      stop: shutDown,
      isUp: (lab) => HOSTS.every((name) => control(lab, `-n rabbit@${name} await_startup`) !== undefined),
    }),
    'healthy-drain-revive': plannedOn(
      'mq3',
      '{culprits} drained, and revived 30 s later',
      async (lab, host) => {
        operate(host, 'rabbitmq-upgrade', 'drain');
        await lab.sleep(30);
        operate(host, 'rabbitmq-upgrade', 'revive');
      },
    ),
    'setting-mistyped': failsOnce('mq3', edited('/srv/rabbitmq.conf', 'net_ticktime', 'net_tick_time'), {
      stop: shutDown,
      match: 'beam',
      after: 25,
    }),
    'port-taken': failsAgain('mq3', portTaken(5672), { stop: shutDown, match: 'beam', times: 10, after: 25 }),
    'healthy-settings-changed': inSteps(
      'a virtual host, a user and a policy made and removed, a password changed and mistyped once, the log level debug for a while',
      (lab, step) => control(lab, step),
      [
        'add_vhost staging',
        'add_user billing first',
        'set_log_level debug',
        'change_password billing second',
        'authenticate_user billing secnod',
        'set_policy limit ^orders {"max-length":100000}',
        'set_log_level info',
        'delete_vhost staging',
        'delete_user billing',
      ],
      { apartSeconds: 1 },
    ),
    'healthy-client-redeployed': clientRedeployed('client'),
    'packet-loss': losePackets('mq2', 60, { after: 25 }),
    rejected: reject('mq3', HOSTS, 'tcp-reset'),
    'peer-port-blocked': blockPorts('mq3', [25672]),
    'machine-rebooted': reboot('mq3', { after: 30 }),
    'isolate-restarted-in-vain': restartedInVain(cutOff('mq3'), {
      match: 'beam',
      times: 1,
      waitSeconds: 22,
      after: 25,
    }),
    'disk-full-restarted-in-vain': restartedInVain(
      fillDisk('mq1', '/srv/mnesia', { disk: '160m', settings: 'disk_free_limit.absolute = 60MB\n' }),
      { match: 'beam', times: 1, waitSeconds: 20, after: 25, also: ['node-crash'] },
    ),
    'pause-wrong-one-restarted': wrongOneRestarted(pause('mq2', { match: 'beam' }), ['client'], {
      start: (lab) => lab.startLoad(),
    }),
    'pause-killed-by-probe': killedByProbe(pause('mq1')),
    'isolate-fenced': fenced(cutOff('mq2'), { waitSeconds: 22, after: 25 }),
    'crash-all-restarted': allRestarted(crash('mq3'), HOSTS, {
      match: 'beam',
      after: 25,
      also: ['quorum-loss'],
    }),
    'from-start-isolate': walledOff('mq3', FIRST_START),
    'from-start-absent': absent('mq3', FIRST_START),
    'from-start-unknown-name': unresolved('mq3', FIRST_START),
    'from-start-wrong-cookie': wrongSecret('mq3', edited('/srv/.erlang.cookie', 'LAB', 'OTHER'), FIRST_START),
    'healthy-late-member': lateMember('mq3', 25, { ...FIRST_START, seconds: 80 }),
    'brief-pause': briefPause('mq1', 14, { match: 'beam' }),
    'crash-during-restart': duringRestart(crash('mq1'), HOSTS, { settleSeconds: 14 }),
    'all-frozen': allFrozen(HOSTS),
    'all-killed': allKilled(HOSTS, { after: 30 }),
    'queue-overflow': {
      fault:
        'the consumer on {culprits} stands still for 7 s, four times; the queue holds 8 messages and drops the oldest',
      pattern: 'message-loss',
      also: ['process-pause'],
      pick: 'client',
      culpritsAccepted: ['client', 'mq1'],
      queue: '[{<<"x-max-length">>,long,8}]',
      seconds: 0,
      inject: async (lab, [host]) => {
        for (let i = 0; i < 4; i += 1) {
          signal(host, 'SIGSTOP', 'consumer');
          await lab.sleep(7);
          signal(host, 'SIGCONT', 'consumer');
          await lab.sleep(2);
        }
      },
      heal: () => {},
    },
    'leader-churn': churn(queueLeader, 'stopped', {
      times: 3,
      awaySeconds: 16,
      backSeconds: 8,
      also: ['process-pause', 'network-partition'],
    }),
    'disk-io-errors': failingDisk('mq3', '/srv/mnesia', { match: 'beam', after: 22 }),
    'healthy-hardened': hardened(
      HOSTS,
      ['/', '/srv/rabbitmq.conf'],
      inSteps(
        'definitions exported, a limit set and cleared, queues listed',
        (lab, step) => control(lab, step),
        [
          'export_definitions /srv/definitions.json',
          'set_vhost_limits {"max-queues":200}',
          'list_queues',
          'clear_vhost_limits',
        ],
      ),
    ),
    'old-data': failsAgain(
      'mq3',
      {
        what: 'the others have forgotten it, and its data still say that it is a member',
        make: (lab, host) =>
          operate(lab.host('mq1'), 'rabbitmqctl', 'forget_cluster_node', `rabbit@${host.name}`),
        undo: (_lab, host) => run(host, ['find', '/srv/mnesia', '-mindepth', '1', '-delete']),
      },
      {
        stop: stopBy('SIGTERM', 'beam'),
        match: 'beam',
        also: ['node-crash', 'state-divergence'],
        times: 9,
        after: 25,
      },
    ),
    'healthy-member-replaced': replaced('mq3', '/srv/mnesia', { leave, seconds: 20 }),
  },
};

/** Asks the first node; undefined when it does not answer. */
export const control = (lab, command) => {
  const [verb, ...rest] = command.split(' ');
  const words = verb === 'eval' ? [verb, rest.join(' ')] : [verb, ...rest];
  return lab.ask(lab.host('mq1'), ['rabbitmqctl', ...words], AS);
};

/** A client of the broker on a host; `seconds` ends it, as SIGTERM does. */
export function startClient(lab, role, host, { seconds = 1200, bytes = 40, env = {} } = {}) {
  const argv = [
    'timeout',
    String(seconds),
    '/usr/bin/python3',
    CLIENT,
    role,
    lab.host(host).ip,
    String(bytes),
  ];
  const log = ['publisher', 'consumer'].includes(role) ? 'client.log' : `${role}.log`;
  lab.start(lab.host('client'), argv, { log, env });
}

async function restartWithCookie(lab, host, cookie) {
  await stopGently(host);
  for (const path of ['/var/lib/rabbitmq', '/srv']) {
    run(host, [
      'sh',
      '-c',
      `chmod 600 ${path}/.erlang.cookie; printf ${cookie} > ${path}/.erlang.cookie; chmod 400 ${path}/.erlang.cookie`,
    ]);
  }
  await lab.startHost(host);
}

/** Runs one of RabbitMQ's tools on a host; throws when it fails. */
function operate(host, tool, ...words) {
  run(host, [tool, ...words], { seconds: 60, ...AS });
}

export function shutDown(_lab, host) {
  operate(host, 'rabbitmqctl', 'shutdown');
}

/** The publisher ends first, so that the consumer empties the queue. */
async function stopLoad(lab) {
  for (const role of ['publisher', 'consumer']) await stopBy('SIGTERM', role)(lab, lab.host('client'));
}

/** The node gives up its replicas of queues, is stopped and forgotten. */
function leave(lab, host) {
  operate(host, 'rabbitmq-queues', 'shrink', `rabbit@${host.name}`);
  shutDown(lab, host);
  operate(lab.host('mq1'), 'rabbitmqctl', 'forget_cluster_node', `rabbit@${host.name}`);
}

/** The node that leads the quorum queue. */
function queueLeader(lab) {
  return control(lab, "eval ra_leaderboard:lookup_leader('%2F_orders').")?.match(/@(mq\d)/)?.[1];
}
