// Tarantool as another team runs it: two masters that follow each other and two read replicas that follow both, by
// name and with a password; the WAL synced, JSON logs in files; a game's lobby writes to both masters.
import {
  crash,
  cutOff,
  fillDisk,
  flap,
  pause,
  planned,
  restartEach,
  slowDisk,
  smallDisk,
} from '../faults.mjs';
import { run, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const MASTERS = ['profiles-rw-east', 'profiles-rw-west'];
const REPLICAS = ['profiles-ro-east', 'profiles-ro-west'];
const HOSTS = [...MASTERS, ...REPLICAS];
const PORT = 13013;
const PASSWORD = 'checkmate';
const LOG = '/srv/log/profiles.log';
const TIMES = { before: 22, seconds: 26, after: 16 };

export const system = {
  name: 'tarantool-b',
  packages: ['tarantool'],
  version: ['tarantool', '--version'],
  logFormat: 'Tarantool: JSON lines with time, level, message, pid, cord_name, fiber_id, fiber_name',
  async prepare(lab) {
    await lab.addHosts(['lobby', ...HOSTS], { own: ['/srv'] });
    lab.shareNames();
    writeFile(lab.host('lobby'), '/srv/lobby.lua', LOBBY);
    for (const host of HOSTS.map(lab.host)) {
      lab.node(host.name, host);
      lab.collect(host, LOG, `${host.name}.log`);
      writeFile(host, LOG, '');
      run(host, ['mkdir', '/srv/data']);
      if (lab.scenario.disk) smallDisk(host, '/srv/data', lab.scenario.disk);
      configure(host, PASSWORD);
    }
  },
  async startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    // Replicas join a cluster that exists.
    if (host.name === REPLICAS[0] && !lab.formed) await lab.until('the masters', () => areUp(lab, MASTERS));
    lab.start(host, ['sh', '-c', `exec tarantool /srv/profiles.lua 2>>${LOG}`], { log: null });
    if (host.name === REPLICAS[0] && !lab.formed) await lab.until('a replica', () => areUp(lab, [host.name]));
  },
  async ready(lab) {
    lab.formed = await lab.until('all members', () => areUp(lab, HOSTS));
  },
  load: (lab) => lab.start(lab.host('lobby'), ['tarantool', '/srv/lobby.lua'], { log: null }),
  scenarios: {
    'healthy-rolling-restart': { ...restartEach(HOSTS.toReversed(), { settleSeconds: 7 }), before: 22 },
    'healthy-steady': planned('a steady load', () => {}, TIMES),
    'isolate-master': cutOff('profiles-rw-west', { ...TIMES, after: 20 }),
    'master-crash': crash('profiles-rw-east', TIMES),
    'master-pause': pause('profiles-rw-west', TIMES),
    'flapping-replica': flap('profiles-ro-east', { before: 22, times: 3, downSeconds: 10, upSeconds: 6 }),
    'slow-disk': slowDisk('profiles-rw-east', TIMES),
    'replica-disk-full': fillDisk('profiles-ro-west', '/srv/data', {
      ...TIMES,
      disk: '32m',
      notes:
        'The WAL has room set aside: the full disk is felt only at the next checkpoint, late in the fault.',
    }),
    'wrong-password': {
      ...TIMES,
      fault: '{culprits} restarted with a wrong password for replication, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'profiles-ro-east',
      inject: (lab, [host]) => restartWith(lab, host, 'stalemate'),
      heal: (lab, [host]) => restartWith(lab, host, PASSWORD),
    },
    'conflicting-inserts': {
      ...TIMES,
      fault:
        'the same keys inserted at {culprits} at once, which stops replication; later conflicts are skipped',
      pattern: 'concurrent-update-conflict',
      also: ['state-divergence'],
      pick: MASTERS,
      inject: (lab) => run(lab.host('lobby'), ['touch', '/srv/same-keys']),
      heal: (lab) => {
        run(lab.host('lobby'), ['rm', '/srv/same-keys']);
        for (const name of HOSTS) evaluate(lab, name, SKIP_CONFLICTS);
      },
    },
  },
};

const SKIP_CONFLICTS = `local peers = box.cfg.replication
box.cfg{replication_skip_conflict = true, replication = {}}
require('fiber').create(function() box.cfg{replication = peers} end)`;

/** Each master gets the matches with its own remainder, unless the file `same-keys` is there. */
const LOBBY = `
local fiber, fio, net = require('fiber'), require('fio'), require('net.box')
local links = {}
for i, name in ipairs({'${MASTERS.join("', '")}'}) do
  links[i] = net.connect('app:${PASSWORD}@' .. name .. ':${PORT}', {reconnect_after = 2})
end
for round = 1, 2400 do
  local same = fio.path.exists('/srv/same-keys')
  for i, link in ipairs(links) do
    local match = {round * 2 + (same and 0 or i - 1), i, string.rep('e2e4 ', 60)}
    fiber.create(pcall, link.call, link, 'box.space.matches:insert', {match}, {timeout = 3})
  end
  fiber.sleep(0.25)
end
os.exit()
`;

/** What Lua `code` returns on a member; undefined when it fails. */
function evaluate(lab, name, code) {
  const link = `require('net.box').connect('app:${PASSWORD}@${name}:${PORT}', {connect_timeout = 2})`;
  return lab.ask(lab.host('lobby'), ['tarantool', '-e', `print(${link}:eval([[${code}]])) os.exit()`]);
}

function areUp(lab, names) {
  return names.every((name) => evaluate(lab, name, 'return box.info.status') === 'running');
}

async function restartWith(lab, host, password) {
  await terminate(lab, host);
  configure(host, password);
  await lab.startHost(host);
}

function configure(host, password) {
  const peers = MASTERS.map((name) => `'replicator:${password}@${name}:${PORT}'`);
  const program = `
box.cfg{
  listen = '0.0.0.0:${PORT}', work_dir = '/srv/data', read_only = ${REPLICAS.includes(host.name)},
  replication = {${peers.join(', ')}}, replication_timeout = 2, replication_connect_timeout = 10,
  replication_connect_quorum = 1, wal_mode = 'fsync', checkpoint_interval = 30,
  log = '${LOG}', log_format = 'json',
}
if box.info.id == 1 then
  box.once('profiles-v1', function()
    box.schema.user.create('replicator', {password = '${PASSWORD}'})
    box.schema.user.grant('replicator', 'replication')
    box.schema.create_space('matches'):create_index('primary')
    box.schema.user.create('app', {password = '${PASSWORD}'})
    box.schema.user.grant('app', 'super')
  end)
end
`;
  writeFile(host, '/srv/profiles.lua', program);
}
