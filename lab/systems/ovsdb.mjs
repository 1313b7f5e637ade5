// OVSDB, the database of Open vSwitch: three servers in a Raft cluster, and a client that inserts rows.

import { inSteps } from '../changes.mjs';
import { rotAtRest } from '../damage.mjs';
import { failingDisk, slowOwnDisk } from '../disks.mjs';
import { crash, cutOff, cutPair, fillDisk, oneWay, pause, restartEach, smallDisk } from '../faults.mjs';
import { otherCluster, refilled, replaced } from '../identity.mjs';
import { outOfFiles } from '../limits.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';
import { repeat } from '../rare-faults.mjs';

const HOSTS = ['db-a', 'db-b', 'db-c'];
const DB = '/srv/data/stock.db';
const SCHEMA = {
  name: 'Stock',
  version: '1.0.0',
  tables: { Item: { columns: { name: { type: 'string' } }, isRoot: true } },
};
const INSERT = JSON.stringify(['Stock', { op: 'insert', table: 'Item', row: { name: 'x'.repeat(500) } }]);

/** The system, without scenarios, with a server on each of `hosts`. */
export const ovsdbOn = (hosts) => ({
  packages: ['openvswitch-common'],
  version: ['ovsdb-server', '--version'],
  logFormat: 'Open vSwitch: "time|sequence|module|LEVEL|message"',
  async prepare(lab) {
    lab.members = hosts;
    await lab.addHosts([...hosts, 'client'], { own: ['/srv', '/run'] });
    for (const name of hosts) {
      const host = lab.host(name);
      lab.node(name, host);
      lab.collect(host, '/srv/server.log', `${name}.log`);
      smallDisk(host, '/srv/data', lab.scenario.disk ?? '64m');
      createDatabase(lab, host);
    }
  },
  startHost(lab, host) {
    if (!hosts.includes(host.name)) return;
    const logs = ['--log-file=/srv/server.log', '-vconsole:off', '-vfile:info'];
    lab.start(host, ['ovsdb-server', '--remote=ptcp:6641', '--unixctl=/run/ctl', ...logs, DB], { log: null });
  },
  async ready(lab) {
    for (const name of hosts)
      await lab.until(`${name} is in the cluster`, () => status(lab, name).includes('cluster member'));
  },
  load(lab) {
    const servers = hosts.map((name) => `tcp:${lab.host(name).ip}:6641`).join(',');
    const loop = `for i in $(seq 1 300); do ovsdb-client --timeout=3 transact ${servers} '${INSERT}'; sleep 0.4; done`;
    lab.start(lab.host('client'), ['bash', '-c', loop], { log: null });
  },
});

export const system = {
  ...ovsdbOn(HOSTS),
  name: 'ovsdb',
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS),
    'isolate-leader': cutOff(leader),
    'isolate-follower': cutOff(follower, { seconds: 28 }),
    'leader-crash': crash(leader),
    'follower-pause': pause(follower, { seconds: 25 }),
    'leader-pause': pause(leader, { seconds: 25 }),
    'one-way': oneWay('db-b', ['db-a', 'db-c'], { also: ['network-partition'], seconds: 28 }),
    'cut-pair': cutPair('db-a', 'db-c', {
      also: ['network-partition'],
      culpritsAccepted: ['db-a', 'db-c'],
      seconds: 28,
    }),
    'disk-full': fillDisk(follower, '/srv/data', { disk: '4m' }),
    'disk-io-errors': failingDisk('db-b', '/srv/data'),
    'slow-disk': slowOwnDisk(leader, '/srv/data'),
    'open-files': outOfFiles('db-a', 6641, 'client', { match: 'ovsdb-server' }),
    'damaged-log': rotAtRest('db-c', 'the database file', { where: () => ({ files: DB }) }),
    'healthy-compaction': inSteps(
      'on each server the database compacted and backed up, the log reopened',
      (lab, name) => {
        const control = 'ovs-appctl -t /run/ctl';
        const backUp = 'ovsdb-client --no-leader-only backup tcp:127.0.0.1:6641 Stock > /srv/backup.db';
        return lab.ask(lab.host(name), [
          'sh',
          '-c',
          `${control} ovsdb-server/compact && ${control} vlog/reopen && ${backUp}`,
        ]);
      },
      HOSTS,
      { apartSeconds: 6 },
    ),
    'second-cluster': {
      fault:
        '{culprits} restarted as a new cluster made of its own data, while the others go on; both take writes; it is not mended',
      pattern: 'split-brain',
      also: ['state-divergence'],
      pick: 'db-c',
      seconds: 30,
      after: 1,
      leadUp: async (lab, [host]) => {
        await terminate(lab, host);
        run(host, ['ovsdb-tool', 'cluster-to-standalone', '/srv/alone.db', DB]);
        run(host, ['rm', DB]);
        run(host, ['ovsdb-tool', 'create-cluster', DB, '/srv/alone.db', `tcp:${host.ip}:6644`]);
      },
      inject: (lab, [host]) => {
        lab.startHost(host);
        repeat(lab, host, `ovsdb-client transact tcp:${host.ip}:6641 '${INSERT}'`, { seconds: 30 });
      },
      heal: () => {},
    },
    'other-cluster': otherCluster(
      'db-b',
      refilled('/srv/data', 'is made anew by create-cluster in place of join-cluster', (_lab, host) =>
        foundCluster(host),
      ),
      { also: ['split-brain'] },
    ),
    'healthy-member-replaced': replaced('db-c', '/srv/data', {
      leave: async (lab, host) => {
        run(host, ['ovs-appctl', '-t', '/run/ctl', 'cluster/leave', 'Stock']);
        await lab.sleep(4);
        await terminate(lab, host);
      },
      join: (lab, host) => {
        createDatabase(lab, host);
        return lab.startHost(host);
      },
    }),
  },
};

function createDatabase(lab, host) {
  const address = (name) => `tcp:${lab.host(name).ip}:6644`;
  const [first] = lab.members;
  if (host.name === first) foundCluster(host);
  else run(host, ['ovsdb-tool', 'join-cluster', DB, 'Stock', address(host.name), address(first)]);
}

function status(lab, name) {
  return lab.ask(lab.host(name), ['ovs-appctl', '-t', '/run/ctl', 'cluster/status', 'Stock']) ?? '';
}

/** The name of the server that leads. */
export function leader(lab) {
  return lab.members.find((name) => status(lab, name).includes('Role: leader')) ?? lab.members[0];
}

function follower(lab) {
  return lab.members.findLast((name) => status(lab, name).includes('Role: follower')) ?? lab.members[2];
}

function foundCluster(host) {
  const schema = writeFile(host, '/srv/schema.json', JSON.stringify(SCHEMA));
  run(host, ['ovsdb-tool', 'create-cluster', DB, schema, `tcp:${host.ip}:6644`]);
}
