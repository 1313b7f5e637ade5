// Everyday incidents of the system `warehouse`.
import { run } from '../../network.mjs';
import { AS_POSTGRES } from '../warehouse/scenarios.mjs';
import { causing, everyday, stopAndStart, strayRequests } from './shared.mjs';

const APIS = ['api1', 'api2'];
const INDEXERS = ['indexer1', 'indexer2'];
const READ = `    with engine.connect() as db:
        row = db.exec_driver_sql(SELECT, (sku,)).first()`;
const MIGRATION = 'begin; create index on stock (version); select pg_sleep(61); commit';
const FILL = "for i = 1, 200 do redis.call('set', 'export:' .. i, string.rep('x', 100000)) end";
const SKIP = "for p = 0, 3 do redis.call('hset', 'offsets', p, redis.call('llen', 'stock-events-' .. p)) end";
const COMMON = {
  restart: async (lab, host) => {
    await stopAndStart(lab, host);
    // Longer than nginx leaves alone an instance that has refused it.
    if (host.name === APIS[0]) await lab.sleep(8);
  },
  oddities: strayRequests('scanners', [
    '--json {"delta":1} http://edge/v1/stock/SKU-0000/movements',
    'http://edge/v1/stock/undefined',
    'http://edge/v1/stock/4107',
  ]),
};

const redis = (lab, ...words) => run(lab.host('queue'), ['redis-cli', ...words]);

export function everydayScenarios() {
  const { badRelease, scenario } = everyday({ ...COMMON, file: 'inventory.py', hosts: ['inventory'] });
  const ofApis = everyday({ ...COMMON, file: 'api.mjs', hosts: APIS });
  const renamed = badRelease(
    'renames a field of its events: the consumers of both indexers die of the first such event, and the partitions pile up',
    [
      [
        "event = {**item, 'id'",
        "event = {'sku': sku, 'quantity': item['on_hand'], 'version': item['version'], 'id'",
      ],
    ],
    {
      only: 'inventory',
      culpritsAccepted: ['inventory', ...INDEXERS],
      after: 15,
      ...causing('version-skew', 'poison-message'),
    },
  );
  return {
    'healthy-release-amid-errors': ofApis.goodRelease([['backoffMs: 300', 'backoffMs: 250']]),
    'release-keeps-connections': badRelease(
      'keeps a connection in a cache for each article that is looked up, until its pool is empty',
      [
        ['booked = {}', 'booked = {}\nreaders = {}'],
        [
          READ,
          `    if sku not in readers:
        readers[sku] = engine.connect()
    row = readers[sku].exec_driver_sql(SELECT, (sku,)).first()`,
        ],
      ],
      { only: 'inventory', ...causing('connection-exhaustion') },
    ),
    'release-renames-event-field': {
      ...renamed,
      heal: async (lab) => {
        await renamed.heal(lab);
        redis(lab, 'eval', SKIP, '0');
        for (const host of INDEXERS.map(lab.host)) await stopAndStart(lab, host);
      },
    },
    'timeout-too-short': ofApis.badRelease(
      'waits 30 ms for inventory where 30 s were meant: most movements time out',
      [['timeoutMs: 3000', 'timeoutMs: 30']],
      { pick: APIS },
    ),
    'export-fills-queue': scenario({
      fault:
        'an export is parked in {culprits}, which reaches its limit of memory and refuses writes; later deleted',
      pattern: 'memory-exhaustion',
      also: ['limit-reached'],
      pick: 'queue',
      leadUp: (lab) => redis(lab, 'config', 'set', 'maxmemory', '16mb'),
      inject: (lab) => redis(lab, 'eval', FILL, '0'),
      heal: (lab) => redis(lab, 'del', ...Array.from({ length: 200 }, (_, i) => `export:${i + 1}`)),
    }),
    'migration-blocks-writes': scenario({
      fault:
        'a migration on {culprits} builds an index in a long transaction: writes wait for its lock and take the pool of inventory',
      pattern: 'latency-spike',
      also: ['cascading-failure', 'connection-exhaustion', 'throughput-collapse'],
      pick: 'db',
      after: 15,
      inject: (lab, [host]) =>
        lab.start(host, ['psql', '-h', '/srv', 'wms', '-c', MIGRATION], { ...AS_POSTGRES, log: null }),
      heal: () => {},
    }),
  };
}
