import type { RuleCases } from '../describe-rule.ts';
import { every, syslog } from '../write-log.ts';

// The cases are written for this test, in the words of systemd.

const journal = (untilS: number, ...blocks: string[]) => ({
  'store1.log': syslog('store1')(
    every(1, 1, untilS, 'store[90]: stored parcel #'),
    '1 store[90]: connected to peer store2',
    '140 systemd[1]: Reloading.',
    ...blocks,
  ),
});
const restarts = (unit: string, toS: number): string =>
  every(0.25, 50, toS, `systemd[1]: ${unit}.service: Scheduled restart job, restart counter is at #.`);
const hangs = (unit: string): string => `50 systemd[1]: ${unit}.service: Watchdog timeout (limit 30s)!`;
const MACHINE = every(20, 3, 140, 'CRON[#]: (root) CMD (debian-sa1 1 1)');

export const supervisedUnits: RuleCases = {
  patterns: ['crash-loop', 'process-pause'],
  fires: [
    {
      name: 'a server that systemd restarts five times in a second',
      pattern: 'crash-loop',
      culprits: ['store1'],
      startS: 50,
      logs: journal(50, restarts('store', 51.2)),
    },
    {
      name: 'a server that no longer feeds its watchdog',
      pattern: 'process-pause',
      culprits: ['store1'],
      startS: 50,
      logs: journal(140, hangs('store')),
    },
  ],
  quiet: [
    {
      name: 'a worker that ends well and is started anew',
      logs: journal(
        140,
        every(20, 40, 130, 'systemd[1]: store.service: Deactivated successfully.'),
        every(20, 40.1, 130, 'systemd[1]: store.service: Scheduled restart job, restart counter is at #.'),
      ),
    },
    {
      name: 'another unit that is restarted again and again',
      logs: journal(140, MACHINE, restarts('mailer', 52)),
    },
    { name: 'another unit that hangs', logs: journal(140, MACHINE, hangs('mailer')) },
  ],
};
