// How the state and the logs make one answer.

import { dump } from 'js-yaml';
import { describe, expect, it } from 'vitest';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import {
  ago,
  analyzeFiles,
  analyzeState,
  CRASHING,
  env,
  event,
  exit,
  listOf,
  logOf,
  node,
  object,
  pod,
  RUNNING,
  service,
  waiting,
} from './build-objects.ts';

const NO_SECRET = [
  object('Secret', 'other'),
  pod('db-0', {
    state: waiting('CreateContainerConfigError'),
    app: { envFrom: [{ secretRef: { name: 'db-login' } }] },
  }),
  service('db'),
  pod('web-0', { app: env({ DB_ADDR: 'db:80' }) }),
];
const REFUSED = { 'web-0.log': logOf('dial tcp 10.96.0.7:80: connect: connection refused') };

describe('a broken object that explains the errors', () => {
  it('is the first suspect, the verdict and a finding, with its user', async () => {
    const { verdict, suspects, findings, objects } = await analyzeState(NO_SECRET, REFUSED);
    expect(verdict).toMatch(/^Root cause: Secret shop\/db-login does not exist; needed by db/);
    expect(suspects[0]).toMatchObject({
      component: 'Secret db-login of db',

      file: 'state.json',
    });
    expect(findings[0]).toMatchObject({ pattern: 'misconfiguration', confirmed: true, culprits: ['db'] });
    expect(findings.filter(({ role }) => role === 'root-cause')).toHaveLength(1);
    expect(objects.map((row) => row.object)).toEqual(['Secret shop/db-login', 'Pod shop/db-0']);
  });

  it('is seen by --fail-on without any log', async () => {
    const cwd = temporaryFolder({ 'state.json': listOf(NO_SECRET) });
    expect((await runCommand(['analyze', '.', '--fail-on', 'high'], { cwd })).status).toBe(1);
  });

  it('comes before a broken object that does not', async () => {
    const stranger = pod('report-0', { state: CRASHING, metadata: { namespace: 'lab' } });
    const { suspects } = await analyzeState(
      [stranger, pod('db-0', { state: CRASHING }), ...NO_SECRET.slice(2)],
      REFUSED,
    );
    expect(suspects.map(({ component }) => component)).toEqual(['db', 'report']);
  });
});

it('lists a unit before its node, and that before its pods', async () => {
  const unit =
    '× kubelet.service - Kubelet\n  Loaded: loaded (kubelet.service; enabled)\n  Active: failed (Result: exit-code)\n';
  const { objects, suspects } = await analyzeState(
    [pod('db-0', { state: { ready: false, state: RUNNING.state } }), node('oak', { Ready: 'Unknown' })],
    { 'oak/kubelet.txt': unit },
  );
  expect(objects.map((row) => row.object)).toEqual(['Unit kubelet on oak', 'Node oak', 'Pod shop/db-0']);
  expect(suspects).toMatchObject([{ component: 'kubelet on oak', suffering: ['db'] }]);
});

it('names both a fault in the logs and an unrelated broken pod', async () => {
  const { findings, verdict } = await analyzeState([pod('report-0', { state: CRASHING }), pod('db-0')], {
    'db-0.log': logOf('write /data/7.seg: no space left on device'),
  });
  expect(findings.map(({ pattern }) => pattern).toSorted()).toEqual(['crash-loop', 'disk-full']);
  expect(verdict).not.toContain('Root cause');
});

it('adds the innermost exception of the run that crashed', async () => {
  const previous = `${ago(33)} INFO starting\n${ago(31)} ERROR run failed\njava.lang.IllegalStateException: no context\n\tat App.run(App.java:8)\nCaused by: java.io.FileNotFoundException: /etc/rules.xml\n\tat Rules.load(Rules.java:3)\n`;
  const { objects } = await analyzeState([pod('web-0', { state: CRASHING })], {
    'web-0.previous.log': previous,
    'web-0.log': `${ago(2)} INFO starting again\n`,
  });
  expect(objects).toMatchObject([
    {
      problem: expect.stringMatching(/its log: java.io.FileNotFoundException: \/etc\/rules.xml$/),
      file: 'web-0.previous.log',
      line: 5,
    },
  ]);
});

describe('what is healthy now', () => {
  it('is not blamed for an error of its first start, or for an old event', async () => {
    const state = {
      ready: true,
      restartCount: 2,
      state: { running: { startedAt: ago(590) } },
      lastState: exit(1, 595),
    };
    const { findings, suspects, verdict } = await analyzeState(
      [
        pod('web-0', { state, metadata: { creationTimestamp: ago(620) } }),
        event('Pod/web-0', 'BackOff', 'Back-off restarting failed container', 595),
      ],
      { 'web-0.previous.log': `${ago(595)} FATAL host not found in upstream "db"\n`, 'web-0.log': logOf() },
    );
    expect([findings, suspects]).toEqual([[], []]);
    expect(verdict).toMatch(/^No failure found/);
  });

  it('keeps a previous log of which the state knows nothing', async () => {
    const { summary } = await analyzeState([pod('web-0')], {
      'web-0.previous.log': `${ago(5)} FATAL out of memory\n`,
    });
    expect(summary.events).toBe(1);
  });
});

describe('what is called fine', () => {
  it.each([
    ['logs', { 'web.log': logOf() }],
    [
      'manifests',
      { 'web.log': logOf(), 'web.yaml': 'apiVersion: v1\nkind: Service\nmetadata:\n  name: web\n' },
    ],
    ['events', { 'events.txt': '5m  Normal  Started  pod/web-0  Started container app\n' }],
  ])('is nothing with %s alone', async (_, files) => {
    expect((await analyzeFiles(files)).page).not.toContain('No problem found');
  });

  it('is counted, and a namesake does not hide a broken pod', async () => {
    const { page, suspects } = await analyzeState([
      pod('api-0', { state: CRASHING }),
      pod('api-0', { metadata: { namespace: 'lab' } }),
    ]);
    expect(page).toContain('1 of 2 pods');
    expect(suspects[0]?.component).toBe('api.shop');
  });
});

it('gives no all-clear for manifests alone, and says what to add', async () => {
  const { verdict } = await analyzeFiles({
    'web.yaml': 'apiVersion: v1\nkind: Service\nmetadata:\n  name: web\n',
  });
  expect(verdict).toMatch(/^Undecided.*manifests.*kubectl get/);
});

it('makes one row of many objects with one reason, in an answer of the usual size', async () => {
  const denied = (name) =>
    pod(`${name}-0`, { state: waiting('ErrImagePull', `pull access denied for ${name}`) });
  const names = Array.from({ length: 300 }, (_, i) => `app${i}x`);
  const answer = await analyzeFiles(
    {
      'state.json': listOf([
        pod('db-0', { state: waiting('ErrImagePull', 'timeout') }),
        ...names.map(denied),
      ]),
    },
    { max_bytes: 8_000 },
  );
  expect(answer.objects?.map((row) => row.object)).toEqual([
    'Pod shop/app0x-0 and 299 more',
    'Pod shop/db-0',
  ]);
  expect(answer.verdict).toContain('pull access denied');
  expect(answer.findings?.[0]?.culprits).toContain('app0x');
  expect(answer.omissions).toContainEqual(
    expect.objectContaining({ what: 'culprits and nodes of findings' }),
  );
  expect(answer.page.length).toBeLessThan(8_000);
});

it('makes no node and no episode of state, or of other output beside it', async () => {
  const { summary, episodes, warnings } = await analyzeState(
    [pod('web-0'), event('Pod/web-0', 'Unhealthy', 'probe failed')],
    {
      'web-0.log': logOf(),
      'connectivity.txt': '$ nc -zv db 80\nConnection Failed\nerror: timed out\n',
      'accounts.txt': 'NAME      SECRETS   AGE\ndefault   0         2m\nweb       0         90d\n',
    },
  );
  expect(summary.nodes.map((one) => one.node)).toEqual(['web-0']);
  expect([episodes, summary.series]).toEqual([[], undefined]);
  expect(warnings).toEqual([expect.stringContaining('connectivity.txt: neither state nor a log')]);
});

it('shows no credential in any tool', async () => {
  const secret = object('Secret', 'login', {
    data: { word: Buffer.from('s3cr3t-w0rd').toString('base64') },
    stringData: { DB_ADDR: 'hiddenhost:80' },
  });
  const app = {
    ...env({
      DB_URL: 'postgres://u:hunter2@dbs:80/x?password=hunter2',
      API_TOKEN: 'two hunter2 words',
      STRIPE_KEY: 'hunter2',
      NEO4J_AUTH: 'neo4j/hunter2',
    }),
    envFrom: [{ secretRef: { name: 'login' } }],
  };
  const state = listOf([secret, service('db'), pod('db-0'), pod('web-0', { state: CRASHING, app })]);
  for (const [name, text] of [
    ['state.json', state],
    ['one-line.json', JSON.stringify(JSON.parse(state))],
    [
      'pod.txt',
      'Name:  web-0\nNamespace:  shop\nStatus:  Pending\nContainers:\n  app:\n    Environment:\n      DB_URL:  postgres://u:hunter2@dbs:80/x\n      API_TOKEN:  two hunter2 words\n      TLS_KEY:  a value\n                hunter2\n',
    ],
    ['state.yaml', dump(JSON.parse(state))],
  ]) {
    const cwd = temporaryFolder({ [name]: text });
    const commands = [
      ['analyze', '.', '--detail', 'full'],
      ...['DB_URL', 'dbs:80', 'API_TOKEN', 'value', 'word', 'DB_ADDR'].map((words) => [
        'query',
        '.',
        '--text',
        words,
      ]),
    ];
    const outputs = [];
    for (const command of commands) outputs.push((await runCommand(command, { cwd })).stdout);
    expect(outputs.join()).toContain('dbs:80');
    expect(outputs.join()).not.toMatch(/hunter2|hiddenhost|czNjcjN0/);
  }
});

it.each([
  [
    'a Job that succeeded on its second try',
    {
      'state.json': listOf([
        object('Job', 'migrate', { status: { conditions: [{ type: 'Complete', status: 'True' }] } }),
        pod('migrate-0', {
          state: { state: exit(1, 60) },
          status: { phase: 'Failed' },
          metadata: { ownerReferences: [{ kind: 'Job', name: 'migrate' }] },
        }),
      ]),
    },
  ],
  [
    'an old run of a CronJob',
    {
      'pods.txt':
        'report-29011200-d4k9p   0/1   Error     0   9d\nweb-0                   1/1   Running   0   9d\n',
    },
  ],
  [
    'the older of two versions',
    {
      'after.json': listOf([pod('db-0', { metadata: { resourceVersion: '20' } })]),
      'before.json': listOf([pod('db-0', { state: CRASHING, metadata: { resourceVersion: '9' } })]),
    },
  ],
])('does not report %s', async (_, files) => {
  const { findings, objects, summary } = await analyzeFiles(files);
  expect([findings, objects, summary.nodes ?? []]).toEqual([[], [], []]);
});

it('takes the word of the kubelet for a missing Secret', async () => {
  const state = waiting('CreateContainerConfigError', 'secret "db-login" not found');
  const { suspects } = await analyzeState([
    pod('db-0', { state, app: { envFrom: [{ secretRef: { name: 'db-login' } }] } }),
  ]);
  expect(suspects[0]?.component).toBe('Secret db-login of db');
});

it('is recognized by the memory only on the same component', async () => {
  const crashed = (name) => temporaryFolder({ 'state.json': listOf([pod(name, { state: CRASHING })]) });
  const env = { DSDEBUG_DB: `${temporaryFolder({})}/memory.db` };
  const analyze = async (name) =>
    JSON.parse((await runCommand(['analyze', '.', '--json'], { cwd: crashed(name), env })).stdout);
  const { analysis_id } = await analyze('api-0');
  const created = await runCommand(
    [
      'memory',
      'create',
      '--content',
      'A bad flag.',
      '--type',
      'episodic',
      '--link',
      `analysis=${analysis_id}`,
    ],
    { env },
  );
  expect(created.status, created.stderr).toBe(0);
  expect((await analyze('api-1')).memories).toHaveLength(1);
  expect((await analyze('billing-0')).memories).toBeUndefined();
});
