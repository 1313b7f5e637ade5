import { describe, expect, it } from 'vitest';
import { findTelemetry } from '#telemetry/classify';
import { isCallGraph } from '#telemetry/series/read/call-graph';
import { readMetricsFiles } from '#telemetry/series/read/read-metrics';
import { temporaryFolder } from '../../../formats/files/temporary-folder.ts';
import { lines, read, second } from './read.ts';

const rows = (width: number) => lines(4, (i) => `${second(i)}${`,${i}.5`.repeat(width)}`);
const table = (names: string[]) => `time,${names}\n${rows(names.length)}`;
const product = (owners: string[], endings: string[]) =>
  owners.flatMap((owner) => endings.map((ending) => owner + ending));
const ownersOf = async (names: string[]) => [
  ...new Set((await read(table(names))).series.map(({ node }) => node)),
];

describe('a header of several levels', () => {
  const LEVELS = 'component,web,AWS::S3,web\nmetric,latency,latency,latency\nstatistic,Average,Average,p90\n';

  it.each([`${LEVELS}unix_timestamp,,,\n`, LEVELS])('names the owner and the metric', async (header) => {
    const { series, warnings } = await read(header + rows(3));
    expect(series.map(({ node, metric, clock, points }) => [node, metric, clock, points])).toEqual([
      ['web', 'latency Average', 'epoch', 4],
      ['AWS::S3', 'latency Average', 'epoch', 4],
      ['web', 'latency p90', 'epoch', 4],
    ]);
    expect(warnings).toEqual([]);
  });

  it('finds the owner by the name of its level', async () => {
    expect((await read(`,cpu,cpu\nservice,web,db\ntime,,\n${rows(2)}`)).ids).toEqual(['web:cpu', 'db:cpu']);
  });

  it('takes the last of the rows above an export from the console of CloudWatch', async () => {
    const head = 'Id,m1,m2\nStatusCode,Complete,Complete\nMessages,,\nLabel,i-0a1,i-0a2\n';
    const { ids } = await read({ 'CPU.csv': `${head}2026/11/02 10:00:00,1,2\n2026/11/02 10:01:00,3,4\n` });
    expect(ids).toEqual(['i-0a1:CPU', 'i-0a2:CPU']);
  });

  it('takes no title for a level', async () => {
    expect((await read(`Report,,\nSite,Paris,\ntime,cpu,mem\n${rows(2)}`)).ids).toEqual(['cpu', 'mem']);
  });

  it('is metrics even if a few rows fill the start of the file', async () => {
    const names = Array.from({ length: 600 }, (_, i) => `a-rather-long-name-${i}`);
    const text = `,${names}\n${',latency'.repeat(600)}\ntime${','.repeat(600)}\n${rows(600)}`;
    const { others } = await findTelemetry(['.'], { baseFolder: temporaryFolder({ 'm.csv': text }) });
    expect(others).toMatchObject([{ kind: 'metrics' }]);
  });
});

describe('columns named owner-metric', () => {
  it.each([
    [
      ['store-0', 'store-1', 'redis-cart', 'web'],
      ['-cpu', '-cpu_cfs', '-network_receive', '-network_transmit'],
    ],
    [
      ['cart', 'pay'],
      ['_cpu_usage', '_cpu_limit', '_mem_usage', '_mem_limit'],
    ],
    [
      ['web-1', 'web-2', 'db-1', 'db-2'],
      ['-cpu', '-mem'],
    ],
    [
      ['a-service', 'a-other-service', 'b-service', 'b-other-service', 'c-service'],
      ['-cpu', '-rps'],
    ],
    [
      ['cart', 'pay'],
      ['_latency_p50', '_latency_p99'],
    ],
  ])('finds %s', async (owners, endings) => {
    expect(await ownersOf(product(owners, endings))).toEqual(owners);
  });

  it('allows other endings for some owners, and keeps the ids', async () => {
    const names = [
      ...product(['web', 'db'], ['-cpu', '-mem', '-rps']),
      ...product(['worker-01', 'worker-02'], ['-cpu', '-mem', '-tcp_retries']),
    ];
    const { ids, byId } = await read(table(names));
    expect(ids).toEqual(names);
    expect(byId['worker-01-tcp_retries']).toMatchObject({ node: 'worker-01', metric: 'tcp_retries' });
  });

  it.each([
    [
      ['cpu', 'mem', 'disk'],
      ['_max', '_free'],
    ],
    [
      ['read', 'write'],
      ['_latency', '_errors'],
    ],
    [
      ['min', 'max', 'avg'],
      ['_cpu', '_latency'],
    ],
    [
      ['orders', 'refunds'],
      ['_opened', '_closed'],
    ],
    [['young', 'old'], ['_gc']],
  ])('takes %s for no owners', async (owners, endings) => {
    expect(await ownersOf(product(owners, endings))).toEqual([undefined]);
  });

  it('makes a pod an instance of its workload', async () => {
    const pod = 'cart-7f9c8d6b5-x2k4q';
    const { series, map } = await read(`time,PodName,cpu\n${lines(4, (i) => `${second(i)},${pod},${i}`)}`);
    expect(series).toMatchObject([{ node: pod, group: 'cart' }]);
    expect(map.serviceOf(pod)).toBe('cart');
  });
});

describe('a call graph', () => {
  it.each([
    ['a matrix', ',web,cart,db\nweb,0.0,1.0,0.0\ncart,0,0,1\ndb,,,\n'],
    ['edges', 'source,target\nweb,cart\ncart,db'],
    ['counted edges', 'Callee\tCaller\tcount\r\ncart\tweb\t7\r\ndb\tcart\t2\r\ndb\tweb\t0\r\n'],
    [
      'dependencies',
      '{"data":[{"parent":"web","child":"cart","callCount":7},{"parent":"cart","child":"db"}]}',
    ],
  ])('fills the map from %s', async (_, graph) => {
    const { map, ids, warnings } = await read({ 'graph.txt': graph, 'm.csv': table(['web:cpu']) });
    expect([map.calleesOf('web'), map.calleesOf('cart'), map.calleesOf('db')]).toEqual([
      ['cart'],
      ['db'],
      [],
    ]);
    expect([ids, warnings]).toEqual([['web:cpu'], []]);

    const { root, others } = await findTelemetry(['.'], {
      baseFolder: temporaryFolder({ 'graph.txt': graph }),
    });
    const alone = await readMetricsFiles(
      { root, files: others.map(({ file }) => file), warnings: [] },
      {},
      {},
    );
    expect([alone.map.callersOf('db'), alone.warnings]).toEqual([['cart'], []]);
  });

  it.each([
    ',eu,us,asia\neu,0,80,200\nus,80,0,150\nasia,200,150,0\n',
    'from,to\n10:00,10:05\n10:05,10:10\n',
    'from,to,count\n0ms,10ms,7\n10ms,20ms,3\n',
    'client,server,latency\nweb,db,3\nweb,db,4\n',
    'node,cpu,mem\nweb,0,1\ndb,0,0\n',
  ])('is not %j', (text) => {
    expect(isCallGraph(text)).toBe(false);
  });

  it('is not enough for an analysis of metrics', async () => {
    await expect(read('from,to\nweb,db\n')).rejects.toThrow('A call graph has no series');
  });

  it('warns of a row that does not fit', async () => {
    const { warnings } = await read({
      'g.csv': `from,to\n${lines(50, (i) => `web,db-${i}`)}web\n`,
      'm.csv': table(['cpu']),
    });
    expect(warnings).toEqual([
      expect.stringContaining('1 row skipped for not fitting the call graph (line 52'),
    ]);
  });

  it('comes from labels too', async () => {
    const { map } = await read({
      'm.prom': `traces_service_graph_request_total{client="web",server="cart"} 1
istio_requests_total{source_workload="cart",destination_workload="db"} 1
istio_requests_total{source_workload="unknown",destination_workload="db"} 1
`,
    });
    expect([map.calleesOf('web'), map.callersOf('db')]).toEqual([['cart'], ['cart']]);
  });
});

describe('the panels of a dashboard', () => {
  const panel = (title: string): string => `${title}-data-2026-11-03 09_00_00.csv`;
  const seriesOf = async (first: string, second: string, names: string[]) => {
    const files = { [first]: table(names), [second]: table(names).replaceAll('.5', '.7') };
    return (await read(files)).series.map(({ node, metric }) => `${node ?? 'nobody'} / ${metric}`).sort();
  };

  it.each([
    [panel('CPU throttled'), panel('Open files'), ['cart / CPU throttled', 'cart / Open files']],
    ['cpu.csv', 'memory.csv', ['cart / cpu', 'cart / memory']],
  ])('have their nodes in the columns that %s and %s share', async (first, second, expected) => {
    expect((await seriesOf(first, second, ['cart', 'pay'])).slice(0, 2)).toEqual(expected);
  });

  it('are no nodes if their columns are statistics', async () => {
    expect(await seriesOf(panel('Reads'), panel('Writes'), ['p99'])).toEqual([
      'nobody / Reads p99',
      'nobody / Writes p99',
    ]);
  });

  it('are not the files of nodes that are named like a quantity', async () => {
    expect(await seriesOf('queue.csv', 'pool.csv', ['cpu'])).toEqual(['pool / cpu', 'queue / cpu']);
  });
});

describe('text that is constant in the first rows', () => {
  const idsOf = async (rowOf: (i: number) => string) =>
    (await read(`time,site,regime,flow\n${lines(3000, rowOf)}`)).ids;

  it.each([
    ['late', (i: number) => `east,${i < 2500 ? 'day' : 'night'}`],
    ['late and back', (i: number) => `east,${i < 2500 || i > 2700 ? 'day' : 'night'}`],
    ['with another column', (i: number) => (i < 2500 ? 'east,day' : 'west,night')],
  ])('leaves a series whole if it changes %s', async (_, textOf) => {
    expect(await idsOf((i) => `${second(i)},${textOf(i)},${i % 7}`)).toEqual(['flow']);
  });

  it.each([
    ['the file is sorted by it', (i: number) => `${second(i % 2500)},${i < 2500 ? 'east' : 'west'}`],
    ['another value joins it', (i: number) => `${second(i)},${i < 2500 || i % 2 ? 'east' : 'west'}`],
  ])('is a label if %s', async (_, startOf) => {
    expect(await idsOf((i) => `${startOf(i)},day,${i % 7}`)).toEqual([
      'flow{site="east"}',
      'flow{site="west"}',
    ]);
  });
});
