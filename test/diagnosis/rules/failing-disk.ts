import type { RuleCases } from '../describe-rule.ts';
import { app } from '../everyday-logs.ts';
import { every, service } from '../write-log.ts';

// The cases are written for this test.

const START = 'info "starting server"';
const work = (fromS: number, toS: number): string => every(1, fromS, toS, 'info "request done" "n":#');
const READ_ONLY = 'fatal "open /data/7.seg: read-only file system"';

/** Stopped at 50 s and started at 60 s; it says once that it cannot write. */
const restarted = (failsAtS: number): Record<string, string> => ({
  'mill.log': service('mill')(
    `0 ${START}`,
    work(1, 49),
    '50 info "received signal; shutting down"',
    `${failsAtS} error "write /data/7.seg: read-only file system"`,
    `60 ${START}`,
    work(62, 120),
  ),
});

export const failingDisk: RuleCases = {
  patterns: ['disk-failure'],
  fires: [
    {
      name: 'a node that finds as it stops that it cannot write',
      pattern: 'disk-failure',
      culprits: ['mill'],
      startS: 50,
      logs: restarted(50),
    },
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
    { name: 'a folder that is read-only only after a planned restart', logs: restarted(61) },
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
