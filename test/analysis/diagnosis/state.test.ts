import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  ago,
  CRASHING,
  container,
  env,
  event,
  listOf,
  object,
  pod,
  service,
  waiting,
  workload,
} from '../objects/build-objects.ts';
import { diagnoseFiles, logOf } from './diagnose-files.ts';

const dump = (name: string) =>
  readFileSync(new URL(`../../telemetry/system/dumps/fixtures/${name}.txt`, import.meta.url), 'utf8');
const diagnoseState = (items: object[], files = {}, args = {}) =>
  diagnoseFiles({ 'state.json': listOf(items), ...files }, args);
const HEALTHY = [workload('orders', 1, 1), pod('orders-0'), service('orders')];
const CRASHED = [workload('orders', 1, 0), pod('orders-0', { state: CRASHING })];

describe('objects', () => {
  it('finds no failure in a healthy snapshot, and says what was checked', async () => {
    const { verdict, suspects, page } = await diagnoseState(HEALTHY);
    expect(verdict).toMatch(/^No failure found in 3 objects/);
    expect(suspects).toBeUndefined();
    expect(page).toContain('No problem found in 1 pod, 1 workload, 1 Service');
  });

  it('puts a missing Secret before the pod that waits for it', async () => {
    const app = { envFrom: [{ secretRef: { name: 'db-login' } }] };
    const state = waiting('CreateContainerConfigError', 'secret "db-login" not found');
    const { verdict, suspects, objects, page } = await diagnoseState([
      workload('orders', 1, 0),
      pod('orders-0', { app, state }),
      event('Pod/orders-0', 'Failed', 'Error: secret "db-login" not found'),
    ]);
    expect(verdict).toMatch(/^Root cause: Secret shop\/db-login does not exist/);
    expect(suspects.map(({ component }) => component)).toEqual(['Secret db-login of orders']);
    expect(objects.map(({ object }) => object)).toEqual(['Secret shop/db-login', 'Pod shop/orders-0']);
    // The event is a part of the state, and no record of a log.
    expect(page).not.toMatch(/Errors and warnings|All lines/);
  });

  it('leaves binary data out of a message, and the details out of the verdict', async () => {
    const message = `Readiness probe failed: Get "http://10.0.0.7:7000/": net/http: HTTP/1.x transport connection broken: malformed HTTP response "${'\\x00'.repeat(60)}"`;
    const { verdict, page } = await diagnoseState([
      workload('orders', 1, 0),
      pod('orders-0', { state: { ready: false, state: { running: { startedAt: ago(600) } } } }),
      event('Pod/orders-0', 'Unhealthy', message),
    ]);
    expect(page).toContain('malformed HTTP response "…"');
    expect(verdict).toMatch(/^Root cause: Pod shop\/orders-0 .{20,220}$/);
  });

  it('quotes the deepest cause at the end of the log of a container that crashes', async () => {
    const log = `${ago(31)} ERROR start failed\njava.lang.IllegalStateException: no pool\n\tat shop.Main.run(Main.java:9)\nCaused by: java.io.IOException: password=hunter2secret refused\n\tat shop.Db.open(Db.java:4)\n`;
    const { objects } = await diagnoseState(CRASHED, { 'orders-0.log': log });
    expect(objects[0]).toMatchObject({ file: 'orders-0.log', line: 4 });
    expect(objects[0].problem).toContain('its log: java.io.IOException: password=[REDACTED]');
  });

  it('quotes the reason that precedes a last error, but no routine line', async () => {
    const last = `${ago(31)} ERROR giving up\n`;
    const failed = await diagnoseState(CRASHED, {
      'orders-0.log': `${ago(31)} ERROR cannot open data.db\n${last}`,
    });
    expect(failed.objects[0].problem).toContain('its log: cannot open data.db | giving up');
    const routine = await diagnoseState(CRASHED, {
      'orders-0.log': `${ago(31)} INFO opening data.db\n${last}`,
    });
    expect(routine.objects[0].problem).toContain('its log: giving up');
  });

  it('says what the last rollout changed in a broken workload, and not in an old healthy one', async () => {
    const revision = (number: number, mode: string) =>
      object('ReplicaSet', `orders-${number}`, {
        metadata: {
          annotations: { 'deployment.kubernetes.io/revision': String(number) },
          ownerReferences: [{ kind: 'Deployment', name: 'orders' }],
          creationTimestamp: ago(9_000 - number),
        },
        spec: { replicas: 0, template: { spec: { containers: [container(env({ MODE: mode }))] } } },
      });
    const stateWith = (fields: object) => [
      workload('orders', 1, 1, { kind: 'Deployment' }),
      revision(1, 'safe'),
      revision(2, 'fast'),
      pod('orders-0', {
        ...fields,
        metadata: { ownerReferences: [{ kind: 'ReplicaSet', name: 'orders-2' }] },
      }),
    ];
    const broken = await diagnoseState(stateWith({ state: CRASHING }));
    expect(broken.page).toMatch(
      /Deployment shop\/orders changed at [\d:]+, revision 2: app.env.MODE safe -> fast/,
    );
    expect(broken.objects[0].problem).toContain('MODE safe -> fast');
    expect((await diagnoseState(stateWith({}))).page).not.toContain('MODE');
  });

  it('tells a Service without pods only if the logs complain about it', async () => {
    const items = [...HEALTHY, service('rates', { clusterIP: '10.96.0.9', selector: { app: 'none' } })];
    const logWith = (text: string) => ({
      'orders-0.log': `${ago(600)} INFO serving\n${ago(5)} ERROR ${text}\n`,
    });
    const cited = await diagnoseState(items, logWith('connect to rates:80 refused'));
    expect(cited.objects[0].object).toBe('Service shop/rates');
    expect((await diagnoseState(items, logWith('mail bounced'))).objects).toBeUndefined();
  });

  it('takes errors from before a pod became ready for its start-up', async () => {
    const conditions = [{ type: 'Ready', status: 'True', lastTransitionTime: ago(7_100) }];
    const verdictAt = async (seconds: number) => {
      const log = Array.from({ length: 720 }, (_, i) => 7_200 - 10 * i)
        .map((left) => `${ago(left)} ${left === seconds ? 'ERROR seed row exists' : 'INFO tick'}\n`)
        .join('');
      return (await diagnoseState([pod('orders-0', { status: { conditions } })], { 'orders-0.log': log }))
        .verdict;
    };
    expect(await verdictAt(7_110)).toMatch(/^No incident.*at a logged start/);
    expect(await verdictAt(3_000)).toContain('seed row exists');
  });
});

describe('dumps', () => {
  it('leads with a deadlock, and counts the threads by state', async () => {
    const { verdict, suspects, page, summary } = await diagnoseFiles({ 'shop.txt': dump('java-deadlock') });
    expect(verdict).toMatch(/^shop has a deadlock: thread "reserve" and thread "refund"/);
    expect(suspects[0].component).toBe('shop');
    expect(page).toContain('shop: 21 threads (13 idle, 8 blocked)');
    expect(page).toContain('6 threads are blocked on a monitor in Shop.lookup');
    expect(summary.dumps).toBe(1);
  });

  it.each(['java-idle', 'go-idle', 'pg-idle', 'py-spy-idle'])('finds no failure in %s', async (name) => {
    const { verdict, warnings, suspects } = await diagnoseFiles({ 'shop.txt': dump(name) });
    expect(verdict).toMatch(/^No failure found in 1 dump/);
    expect(warnings).toBeUndefined();
    expect(suspects).toBeUndefined();
  });

  it('keeps the lines of a dump in a log out of its errors, and keeps the errors', async () => {
    const log = logOf(120, (second) => (second === 60 ? 'ERROR checkout timed out' : 'INFO served'));
    const { page, changes } = await diagnoseFiles({ 'shop.log': log + dump('java-held') });
    expect(page).toMatch(/^shop has \d+ of \d+ threads blocked/);
    expect(changes.map(({ text }) => text)).toEqual(['checkout timed out']);
  });
});
