import { describe, expect, it } from 'vitest';
import { SystemMap } from '#telemetry/system/map';
import { ago, listOf, logOf, pod, service } from '../../analysis/objects/build-objects.ts';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

describe('SystemMap', () => {
  const map = new SystemMap();
  map.add({ name: 'db-0', kind: 'instance', service: 'db', host: 'oak' });
  map.addAddress('10.1.0.4', 'db-0');
  map.addAddress('localhost:9001', 'cart');
  for (const owner of ['mail', 'rates']) map.addAddress('gateway:80', owner);
  map.addCall('web', 'db-0');

  it.each([
    ['10.1.0.4:5432', 'db-0'],
    ['db.shop.svc.cluster.local:5432', 'db'],
    ['127.0.0.1:9001', 'cart'],
    ['127.0.0.1:9002', '127.0.0.1:9002'],
    ['gateway:80', 'gateway:80'],
    ['db.example.org:443', 'db.example.org:443'],
  ])('names %s as %s', (peer, name) => {
    expect(map.nameOf(peer)).toBe(name);
  });

  it('relates instances, services, hosts and calls', () => {
    expect([
      map.instancesOf('db'),
      map.instancesOf('oak'),
      map.callersOf('db-0'),
      map.calleesOf('web'),
    ]).toEqual([['db-0'], ['db-0'], ['web'], ['db']]);
  });
});

async function run(files, ...command) {
  const { stdout, stderr } = await runCommand([command[0], '.', '--json', ...command.slice(1)], {
    cwd: temporaryFolder(files),
  });
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout);
}

/** 300 calls from `web`, of which the last 100 are slow. */
function spansTo(address, port) {
  const attributes = (values) =>
    Object.entries(values).map(([key, value]) => ({ key, value: { stringValue: `${value}` } }));
  const spans = Array.from({ length: 300 }, (_, i) => {
    const startMs = Date.parse(ago(300 - i));
    return {
      traceId: `${i + 1}`.padStart(32, 'a'),
      spanId: `${i + 1}`.padStart(16, 'b'),
      name: 'GET',
      kind: 3,
      startTimeUnixNano: `${startMs}000000`,
      endTimeUnixNano: `${startMs + (i < 200 ? 40 : 900)}000000`,
      attributes: attributes({ 'server.address': address, 'server.port': port, 'url.path': '/levels' }),
    };
  });
  return JSON.stringify({
    resourceSpans: [
      { resource: { attributes: attributes({ 'service.name': 'web' }) }, scopeSpans: [{ spans }] },
    ],
  });
}

const STATE = { 'state.json': listOf([pod('db-0', { status: { podIP: '10.1.0.4' } }), service('db')]) };

describe('an address has one name', () => {
  it.each([
    ['a Service', STATE, '10.96.0.7', 'db'],
    ['an outside peer', {}, '127.0.0.1', '127.0.0.1:80'],
  ])('in the spans that call %s', async (_, state, address, name) => {
    const files = { ...state, 'spans.json': spansTo(address, 80) };
    expect((await run(files, 'analyze')).verdict).toContain(`GET ${name}/levels`);
    expect((await run(files, 'trace', '--analyze-flow')).flows.edges).toMatchObject([
      { from: 'web', to: name },
    ]);
  });

  it.each([
    ['a pod', STATE, 'db-0'],
    ['an outside peer', {}, '10.1.0.4:5432'],
  ])('in a log that calls %s', async (_, state, name) => {
    const { peers } = await run(
      { ...state, 'web.log': logOf('dial tcp 10.1.0.4:5432: connect: connection refused') },
      'analyze',
    );
    expect(peers).toMatchObject([{ from: 'web', to: name }]);
  });

  it('in metrics', async () => {
    const files = {
      ...STATE,
      'up.prom': '# TYPE queue gauge\nqueue{instance="10.1.0.4:9187"} 3 1795176000000\n',
    };
    expect((await run(files, 'metrics')).series).toMatchObject([{ node: 'db-0' }]);
    expect((await run(files, 'sql', '--sql', 'SELECT service, node FROM metrics')).rows).toEqual([
      ['db', 'db-0'],
    ]);
  });
});

describe.each([
  ['small', 3],
  ['large', 9_000],
])('the nodes of %s logs', (_, count) => {
  const lines = (text) =>
    Array.from({ length: count }, (_, i) => `${text(Date.parse(ago(count - i)))}\n`).join('');
  const worker = (pid) =>
    lines((time) => JSON.stringify({ level: 30, time, pid, hostname: 'laptop', msg: 'job done' }));
  const piped = (name) =>
    lines((time) => `${name}  | ${new Date(time).toISOString()} INFO job done by ${name} as it was asked`);

  it.each([
    [
      'two processes on one host',
      { 'worker-1.log': worker(1), 'worker-2.log': worker(2) },
      ['worker-1', 'worker-2'],
    ],
    ['one container after another', { 'compose.log': piped('db-1') + piped('web-1') }, ['db-1', 'web-1']],
  ])('have the same names in every tool: %s', async (_, files, names) => {
    expect((await run(files, 'analyze')).summary.nodes.map(({ node }) => node)).toEqual(names);
    expect((await run(files, 'query', '--group-by', 'node')).groups.map(({ key }) => key).sort()).toEqual(
      names,
    );
    expect(
      (await run(files, 'sql', '--sql', 'SELECT DISTINCT node FROM logs ORDER BY 1')).rows.flat(),
    ).toEqual(names);
  });
});
