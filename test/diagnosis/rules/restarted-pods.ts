import type { RuleCases } from '../describe-rule.ts';
import { app } from '../everyday-logs.ts';
import { atSecond, every } from '../write-log.ts';

// The cases are written for this test, in the layout of kubectl.

const at = (second: number): string => `"${new Date(atSecond(second)).toISOString().replace('.000', '')}"`;
const ended = (code: number, reason: string, second = 50): string =>
  `terminated:\n        exitCode: ${code}\n        finishedAt: ${at(second)}\n        reason: ${reason}`;
const running = (second: number): string => `running:\n        startedAt: ${at(second)}`;
const BACKS_OFF = 'waiting:\n        reason: CrashLoopBackOff';

const pod = (restarts: number, last: string, state: string): string => `apiVersion: v1
kind: Pod
metadata:
  name: mill-0
status:
  containerStatuses:
  - lastState:
      ${last}
    name: mill
    restartCount: ${restarts}
    state:
      ${state}
  podIP: 10.244.1.7
`;
const refused = every(1, 50, 70, 'error "dial tcp 10.244.1.7:8080: connect: connection refused"');

export const restartedPods: RuleCases = {
  patterns: ['node-crash', 'crash-loop', 'memory-exhaustion'],
  fires: [
    {
      name: 'a container that was killed, which its callers know by its address',
      pattern: 'node-crash',
      culprits: ['mill-0'],
      startS: 50,
      logs: { 'pod.yaml': pod(1, ended(137, 'Error'), running(70)), 'shop.log': app('shop', refused) },
    },
    {
      name: 'a container whose restarts are held back',
      pattern: 'crash-loop',
      culprits: ['mill-0'],
      startS: 50,
      logs: { 'pod.yaml': pod(4, ended(1, 'Error'), BACKS_OFF) },
    },
    {
      name: 'a container that was killed for its memory, of which its log says nothing',
      pattern: 'memory-exhaustion',
      culprits: ['mill-0'],
      startS: 50,
      logs: { 'pod.yaml': pod(4, ended(137, 'OOMKilled'), BACKS_OFF), 'mill-0.log': app('mill-0') },
    },
  ],
  quiet: [
    { name: 'a container that has run since its start', logs: { 'pod.yaml': pod(0, '{}', running(0)) } },
    { name: 'a job that is done', logs: { 'pod.yaml': pod(0, '{}', ended(0, 'Completed')) } },
    {
      name: 'a container that was told to stop',
      logs: { 'pod.yaml': pod(1, ended(143, 'Error'), running(51)) },
    },
    {
      name: 'a start that Kubernetes tells long before the program says so',
      logs: { 'pod.yaml': pod(1, ended(0, 'Completed', -41), running(-40)), 'mill-0.log': app('mill-0') },
    },
  ],
};
