import { describe, expect, it } from 'vitest';
import { eventsOfText } from '#formats/logs/text-events';
import { runCommand } from '../../../../app/run-command.ts';
import { temporaryFolder } from '../../../files/temporary-folder.ts';
import { csv, DOCUMENTS, inPod, jsonLines, OBJECTS, otlp, RECORDS, ROWS } from './exports.ts';

async function run(command, files, ...flags) {
  const { stdout, stderr } = await runCommand([command, '.', '--json', ...flags], {
    cwd: temporaryFolder(files),
  });
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout);
}

const nodesOf = ({ summary }) => summary.nodes.map(({ node }) => node).sort();
/** As Python and Go write JSON: with spaces, and with more escapes. */
const spaced = (value) => JSON.stringify(value, null, 1).replace(/\n */g, ' ').replaceAll('<', '\\u003c');

const objects = (indent) =>
  RECORDS.toReversed().map(({ time, pod, line }) => JSON.stringify({ time, pod, line }, null, indent));

const EXPORTS = [
  ['an array as Jackson indents it', 'saved.json', `[ ${objects(2).join(', ')} ]\n`],
  ['an envelope with a record on each line', 'saved.json', `{"logs": [\n${objects(0).join(',\n')}\n]}\n`],
  ...Object.entries(DOCUMENTS).flatMap(([name, value]) => [
    [`${name}, compact`, 'saved.json', JSON.stringify(value)],
    [`${name}, with spaces`, 'saved.json', spaced(value)],
    [`${name}, indented`, 'saved.json', JSON.stringify(value, null, 4)],
  ]),
  ...Object.entries(OBJECTS).map(([name, toObject]) => [
    name,
    'saved.jsonl',
    jsonLines(RECORDS.map(toObject)),
  ]),
  ...Object.entries(ROWS).map(([name, toRow]) => [
    `a table of ${name}`,
    'saved.csv',
    csv(RECORDS.map(toRow)),
  ]),
];

describe.each(EXPORTS)('%s', (_, file, text) => {
  it('gives each record its time, level, instance and message', () => {
    const events = eventsOfText(text).events.sort((a, b) => a.timeMs - b.timeMs);
    expect(
      events.map(({ timeMs, level, node, message }) => [Math.round(timeMs), level, node, message].join()),
    ).toEqual(RECORDS.map(({ ms, level, pod, message }) => [ms, level, pod, message].join()));
  });

  it('shows the errors without their envelope, at their line', async () => {
    const answer = await run('analyze', { [file]: text });
    expect(nodesOf(answer)).toEqual(['cart-0', 'stock-0']);
    expect(answer.changes.find(({ level }) => level === 'error')).toMatchObject({
      count: 6,
      text: expect.stringContaining(RECORDS[30].message),
    });
    expect(/.{0,250}ENVELOPE/.exec(JSON.stringify({ ...answer, findings: undefined }))?.[0]).toBeUndefined();
    const { line } = answer.changes.find(({ level }) => level === 'error');
    expect(text.includes('\n') ? text.split('\n')[line - 1] : text).toContain('basket 130 has');
    expect(answer.findings[0].evidence[0]).toMatchObject({
      line,
      text: expect.stringContaining('basket 130 has'),
    });
  });
});

describe('one record', () => {
  const { time } = RECORDS[0];
  const steps = RECORDS.slice(0, 4).map(({ time, message }) => ({ time, message }));

  it.each([
    ['with a list of dated messages', { time, level: 'info', msg: 'done', steps }],
    ['with a series of samples', { time, msg: 'done', values: RECORDS.map(({ ms }) => [ms, '0.5']) }],
    ['with a list of times', { time, msg: 'done', due: RECORDS.map((one) => one.time) }],
    ['with a line number and a nested level', { time, msg: 'done', line: 7, 'battery.level': 50 }],
    ['with the name of an agent', { time, message: 'done', agent: 'planner' }],
  ])('stays one %s', (_, object) => {
    const { events } = eventsOfText(JSON.stringify(object));
    expect(events).toMatchObject([{ message: 'done', fields: object, level: object.level }]);
  });

  it('is not written by a node that only a later record names in another spelling', () => {
    const lines = jsonLines([
      { time, msg: 'up' },
      { time, msg: 'lost', 'node-id': 'b' },
    ]);
    expect(eventsOfText(lines).events.map(({ node }) => node)).toEqual([undefined, undefined]);
  });

  it('is read from OTLP whose numbers are objects', () => {
    const odd = { toString: 1, valueOf: 1 };
    const logRecords = [
      {
        severityNumber: odd,
        body: { stringValue: 'done' },
        attributes: [{ key: 'n', value: { intValue: odd } }],
      },
    ];
    expect(
      eventsOfText(JSON.stringify({ resourceLogs: [null, { scopeLogs: [{ logRecords }] }] })).events,
    ).toMatchObject([{ message: 'done' }]);
  });

  it('is decoded from the bytes of a journal message', () => {
    const MESSAGE = [...Buffer.from('\x1b[31mERROR\x1b[0m café closed')];
    const entry = { __REALTIME_TIMESTAMP: `${RECORDS[0].ms}000`, _HOSTNAME: 'web1', PRIORITY: '6', MESSAGE };
    for (const indent of [0, '\t'])
      expect(eventsOfText(JSON.stringify(entry, null, indent)).events).toMatchObject([
        { node: 'web1', level: 'error', message: 'ERROR café closed' },
      ]);
  });
});

describe('instances', () => {
  const onHosts = (hostOf) =>
    RECORDS.map((one, i) => ({
      ...one,
      resource: { 'service.name': one.service, 'host.name': hostOf(one, i) },
    }));
  const ecs = ({ time, level, message, resource }) => ({
    '@timestamp': time,
    'log.level': level,
    message,
    ...resource,
  });
  const shared = onHosts(() => 'vm1');

  it.each([
    ['services that share a machine', { 'a.json': jsonLines([otlp(shared)]) }, ['cart@vm1', 'stock@vm1']],
    ['the same in ECS', { 'a.json': jsonLines(shared.map(ecs)) }, ['cart@vm1', 'stock@vm1']],
    [
      'machines with one service',
      { 'a.json': jsonLines(onHosts((_, i) => `vm${i % 2}`).map(ecs)) },
      ['vm0', 'vm1'],
    ],
    [
      'containers with generated host names',
      { 'a.json': jsonLines(onHosts((_, i) => `7d82d3f28ba${i % 2}`).map(ecs)) },
      ['cart@7d82d3f28ba0', 'stock@7d82d3f28ba1'],
    ],
    [
      'a pod with one record',
      { 'a.json': jsonLines([otlp(RECORDS.slice(0, 3).map(inPod))]) },
      ['cart-0', 'stock-0'],
    ],
    [
      'the only host of a table',
      { 'results.csv': csv(RECORDS.map(({ time, line }) => ({ time, host: 'db7', line }))) },
      ['db7'],
    ],
  ])('are named alike by analyses and queries: %s', async (_, files, names) => {
    expect(nodesOf(await run('analyze', files))).toEqual(names);
    const { groups } = await run('query', files, '--group-by', 'node');
    expect(groups.map(({ key }) => key).sort()).toEqual(names);
  });

  it('stay apart in the folder of their machine', async () => {
    const all = onHosts((_, i) => (i % 4 < 2 ? 'vm1' : 'vm2'));
    const files = {};
    for (const one of all) {
      const path = `${one.resource['host.name']}/${one.service}.log`;
      files[path] = (files[path] ?? '') + jsonLines([ecs(one)]);
    }
    expect(nodesOf(await run('analyze', files))).toEqual(['cart@vm1', 'cart@vm2', 'stock@vm1', 'stock@vm2']);
  });

  it.each([
    ['cart', 21],
    ['pool-7', 42],
    ['p3', 10],
  ])('are selected by %s', async (name, total) => {
    const files = {
      'a.json': jsonLines([otlp(RECORDS.map((one, i) => inPod({ ...one, pod: `p${i % 4}` })))]),
    };
    const found = await run('query', files, '--nodes', name);
    const answer = await run('analyze', files, '--nodes', name);
    expect(found.total).toBe(total);
    expect(`${found.warnings} ${answer.warnings}`).not.toMatch(/unknown node|no node is named/);
  });
});

describe('attributes', () => {
  const stack = [
    'java.lang.IllegalStateException: cannot save',
    ...Array(30).fill('\tat org.shop.Store.save(Store.java:12)'),
    'Caused by: java.io.IOException: No space left on device',
    '\tat org.shop.Disk.write(Disk.java:7)',
  ].join('\n');
  const notes = Object.fromEntries(Array.from({ length: 45 }, (_, i) => [`note${i}`, 'a few words']));
  const withError = (error) => ({
    'a.json': jsonLines([
      otlp(
        RECORDS.map((one, i) =>
          inPod({
            ...one,
            traceId: 'ab'.repeat(16),
            attributes: { items: i, ...notes, ...(one.level === 'error' && error), plan: 'free' },
          }),
        ),
      ),
    ]),
  });

  it.each([
    [{ 'exception.stacktrace': stack }, /^basket 130 has.* <- .*No space left on device/],
    [{ error: 'owner table is sealed' }, /^basket 130 has.*error="owner table is sealed"/],
  ])('show the cause of an error: %j', async (attributes, text) => {
    const { changes } = await run('analyze', withError(attributes));
    expect(changes.find(({ level }) => level === 'error').text).toMatch(text);
  });

  it('can be queried, like the resource and the rest of the record', async () => {
    const fields = 'items,service,host,k8s.pod.name,trace_id,exception';
    const { records } = await run(
      'query',
      withError({ 'exception.stacktrace': stack }),
      '--where',
      'items=30',
      '--fields',
      fields,
    );
    expect(records.map((one) => Object.values(one.fields))).toEqual([
      [30, 'cart', 'pool-7', 'cart-0', 'ab'.repeat(16), 'java.io.IOException: No space left on device'],
    ]);
  });

  it('are searched in an indented document', async () => {
    const text = JSON.stringify(JSON.parse(withError({ error: 'table is sealed' })['a.json']), null, 2);
    expect((await run('query', { 'a.json': text }, '--text', 'is sealed')).total).toBe(6);
    expect((await run('query', { 'a.json': text }, '--trace-id', 'ab'.repeat(16))).total).toBe(42);
  });
});

it('quotes different errors that share a line', async () => {
  const records = RECORDS.map((one, i) => inPod(i === 31 ? { ...one, message: 'shelf is missing' } : one));
  const { changes } = await run('analyze', {
    'a.json': jsonLines([otlp(records.slice(0, 9)), otlp(records.slice(9))]),
  });
  expect(
    changes.filter(({ level }) => level === 'error').map(({ line, text }) => `${line} ${text.slice(0, 5)}`),
  ).toEqual(['2 baske', '2 shelf']);
});

it('reads the logs and the spans of a file that has both', async () => {
  const span = {
    traceId: 'ab'.repeat(16),
    spanId: 'cd'.repeat(8),
    name: 'GET /cart',
    startTimeUnixNano: '1772359200000000000',
    endTimeUnixNano: '1772359200050000000',
  };
  const spans = { resourceSpans: [{ scopeSpans: [{ spans: [span] }] }] };
  const text = jsonLines([otlp(RECORDS.slice(0, 30).map(inPod)), spans]);
  const { summary } = await run('analyze', { 'a.json': text });
  expect(summary).toMatchObject({ events: 30, spans: 1 });
});

describe('Kubernetes events from a client library', () => {
  const event = (day) => ({
    event_time: null,
    involved_object: { kind: 'Pod', name: 'db-2' },
    last_timestamp: `2021-${day}T09:00:30+00:00`,
    message: '0/3 nodes are available',
    reason: 'FailedScheduling',
    type: 'Warning',
  });
  const files = (day) => ({
    'events.json': JSON.stringify({ api_version: 'v1', items: [event(day)] }, null, 4),
    'operator.log':
      'I0304 09:00:00.000000       1 main.go:75] started\nI0304 09:01:00.000000       1 main.go:80] synced\n',
  });

  it('are read, and give their year to a log of the same day', async () => {
    const answer = await run('analyze', files('03-04'));
    expect(answer.summary).toMatchObject({
      events: 2,
      objects: 1,
      start: '2021-03-04T09:00:00.000Z',
      end: '2021-03-04T09:01:00.000Z',
    });
    expect(JSON.stringify(answer)).toContain('0/3 nodes are available');
  });

  it('give no year to a log of another time', async () => {
    expect((await run('analyze', files('08-04'))).summary.start).not.toMatch(/^2021/);
  });
});
