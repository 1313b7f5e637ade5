// Parsl: a program that screens ligands with a HighThroughputExecutor (CurveZMQ), pools of two workers on three hosts.
// Heartbeats give up after 15 s; a pool that ends is started again after 5 s. parsl.log is at DEBUG, as by default.
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, fillDisk, pause, planned, smallDisk, stopGently } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const NODES = ['node1', 'node2', 'node3'];
const BIN = join(tmpdir(), 'lab-conda-parsl', 'bin');
const APPLICATION = new URL('../services/ligands.py', import.meta.url);
const POOL = [
  'process_worker_pool.py --max_workers_per_node=2 -p 0 -c 0.5 -m None --poll 100 --port=54321',
  '--logdir=/srv/logs --hb_period=4 --hb_threshold=15 --address_probe_timeout=15 --drain_period=None --cpu-affinity none',
].join(' ');
const KEYS =
  'import sys; from parsl.curvezmq import create_certificates; [create_certificates(d) for d in sys.argv[1:]]';

export const system = {
  name: 'parsl',
  packages: ['conda-forge::parsl'],
  version: [`${BIN}/python`, '-c', 'import parsl; print("Parsl", parsl.__version__)'],
  logFormat:
    'Parsl: Python logging with time, process, thread, logger and line, level; a file for the kernel, the interchange, each pool and worker; Python logging of the application',
  async prepare(lab) {
    installFromConda('parsl');
    lab.usePrograms([BIN]);
    await lab.addHosts(['head', ...NODES], { own: ['/srv'], reaps: true });
    lab.shareNames();
    const head = lab.host('head');
    writeFile(head, '/srv/ligands.py', readFileSync(APPLICATION));
    run(head, ['python', '-c', KEYS, lab.dir, join(lab.dir, 'last-year')]);
    for (const host of lab.hosts()) {
      lab.node(host.name, host, host.name);
      lab.collect(host, host === head ? '/srv/runinfo' : '/srv/logs', host.name);
      installKeys(host, lab.dir);
      if (host !== head) smallDisk(host, '/srv/scratch', '10m');
    }
  },
  startHost(lab, host) {
    if (host.name === 'head') {
      lab.start(host, ['python', '/srv/ligands.py'], { log: 'head/ligands.log' });
    } else if (host.name !== lab.scenario.joinsLater || lab.scaledUp) {
      const pool = `${POOL} -a ${lab.host('head').ip} --cert_dir /srv/certificates --block_id=${NODES.indexOf(host.name)}`;
      lab.start(host, ['sh', '-c', `while :; do ${pool}; sleep 5; done`], { log: `${host.name}/pool.log` });
    }
  },
  async ready(lab) {
    const log = () => lab.ask(lab.host('head'), ['cat', '/srv/runinfo/000/htex/interchange.log']) ?? '';
    const pools = NODES.filter((name) => name !== lab.scenario.joinsLater).length;
    await lab.until('all pools', () => log().match(/Registration info/g)?.length >= pools, 60);
  },
  scenarios: {
    'healthy-scale-up': planned(
      'a pool on node3 is added to the two that run',
      (lab) => {
        lab.scaledUp = true;
        return lab.startHost(lab.host('node3'));
      },
      { joinsLater: 'node3', seconds: 15 },
    ),
    'healthy-busy': planned(
      'a library of 18 ligands on top of the usual ones',
      (lab) => signal(lab.host('head'), 'SIGUSR1', 'ligands.py'),
      { seconds: 22 },
    ),
    'pool-crash': crash('node2', { seconds: 28, also: ['orphaned-task'] }),
    'head-crash': crash('head', { seconds: 30, after: 25 }),
    'pool-pause': pause('node1', { seconds: 30, after: 22, also: ['orphaned-task'] }),
    'isolate-pool': cutOff('node3', { seconds: 35, after: 25, also: ['orphaned-task'] }),
    'disk-full': fillDisk('node1', '/srv/scratch', { seconds: 25, after: 10 }),
    'workers-killed': {
      fault: 'kill -9 to the two workers of {culprits}, not to their pool, which replaces them',
      pattern: 'node-crash',
      pick: 'node3',
      seconds: 10,
      after: 20,
      inject: (_lab, [host]) => {
        // The pool's first child of this kind keeps its queues; the workers come after it.
        const children = pidsOn(host, 'spawn_main').sort((a, b) => a - b);
        for (const pid of children.slice(-2)) process.kill(pid, 'SIGKILL');
      },
      heal: () => {},
    },
    'wrong-keys': {
      fault: '{culprits} restarted with CurveZMQ keys of another run, later with the right ones',
      pattern: 'tls-auth-failure',
      also: ['node-crash', 'crash-loop'],
      pick: 'node2',
      seconds: 42,
      inject: (lab, [host]) => restartWithKeys(lab, host, join(lab.dir, 'last-year')),
      heal: (lab, [host]) => restartWithKeys(lab, host, lab.dir),
    },
  },
};

const installKeys = (host, folder) => run(host, ['cp', '-a', join(folder, 'certificates'), '/srv']);

async function restartWithKeys(lab, host, folder) {
  await stopGently(host);
  installKeys(host, folder);
  await lab.startHost(host);
}
