// Groups of signals that several modules treat alike. A list that one module needs belongs in that module.

import type { Signal } from '../../../catalog/patterns/names.ts';

/** A host answered for a process that is not running. */
export const CONNECTION_CLOSED: readonly Signal[] = ['connection-refused', 'connection-reset'];
/** No answer came in time. */
export const TIMED_OUT: readonly Signal[] = ['connection-timeout', 'request-timeout'];
/** A failure detector gave up on a peer. */
export const PEER_SUSPECTED: readonly Signal[] = ['peer-unreachable', 'member-suspected', 'member-removed'];
/** A node could not be reached, for any reason. */
export const UNREACHABLE: readonly Signal[] = [
  ...CONNECTION_CLOSED,
  ...TIMED_OUT,
  ...PEER_SUSPECTED,
  'no-route',
];
/** A node is reached again. */
export const RECONNECTED: readonly Signal[] = [
  'peer-reachable',
  'connection-established',
  'replication-resumed',
  'member-joined',
];
/** A member has no leader or no majority. */
export const LEADERLESS: readonly Signal[] = [
  'quorum-lost',
  'leader-stepped-down',
  'leader-lost',
  'election-started',
];
/** Something failed, and the record does not say how. */
export const GENERIC_FAILURE: readonly Signal[] = ['retry', 'retries-exhausted', 'request-failed'];
