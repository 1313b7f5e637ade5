import { describe, expect, it } from 'vitest';
import {
  ago,
  analyzeState,
  CRASHING,
  container,
  env,
  event,
  exit,
  logOf,
  node,
  object,
  pending,
  pod,
  RUNNING,
  service,
  waiting,
  workload,
} from './build-objects.ts';

const unit = (active, { name = 'kubelet', enabled = 'enabled', more = '' } = {}) => ({
  'oak.txt': `○ ${name}.service - A unit\n     Loaded: loaded (/etc/systemd/system/${name}.service; ${enabled}; preset: enabled)\n     Active: ${active}\n${more}\nNov 20 11:55:00 oak ${name}[7]: serving\n`,
});
const STOPPED = 'inactive (dead) since Fri 2026-11-20 11:56:00 UTC; 4min ago';
const UNCONFIGURED = waiting('CreateContainerConfigError');
const fromSecret = (fields = {}) => ({
  env: [{ name: 'LOGIN', valueFrom: { secretKeyRef: { name: 'login', key: 'user', ...fields } } }],
});
const secret = (name, data = { user: 'YQ==' }) => object('Secret', name, { data });
const claim = (phase) =>
  object('PersistentVolumeClaim', 'data', { spec: { storageClassName: 'fast' }, status: { phase } });
const MOUNT = { volumes: [{ persistentVolumeClaim: { claimName: 'data' } }] };
const quota = (used) =>
  object('ResourceQuota', 'limits', { status: { hard: { services: '1' }, used: { services: used } } });
const manifest = (...names) => ({
  'shop.yaml': names
    .map((name) => `apiVersion: v1\nkind: Service\nmetadata:\n  name: ${name}\n`)
    .join('---\n'),
});
const DB = [pod('db-0'), service('db')];
const calling = (value) => pod('web-0', { app: env({ DB_ADDR: value }) });
const policy = (ingress) =>
  object('NetworkPolicy', 'closed', { spec: { podSelector: { matchLabels: { app: 'db' } }, ingress } });
const ingress = (number) =>
  object('Ingress', 'door', { spec: { defaultBackend: { service: { name: 'db', port: { number } } } } });
const job = (type) =>
  object('Job', 'export', {
    status: { conditions: [{ type, status: 'True', reason: 'BackoffLimitExceeded' }] },
  });
const UNREADY = { ready: false, state: RUNNING.state };
const PROBE = { readinessProbe: { httpGet: { path: '/up', port: 8081 } } };
const restartedAt = (seconds, code = 137) => ({
  ready: true,
  restartCount: 1,
  state: { running: { startedAt: ago(seconds - 1) } },
  lastState: exit(code, seconds),
});
const EVICTED = {
  phase: 'Failed',
  reason: 'Evicted',
  message: 'The node was low on resource: ephemeral-storage.',
};
const APPS = ['cart', 'mail', 'rates'];
const crashLogs = (errorOf) =>
  Object.fromEntries(APPS.map((name) => [`${name}-0.log`, `${ago(31)} ERROR ${errorOf(name)}\n`]));
const crashingApps = APPS.map((name) =>
  pod(`${name}-0`, { state: CRASHING, app: env({ DB_ADDR: 'db:80' }) }),
);
const elsewhere = Array.from({ length: 9 }, (_, i) => pod(`other-${i}`, { spec: { nodeName: 'elm' } }));

/** Each check: the first row that it gives, an input that has the problem, and a near miss. */
const CHECKS = [
  [
    'a stopped unit',
    /^Unit kubelet on oak is inactive \(dead\) for 4 min/,
    [[], unit(STOPPED)],
    [[], unit(STOPPED, { enabled: 'disabled' })],
  ],
  [
    'a failed unit',
    /^Unit backup on oak is failed/,
    [[], unit('failed (Result: exit-code)', { name: 'backup' })],
    [[], unit(STOPPED, { name: 'backup', more: 'TriggeredBy: ● backup.timer\n' })],
  ],
  [
    'a node under pressure',
    /^Node oak has DiskPressure=True/,
    [[node('oak', { Ready: 'True', DiskPressure: 'True' })]],
    [[node('oak', { Ready: 'True', DiskPressure: 'False' })]],
  ],
  [
    'a node that is not ready',
    /^Node oak has Ready=Unknown/,
    [[node('oak', { Ready: 'Unknown' })]],
    [[node('oak', { Ready: 'Unknown' }, { unschedulable: true })]],
  ],
  [
    'a node that was away',
    /^Node oak is ready now, but was not for 3 min/,
    [[node('oak'), event('Node/oak', 'NodeNotReady', '', 300), event('Node/oak', 'NodeReady', '', 120)]],
    [[node('oak'), event('Node/oak', 'NodeNotReady', '', 125), event('Node/oak', 'NodeReady', '', 120)]],
  ],
  [
    'failures on one node',
    /^Node oak runs 3 of 12 pods, but all 3/,
    [[...crashingApps, ...elsewhere]],
    [[...crashingApps, ...elsewhere.slice(0, 1)]],
  ],
  [
    'a missing Secret',
    /^Secret shop\/login does not exist \(nearest: logon\); needed by web$/,
    [[secret('logon'), pod('web-0', { state: UNCONFIGURED, app: fromSecret() })]],
    [[secret('logon'), pod('web-0', { app: fromSecret({ optional: true }) })]],
  ],
  [
    'a Secret whose kind was not listed',
    /^Secret shop\/login does not exist/,
    [[secret('other'), pod('web-0', { state: UNCONFIGURED, app: fromSecret() })]],
    [[pod('web-0', { state: UNCONFIGURED, app: fromSecret() })]],
  ],
  [
    'a missing key',
    /^Secret shop\/login has no key user/,
    [[secret('login', { name: 'YQ==' }), pod('web-0', { state: UNCONFIGURED, app: fromSecret() })]],
    [[secret('login'), pod('web-0', { app: fromSecret() })]],
  ],
  [
    'a missing ConfigMap',
    /^ConfigMap shop\/rules does not exist; needed by web at the next start/,
    [[object('ConfigMap', 'other'), pod('web-0', { spec: { volumes: [{ configMap: { name: 'rules' } }] } })]],
    [[object('ConfigMap', 'rules'), pod('web-0', { spec: { volumes: [{ configMap: { name: 'rules' } }] } })]],
  ],
  [
    'a missing account',
    /^ServiceAccount shop\/mailer does not exist; needed by mail$/,
    [
      [
        object('ServiceAccount', 'default'),
        workload('mail', 1, 0, { spec: { serviceAccountName: 'mailer' } }),
      ],
    ],
    [
      [
        object('ServiceAccount', 'default'),
        workload('mail', 0, 0, { spec: { serviceAccountName: 'mailer' } }),
      ],
    ],
  ],
  [
    'an unbound claim',
    /^PersistentVolumeClaim shop\/data is Pending: StorageClass fast does not exist; needed by db/,
    [[object('StorageClass', 'slow'), claim('Pending'), pending('db-0', 'unbound claims', { spec: MOUNT })]],
    [[claim('Pending'), pod('db-0')]],
  ],
  [
    'a used-up quota',
    /^ResourceQuota shop\/limits is used up \(services: 1\/1\), and Service rates is in the manifests/,
    [[...DB, quota('1')], manifest('db', 'rates')],
    [[...DB, quota('1')], manifest('db')],
  ],
  [
    'an object that was not applied',
    /^Service shop\/rates is in the manifests but not in the cluster/,
    [DB, manifest('db', 'rates')],
    [DB, manifest('mail', 'rates')],
  ],
  [
    'a selector without pods',
    /^Service shop\/db selects app=database, which no pod has; the pods of db have app=db/,
    [[pod('db-0'), service('db', { selector: { app: 'database' } })]],
    [[pod('db-0'), service('retired')]],
  ],
  [
    'a target port that is not declared',
    /^Service shop\/db sends to 8081\/TCP, but its pods declare http 8080\/TCP/,
    [[pod('db-0'), service('db', { ports: [{ port: 80, targetPort: 8081 }] })]],
    [[pod('db-0', { app: { ports: [] } }), service('db', { ports: [{ port: 80, targetPort: 8081 }] })]],
  ],
  [
    'a wrong protocol',
    /sends to 8080\/UDP/,
    [[pod('db-0'), service('db', { ports: [{ port: 8080, protocol: 'UDP' }] })]],
    [[pod('db-0'), service('db', { ports: [{ port: 8080, protocol: 'UDP' }, { port: 8080 }] })]],
  ],
  [
    'a port name that does not resolve',
    /sends to the port named web,/,
    [[pod('db-0'), service('db', { ports: [{ port: 80, targetPort: 'web' }] })]],
    [[pod('db-0'), service('db', { ports: [{ port: 80, targetPort: 'http' }] })]],
  ],
  [
    'a misspelled host',
    /^StatefulSet shop\/web has DB_ADDR=dbs:80, which names no Service \(nearest: db\)/,
    [[...DB, calling('dbs:80')]],
    [[...DB, calling('jaeger:4317')]],
  ],
  ['a host that is a pod', /names no Service/, [[...DB, calling('db-7:80')]], [[...DB, calling('db-0:80')]]],
  [
    'an unknown host that the logs name',
    /has DB_ADDR=ledger:80, which names no Service$/,
    [[...DB, calling('ledger:80')], { 'web-0.log': logOf('lookup ledger: no such host') }],
    [[...DB, calling('ledger:80')], { 'web-0.log': logOf() }],
  ],
  [
    'a port in the environment',
    /has DB_ADDR=db.shop.svc:8080, but Service db offers 80\/TCP/,
    [[...DB, calling('db.shop.svc:8080')]],
    [[...DB, calling('http://db.shop.svc:80/x')]],
  ],
  [
    'a call to a port that is not offered',
    /^Service shop\/db offers 80\/TCP, but web calls it at 10.96.0.7:81/,
    [DB, { 'web.log': logOf('dial tcp 10.96.0.7:81: connection refused') }],
    [DB, { 'web.log': logOf('dial tcp 10.96.0.7:80: connection refused') }],
  ],
  [
    'an Ingress without its port',
    /^Ingress shop\/door routes to port 81 of Service db/,
    [[...DB, ingress(81)]],
    [[...DB, ingress(80)]],
  ],
  [
    'a network policy',
    /^NetworkPolicy shop\/closed allows no call from web to db/,
    [[...DB, calling('db:80'), policy([{ from: [{ podSelector: { matchLabels: { app: 'mail' } } }] }])]],
    [[...DB, calling('db:80'), policy([{ from: [{ podSelector: { matchLabels: { app: 'web' } } }] }])]],
  ],
  [
    'refused pods',
    /^StatefulSet shop\/db has 0 of 1 pods ready: exceeded quota: cpu/,
    [[workload('db', 1, 0), event('StatefulSet/db', 'FailedCreate', 'exceeded quota: cpu')]],
    [[workload('db', 1, 1), event('StatefulSet/db', 'FailedCreate', 'exceeded quota: cpu')]],
  ],
  [
    'no replicas',
    /^StatefulSet shop\/db is scaled to 0/,
    [[workload('db', 0), service('db'), calling('db:80')]],
    [[workload('db', 0), service('db')]],
  ],
  [
    'a failed condition',
    /^Job shop\/export has Failed=True: BackoffLimitExceeded/,
    [[job('Failed')]],
    [[job('Complete')]],
  ],
  [
    'a lasting warning',
    /^HorizontalPodAutoscaler shop\/web last reported FailedGetScale: no target/,
    [[event('HorizontalPodAutoscaler/web', 'FailedGetScale', 'no target')]],
    [[event('HorizontalPodAutoscaler/web', 'FailedGetScale', 'no target', 900)]],
  ],
  [
    'an unscheduled pod',
    /cannot be scheduled: 3 Insufficient memory; it requests memory: 22Gi$/,
    [
      [
        pending('db-0', '3 Insufficient memory.', {
          app: { resources: { requests: { cpu: '1', memory: '22Gi' } } },
        }),
      ],
    ],
    [[pod('db-0'), event('Pod/db-0', 'FailedScheduling', '3 Insufficient memory.', 7_100)]],
  ],
  [
    'a pod that no scheduler handles',
    /its scheduler batch has reported nothing/,
    [[pending('db-0', undefined, { spec: { schedulerName: 'batch' } })]],
    [[pod('db-0', { spec: { schedulerName: 'batch' } })]],
  ],
  [
    'a waiting container',
    /^Pod shop\/db-0 cannot start \(ContainerCreating\): no volume data/,
    [
      [
        pod('db-0', { state: waiting('ContainerCreating') }),
        event('Pod/db-0', 'FailedMount', 'no volume data'),
      ],
    ],
    [[pod('db-0', { state: waiting('ContainerCreating'), metadata: { creationTimestamp: ago(5) } })]],
  ],
  [
    'a crash loop',
    /^Pod shop\/db-0 keeps exiting: CrashLoopBackOff, 5 restarts \(exit code 1\)$/,
    [[pod('db-0', { state: CRASHING })]],
    [[pod('db-0', { state: CRASHING, metadata: { deletionTimestamp: ago(1) } })]],
  ],
  [
    'a container that ended',
    /has exited \(OOMKilled, exit code 137, memory limit 1Gi\)/,
    [
      [
        pod('job-0', {
          state: { state: exit(137, 60, 'OOMKilled') },
          app: { resources: { limits: { memory: '1Gi' } } },
          status: { phase: 'Failed' },
        }),
        pod('db-0'),
      ],
    ],
    [
      [
        pod('job-0', { state: { state: exit(137, 7_000, 'OOMKilled') }, status: { phase: 'Failed' } }),
        pod('db-0'),
      ],
    ],
  ],
  [
    'an eviction',
    /was ended \(Evicted\): The node was low on resource/,
    [[pod('db-0', { status: EVICTED })]],
    [[pod('db-0', { status: EVICTED }), pod('db-1')]],
  ],
  [
    'a failing readiness probe',
    /not ready: Readiness probe failed: refused \(http-get :8081\/up .*declares port 8080\)/,
    [
      [
        pod('db-0', { state: UNREADY, app: PROBE }),
        event('Pod/db-0', 'Unhealthy', 'Readiness probe failed: refused'),
      ],
    ],
    [[pod('db-0', { app: PROBE }), event('Pod/db-0', 'Unhealthy', 'Readiness probe failed: refused')]],
  ],
  [
    'a recent restart',
    /is ready now, after 1 restart, last 5 min before/,
    [[pod('db-0', { state: restartedAt(300) })]],
    [[pod('db-0', { state: restartedAt(300), metadata: { creationTimestamp: ago(330) } })]],
  ],
  [
    'a restart that was no request',
    /exit code 1\)/,
    [[pod('db-0', { state: restartedAt(300, 1) })]],
    [[pod('db-0', { state: restartedAt(300, 143) })]],
  ],
  [
    'a shared dependency',
    /^StatefulSet shop\/db is called by all 3 workloads that crash with one error: too many clients/,
    [[...DB, ...crashingApps], crashLogs(() => 'too many clients')],
    [[...DB, ...crashingApps], crashLogs((name) => `no setting for ${name}`)],
  ],
];

const rowsOf = async (items, files) =>
  (
    await analyzeState(
      [object('ConfigMap', 'unrelated', { metadata: { namespace: 'lab' } }), ...items],
      files,
    )
  ).objects.map(({ object, problem }) => `${object} ${problem}`);

describe.each(CHECKS)('%s', (_, row, fires, nearMiss) => {
  it('is reported first', async () => {
    expect((await rowsOf(...fires))[0]).toMatch(row);
  });
  it('is not reported for a near miss', async () => {
    const rows = await rowsOf(...nearMiss);
    expect(rows.filter((one) => row.test(one))).toEqual([]);
    // Some near misses still have broken pods.
    expect(rows.filter((one) => !/keeps exiting|cannot start/.test(one))).toEqual([]);
  });
});

describe('the last rollout', () => {
  const revision = (number, app) =>
    object('ReplicaSet', `web-${number}`, {
      metadata: {
        creationTimestamp: ago(1000 - number),
        annotations: { 'deployment.kubernetes.io/revision': `${number}` },
        ownerReferences: [{ kind: 'Deployment', name: 'web' }],
      },
      spec: {
        template: {
          metadata: { labels: { 'pod-template-hash': `${number}` } },
          spec: { containers: [container(app)] },
        },
      },
    });

  it('says what changed between the last two revisions, without secrets', async () => {
    const { page } = await analyzeState([
      revision(8, { image: 'r.example/web:0' }),
      revision(10, { image: 'r.example/web:2', ...env({ POOL: '5', DB_PASSWORD: 'tr0ub4dor' }) }),
      revision(9, { image: 'r.example/web:1', ...env({ POOL: '50', DB_PASSWORD: 'hunter2' }) }),
    ]);
    expect(page).toContain(
      'revision 10: app.image web:1 -> web:2, app.env.POOL 50 -> 5, app.env.DB_PASSWORD [REDACTED] -> [REDACTED]',
    );
  });

  it('names a ConfigMap in use that was edited lately', async () => {
    const edited = (name, seconds) =>
      object('ConfigMap', name, { metadata: { managedFields: [{ time: ago(seconds) }] } });
    const app = { envFrom: ['rules', 'old'].map((name) => ({ configMapRef: { name } })) };
    const { page } = await analyzeState([
      edited('rules', 60),
      edited('old', 7_000),
      edited('unused', 60),
      pod('web-0', { app }),
    ]);
    expect(page).toMatch(/ConfigMap shop\/rules changed.* edited; used by web/);
    expect(page).not.toMatch(/shop\/(?:old|unused)/);
  });
});
