import { dump } from 'js-yaml';
import { describe, expect, it } from 'vitest';
import { isState } from '#formats/objects/sections';
import { diagnoseFiles } from '../../analysis/diagnosis/diagnose-files.ts';
import { ago, CRASHING, listOf, logOf, object, pod } from '../../analysis/objects/build-objects.ts';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../files/temporary-folder.ts';

const PODS = JSON.parse(JSON.stringify([pod('db-0'), pod('web-0', { state: CRASHING })]));
const WITHOUT_KIND = PODS.map(({ kind, ...rest }) => rest);
const versioned = (one) => ({ apiVersion: 'v1', ...one });
const indented = (value) => JSON.stringify(value, null, 2);
const rowsOf = ({ objects = [] }) => objects.map((row) => `${row.object} ${row.problem}`);

const DESCRIBED = `Name:         web-0
Namespace:    shop
Node:         oak/10.0.0.5
Start Time:   Fri, 20 Nov 2026 18:00:00 +0800
Status:       Running
Containers:
  app:
    State:          Waiting
      Reason:       CrashLoopBackOff
    Last State:     Terminated
      Reason:       Error
      Message:      two lines
at the margin
      Exit Code:    1
    Ready:          False
    Restart Count:  5
Events:
  Type     Reason   Age                From     Message
  ----     ------   ----               ----     -------
  Warning  BackOff  1m (x9 over 10m)   kubelet  Back-off restarting failed container
`;
const TABLE =
  'NAME    READY   STATUS             RESTARTS      AGE\ndb-0    1/1     Running            0             2h\nweb-0   0/1     CrashLoopBackOff   5 (30s ago)   2h\n';

it.each([
  ['one JSON object', 'a.json', indented(versioned(PODS[1]))],
  ['a JSON list', 'a.json', listOf(PODS)],
  ['a list on one line', 'a.json', JSON.stringify({ apiVersion: 'v1', items: PODS })],
  ['an object on each line', 'a.json', PODS.map((one) => JSON.stringify(versioned(one))).join('\n')],
  ['a typed list', 'a.json', indented({ kind: 'PodList', items: WITHOUT_KIND })],
  ['a bare array', 'a.json', indented(WITHOUT_KIND)],
  ['several JSON documents', 'a.json', PODS.map((one) => indented(versioned(one))).join('\n')],
  ['a YAML list', 'a.yaml', dump({ apiVersion: 'v1', items: PODS, kind: 'List' })],
  [
    'several YAML documents',
    'a.yaml',
    `# saved\n---\n${PODS.map((one) => dump(versioned(one))).join('---\n')}`,
  ],
  ['a bare YAML array', 'a.yaml', dump(PODS.map(versioned))],
  ['a description', 'a.txt', DESCRIBED],
  ['a description with CRLF', 'a.txt', DESCRIBED.replaceAll('\n', '\r\n')],
  ['a table after its command', 'a.txt', `$ kubectl get pods -n shop\n${TABLE}$ nc -z db 80\nfailed\n`],
  [
    'a table of all namespaces',
    'a.txt',
    TABLE.replace(/^(?=.)/gm, 'shop        ').replace('shop     ', 'NAMESPACE'),
  ],
])('reads %s', async (_, name, text) => {
  const analysis = await diagnoseFiles({ [name]: text });
  expect(rowsOf(analysis)).toEqual([
    expect.stringMatching(/^Pod shop\/web-0 keeps exiting: CrashLoopBackOff, 5 restarts/),
  ]);
  expect(analysis.summary.nodes).toBeUndefined();
  for (const { line, text: quoted } of analysis.findings[0].evidence)
    expect(text.split('\n')[line - 1]).toContain(quoted.replace(/…$/, ''));
});

it.each([
  [
    'docker compose ps',
    'NAME          IMAGE   COMMAND   SERVICE   CREATED       STATUS                       PORTS\nshop-db-1     pg      "pg"      db        2 hours ago   Exited (137) 2 minutes ago\nshop-web-1    web     "run"     web       2 hours ago   Up 2 hours (healthy)         80/tcp\n',
    'shop-db-1 has exited (exit code 137)',
  ],
  [
    'its first version',
    '   Name      Command    State    Ports\n--------------------------------------\nshop_db_1    pg        Exit 1\nshop_web_1   run       Up       80/tcp\n',
    'shop_db_1 has exited (exit code 1)',
  ],
  [
    'its JSON',
    '{"Command":"pg","Name":"shop-db-1","Service":"db","State":"running","Status":"Up 2 hours (unhealthy)"}\n{"Command":"run","Name":"shop-web-1","State":"running","Status":"Up 2 hours"}\n',
    'shop-db-1 is unhealthy',
  ],
  [
    'docker ps',
    'CONTAINER ID   IMAGE   COMMAND   CREATED       STATUS                         PORTS   NAMES\n0123456789ab   pg      "pg"      2 hours ago   Restarting (1) 5 seconds ago           db\n0123456789ac   web     "run"     2 hours ago   Up 2 hours                             web\n',
    'db keeps exiting: restarting (exit code 1)',
  ],
])('reads %s', async (_, text, row) => {
  const analysis = await diagnoseFiles({ 'ps.txt': text });
  expect(rowsOf(analysis)).toEqual([`Container ${row}`]);
});

describe('the logs of a bundle', () => {
  const marked = (name) =>
    `==== START logs for container app of pod shop/${name} ====\n${logOf(name)}==== END logs for container app of pod shop/${name} ====\n`;
  const each = (pathOf, textOf = logOf) =>
    Object.fromEntries(['db-0', 'web-0'].map((name) => [pathOf(name), textOf(name)]));
  it.each([
    ['cluster-info dump', { 'dump.txt': `${listOf(PODS)}\n${marked('db-0')}${marked('web-0')}` }],
    [
      'cluster-info dump in folders',
      { 'shop/pods.json': listOf(PODS), ...each((name) => `shop/${name}/logs.txt`, marked) },
    ],
    [
      'must-gather',
      {
        'namespaces/shop/core/pods.yaml': dump(versioned({ items: PODS })),
        ...each((name) => `namespaces/shop/pods/${name}/app/app/logs/current.log`),
        'namespaces/shop/pods/web-0/app/app/logs/previous.log': `${ago(700)} INFO earlier\n`,
      },
    ],
    [
      'a support bundle',
      {
        'cluster-resources/pods/shop.json': indented(WITHOUT_KIND),
        'cluster-resources/jobs/shop.json': '[]',
        ...each((name) => `cluster-resources/pods/logs/shop/${name}/app.log`),
      },
    ],
  ])('%s have the names of their pods', async (_, files) => {
    const { summary, objects } = await diagnoseFiles(files);
    expect(summary.nodes.map(({ node }) => node).sort()).toEqual(['db-0', 'web-0']);
    expect(objects).toMatchObject([{ problem: expect.stringContaining('its log: web-0') }]);
  });
});

describe('queries', () => {
  const unit =
    '● kubelet.service - Kubelet\n  Loaded: loaded (kubelet.service; enabled)\n  Active: active (running)\n\n2026-11-20T11:00:00+0000 oak kubelet[7]: synced\n';
  it('find events and journal lines, and ages count from a date and an age in the content', async () => {
    const cwd = temporaryFolder({ 'pods.txt': TABLE, 'web.txt': DESCRIBED, 'unit.txt': unit });
    const { records } = JSON.parse((await runCommand(['query', '.', '--json'], { cwd })).stdout);
    expect(records).toMatchObject([
      { time: '2026-11-20T11:00:00.000Z', node: 'oak', file: 'unit.txt', line: 5 },
      { time: '2026-11-20T11:59:00.000Z', node: 'web-0', level: 'warn', file: 'web.txt', line: 20 },
    ]);
  });
});

it('keeps the intact items of a truncated list, and says that the result is partial', async () => {
  const text = listOf([PODS[1], PODS[0]]);
  const analysis = await diagnoseFiles({ 'pods.json': text.slice(0, -200) });
  expect(rowsOf(analysis)).toHaveLength(1);
  expect(analysis.verdict).toMatch(/^Partial result/);
  expect(analysis.warnings?.join()).toMatch(/pods\.json:\d+.*not valid JSON/);
});

it('loses no object to a field of an unexpected type', async () => {
  const odd = { ...PODS[1], spec: { containers: 'none', volumes: [7], template: [] } };
  expect(rowsOf(await diagnoseFiles({ 'pods.json': listOf([null, 7, { metadata: 3 }, odd]) }))).toHaveLength(
    1,
  );
});

it('does not take a custom resource for the built-in kind of its name', async () => {
  const custom = {
    ...object('Node', 'oak', { status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } }),
    apiVersion: 'storage.example/v1',
  };
  expect(rowsOf(await diagnoseFiles({ 'nodes.json': listOf([custom]) }))).toEqual([]);
});

it.each([
  ['an audit log', '{"kind":"Event","apiVersion":"audit.k8s.io/v1","metadata":{},"auditID":"1"}\n'],
  ['a JSON log', '{"kind":"order","metadata":{"user":7},"msg":"stored"}\n'],
  ['kubectl top', 'NAME    CPU(cores)   MEMORY(bytes)\nweb-0   3m           20Mi\n'],
  ['a Helm template', 'apiVersion: v1\nkind: Service\nmetadata:\n  name: {{ .Release.Name }}\n'],
  ['a form', 'Name:   Smith\nTown:   Oxford\n'],
])('%s is not state', (_, head) => {
  expect(isState(head)).toBe(false);
});
