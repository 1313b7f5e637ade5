import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

// The cases are written for this test: three workers of one queue, of which the first ends at 55 s and is started anew.

const START = 'info "starting server"';
const works = (from: number, to: number): string => every(1, from, to, 'info "job done"');
const NO_HEARTBEAT = every(3, 43, 56, 'warn "no heartbeat from the controller"');
const STOPS = '55.1 info "received signal; shutting down"';

const workers = (lastWords: string, others = ''): Logs => ({
  'worker-1.log': service('worker-1')(`0 ${START}`, works(1, 40), lastWords, `80 ${START}`, works(81, 120)),
  'worker-2.log': service('worker-2')(`0 ${START}`, works(1, 120), others),
  'worker-3.log': service('worker-3')(`0 ${START}`, works(1, 120)),
});
/** Workers that write nothing once they have started, and a queue whose log goes on until `queueUntilS`. */
const quietWorkers = (queueUntilS: number): Logs => ({
  'worker-1.log': service('worker-1')(
    `0 ${START}`,
    ...[50, 57, 64].flatMap((s) => [
      `${s} fatal "connect to queue:5672: No route to host"`,
      `${s + 4} ${START}`,
    ]),
  ),
  'worker-2.log': service('worker-2')(`0 ${START}`),
  'queue.log': service('queue')(`0 ${START}`, works(1, queueUntilS)),
  'shop.log': service('shop')(`0 ${START}`, works(1, 120)),
});
const cutOff = { pattern: 'network-partition', culprits: ['worker-1'] };

export const cutOffAndEnded: RuleCases = {
  patterns: ['network-partition'],
  fires: [
    {
      name: 'one worker misses its server and stops',
      logs: workers(`${NO_HEARTBEAT}\n${STOPS}`),
      ...cutOff,
      startS: 43,
    },
    {
      name: 'its last words are that there is no route',
      logs: workers('55 error "Error 113: No route to host"'),
      ...cutOff,
      startS: 40,
    },
    { name: 'its fellow is quiet, and its server runs on', logs: quietWorkers(120), ...cutOff, startS: 50 },
  ],
  quiet: [
    { name: 'a fellow misses the server too', logs: workers(`${NO_HEARTBEAT}\n${STOPS}`, NO_HEARTBEAT) },
    {
      name: 'it misses one heartbeat as it is stopped',
      logs: workers(`55 warn "no heartbeat from the controller"\n${STOPS}`),
    },
    { name: 'its fellow is quiet, and its server has fallen silent', logs: quietWorkers(45) },
    { name: 'it was refused', logs: workers(`${NO_HEARTBEAT}\n54 error "connection refused"\n${STOPS}`) },
  ],
};
