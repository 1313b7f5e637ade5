// Kubernetes as its tenants see it: no log of the control plane or of a kubelet, only what kubectl prints of their pods. That is
// fetched once, while the fault lasts.
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { run, writeFile } from '../network.mjs';
import { system as cluster, kubectl } from './kubernetes.mjs';

const WORKERS = { gates: 'worker1', payments: 'worker2', permits: 'worker3' };
const TILL = readFileSync(new URL('../services/parking/till.sh', import.meta.url), 'utf8');
const FETCHED = {
  'pods.txt': 'get pods -o wide',
  'describe-pods.txt': 'describe pods',
  'pods.yaml': 'get pods -o yaml',
  'pods.json': 'get pods -o json',
  'events.txt': 'get events --sort-by=.lastTimestamp',
  'events.yaml': 'get events -o yaml',
  'describe-nodes.txt': 'describe nodes',
};

export const system = {
  ...cluster,
  name: 'kubernetes-managed',
  logFormat:
    'kubectl: logs (also --previous), get pods (wide, yaml, json), describe pods and nodes, get events; the services write "time LEVEL text"',
  async prepare(lab) {
    const { start } = lab;
    lab.start = (host, argv, options) => start(host, argv, { ...options, log: null });
    await cluster.prepare(lab);
    lab.nodes = {};
    for (const [name, worker] of Object.entries(WORKERS)) lab.node(name, lab.host(worker));
  },
  async ready(lab) {
    await cluster.ready(lab);
    writeFile(
      lab.hosts()[0],
      '/srv/tills.json',
      JSON.stringify(Object.keys(WORKERS).reduce(withService, LIST)),
    );
    kubectl(lab, 'apply -f /srv/tills.json');
    for (const name of Object.keys(WORKERS))
      await lab.until(name, () => kubectl(lab, `rollout status deployment/${name} --timeout=15s`), 60);
  },
  load: undefined,
  scenarios: {
    'healthy-steady': fetchedAfter('nothing', 'gates', { pattern: 'none' }, () => {}),
    'healthy-release': fetchedAfter('a new release of {culprits}', 'payments', { pattern: 'none' }, (lab) =>
      kubectl(lab, 'set image deployment/payments payments=registry.parking.example/places:1.5'),
    ),
    'memory-limit': fetchedAfter(
      '{culprits} makes a report that does not fit into its memory limit, and starts again',
      'payments',
      { pattern: 'memory-exhaustion', also: ['node-crash'] },
      (lab) => kubectl(lab, 'exec deployment/payments -- busybox touch /report'),
    ),
    'memory-loop': fetchedAfter(
      '{culprits} makes a report that does not fit into its memory limit, after each start',
      'permits',
      { pattern: 'memory-exhaustion', also: ['crash-loop'] },
      (lab) => kubectl(lab, 'exec deployment/permits -- busybox touch /data/report'),
    ),
    'wrong-port': fetchedAfter(
      'a release of {culprits} with a port that is none',
      'gates',
      { pattern: 'crash-loop' },
      (lab) => kubectl(lab, 'set env deployment/gates PORT=http'),
    ),
    'failing-probe': fetchedAfter(
      'the page that the liveness probe of {culprits} asks for is gone, after each start',
      'payments',
      { pattern: 'crash-loop' },
      (lab) => kubectl(lab, 'exec deployment/payments -- busybox touch /data/hide'),
    ),
    'missing-image': fetchedAfter(
      'a release of {culprits} with an image that cannot be had',
      'gates',
      {
        pattern: 'crash-loop',
        also: ['node-crash'],
        notes: 'the new pod never starts, and the old one goes on',
      },
      (lab) => kubectl(lab, 'set image deployment/gates gates=registry.parking.example/places:1.6'),
    ),
    'no-room': fetchedAfter(
      '{culprits} is replaced by a pod that asks for more memory than any machine has',
      'gates',
      {
        pattern: 'crash-loop',
        also: ['node-crash', 'memory-exhaustion'],
        notes: 'the new pod is never placed',
      },
      (lab) => kubectl(lab, 'set resources deployment/gates --requests=memory=500Gi --limits=memory=500Gi'),
    ),
    'missing-volume': fetchedAfter(
      'a release of {culprits} that mounts a secret which is not there',
      'permits',
      { pattern: 'crash-loop', also: ['node-crash'], notes: 'the new pod never starts' },
      (lab) =>
        patch(lab, 'permits', '/spec/template/spec/volumes/0', {
          name: 'data',
          secret: { secretName: 'permits' },
        }),
    ),
    evicted: fetchedAfter(
      '{culprits} writes more into its volume than that may hold, and is evicted',
      'payments',
      { pattern: 'disk-full', also: ['node-crash'], seconds: 110 },
      (lab) =>
        kubectl(lab, 'exec deployment/payments -- busybox dd if=/dev/zero of=/data/receipts bs=1M count=8'),
    ),
    'worker-crash': {
      ...fetchedAfter(
        'the machine of {culprits} killed',
        'permits',
        { pattern: 'node-crash', also: ['network-partition'] },
        (lab) => run(lab.host('worker3'), ['sh', '-c', 'kill -KILL -1']),
      ),
      culprits: ['worker3'],
    },
    killed: fetchedAfter('the processes of {culprits} killed', 'permits', { pattern: 'node-crash' }, (lab) =>
      run(lab.host('worker3'), ['pkill', '-KILL', '-f', ' till permits$']),
    ),
  },
};

const LIST = { apiVersion: 'v1', kind: 'List', items: [] };

function withService(list, name) {
  const labels = { app: name };
  const container = {
    name,
    image: 'registry.parking.example/places:1.4',
    command: ['sh', '-c', TILL, 'till', name],
    livenessProbe: { httpGet: { path: '/places.json', port: 8080 }, periodSeconds: 3 },
    resources: { limits: { memory: '32Mi' } },
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
  };
  const pod = {
    automountServiceAccountToken: false,
    dnsPolicy: 'Default',
    nodeSelector: { 'kubernetes.io/hostname': WORKERS[name] },
    containers: [container],
    volumes: [{ name: 'data', emptyDir: { sizeLimit: '4Mi' } }],
  };
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } };
  return {
    ...list,
    items: [...list.items, { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec }],
  };
}

function patch(lab, deployment, path, value) {
  kubectl(
    lab,
    `patch deployment/${deployment} --type=json -p ${JSON.stringify([{ op: 'replace', path, value }])}`,
  );
}

function fetchedAfter(fault, service, truth, inject) {
  return {
    fault: fault.replace('{culprits}', service),
    pick: WORKERS[service],
    culprits: [service],
    before: 45,
    seconds: 70,
    after: 0,
    ...truth,
    inject,
    heal: fetch,
  };
}

function fetch(lab) {
  const save = (name, command) => {
    const text = kubectl(lab, command);
    if (text) writeFileSync(join(dirname(lab.logOf(lab.hosts()[0])), name), `${text}\n`);
  };
  for (const pod of kubectl(lab, 'get pods -o jsonpath={.items[*].metadata.name}').split(' ')) {
    save(`${pod}.log`, `logs ${pod}`);
    save(`${pod}.previous.log`, `logs --previous ${pod}`);
  }
  for (const [name, command] of Object.entries(FETCHED)) save(name, command);
}
