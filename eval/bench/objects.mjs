// Measures analyze_logs on the generated state of a cluster, as JSON and as YAML. A tenth of the pods crash.
// Usage: npm run bench -- objects [PODS]
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { dump } from 'js-yaml';

const PODS = Number(process.argv[2] ?? 5_000);
const REPLICAS = 5;
const TIME = '2026-11-20T10:00:00Z';
const CLI = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));
const REPORT_USAGE = `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())))`;

const appOf = (i) => `app${Math.floor(i / REPLICAS)}x`;
const metadata = (name, fields) => ({
  name,
  namespace: 'shop',
  uid: `uid-${name}`,
  creationTimestamp: TIME,
  ...fields,
});

function pod(i) {
  const isWell = i % 10 !== 3;
  const probe = {
    httpGet: { path: '/up', port: 8080 },
    periodSeconds: 10,
    timeoutSeconds: 1,
    failureThreshold: 3,
  };
  const env = Array.from({ length: 8 }, (_, n) => ({ name: `SETTING_${n}`, value: `value ${n}` }));
  const types = ['Initialized', 'Ready', 'ContainersReady', 'PodScheduled'];
  const state = isWell
    ? { state: { running: { startedAt: TIME } } }
    : {
        state: { waiting: { reason: 'CrashLoopBackOff' } },
        lastState: { terminated: { exitCode: 1, finishedAt: TIME } },
      };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: metadata(`${appOf(i)}-${i % REPLICAS}`, {
      labels: { app: appOf(i) },
      ownerReferences: [{ kind: 'StatefulSet', name: appOf(i) }],
    }),
    spec: {
      nodeName: `node-${i % 97}`,
      containers: [
        {
          name: 'app',
          image: `registry.example/${appOf(i)}:1.4.2`,
          ports: [{ containerPort: 8080, protocol: 'TCP' }],
          env: [...env, { name: 'NEXT_ADDR', value: `${appOf((i + REPLICAS) % PODS)}:80` }],
          resources: { limits: { memory: '1Gi' }, requests: { cpu: '100m', memory: '1Gi' } },
          livenessProbe: probe,
          readinessProbe: probe,
          volumeMounts: [
            { name: 'token', mountPath: '/var/run/secrets/kubernetes.io/serviceaccount', readOnly: true },
          ],
        },
      ],
      tolerations: ['not-ready', 'unreachable'].map((key) => ({
        key,
        effect: 'NoExecute',
        operator: 'Exists',
        tolerationSeconds: 300,
      })),
      volumes: [{ name: 'token', projected: { sources: [{ configMap: { name: 'kube-root-ca.crt' } }] } }],
    },
    status: {
      phase: 'Running',
      podIP: `10.1.${i >> 8}.${i & 255}`,
      conditions: types.map((type) => ({
        type,
        status: isWell || !type.endsWith('Ready') ? 'True' : 'False',
        lastTransitionTime: TIME,
      })),
      containerStatuses: [{ name: 'app', ready: isWell, restartCount: isWell ? 0 : 4, ...state }],
    },
  };
}

function service(i) {
  const spec = {
    clusterIP: `10.96.${i >> 8}.${i & 255}`,
    selector: { app: appOf(i) },
    ports: [{ port: 80, targetPort: 8080 }],
  };
  return { apiVersion: 'v1', kind: 'Service', metadata: metadata(appOf(i)), spec };
}

const indexes = Array.from({ length: PODS }, (_, i) => i);
const list = {
  apiVersion: 'v1',
  items: [...indexes.map(pod), ...indexes.filter((i) => i % REPLICAS === 0).map(service)],
  kind: 'List',
};
const folder = mkdtempSync(join(tmpdir(), 'dsdebug-bench-'));
for (const [format, text] of [
  ['json', JSON.stringify(list, null, 4)],
  ['yaml', dump(list, { noRefs: true })],
]) {
  const path = join(folder, `state.${format}`);
  writeFileSync(path, text);
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['--import', REPORT_USAGE, CLI, 'analyze', path, '--json'],
    { encoding: 'utf8' },
  );
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(stderr);
  const cpu = ((userCPUTime + systemCPUTime) / 1e6).toFixed(1);
  process.stdout.write(
    `${format}: ${PODS} pods, ${Math.round(text.length / 2 ** 20)} MiB, ${cpu} s of CPU, ${Math.round(maxRSS / 1024)} MiB of memory, an answer of ${stdout.length} bytes\n`,
  );
}
rmSync(folder, { recursive: true });
