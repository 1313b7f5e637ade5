// Everyday incidents of the system `grpc-services`.
import { deploy } from '../deploys.mjs';
import { causing, edited, everyday, SWITCH, startJob } from './shared.mjs';

const FILE = 'back.py';
const EACH = 'each = level.cents + 100 // request.quantity';
const LEVEL = 'def GetLevel(self, request, context):';
const RESERVE = 'values = (request.article, os.urandom(6000).hex())';
const STOCKTAKING = 'begin; update articles set on_hand = 500; select pg_sleep(30); commit';

const beforeEachLevel = (lines) =>
  edited(['stock'], FILE, [
    ['import sys', 'import sys\nimport time'],
    [LEVEL, `${LEVEL}\n        ${lines}`],
  ]);

export function everydayScenarios(pricing) {
  const { badRelease, goodRelease, rush, scenario, switched } = everyday({
    file: FILE,
    hosts: pricing,
    restart: async (lab, host, isNew) => {
      await deploy(lab, host, isNew ? { RELEASE: '1.8.1' } : {});
      // Until checkout has found the replica again.
      if (host.name === pricing[0]) await lab.sleep(11);
    },
    oddities: {
      'GET /articles/#/quote?quantity=0': 1,
      'GET /articles/undefined/quote': 2,
      'GET /articles/#/orders': 1,
    },
  });
  return {
    'healthy-release-amid-errors': goodRelease([[EACH, 'each = level.cents + 90 // request.quantity']]),
    'canary-throws': badRelease(
      'looks up a rate of tax that a quarter of the articles lack: their calls throw',
      [[EACH, `${EACH}\n        each += each * {0: 19, 1: 19, 2: 7}[request.article % 4] // 100`]],
      { only: 'pricing2' },
    ),
    'release-renumbers-field': badRelease(
      'gives the quantity another number in its protocol than the other services know: it arrives as 0, and each call fails',
      [['int32 quantity = 2;', 'string coupon = 4; int32 quantity = 3;']],
      {
        only: 'checkout',
        file: 'shop.proto',
        culpritsAccepted: ['checkout', ...pricing],
        ...causing('version-skew'),
      },
    ),
    'stock-throttles': switched({
      fault: '{culprits} lowers its quota to one call a second and refuses the rest',
      pattern: 'limit-reached',
      also: ['cascading-failure'],
      pick: 'stock',
      setUp: beforeEachLevel(`if os.path.exists("${SWITCH}") and time.time() - getattr(self, "last", 0) < 1:
            context.abort(grpc.StatusCode.RESOURCE_EXHAUSTED, "Too many requests")
        self.last = time.time()`),
    }),
    'batch-holds-rows': scenario({
      fault:
        'a stocktaking job on {culprits} changes all articles in two transactions of 30 s each: orders wait for its row locks and take all threads of stock',
      pattern: 'latency-spike',
      also: ['concurrent-update-conflict', 'throughput-collapse'],
      pick: 'db',
      setUp: edited(['stock'], FILE, [
        [
          RESERVE,
          `db.exec_driver_sql("update articles set on_hand = on_hand - 1 where id = %s", (request.article,))
            ${RESERVE}`,
        ],
      ]),
      inject: (lab) => startJob(lab, 'stock', [STOCKTAKING, STOCKTAKING]),
      heal: () => {},
    }),
    'rush-overloads-stock': rush(
      21,
      { 'GET /articles/#/quote': 30, 'POST /articles/#/orders': 10 },
      {
        fault:
          'a sale begins: eight times the visitors, half as many again as the threads of {culprits} can serve',
        pattern: 'throughput-collapse',
        also: ['latency-spike', 'thundering-herd'],
        pick: 'stock',
        culpritsAccepted: ['stock', ...pricing],
        after: 15,
        setUp: beforeEachLevel('time.sleep(0.6)'),
      },
    ),
  };
}
