const OF_MEMBERS = [
  'role-primary',
  'role-replica',
  'leader-elected',
  'election-started',
  'failover-started',
  'quorum-lost',
  'quorum-regained',
  'member-joined',
  'member-left',
];

/** Whether one who states these signals takes part in a cluster. */
export function tellsOfMembers(signals: { has(signal: string): boolean }): boolean {
  return OF_MEMBERS.some((signal) => signals.has(signal));
}
