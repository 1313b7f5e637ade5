import { supervisor } from '../../../../src/diagnosis/causes/detectors/supervisor.ts';
import type { Logs } from '../../../synthetic/diagnose-logs.ts';
import { app } from '../../../synthetic/routine-logs.ts';
import { atSecond, every, service, syslog } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

const at = (second: number): string => `"${new Date(atSecond(second)).toISOString().replace('.000', '')}"`;
const terminated = (code: number, reason: string, second = 50): string =>
  `terminated:\n        exitCode: ${code}\n        finishedAt: ${at(second)}\n        reason: ${reason}`;
const running = (second: number): string => `running:\n        startedAt: ${at(second)}`;
const BACK_OFF = 'waiting:\n        reason: CrashLoopBackOff';

/** The output of `kubectl get pod -o yaml`. */
const podStatus = (restarts: number, lastState: string, state: string): Logs => ({
  'pod.yaml': `apiVersion: v1
kind: Pod
metadata:
  name: mill-0
status:
  containerStatuses:
  - lastState:
      ${lastState}
    name: mill
    restartCount: ${restarts}
    state:
      ${state}
  podIP: 10.244.1.7
`,
});

/** The output of `kubectl get events -o yaml`. Each event is its second, a space and its message. */
function eventsOf(kind: string, name: string, events: string[]): Logs {
  const items = events.map(
    (event) => `- involvedObject:
    kind: ${kind}
    name: ${name}
  lastTimestamp: ${at(Number.parseInt(event, 10))}
  message: '${event.slice(event.indexOf(' ') + 1)}'
`,
  );
  return { 'events.yaml': `apiVersion: v1\nitems:\n${items.join('')}` };
}

const podEvents = (...events: string[]): Logs => eventsOf('Pod', 'mill-0', events);
const nodeEvents = (...events: [number, string][]): Logs =>
  eventsOf(
    'Node',
    'oak',
    events.map(([second, status]) => `${second} Node oak status is now: ${status}`),
  );
const NO_ROOM = '50 FailedScheduling 0/3 nodes are available: 3 Insufficient memory.';
const PROBE_FAILED = '50 Container mill failed liveness probe, will be restarted';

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

const crash = { pattern: 'node-crash', culprits: ['mill-0'], startS: 50 };
const loop = { ...crash, pattern: 'crash-loop' };

describeDetector(supervisor, {
  fires: [
    {
      name: 'a killed container that its callers know by its address',
      ...crash,
      logs: {
        ...podStatus(1, terminated(137, 'Error'), running(70)),
        'shop.log': app(
          'shop',
          every(1, 50, 70, 'error "dial tcp 10.244.1.7:8080: connect: connection refused"'),
        ),
      },
    },
    {
      name: 'a container that fails its liveness probe once',
      ...crash,
      logs: podEvents(PROBE_FAILED, '52 Started container mill'),
    },
    { name: 'a container in back-off', ...loop, logs: podStatus(4, terminated(1, 'Error'), BACK_OFF) },
    {
      name: 'a container that its probe keeps restarting',
      ...loop,
      logs: podEvents(PROBE_FAILED, '120 Back-off restarting failed container mill'),
    },
    {
      name: 'an OOM-killed container in back-off',
      ...loop,
      pattern: 'memory-exhaustion',
      logs: podStatus(4, terminated(137, 'OOMKilled'), BACK_OFF),
    },
    {
      name: 'an image that cannot be pulled',
      ...loop,
      logs: podEvents('50 Error: ErrImagePull', '90 Error: ImagePullBackOff'),
    },
    { name: 'a pod for which no node has room', ...loop, logs: podEvents(NO_ROOM) },
    {
      name: 'a node that is not ready for minutes',
      ...crash,
      culprits: ['oak'],
      logs: nodeEvents([0, 'NodeReady'], [50, 'NodeNotReady'], [300, 'NodeReady']),
    },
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
    { name: 'a container that has run since its start', logs: podStatus(0, '{}', running(0)) },
    { name: 'a completed job', logs: podStatus(0, '{}', terminated(0, 'Completed')) },
    { name: 'a container that was told to stop', logs: podStatus(1, terminated(143, 'Error'), running(51)) },
    {
      name: 'a start that Kubernetes reports long before the program does',
      logs: { ...podStatus(1, terminated(0, 'Completed', -41), running(-40)), 'mill-0.log': app('mill-0') },
    },
    { name: 'a pod that is scheduled later', logs: podEvents(NO_ROOM, '140 Started container mill') },
    {
      name: 'a pod that logs after its image was pulled',
      logs: {
        ...podEvents('50 Error: ErrImagePull'),
        'mill-0.log': service('mill-0')(every(1, 65, 120, 'info "sold" "n":#')),
      },
    },
    { name: 'a kubelet that starts', logs: nodeEvents([50, 'NodeNotReady'], [60, 'NodeReady']) },
    { name: 'a node that was drained', logs: nodeEvents([0, 'NodeNotSchedulable'], [200, 'NodeNotReady']) },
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
