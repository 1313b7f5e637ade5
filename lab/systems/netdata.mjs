// Netdata: three children that stream their metrics to the first of two parents that takes them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { outOfFiles } from '../limits.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const PARENTS = ['parent1', 'parent2'];
const CHILDREN = { web1: PARENTS, web2: PARENTS.toReversed(), db1: PARENTS };
const KEY = '6f1c2b9e-4d3a-4e57-9b20-8a7c5d1e3f64';
const OLD_KEY = 'b2d47a10-93ce-4f08-a6d1-27e5c08b4a99';
const CACHE = '/var/cache/netdata';
const OWN = ['/etc/netdata', '/var/lib/netdata', '/var/log/netdata', CACHE];

// The hosts share one kernel: the collectors that would tell of the whole machine's processes and disks are off.
const SETTINGS = `[global]
  run as user = netdata
[web]
  bind to = *
[health]
  enabled = no
[plugins]
  enable running new plugins = no
  apps = no
  cgroups = no
  diskspace = no
  tc = no
[plugin:proc]
  /proc/diskstats = no
`;

/** The database writes seldom while it runs, but all that it has when the agent is restarted. */
const restartedOn = (full) => ({
  ...full,
  fault: `${CACHE} of {culprits} filled to the last byte and the agent restarted, later freed and restarted`,
  inject: (lab, hosts) => {
    full.inject(lab, hosts);
    return restartWith(lab, hosts[0], KEY);
  },
  heal: (lab, hosts) => {
    full.heal(lab, hosts);
    return restartWith(lab, hosts[0], KEY);
  },
});

export const system = {
  name: 'netdata',
  packages: ['netdata-core', 'curl'],
  version: ['netdata', '-v'],
  logFormat: 'Netdata error.log: "YYYY-MM-DD HH:MM:SS: netdata LEVEL : THREAD : message"',
  async prepare(lab) {
    await lab.addHosts([...PARENTS, ...Object.keys(CHILDREN)], { own: OWN, reaps: true });
    await lab.addHosts(['desk']);
    lab.host('desk').aside = true;
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      lab.collect(host, '/var/log/netdata/error.log', `${host.name}.log`);
      smallDisk(host, CACHE, '128m');
      writeFile(host, '/etc/netdata/netdata.conf', SETTINGS);
      writeFile(host, '/etc/netdata/.opt-out-from-anonymous-statistics', '');
      writeFile(host, '/var/lib/netdata/cloud.d/cloud.conf', '[global]\n  enabled = no\n');
      writeStreaming(host, KEY);
      run(host, ['chown', '-R', 'netdata:netdata', '/var/lib/netdata']);
    }
  },
  async startHost(lab, host) {
    const env = { DISABLE_TELEMETRY: '1', HOME: '/var/lib/netdata' };
    lab.start(host, ['sh', '-c', 'exec netdata -D >> /var/log/netdata/error.log 2>&1'], {
      user: 'netdata',
      log: null,
      env,
    });
    await lab.sleep(2);
  },
  ready: (lab) =>
    lab.until(
      'all children stream',
      () => Object.keys(CHILDREN).every((name) => logOf(lab.host(name)).includes('established link')),
      90,
    ),
  load: (lab) => query(lab, 400, 1),
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach([...PARENTS, ...Object.keys(CHILDREN)], { stop }),
      after: 25,
    },
    'healthy-reports': planned(
      'a report asks the parents for data 300 times',
      (lab) => query(lab, 150, 0.1),
      {
        seconds: 25,
      },
    ),
    'parent-crash': crash('parent1', { seconds: 35 }),
    'child-crash': crash('web2', { seconds: 35, after: 25 }),
    'parent-pause': pause('parent1', { seconds: 90, after: 25 }),
    // With the kernel's default the connection outlives a cut of 90 s, and nobody logs a word.
    'child-cut-off': cutOff('db1', {
      setUp: (lab) => run(lab.host('db1'), ['sh', '-c', 'echo 6 > /proc/sys/net/ipv4/tcp_retries2']),
      seconds: 70,
      after: 30,
    }),
    'wrong-api-key': {
      fault: '{culprits} restarted with an API key that the parents do not have, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'web1',
      seconds: 35,
      after: 25,
      inject: (lab, [host]) => restartWith(lab, host, OLD_KEY),
      heal: (lab, [host]) => restartWith(lab, host, KEY),
    },
    'disk-full': restartedOn(fillDisk('parent2', CACHE, { seconds: 30, after: 25 })),
    'parent-out-of-files': outOfFiles('parent1', 19999, 'desk', {
      match: 'netdata -D',
      seconds: 30,
      culpritsAccepted: ['parent1'],
    }),
  },
};

function writeStreaming(host, key) {
  const parents = CHILDREN[host.name]?.map((name) => `${name}:19999`).join(' ');
  const text = parents
    ? `[stream]\n  enabled = yes\n  destination = ${parents}\n  api key = ${key}\n`
    : `[${key}]\n  enabled = yes\n`;
  writeFile(host, '/etc/netdata/stream.conf', text);
}

/** SIGTERM to the agent alone, which ends its helpers, as Debian's unit does. */
async function stop(lab, host) {
  signal(host, 'SIGTERM', 'netdata -D');
  await lab.until(`${host.name} has ended`, () => pidsOn(host, 'netdata -D').length === 0);
}

async function restartWith(lab, host, key) {
  await stop(lab, host);
  writeStreaming(host, key);
  await lab.startHost(host);
}

/** A dashboard on a host without a log asks both parents for a chart. */
function query(lab, times, pauseSeconds) {
  const urls = PARENTS.map((name) => `'http://${name}:19999/api/v1/data?chart=system.cpu&after=-600'`);
  const curl = `curl -s -m 5 --noproxy '*' ${urls.join(' ')}`;
  const loop = `for i in $(seq ${times}); do ${curl}; sleep ${pauseSeconds}; done`;
  lab.start(lab.host('desk'), ['sh', '-c', loop], { log: null });
}

const logOf = (host) => readFileSync(join(host.dir, '/var/log/netdata/error.log'), 'utf8');
