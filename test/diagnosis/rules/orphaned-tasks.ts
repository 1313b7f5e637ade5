import type { RuleCases } from '../describe-rule.ts';
import { starts, task, tasks, workers } from '../worker-logs.ts';
import { every, service } from '../write-log.ts';

// The cases are written for this test.

const restarts = [
  tasks(1, 2, 60),
  task('t9x1', 60),
  '60.4 info "received SIGTERM, shutting down"',
  starts(63),
  tasks(1, 66, 120),
];

export const orphanedTasks: RuleCases = {
  patterns: ['orphaned-task'],
  fires: [
    {
      name: 'nobody takes over what a worker held at its end',
      pattern: 'orphaned-task',
      culprits: ['packer1'],
      startS: 60,
      logs: workers({ 1: restarts }),
    },
  ],
  quiet: [
    {
      name: 'a fellow does whose log is too long to follow',
      logs: workers({
        1: restarts,
        2: [tasks(2, 2, 120), task('t9x1', 70, 71), every(0.05, 1, 120, 'debug "polled"')],
      }),
    },
    {
      name: 'a fellow takes it over',
      logs: workers({ 1: restarts, 2: [tasks(2, 2, 120), task('t9x1', 70, 71)] }),
    },
    {
      name: 'one whose log is missing does, as the dispatcher tells',
      logs: { ...workers({ 1: restarts }), 'desk.log': service('desk')('71 info "closed" "task":"t9x1"') },
    },
    { name: 'its worker lives on', logs: workers({ 1: [tasks(1, 2, 120), task('t9x1', 60.5)] }) },
  ],
};
