// Ra, the Raft library for Erlang (as Debian's RabbitMQ brings it): three nodes with a register of parcel lockers.
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import {
  crash,
  cutOff,
  cutPair,
  fillDisk,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';

const HOSTS = ['ra1', 'ra2', 'ra3'];
const TIMES = { before: 22, seconds: 30, after: 16 };
const COOKIE = 'of-this-year';
const RABBIT = '/usr/lib/rabbitmq/lib';
const program = (file) => fileURLToPath(new URL(`../services/ra/${file}`, import.meta.url));
const setRate = (lab, rate) => writeFile(lab.host('couriers'), '/srv/rate', String(rate));

function libraries() {
  const plugins = `${RABBIT}/${readdirSync(RABBIT)[0]}/plugins`;
  return readdirSync(plugins)
    .filter((name) => /^(ra|aten|gen_batch_server|seshat)-/.test(name))
    .flatMap((name) => ['-pa', `${plugins}/${name}/ebin`]);
}

function leader(lab, via = 'ra1') {
  const ask = `exec 3<>/dev/tcp/${via}/7000 && echo leader >&3 && cat <&3`;
  return lab.ask(lab.host('couriers'), ['bash', '-c', ask])?.match(/^ok ra@(\w+)/)?.[1];
}

function follower(lab) {
  const led = leader(lab);
  lab.say(`the leader is ${led}`);
  return HOSTS.findLast((name) => name !== led);
}

async function restartWith(lab, host, cookie) {
  await stopGently(host);
  host.cookie = cookie;
  await lab.startHost(host);
}

const scenarios = {
  'healthy-steady': planned('the usual parcels', () => {}, { seconds: 20 }),
  'healthy-rolling-restart': { ...restartEach(HOSTS, { settleSeconds: 12 }), after: 6 },
  'healthy-rush': {
    ...planned('eight times as many parcels for a while', (lab) => setRate(lab, 16), { seconds: 25 }),
    heal: (lab) => setRate(lab, 2),
  },
  'crash-leader': crash(leader),
  'crash-follower': crash(follower),
  'pause-leader': pause(leader),
  'pause-follower': pause(follower),
  'isolate-leader': cutOff(leader),
  'isolate-follower': cutOff(follower, { seconds: 80 }),
  'cut-pair': cutPair('ra1', 'ra3', {
    also: ['network-partition'],
    culpritsAccepted: ['ra1', 'ra3'],
    seconds: 80,
  }),
  'one-way': oneWay('ra3', ['ra1', 'ra2'], { also: ['network-partition'] }),
  'majority-killed': crash(['ra2', 'ra3'], { pattern: 'quorum-loss', also: ['node-crash'], after: 22 }),
  'disk-full': {
    ...fillDisk('ra2', '/srv/data', { disk: '16m' }),
    fault: '/srv/data of {culprits} filled to the last byte, later freed and the node started again',
    heal: async (lab, [host]) => {
      run(host, ['rm', '/srv/data/ballast']);
      await stopGently(host);
      signal(host, 'SIGKILL');
      await lab.startHost(host);
    },
  },
  'wrong-cookie': {
    fault: '{culprits} restarted with an old Erlang cookie, later with the right one',
    pattern: 'tls-auth-failure',
    pick: 'ra1',
    inject: (lab, [host]) => restartWith(lab, host, 'of-last-year'),
    heal: (lab, [host]) => restartWith(lab, host, COOKIE),
  },
};

export const system = {
  name: 'ra',
  packages: ['rabbitmq-server'],
  version: ['sh', '-c', `basename ${RABBIT}/*/plugins/ra-*`],
  logFormat: 'Erlang\'s default logger: "=LEVEL REPORT==== date ===" above the text; "time LEVEL message"',
  async prepare(lab) {
    await lab.addHosts([...HOSTS, 'couriers'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) lab.node(host.name, host);
    run(lab.host('ra1'), ['erlc', ...libraries(), '-o', lab.dir, program('lockers.erl')], { seconds: 60 });
    if (lab.scenario.disk) smallDisk(lab.host('ra2'), '/srv/data', lab.scenario.disk);
    setRate(lab, 2);
  },
  async startHost(lab, host) {
    if (!HOSTS.includes(host.name)) return;
    const node = ['-sname', 'ra', '-setcookie', host.cookie ?? COOKIE, '-pa', lab.dir, ...libraries()];
    const argv = ['erl', '+sbwt', 'none', '-noinput', ...node, '-s', 'lockers', 'main'];
    lab.start(host, argv, { cwd: lab.dir, env: { HOME: '/srv', ERL_CRASH_DUMP: '/srv/erl_crash.dump' } });
    await lab.until(`${host.name} listens`, () => lab.ask(host, ['ss', '-Hltn', 'sport = :7000']));
  },
  async ready(lab) {
    for (const name of HOSTS) await lab.until(`${name} knows the leader`, () => leader(lab, name));
  },
  load: (lab) => lab.start(lab.host('couriers'), [process.execPath, program('couriers.mjs'), ...HOSTS]),
  scenarios: Object.fromEntries(Object.entries(scenarios).map(([name, one]) => [name, { ...TIMES, ...one }])),
};
