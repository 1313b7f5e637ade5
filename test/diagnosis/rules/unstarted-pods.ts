import type { RuleCases } from '../describe-rule.ts';
import { every, service } from '../write-log.ts';
import { eventsOf } from './kubernetes-events.ts';

// The cases are written for this test, in the words of Kubernetes.

const NO_ROOM = '50 FailedScheduling 0/3 nodes are available: 3 Insufficient memory.';
const pod = (...events: string[]) => ({ 'events.yaml': eventsOf('Pod', 'mill-0', ...events) });

export const unstartedPods: RuleCases = {
  patterns: ['crash-loop'],
  fires: [
    {
      name: 'an image that cannot be had',
      pattern: 'crash-loop',
      culprits: ['mill-0'],
      startS: 50,
      logs: pod('50 Error: ErrImagePull', '90 Error: ImagePullBackOff'),
    },
    {
      name: 'a pod for which no machine has room',
      pattern: 'crash-loop',
      culprits: ['mill-0'],
      startS: 50,
      logs: pod(NO_ROOM),
    },
  ],
  quiet: [
    {
      name: 'a pod that is placed when a machine has been added',
      logs: pod(NO_ROOM, '140 Started container mill'),
    },
    {
      name: 'a pod that writes its log afterwards, where only the warnings were fetched',
      logs: {
        ...pod('50 Error: ErrImagePull'),
        'mill-0.log': service('mill-0')(every(1, 65, 120, 'info "sold" "n":#')),
      },
    },
    {
      name: 'an image that comes at the second try',
      logs: pod('50 Error: ErrImagePull', '65 Started container mill'),
    },
  ],
};
