import { authentication } from '../../../../src/old-diagnosis/causes/detectors/authentication.ts';
import { app, checkpoints, postgresStart } from '../../../synthetic/routine-logs.ts';
import { restart } from '../../../synthetic/shops.ts';
import { every, postgres, syslog } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const database = (...blocks: string[]): string => postgres(812)(postgresStart, checkpoints, ...blocks);
const WRONG_PASSWORD = 'FATAL:  password authentication failed for user "shop"';
const LOGIN_FAILED = 'error "cannot connect to postgres:5432: password authentication failed for user shop"';
const expired = (name: string): string =>
  `error "call to ${name}:8443 failed: x509: certificate has expired or is not yet valid"`;

describeDetector(authentication, {
  fires: [
    {
      name: 'the client whose password is wrong',
      pattern: 'tls-auth-failure',
      culprits: ['api1'],
      startS: 50,
      logs: {
        'postgres.log': database(every(2, 50, 80, WRONG_PASSWORD)),
        'api1.log': app('api1', every(2, 50, 80, LOGIN_FAILED)),
        'api2.log': app('api2'),
      },
    },
    {
      name: 'the server whose certificate all callers reject',
      pattern: 'tls-auth-failure',
      culprits: ['stock'],
      startS: 50,
      logs: {
        'stock.log': app('stock'),
        'api.log': app('api', every(2, 50, 80, expired('stock'))),
        'billing.log': app('billing', every(2, 51, 80, expired('stock'))),
      },
    },
    {
      name: 'the server whose certificate its only caller rejects',
      pattern: 'tls-auth-failure',
      culprits: ['stock'],
      startS: 50,
      logs: { 'stock.log': app('stock'), 'api.log': app('api', every(2, 50, 80, expired('stock'))) },
    },
    {
      name: 'the node that restarted just before a server rejects an unnamed client',
      pattern: 'tls-auth-failure',
      culprits: ['api'],
      startS: 52,
      logs: {
        'postgres.log': database(every(2, 52, 90, WRONG_PASSWORD)),
        'api.log': app('api', restart(50)),
        'billing.log': app('billing'),
      },
    },
    {
      name: 'one line without a timestamp',
      pattern: 'tls-auth-failure',
      startS: undefined,
      logs: { 'job.log': 'x509: certificate signed by unknown authority\n' },
    },
    {
      name: 'a client that keeps lacking a permission',
      pattern: 'tls-auth-failure',
      startS: 50,
      logs: { 'postgres.log': database(every(1, 50, 90, 'ERROR:  permission denied for table orders')) },
    },
  ],
  quiet: [
    {
      name: 'a mistyped password',
      healthy: true,
      logs: { 'postgres.log': database(every(3, 50, 55, WRONG_PASSWORD)), 'api.log': app('api') },
    },
    {
      name: 'logins that fail until the user is created at startup',
      healthy: true,
      logs: {
        'postgres.log': database(every(1, 1, 8, WRONG_PASSWORD)),
        'api.log': app('api', every(1, 1, 8, LOGIN_FAILED)),
      },
    },
    {
      name: 'password guessing from the internet',
      healthy: true,
      logs: {
        'auth.log': syslog('gate')(
          every(5, 1, 120, 'CRON[#]: (root) CMD (run-parts /etc/cron.hourly)'),
          every(2, 50, 80, 'sshd[81#]: Failed password for root from 185.220.101.# port 52144 ssh2'),
        ),
      },
    },
    {
      name: 'handshakes that fail while their server restarts',
      healthy: true,
      logs: {
        'stock.log': app('stock', restart(50)),
        'api.log': app('api', every(0.3, 50, 52, 'warn "TLS handshake with stock:8443 failed"')),
      },
    },
    {
      name: 'a few denied queries',
      healthy: true,
      logs: { 'postgres.log': database(every(9, 50, 90, 'ERROR:  permission denied for table orders')) },
    },
  ],
});
