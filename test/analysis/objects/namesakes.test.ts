// Objects with one name: in several clusters, with several uids, or printed several times.

import { expect, it } from 'vitest';
import { analyzeFiles, CRASHING, env, listOf, node, pod, RUNNING, service } from './build-objects.ts';

const db = (uid, state = RUNNING) => pod('db-0', { state, metadata: { uid } });
const table = (row) =>
  `$ kubectl get pods -n shop\nNAME   READY   STATUS             RESTARTS   AGE\n${row}\n`;
const BAD = table('db-0   0/1     CrashLoopBackOff   9          2h');
const GOOD = table('db-0   1/1     Running            0          2h');
const brokenIn = async (files) => (await analyzeFiles(files)).objects.map(({ object }) => object);

it.each([
  [{ 'eu/a.json': listOf([db('1', CRASHING)]), 'us/b.json': listOf([db('2')]) }, 'Pod shop.eu/db-0'],
  [{ 'eu/a.json': listOf([db('1')]), 'us/b.json': listOf([db('2', CRASHING)]) }, 'Pod shop.us/db-0'],
  [{ 'eu.json': listOf([db('1', CRASHING)]), 'us.json': listOf([db('2')]) }, 'Pod shop/db-0'],
  [{ 'eu/get/pods.txt': BAD, 'us/get/pods.txt': GOOD }, 'Pod shop.eu/db-0'],
  [{ 'ap/pods.txt': GOOD, 'eu/pods.txt': BAD, 'us/pods.txt': GOOD }, 'Pod shop.eu/db-0'],
  [
    { 'eu/a.json': listOf([node('oak', { Ready: 'False' })]), 'us/a.json': listOf([node('oak')]) },
    'Node oak.eu',
  ],
])('a healthy namesake hides nothing (%#)', async (files, object) => {
  expect(await brokenIn(files)).toEqual([object]);
});

it.each([
  { 'get/pods.txt': BAD, 'json/pods.json': listOf([db('1', CRASHING)]) },
  { 'all/state.json': listOf([db('1', CRASHING)]), 'pods/db-0.json': listOf([db('1', CRASHING)]) },
])('the printings of one bundle are one object (%#)', async (files) => {
  expect(await brokenIn(files)).toEqual(['Pod shop/db-0']);
  expect((await analyzeFiles(files)).summary.objects).toBe(1);
});

it('a call stays in its cluster', async () => {
  const web = pod('web-0', { app: env({ DB_ADDR: 'db.shop.svc:80' }) });
  const files = {
    'eu/state.json': listOf([db('1'), web, service('db', { ports: [{ port: 81, targetPort: 8080 }] })]),
    'us/state.json': listOf([db('2'), web, service('db')]),
  };
  const { objects } = await analyzeFiles(files, { symptom: 'web cannot reach db' });
  expect(objects.map(({ object }) => object)).toEqual([expect.stringContaining('shop.eu/')]);
});
