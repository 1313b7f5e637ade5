import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

// The cases are written for this test: two balancers miss a resolver that seldom writes.

const misses = (words: string): string =>
  [
    every(1, 0, 120, 'info "query passed on"'),
    every(2, 43, 70, `error "${words}"`),
    '70.5 info "connected to resolver-1"',
  ].join('\n');

/** The resolver is silent from 30 s to 70 s, and then writes `waking`. */
const lost = (waking: string, words = 'resolver-1 is not responding'): Logs => ({
  'edge-1.log': service('edge-1')(misses(words)),
  'edge-2.log': service('edge-2')(misses(words)),
  'resolver-1.log': service('resolver-1')(
    '0 info "zones loaded"',
    '30 info "zone refreshed"',
    waking,
    '119 info "zone refreshed"',
  ),
});
const BACKLOG = every(0.01, 70, 70.12, 'info "notification taken" "n":#');

export const wokeToBacklog: RuleCases = {
  patterns: ['process-pause'],
  fires: [
    {
      name: 'one that did not answer works off much at once',
      logs: lost(BACKLOG),
      pattern: 'process-pause',
      culprits: ['resolver-1'],
      startS: 43,
    },
  ],
  quiet: [
    { name: 'its work comes bit by bit', logs: lost(every(1, 70, 82, 'info "notification taken" "n":#')) },
    { name: 'its machine took no connections', logs: lost(BACKLOG, 'dial tcp resolver-1:53: i/o timeout') },
    {
      name: 'what it writes at once is its goodbye',
      logs: lost(`69.99 info "received signal; shutting down"\n${BACKLOG}`),
    },
  ],
};
