import type { RuleCases } from '../describe-rule.ts';
import type { Logs } from '../diagnose-logs.ts';
import { etcd, every } from '../write-log.ts';
import { start, work } from './quorum-loss.ts';

// The cases are written for this test, in etcd's wording.

const late = (from: number, to: number): string =>
  every(4, from, to, 'warn "leader failed to send out heartbeat on time; took too long" "exceeded":"355ms"');
const lost = (i: number, error: string): string =>
  every(3, 105, 140, `warn "failed to reach the peer URL" "error":"dial tcp 10.0.0.${i}:2380: ${error}"`);

/** etcd2 and the two others lose each other from 105 s to 140 s; `own` is what it says of itself. */
function members(own: string, error = 'i/o timeout'): Logs {
  return {
    'etcd1.log': etcd(start(0, 1), work(1, 200), lost(2, error)),
    'etcd2.log': etcd(start(0, 2), work(1, 200), lost(1, error), lost(3, error), own),
    'etcd3.log': etcd(start(0, 3), work(1, 200), lost(2, error)),
  };
}

export const heldUp: RuleCases = {
  patterns: ['process-pause'],
  fires: [
    {
      name: 'a member is late by its own word before the others lose it, and meanwhile',
      logs: members(late(100, 130)),
      pattern: 'process-pause',
      culprits: ['etcd2'],
      startS: 100,
      withinS: 1,
    },
  ],
  quiet: [
    { name: 'it is late only once it is lost', logs: members(late(110, 130)) },
    { name: 'it was late only before', logs: members(late(94, 102)) },
    { name: 'no route leads to it', logs: members(late(100, 130), 'connect: no route to host') },
  ],
};
