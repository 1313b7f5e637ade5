// Pacemaker on Corosync: the incidents of its own runbook.
import { signal } from '../network.mjs';
import { incident, runbookOf, sh } from '../runbook.mjs';
import { system as pacemaker } from './pacemaker.mjs';

export const system = runbookOf(pacemaker, {
  'started-by-hand': incident(
    'pcmk2',
    'split-brain',
    'the service, which runs on pcmk1, is started by hand on {culprits} too; a probe finds it active on both',
    {
      also: ['task-double-claim', 'state-divergence'],
      culpritsAccepted: ['pcmk1', 'pcmk2'],
      before: 8,
      seconds: 14,
      inject: (_lab, [host]) =>
        sh(host, 'crm_resource -r shop --force-start --force; crm_resource --refresh'),
    },
  ),
  'daemon-keeps-dying': incident(
    'pcmk2',
    'crash-loop',
    'the controller daemon of {culprits} is killed five times, and each time started again by Pacemaker',
    {
      also: ['node-crash', 'membership-flapping'],
      before: 8,
      seconds: 3,
      inject: async (lab, [host]) => {
        for (let i = 0; i < 5; i += 1) {
          signal(host, 'SIGKILL', 'pacemaker-controld');
          await lab.sleep(5);
        }
      },
    },
  ),
});
