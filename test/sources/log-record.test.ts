import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { recordEntry } from '#sources/kinds/log-record';
import { runCommand } from '../app/run-command.ts';

const START_NS = BigInt(Date.parse('2026-11-02T10:00:00Z')) * 1_000_000n;
const TIME = '2026-11-02T10:00:00.000000000Z';
const scratch = mkdtempSync(join(tmpdir(), 'dsdebug-log-record-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const entry = (labels: object, attributes: object = {}, text = 'up', timeNs = START_NS) =>
  recordEntry({ timeNs, text, labels: Object.entries(labels), attributes: Object.entries(attributes) });

/** The nodes that an analysis finds in one stream for each set of labels. */
async function nodesOf(streams: object[]) {
  const folder = mkdtempSync(join(scratch, 'capture-'));
  for (const [at, labels] of streams.entries())
    for (let second = 0; second < 5; second++) {
      const timeNs = START_NS + BigInt(second * 1e9 + at * 1e7);
      const { file, text } = entry(labels, {}, `request ${at * 10 + second} done`, timeNs);
      mkdirSync(dirname(join(folder, ...file)), { recursive: true });
      appendFileSync(join(folder, ...file), `${text}\n`);
    }
  const { stdout } = await runCommand(['analyze', '--logs', folder, '--json', '--detail', 'full'], {
    cwd: scratch,
  });
  return JSON.parse(stdout)
    .summary.nodes.map(({ node }) => node)
    .sort();
}

const each = (name: string, values: string, ...others: object[]) =>
  values.split(' ').flatMap((value) => others.map((labels) => ({ ...labels, [name]: value })));

describe('the nodes of stored records', () => {
  it.each([
    ['one pod', [{ namespace: 'shop', pod: 'web-1', container: 'app' }], 'web-1'],
    [
      'pods with sidecars, on one machine',
      each('pod', 'web-1 web-2', ...each('container', 'app envoy', { namespace: 'shop', node_name: 'm1' })),
      'web-1 web-2',
    ],
    [
      'pods of different namespaces',
      [
        { namespace: 'a', pod: 'web-1' },
        { namespace: 'b', pod: 'db-0' },
      ],
      'db-0 web-1',
    ],
    [
      'a pod that only some streams give an environment',
      [
        { namespace: 'a', pod: 'db-0' },
        { namespace: 'a', pod: 'db-0', env: 'prod' },
      ],
      'db-0',
    ],
    [
      'namesakes in namespaces',
      each('namespace', 'a b c', ...each('pod', 'db-0 db-1', { container: 'db', node_name: 'm1' })),
      'db-0.a db-0.b db-0.c db-1.a db-1.b db-1.c',
    ],
    [
      'namesakes in clusters',
      each('cluster', 'eu us', { namespace: 'shop', pod: 'db-0' }),
      'db-0.eu db-0.us',
    ],
    ['namesakes in services', each('app', 'cart pay', { pod: 'main-0' }), 'cart@main-0 pay@main-0'],
    [
      'services in environments',
      each('env', 'prod test', ...each('service_name', 'cart pay web', {})),
      'cart.prod cart.test pay.prod pay.test web.prod web.test',
    ],
    ['services with one file name', each('job', 'cart pay', { filename: '/var/log/app.log' }), 'cart pay'],
    [
      'folders with one file name',
      each('filename', '/var/log/cart/app.log /var/log/pay/app.log', { job: 'varlogs', host: 'h1' }),
      'cart@h1 pay@h1',
    ],
    [
      'services on hosts',
      each('host', 'h1 h2', ...each('job', 'cart pay', {})),
      'cart@h1 cart@h2 pay@h1 pay@h2',
    ],
    [
      'the files of hosts',
      each('host', 'db1 db2', ...each('filename', '/var/log/a.log /var/log/b.log', { job: 'varlogs' })),
      'db1 db2',
    ],
    ['containers on a host', each('container', '/etcd1 /etcd2', { host: 'h1' }), 'etcd1 etcd2'],
    ['namesakes on hosts', each('host', 'h1 h2', { container: 'cart' }), 'cart@h1 cart@h2'],
  ])('names %s', async (_name, streams, names) => {
    expect(await nodesOf(streams)).toEqual(names.split(' '));
  });

  it('does not take a peer that a record names for its writer', () => {
    const { file, text } = entry({ 'service.name': 'cart' }, { host: 'db1', namespace: 'other' });
    expect(file).toEqual(['cart.log']);
    expect(JSON.parse(text)).toMatchObject({ host: 'db1', namespace: 'other' });
  });
});

describe('the line of a stored record', () => {
  it('keeps every attribute', () => {
    const attributes = {
      k8s_event_reason: 'OOMKilling',
      process_exit_code: 137,
      new_leader: 'db-0',
      host_down: 'a',
    };
    const { text } = entry({ pod: 'db-0' }, { ...attributes, severity_number: '17', time: 'noon' });
    expect(JSON.parse(text)).toEqual({
      time: TIME,
      level: 'error',
      message: 'up',
      ...attributes,
      'attribute.time': 'noon',
    });
  });

  it('keeps the version, machine and zone of the sender', () => {
    const labels = {
      'service.version': '2',
      'cloud.availability_zone': 'a',
      'k8s.node.name': 'm1',
      'k8s.pod.name': 'p',
    };
    expect(JSON.parse(entry(labels).text)).toEqual({ time: TIME, log: 'up', ...labels });
  });

  it('adds the sender to a JSON line, unless a name clashes', () => {
    const line = '{"msg":"up","id":12345678901234567890}';
    expect(entry({ pod: 'p', zone: 'a' }, {}, line).text).toBe(`${TIME} ${line.slice(0, -1)},"zone":"a"}`);
    expect(JSON.parse(entry({ pod: 'p', id: 'a' }, {}, line).text)).toMatchObject({ log: line, id: 'a' });
  });

  it('keeps a level that a line with a header does not state', () => {
    expect(JSON.parse(entry({}, { severity_number: 17 }, '10:00:00 gone').text).level).toBe('error');
    expect(entry({}, { severity_number: 17 }, '10:00:00 ERR gone').text).toBe(`${TIME} 10:00:00 ERR gone`);
  });

  it('keeps the ids that a record is about, and not those of its sender', () => {
    const { text } = entry({ pod: 'p', 'agent.id': 'x' }, { container_id: 'c1', agent_name: 'planner' });
    expect(JSON.parse(text)).toEqual({
      time: TIME,
      message: 'up',
      container_id: 'c1',
      agent_name: 'planner',
    });
  });

  it('stays text if the rest is bookkeeping', () => {
    const labels = { pod: 'p', stream: 'stderr', 'k8s.pod.uid': '1', 'kubernetes.labels.tier': 'db' };
    expect(entry(labels, { telemetry_sdk_name: 'otel', severity_number: 0 }).text).toBe(`${TIME} up`);
  });
});
