// Munin: a master that polls four machines every few seconds; graphs and pages are left to CGI.
import {
  crash,
  crashLoop,
  cutOff,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import { stopBy } from '../operations.mjs';

const MASTER = 'monitor';
const NODES = ['web1', 'web2', 'mail', 'files'];
const PLUGINS = ['load', 'uptime', 'open_files'];
const DATA = '/var/lib/munin';
const DAEMON = 'munin-node';
const AS = { user: 'munin', log: null, cwd: '/', seconds: 60 };
const TIMES = { before: 25, seconds: 35, after: 20 };
const stopNode = stopBy('SIGTERM', DAEMON);

export const system = {
  name: 'munin',
  packages: ['munin', 'munin-node'],
  version: ['dpkg-query', '-W', 'munin'],
  logFormat: 'master: "YYYY/MM/DD HH:MM:SS [LEVEL] message"; nodes: "YYYY/MM/DD-HH:MM:SS message"',
  async prepare(lab) {
    await lab.addHosts([...NODES, MASTER], {
      own: ['/srv', '/run', '/var/cache/munin/www', '/var/log/munin', '/var/lib/munin-node'],
      copied: ['/etc/munin'],
      reaps: true,
    });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host, `${host.name}/munin-${host.name === MASTER ? 'update' : 'node'}.log`);
      lab.collect(host, '/var/log/munin', host.name);
      run(host, [
        'install',
        '-d',
        '-o',
        'munin',
        '/run/munin',
        '/var/log/munin',
        '/var/lib/munin-node/plugin-state',
      ]);
      run(host, ['sh', '-c', 'chmod 755 /etc/munin && rm -f /etc/munin/plugins/*']);
    }
    for (const host of NODES.map(lab.host)) {
      configure(lab, host);
      enable(host, PLUGINS);
    }
    smallDisk(lab.host(MASTER), DATA, '64m');
    const nodes = NODES.map((name) => `[office;${name}]\n  address ${name}\n  use_node_name yes\n`);
    // Munin keeps 5 s of each limit for itself: a read may take 7 s.
    const settings =
      'graph_strategy cgi\nhtml_strategy cgi\ntimeout 6\ntimeout_fetch_one_node 12\ntimeout_fetch_all_nodes 25\n';
    writeFile(lab.host(MASTER), '/etc/munin/munin.conf', settings + nodes.join(''));
  },
  startHost(lab, host) {
    if (host.name !== MASTER) lab.start(host, [DAEMON, '--foreground'], { log: null });
  },
  async ready(lab) {
    await lab.until('all listen', () => NODES.every((name) => lab.ask(lab.host(name), ['ss', '-Hltn'])));
    // The very first poll logs errors for each RRD file that it has yet to create: that is of the installation.
    run(lab.host(MASTER), ['sh', '-c', 'cd / && munin-cron && truncate -s0 /var/log/munin/*.log'], AS);
    await lab.sleep(2);
  },
  load: (lab) => poll(lab, 5),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(NODES, { stop: stopBetweenPolls }), before: 25 },
    'healthy-steady': planned('nothing is done', () => {}, { ...TIMES, seconds: 20 }),
    'healthy-busy': planned(
      'the machines are polled every second from now on',
      async (lab) => {
        await stopPolling(lab);
        poll(lab, 1);
      },
      { ...TIMES, seconds: 20, after: 10 },
    ),
    'healthy-new-plugins': planned(
      'two more plugins are enabled on each machine in turn, and its node is restarted between two polls',
      async (lab) => {
        for (const host of NODES.map(lab.host)) {
          enable(host, ['entropy', 'forks']);
          await restart(lab, host);
          await lab.sleep(6);
        }
      },
      { before: 25, seconds: 2 },
    ),
    'node-crash': crash('web2', TIMES),
    'node-pause': pause('mail', TIMES),
    'isolate-node': cutOff('files', TIMES),
    'isolate-master': cutOff(MASTER, TIMES),
    flapping: flap('web1', { before: 25, times: 3, downSeconds: 12, upSeconds: 12, after: 10 }),
    'crash-loop': crashLoop('mail', {
      before: 25,
      after: 20,
      times: 7,
      everySeconds: 5,
      spoil: (lab, host) => configure(lab, host, { address: '10.90.2.3' }),
      mend: configure,
    }),
    'disk-full': fillDisk(MASTER, DATA, TIMES),
    'master-not-allowed': {
      fault:
        "{culprits} restarted with an access list that lacks the master's address, later with the right one",
      pattern: 'tls-auth-failure',
      pick: 'web1',
      culpritsAccepted: ['web1', MASTER],
      notes: 'Munin has no passwords: a node admits the master by its address.',
      ...TIMES,
      leadUp: (lab, [host]) => configure(lab, host, { allowed: '10.90.1.50' }),
      inject: (lab, [host]) => restart(lab, host),
      heal: (lab, [host]) => {
        configure(lab, host);
        return restart(lab, host);
      },
    },
  },
};

function poll(lab, everySeconds) {
  const loop = `for i in $(seq 100); do test -e /srv/hold || munin-cron; sleep ${everySeconds}; done`;
  lab.start(lab.host(MASTER), ['sh', '-c', loop], AS);
}

const noPoll = (lab) =>
  lab.until('no poll runs', () => pidsOn(lab.host(MASTER), 'bin/munin-cron').length === 0);

async function stopPolling(lab) {
  signal(lab.host(MASTER), 'SIGTERM', 'for i in');
  await noPoll(lab);
}

/** With polls five minutes apart a restart hardly ever meets one: here they wait for it. */
async function stopBetweenPolls(lab, host) {
  run(lab.host(MASTER), ['touch', '/srv/hold']);
  await noPoll(lab);
  await stopNode(lab, host);
  lab.start(lab.host(MASTER), ['sh', '-c', 'sleep 3; rm /srv/hold'], { log: null });
}

async function restart(lab, host) {
  await stopBetweenPolls(lab, host);
  await lab.startHost(host);
}

function enable(host, plugins) {
  run(host, ['ln', '-s', ...plugins.map((name) => `/usr/share/munin/plugins/${name}`), '/etc/munin/plugins']);
}

function configure(lab, host, { address = '*', allowed = lab.host(MASTER).ip } = {}) {
  const text = `log_level 4
log_file /var/log/munin/munin-node.log
pid_file /run/munin/munin-node.pid
user root
group root
host_name ${host.name}
allow ^${allowed.replaceAll('.', '\\.')}$
host ${address}
port 4949
`;
  writeFile(host, '/etc/munin/munin-node.conf', text);
}
