import { dns } from '../../../../src/old-diagnosis/causes/detectors/dns.ts';
import { app } from '../../../synthetic/routine-logs.ts';
import { restart } from '../../../synthetic/shops.ts';
import { every, service } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const noAnswer = (name: string): string => `error "call failed: getaddrinfo EAI_AGAIN ${name}"`;
const noSuchHost = (name: string): string =>
  `error "dial tcp: lookup ${name} on 127.0.0.11:53: no such host"`;
const timeout = (name: string): string => `error "dial tcp ${name}:8080: i/o timeout"`;

/** A service that stops gracefully at second 50 and starts again at second 80. */
const stoppedStock = service('stock')(
  '0 info "starting server"\n0.5 info "listening on port 8080"',
  every(1, 1, 50, 'info "request done" "n":#'),
  '50 info "received SIGTERM, shutting down"',
  '80 info "starting server"\n80.5 info "listening on port 8080"',
  every(1, 81, 120, 'info "request done" "n":#'),
);

describeDetector(dns, {
  fires: [
    {
      name: 'one client whose lookups fail',
      pattern: 'dns-failure',
      culprits: ['api'],
      startS: 50,
      logs: { 'api.log': app('api', every(2, 50, 80, noAnswer('stock'))), 'stock.log': app('stock') },
    },
    {
      name: 'no node, if several clients lose their resolver at once',
      pattern: 'dns-failure',
      culprits: [],
      startS: 50,
      logs: {
        'api.log': app('api', every(2, 50, 80, noAnswer('stock'))),
        'billing.log': app('billing', every(2, 53, 80, noAnswer('ledger'))),
      },
    },
    {
      name: 'the running service whose name several clients no longer find',
      pattern: 'dns-failure',
      culprits: ['stock'],
      startS: 50,
      logs: {
        'api.log': app('api', every(2, 50, 80, noSuchHost('stock'))),
        'billing.log': app('billing', every(2, 53, 80, noSuchHost('stock'))),
        'stock.log': app('stock'),
      },
    },
    {
      name: 'failed lookups that precede a loss of contact',
      pattern: 'dns-failure',
      culprits: ['api'],
      startS: 50,
      logs: {
        'api.log': app('api', every(2, 50, 90, noAnswer('stock')), every(2, 58, 90, timeout('stock'))),
        'stock.log': app('stock'),
      },
    },
    {
      name: 'lookups that fail from a restart on',
      pattern: 'dns-failure',
      culprits: ['api'],
      startS: 52,
      logs: {
        'api.log': app('api', restart(50), every(5, 52, 90, noAnswer('stock'))),
        'stock.log': app('stock'),
      },
    },
    {
      name: 'one line without a timestamp',
      pattern: 'dns-failure',
      startS: undefined,
      logs: { 'job.log': 'java.net.UnknownHostException: db.internal\n' },
    },
  ],
  quiet: [
    {
      name: 'one failed lookup',
      healthy: true,
      logs: { 'api.log': app('api', `50 ${noAnswer('stock')}`), 'stock.log': app('stock') },
    },
    {
      name: 'lookups of a container that is stopped',
      logs: { 'api.log': app('api', every(2, 51, 80, noSuchHost('stock'))), 'stock.log': stoppedStock },
    },
    {
      name: 'lookups of a node that had already lost contact',
      logs: {
        'api.log': app('api', every(2, 40, 80, timeout('stock')), every(5, 55, 80, noAnswer('stock'))),
        'stock.log': app('stock'),
      },
    },
    {
      name: 'lookups of a service that has not started yet',
      healthy: true,
      logs: { 'api.log': app('api', every(1, 1, 5, noSuchHost('stock'))), 'stock.log': app('stock') },
    },
    {
      name: 'an update check that fails at every start',
      healthy: true,
      logs: {
        'api.log': app(
          'api',
          `1 ${noAnswer('updates.example.com')}`,
          restart(60),
          `62 ${noAnswer('updates.example.com')}`,
        ),
      },
    },
  ],
});
