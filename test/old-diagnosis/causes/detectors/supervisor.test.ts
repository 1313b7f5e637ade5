import { supervisor } from '../../../../src/old-diagnosis/causes/detectors/supervisor.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, syslog } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const journal = (untilS: number, ...blocks: string[]): Logs => ({
  'store1.log': syslog('store1')(
    every(1, 1, untilS, 'store[90]: stored parcel #'),
    '1 store[90]: connected to peer store2',
    '140 systemd[1]: Reloading.',
    ...blocks,
  ),
});
const restarts = (unit: string): string =>
  every(0.25, 50, 52, `systemd[1]: ${unit}.service: Scheduled restart job, restart counter is at #.`);
const watchdog = (unit: string): string => `50 systemd[1]: ${unit}.service: Watchdog timeout (limit 30s)!`;
const CRON = every(20, 3, 140, 'CRON[#]: (root) CMD (debian-sa1 1 1)');

const loop = { pattern: 'crash-loop', startS: 50 };

describeDetector(supervisor, {
  fires: [
    {
      name: 'a unit that systemd keeps restarting',
      ...loop,
      culprits: ['store1'],
      logs: journal(50, restarts('store')),
    },
    {
      name: 'a unit that misses its watchdog',
      pattern: 'process-pause',
      culprits: ['store1'],
      startS: 50,
      logs: journal(140, watchdog('store')),
    },
  ],
  quiet: [
    {
      name: 'a worker that exits normally and is started again',
      logs: journal(
        140,
        every(20, 40, 130, 'systemd[1]: store.service: Deactivated successfully.'),
        every(20, 40.1, 130, 'systemd[1]: store.service: Scheduled restart job, restart counter is at #.'),
      ),
    },
    { name: 'another unit that keeps restarting', logs: journal(140, CRON, restarts('mailer')) },
    { name: 'another unit that hangs', logs: journal(140, CRON, watchdog('mailer')) },
  ],
});
