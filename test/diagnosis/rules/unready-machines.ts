import type { RuleCases } from '../describe-rule.ts';
import { eventsOf } from './kubernetes-events.ts';

// The cases are written for this test, in the words of Kubernetes.

const now = (second: number, status: string): string => `${second} Node oak status is now: ${status}`;
const machine = (...events: string[]) => ({ 'events.yaml': eventsOf('Node', 'oak', ...events) });

export const unreadyMachines: RuleCases = {
  patterns: ['node-crash'],
  fires: [
    {
      name: 'a machine that is not ready for minutes',
      pattern: 'node-crash',
      culprits: ['oak'],
      startS: 50,
      logs: machine(now(0, 'NodeReady'), now(50, 'NodeNotReady'), now(300, 'NodeReady')),
    },
  ],
  quiet: [
    { name: 'a kubelet that starts', logs: machine(now(50, 'NodeNotReady'), now(60, 'NodeReady')) },
    {
      name: 'a machine that was drained',
      logs: machine(now(0, 'NodeNotSchedulable'), now(200, 'NodeNotReady')),
    },
  ],
};
