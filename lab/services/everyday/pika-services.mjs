// Everyday incidents of the system `pika-services`.
import { cutOff } from '../../faults.mjs';
import { run } from '../../network.mjs';
import { deploy } from '../deploys.mjs';
import { causing, everyday, strayRequests } from './shared.mjs';

const WORKERS = ['worker1', 'worker2'];
const BOOK = '        book(json.loads(body))';
const BOOKED = '    log.info("Booked refund';

const setWatermark =
  (limit) =>
  (_lab, [host]) =>
    run(host, ['rabbitmqctl', 'set_vm_memory_high_watermark', ...limit.split(' ')], {
      user: 'daemon',
      env: { HOME: '/srv', LANG: 'C.UTF-8' },
      seconds: 60,
    });

export function everydayScenarios() {
  const { badRelease, changedInDatabase, goodRelease, scenario } = everyday({
    file: 'refunds.py',
    hosts: WORKERS,
    restart: async (lab, host, isNew) => {
      await deploy(lab, host, isNew ? { RELEASE: '1.8.1' } : {});
      if (host.name === WORKERS[0]) await lab.sleep(8);
    },
    // A check that takes the brokers' port for that of their management pages.
    oddities: strayRequests('shop2', ['http://mq1:5672/api/overview', 'http://mq3:5672/api/overview']),
  });
  return {
    'healthy-release-amid-errors': goodRelease([['prefetch_count=5', 'prefetch_count=10']]),
    'release-slows-workers': badRelease(
      'takes 2 to 3 s for each refund: the workers book a quarter of what is published and fall behind',
      [[BOOKED, `    time.sleep(random.uniform(2, 3))\n${BOOKED}`]],
      { pick: WORKERS, after: 12, ...causing('message-delay', 'throughput-collapse', 'latency-spike') },
    ),
    'canary-acknowledges-twice': badRelease(
      'acknowledges each message twice: the broker closes its channel each time',
      [[BOOK, `${BOOK}\n        channel.basic_ack(method.delivery_tag)`]],
      { only: 'worker1' },
    ),
    'migration-before-release': changedInDatabase(
      'refunds',
      "alter table refunds add currency text not null default 'EUR'; alter table refunds alter currency drop default;",
      "alter table refunds alter currency set default 'EUR';",
      {
        fault:
          'a migration on {culprits} adds a required column that the workers do not fill yet: they put every message back; later it gets a default',
        pattern: 'version-skew',
        also: ['faulty-release', 'poison-message'],
        culpritsAccepted: ['db', ...WORKERS],
      },
    ),
    'memory-alarm': scenario({
      fault: 'the limit of memory of {culprits} is set below what it uses: the brokers block all publishers',
      pattern: 'memory-exhaustion',
      also: ['limit-reached', 'throughput-collapse'],
      pick: 'mq3',
      after: 15,
      inject: setWatermark('absolute 40MB'),
      heal: setWatermark('0.4'),
    }),
    'database-cut-off': scenario(cutOff('db', { after: 50 })),
  };
}
