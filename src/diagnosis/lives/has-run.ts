/** What only a process that has run for a while says: no start begins with it. */
export const HAS_RUN: readonly string[] = [
  'process-stopping',
  'connection-timeout',
  'connection-reset',
  'member-left',
  'pause-noted',
  'leader-stepped-down',
  'leader-lost',
  'replication-broken',
];
