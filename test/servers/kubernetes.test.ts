import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { formatNanos } from '#formats/captures/log-entry';
import { kubernetesSource } from '#sources/kinds/kubernetes/index';
import { workloadOf } from '#telemetry/system/names';
import { sourceContext } from '../sources/harness.ts';
import { INCIDENTS, loadIncident } from './support/incidents.ts';
import { type ContainerSpec, type PodSpec, startKubernetes } from './support/kubernetes.ts';
import { replayRecording } from './support/kubernetes-recordings.ts';
import { analyze, fetchFrom, firstFinding } from './support/run.ts';

let cluster: Awaited<ReturnType<typeof startKubernetes>>;
beforeAll(async () => {
  cluster = await startKubernetes();
  for (const [name, value] of Object.entries(cluster.env)) vi.stubEnv(name, value);
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await cluster?.stop();
});

const START_MS = Math.floor(Date.now() / 1000) * 1000 - 1_200_000;
const at = (seconds: number) => new Date(START_MS + seconds * 1000).toISOString();
const line = (seconds: number, text: string) => `${at(seconds).replace('Z', '000000Z')} ${text}`;
const WINDOW = { since: at(0), until: at(600) };

/** A line each `step` seconds. */
const steady = (from: number, to: number, step = 5) =>
  Array.from({ length: (to - from) / step }, (_, i) => line(from + i * step, `INFO order ${i} handled`));
const running = (from: number) => ({ running: { startedAt: at(from) } });
const ended = (from: number, to: number, exitCode = 1, reason = 'Error') => ({
  terminated: {
    startedAt: at(from),
    finishedAt: at(to),
    exitCode,
    reason,
    containerID: `containerd://${from}`,
  },
});
const pod = (name: string, container: ContainerSpec, more: Partial<PodSpec> = {}): PodSpec => ({
  name,
  startTime: at(0),
  containers: [container],
  ...more,
});
const healthy = (name: string, more: Partial<PodSpec> = {}) => pod(name, { log: steady(0, 600) }, more);

const fetchIn = (namespace: string, args = {}, context = {}, user = '') =>
  fetchFrom(
    `kubernetes:${user}#namespace=${namespace}`,
    { ...('resume' in args ? {} : WINDOW), ...args },
    context,
  );

/** The lines of each file of a capture. The uids of pods are left out of the names, and so is the time of the fetch. */
function filesOf(path: string): Record<string, string[]> {
  const files = readdirSync(path, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.parentPath.endsWith('_capture'))
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(
    files.map((file) => [
      relative(path, file).replace(/_[\da-f-]{36}/, ''),
      readFileSync(file, 'utf8')
        .replace(/"capturedAt": ".*"/, '')
        .replace(/\n$/, '')
        .split('\n'),
    ]),
  );
}
const logsOf = (path: string) =>
  Object.fromEntries(Object.entries(filesOf(path)).filter(([name]) => name.endsWith('.log')));

// This comes first, while the cluster has few namespaces.
describe('without knowing a name', () => {
  const times = { firstTimestamp: at(-310), lastTimestamp: at(-310) };
  const window = { since: at(-600), until: at(-1) };

  beforeAll(async () => {
    const status = { restartCount: 1, state: running(-290), lastState: ended(-600, -300, 137, 'OOMKilled') };
    const of = (app: string) => ({ startTime: at(-600), metadata: { labels: { app } } });
    const logs = { previous: steady(-600, -300), log: steady(-290, 0, 10) };
    await cluster.addPod('shop', pod('checkout-7d9c8b6f5-bcdfg', { status, ...logs }, of('checkout')));
    await cluster.addPod('shop', pod('cart-0', { log: steady(-599, 1, 4) }, of('cart')));
    for (const [kind, name, reason, message] of [
      ['Deployment', 'checkout', 'ScalingReplicaSet', 'Scaled up replica set checkout-7d9c8b6f5 from 0 to 1'],
      [
        'HorizontalPodAutoscaler',
        'checkout-hpa',
        'SuccessfulRescale',
        'New size: 1; reason: All metrics below target',
      ],
      ['StatefulSet', 'cart', 'SuccessfulCreate', 'create Pod cart-0 in StatefulSet cart successful'],
    ])
      await cluster.addEvent('shop', { kind, name }, { reason, message, ...times });
    for (const name of ['worker', 'elsewhere']) {
      const message = `Node ${name} status is now: NodeHasInsufficientMemory`;
      await cluster.addEvent(
        'default',
        { kind: 'Node', name, namespace: '' },
        { reason: 'NodeHasInsufficientMemory', message, ...times },
      );
    }
  });

  it('three calls give a diagnosis, and a capture with the events of rollouts and nodes', async () => {
    const described = await fetchFrom('kubernetes:', { describe: true, ...window });
    expect(described.sources?.[0].labels).toContainEqual({
      name: 'app',
      values: ['cart (1)', 'checkout (1)'],
    });
    expect(described.warnings).toEqual([
      expect.stringContaining('checkout-7d9c8b6f5-bcdfg (not ready, 1 restart)'),
    ]);
    const { path } = await fetchFrom('kubernetes:', described.next_steps?.[0].arguments ?? {});
    const analysis = await analyze(path);
    expect(analysis.findings?.[0].pattern).toBe('memory-exhaustion');
    const events = filesOf(path)['events.json'].join();
    for (const text of ['Scaled up replica set', 'NodeHasInsufficientMemory']) expect(events).toContain(text);
  });

  it.each([
    ['app=checkout', ['cart', 'checkout', 'checkout-hpa', 'worker']],
    ['app=none', ['cart', 'checkout', 'checkout-hpa', 'elsewhere', 'worker']],
  ])('the selector %s brings the events of %j', async (selector, names) => {
    const { path } = await fetchFrom('kubernetes:', { ...window, scope: 'shop', selector });
    const { items } = JSON.parse(filesOf(path)['events.json'].join('\n'));
    expect(items.map(({ involvedObject }) => involvedObject.name).sort()).toEqual(names);
  });

  it('a fetch is not continued after the context or its namespace has changed', async () => {
    await cluster.addPod('first', healthy('web-0'));
    const configure = (...args: string[]) => execFileSync(cluster.kubectl, ['config', ...args]);
    onTestFinished(() => void configure('set-context', 'admin', '--namespace='));
    configure('set-context', 'admin', '--namespace=first');
    const { path } = await fetchFrom('kubernetes:', { ...WINDOW, max_records: 10 });
    configure('set-context', 'admin', '--namespace=shop');
    await expect(fetchFrom('kubernetes:', { resume: path })).rejects.toThrow('another server');
    configure('set-context', 'admin', '--namespace=first');
    configure('set-context', 'other', '--cluster=test', '--user=admin', '--namespace=first');
    configure('use-context', 'other');
    await expect(fetchFrom('kubernetes:', { resume: path })).rejects.toThrow('another server');
    configure('use-context', 'admin');
    expect(await fetchFrom('kubernetes:', { resume: path })).toMatchObject({ complete: true, records: 120 });
  });
});

describe('the analysis of a capture', () => {
  it.each(INCIDENTS)('has the same first finding as the files of %s', async (name) => {
    const { folder, lines, since, until } = loadIncident(name);
    for (const node of new Set(lines.map((one) => one.node))) {
      const log = lines
        .filter((one) => one.node === node)
        .map(({ timeNs, text }) => `${formatNanos(timeNs)} ${text}`);
      await cluster.addPod(name, pod(node, { log }, { startTime: since }));
    }
    const answer = await fetchIn(name, { since, until });
    expect(answer).toMatchObject({ complete: true, records: lines.length });
    const expected = await firstFinding(folder);
    expect(expected).toBeDefined();
    expect(await firstFinding(answer.path)).toEqual(expected);
  });

  it('is quiet on healthy pods, and takes all containers of a pod as one node', async () => {
    await cluster.addPod('calm', pod('web-1', { log: steady(1, 601) }, { status: { podIP: '10.244.0.11' } }));
    await cluster.addPod('calm', {
      name: 'web-0',
      startTime: at(0),
      status: { podIP: '10.244.0.10' },
      containers: [
        {
          name: 'migrate',
          role: 'init',
          status: { state: ended(0, 2, 0, 'Completed') },
          log: [line(1, 'INFO schema is current')],
        },
        { log: steady(0, 600) },
        { name: 'proxy', log: steady(0, 600, 10) },
        { name: 'debugger', role: 'ephemeral', status: { state: running(300) }, log: [line(301, 'ready')] },
      ],
    });
    const answer = await fetchIn('calm');
    expect(answer).toMatchObject({ complete: true, records: 302 });
    expect(answer.warnings).toBeUndefined();
    expect(Object.keys(logsOf(answer.path)).sort()).toEqual([
      'calm_web-0/app/0.log',
      'calm_web-0/debugger/0.log',
      'calm_web-0/migrate/0.log',
      'calm_web-0/proxy/0.log',
      'calm_web-1/app/0.log',
    ]);
    const { findings = [], summary } = await analyze(answer.path);
    expect(findings).toEqual([]);
    expect(summary.nodes.map(({ node }) => node).sort()).toEqual(['web-0', 'web-1']);
  });

  it('quotes the cause of a crash loop from the previous container, which it reads once', async () => {
    const previous = [
      line(560, 'INFO starting billing'),
      line(561, 'FATAL cannot parse rates.toml: unexpected end of file'),
    ];
    const status = {
      restartCount: 6,
      state: { waiting: { reason: 'CrashLoopBackOff' } },
      lastState: ended(560, 561),
    };
    await cluster.addPod('loop', pod('billing-0', { status, previous }));
    await cluster.addPod('loop', healthy('web-0'));
    const answer = await fetchIn('loop');
    expect(logsOf(answer.path)).toEqual({
      'loop_billing-0/app/6.log': previous,
      'loop_web-0/app/0.log': steady(0, 600),
    });
    expect(answer).toMatchObject({
      complete: false,
      missing: [{ what: `logs of loop/billing-0 container app before ${at(560)}` }],
    });
    const [first] = (await analyze(answer.path)).findings ?? [];
    expect(first).toMatchObject({ pattern: 'crash-loop', culprits: ['billing-0'] });
    expect(JSON.stringify(first?.evidence)).toContain('cannot parse rates.toml');
    expect(await fetchIn('loop', { since: at(560) })).toMatchObject({ complete: true });
  });

  it('finds an OOM kill that only the status of its pod shows', async () => {
    const status = { restartCount: 1, state: running(310), lastState: ended(0, 300, 137, 'OOMKilled') };
    await cluster.addPod('oom', pod('cache-0', { status, previous: steady(0, 300), log: steady(310, 600) }));
    await cluster.addPod('oom', healthy('cache-1'));
    const answer = await fetchIn('oom');
    expect(answer).toMatchObject({ complete: true, records: 238 });
    expect(await firstFinding(answer.path)).toEqual({ pattern: 'memory-exhaustion', culprits: ['cache-0'] });
    const before = await fetchIn('oom', { until: at(200) });
    expect(before).toMatchObject({
      complete: true,
      warnings: [expect.stringContaining('ended after the window')],
    });
  });

  it('finds a pod that never started from its events', async () => {
    const status = { state: { waiting: { reason: 'ContainerCreating' } } };
    const uid = await cluster.addPod('stuck', pod('db-0', { status }, { status: { phase: 'Pending' } }));
    const message = 'MountVolume.SetUp failed for volume "config" : configmap "db" not found';
    const times = { firstTimestamp: at(5), lastTimestamp: at(500), count: 9 };
    await cluster.addEvent(
      'stuck',
      { name: 'db-0', uid },
      { type: 'Warning', reason: 'FailedMount', message, ...times },
    );
    const answer = await fetchIn('stuck');
    expect(answer.complete).toBe(true);
    const [first] = (await analyze(answer.path)).findings ?? [];
    expect(first?.culprits).toEqual(['db-0']);
    expect(JSON.stringify(first?.evidence)).toContain('MountVolume.SetUp failed');
  });

  it('keeps pods of the same name in different namespaces apart', async () => {
    const status = { restartCount: 1, state: running(310), lastState: ended(0, 300, 137, 'OOMKilled') };
    await cluster.addPod('eu', healthy('db-0', { metadata: { labels: { app: 'twin' } } }));
    await cluster.addPod(
      'us',
      pod(
        'db-0',
        { status, previous: steady(0, 300), log: steady(310, 600) },
        { metadata: { labels: { app: 'twin' } } },
      ),
    );
    for (const namespace of ['eu,us', 'all']) {
      const { path } = await fetchIn(namespace, { selector: 'app=twin' });
      expect(Object.keys(logsOf(path)).sort()).toEqual([
        'eu_db-0.eu/app/0.log',
        'us_db-0.us/app/0.log',
        'us_db-0.us/app/1.log',
      ]);
      const { summary, findings } = await analyze(path);
      expect(summary.nodes).toHaveLength(2);
      expect(findings?.[0]).toMatchObject({
        pattern: 'memory-exhaustion',
        culprits: ['db-0.us'],
      });
    }
  });
});

it.each(['memory-loop', 'missing-volume', 'no-room', 'evicted', 'healthy-release'])(
  'gives the same first finding as the files of a real cluster for %s',
  async (scenario) => {
    const { folder, since, until } = await replayRecording(cluster, scenario);
    const { path } = await fetchIn(scenario, { since, until });
    // The replayed pods have no owner, so they stand for their workloads.
    const [replayed, recorded] = [await firstFinding(path), await firstFinding(folder)];
    const byWorkload = (finding) => finding && { ...finding, culprits: finding.culprits.map(workloadOf) };
    expect(byWorkload(replayed)).toEqual(byWorkload(recorded));
    expect(recorded === undefined).toBe(scenario === 'healthy-release');
  },
);

describe('what is fetched', () => {
  it('is the window to the millisecond, in UTC, from the namespace of the context', async () => {
    const zoned = new Date(START_MS + 11_000 + 8 * 3_600_000).toISOString().replace('.000Z', '.5+08:00');
    const log = [
      line(10.499, 'early'),
      line(10.5, 'first'),
      `${zoned} zoned`,
      line(20.001, 'late'),
      line(20, 'last'),
    ];
    await cluster.addPod('default', pod('clock-0', { log }));
    const { path } = await fetchFrom('kubernetes:', { since: at(10.5), until: at(20) });
    expect(logsOf(path)).toEqual({ 'default_clock-0/app/0.log': [log[1], line(11.5, 'zoned'), log[4]] });
  });

  it('holds no annotation, and no credential in a variable, argument, probe or message', async () => {
    const lines = 'set -e\nexport DB_PASSWORD=hunter2-a\n  mysql -phunter2-b';
    const spec = {
      env: [
        { name: 'API_TOKEN', value: 'hunter2' },
        { name: 'SCRIPT', value: lines },
      ],
      command: ['sh', '-c', lines],
      args: ['--key=hunter2'],
      livenessProbe: { exec: { command: ['sh', '-c', 'redis-cli -a hunter2 ping'] } },
      resources: { limits: { memory: '64Mi' } },
    };
    const lastState = {
      terminated: { ...ended(0, 300, 3).terminated, message: 'no login\npassword: hunter2' },
    };
    const container = {
      spec,
      status: { restartCount: 1, state: running(310), lastState },
      previous: [],
      log: steady(310, 600),
    };
    await cluster.addPod(
      'private',
      pod('vault-0', container, { metadata: { annotations: { a: 'hunter2', b: lines } } }),
    );
    const text = Object.values(filesOf((await fetchIn('private')).path))
      .flat()
      .join('\n');
    expect(text).not.toContain('hunter2');
    expect(text).toMatch(/"memory": "64Mi".*"exitCode": 3,.*"restartCount": 1/s);
  });

  it('has the events of the selected pods and of their deleted siblings, whose logs are missing', async () => {
    const labels = (app: string) => ({ metadata: { labels: { app } } });
    const event = (name: string, uid: string, reason: string, seconds: number) =>
      cluster.addEvent(
        'roll',
        { name, uid },
        { reason, message: `${reason} ${name}`, firstTimestamp: at(seconds), lastTimestamp: at(seconds) },
      );
    const uid = await cluster.addPod('roll', healthy('web-7f9c8d6b5-x2k4q', labels('web')));
    await event('web-7f9c8d6b5-x2k4q', uid, 'Pulled', -50);
    await event('web-7f9c8d6b5-x2k4q', uid, 'Started', 1);
    await event(
      'web-5d4c8d6b5-zzzzz',
      await cluster.addPod('roll', healthy('web-5d4c8d6b5-zzzzz', labels('canary'))),
      'Killing',
      2,
    );
    await event('web-6b6b6b6b6-bbbbb', 'deleted', 'Killing', 30);
    await event('mail-0', 'other', 'Killing', 40);
    const answer = await fetchIn('roll', { selector: 'app in (web)' });
    const { items } = JSON.parse(filesOf(answer.path)['events.json'].join('\n'));
    expect(items.map(({ message }) => message)).toEqual([
      'Started web-7f9c8d6b5-x2k4q',
      'Killing web-6b6b6b6b6-bbbbb',
    ]);
    expect(answer.missing).toMatchObject([{ what: 'logs of the deleted pod roll/web-6b6b6b6b6-bbbbb' }]);
    expect(await fetchIn('roll', { selector: 'app=web', since: at(60) })).toMatchObject({ complete: true });
  });

  it('comes with a warning only if the window is older than events are kept', async () => {
    await cluster.addPod('old', healthy('web-0'));
    expect(await fetchIn('old', { since: at(-7200) })).toMatchObject({
      complete: true,
      warnings: [expect.stringContaining('keeps events')],
    });
    expect((await fetchFrom('kubernetes:#namespace=old', {})).warnings).toBeUndefined();
  });

  it.each(['--all-namespaces', '-A', 'app=web --kubeconfig=/dev/null', 'app=$(id)', 'a=b\n--raw=/'])(
    'is nothing for the selector %j',
    async (selector) => {
      await expect(fetchIn('default', { selector })).rejects.toThrow(
        /unable to parse requirement|found '|no label has/,
      );
    },
  );
});

describe('gaps', () => {
  it('name a rotated log, and not one that is whole or quiet', async () => {
    const startTime = at(-9000);
    await cluster.addPod('rotated', pod('busy-0', { log: steady(300, 600, 0.125) }, { startTime }));
    await cluster.addPod(
      'rotated',
      pod('quiet-0', { log: [line(-8999, 'up'), line(400, 'hello')] }, { startTime }),
    );
    await cluster.addPod('rotated', pod('silent-0', { log: [line(400, 'hello')] }, { startTime }));
    expect(await fetchIn('rotated')).toMatchObject({
      complete: false,
      missing: [{ what: `log of rotated/busy-0 container app before ${at(300)}` }],
      warnings: [expect.stringContaining('silent-0')],
    });
    expect(await fetchIn('rotated', { since: at(400) })).toMatchObject({ complete: true });
  });

  it('name the logs of an unreachable machine and those that the kubelet cannot read', async () => {
    const answer = (_: string, response) =>
      response.end('unable to retrieve container logs for containerd://0');
    await cluster.addPod('broken', healthy('a-0', { node: 'down' }));
    await cluster.addPod('broken', pod('b-0', { log: { lines: [], answer } }));
    await cluster.addPod('broken', healthy('c-0'));
    expect(await fetchIn('broken')).toMatchObject({
      complete: false,
      records: 120,
      missing: [
        { what: 'log of broken/a-0 container app', why: expect.stringContaining('connection refused') },
        { what: 'log of broken/b-0 container app', why: expect.stringContaining('unable to retrieve') },
      ],
    });
  });

  it.each([
    ['after a line', 0],
    ['within a line', 35],
  ])('do not arise if the kubelet breaks off %s and then recovers', async (_, extra) => {
    const lines = steady(0, 600, 0.125);
    let requests = 0;
    const answer = (text: string, response) => {
      if (requests++ > 0) response.end(text);
      else
        response.write(text.slice(0, text.indexOf('\n', 100_000) + 1 + extra), () => response.socket.end());
    };
    await cluster.addPod(`break-${extra}`, pod('web-0', { log: { lines, answer } }));
    const fetched = await fetchIn(`break-${extra}`);
    expect(fetched.complete).toBe(true);
    expect(Object.values(logsOf(fetched.path))).toEqual([lines]);
  });

  it('name a container that restarts between the listing and the request for its log', async () => {
    const status = { restartCount: 1, state: running(310), lastState: ended(0, 300) };
    const restarted = pod('web-0', { status, previous: steady(0, 300), log: steady(310, 600) });
    const answer = (text: string, response) =>
      void cluster.updatePod('race', restarted).then(() => response.end(text));
    await cluster.addPod('race', pod('web-0', { log: { lines: steady(310, 600), answer } }));
    expect((await fetchIn('race')).missing).toMatchObject([
      { why: expect.stringContaining('restarted during') },
    ]);
  });
});

describe('continuing', () => {
  async function fetchInParts(namespace: string, limit: number) {
    let answer = await fetchIn(namespace, { max_records: limit });
    expect(answer).toMatchObject({ complete: false, records: limit });
    for (let calls = 0; !answer.complete && calls < 10; calls++)
      answer = await fetchIn(namespace, { resume: answer.path, max_records: limit });
    return answer;
  }

  it('loses and doubles nothing among equal lines with equal, swapped and stepped times', async () => {
    const equal = Array.from({ length: 700 }, (_, i) => line(i % 7 === 0 ? 99.9 : 100, 'same'));
    await cluster.addPod('parts', pod('a-0', { log: [...steady(0, 100), ...equal, ...steady(105, 600)] }));
    await cluster.addPod('parts', pod('b-0', { log: [...steady(0, 300), ...steady(100, 600, 1)] }));
    const whole = await fetchIn('parts');
    const parts = await fetchInParts('parts', 350);
    expect(parts).toMatchObject({ complete: true, records: 1379 });
    expect(filesOf(parts.path)).toEqual(filesOf(whole.path));
  });

  it('follows a log that has become the previous one', async () => {
    await cluster.addPod('moved', pod('web-0', { log: steady(0, 300) }));
    const { path } = await fetchIn('moved', { max_records: 20 });
    const status = { restartCount: 1, state: running(310), lastState: ended(0, 300) };
    await cluster.updatePod(
      'moved',
      pod('web-0', { status, previous: steady(0, 300), log: steady(310, 600) }),
    );
    const answer = await fetchIn('moved', { resume: path });
    expect(answer.complete).toBe(true);
    expect(logsOf(answer.path)).toEqual({
      'moved_web-0/app/0.log': steady(0, 300),
      'moved_web-0/app/1.log': steady(310, 600),
    });
  });

  it('reports a rotation and a deletion since the last call', async () => {
    for (const name of ['a-0', 'b-0']) await cluster.addPod('changed', healthy(name));
    const { path } = await fetchIn('changed', { max_records: 20 });
    await cluster.updatePod('changed', pod('a-0', { log: steady(300, 600) }));
    await cluster.api('DELETE', '/api/v1/namespaces/changed/pods/b-0?gracePeriodSeconds=0');
    expect(await fetchIn('changed', { resume: path })).toMatchObject({
      records: 80,
      missing: [{ what: '1 container log' }, { why: expect.stringContaining('rotated') }],
    });
  });
});

describe('rights', () => {
  const PODS = { apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'] };
  const LOGS = { apiGroups: [''], resources: ['pods/log'], verbs: ['get'] };
  const EVENTS = { apiGroups: [''], resources: ['events'], verbs: ['list'] };
  const OBJECTS = {
    apiGroups: ['', 'apps', 'batch', 'networking.k8s.io', 'discovery.k8s.io', 'autoscaling'],
    resources: [
      ...[
        'deployments',
        'statefulsets',
        'daemonsets',
        'jobs',
        'replicasets',
        'controllerrevisions',
        'services',
      ],
      ...['endpoints', 'persistentvolumeclaims', 'resourcequotas', 'networkpolicies', 'configmaps', 'nodes'],
      ...['endpointslices', 'ingresses', 'horizontalpodautoscalers'],
    ],
    verbs: ['list'],
  };
  const fetchAs = (user: string) => fetchIn('guarded', {}, {}, user);
  const checkAs = (address: string) =>
    kubernetesSource
      .open(
        { name: 'test', kind: 'kubernetes', address, options: { namespace: 'guarded' } },
        sourceContext(cluster.env),
      )
      .check();

  beforeAll(async () => {
    for (const user of ['reader', 'no-events', 'no-logs']) await cluster.grant('', user, [OBJECTS]);
    await cluster.grant('guarded', 'reader', [PODS, LOGS, EVENTS]);
    for (const user of ['reader', 'no-logs']) await cluster.grant('default', user, [EVENTS]);
    await cluster.grant('guarded', 'no-events', [PODS, LOGS]);
    await cluster.grant('guarded', 'no-logs', [PODS, EVENTS]);
    const uid = await cluster.addPod('guarded', healthy('web-0'));
    await cluster.addEvent(
      'guarded',
      { name: 'web-0', uid },
      { reason: 'Started', message: 'Started', lastTimestamp: at(1) },
    );
    // The authorizer learns of roles with a delay.
    await vi.waitFor(() => checkAs('no-logs'), 60_000);
  });

  it('to get and list pods, get their logs and list events and objects are enough', async () => {
    const answer = await fetchAs('reader');
    expect(answer).toMatchObject({ complete: true, records: 120 });
    expect(filesOf(answer.path)).toEqual(filesOf((await fetchAs('admin')).path));
    expect(await checkAs('reader')).toMatch(/^Kubernetes v1\./);
  });

  it('for one namespace are enough to describe it', async () => {
    const { sources } = await fetchFrom('kubernetes:no-events', { describe: true, scope: 'guarded' });
    expect(sources?.[0]).toMatchObject({
      scopes: { values: ['guarded (1)'] },
      labels: [{ values: ['web (1)'] }],
    });
  });

  it.each([
    ['no-events', ['events', 'events of nodes']],
    ['no-logs', ['log of guarded/web-0 container app']],
  ])('of %s leave a gap', async (user, gaps) => {
    expect(await fetchAs(user)).toMatchObject({
      complete: false,
      missing: gaps.map((what) => ({ what, why: expect.stringContaining('Forbidden') })),
    });
  });

  it.each([
    ['nobody', /cannot list resource "pods"/],
    ['prompt', /EOF.*without a prompt/],
    ['unknown', /context.*unknown/],
  ])('of the context %s are an error', async (user, message) => {
    await expect(fetchAs(user)).rejects.toThrow(message);
    await expect(checkAs(user)).rejects.toThrow(/^kubectl \w+ failed/);
  });
});

it('is incomplete if the API server is killed in mid-fetch, and continues once it is back', async () => {
  const lines = steady(0, 600, 1 / 128);
  let killed: Promise<void> | undefined;
  // Holds back the second half until the server is dead.
  const answer = (text: string, response) =>
    killed ? response.end(text) : response.write(text.slice(0, text.length / 2));
  await cluster.addPod('crash', pod('web-0', { log: { lines, answer } }));
  const onProgress = (bytes: number) => {
    if (bytes > 500_000) killed ??= cluster.killApiServer();
  };
  const cut = await fetchIn('crash', {}, { onProgress });
  await killed;
  expect(cut.complete).toBe(false);
  expect(cut.records).toBeGreaterThan(0);
  await expect(fetchIn('crash')).rejects.toThrow(/refused/);
  await cluster.restartApiServer();
  const whole = await fetchIn('crash', { resume: cut.path });
  expect(whole.complete).toBe(true);
  expect(Object.values(logsOf(whole.path)).flat().join('\n') === lines.join('\n')).toBe(true);
});
