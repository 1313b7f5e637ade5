// IPython Parallel: a controller, three engines, a client that runs ensembles of a glacier model. They share the folder
// of the connection files. Heartbeats give up after 12 s; an engine that ends is started again after 5 s.
import { mkdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installFromConda } from '../conda.mjs';
import {
  crash,
  cutOff,
  fillDisk,
  limit,
  pause,
  planned,
  restartEach,
  smallDisk,
  stopGently,
} from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';

const ENGINES = ['engine1', 'engine2', 'engine3'];
const BIN = join(tmpdir(), 'lab-conda-ipyparallel', 'bin');
const APPLICATION = new URL('../services/glaciers.py', import.meta.url);
const SECURITY = '/srv/profile/security';
const ENGINE_FILE = `${SECURITY}/ipcontroller-engine.json`;
const CONTROLLER =
  '--profile-dir=/srv/profile --ip=0.0.0.0 --location=controller --reuse --restore --ping=2000 --HeartMonitor.max_heartmonitor_misses=6';
const ENGINE = '--profile-dir=/srv/profile --timeout=10 --IPEngine.max_heartbeat_misses=6';
const SHUT_DOWN = `import socket, sys, ipyparallel
client = ipyparallel.Client(profile_dir="/srv/profile")
hosts = client[:].apply_async(socket.gethostname).get_dict()
client.shutdown([id for id in hosts if hosts[id] == sys.argv[1]], block=True)`;
const ENV = { IPYTHONDIR: '/srv/ipython' };

export const system = {
  name: 'ipyparallel',
  packages: ['conda-forge::ipyparallel'],
  version: [`${BIN}/ipcontroller`, '--version'],
  logFormat: 'traitlets: "YYYY-MM-DD HH:MM:SS.mmm [Application] message"; Python logging of the client',
  async prepare(lab) {
    installFromConda('ipyparallel');
    await lab.addHosts(['controller', ...ENGINES, 'client'], { own: ['/srv'], reaps: true });
    lab.shareNames();
    const shared = join(lab.dir, 'security');
    mkdirSync(shared);
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      run(host, ['mount', '--mkdir', '--bind', shared, SECURITY]);
    }
    for (const name of ENGINES) smallDisk(lab.host(name), '/srv/scratch', '5m');
    writeFile(lab.host('client'), '/srv/glaciers.py', readFileSync(APPLICATION));
  },
  async startHost(lab, host) {
    if (host.name === 'controller') {
      lab.start(host, [`${BIN}/ipcontroller`, ...CONTROLLER.split(' ')], { env: ENV });
      await lab.until('connection files', () => lab.ask(host, ['cat', ENGINE_FILE]));
    } else if (host.name !== 'client') {
      const engine = `${BIN}/ipengine ${ENGINE} --file=${host.connectionFile ?? ENGINE_FILE}`;
      lab.start(host, ['sh', '-c', `while :; do ${engine}; sleep 5; done`], { env: ENV });
    }
  },
  async ready(lab) {
    const log = () => readFileSync(lab.logOf(lab.host('controller')), 'utf8');
    await lab.until('three engines', () => log().match(/Engine Connected/g)?.length >= ENGINES.length, 60);
  },
  load(lab) {
    lab.start(lab.host('client'), [`${BIN}/python`, '/srv/glaciers.py'], { env: ENV });
  },
  scenarios: {
    'healthy-rolling-restart': restartEach(ENGINES, { stop }),
    'healthy-steady': planned('the ensembles run', () => {}, { seconds: 15 }),
    'healthy-busy': planned(
      'ensembles four times as large from now on',
      (lab) => signal(lab.host('client'), 'SIGUSR1', 'glaciers.py'),
      { seconds: 15 },
    ),
    'engine-crash': crash('engine2', { seconds: 28 }),
    'controller-crash': crash('controller', { seconds: 30, after: 30 }),
    'engine-pause': pause('engine1', { seconds: 30, after: 20 }),
    'isolate-engine': cutOff('engine3', { seconds: 35, after: 25 }),
    'disk-full': fillDisk('engine1', '/srv/scratch', { after: 10 }),
    'out-of-memory': {
      fault: 'the engine on {culprits} may have no more memory; later the limit is lifted',
      pattern: 'memory-exhaustion',
      pick: 'engine3',
      after: 12,
      inject: (_lab, [host]) => limit(host, 'data', '60000000:', 'ipengine'),
      heal: (_lab, [host]) => limit(host, 'data', 'unlimited:', 'ipengine'),
    },
    'wrong-key': {
      fault: '{culprits} restarted with a connection file that holds another key, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'engine2',
      seconds: 32,
      inject: (lab, [host]) => {
        const settings = JSON.parse(run(host, ['cat', ENGINE_FILE]));
        writeFile(
          host,
          '/srv/engine.json',
          JSON.stringify({ ...settings, key: '5c1d07aa-93be41f6a2c07d11e8b4f302' }),
        );
        return restartWith(lab, host, '/srv/engine.json');
      },
      heal: (lab, [host]) => restartWith(lab, host, ENGINE_FILE),
    },
  },
};

/** Shut down through the controller: after SIGTERM the task that the engine runs would fail. */
async function stop(lab, host) {
  run(lab.host('client'), [`${BIN}/python`, '-c', SHUT_DOWN, host.name], { env: ENV });
  await lab.until(`${host.name} has stopped`, () => pidsOn(host, '/python').length === 0);
  await stopGently(host);
}

async function restartWith(lab, host, connectionFile) {
  await stopGently(host);
  host.connectionFile = connectionFile;
  await lab.startHost(host);
}
