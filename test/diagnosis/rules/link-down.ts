import type { RuleCases } from '../describe-rule.ts';
import { every, syslog } from '../write-log.ts';

// The cases are written for this test, in the wording of keepalived and of the kernel.

const machine = (...blocks: string[]) => ({
  'gate1.log': syslog('gate1')(every(5, 0, 150, 'haproxy[12]: checked # servers'), ...blocks),
});
const DOWN = 'Keepalived_vrrp[63]: Netlink reports eth0 down';
const UP = 'Keepalived_vrrp[63]: Netlink reports eth0 up';

export const linkDown: RuleCases = {
  patterns: ['network-partition', 'membership-flapping'],
  fires: [
    {
      name: 'a machine whose link is down, which nobody else tells',
      pattern: 'network-partition',
      culprits: ['gate1'],
      startS: 60,
      logs: machine(`60 ${DOWN}`, `85 ${UP}`),
    },
    {
      name: 'a link that goes down four times',
      pattern: 'membership-flapping',
      culprits: ['gate1'],
      startS: 60,
      logs: machine(every(14, 60, 110, DOWN), every(14, 67, 117, UP)),
    },
  ],
  quiet: [
    {
      name: 'a link that comes up as the machine boots',
      healthy: true,
      logs: machine(`1 ${DOWN}`, `4 ${UP}`),
    },
    {
      name: 'the link of an empty disk slot',
      healthy: true,
      logs: machine('60 kernel: ata2: SATA link down (SStatus 0 SControl 300)'),
    },
  ],
};
