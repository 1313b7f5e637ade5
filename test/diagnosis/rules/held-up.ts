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

const KINDS = [
  'warn "lost TCP streaming connection with remote peer"',
  'info "is starting a new election at term 3"',
  'info "lost leader 83bf7cf36e75db0e at term 3"',
  'warn "timed out waiting for read index response"',
  'warn "stepped down to follower since quorum is not active"',
];

/** Complaints of five kinds, each `laterS` further on in its tenth of a second than the one before. */
const complaints = (laterS: number): string =>
  KINDS.map((kind, i) => `${106.3 + 6 * i + laterS * i} ${kind}`).join('\n');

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
    {
      name: 'all that a member writes while it is lost falls on one phase of the period of CPU quotas',
      logs: members(complaints(0.002)),
      pattern: 'process-pause',
      culprits: ['etcd2'],
      startS: 105,
    },
  ],
  quiet: [
    { name: 'it writes at any time', logs: members(complaints(0.021)) },
    { name: 'it is late only once it is lost', logs: members(late(110, 130)) },
    { name: 'it was late only before', logs: members(late(94, 102)) },
    { name: 'no route leads to it', logs: members(late(100, 130), 'connect: no route to host') },
  ],
};
