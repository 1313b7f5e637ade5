// A florist's shop as on Kubernetes Deployments (see pods.mjs): a storefront twice, a catalogue three times, one
// delivery API, two workers and a Redis server, on three machines. Pods come and go, each with a log of its own.
import { fileURLToPath } from 'node:url';
import { planned } from '../faults.mjs';
import { signal } from '../network.mjs';
import { createCluster, template } from '../pods.mjs';

const CODE = fileURLToPath(new URL('../services/florist/', import.meta.url));
const [FRONT, CATALOG, DELIVERY, WORKER] = ['storefront', 'catalog-api', 'delivery-api', 'order-worker'];
const REDIS = ['redis-server', '--dir', '/srv', '--appendonly', 'yes', '--protected-mode', 'no'];
/** In the order in which they are started; `machines` has one for each replica. */
const WORKLOADS = {
  redis: { argv: REDIS, port: 6379, machines: [1], stateful: true },
  [DELIVERY]: { argv: ['node', '/srv/delivery.mjs'], port: 3000, machines: [3], version: '0.9.4' },
  [CATALOG]: { argv: ['python3', '/srv/catalog.py'], port: 8000, machines: [1, 2, 3], version: '2.14.0' },
  [WORKER]: { argv: ['python3', '/srv/worker.py'], machines: [1, 2], version: '1.6.2' },
  [FRONT]: { argv: ['node', '/srv/storefront.mjs'], port: 8080, machines: [1, 3], version: '5.3.1' },
};
const TIMES = { before: 30, seconds: 30, after: 25 };

/** The cluster of this run. */
let cluster;

export const system = {
  name: 'replicas',
  packages: ['python3', 'redis-server'],
  version: ['node', '--version'],
  logFormat:
    'a file a pod; storefront: pino JSON; catalog-api and order-worker: Python logging in two layouts; delivery-api: logfmt; Redis',
  async prepare(lab) {
    cluster = await createCluster(lab, WORKLOADS, CODE);
    await cluster.addHost('visitors', 0);
  },
  // Pods are started by the cluster, each workload when those that it needs are ready.
  startHost() {},
  async ready() {
    for (const [workload, { machines }] of Object.entries(WORKLOADS)) {
      const first = template();
      await Promise.all(machines.map((machine) => cluster.create({ workload, machine, template: first })));
    }
  },
  load(lab) {
    const rates = lab.scenario.night ? ['1', '0.12'] : ['4', '0.9'];
    lab.start(lab.host('visitors'), ['node', '/srv/visitors.mjs', ...rates], { log: null });
  },
  scenarios: {
    'healthy-steady': healthy('steady load', () => {}, { seconds: 30 }),
    'healthy-release-storefront': release(FRONT, '5.4.0'),
    'healthy-release-catalog': release(CATALOG, '2.15.0'),
    'healthy-release-delivery': release(DELIVERY, '0.9.5'),
    'healthy-release-worker': release(WORKER, '1.7.0'),
    'healthy-recreate-delivery': healthy(
      `Recreate release of ${DELIVERY} under a night's load: the old pod ends before the new one starts`,
      async () => {
        const [old] = cluster.of(DELIVERY);
        await cluster.remove(old);
        await cluster.create(old, { template: template({ VERSION: '0.9.5' }) });
      },
      { night: true },
    ),
    'healthy-scale-out': healthy(`${CATALOG} scaled from 3 to 5, ${WORKER} from 2 to 3`, () =>
      Promise.all([...cluster.of(CATALOG).slice(1), cluster.of(WORKER)[0]].map((pod) => cluster.create(pod))),
    ),
    'healthy-scale-in': healthy(`${CATALOG} scaled from 3 to 2`, () =>
      cluster.remove(cluster.of(CATALOG)[2]),
    ),
    'healthy-pod-deleted': healthy(`a pod of ${CATALOG} deleted on purpose, and replaced`, () =>
      replace(cluster.of(CATALOG)[0]),
    ),
    'healthy-drain': healthy(
      `a machine drained: its pods of ${CATALOG} and ${WORKER} replaced gracefully`,
      () => Promise.all(cluster.on(2).map((pod) => replace(pod, { machine: 3 }))),
    ),
    'catalog-killed': killed(CATALOG, 1, 20),
    'delivery-killed': killed(DELIVERY, 0, 22),
    'worker-killed': killed(WORKER, 0, 25),
    'machine-lost': incident({
      fault:
        'a machine lost: {culprits} vanish without a reset, leave the endpoints after 20 s, replaced after 30 s',
      pattern: 'node-crash',
      pick: () => cluster.on(2).map(({ name }) => name),
      seconds: 10,
      async inject(lab, pods) {
        for (const pod of pods) cluster.set(pod, { cut: true });
        for (const pod of pods) signal(pod, 'SIGKILL');
        await lab.sleep(20);
        for (const pod of pods) cluster.forget(pod);
      },
      heal: (_lab, pods) => Promise.all(pods.map((pod) => cluster.create(pod, { machine: 3 }))),
    }),
    'container-restarted': restarted(CATALOG, 2),
    'redis-restarted': restarted('redis', 0),
    'catalog-frozen': incident({
      fault: 'SIGSTOP on {culprits}, out of the endpoints after 15 s, SIGCONT after 30 s',
      pattern: 'process-pause',
      pick: podOf(CATALOG, 0),
      seconds: 15,
      async inject(lab, [pod]) {
        signal(pod, 'SIGSTOP');
        await lab.sleep(15);
        cluster.set(pod, { endpoint: false });
      },
      async heal(lab, [pod]) {
        signal(pod, 'SIGCONT');
        await lab.sleep(4);
        cluster.set(pod, { endpoint: true });
      },
    }),
    'catalog-cut-off': incident({
      fault:
        'all packets to and from {culprits} dropped; it stays in the endpoints, as its own machine finds it well',
      pattern: 'network-partition',
      pick: podOf(CATALOG, 2),
      inject: (_lab, [pod]) => cluster.set(pod, { cut: true }),
      heal: (_lab, [pod]) => cluster.set(pod, { cut: false }),
    }),
    'release-crashes': incident({
      fault: `a release of ${CATALOG} whose two new pods die at every start while the old ones go on; rolled back`,
      pattern: 'crash-loop',
      notes: 'The logs of the new pods hold all their starts. No caller is harmed.',
      seconds: 2,
      async inject(lab, _pods, blamed) {
        const bad = template({ VERSION: '2.15.0', FLAW: 'setting' });
        const fail = async (machine) => {
          const pod = await cluster.schedule({ workload: CATALOG, machine, template: bad });
          blamed.push(pod);
          for (const backOff of [0, 1, 10, 20]) {
            await lab.sleep(backOff);
            await cluster.start(pod);
          }
        };
        await Promise.all([2, 3].map(fail));
      },
      heal: (_lab, _pods, blamed) => Promise.all(blamed.map(cluster.forget)),
    }),
    'release-500': incident({
      fault: `a release of ${CATALOG} whose new pods answer 500 to every read of a bouquet; rolled back`,
      pattern: 'faulty-release',
      notes:
        'The end is when the rollback begins; errors go on until the last bad pod is out, some 10 s later.',
      seconds: 16,
      after: 20,
      async inject(_lab, _pods, blamed) {
        const bad = template({ VERSION: '2.15.0', FLAW: 'field' });
        blamed.push(...(await cluster.roll(cluster.of(CATALOG), bad)));
      },
      heal: (_lab, _pods, blamed) =>
        cluster.roll(blamed, cluster.pods.find(({ workload }) => workload === CATALOG).template),
    }),
    'evicted-repeatedly': incident({
      fault:
        '{culprits} evicted without grace (SIGKILL), and so are its next three replacements on that machine',
      pattern: 'crash-loop',
      also: ['node-crash'],
      pick: podOf(CATALOG, 1),
      seconds: 0,
      async inject(lab, _pods, blamed) {
        for (let i = 0; i < 4; i += 1) {
          await cluster.kill(blamed[i]);
          cluster.forget(blamed[i]);
          if (i === 3) break;
          blamed.push(await cluster.create(blamed[i]));
          await lab.sleep(3);
        }
      },
      heal: (_lab, [pod]) => cluster.create(pod, { machine: 1 }),
    }),
  },
};

function podOf(workload, index) {
  return () => cluster.of(workload)[index].name;
}

function healthy(what, inject, more) {
  return planned(what, inject, { ...TIMES, seconds: 18, ...more });
}

function release(workload, version) {
  return healthy(`rolling release of ${workload}, each new pod ready before an old one goes`, () =>
    cluster.roll(cluster.of(workload), template({ VERSION: version })),
  );
}

/** A pod is deleted, and its replacement made at once. */
function replace(pod, changes) {
  return Promise.all([cluster.remove(pod), cluster.create(pod, changes)]);
}

/**
 * A fault whose culprits are known only as it runs: the picked pods, and those that `inject` adds to its third
 * argument. Accepted besides are their workloads, and the pods made since the fault began.
 */
function incident({ inject, heal, ...truth }) {
  const [blamed, culprits, culpritsAccepted] = [[], [], []];
  let earlier;
  return {
    ...TIMES,
    pick: [],
    ...truth,
    culprits,
    culpritsAccepted,
    async inject(lab, pods) {
      earlier = cluster.pods.length;
      blamed.push(...pods);
      await inject(lab, pods, blamed);
    },
    async heal(lab, pods) {
      await heal(lab, pods, blamed);
      culprits.push(...blamed.map(({ name }) => name));
      const later = cluster.pods.slice(earlier).map(({ name }) => name);
      culpritsAccepted.push(...new Set([...culprits, ...blamed.map(({ workload }) => workload), ...later]));
    },
  };
}

/** A pod is killed, and another made `seconds` later. */
function killed(workload, index, seconds) {
  return incident({
    fault: `kill -9 on {culprits}, replaced by a new pod ${seconds} s later`,
    pattern: 'node-crash',
    pick: podOf(workload, index),
    seconds: 0,
    after: 28,
    inject: (lab, [pod]) =>
      Promise.all([cluster.kill(pod).then(() => cluster.forget(pod)), lab.sleep(seconds)]),
    heal: (_lab, [pod]) => cluster.create(pod),
  });
}

/** A container is killed and later started again in its pod. */
function restarted(workload, index) {
  return incident({
    fault: 'kill -9 on the container of {culprits}, started again in the same pod 20 s later',
    pattern: 'node-crash',
    notes: "Only the current container's log is kept: the culprit's log begins after the fault.",
    pick: podOf(workload, index),
    seconds: 14,
    after: 30,
    inject: (_lab, [pod]) => cluster.kill(pod),
    heal: (_lab, [pod]) => cluster.restart(pod),
  });
}
