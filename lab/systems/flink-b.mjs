// Flink as another team runs it: a session cluster with the adaptive scheduler and TLS between its members, three task
// managers of one slot each, and a job in SQL that counts the generated clicks of a shop's pages.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installFromConda } from '../conda.mjs';
import { crash, cutOff, pause, planned, restartEach } from '../faults.mjs';
import { run, signal, writeFile } from '../network.mjs';
import { terminate } from '../operations.mjs';

const MANAGER = 'stream-jm';
const WORKERS = ['stream-tm-1', 'stream-tm-2', 'stream-tm-3'];
const SMALL_JVM = '-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData';
/** Java keeps files here, named by process ids, which the hosts have in common. */
const PERFORMANCE = '/tmp/hsperfdata_root';
const ENV = {
  JAVA_HOME: '/usr/lib/jvm/java-17-openjdk-amd64',
  FLINK_CONF_DIR: '/srv/conf',
  FLINK_LOG_DIR: '/srv/log',
};
const PASSWORD = 'clickstream';
const JOB = fileURLToPath(new URL('../services/page_views.py', import.meta.url));
const TIMES = { before: 16, seconds: 32, after: 24 };

export const system = {
  name: 'flink-b',
  packages: ['conda-forge::apache-flink', 'openjdk-17-jre-headless'],
  version: ['sh', '-c', 'basename /srv/flink/lib/flink-dist*'],
  logFormat: 'Flink log4j: "YYYY-MM-DD HH:MM:SS,mmm LEVEL logger [] - message", stack traces',
  async prepare(lab) {
    const folder = installFromConda('apache-flink');
    await lab.addHosts([MANAGER, ...WORKERS], { own: ['/srv', PERFORMANCE], reaps: true });
    lab.shareNames();
    for (const host of lab.hosts()) {
      lab.node(host.name, host);
      const links = `ln -s ${folder} conda; ln -s conda/lib/python3.??/site-packages/pyflink flink`;
      run(host, ['sh', '-c', `cd /srv; ${links}; cp -r flink/conf .; mkdir log tmp shared`]);
      run(host, ['mount', '--bind', join(lab.host(MANAGER).dir, 'srv/shared'), '/srv/shared']);
      configure(host);
    }
    makeKeystore(lab, 'internal');
  },
  startHost(lab, host) {
    const script = host.name === MANAGER ? 'jobmanager.sh' : 'taskmanager.sh';
    lab.start(host, [`/srv/flink/bin/${script}`, 'start-foreground'], { env: ENV });
  },
  async ready(lab) {
    await lab.until('three task managers', () => ask(lab, 'overview')?.taskmanagers === 3, 90);
    await submit(lab);
  },
  scenarios: {
    'healthy-rolling-restart': planned(
      `the job stopped with a savepoint, ${WORKERS.join(', ')} restarted one after the other, the job resumed`,
      async (lab) => {
        const savepoint = await stopWithSavepoint(lab);
        await restartEach(WORKERS, { stop: terminate, settleSeconds: 9 }).inject(lab);
        await lab.until('three task managers', () => ask(lab, 'overview')?.taskmanagers === 3);
        await submit(lab, savepoint);
      },
      { before: TIMES.before, after: 5 },
    ),
    'healthy-steady': planned('a steady load', () => {}, { ...TIMES, seconds: 25, after: 5 }),
    'worker-crash': crash('stream-tm-2', TIMES),
    'isolate-worker': cutOff('stream-tm-1', { ...TIMES, seconds: 38, after: 28 }),
    'worker-pause': pause('stream-tm-3', TIMES),
    'manager-pause': pause(MANAGER, TIMES),
    'wrong-keystore': misconfigured('stream-tm-3', {
      fault: "{culprits} restarted with another cluster's keystore and truststore, later with the right ones",
      pattern: 'tls-auth-failure',
      wrong: (lab) => ({
        'security.ssl.internal.keystore': makeKeystore(lab, 'staging'),
        'security.ssl.internal.truststore': keystore('staging'),
      }),
    }),
    'small-metaspace': misconfigured('stream-tm-1', {
      fault: '{culprits} restarted with too little metaspace, which it runs out of; later with enough',
      pattern: 'memory-exhaustion',
      wrong: () => ({ 'taskmanager.memory.jvm-metaspace.size': '26m' }),
    }),
  },
};

/** The answer of the job manager's REST interface; undefined when there is none. */
function ask(lab, path, body) {
  const data = body === undefined ? [] : ['-d', JSON.stringify(body)];
  const answer = lab.ask(lab.host(MANAGER), [
    'curl',
    '-sf',
    '-m',
    '5',
    ...data,
    `http://${MANAGER}:8081/${path}`,
  ]);
  return answer ? JSON.parse(answer) : undefined;
}

function runningJob(lab) {
  return ask(lab, 'jobs')?.jobs.find(({ status }) => status === 'RUNNING')?.id;
}

async function submit(lab, ...savepoint) {
  run(lab.host(MANAGER), ['/srv/conda/bin/python', JOB, MANAGER, ...savepoint], { env: ENV, seconds: 90 });
  const id = await lab.until('a running job', () => runningJob(lab));
  await lab.until('a checkpoint', () => ask(lab, `jobs/${id}/checkpoints`)?.counts?.completed > 0);
}

/** Returns where the savepoint is. */
function stopWithSavepoint(lab) {
  const job = `jobs/${runningJob(lab)}`;
  const request = ask(lab, `${job}/stop`, { targetDirectory: 'file:///srv/shared/savepoints' })['request-id'];
  return lab.until('a savepoint', () => ask(lab, `${job}/savepoints/${request}`)?.operation?.location);
}

/** A task manager is restarted with the settings that `wrong` returns, and later with the usual ones. */
function misconfigured(pick, { wrong, ...truth }) {
  return {
    ...TIMES,
    ...truth,
    pick,
    inject: async (lab, [host]) => {
      configure(host, wrong(lab));
      await terminate(lab, host);
      await lab.startHost(host);
    },
    heal: async (lab, [host]) => {
      configure(host);
      signal(host, 'SIGTERM');
      await lab.sleep(3);
      signal(host, 'SIGKILL');
      await lab.startHost(host);
    },
  };
}

function keystore(name) {
  return `/srv/shared/${name}.p12`;
}

/** One key with its own certificate for a whole cluster, as the manual advises. Returns where it is. */
function makeKeystore(lab, name) {
  const key = ['-alias', name, '-dname', `CN=flink.${name}`, '-keyalg', 'RSA', '-keysize', '2048'];
  run(lab.host(MANAGER), [
    'keytool',
    '-genkeypair',
    ...key,
    '-keystore',
    keystore(name),
    '-storepass',
    PASSWORD,
  ]);
  return keystore(name);
}

function configure(host, changes = {}) {
  const [, modules] = /all: (.*)/.exec(readFileSync(join(host.dir, 'srv/flink/conf/config.yaml'), 'utf8'));
  const settings = {
    'env.java.opts.all': `${modules} ${SMALL_JVM}`,
    'env.pid.dir': '/srv/tmp',
    'io.tmp.dirs': '/srv/tmp',
    'web.tmpdir': '/srv/tmp',
    'jobmanager.rpc.address': MANAGER,
    'jobmanager.memory.process.size': '768m',
    'jobmanager.scheduler': 'adaptive',
    'jobmanager.adaptive-scheduler.executing.cooldown-after-rescaling': '5 s',
    'jobmanager.adaptive-scheduler.executing.resource-stabilization-timeout': '10 s',
    'rest.address': MANAGER,
    'taskmanager.host': host.name,
    'taskmanager.memory.process.size': '900m',
    'taskmanager.memory.managed.size': '16m',
    'heartbeat.interval': '4 s',
    'heartbeat.timeout': '20 s',
    'execution.checkpointing.dir': 'file:///srv/shared/checkpoints',
    'security.ssl.internal.enabled': true,
    'security.ssl.algorithms': 'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256',
    'security.ssl.internal.keystore': keystore('internal'),
    'security.ssl.internal.truststore': keystore('internal'),
    'security.ssl.internal.keystore-password': PASSWORD,
    'security.ssl.internal.truststore-password': PASSWORD,
    'security.ssl.internal.key-password': PASSWORD,
    ...changes,
  };
  const lines = Object.entries(settings).map(([name, value]) => `${name}: ${value}\n`);
  writeFile(host, '/srv/conf/config.yaml', lines.join(''));
}
