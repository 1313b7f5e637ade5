import { describe, expect, it } from 'vitest';
import { lines, read, second } from './read.ts';

const PORTS = ['eth0', 'eth1', 'eth2'];

/** A row for each port at each of `count` times. */
const ports = (count, rowOf, from = 0) =>
  lines(count * 3, (n) => {
    const [i, port] = [from + Math.floor(n / 3), PORTS[n % 3]];
    return `${second(i)},${port},${rowOf(i, port)}`;
  });
const changes = ({ states }) =>
  states.map(({ node, of, name, values }) =>
    [node, ...of, name, ...values.map(({ value, time }) => `${value}@${(time / 1000 - second(0)) / 10}`)]
      .filter(Boolean)
      .join(' '),
  );
const link = (at) => (i, port) => (port === 'eth2' || (port === 'eth1' && i >= at) ? 'down' : 'up');

describe('a column of text', () => {
  it.each([
    ['early', 20, 8],
    ['after the rows that decide the layout', 1000, 900],
  ])('is a state if it changes %s, and leaves the series whole', async (_, count, at) => {
    const result = await read(`time,port,oper,rx\n${ports(count, (i, port) => `${link(at)(i, port)},${i}`)}`);
    expect(result.series.map(({ id, points }) => [id, points])).toEqual(
      PORTS.map((port) => [`rx{port="${port}"}`, count]),
    );
    expect(changes(result)).toEqual([`eth1 oper up@0 down@${at}`]);
    expect(result.states[0].values[1].line).toBe(3 * at + 3);
  });

  it.each([12, 900])('is a state whatever its name and values, with a change at sample %i', async (at) => {
    const rows = ports(1000, (i, port) => `${port === 'eth0' && i >= at ? 'copper' : 'fibre'},1`);
    expect(changes(await read(`time,port,medium,rx\n${rows}`))).toEqual([`eth0 medium fibre@0 copper@${at}`]);
  });

  it('is a state in rows that come newest first, and across files', async () => {
    const rows = (from) => ports(10, (i, port) => `sw1,${link(10)(i, port)},1`, from);
    const reversed = (text) => text.trimEnd().split('\n').toReversed().join('\n');
    const header = 'time,port,host,oper,rx\n';
    const result = await read({ 'a.csv': header + reversed(rows(0)), 'b.csv': header + reversed(rows(10)) });
    expect(changes(result)).toEqual(['sw1 eth1 oper up@0 down@10']);
    expect(result.series.map(({ points }) => points)).toEqual([20, 20, 20]);
  });

  it.each([
    ['at the same times', (i) => `${second(i >> 1)},${i % 2 ? 'used' : 'free'},1`, 40],
    ['a moment apart', (i) => `${second(i >> 1) + (i % 2)},${i % 2 ? 'used' : 'free'},1`, 40],
    ['one after the other', (i) => `${second(i % 20)},${i < 20 ? 'free' : 'used'},1`, 40],
  ])('is a label if its values are measured %s', async (_, rowOf, count) => {
    const result = await read(`time,state,pages\n${lines(count, rowOf)}`);
    expect([result.ids, result.states]).toEqual([['pages{state="free"}', 'pages{state="used"}'], []]);
  });

  it('is a label if its second series begins after the rows that decide the layout', async () => {
    const rows = lines(5000, (i) => `${second(i % 2500)},${i < 2500 ? 'acme' : 'bolt'},1`);
    const { ids, states, warnings } = await read(`time,tenant,rps\n${rows}`);
    expect([ids, states, warnings]).toEqual([['rps{tenant="acme"}', 'rps{tenant="bolt"}'], [], []]);
  });

  it('stays out of the ids if other labels tell the series apart', async () => {
    const rows = ports(5, (_, port) => `sw1,ethernet,cable-${port},1`);
    const { ids, series } = await read(`time,port,switch,kind,cable,rx\n${rows}`);
    expect(ids).toEqual(PORTS.map((port) => `sw1:rx{port="${port}"}`));
    expect(series[0].labels).toMatchObject({ kind: 'ethernet', cable: 'cable-eth0' });
  });
});

describe('a table with a row for each operation', () => {
  const HEADER = 'rank,step,op,start_ts,duration,batch_id\n';
  const operations = (rank) =>
    lines(
      60,
      (i) =>
        `${rank},${Math.floor(i / 20)},${i % 2 ? 'send' : 'compute'},${(i % 20) / 4},${i % 2 ? 0.01 : 0.2},${(i % 20) >> 1}`,
    );

  it('has one series for each operation of each worker, and none for its numbering', async () => {
    const { series } = await read({
      'worker-0.csv': HEADER + operations(0),
      'worker-1.csv': HEADER + operations(1),
    });
    expect(series.map(({ id, node, points }) => [id, node, points])).toEqual(
      ['worker-0', 'worker-1'].flatMap((node) =>
        ['compute', 'send'].map((op) => [`${node}:duration{op="${op}"}`, node, 30]),
      ),
    );
  });

  it('is not split by the ids of operations that share a second, unlike by those of things that stay', async () => {
    const idsOf = async (idAt) =>
      (await read(`time,unit_id,ms\n${lines(200, (i) => `${second(i >> 1)},${idAt(i)},5`)}`)).ids;
    expect(await idsOf((i) => i % 32)).toEqual(['ms']);
    expect(await idsOf((i) => i % 2)).toEqual(['ms{unit_id="0"}', 'ms{unit_id="1"}']);
  });

  it('keeps the ranks of one file apart', async () => {
    const { ids } = await read(HEADER + operations(0) + operations(1));
    expect(ids).toEqual(
      [0, 1].flatMap((rank) => ['compute', 'send'].map((op) => `duration{op="${op}",rank="${rank}"}`)),
    );
  });
});

describe('a total or a repeated header', () => {
  it.each([
    ['at the end', (rows) => `${rows}Total,,99\n`],
    ['with a count', (rows) => `${rows}Total (6 rows),,99\n`],
    ['in place of a service', (rows) => `${rows}${second(5)},Total,99\n`],
    ['in the middle', (rows) => rows.replace('\n', '\ntime,service,rps\n')],
  ])('is no point %s', async (_, edit) => {
    const { values } = await read(`time,service,rps\n${edit(lines(6, (i) => `${second(i)},cart,${i}`))}`);
    expect(values).toEqual({ 'cart:rps': [0, 1, 2, 3, 4, 5] });
  });
});

describe('the files of one series', () => {
  const part = (level, n) => `time,latency\n${lines(10, (i) => `${second(10 * n + i)},${level}`)}`;

  it.each([
    ['rotated', (name, n) => `${name}.csv${['.2', '.1', ''][n]}`],
    ['numbered', (name, n) => `${name}_00${n}.csv`],
    ['downloaded again', (name, n) => `${name}${n ? ` (${n})` : ''}.csv`],
    ['in a folder', (name, n) => `${name}/metrics-${n}.csv`],
  ])('are one series if they are %s', async (_, nameOf) => {
    const files = ['api', 'cart'].flatMap((name, level) =>
      [0, 1, 2].map((n) => [nameOf(name, n), part(level, n)]),
    );
    const { series } = await read(Object.fromEntries(files));
    expect(series.map(({ node, points }) => `${node} ${points}`)).toEqual(['api 30', 'cart 30']);
  });

  it('are not those that cover the same time', async () => {
    expect((await read({ 'api-1.csv': part(1, 0), 'api-2.csv': part(2, 0) })).ids).toHaveLength(2);
  });
});

describe('the owner of a series', () => {
  it('is the callee if a file of success rates has a column for each call', async () => {
    const { series } = await read({
      'calls.csv': 'Source,Target,Weight\nweb,cart,1\nweb,ads,1\nads,10.20.30.140,1\n',
      'success.csv': `time,web_cart,web_ads\n${lines(4, (i) => `${second(i)},100,90`)}`,
    });
    expect(series.map(({ node, metric, labels }) => `${labels.caller} ${node} ${metric}`)).toEqual([
      'web cart success',
      'web ads success',
    ]);
  });

  it('is the pod with which the name of its file begins', async () => {
    const table = (level) => `time,latency\n${lines(4, (i) => `${second(i)},${level}`)}`;
    const pod = 'cart-7d9f8c6b5d-x2k4q';
    const { series } = await read({ [`${pod}_get.csv`]: table(1), [`${pod}_put.csv`]: table(2) });
    expect(series.map(({ id, node, group }) => [id, node, group])).toEqual(
      ['get', 'put'].map((part) => [`${pod}:latency{part="${part}"}`, pod, 'cart']),
    );
  });
});
