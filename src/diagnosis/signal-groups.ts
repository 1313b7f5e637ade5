// Signals that several rules read alike. A list that only one rule needs stands with that rule.

/** What others say of a node that does not answer, or refuses. */
export const UNREACHABLE = [
  'peer-unreachable',
  'connection-refused',
  'connection-reset',
  'connection-timeout',
  'no-route',
  'request-timeout',
  'member-suspected',
  'member-removed',
];
/** What a machine answers for a process that has ended. */
export const CLOSED = ['connection-refused', 'connection-reset'];
/** What is said of one that gives no answer at all. */
export const WAITED = ['connection-timeout', 'request-timeout'];
/** Or that no way leads to it. */
export const WAITED_OR_UNROUTED = [...WAITED, 'no-route'];
/** Or, with no reason given, that it is out of reach. */
export const NO_ANSWER = [...WAITED_OR_UNROUTED, 'peer-unreachable'];
/** What tells that the other end answers, or that the trouble has another name. */
export const ANSWERED = ['connection-refused', 'tls-failure', 'auth-failure', 'dns-failure'];
/** What a failure detector says; a request that times out may have waited for another. */
export const GIVEN_UP = ['peer-unreachable', 'member-suspected', 'member-removed'];
/** What members say that lack a leader, or a majority. */
export const UNREST = ['quorum-lost', 'leader-stepped-down', 'leader-lost', 'election-started'];

/** What says that two are connected, or are members of one group. */
export const LINKED = ['peer-reachable', 'connection-established', 'member-joined'];
/** What is said of one whose answer has come. Members are also said to join whom only the settings name. */
export const MET = ['peer-reachable', 'connection-established', 'replication-resumed'];
/** What says that another is reached again, in whatever way. */
export const BACK = [...MET, 'member-joined'];

/** Work fails at what it is given, and would at the next try: to give it up is no timeout, and adds no load. */
export const UNFIT_INPUT = ['program-error', 'unreadable-data'];

/** What says that there was no connection: then the callee is away, not slow. */
export const NO_CONNECTION = [
  'connection-timeout',
  'connect-unanswered',
  'connection-refused',
  'connection-reset',
  'no-route',
  'dns-failure',
  'pool-exhausted',
  'lock-wait',
];
