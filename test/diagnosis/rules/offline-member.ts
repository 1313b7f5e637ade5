import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

// Three workers take tasks from a queue whose log is missing.

const NO_ANSWER = 'warn "result not handed in: network error, timeout expired"';
const NO_ROUTE = 'error "OSError: [Errno 113] No route to host"';
const back = '90 info "store starting"\n90.5 info "recovering after an unclean shutdown"';
const worker = (name: string, ...trouble: string[]): string =>
  service(name)('0 info "worker starting"', every(1, 1, 120, 'info "task done" "n":#'), ...trouble);

/** What each of the workers tells beside its work. */
function workers(...trouble: string[]): Logs {
  return Object.fromEntries(
    trouble.map((told, i) => [
      `worker-${i + 1}.log`,
      worker(`worker-${i + 1}`, ...(told === '' ? [] : [told])),
    ]),
  );
}

export const offlineMember: RuleCases = {
  patterns: ['network-partition', 'asymmetric-partition'],
  fires: [
    {
      name: 'a server without fellows finds no route to what it calls, while every other node works',
      pattern: 'network-partition',
      culprits: ['desk'],
      startS: 50,
      logs: {
        'desk.log': worker('desk', every(4, 50, 80, NO_ROUTE)),
        'store.log': worker('store'),
      },
    },
    {
      name: 'one worker of three gets no answer, and does not say from whom',
      pattern: 'network-partition',
      culprits: ['worker-2'],
      startS: 50,
      logs: {
        ...workers('', '', ''),
        'worker-2.log': service('worker-2')(
          '0 info "worker starting"',
          every(1, 1, 49, 'info "task done" "n":#'),
          every(4, 50, 80, NO_ANSWER),
          every(1, 82, 120, 'info "task done" "n":#'),
        ),
      },
    },
    {
      name: 'one worker of three works on, and waits in vain for an answer now and then',
      pattern: 'asymmetric-partition',
      culprits: ['worker-2'],
      startS: 50,
      logs: workers('', every(4, 50, 80, NO_ANSWER), ''),
    },
  ],
  quiet: [
    {
      name: 'a server without fellows finds no route while another node is dead',
      logs: {
        'desk.log': worker('desk', every(4, 50, 80, NO_ROUTE)),
        'store.log': service('store')('0 info "store starting"', every(1, 1, 48, 'info "sold" "n":#'), back),
      },
    },
    {
      name: 'all workers get none: it is not one of them',
      logs: workers(...[1, 2, 3].map((s) => every(4, 50 + s, 80, NO_ANSWER))),
    },
    { name: 'one gets no answer once', logs: workers('', `50 ${NO_ANSWER}`, '') },
    {
      name: 'one is refused meanwhile: somebody answers it',
      logs: {
        ...workers('', '', ''),
        'worker-2.log': worker(
          'worker-2',
          every(4, 50, 80, NO_ANSWER),
          every(4, 51, 80, 'warn "invalid credentials"'),
        ),
      },
    },
    {
      name: 'one gets no answer while a fellow is restarted in order: that may be whom it calls',
      logs: {
        ...workers('', every(2, 50, 56, NO_ANSWER), ''),
        'worker-3.log': service('worker-3')(
          '0 info "worker starting"',
          every(1, 1, 48, 'info "task done" "n":#'),
          '49 info "received SIGTERM, shutting down"',
          '57 info "worker starting"',
          every(1, 58, 120, 'info "task done" "n":#'),
        ),
      },
    },
    { name: 'one of two', logs: workers('', every(4, 50, 80, NO_ANSWER)) },
  ],
};
