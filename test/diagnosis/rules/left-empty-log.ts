import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

// The cases are written for this test: two directory servers try a third, whose log was handed over empty.

const TRIES = every(3, 1, 60, 'error "ldap://ldap-3:389 is not responding"');

function members(said: string, start = '0 info "starting server"'): Logs {
  const member = (name: string): string => service(name)(start, every(1, 1, 60, 'info "entry added"'), said);
  return { 'ldap-1.log': member('ldap-1'), 'ldap-2.log': member('ldap-2'), 'ldap-3.log': '' };
}

export const leftEmptyLog: RuleCases = {
  patterns: ['node-crash'],
  fires: [
    {
      name: 'a member with an empty log is tried in vain from the start',
      logs: members(TRIES),
      pattern: 'node-crash',
      culprits: ['ldap-3'],
      startS: 1,
    },
  ],
  quiet: [
    {
      name: 'it is missed only at the start, and nobody tells when one has come',
      logs: members(every(3, 1, 12, 'error "ldap://ldap-3:389 is not responding"')),
    },
    {
      name: 'it is missed only from a later time on',
      logs: members(every(3, 31, 60, 'error "ldap://ldap-3:389 is not responding"')),
    },
    { name: 'nobody misses it: its log was lost', logs: members(''), healthy: true },
    {
      name: 'it comes',
      logs: members('1 error "failed to connect to ldap-3:389"\n4 info "connected to ldap-3:389"'),
      healthy: true,
    },
    { name: 'the logs begin amid the lives of its fellows', logs: members(TRIES, '') },
  ],
};
