// The rules of Kubernetes that decide whether an unusual object is broken.

import { describe, expect, it } from 'vitest';
import {
  ago,
  analyzeFiles,
  analyzeState,
  CRASHING,
  container,
  env,
  event,
  exit,
  listOf,
  logOf,
  object,
  pending,
  pod,
  RUNNING,
  service,
  workload,
} from './build-objects.ts';

const rowsOf = ({ objects }) => objects.map(({ object, problem }) => `${object} ${problem}`);
const stateRows = async (items, files = {}) => rowsOf(await analyzeState(items, files));
const ALARM = /Root cause|First suspect/;

const DB = [pod('db-0'), service('db')];
const WEB = pod('web-0', { app: env({ DB_ADDR: 'db:80' }) });
const toPort = (targetPort) => service('db', { ports: [{ port: 80, targetPort }] });
const withSidecar = (sidecar) => pod('db-0', { spec: { containers: [container(), sidecar] } });
const MESH = withSidecar({ name: 'istio-proxy', ports: [{ name: 'mesh', containerPort: 15_001 }] });
const defaults = (values, prefix?) => [
  ...DB,
  object('ConfigMap', 'defaults', { data: { DB_ADDR: 'db:81' } }),
  pod('web-0', { app: { ...env(values), envFrom: [{ prefix, configMapRef: { name: 'defaults' } }] } }),
];
const ingress = (name, port) =>
  object('Ingress', 'door', { spec: { defaultBackend: { service: { name, port: { name: port } } } } });
const NAMED = service('db', { ports: [{ name: 'sql', port: 80, targetPort: 8080 }] });
const run = (name, type, seconds) =>
  object('Job', name, {
    metadata: { creationTimestamp: ago(seconds), ownerReferences: [{ kind: 'CronJob', name: 'report' }] },
    status: { conditions: [{ type, status: 'True' }] },
  });
const policy = (app, spec) =>
  object('NetworkPolicy', 'tight', { spec: { podSelector: { matchLabels: { app } }, ...spec } });
const namespaces = (matchLabels) => [{ namespaceSelector: { matchLabels } }];
const named = (name) => namespaces({ 'kubernetes.io/metadata.name': name });
const inbound = (rule) => [...DB, WEB, policy('db', { ingress: [rule] })];
const outbound = (...rules) => [
  ...DB,
  WEB,
  policy('web', { policyTypes: ['Egress'], egress: [{ to: [{ podSelector: {} }] }, ...rules] }),
];
const team = (name) =>
  object('Namespace', 'shop', { metadata: { namespace: undefined, labels: { team: name } } });
const custom = (type, status, more = {}) => [
  object('Queue', 'jobs', {
    metadata: { generation: 3 },
    status: { conditions: [{ type, status, ...more }] },
  }),
];
const claim = (spec = {}) => object('PersistentVolumeClaim', 'data', { spec, status: { phase: 'Pending' } });
const MOUNTING = pending('db-0', 'unbound claims', {
  spec: { volumes: [{ persistentVolumeClaim: { claimName: 'data' } }] },
});
const storageClass = (volumeBindingMode) => [
  object('StorageClass', 'local', { volumeBindingMode }),
  claim({ storageClassName: 'local' }),
];

/** The first row for a broken cluster, and a similar cluster that has no row. */
const RULES = [
  ['a port name of a mesh proxy', /port named mash/, [MESH, toPort('mash')], [MESH, toPort('mesh')]],
  [
    'a container without declared ports',
    /sends to 81/,
    [MESH, toPort(81)],
    [withSidecar({ name: 'admin' }), toPort(81)],
  ],
  [
    'a port that a probe uses',
    /sends to 81/,
    [pod('db-0'), toPort(81)],
    [pod('db-0', { app: { readinessProbe: { tcpSocket: { port: 81 } } } }), toPort(81)],
  ],
  ['env over envFrom', /DB_ADDR=db:81/, defaults({}), defaults({ DB_ADDR: 'db:80' })],
  [
    'the prefix of envFrom',
    /OLD_DB_ADDR=db:81/,
    defaults({ DB_ADDR: 'db:80' }, 'OLD_'),
    defaults({ OLD_DB_ADDR: 'db:80' }, 'OLD_'),
  ],
  [
    'an image',
    /BACKUP_ADDR=db:16/,
    [...DB, pod('web-0', { app: env({ BACKUP_ADDR: 'db:16' }) })],
    [...DB, pod('web-0', { app: env({ SERVER_IMAGE: 'db:16', RUNNER: 'db:15' }) })],
  ],
  [
    'the ports of an ExternalName',
    /offers 81/,
    [pod('db-0'), WEB, service('db', { ports: [{ port: 81, targetPort: 8080 }] })],
    [WEB, service('db', { type: 'ExternalName', ports: [{ port: 81 }] })],
  ],
  [
    'the selector of an ExternalName',
    /scaled to 0/,
    [WEB, workload('db', 0), service('db')],
    [WEB, workload('db', 0), service('db', { type: 'ExternalName' })],
  ],
  [
    'the port name of an Ingress',
    /port http of Service db, which has only 80, sql/,
    [pod('db-0'), NAMED, ingress('db', 'http')],
    [pod('db-0'), NAMED, ingress('db', 'sql')],
  ],
  [
    'an action of a load balancer',
    /Service redirect, which does not exist/,
    [...DB, ingress('redirect', 'http')],
    [...DB, ingress('redirect', 'use-annotation')],
  ],
  [
    'a CronJob',
    /Failed=True/,
    [run('a', 'Complete', 900), run('b', 'Failed', 600)],
    [run('a', 'Failed', 900), run('b', 'Complete', 600)],
  ],
  [
    'the name of a namespace',
    /from web to db/,
    inbound({ from: named('lab') }),
    inbound({ from: named('shop') }),
  ],
  [
    'the labels of a namespace',
    /from web to db/,
    [team('b'), ...inbound({ from: namespaces({ team: 'a' }) })],
    inbound({ from: namespaces({ team: 'a' }) }),
  ],
  [
    'the port of a policy',
    /from web to db/,
    inbound({ ports: [{ port: 80 }] }),
    inbound({ ports: [{ port: 8080 }] }),
  ],
  [
    'the named port of a policy',
    /from web to db/,
    inbound({ ports: [{ port: 'metrics' }] }),
    inbound({ ports: [{ port: 'http' }] }),
  ],
  [
    'a policy behind a named target port',
    /from web to db/,
    [pod('db-0'), toPort('http'), WEB, policy('db', { ingress: [{ ports: [{ port: 80 }] }] })],
    [pod('db-0'), toPort('http'), WEB, policy('db', { ingress: [{ ports: [{ port: 8080 }] }] })],
  ],
  ['egress to DNS', /from web to DNS/, outbound(), outbound({ to: named('kube-system') })],
  [
    'the protocol of DNS',
    /from web to DNS/,
    outbound({ ports: [{ port: 53 }] }),
    outbound({ ports: [{ port: 53, protocol: 'UDP' }] }),
  ],
  ['a condition that should hold', /has Synced=False/, custom('Synced', 'False'), custom('Paused', 'False')],
  [
    'a condition that should not hold',
    /has Degraded=True/,
    custom('Degraded', 'True'),
    custom('Degraded', 'False'),
  ],
  [
    'an unknown condition',
    /has Ready=Unknown: NoRevision/,
    custom('Ready', 'Unknown', { reason: 'NoRevision' }),
    custom('Ready', 'Unknown'),
  ],
  [
    'a negated condition',
    /has BrokerNotReady=True/,
    custom('BrokerNotReady', 'True'),
    custom('BrokerNotReady', 'False'),
  ],
  [
    'an autoscaler',
    /ScalingActive=False/,
    custom('ScalingActive', 'False'),
    custom('ScalingActive', 'False', { reason: 'ScalingDisabled' }),
  ],
  [
    'a stale status',
    /status is of generation 2, and its spec of 3/,
    custom('Ready', 'True', { observedGeneration: 2 }),
    custom('Ready', 'True', { observedGeneration: 3 }),
  ],
  [
    'the binding mode of a class',
    /data is Pending/,
    storageClass('Immediate'),
    storageClass('WaitForFirstConsumer'),
  ],
];

describe.each(RULES)('%s', (_, row, broken, healthy) => {
  it('is reported if it is wrong', async () => {
    expect((await stateRows(broken))[0]).toMatch(row);
  });

  it('is not reported if it is right', async () => {
    expect(await stateRows(healthy)).toEqual([]);
  });
});

describe('what is shown and not accused', () => {
  const rebooted = (name, reason) =>
    pod(name, { state: { ...RUNNING, restartCount: 9, lastState: exit(255, 100, reason) } });
  const { terminated } = exit(2, 20);
  const flapping = pod('stats-0', {
    state: { ...RUNNING, restartCount: 9, lastState: { terminated: { ...terminated, startedAt: ago(50) } } },
  });

  it.each([
    [
      /held back on purpose by a scheduling gate: queue/,
      [pending('db-0', 'gated', { spec: { schedulingGates: [{ name: 'queue' }] } })],
    ],
    [/has Ready=False; its status is of generation 2/, custom('Ready', 'False', { observedGeneration: 2 })],
    [
      /^Node oak seems to have restarted: 2 of its pods/,
      [rebooted('a-0', 'Unknown'), rebooted('b-0', 'Unknown'), flapping],
    ],
  ])('%s', async (row, items) => {
    const answer = await analyzeState(items);
    expect(rowsOf(answer)[0]).toMatch(row);
    expect(answer.verdict).not.toMatch(ALARM);
  });

  it('includes a condition that has failed for hours only beside errors in the logs', async () => {
    const items = [...DB, ...custom('Ready', 'False', { lastTransitionTime: ago(7_000) })];
    expect((await analyzeState(items)).verdict).toMatch(/^Queue shop\/jobs has Ready=False/);
    expect((await analyzeState(items, { 'db-0.log': logOf('disk is full') })).verdict).not.toContain('Queue');
  });

  it('does not include a crash loop on a node that did not restart', async () => {
    expect((await analyzeState([rebooted('a-0', 'Error'), flapping])).verdict).toMatch(
      /^Root cause: Pod shop\/stats-0/,
    );
  });

  it.each(['NotReady', 'SchedulingGated'])('includes the status %s in a table', async (status) => {
    const answer = await analyzeFiles({
      'pods.txt': `NAME   READY   STATUS   RESTARTS   AGE\nci-1   1/2   ${status}   0   9m\n`,
    });
    expect(answer.objects).toHaveLength(1);
    expect(answer.verdict).not.toMatch(ALARM);
  });

  it('includes a Service without pods in a list that may be filtered', async () => {
    const state = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [WEB, service('db')] }, null, 2);
    expect((await analyzeFiles({ 'state.json': state })).verdict).not.toMatch(ALARM);
    expect(
      (await analyzeFiles({ 'state.txt': `$ kubectl get all -o json\n${state}` })).suspects,
    ).toHaveLength(1);
  });
});

describe('a table', () => {
  const PODS = 'NAME   READY   STATUS   RESTARTS   AGE   IP   NODE';
  const read = (...rows) => analyzeFiles({ 'all.txt': `${rows.join('\n')}\n` });

  it('blames a pending claim only for a pod that may wait for it', async () => {
    const beside = (row) =>
      read(PODS, row, '', 'NAME   STATUS   VOLUME   AGE', 'data-db-0   Pending   <none>   2d');
    expect((await beside('db-0   0/1   Pending   0   2d')).verdict).toMatch(
      /^Root cause: PersistentVolumeClaim/,
    );
    expect((await beside('web-0   0/1   Pending   0   2d')).verdict).not.toMatch(
      /^Root cause: PersistentVolumeClaim/,
    );
    const gated = await beside('db-0   0/1   SchedulingGated   0   2d');
    expect(gated.verdict).not.toMatch(ALARM);
    expect(rowsOf(gated)).toContain('PersistentVolumeClaim data-db-0 is Pending');
  });

  it('shows that a CronJob has recovered', async () => {
    const runs = (first, second) =>
      read(
        PODS,
        `rep-29000001-x7k2p   0/1   ${first}   0   10m`,
        `rep-29000006-b4n9q   0/1   ${second}   0   5m`,
      );
    expect((await runs('Error', 'Completed')).objects).toEqual([]);
    expect((await runs('Completed', 'Error')).verdict).toMatch(ALARM);
  });

  it.each([
    ['certificate.cert-manager.io/tls', 'Certificate'],
    ['tls', 'Resource'],
  ])('shows that %s is not ready', async (name, kind) => {
    const rows = async (ready) => rowsOf(await read('NAME   READY   AGE', `${name}   ${ready}   2d`));
    expect(await rows('False')).toEqual([`${kind} tls has Ready=False`]);
    expect(await rows('True')).toEqual([]);
  });

  it('shows that an autoscaler lacks a metric', async () => {
    const rows = async (used, replicas) =>
      rowsOf(
        await read(
          'NAME   TARGETS   MINPODS   REPLICAS   AGE',
          `web   cpu: ${used}/80%   1   ${replicas}   2d`,
        ),
      );
    expect(await rows('<unknown>', 1)).toEqual([
      'HorizontalPodAutoscaler web shows the targets cpu: <unknown>/80%',
    ]);
    expect(await rows('<unknown>', 0)).toEqual([]);
    expect(await rows('5%', 1)).toEqual([]);
  });

  it('shows a node whose pods all restarted together', async () => {
    const first = async (...ages) =>
      rowsOf(
        await read(
          PODS,
          ...ages.map((age, i) => `app${i}-0   1/1   Running   1 (${age} ago)   9d   <none>   oak`),
        ),
      )[0];
    expect(await first('4m', '4m', '4m')).toMatch(/^Node oak may have restarted/);
    expect(await first('4m', '4m', '20m')).toMatch(/^Pod/);
  });
});

describe('a list of pods that may be filtered', () => {
  it('has a row for a Service that selects none of them', async () => {
    const read = (app) =>
      analyzeFiles({
        'state.json': JSON.stringify({
          apiVersion: 'v1',
          kind: 'List',
          items: [pod('web-0'), service('door', { selector: { app } })],
        }),
      });
    const answer = await read('webb');
    expect(rowsOf(answer)[0]).toMatch(/selects app=webb, which no listed pod has.*may be filtered/);
    expect(answer.verdict).not.toMatch(ALARM);
    expect((await read('web')).objects).toEqual([]);
  });
});

describe('the tables of get all -o wide', () => {
  const rowsFor = async (selector) =>
    rowsOf(
      await analyzeFiles({
        'all.txt': [
          'NAME   READY   STATUS   RESTARTS   AGE\npod/web-5758df68c4-s7xqh   1/1   Running   0   9m',
          `NAME   TYPE   CLUSTER-IP   PORT(S)   AGE   SELECTOR\nservice/web   ClusterIP   10.96.0.9   80/TCP   9m   ${selector}`,
          'NAME   READY   UP-TO-DATE   AGE   SELECTOR\ndeployment.apps/web   1/1   1   9m   app=web\n',
        ].join('\n\n'),
      }),
    );

  it('show a selector that contradicts that of the workload', async () => {
    expect(await rowsFor('app=wbe')).toEqual([
      'Service web selects app=wbe, which no pod has; the pods of web have app=web',
    ]);
  });

  it('do not show that pods lack another label', async () => {
    expect(await rowsFor('app=web,tier=front')).toEqual([]);
  });
});

describe('the reason', () => {
  it('for a failed pod is its main container, not the sidecar that was stopped after it', async () => {
    const initContainerStatuses = [{ name: 'proxy', state: exit(137, 30) }];
    const failed = (state) =>
      stateRows([pod('job-0', { state: { state }, status: { phase: 'Failed', initContainerStatuses } })]);
    expect((await failed(exit(3, 60)))[0]).toMatch(/container app \(exit code 3\)/);
    expect((await failed({ waiting: { reason: 'PodInitializing' } }))[0]).toMatch(/container proxy/);
  });

  it('for a missing claim is a quota without room for it', async () => {
    const manifest =
      'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  name: data\nspec:\n  resources:\n    requests:\n      storage: 2Gi\n';
    const rowFor = async (hard) => {
      const quota = object('ResourceQuota', 'disk', {
        status: { hard: { 'requests.storage': hard }, used: { 'requests.storage': '500Mi' } },
      });
      return (
        await stateRows([MOUNTING, quota, object('PersistentVolumeClaim', 'other')], { 'db.yaml': manifest })
      )[0];
    };
    expect(await rowFor('2Gi')).toMatch(
      /ResourceQuota disk \(requests.storage: 500Mi\/2Gi\) has no room for the 2Gi/,
    );
    expect(await rowFor('3G')).toMatch(/does not exist; needed by db$/);
  });

  it('for a pending claim is the claim that has its volume', async () => {
    const volume = (name, phase, claimRef?) =>
      object('PersistentVolume', name, { spec: { claimRef }, status: { phase } });
    const items = [
      MOUNTING,
      claim(),
      event('PersistentVolumeClaim/data', 'FailedBinding', 'no volume'),
      volume('disk-1', 'Bound', { namespace: 'lab', name: 'old' }),
    ];
    expect((await stateRows(items))[0]).toContain('volume disk-1 is Bound (claim lab/old)');
    expect((await stateRows([...items, volume('disk-2', 'Available')]))[0]).not.toContain('disk-1');
  });

  it('for a taken host port is the pod that holds it', async () => {
    const on = (hostPort) => ({ app: { ports: [{ containerPort: 80, hostPort }] } });
    const [row] = await stateRows([
      pending('web-0', "1 node(s) didn't have free ports", on(80)),
      pod('edge-0', on(80)),
      pod('db-0', on(81)),
    ]);
    expect(row).toMatch(/it needs host port 80\/TCP, held by shop\/edge-0 on oak$/);
  });

  it('for a failed lookup is the DNS settings of the pod', async () => {
    const spec = { dnsPolicy: 'None', dnsConfig: { nameservers: ['10.9.9.9'] } };
    const log = { 'web-0.log': logOf('dial tcp: lookup db: no such host') };
    expect((await stateRows([...DB, pod('web-0', { spec })], log))[0]).toMatch(
      /web has dnsPolicy None, nameservers 10.9.9.9, and fails to resolve/,
    );
    expect(await stateRows([...DB, pod('web-0', { spec })], { 'web-0.log': logOf() })).toEqual([]);
    expect(await stateRows([...DB, pod('web-0')], log)).toEqual([]);
  });
});

describe('YAML', () => {
  const { status } = pod('db-0', { state: CRASHING });
  const item = (name, rest) => `- kind: Pod\n  metadata: {name: ${name}, uid: ${name}}\n  ${rest}\n`;

  it.each(['apiVersion: v1 ', 'apiVersion: v1  # prod', '  # saved today\napiVersion: v1'])(
    'may begin with %j',
    async (first) => {
      const text = `${first}\nitems: # pods\n${item('db-0', `status: ${JSON.stringify(status)}`)}`;
      expect((await analyzeFiles({ 'state.yaml': text })).objects).toHaveLength(1);
    },
  );

  it('may share anchors between items, and merge them', async () => {
    const copies = Array.from({ length: 30 }, (_, i) => item(`db-${i + 1}`, 'status: {<<: *first}'));
    const text = `apiVersion: v1\nitems:\n${item('db-0', `status: &first ${JSON.stringify(status)}`)}${copies.join('')}`;
    expect((await analyzeFiles({ 'state.yaml': text })).page).toMatch(/31 objects/);
  });

  it('is damaged if its aliases expand without bound', async () => {
    const levels = Array.from({ length: 40 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]\n`);
    const text = `apiVersion: v1\nkind: Pod\nmetadata: {name: db-0, uid: a}\na0: &a0 [1]\n${levels.join('')}`;
    expect(JSON.stringify(await analyzeFiles({ 'state.yaml': text, 'pods.json': listOf(DB) }))).toContain(
      'not valid JSON or YAML',
    );
  });
});

describe('a rule of a policy that the input does not resolve', () => {
  const BLOCK = { from: [{ ipBlock: { cidr: '10.9.0.0/16' } }] };

  it.each([
    ['an address block', inbound(BLOCK)],
    ['labels of the namespace shop', inbound({ from: namespaces({ team: 'a' }) })],
    ['labels of the namespace kube-system', outbound({ to: namespaces({ role: 'system' }) })],
  ])('gives no all-clear, with or without logs: %s', async (reason, items) => {
    for (const files of [{}, { 'web-0.log': logOf(undefined) }]) {
      const { verdict, page, findings } = await analyzeState(items, files);
      expect(verdict).toMatch(/^Undecided: .*NetworkPolicy shop\/tight was not judged for calls from web to/);
      expect(page).toContain(reason);
      expect(findings).toEqual([]);
    }
  });

  it('does not matter if another rule admits the call, or its port excludes it', async () => {
    const admitted = [...DB, WEB, policy('db', { ingress: [BLOCK, { from: [{ podSelector: {} }] }] })];
    expect((await analyzeState(admitted)).verdict).toMatch(/^No failure/);
    expect((await stateRows(inbound({ ...BLOCK, ports: [{ port: 22 }] })))[0]).toContain('allows no call');
  });
});
