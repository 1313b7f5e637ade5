import type { RuleCases } from '../describe-rule.ts';
import { every, service } from '../write-log.ts';

// The cases are written for this test: two sites complain of their uplink and never name it.

const sites = (complaint: string, hub = '', from = 60) => ({
  ...Object.fromEntries(
    ['site1', 'site2'].map((name) => [
      `${name}.log`,
      service(name)(
        every(1, 0, 90, 'info "reading stored"'),
        every(4, from, 90, `warn "uplink: ${complaint}"`),
      ),
    ]),
  ),
  'hub.log': service('hub')('0 info "listening on port 7000"', hub),
});
/** A third site that waits without a word, and a hub that is known as a server or not. */
const withWaiter = (banner: string) => ({
  ...sites('query timed out'),
  'site3.log': service('site3')(every(1, 0, 55, 'info "reading stored"')),
  'hub.log': service('hub')(`0 info "${banner}"`, '0.1 info "listening on port 7000"'),
});
const ofHub = { culprits: ['hub'], startS: 60 };

export const unnamedLoss: RuleCases = {
  patterns: ['node-crash', 'process-pause'],
  fires: [
    {
      name: 'all but a silent one are refused',
      pattern: 'node-crash',
      ...ofHub,
      logs: sites('connection refused'),
    },
    {
      name: 'all but a silent one wait in vain',
      pattern: 'process-pause',
      ...ofHub,
      logs: sites('read: i/o timeout'),
    },
    {
      name: 'a database and one of its clients are silent, the others wait in vain',
      pattern: 'process-pause',
      ...ofHub,
      logs: withWaiter('starting PostgreSQL 15.2'),
    },
  ],
  quiet: [
    { name: 'two are silent, and neither is known as a server', logs: withWaiter('starting hub 15.2') },
    {
      name: 'the silent one serves nobody',
      logs: { ...sites('connection refused'), 'hub.log': service('hub')('0 info "schedule loaded"') },
    },
    { name: 'nobody is silent', logs: sites('connection refused', every(5, 1, 90, 'info "table saved"')) },
    {
      name: 'it was stopped',
      logs: sites('connection refused', '59 info "received SIGTERM, shutting down"'),
    },
    { name: 'they were refused from the first', logs: sites('connection refused', '', 1) },
  ],
};
