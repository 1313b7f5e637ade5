import type { RuleCases } from '../describe-rule.ts';
import { every, service } from '../write-log.ts';

// The cases are written for this test: the logs end while a member that seldom writes is missed.

const members = (complaint: string, own = '') => ({
  ...Object.fromEntries(
    ['kv1', 'kv2'].map((name) => [
      `${name}.log`,
      service(name)(every(5, 0, 90, 'info "snapshot saved"'), complaint),
    ]),
  ),
  'kv3.log': service('kv3')('1 info "snapshot saved"', own),
});
const says = (what: string): string => every(2, 60, 90, `warn "${what}"`);
const TIMED_OUT = says('failed to heartbeat to kv3: read tcp: i/o timeout');

const workers = (lastWords: string) => ({
  'mill1.log': service('mill1')(every(0.2, 0, 200, 'info "sheet pressed"')),
  'mill2.log': service('mill2')(every(0.2, 0, 60, 'info "sheet pressed"'), lastWords),
});

const behindProxy = (error: string) => ({
  ...workers(''),
  'edge.log': service('edge')(
    every(1, 0, 200, 'info "passed on"'),
    every(1, 62, 66, `error "call of mill2: ${error}"`),
  ),
});

export const stillAway: RuleCases = {
  patterns: ['process-pause'],
  fires: [
    {
      name: 'both fellows wait for a member that has no word of them',
      pattern: 'process-pause',
      culprits: ['kv3'],
      startS: 60,
      logs: members(TIMED_OUT),
    },
    {
      name: 'one of two busy workers stops writing',
      pattern: 'process-pause',
      culprits: ['mill2'],
      startS: 60,
      first: false,
      logs: workers(''),
    },
    {
      name: 'a proxy waits in vain for a busy worker that fell silent',
      pattern: 'process-pause',
      culprits: ['mill2'],
      startS: 62,
      logs: behindProxy('connection timed out'),
    },
  ],
  quiet: [
    { name: 'the machine of the silent worker refuses the proxy', logs: behindProxy('connection refused') },
    {
      name: 'the member misses them too',
      logs: members(TIMED_OUT, says('failed to heartbeat to kv1: read tcp: i/o timeout')),
    },
    {
      name: 'there is no route to it',
      logs: members(says('failed to heartbeat to kv3: connect: no route to host')),
    },
    {
      name: 'a caller had long been refused while the node still wrote, and its fellow keeps it as a member',
      logs: {
        'kv1.log': service('kv1')(
          '2 info "node kv3 joined the cluster"',
          every(5, 5, 90, 'info "snapshot saved"'),
        ),
        'kv3.log': service('kv3')('1 info "snapshot saved"\n38 info "drained"\n77 info "image pulled"'),
        'edge.log': service('edge')(
          every(1, 0, 90, 'info "passed on"'),
          every(2, 30, 90, 'error "call of kv3: connection refused"'),
        ),
      },
      healthy: true,
    },
    { name: 'it was stopped', logs: members(TIMED_OUT, '59 info "received SIGTERM, shutting down"') },
    { name: 'a log that ends early and is not missed is no alarm', logs: workers(''), healthy: true },
  ],
};
