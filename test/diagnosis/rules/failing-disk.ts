import type { RuleCases } from '../describe-rule.ts';
import { app } from '../everyday-logs.ts';
import { every, service } from '../write-log.ts';

// The cases are written for this test.

const START = 'info "starting server"';
const work = (fromS: number, toS: number): string => every(1, fromS, toS, 'info "request done" "n":#');
const READ_ONLY = 'fatal "open /data/7.seg: read-only file system"';

export const failingDisk: RuleCases = {
  patterns: ['disk-failure'],
  fires: [
    {
      name: 'syncs that fail without a reason',
      pattern: 'disk-full',
      culprits: ['mill'],
      startS: 50,
      logs: { 'mill.log': app('mill', every(2, 50, 56, 'error "failed to fsync 7.seg"')) },
    },
    {
      name: 'a device that fails',
      pattern: 'disk-failure',
      culprits: ['mill'],
      startS: 50,
      logs: { 'mill.log': app('mill', every(2, 50, 56, 'error "write /data/7.seg: input/output error"')) },
    },
    {
      name: 'a file system that turns read-only, before the crash that it brings about',
      pattern: 'disk-failure',
      culprits: ['mill'],
      startS: 50,
      logs: {
        'mill.log': service('mill')(
          `0 ${START}`,
          work(1, 50),
          `50 ${READ_ONLY}`,
          `80 ${START}`,
          work(81, 120),
        ),
      },
    },
  ],
  quiet: [
    {
      name: 'a path that has been read-only since the first start',
      healthy: true,
      logs: {
        'mill.log': service('mill')(
          `0 ${START}`,
          work(1, 120),
          '0.5 error "open /app/cache: read-only file system"',
          '70 error "open /app/cache: read-only file system"',
        ),
      },
    },
    {
      name: 'the error of a device on the socket to another node',
      logs: {
        'mill1.log': app('mill1', every(2, 50, 56, 'warn "readv on mill2 failed (Input/output error)"')),
        'mill2.log': app('mill2'),
      },
    },
    {
      name: 'a container that may not write its settings',
      healthy: true,
      logs: {
        'mill.log': app('mill', every(2, 50, 56, 'warn "open /etc/mill.conf: read-only file system"')),
      },
    },
    {
      name: 'a library that tells a full disk as an I/O error',
      logs: {
        'mill.log': app(
          'mill',
          '49 error "write /data/7.seg: no space left on device"',
          every(2, 50, 56, 'error "commit failed: Input/output error"'),
        ),
      },
    },
    {
      name: 'a folder that was mounted read-only during a planned restart',
      logs: {
        'mill.log': service('mill')(
          `0 ${START}`,
          work(1, 50),
          '50 info "received SIGTERM, shutting down"',
          every(8, 53, 100, START),
          every(8, 53.5, 100, READ_ONLY),
        ),
      },
    },
  ],
};
