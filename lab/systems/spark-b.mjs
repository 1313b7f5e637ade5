// Spark standalone as another team runs it: one master that recovers from its disk, three workers that are
// decommissioned before they stop, a shared secret, and a driver on a host of its own that sums up bus fares.
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, fillDisk, pause, planned, restartEach, smallDisk } from '../faults.mjs';
import { pidsOn, run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const MASTER = 'etl-master';
const WORKERS = ['etl-node-a', 'etl-node-b', 'etl-node-c'];
const GATEWAY = 'etl-gateway';
const MASTER_URL = `spark://${MASTER}:7077`;
const PROGRAM = fileURLToPath(new URL('../services/fares.py', import.meta.url));
const WORKER = 'org.apache.spark.deploy.worker.Worker';
const EXECUTOR = 'CoarseGrainedExecutorBackend';
const SECRET = 'tram-and-trolley';
const SMALL_JVM = '-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData';
/** Java keeps files here, named by process ids, which the hosts have in common. */
const PERFORMANCE = '/tmp/hsperfdata_root';
const ENV = [
  'PATH=/usr/bin:/bin',
  'TZ=UTC',
  'SPARK_HOME=/srv/spark',
  'SPARK_CONF_DIR=/srv/conf',
  'SPARK_LOCAL_DIRS=/srv/scratch',
  'SPARK_DAEMON_MEMORY=200m',
  `SPARK_DAEMON_JAVA_OPTS=${SMALL_JVM}`,
  'PYSPARK_PYTHON=/srv/conda/bin/python3',
];
const TIMES = { before: 22, seconds: 40, after: 22 };

export const system = {
  name: 'spark-b',
  packages: ['conda-forge::pyspark', 'openjdk-17-jre-headless'],
  version: ['sh', '-c', 'basename /srv/spark/jars/spark-core*'],
  logFormat:
    'Spark log4j: "YY/MM/DD HH:MM:SS LEVEL Class: message", stack traces; Python logging of the driver',
  async prepare(lab) {
    const folder = installFromConda('pyspark');
    await lab.addHosts([MASTER, ...WORKERS, GATEWAY], { own: ['/srv', PERFORMANCE], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host, host.name);
      lab.collect(host, '/srv/work', `${host.name}/work`);
      const links = `ln -s ${folder} conda; ln -s $(ls -d conda/lib/python3.??/site-packages/pyspark) spark`;
      run(host, ['sh', '-c', `cd /srv; mkdir recovery; ${links}`]);
      smallDisk(host, '/srv/scratch', '64m');
      configure(host, SECRET);
    }
  },
  async startHost(lab, host) {
    if (host.name === MASTER) {
      start(lab, host, 'master', ['spark-class', 'org.apache.spark.deploy.master.Master', '--host', MASTER]);
      await lab.until('the master', () => stateOf(lab), 60);
    } else if (WORKERS.includes(host.name)) {
      const options = ['--host', host.name, '--cores', '1', '--memory', '1g', '--work-dir', '/srv/work'];
      start(lab, host, 'worker', ['spark-class', WORKER, ...options, MASTER_URL]);
    }
  },
  async ready(lab) {
    await lab.until('three workers', () => stateOf(lab)?.aliveworkers === 3, 90);
    start(lab, lab.host(GATEWAY), 'driver', ['spark-submit', '--master', MASTER_URL, PROGRAM, '300']);
    await lab.until('work on all workers', () => WORKERS.every((name) => isAtWork(lab.host(name))), 120);
  },
  scenarios: {
    'healthy-rolling-restart': {
      ...restartEach(WORKERS, { stop: decommissionAndStop, settleSeconds: 18 }),
      before: TIMES.before,
      after: 5,
      notes: 'Each worker is decommissioned (SIGPWR), and stopped (SIGTERM) when its executor has ended.',
    },
    'healthy-steady': planned('a steady load', () => {}, { ...TIMES, seconds: 25, after: 5 }),
    'worker-crash': crash('etl-node-a', { ...TIMES, seconds: 22 }),
    'isolate-worker': cutOff('etl-node-c', { ...TIMES, seconds: 45 }),
    'worker-pause': pause('etl-node-b', TIMES),
    'master-crash': crash(MASTER, { ...TIMES, seconds: 22 }),
    'disk-full': {
      ...fillDisk('etl-node-b', '/srv/scratch', { ...TIMES, seconds: 25, after: 12 }),
      inject: (lab, [host]) => {
        const keepFull = 'for i in $(seq 70); do cat /dev/zero >> /srv/scratch/ballast; sleep 0.3; done';
        lab.start(host, ['sh', '-c', keepFull], { log: null });
      },
    },
    'wrong-secret': {
      ...TIMES,
      fault: '{culprits} stopped (SIGTERM) and started with a wrong shared secret, later with the right one',
      pattern: 'tls-auth-failure',
      pick: 'etl-node-c',
      seconds: 32,
      inject: (lab, [host]) => restartWith(lab, host, 'horse-and-cart'),
      heal: (lab, [host]) => restartWith(lab, host, SECRET),
    },
  },
};

/** Starts one of Spark's programs with no environment but its own. */
function start(lab, host, role, [program, ...words]) {
  const argv = ['env', '-i', '-C', '/srv', ...ENV, `/srv/spark/bin/${program}`, ...words];
  lab.start(host, argv, { log: `${host.name}/${role}.log` });
}

/** What the master's web page says of the cluster; undefined while it does not answer. */
function stateOf(lab) {
  const answer = lab.ask(lab.host(MASTER), ['curl', '-sf', '-m', '3', `http://${MASTER}:8080/json/`]);
  return answer ? JSON.parse(answer) : undefined;
}

const isAtWork = (host) => pidsOn(host, 'pyspark.daemon').length > 0;

/** As `decommission-worker.sh` and `stop-worker.sh` do it. */
async function decommissionAndStop(lab, host) {
  signal(host, 'SIGPWR', WORKER);
  await lab.until('the end of the executor', () => pidsOn(host, EXECUTOR).length === 0, 60);
  await lab.sleep(1);
  await terminate(lab, host);
}

async function restartWith(lab, host, secret) {
  signal(host, 'SIGTERM', WORKER);
  await lab.until('the end of the worker', () => pidsOn(host, WORKER).length === 0);
  configure(host, secret);
  await lab.startHost(host);
}

function configure(host, secret) {
  const settings = `spark.authenticate true
spark.authenticate.secret ${secret}
spark.master.rest.enabled false
spark.deploy.recoveryMode FILESYSTEM
spark.deploy.recoveryDirectory /srv/recovery
spark.decommission.enabled true
spark.storage.decommission.enabled true
spark.worker.timeout 30
spark.network.timeout 30s
spark.network.timeoutInterval 5s
spark.executor.heartbeatInterval 5s
spark.scheduler.minRegisteredResourcesRatio 1
spark.cores.max 3
spark.ui.enabled false
spark.executor.memory 512m
spark.executor.extraJavaOptions ${SMALL_JVM}
spark.driver.memory 512m
spark.driver.extraJavaOptions ${SMALL_JVM}
`;
  writeFile(host, '/srv/conf/spark-defaults.conf', settings);
}
