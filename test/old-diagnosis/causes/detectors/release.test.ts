import { release } from '../../../../src/old-diagnosis/causes/detectors/release.ts';
import { app, checkpoints, postgresStart } from '../../../synthetic/routine-logs.ts';
import { restart, shopsWith, THROWN } from '../../../synthetic/shops.ts';
import { every, postgres, service } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const database = (...blocks: string[]): string => postgres(812)(postgresStart, checkpoints, ...blocks);
const NO_COLUMN = 'column orders.gift_note does not exist';
const UNPARSABLE = 'error "JSONDecodeError: Expecting value: line 1 column 1 (char 0)"';

/** A restart at a second, with an error every second from then on. */
const failsSince = (s: number, error: string): string => `${restart(s)}\n${every(1, s + 3, 120, error)}`;

const pod = (name: string, fromS: number, toS: number, ...blocks: string[]) => ({
  [`${name}.log`]: service(name)(
    `${fromS} info "starting server"\n${fromS + 0.5} info "listening on port 8080"`,
    every(1, fromS + 1, toS, 'info "order taken" "n":#'),
    ...blocks,
  ),
});

describeDetector(release, {
  fires: [
    {
      name: 'one instance that throws since its restart',
      pattern: 'faulty-release',
      culprits: ['shop-2'],
      startS: 51,
      logs: shopsWith(['', failsSince(50, THROWN), '']),
    },
    {
      name: 'each instance throws from its own restart on',
      pattern: 'faulty-release',
      culprits: ['shop-1', 'shop-2'],
      startS: 51,
      logs: shopsWith([failsSince(50, THROWN), failsSince(62, THROWN)]),
    },
    {
      name: 'an error in unknown words since a restart',
      pattern: 'faulty-release',
      culprits: ['shop-1'],
      startS: 51,
      logs: shopsWith([failsSince(50, 'error "no tariff for zone 7"'), '']),
    },
    {
      name: 'errors since a configuration reload',
      pattern: 'faulty-release',
      culprits: ['shop-1'],
      startS: 50,
      logs: shopsWith([`50 info "configuration reloaded"\n${every(1, 52, 120, THROWN)}`, '']),
    },
    {
      name: 'the pods of a new template',
      pattern: 'faulty-release',
      culprits: ['shop-7f9c8d6b5-x2k4q'],
      startS: 50,
      logs: {
        ...pod('shop-5d4b9c7f8-m8z2p', 0, 120),
        ...pod('shop-7f9c8d6b5-x2k4q', 50, 120, every(1, 53, 120, THROWN)),
      },
    },
    {
      name: 'a release that came before its migration',
      pattern: 'version-skew',
      culprits: ['shop-1'],
      startS: 51,
      logs: {
        ...shopsWith([failsSince(50, `error "${NO_COLUMN}"`), '']),
        'postgres.log': database(every(1, 53, 120, `ERROR:  ${NO_COLUMN}`)),
      },
    },
    {
      name: 'the restarted service whose output another can no longer parse',
      pattern: 'version-skew',
      culprits: ['pricing'],
      startS: 51,
      logs: {
        'pricing.log': app('pricing', restart(50)),
        'billing.log': app('billing', every(1, 53, 120, UNPARSABLE)),
      },
    },
    {
      name: 'queries that stop matching the schema without a restart',
      pattern: 'version-skew',
      culprits: ['api'],
      startS: 50,
      logs: {
        'api.log': app('api', every(1, 50, 90, `error "${NO_COLUMN}"`)),
        'postgres.log': database(every(1, 50, 90, `ERROR:  ${NO_COLUMN}`)),
      },
    },
    {
      name: 'a peer with an incompatible protocol version',
      pattern: 'version-skew',
      culprits: ['worker2'],
      startS: 50,
      logs: {
        'master.log': app(
          'master',
          every(3, 50, 90, 'error "incompatible protocol version" "peer":"worker2"'),
        ),
        'worker2.log': app('worker2'),
      },
    },
  ],
  quiet: [
    { name: 'a rolling restart', healthy: true, logs: shopsWith([restart(50), restart(62), restart(74)]) },
    {
      name: 'errors only while an instance warms up',
      logs: shopsWith([`${restart(50)}\n${every(0.5, 52, 57, THROWN)}`, '']),
    },
    {
      name: 'errors that were there before the restart',
      logs: shopsWith([`${restart(50)}\n${every(1, 2, 49, THROWN)}\n${every(1, 53, 120, THROWN)}`, '']),
    },
    {
      name: 'errors that begin long after the restart',
      logs: shopsWith([`${restart(30)}\n${every(1, 80, 120, THROWN)}`, '']),
    },
    {
      name: 'errors of a client after its database restarts',
      logs: {
        'postgres.log': database(
          '50 LOG:  received fast shutdown request\n50.5 LOG:  database system is shut down',
          '52 LOG:  starting PostgreSQL 15.4 on x86_64-pc-linux-gnu',
        ),
        'api.log': app('api', every(1, 53, 120, THROWN)),
      },
    },
    {
      name: 'one mistyped query',
      healthy: true,
      logs: { 'postgres.log': database(`50 ERROR:  ${NO_COLUMN}`), 'api.log': app('api') },
    },
  ],
});
