// Tarantool: a master that a shop writes to, and two replicas that take its changes from each other as well.

import { edited, failsAgain, failsOnce, inSteps, portTaken, reconfigured, unreachable } from '../changes.mjs';
import { rot } from '../damage.mjs';
import { failingDisk, ownDisk } from '../disks.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  cutPair,
  fillDisk,
  flap,
  oneWay,
  pause,
  restartEach,
  slowDisk,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { absent, lateMember, portsClosed, walledOff } from '../first-start.mjs';
import { losePackets, reject, starve } from '../grey-faults.mjs';
import { clonedFrom, otherCluster, refilled, sameId } from '../identity.mjs';
import { byNames, namesLost } from '../names.mjs';
import { run, writeFile } from '../network.mjs';
import { rebuild } from '../operations.mjs';
import { narrowLink } from '../rare-faults.mjs';
import { killedByProbe, restartedInVain } from '../responses.mjs';
import { briefCrash, briefIsolate, duringRestart, repeatedPauses } from '../timings.mjs';

const HOSTS = ['tar1', 'tar2', 'tar3'];
const DATA = '/srv/data';
/** The data apart from the program, so that they can be exchanged. */
const OWN_FOLDER = {
  settings: `memtx_dir = '${DATA}', wal_dir = '${DATA}', `,
  setUp: (lab) => lab.hosts().map((host) => run(host, ['mkdir', DATA])),
};

/** The system, without scenarios, with a member on each of `hosts`; the first is the master. */
export const tarantoolOn = (hosts) => ({
  packages: ['tarantool'],
  version: ['tarantool', '--version'],
  logFormat: 'Tarantool: "YYYY-MM-DD HH:MM:SS.mmm [pid] fiber/id/name level> message"',
  async prepare(lab) {
    await lab.addHosts(hosts, { own: ['/srv'] });
    const members = hosts.map((name) => `'${lab.host(name).ip}:3301'`).join(', ');
    for (const name of hosts) {
      lab.node(name, lab.host(name));
      if (lab.scenario.diskSize !== undefined) smallDisk(lab.host(name), '/srv/wal', lab.scenario.diskSize);
      const settings = `${lab.scenario.settings ?? ''}${lab.scenario.diskSize ? "wal_dir = '/srv/wal', " : ''}`;
      writeFile(lab.host(name), '/srv/member.lua', program(members, name === hosts[0], settings));
    }
  },
  startHost(lab, host) {
    lab.start(host, ['tarantool', '/srv/member.lua']);
  },
  async ready(lab) {
    await lab.sleep(12);
  },
  load() {},
});

export const system = {
  ...tarantoolOn(HOSTS),
  name: 'tarantool',
  scenarios: {
    'healthy-rolling-restart': restartEach(HOSTS, { settleSeconds: 10 }),
    'isolate-replica': cutOff('tar3', { seconds: 35, after: 30 }),
    'isolate-master': cutOff('tar1', { seconds: 35, after: 30 }),
    'master-crash': crash('tar1', { match: 'tarantool', seconds: 25 }),
    'replica-pause': pause('tar3', { match: 'tarantool', seconds: 25, after: 25 }),
    flapping: flap('tar2', { times: 4, downSeconds: 10, upSeconds: 8 }),
    'crash-loop': crashLoop('tar3', {
      match: 'tarantool',
      spoil: (_lab, host) =>
        run(host, [
          'sh',
          '-c',
          'cd /srv && mkdir -p good && cp *.xlog *.snap good; for f in *.snap; do echo broken > $f; done',
        ]),
      mend: (_lab, host) => run(host, ['sh', '-c', 'cd /srv && cp good/* .']),
    }),
    'disk-full': { ...fillDisk('tar1', '/srv/wal', { seconds: 30 }), diskSize: '24m' },
    'out-of-memory': {
      fault: 'the shop writes large rows to {culprits}, which may hold 32 MB',
      pattern: 'memory-exhaustion',
      pick: 'tar1',
      seconds: 30,
      settings: 'memtx_memory = 33554432, ',
      inject: (_lab, [host]) => run(host, ['touch', '/srv/bulky']),
      heal: (_lab, [host]) => run(host, ['rm', '-f', '/srv/bulky']),
    },
    'one-way': oneWay('tar3', ['tar1', 'tar2'], { also: ['network-partition'], seconds: 35 }),
    'cut-pair': cutPair('tar2', 'tar3', {
      also: ['network-partition'],
      culpritsAccepted: ['tar2', 'tar3'],
      seconds: 35,
    }),
    'damaged-log': rot('tar1', 'the write-ahead log that tar3, back from a planned stop, has yet to fetch', {
      leadUp: async (lab) => {
        lab.say('planned stop of tar3');
        await stopGently(lab.host('tar3'));
        await lab.sleep(4);
      },
      where: () => ({ files: '$(ls /srv/*.xlog | tail -1)', at: (size) => size - 140, bytes: 4 }),
      meet: (lab) => lab.startHost(lab.host('tar3')),
    }),
    'port-taken': failsOnce('tar2', portTaken(3301), { match: 'tarantool' }),
    'setting-mistyped': failsAgain(
      'tar3',
      edited('/srv/member.lua', 'replication_timeout', 'replicaton_timeout'),
    ),
    'bound-to-localhost': unreachable(
      'tar1',
      edited('/srv/member.lua', 'listen = 3301', 'listen = "127.0.0.1:3301"'),
    ),
    'healthy-setting-changed': reconfigured(
      'tar2',
      edited('/srv/member.lua', 'listen =', 'memtx_memory = 536870912, listen ='),
      14,
    ),
    rejected: reject('tar1', HOSTS, 'tcp-reset', { also: ['replication-lag'] }),
    'packet-loss': losePackets('tar3', 60, { also: ['replication-lag'] }),
    'cpu-starved': starve('tar2', 0.1),
    'from-start-isolate': walledOff('tar3'),
    'from-start-absent': absent('tar2'),
    'from-start-port-blocked': portsClosed('tar1', [3301]),
    'healthy-late-member': lateMember('tar3', 20),
    'pause-killed-by-probe': killedByProbe(pause('tar1', { match: 'tarantool' })),
    'isolate-restarted-in-vain': restartedInVain(cutOff('tar2')),
    'brief-isolate': briefIsolate('tar1', 6),
    'brief-crash': briefCrash('tar1'),
    'isolate-during-restart': duringRestart(cutOff('tar1'), HOSTS),
    'pause-during-restart': duringRestart(pause('tar3'), ['tar2', 'tar1']),
    'repeated-pauses': repeatedPauses('tar1', 6),
    'two-masters': {
      fault:
        '{culprits} cut off and made writable while tar1 goes on; both store invoices under the same numbers; then the link is back; it is not mended',
      pattern: 'split-brain',
      also: ['network-partition', 'state-divergence'],
      pick: 'tar2',
      culpritsAccepted: ['tar1', 'tar2'],
      seconds: 20,
      after: 3,
      inject: async (lab, [host]) => {
        cutOff().inject(lab, [host]);
        await lab.sleep(7);
        evaluate(host, 'box.cfg{read_only = false}');
        for (const one of [host, lab.host('tar1')])
          evaluate(one, 'for i = 1, 20 do box.space.orders:insert{i, box.info.uuid} end');
        await lab.sleep(7);
        cutOff().heal(lab, [host]);
      },
      heal: () => {},
    },
    'slow-disk': slowDisk('tar1', { settings: "wal_mode = 'fsync', " }),
    'disk-io-errors': failingDisk('tar1', '/srv/wal', {
      settings: "wal_dir = '/srv/wal', ",
      setUp: (lab) => lab.hosts().map((host) => ownDisk(host, '/srv/wal')),
    }),
    'unknown-name': namesLost('tar3', { setUp: byNames(HOSTS, '/srv/member.lua') }),
    'healthy-snapshot': inSteps(
      'a bulk load, then two snapshots on each member, and old logs removed',
      (lab, [name, code]) => {
        evaluate(lab.host(name), code);
        return true;
      },
      [
        ['tar1', "box.atomic(function() for i = 1, 20000 do box.space.orders:insert{i, 'old'} end end)"],
        ...[...HOSTS, ...HOSTS].map((name) => [name, 'box.snapshot()']),
      ],
    ),
    'replica-behind': narrowLink(
      'tar3',
      '500kbit',
      (lab) => run(lab.host('tar1'), ['sh', '-c', 'touch /srv/bulky; sleep 4; rm /srv/bulky']),
      { seconds: 26 },
    ),
    'other-cluster': otherCluster(
      'tar3',
      refilled(DATA, 'holds the data of another replica set', (_lab, host) =>
        run(host, [
          'tarantool',
          '-e',
          `box.cfg{work_dir = '${DATA}'} box.schema.user.grant('guest', 'super') os.exit()`,
        ]),
      ),
      OWN_FOLDER,
    ),
    'same-id': sameId('tar3', 'tar2', clonedFrom('tar2', DATA), { ...OWN_FOLDER, ends: true }),
    'healthy-member-rebuilt': rebuild('tar3', DATA, OWN_FOLDER),
  },
};

function program(members, isMaster, settings) {
  return `
local fiber = require('fiber')
local fio = require('fio')
local log = require('log')
box.cfg{${settings}listen = 3301, replication = {${members}}, work_dir = '/srv', read_only = ${!isMaster}, replication_timeout = 1}
if ${isMaster} then
  box.once('schema', function()
    box.schema.user.grant('guest', 'super')
    box.schema.create_space('orders')
    box.space.orders:create_index('id')
  end)
end
log.info('shop ready')
fiber.create(function()
  while ${isMaster} do
    local bulky = fio.path.exists('/srv/bulky')
    local row = {math.floor(fiber.time() * 1000), string.rep('tea', bulky and 200000 or 1)}
    local ok, err = pcall(function() box.space.orders:insert(row) end)
    if not ok then log.error('order lost: %s', err) end
    fiber.sleep(bulky and 0.1 or 0.5)
  end
end)
`;
}

/** Runs Lua in the member on a host. */
function evaluate(host, code) {
  run(host, ['tarantool', '-e', `require('net.box').connect(3301):eval([[${code}]]) os.exit()`]);
}
