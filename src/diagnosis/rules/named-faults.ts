import { toldMs } from '../absences/told-duration.ts';
import { withCallBeforeEnds } from '../absences/with-call-before-ends.ts';
import { isReported, type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis } from '../hypothesis.ts';
import { LONGEST_BACK_OFF_MS } from '../lives/starts-in-vain.ts';
import { isNotice, type StatedFault, statedFaults } from '../stated-fault.ts';

/** Faults that some software names by itself, with no more to reason about than who says so, how often and when. */
const FAULTS: readonly StatedFault[] = [
  {
    pattern: 'concurrent-update-conflict',
    signals: ['conflict'],
    atLeast: 5,
    strength: [0.45, 0.85],
    title: (who) => `concurrent updates conflict on ${who}`,
  },
  {
    pattern: 'data-corruption',
    signals: ['data-corruption'],
    atLeast: 1,
    strength: [0.68, 0.9],
    title: (who) => `stored data on ${who} is corrupt`,
    // What a node mends by itself it tells as news.
    unless: isNotice,
    always: true,
    calmMs: LONGEST_BACK_OFF_MS,
  },
  {
    pattern: 'hot-spot',
    signals: ['hot-shard'],
    atLeast: 2,
    strength: [0.5, 0.85],
    title: (who) => `one shard of ${who} takes most of the load`,
  },
  {
    pattern: 'stale-read',
    signals: ['stale-read'],
    hasReasons: true,
    atLeast: 2,
    strength: [0.5, 0.85],
    title: (who) => `reads on ${who} are stale`,
  },
  {
    pattern: 'message-reordering',
    signals: ['message-reordered'],
    atLeast: 3,
    strength: [0.5, 0.88],
    title: (who) => `messages reach ${who} out of order`,
  },
  {
    pattern: 'message-delay',
    signals: ['message-delayed'],
    atLeast: 3,
    strength: [0.45, 0.85],
    title: (who) => `messages reach ${who} late`,
  },
  {
    pattern: 'message-loss',
    signals: ['message-dropped'],
    atLeast: 5,
    strength: [0.4, 0.75],
    title: (who) => `messages on ${who} are dropped or unacknowledged`,
  },
  {
    pattern: 'message-loss',
    signals: ['messages-gone'],
    atLeast: 1,
    always: true,
    standsAlone: true,
    strength: [0.65, 0.9],
    title: (who) => `${who} reports that acknowledged messages are missing`,
    move: () =>
      "note the offsets in its log, and find why they are gone: retention shorter than a consumer's downtime, or an out-of-sync leader",
  },
  {
    pattern: 'poison-message',
    signals: ['too-large'],
    atLeast: 3,
    strength: [0.72, 0.92],
    title: (who) => `messages on ${who} exceed a size limit`,
    move: () =>
      'compare the size in the quoted lines with the limit; shrink the messages, or raise the limit on the producer, every server and the consumers',
    unless: ({ attrs }) => (attrs.n ?? 0) >= NO_LENGTH,
  },
  {
    pattern: 'livelock',
    signals: ['handled-too-slowly'],
    atLeast: 2,
    standsAlone: true,
    strength: [0.8, 0.92],
    title: (who) => `messages on ${who} exceed the processing timeout and are redelivered`,
    move: () =>
      "reduce the consumer's batch size or give it more time (max.poll.interval.ms, consumer_timeout), and find why it is slow",
    calmMs: LONGEST_BACK_OFF_MS,
  },
  {
    pattern: 'process-pause',
    signals: ['blocked-by-command'],
    atLeast: 1,
    toldOnce: true,
    strength: [0.85, 0.92],
    title: (who) => `a long-running script blocked ${who}`,
    move: (who) =>
      `find the script that ${who} ran and who sent it; kill it if it has not written yet, and split its work into batches`,
  },
  {
    pattern: 'causal-order-violation',
    signals: ['causal-violation'],
    atLeast: 2,
    strength: [0.55, 0.88],
    title: (who) => `${who} sees effects before their causes`,
  },
  {
    pattern: 'split-brain',
    signals: ['rival-leaders'],
    atLeast: 1,
    standsAlone: true,
    strength: [0.7, 0.9],
    title: (who) => `${who} reports two active instances where only one is allowed`,
    unless: (seen, model) => isNotice(seen) || isAfterReturn(seen, model),
  },
  {
    pattern: 'clock-skew',
    signals: ['clock-set-back'],
    atLeast: 1,
    toldOnce: true,
    strength: [0.55, 0.8],
    title: (who) => `the clock on ${who} was set back`,
    unless: (seen) => (toldMs(seen) ?? SET_BACK_MS) < SET_BACK_MS,
  },
  {
    pattern: 'tls-auth-failure',
    signals: ['right-lacking'],
    hasReasons: true,
    atLeast: 8,
    strength: [0.45, 0.65],
    title: (who) => `requests on ${who} are refused`,
  },
  {
    pattern: 'vote-manipulation',
    signals: ['double-vote'],
    atLeast: 1,
    strength: [0.7, 0.9],
    title: (who) => `${who} voted twice in one term`,
  },
  {
    pattern: 'membership-flapping',
    signals: ['session-replaced'],
    atLeast: 5,
    strength: [0.5, 0.85],
    title: (who) => `connections with the client ID ${who} evict each other`,
    move: (who) =>
      `find the two clients that connect as ${who} (see the addresses in these lines), and give each its own ID`,
  },
  {
    pattern: 'crash-loop',
    signals: ['crash-loop-noted'],
    atLeast: 3,
    strength: [0.5, 0.85],
    title: (who, episode) => `${diesUnder(who, episode)} crashes on every start`,
    calmMs: LONGEST_BACK_OFF_MS,
    unless: isReported,
  },
  {
    pattern: 'version-skew',
    signals: ['version-mismatch'],
    hasReasons: true,
    atLeast: 3,
    strength: [0.45, 0.8],
    title: (who) => `${who} reports an incompatible version`,
  },
  {
    pattern: 'version-skew',
    signals: ['schema-mismatch'],
    atLeast: 8,
    strength: [0.45, 0.65],
    title: (who) => `queries on ${who} do not match the schema`,
    unless: isToldBySender,
  },
  {
    pattern: 'latency-spike',
    signals: ['slow-operation'],
    atLeast: 8,
    strength: [0.3, 0.6],
    title: (who) => `operations on ${who} were slow`,
    unless: (seen) => (seen.attrs.ms ?? SLOW_MS) < SLOW_MS,
  },
  {
    pattern: 'latency-spike',
    signals: ['lock-wait'],
    atLeast: 1,
    strength: [0.6, 0.7],
    title: (who) => `work on ${who} was blocked by a lock`,
    hasReasons: true,
    unless: (seen) => (seen.attrs.ms ?? 0) < LONG_WAIT_MS,
  },
  {
    pattern: 'message-loss',
    signals: ['backlog-dropped'],
    atLeast: 1,
    strength: [0.6, 0.7],
    title: (who) => `${who} drops messages that a consumer did not read in time`,
    toldOnce: true,
  },
];

/** Four letters of another protocol, read as a length, make more than this: a scanner sends such. */
const NO_LENGTH = 2 ** 28;
const SLOW_MS = 250;
/** Clocks are trimmed by less all the time. */
const SET_BACK_MS = 100;
/** Locks are waited for all the time; not for so long. */
const LONG_WAIT_MS = 5_000;

const PROBED_MS = 15_000;

/** One that is back from a crash is found with the traces of what it ran before. */
function isAfterReturn({ timeMs }: Observation, { crashes }: ClusterModel): boolean {
  return crashes.some(({ toMs }) => toMs !== undefined && timeMs >= toMs && timeMs <= toMs + PROBED_MS);
}

/** Who dies, by the word of its supervisor: `shop at kubelet`. */
function diesUnder(who: string, episode: readonly Observation[]): string {
  if (episode.some((seen) => seen.observer.name !== who)) return who;
  const names = distinct(episode.flatMap((seen) => seen.attrs.peer ?? []));
  const [first] = names;
  if (first === undefined) return `a process on ${who}`;
  return `${names.length === 1 ? first : `each of ${names.length} processes (${names.slice(0, 3).join(', ')})`} on ${who}`;
}

/** Hypotheses for faults that the lines name outright. */
export function namedFaults(model: ClusterModel): Hypothesis[] {
  return FAULTS.flatMap((fault) => statedFaults(model, fault)).map((found) =>
    found.pattern === 'crash-loop' ? withCallBeforeEnds(model, found) : found,
  );
}

const ANSWERED_MS = 2_000;

/** Whether a database tells of a query that does not fit while its client does: the one that sent it is to be looked at. */
function isToldBySender({ observer, signal, timeMs }: Observation, { input }: ClusterModel): boolean {
  const near = { fromMs: timeMs - ANSWERED_MS, toMs: timeMs + ANSWERED_MS };
  return (
    observer.kind === 'database' &&
    observationsOf(input, [signal], near).some((seen) => seen.observer.kind === undefined)
  );
}
