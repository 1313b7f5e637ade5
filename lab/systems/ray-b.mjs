// Ray as another team runs it: a head, three workers that spill objects to a disk, a token between all of them, and a
// host of its own for the driver, which joins aerial images. Only the logs of the servers and the driver are kept.
import { readlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';

const HEAD = 'geo-head';
const WORKERS = ['geo-w01', 'geo-w02', 'geo-w03'];
const SUBMIT = 'geo-submit';
const ADDRESS = `${HEAD}:6379`;
const PROGRAM = fileURLToPath(new URL('../services/orthophotos.py', import.meta.url));
const RAY = '/srv/conda/bin/ray';
const TOKEN = '5c1f0b7e9a3d4e62b8f1a7c40d92e635';
const OLD_TOKEN = 'e07a44d1c95b4f0a83d26b17f9c3a850';
const LOGS = ['gcs_server', 'raylet', 'raylet.1', 'raylet.2'].flatMap((name) => [
  `${name}.out`,
  `${name}.err`,
]);
const ENV = {
  PATH: `/srv/conda/bin:${process.env.PATH}`,
  PYTHONUNBUFFERED: '1',
  RAY_AUTH_MODE: 'token',
  RAY_AUTH_TOKEN_PATH: '/srv/token',
  RAY_USAGE_STATS_ENABLED: '0',
  RAY_health_check_timeout_ms: '4000',
  RAY_health_check_failure_threshold: '3',
  RAY_gcs_rpc_server_reconnect_timeout_s: '20',
};
const TIMES = { before: 20, seconds: 32, after: 20 };

export const system = {
  name: 'ray-b',
  packages: ['conda-forge::ray-default'],
  version: [RAY, '--version'],
  logFormat:
    'Ray: "[time LEVEL pid thread] (component) file:line: message"; what `ray start` prints; Python logging of the driver',
  async prepare(lab) {
    const folder = installFromConda('ray-default');
    await lab.addHosts([HEAD, ...WORKERS, SUBMIT], { own: ['/srv', '/dev/shm'], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host, host.name);
      run(host, ['ln', '-s', folder, '/srv/conda']);
      smallDisk(host, '/srv/spill', '500m');
      writeFile(host, '/srv/token', TOKEN);
    }
  },
  async startHost(lab, host) {
    lab.start(host, [RAY, 'start', ...optionsOf(host)], { env: ENV, log: `${host.name}/ray-start.log` });
    if (host.name === HEAD) await lab.until('the head', () => sessionOf(lab));
  },
  async ready(lab) {
    const status = () => lab.ask(lab.host(HEAD), [RAY, 'status', `--address=${ADDRESS}`], { env: ENV });
    await lab.until('five nodes', () => status()?.match(/node_\w+/g)?.length === 5);
    const folder = `/srv/tmp/${sessionOf(lab)}/logs`;
    for (const host of lab.hosts())
      for (const log of LOGS) lab.collect(host, `${folder}/${log}`, `${host.name}/${log}`);
  },
  load(lab) {
    const argv = ['/srv/conda/bin/python', PROGRAM, ADDRESS, '600'];
    lab.start(lab.host(SUBMIT), argv, { env: ENV, log: `${SUBMIT}/driver.log` });
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach(WORKERS, { stop: drainAndStop, settleSeconds: 12 }),
      before: TIMES.before,
      after: 8,
      notes: 'Each worker is drained (`ray drain-node`), then stopped (`ray stop`).',
    },
    'healthy-steady': planned('a steady load', () => {}, { ...TIMES, seconds: 20, after: 10 }),
    'worker-crash': crash('geo-w02', { ...TIMES, seconds: 25 }),
    'isolate-worker': restarted(cutOff('geo-w03', TIMES)),
    'worker-pause': restarted(pause('geo-w01', TIMES)),
    'gcs-crash': {
      ...crash(HEAD, { ...TIMES, match: 'gcs/gcs_server', seconds: 45, after: 1 }),
      fault: 'kill -9 gcs_server on {culprits}; it is not back when the logs end',
      heal: () => {},
    },
    'disk-full': {
      ...fillDisk('geo-w02', '/srv/spill', { ...TIMES, before: 28, after: 15 }),
      inject: (lab, [host]) => {
        const keepFull = 'for i in $(seq 60); do cat /dev/zero >> /srv/spill/ballast; sleep 0.4; done';
        lab.start(host, ['sh', '-c', keepFull], { log: null });
      },
    },
    'old-token': {
      ...TIMES,
      fault: '{culprits} drained, stopped, and started with an old token; later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'geo-w03',
      seconds: 28,
      inject: async (lab, [host]) => {
        await drainAndStop(lab, host);
        writeFile(host, '/srv/token', OLD_TOKEN);
        await lab.startHost(host);
      },
      heal: (lab, [host]) => {
        signal(host, 'SIGKILL');
        writeFile(host, '/srv/token', TOKEN);
        return lab.startHost(host);
      },
    },
  },
};

function optionsOf(host) {
  const common = [
    `--node-ip-address=${host.ip}`,
    '--memory=500000000',
    '--object-store-memory=80000000',
    '--object-spilling-directory=/srv/spill',
    '--block',
  ];
  if (host.name === HEAD)
    return [...common, '--head', '--num-cpus=0', '--include-dashboard=false', '--temp-dir=/srv/tmp'];
  return [...common, `--address=${ADDRESS}`, `--num-cpus=${host.name === SUBMIT ? 0 : 3}`];
}

/** The name of the head's session, which is that of a folder on every host; undefined before there is one. */
function sessionOf(lab) {
  try {
    return basename(readlinkSync(join(lab.host(HEAD).dir, 'srv/tmp/session_latest')));
  } catch {
    return undefined;
  }
}

function stop(lab, host) {
  lab.ask(host, [RAY, 'stop', '--grace-period=5'], { env: ENV });
}

async function drainAndStop(lab, host) {
  const id = run(host, ['sh', '-c', "pgrep -ax raylet | grep -oP ' --node_id=\\K\\w+'"]).trim();
  const why = ['--reason=DRAIN_NODE_REASON_PREEMPTION', '--reason-message=planned maintenance'];
  const drain = [RAY, 'drain-node', `--address=${ADDRESS}`, `--node-id=${id}`, ...why];
  run(host, [...drain, '--deadline-remaining-seconds=5'], { env: ENV });
  await lab.sleep(3);
  stop(lab, host);
}

/** A worker that the head has given up cannot come back by itself. */
function restarted(scenario) {
  return {
    ...scenario,
    notes: 'A worker that was given up ends itself; it is started again 8 s after the fault is over.',
    after: 14,
    heal: async (lab, [host]) => {
      await scenario.heal(lab, [host]);
      await lab.sleep(8);
      stop(lab, host);
      await lab.startHost(host);
    },
  };
}
