import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { analyzeFiles } from '../analysis/objects/build-objects.ts';
import { type PodSpec, startKubernetes } from './support/kubernetes.ts';
import { fetchFrom } from './support/run.ts';

const START_MS = Math.floor(Date.now() / 1000) * 1000 - 1_200_000;
const at = (seconds: number) => new Date(START_MS + seconds * 1000).toISOString();
const log = [1, 2, 3].map((second) => `${at(second).replace('Z', '000000Z')} INFO order handled`);
const SECRET = 'hunter2';
const REVISION = 'deployment.kubernetes.io/revision';
const KINDS = {
  configmaps: 'ConfigMap',
  controllerrevisions: 'ControllerRevision',
  daemonsets: 'DaemonSet',
  deployments: 'Deployment',
  endpoints: 'Endpoints',
  endpointslices: 'EndpointSlice',
  horizontalpodautoscalers: 'HorizontalPodAutoscaler',
  ingresses: 'Ingress',
  jobs: 'Job',
  networkpolicies: 'NetworkPolicy',
  persistentvolumeclaims: 'PersistentVolumeClaim',
  pods: 'Pod',
  replicasets: 'ReplicaSet',
  resourcequotas: 'ResourceQuota',
  services: 'Service',
  statefulsets: 'StatefulSet',
};
const GROUPS = {
  endpointslices: 'discovery.k8s.io',
  horizontalpodautoscalers: 'autoscaling',
  ingresses: 'networking.k8s.io',
  jobs: 'batch',
  networkpolicies: 'networking.k8s.io',
};

let cluster: Awaited<ReturnType<typeof startKubernetes>>;

async function create(
  namespace: string,
  plural: string,
  name: string,
  more: Record<string, object | number> = {},
) {
  await cluster.inNamespace(namespace);
  const group = GROUPS[plural] ?? (/sets$|^deployments|revisions$/.test(plural) ? 'apps' : '');
  const path = `${group ? `/apis/${group}` : '/api'}/v1/namespaces/${namespace}/${plural}`;
  return cluster.api('POST', path, { ...more, metadata: { name, ...(more.metadata as object) } });
}
const ownedBy = ({ apiVersion, kind, metadata: { name, uid } }) => ({
  ownerReferences: [{ apiVersion, kind, name, uid }],
});
const env = (values: Record<string, string>) =>
  Object.entries(values).map(([name, value]) => ({ name, value }));
const templateOf = (app: string, image = 'app') => ({
  metadata: { labels: { app }, annotations: { note: SECRET } },
  spec: { containers: [{ name: 'app', image, env: env({ DB_PASSWORD: SECRET }) }] },
});
const workload = (app: string, image?: string, replicas = 1) => ({
  spec: { replicas, selector: { matchLabels: { app } }, template: templateOf(app, image) },
});
const pod = (app: string, spec: object = {}): PodSpec => ({
  name: `${app}-0`,
  startTime: at(0),
  metadata: { labels: { app } },
  containers: [{ log, spec }],
});
const warn = (namespace: string, kind: string, name: string, reason: string) =>
  cluster.addEvent(namespace, { kind, name }, { type: 'Warning', reason, count: 3, lastTimestamp: at(5) });

/** The answer, and the text of each file of the capture. */
async function capture(namespace: string, args: object = {}, user = '') {
  const window = 'resume' in args ? {} : { since: at(0), until: at(600) };
  const answer = await fetchFrom(`kubernetes:${user}#namespace=${namespace}`, { ...window, ...args });
  const files: Record<string, string> = Object.fromEntries(
    readdirSync(answer.path, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name))
      .map((file) => [relative(answer.path, file), readFileSync(file, 'utf8')]),
  );
  const list = (name: string) => JSON.parse(files[`objects/${name}.json`]);
  return {
    answer,
    files,
    list,
    names: (name: string) => list(name).items.map(({ metadata }) => metadata.name),
    namespaces: Object.keys(files)
      .flatMap((name) => /^objects\/(.+)\/pods/.exec(name)?.[1] ?? [])
      .sort(),
  };
}

beforeAll(async () => {
  cluster = await startKubernetes();
  for (const [name, value] of Object.entries(cluster.env)) vi.stubEnv(name, value);
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': SECRET };
  const web = await create('shop', 'deployments', 'web', { metadata: { annotations }, ...workload('web') });
  for (const [revision, replicas] of [
    [7, 1],
    [8, 0],
    [9, 0],
    [10, 1],
  ])
    await create('shop', 'replicasets', `web-${revision}`, {
      metadata: { ...ownedBy(web), annotations: { ...annotations, [REVISION]: `${revision}` } },
      ...workload('web', `shop/token:4f2a${revision}`, replicas),
    });
  const db = await create('data', 'statefulsets', 'db', workload('db'));
  for (const revision of [1, 2, 3])
    await create('data', 'controllerrevisions', `db-${revision}`, {
      metadata: ownedBy(db),
      revision,
      data: { spec: { template: templateOf('db', `db:${revision}`) } },
    });
  await create('shop', 'daemonsets', 'agent', workload('agent'));
  const { spec } = templateOf('migrate');
  await create('shop', 'jobs', 'migrate', {
    spec: { template: { spec: { ...spec, restartPolicy: 'Never' } } },
  });
  await create('shop', 'services', 'cart', { spec: { selector: { app: 'cart' }, ports: [{ port: 80 }] } });
  await create('shop', 'endpoints', 'cart', { subsets: [{ notReadyAddresses: [{ ip: '10.244.0.5' }] }] });
  await create('shop', 'persistentvolumeclaims', 'files', {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  });
  await create('shop', 'networkpolicies', 'deny', { spec: { podSelector: {}, policyTypes: ['Ingress'] } });
  await create('shop', 'configmaps', 'settings', { metadata: { annotations }, data: { motto: SECRET } });
  await create('shop', 'secrets', 'login', { stringData: { motto: SECRET } });
  await cluster.addPod(
    'shop',
    pod('web', {
      env: [
        ...env({
          DB_URL: `postgres://web:${SECRET}@db.data:5432/shop`,
          STRIPE_KEY: SECRET,
          AUTH: 'auth:8080',
        }),
        ...env({ MAIL: 'smtp.mail.svc.cluster.local:25', DOCS: 'https://example.com' }),
        { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'login', key: 'password' } } },
      ],
      command: ['web', '--password'],
      args: [SECRET, '--port=80'],
      readinessProbe: { httpGet: { port: 80, httpHeaders: env({ Authorization: SECRET }) } },
    }),
  );
  await cluster.addPod('shop', pod('cart'));
  await cluster.addPod('data', pod('db'));
  await cluster.addPod('mail', pod('smtp'));
  await cluster.addPod('other', pod('blog'));
  await create('shop', 'resourcequotas', 'limits', { spec: { hard: { pods: '2' } } });
  await warn('shop', 'ReplicaSet', 'cart-1', 'FailedCreate');
  await warn('shop', 'PersistentVolumeClaim', 'files', 'ProvisioningFailed');
  await warn('data', 'Pod', 'db-0', 'Unhealthy');
  await warn('other', 'Pod', 'blog-0', 'BackOff');
  await cluster.api('PATCH', '/api/v1/nodes/worker/status', {
    status: { conditions: [{ type: 'DiskPressure', status: 'True' }], images: [{ names: ['app'] }] },
  });
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await cluster?.stop();
});

describe('the objects of a namespace', () => {
  let shop: Awaited<ReturnType<typeof capture>>;
  beforeAll(async () => {
    shop = await capture('shop,data');
  });

  it('are one list for each kind, also an empty one, and count as no records', () => {
    expect(shop.answer).toMatchObject({ complete: true, records: 9 });
    for (const [plural, kind] of Object.entries(KINDS)) {
      const list = shop.list(`shop/${plural}`);
      expect(Object.keys(list)).toEqual(['apiVersion', 'kind', 'metadata', 'items']);
      expect(list.kind).toBe(`${kind}List`);
      expect(Date.parse(list.metadata.capturedAt)).toBeGreaterThan(START_MS);
      expect(list.metadata.partial).toBe(plural === 'replicasets' || undefined);
      expect(list.items.length === 0).toBe(
        [
          'statefulsets',
          'controllerrevisions',
          'endpointslices',
          'horizontalpodautoscalers',
          'ingresses',
        ].includes(plural),
      );
    }
    expect(shop.list('shop/endpoints').items[0].subsets).toEqual([
      { notReadyAddresses: [{ ip: '10.244.0.5' }] },
    ]);
  });

  it('have the last two revisions of a workload, and those that still have pods', () => {
    const imageOf = ({ template }) => template.spec.containers[0].image;
    const sets = shop.list('shop/replicasets').items;
    expect(sets.map(({ metadata, spec }) => [metadata.annotations, imageOf(spec)])).toEqual(
      ['7', '9', '10'].map((revision) => [{ [REVISION]: revision }, `shop/token:4f2a${revision}`]),
    );
    const revisions = shop.list('data/controllerrevisions').items;
    expect(revisions.map(({ revision, data }) => [revision, imageOf(data.spec)])).toEqual([
      [2, 'db:2'],
      [3, 'db:3'],
    ]);
  });

  it('come with the conditions of nodes, and not their images', () => {
    const { status } = shop.list('nodes').items.find(({ metadata }) => metadata.name === 'worker');
    expect(status.conditions).toMatchObject([{ type: 'DiskPressure', status: 'True' }]);
    expect(status.images).toBeUndefined();
  });

  it('have only the names and times of ConfigMaps', () => {
    const [map] = shop.list('shop/configmaps').items;
    expect(Object.keys(map)).toEqual(['apiVersion', 'kind', 'metadata']);
    expect(map.metadata.managedFields).toEqual([{ time: expect.stringMatching(/^\d{4}-/) }]);
  });

  it('keep addresses and references, and no credential', () => {
    for (const [name, text] of Object.entries(shop.files)) expect(text, name).not.toContain(SECRET);
    expect(shop.list('shop/pods').items[1].spec.containers[0]).toMatchObject({
      env: [
        { value: 'postgres://web:[REDACTED]@db.data:5432/shop' },
        { value: '[REDACTED]' },
        { value: 'auth:8080' },
        { value: 'smtp.mail.svc.cluster.local:25' },
        { value: 'https://example.com' },
        { valueFrom: { secretKeyRef: { name: 'login', key: 'password' } } },
      ],
      command: ['web', '--password'],
      args: ['[REDACTED]', '--port=80'],
    });
  });

  it('are read without a request for Secrets, or one that writes', async () => {
    await cluster.grant('shop', 'reader', [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }]);
    await vi.waitFor(() => capture('shop', {}, 'reader'), 60_000);
    const requests = cluster.requestsOf('reader');
    expect(requests).toContain('list configmaps');
    expect(requests.filter((request) => !/^(?:get|list) (?!secrets)/.test(request))).toEqual([]);
  });

  it('are saved once by a fetch that is continued after any page', async () => {
    for (const pages of [1, 2, 5]) {
      const controller = new AbortController();
      let left = pages;
      const onProgress = () => void (--left === 0 && controller.abort());
      const window = { since: at(0), until: at(600) };
      await fetchFrom('kubernetes:#namespace=shop,data', window, {
        signal: controller.signal,
        onProgress,
      }).catch(() => {});
      const { next_steps } = await fetchFrom('kubernetes:', { source: undefined });
      const { answer, files } = await capture('shop,data', { resume: next_steps?.[0].arguments.resume });
      expect(answer).toMatchObject({ complete: true, records: 9 });
      const lengths = (all: object) =>
        Object.entries(all)
          .flatMap(([name, text]) => (name.startsWith('_') ? [] : `${name} ${text.length}`))
          .sort();
      expect(lengths(files)).toEqual(lengths(shop.files));
    }
  });
});

describe('a selector', () => {
  it.each([
    ['all', {}],
    ['', { scope: 'shop' }],
    ['shop,data,mail,other', { scope: 'shop' }],
  ])('keeps what its pods depend on, with the namespaces %j', async (configured, args) => {
    const { answer, files, names, namespaces } = await capture(configured, { selector: 'app=web', ...args });
    expect(answer).toMatchObject({ complete: true, records: 3 });
    expect(namespaces).toEqual(['data', 'mail', 'shop']);
    expect(names('shop/pods')).toEqual(['cart-0', 'web-0']);
    expect(names('data/statefulsets')).toEqual(['db']);
    const events = JSON.parse(files['events.json']).items.map(
      ({ involvedObject: { namespace, kind }, reason, count }) => `${namespace} ${kind} ${reason} ${count}`,
    );
    expect(events.sort()).toEqual([
      'data Pod Unhealthy 3',
      'shop PersistentVolumeClaim ProvisioningFailed 3',
      'shop ReplicaSet FailedCreate 3',
    ]);
  });

  it('does not lead out of the configured namespaces', async () => {
    const { answer, namespaces } = await capture('shop', { selector: 'app=web' });
    expect(namespaces).toEqual(['shop']);
    expect(answer).toMatchObject({
      complete: true,
      warnings: [expect.stringContaining('1 namespace (mail)')],
    });
  });

  it('gives a capture for a workload without pods, and an error if it selects nothing', async () => {
    await create('full', 'replicasets', 'api-1', {
      metadata: { labels: { app: 'api' } },
      ...workload('api'),
    });
    const { answer, names } = await capture('full', { selector: 'app=api' });
    expect(answer).toMatchObject({ records: 0, next_steps: [{ tool: 'analyze_logs' }] });
    expect(names('full/replicasets')).toEqual(['api-1']);
    await expect(capture('full', { selector: 'app=apu' })).rejects.toThrow('returned no logs');
  });
});

it('lists each kind once for many namespaces', async () => {
  for (const name of ['a', 'b']) await cluster.addPod(name, pod(name));
  const before = cluster.requestsOf('admin').length;
  const { namespaces, names } = await capture('all');
  expect(namespaces).toEqual(expect.arrayContaining(['a', 'b', 'data', 'mail', 'other', 'shop']));
  expect([names('a/pods'), names('a/services'), names('shop/services')]).toEqual([['a-0'], [], ['cart']]);
  expect(
    cluster
      .requestsOf('admin')
      .slice(before)
      .filter((one) => one === 'list endpoints'),
  ).toHaveLength(1);
});

it('lists the kinds that the user may not read as missing, and fetches the rest', async () => {
  const allowed = Object.keys(KINDS).filter((plural) => !['configmaps', 'networkpolicies'].includes(plural));
  const rule = { apiGroups: ['*'], resources: [...allowed, 'events', 'pods/log'], verbs: ['get', 'list'] };
  for (const namespace of ['default', 'data']) await cluster.grant(namespace, 'limited', [rule]);
  const { answer, files } = await vi.waitFor(() => capture('data', {}, 'limited'), 60_000);
  expect(answer).toMatchObject({
    complete: false,
    records: 3,
    missing: ['nodes', 'networkpolicies in namespace data', 'configmaps in namespace data'].map((what) => ({
      what,
      why: expect.stringContaining('Forbidden'),
    })),
  });
  expect(
    Object.keys(files)
      .filter((name) => name.startsWith('objects/'))
      .sort(),
  ).toEqual(allowed.map((plural) => `objects/data/${plural}.json`));
});

describe('what leads requests to pods', () => {
  const GATEWAY_API = 'gateway.networking.k8s.io';
  const kubectl = (command: string) =>
    execFileSync(cluster.kubectl, [...command.split(' '), '--namespace=edge'], { encoding: 'utf8' });
  const rowsOf = async (files: Record<string, string>) =>
    (await analyzeFiles(files)).objects.map(({ object, problem }) => `${object} ${problem}`);
  const ROUTE = 'HTTPRoute edge/door has ResolvedRefs=False: BackendNotFound: no Service wbe';
  const SCALER =
    'HorizontalPodAutoscaler edge/web has ScalingActive=False: FailedGetResourceMetric: no metrics';
  const POLICY = 'NetworkPolicy edge/tight allows no call from web-0 to DNS (53/UDP)';
  const failing = (type: string, reason: string, message: string) => ({
    conditions: [{ type, status: 'False', reason, message, lastTransitionTime: at(5) }],
  });

  beforeAll(async () => {
    await cluster.addPod('edge', pod('web', { env: env({ API_URL: 'http://api:80' }) }));
    await cluster.addPod('edge', pod('api'));
    await create('edge', 'services', 'api', {
      spec: { selector: { app: 'api' }, ports: [{ name: 'http', port: 80 }] },
    });
    await create('edge', 'endpointslices', 'api-1', {
      metadata: { labels: { 'kubernetes.io/service-name': 'api' } },
      ...({ addressType: 'IPv4' } as object),
      endpoints: [{ addresses: ['10.244.0.9'] }],
    });
    await create('edge', 'ingresses', 'door', {
      spec: { defaultBackend: { service: { name: 'api', port: { name: 'web' } } } },
    });
    const system = { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' } } };
    await create('edge', 'networkpolicies', 'tight', {
      spec: {
        podSelector: { matchExpressions: [{ key: 'app', operator: 'In', values: ['web', 'mail'] }] },
        policyTypes: ['Egress'],
        egress: [
          { to: [{ podSelector: { matchLabels: { app: 'api' } } }], ports: [{ port: 70, endPort: 90 }] },
          { to: [system], ports: [{ port: 53 }] },
        ],
      },
    });
    await create('edge', 'horizontalpodautoscalers', 'web', {
      spec: { maxReplicas: 2, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' } },
    });
    await cluster.api('PATCH', '/apis/autoscaling/v2/namespaces/edge/horizontalpodautoscalers/web/status', {
      status: failing('ScalingActive', 'FailedGetResourceMetric', 'no metrics'),
    });
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    await cluster.api('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: {
        name: `httproutes.${GATEWAY_API}`,
        annotations: { 'api-approved.kubernetes.io': 'unapproved' },
      },
      spec: {
        group: GATEWAY_API,
        scope: 'Namespaced',
        names: { plural: 'httproutes', kind: 'HTTPRoute' },
        versions: [{ name: 'v1', served: true, storage: true, schema }],
      },
    });
    const route = {
      apiVersion: `${GATEWAY_API}/v1`,
      kind: 'HTTPRoute',
      metadata: { name: 'door' },
      status: { parents: [failing('ResolvedRefs', 'BackendNotFound', 'no Service wbe')] },
    };
    await vi.waitFor(
      () => cluster.api('POST', `/apis/${GATEWAY_API}/v1/namespaces/edge/httproutes`, route),
      30_000,
    );
    await vi.waitFor(() => kubectl('get httproutes'), 30_000);
  });

  it('is fetched and checked, and a kind that is not installed is no gap', async () => {
    const { answer, files, list } = await capture('edge');
    expect(answer.complete).toBe(true);
    expect(files['objects/edge/gateways.json']).toBeUndefined();
    expect(list('edge/endpointslices').items[0].endpoints).toMatchObject([{ addresses: ['10.244.0.9'] }]);
    const saved = Object.entries(files).filter(([name]) => name.startsWith('objects/edge'));
    expect(await rowsOf(Object.fromEntries(saved))).toEqual(
      expect.arrayContaining([
        ROUTE,
        SCALER,
        POLICY,
        'Ingress edge/door routes to port web of Service api, which has only 80, http',
      ]),
    );
  });

  it('is read from what kubectl describes', async () => {
    const kinds = ['pods', 'services', 'networkpolicies', 'hpa', 'httproutes'];
    const files = Object.fromEntries(kinds.map((kind) => [`${kind}.txt`, kubectl(`describe ${kind}`)]));
    expect(await rowsOf(files), files['networkpolicies.txt']).toEqual(
      expect.arrayContaining([ROUTE, SCALER, POLICY]),
    );
  });
});
