// PyTorch: three machines train a classifier of bird calls (gloo) under torchrun, elastic from two to three.
// The c10d rendezvous is on trainer1. A torchrun that fails is started again after 10 s, as by a service manager.
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, fillDisk, limit, pause, planned, smallDisk } from '../faults.mjs';
import { starve } from '../grey-faults.mjs';
import { pidsOn, writeFile } from '../network.mjs';

const TRAINERS = ['trainer1', 'trainer2', 'trainer3'];
const BIN = join(tmpdir(), 'lab-conda-pytorch-cpu', 'bin');
const APPLICATION = new URL('../services/birdsong.py', import.meta.url);
const TORCHRUN = [
  `${BIN}/torchrun --nnodes=2:3 --nproc-per-node=1 --max-restarts=10 --monitor-interval=1`,
  '--rdzv-backend=c10d --rdzv-endpoint=trainer1:29400 --rdzv-id=birdsong',
  '--rdzv-conf=last_call_timeout=5,read_timeout=20,join_timeout=60 --log-dir=/srv/runs birdsong.py',
].join(' ');
const WORKER = '-u birdsong.py';
const ENV = {
  LOGLEVEL: 'INFO',
  OMP_NUM_THREADS: '1',
  GLOO_SOCKET_IFNAME: 'eth0',
  // With the store of the rendezvous, restarted workers would find the addresses of those before them.
  TORCH_DISABLE_SHARE_RDZV_TCP_STORE: '1',
};

export const system = {
  name: 'torchrun',
  packages: ['conda-forge::pytorch-cpu'],
  version: [`${BIN}/python`, '-c', 'import importlib.metadata as m; print("PyTorch", m.version("torch"))'],
  logFormat:
    'torchrun: "IMMDD HH:MM:SS.ffffff pid file:line] message"; c10d: "[WMMDD HH:MM:SS.n file:line] message"; Python logging of the application; tracebacks',
  async prepare(lab) {
    installFromConda('pytorch-cpu');
    await lab.addHosts(TRAINERS, { own: ['/srv'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      writeFile(host, '/srv/birdsong.py', readFileSync(APPLICATION));
      smallDisk(host, '/srv/checkpoints', '5m');
    }
  },
  startHost(lab, host) {
    if (host.name === lab.scenario.joinsLater && !lab.scaledUp) return;
    lab.start(host, ['sh', '-c', `cd /srv; until ${TORCHRUN}; do sleep 10; done`], { env: ENV });
  },
  async ready(lab) {
    const trains = (host) =>
      pidsOn(host).length === 0 || readFileSync(lab.logOf(host), 'utf8').includes(' loss ');
    await lab.until('all train', () => lab.hosts().every(trains), 120);
  },
  scenarios: {
    'healthy-scale-up': planned(
      'trainer3 is added to a job that runs on two machines',
      (lab) => {
        lab.scaledUp = true;
        return lab.startHost(lab.host('trainer3'));
      },
      { joinsLater: 'trainer3', seconds: 30 },
    ),
    'healthy-steady': planned('the training runs', () => {}, { seconds: 15 }),
    'healthy-validation': planned(
      'from now on a validation every ten steps',
      (lab) => {
        for (const host of lab.hosts()) writeFile(host, '/srv/validate', '');
      },
      { seconds: 15 },
    ),
    'worker-crash': crash('trainer3', { seconds: 35, after: 30 }),
    'rendezvous-host-crash': crash('trainer1', { seconds: 35, after: 40 }),
    'worker-pause': pause('trainer2', { seconds: 45, after: 35 }),
    'isolate-worker': cutOff('trainer3', { seconds: 45, after: 40 }),
    straggler: starve('trainer2', 0.2, { seconds: 35, after: 12 }),
    'disk-full': fillDisk('trainer2', '/srv/checkpoints', { also: ['crash-loop'], seconds: 40, after: 25 }),
    'out-of-memory': {
      fault:
        'the training process on {culprits} may have no more memory; the one that replaces it has no limit',
      pattern: 'memory-exhaustion',
      also: ['node-crash'],
      pick: 'trainer3',
      seconds: 15,
      after: 25,
      inject: (_lab, [host]) => limit(host, 'data', '100000000:', WORKER),
      heal: () => {},
    },
  },
};
