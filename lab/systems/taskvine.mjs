// TaskVine: a manager that has a plant breeder's sequencing samples counted, three workers that know its password.
// The manager keeps its debug log, as it does by default; workers run with `-d vine`. Keepalives take seconds, not minutes.
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installFromConda } from '../conda.mjs';
import {
  crash,
  crashLoop,
  cutOff,
  fillDisk,
  flap,
  oneWay,
  pause,
  planned,
  restartEach,
  smallDisk,
} from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const WORKERS = ['worker1', 'worker2', 'worker3'];
const BIN = join(tmpdir(), 'lab-conda-ndcctools', 'bin');
const APPLICATION = new URL('../services/seedlings.py', import.meta.url);
const PASSWORD = 'barley-and-rye';
const WORKER =
  '-d vine --cores 3 --memory 2000 --disk 200 -P /srv/password -s /srv/scratch/vine manager 9123';

export const system = {
  name: 'taskvine',
  packages: ['conda-forge::ndcctools'],
  version: [`${BIN}/vine_worker`, '--version'],
  logFormat:
    'CCTools: "YYYY/MM/DD HH:MM:SS.cc program[pid] subsystem: message", and lines without a time that workers print; Python logging of the application',
  async prepare(lab) {
    installFromConda('ndcctools');
    await lab.addHosts(['manager', ...WORKERS], { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) writeFile(host, '/srv/password', PASSWORD);
    for (const host of WORKERS.map(lab.host)) {
      lab.node(host.name, host);
      smallDisk(host, '/srv/scratch', '300m');
    }
    const manager = lab.host('manager');
    lab.node('manager', manager, 'manager');
    writeFile(manager, '/srv/seedlings.py', readFileSync(APPLICATION));
  },
  async startHost(lab, host) {
    if (host.name !== 'manager')
      return lab.start(host, ['stdbuf', '-oL', `${BIN}/vine_worker`, ...WORKER.split(' ')]);
    const latest = () => lab.ask(host, ['readlink', '/srv/runs/most-recent']);
    const before = latest();
    lab.start(host, [`${BIN}/python`, '/srv/seedlings.py'], { log: 'manager/seedlings.log' });
    await lab.until('a folder of the new run', () => latest() !== before);
    host.runs = (host.runs ?? 0) + 1;
    const folder = `/srv/runs/${latest().split('/').filter(Boolean).at(-1)}`;
    lab.collect(host, `${folder}/vine-logs/debug`, `manager/debug-${host.runs}.log`);
  },
  async ready(lab) {
    await lab.until('three workers', () => workers(lab) === WORKERS.length);
  },
  scenarios: {
    'healthy-rolling-restart': restartEach([...WORKERS, 'manager'], { stop, settleSeconds: 10 }),
    'healthy-busy': planned(
      'a batch of 25 samples on top of the usual ones',
      (lab) => signal(lab.host('manager'), 'SIGUSR1', 'seedlings.py'),
      { seconds: 35 },
    ),
    'healthy-worker-retired': planned(
      'worker3 stopped in order and not started again: two workers are enough',
      (lab) => stop(lab, lab.host('worker3')),
      { seconds: 25 },
    ),
    'worker-crash': crash('worker2', { seconds: 30 }),
    'manager-crash': crash('manager', { seconds: 30, after: 22 }),
    'worker-pause': pause('worker1', { seconds: 35, after: 20 }),
    'manager-pause': pause('manager', { seconds: 35, after: 20 }),
    'isolate-worker': cutOff('worker3', { seconds: 40, after: 30 }),
    'one-way': oneWay('worker2', ['manager'], { also: ['network-partition'], seconds: 40, after: 30 }),
    flapping: flap('worker1', { times: 3, downSeconds: 20, upSeconds: 18 }),
    'crash-loop': crashLoop('worker3', {
      spoil: (_lab, host) => run(host, ['mount', '-o', 'remount,ro', '/srv/scratch']),
      mend: (_lab, host) => run(host, ['mount', '-o', 'remount,rw', '/srv/scratch']),
      also: ['node-crash', 'disk-failure'],
      times: 6,
      everySeconds: 5,
    }),
    'disk-full': {
      ...fillDisk('worker1', '/srv/scratch', { also: ['node-crash'], seconds: 30 }),
      fault:
        '/srv/scratch of {culprits} filled to the last byte, at which the worker ends; later freed, and started again',
      heal: (lab, [host]) => {
        fillDisk('worker1', '/srv/scratch').heal(lab, [host]);
        return lab.startHost(host);
      },
    },
    'wrong-password': {
      fault: '{culprits} restarted with a wrong password, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'worker2',
      seconds: 30,
      inject: (lab, [host]) => restartWithPassword(lab, host, 'oats-and-wheat'),
      heal: (lab, [host]) => restartWithPassword(lab, host, PASSWORD),
    },
  },
};

const workers = (lab) =>
  lab.ask(lab.host('manager'), ['ss', '-Htn', 'state', 'established', 'sport = 9123'])?.split('\n').length;

/** SIGTERM to the manager or worker alone, not to its tasks. */
async function stop(lab, host) {
  const program = host.name === 'manager' ? 'seedlings.py' : 'vine_worker';
  const [first] = pidsOn(host, program).sort((a, b) => a - b);
  if (first !== undefined) process.kill(first, 'SIGTERM');
  await lab.until(`${host.name} has stopped`, () => pidsOn(host, program).length === 0);
}

async function restartWithPassword(lab, host, password) {
  await stop(lab, host);
  writeFile(host, '/srv/password', password);
  await lab.startHost(host);
}
