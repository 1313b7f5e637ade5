// What kubectl and docker printed of real containers (kubernetes-managed and docker-host of the corpus), each kind of report alone.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { analyzeLogs } from '#index';
import { diagnoseFiles } from '../analysis/diagnosis/diagnose-files.ts';
import { runQuery } from '../analysis/query/run-query.ts';

const folder = mkdtempSync(join(tmpdir(), 'status-'));
for (const system of ['kubernetes-managed', 'docker-host'])
  execFileSync('tar', [
    '-xzf',
    fileURLToPath(new URL(`../../eval/recordings/fixtures/${system}.tar.gz`, import.meta.url)),
    '-C',
    folder,
  ]);
afterAll(() => rmSync(folder, { recursive: true }));

const logsOf = (scenario: string): string => join(folder, `kubernetes-managed-${scenario}`, 'logs');
const textOf = (scenario: string, file: string): string => readFileSync(join(logsOf(scenario), file), 'utf8');
const analyse = (scenario: string, file: string) =>
  analyzeLogs({ paths: [file] }, { baseFolder: logsOf(scenario) });

describe.each(['describe-pods.txt', 'pods.yaml', 'pods.json'])('%s', (file) => {
  it.each([
    ['memory-limit', 'memory-exhaustion', /^payments/, 'OOMKilled'],
    ['memory-loop', 'memory-exhaustion', /^permits/, 'OOMKilled'],
    ['killed', 'node-crash', /^permits/, '137'],
    ['wrong-port', 'crash-loop', /^gates/, /Back-?off/i],
    ['missing-image', 'misconfiguration', /^gates/, /ImagePull/],
    ['no-room', 'unschedulable-workload', /^gates/, /Insufficient memory/],
    ['evicted', 'disk-full', /^payments/, /EmptyDir/],
  ])('names the pod of %s, and quotes the line', async (scenario, pattern, pod, words) => {
    const [first] = (await analyse(scenario, file)).findings ?? [];
    expect(first).toMatchObject({ pattern, culprits: [expect.stringMatching(pod)] });
    const lines = textOf(scenario, file).split('\n');
    for (const { line, text = '' } of first?.evidence ?? [])
      expect(lines[line - 1]).toContain(text.replace(/…$/, ''));
    expect(first?.evidence?.map(({ text }) => text).join()).toMatch(words);
  });

  it.each(['healthy-steady', 'healthy-release'])('finds nothing in %s', async (scenario) => {
    const { findings = [], objects = [], verdict } = await analyse(scenario, file);
    expect([...findings, ...objects]).toEqual([]);
    expect(verdict).toMatch(/^No failure found/);
  });
});

it.each([
  ['pods.txt', 'memory-loop', /^Pod permits-.* keeps exiting/],
  ['events.txt', 'failing-probe', /^Pod payments-.* killed by its probe/],
  ['events.txt', 'no-room', /^Pod gates.* cannot be scheduled/],
  ['describe-pods.txt', 'missing-volume', /^Secret default\/permits does not exist/],
  ['events.yaml', 'missing-volume', /permits.* cannot start .*secret "permits" not found/],
  ['events.yaml', 'worker-crash', /Node worker3 has Ready=/],
  ['describe-nodes.txt', 'worker-crash', /Node worker3 has Ready=/],
])('%s tells of %s', async (file, scenario, title) => {
  expect((await analyse(scenario, file)).findings?.[0]?.title).toMatch(title);
});

it.each(['describe-pods.txt', 'pods.yaml'])(
  'tells an eviction once, and not as a crash, from %s',
  async (file) => {
    expect((await analyse('evicted', file)).findings?.map(({ pattern }) => pattern)).toEqual(['disk-full']);
  },
);

it('does not ask for the log of a pod that never ran', async () => {
  expect((await analyse('no-room', 'pods.yaml')).warnings ?? []).toEqual([]);
});

describe('an earlier exit recorded in a status', () => {
  const status = textOf('memory-limit', 'pods.yaml');
  const diedMs = Date.parse(/finishedAt: "(.*)"/.exec(status)?.[1] ?? '');
  const logAfter = (ms: number): string => `${new Date(diedMs + ms).toISOString()} INFO sold\n`.repeat(3);

  it('counts if the logs begin soon after it', async () => {
    const { findings = [] } = await diagnoseFiles({ 'pods.yaml': status, 'shop.log': logAfter(60_000) });
    expect(findings[0]?.pattern).toBe('memory-exhaustion');
  });
  it('is history if they begin hours later', async () => {
    const { findings = [], objects = [] } = await diagnoseFiles({
      'pods.yaml': status,
      'shop.log': logAfter(7_200_000),
    });
    expect(findings).toEqual([]);
    expect(objects).toEqual([]);
  });
});

it('reads the log that follows a status in one file', async () => {
  const log = '2026-11-20T10:00:00Z ERROR write /data/7.seg: no space left on device\n';
  const { verdict } = await diagnoseFiles({
    'mill.txt': textOf('healthy-steady', 'describe-pods.txt') + log,
  });
  expect(verdict).toContain('no space left on device');
});

it('quotes the last output of a pod that exits at every start', async () => {
  const { page } = await analyzeLogs({ paths: [logsOf('wrong-port')], format: 'text' });
  expect(page).toContain("bad address 'http'");
});

it.each([
  ['memory-limit', ['memory-exhaustion on payments']],
  ['wrong-port', ['crash-loop on gates']],
  ['healthy-restart', []],
])('docker inspect tells of %s', async (scenario, expected) => {
  const baseFolder = join(folder, `docker-host-${scenario}`, 'logs');
  const { findings = [] } = await analyzeLogs({ paths: ['inspect.json'] }, { baseFolder });
  expect(findings.slice(0, 1).map(({ pattern, culprits }) => `${pattern} on ${culprits}`)).toEqual(expected);
});

it('finds any line of a status by its text', async () => {
  const request = { paths: ['describe-pods.txt'], text: 'QoS Class' };
  expect((await runQuery(request, { baseFolder: logsOf('killed') })).total).toBe(6);
});

it('names the one failing pod among thousands', async () => {
  const rows = Array.from(
    { length: 2_100 },
    (_, i) => `shop-${i}  1/1  Running  0  2d  10.244.${i >> 8}.${i & 255}\n`,
  );
  const table = `NAME  READY  STATUS  RESTARTS  AGE  IP\n${rows.join('')}mill-0  0/1  CrashLoopBackOff  5 (9s ago)  2d  10.244.9.9\n`;
  expect((await diagnoseFiles({ 'pods.txt': table })).findings?.[0]?.culprits).toEqual(['mill-0']);
});

it('continues after the last output of a container, which describe prints at the margin', async () => {
  const words =
    '      Message:      starting\n2026-11-20T10:00:00Z INFO making the report\n\tat Report.make\n\n';
  const text = textOf('memory-limit', 'describe-pods.txt').replace(/(?<=OOMKilled\n)/, words);
  const [first] = (await diagnoseFiles({ 'pods.txt': text })).findings ?? [];
  expect(first).toMatchObject({
    pattern: 'memory-exhaustion',
    culprits: [expect.stringMatching(/^payments/)],
  });
});
