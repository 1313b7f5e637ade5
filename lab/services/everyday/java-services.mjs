// Everyday incidents of the system `java-services`.
import { planned } from '../../faults.mjs';
import { deploy } from '../deploys.mjs';
import { APPS } from '../sites/site.mjs';
import { causing, compiled, everyday, reloadNginx, SWITCH, startJob } from './shared.mjs';

const QUOTED = 'log.info("Quoted';
const CREATED = 'log.info("Created rental';
const LIMIT = 'limit_req_zone $server_name zone=clients:1m rate=1r\\/s; limit_req zone=clients;';
const MIGRATION = [
  'alter table rentals add column insured boolean default false',
  'select pg_sleep(10)',
  'create index concurrently on rentals (car_id)',
  'select pg_sleep(10)',
  'update rentals set insured = price > 70',
  'vacuum analyze',
  'checkpoint',
];

export function everydayScenarios(folder, build) {
  const { badRelease, changedInDatabase, having, scenario, switched } = everyday({
    file: 'Application.java',
    pack: compiled(folder, build),
    restart: (lab, host, isNew) => deploy(lab, host, isNew ? { RELEASE: '1.8.1' } : {}),
    oddities: { 'GET /cars?page=last': 1, 'POST /rentals?car=999': 1, 'GET /car/#': 2 },
  });
  return {
    'healthy-migration': scenario(
      planned(
        'a migration adds a column and an index and fills them, amid everyday exceptions and client errors',
        (lab) => startJob(lab, 'rentals', MIGRATION),
        { seconds: 61 },
      ),
    ),
    'release-before-migration': badRelease(
      'reads a column whose migration has not run: each list of cars fails',
      [['select * from cars', 'select id, model, seats from cars']],
      { culpritsAccepted: [...APPS, 'db'], ...causing('version-skew') },
    ),
    'release-caches-without-bound': badRelease(
      'keeps 5 MB for each rental in a cache without a bound, until the heaps are full',
      [[CREATED, `for (int i = 0; i < 80; i++) previews.add(new byte[64_000]);\n    ${CREATED}`]],
      { seconds: 85, ...causing('memory-exhaustion', 'memory-leak') },
    ),
    'pricing-slow': switched({
      fault: '{culprits} takes 2 to 8 s for each answer: half of them come after the timeout of its callers',
      pattern: 'latency-spike',
      also: ['cascading-failure'],
      pick: 'pricing',
      setUp: having(
        ['pricing'],
        [
          [
            QUOTED,
            `if (new java.io.File("${SWITCH}").exists())
      java.util.concurrent.locks.LockSupport.parkNanos((long) (2e9 + 6e9 * Math.random()));
    ${QUOTED}`,
          ],
        ],
      ),
    }),
    'grant-revoked': changedInDatabase(
      'rentals',
      'revoke insert on rentals from rentals',
      'grant insert on rentals to rentals',
      {
        fault:
          "a clean-up of roles on {culprits} takes away the applications' right to add rentals; later granted again",
        pattern: 'tls-auth-failure',
        also: ['faulty-release'],
      },
    ),
    'proxy-limits-everybody': scenario({
      fault:
        'nginx on {culprits} is reloaded with a rate limit meant for each client, which counts all of them together: half of the requests are refused; later taken back',
      pattern: 'faulty-release',
      also: ['limit-reached'],
      pick: 'www',
      inject: (lab) => reloadNginx(lab, 'upstream app', `${LIMIT} upstream app`),
      heal: (lab) => reloadNginx(lab, LIMIT, ''),
    }),
  };
}
