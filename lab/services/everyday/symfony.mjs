// Everyday incidents of the system `symfony`.
import { run, signal } from '../../network.mjs';
import { APPS, PASSWORD } from '../sites/site.mjs';
import { edited, everyday, SWITCH } from './shared.mjs';

const WORKERS = ['worker1', 'worker2'];
const WINE = "$this->db->fetchAssociative('select * from wines where id = ?', [$id])";
const SHOW = `return new JsonResponse(${WINE});`;
const REPORTS = `while true; do
  (echo 'select count(*) from orders;'; sleep 600) | psql postgresql://club:${PASSWORD}@db/club &
  sleep $([ $((i += 1)) -lt 100 ] && echo 0.05 || echo 1)
done`;
const WARM_UP = "for i = 1, 400 do redis.call('set', 'page:' .. i, string.rep('x', 100000)) end return 400";

const redis = (lab, ...words) => run(lab.host('redis'), ['redis-cli', ...words]);

export function everydayScenarios(stop) {
  const stack = {
    file: 'index.php',
    restart: async (lab, host) => {
      await stop(lab, host);
      await lab.startHost(host);
    },
    oddities: { 'GET /wines/red': 1, 'GET /wines/#/orders': 2, 'POST /wines/999/orders': 1 },
  };
  const { badRelease, goodRelease, scenario, switched } = everyday(stack);
  return {
    'healthy-release-amid-errors': goodRelease([["['id' => $order]", "['id' => $order, 'wine' => $id]"]]),
    'canary-throws': badRelease(
      'formats a vintage that a third of the wines lack: their pages throw',
      [
        [
          SHOW,
          `$vintages = [1 => new \\DateTime('2019-10-01'), 2 => new \\DateTime('2021-10-01')];
        $vintage = $vintages[$id % 3] ?? null;
        return new JsonResponse(${WINE} + ['vintage' => $vintage->format('Y')]);`,
        ],
      ],
      { only: 'app2' },
    ),
    'release-wrong-url': everyday({ ...stack, hosts: WORKERS }).badRelease(
      "has the carrier's address of the staging environment, whose name is unknown here: no case is shipped",
      [['http://carrier:8000', 'http://carrier.staging.internal:8000']],
      { pick: WORKERS, also: ['dns-failure'], seconds: 61 },
    ),
    'carrier-token-expired': switched({
      fault:
        "the club's token at {culprits} expires: each call of the workers is answered with 401; later renewed",
      pattern: 'tls-auth-failure',
      pick: 'carrier',
      culpritsAccepted: ['carrier', ...WORKERS],
      setUp: edited(['carrier'], 'carrier.php', [
        [
          'echo ',
          `if (file_exists('${SWITCH}')) { http_response_code(401); exit('{"error":"invalid_token"}'); }\necho `,
        ],
      ]),
    }),
    'cache-fills-redis': scenario({
      fault:
        'a job that warms a cache fills {culprits} to its maxmemory with keys that never expire: no message can be queued; later they are deleted',
      pattern: 'memory-exhaustion',
      also: ['limit-reached'],
      pick: 'redis',
      inject: (lab) => {
        redis(lab, 'config', 'set', 'maxmemory', '32mb');
        redis(lab, '-n', '1', 'eval', WARM_UP, '0');
      },
      heal: (lab) => redis(lab, '-n', '1', 'flushdb'),
    }),
    'reports-take-connections': scenario({
      fault:
        'a reporting job opens a connection to {culprits} for each report and closes none: pages and workers get none; later it is ended',
      pattern: 'connection-exhaustion',
      pick: 'db',
      notes: `The job runs on a host without logs; ${APPS.join(' and ')} are its victims.`,
      seconds: 68,
      inject: (lab) => lab.start(lab.host('visitors'), ['bash', '-c', REPORTS], { log: null }),
      heal: (lab) => signal(lab.host('visitors'), 'SIGTERM', 'psql'),
    }),
  };
}
