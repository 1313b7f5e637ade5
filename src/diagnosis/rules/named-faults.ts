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
    title: (who) => `concurrent updates conflict at ${who}`,
  },
  {
    pattern: 'data-corruption',
    signals: ['data-corruption'],
    atLeast: 1,
    strength: [0.68, 0.9],
    title: (who) => `stored data of ${who} is damaged`,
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
    title: (who) => `reads at ${who} are stale`,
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
    title: (who) => `messages at ${who} are dropped or not confirmed`,
  },
  {
    pattern: 'message-loss',
    signals: ['messages-gone'],
    atLeast: 1,
    always: true,
    standsAlone: true,
    strength: [0.65, 0.9],
    title: (who) => `${who} finds acknowledged messages gone`,
    move: () =>
      'note the offsets that its lines name, and find why they are gone: a retention shorter than the absence of a reader, or a leader that was not in sync',
  },
  {
    pattern: 'poison-message',
    signals: ['too-large'],
    atLeast: 3,
    strength: [0.72, 0.92],
    title: (who) => `messages at ${who} are larger than a limit allows`,
    move: () =>
      'compare the size in the quoted lines with the limit; make the messages smaller, or raise it at the sender, on every server and at the readers alike',
    unless: ({ attrs }) => (attrs.n ?? 0) >= NO_LENGTH,
  },
  {
    pattern: 'livelock',
    signals: ['handled-too-slowly'],
    atLeast: 2,
    standsAlone: true,
    strength: [0.8, 0.92],
    title: (who) => `messages at ${who} take longer than is allowed, and are handed out again`,
    move: () =>
      'have the consumer take fewer messages at a time or give it more time (max.poll.interval.ms, consumer_timeout), and find what makes it slow',
    calmMs: LONGEST_BACK_OFF_MS,
  },
  {
    pattern: 'process-pause',
    signals: ['blocked-by-command'],
    atLeast: 1,
    toldOnce: true,
    strength: [0.85, 0.92],
    title: (who) => `one long script kept ${who} from all else`,
    move: (who) =>
      `find the script that ${who} ran, and who sent it; end it if it has not written yet, and do its work in parts`,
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
    title: (who) => `${who} finds two active where only one may be`,
    unless: (seen, model) => isNotice(seen) || isAfterReturn(seen, model),
  },
  {
    pattern: 'clock-skew',
    signals: ['clock-set-back'],
    atLeast: 1,
    toldOnce: true,
    strength: [0.55, 0.8],
    title: (who) => `the clock of ${who} was set back`,
    unless: (seen) => (toldMs(seen) ?? SET_BACK_MS) < SET_BACK_MS,
  },
  {
    pattern: 'tls-auth-failure',
    signals: ['right-lacking'],
    hasReasons: true,
    atLeast: 8,
    strength: [0.45, 0.65],
    title: (who) => `requests at ${who} are refused`,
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
    title: (who) => `connections under the name ${who} push each other out`,
    move: (who) =>
      `find the two that connect under the name ${who} (the addresses in these lines), and give each an id of its own`,
  },
  {
    pattern: 'crash-loop',
    signals: ['crash-loop-noted'],
    atLeast: 3,
    strength: [0.5, 0.85],
    title: (who, episode) => `${diesUnder(who, episode)} crashes at every start`,
    calmMs: LONGEST_BACK_OFF_MS,
    unless: isReported,
  },
  {
    pattern: 'version-skew',
    signals: ['version-mismatch'],
    hasReasons: true,
    atLeast: 3,
    strength: [0.45, 0.8],
    title: (who) => `${who} does not understand another version`,
  },
  {
    pattern: 'version-skew',
    signals: ['schema-mismatch'],
    atLeast: 8,
    strength: [0.45, 0.65],
    title: (who) => `queries at ${who} do not fit the schema`,
    unless: isToldBySender,
  },
  {
    pattern: 'latency-spike',
    signals: ['slow-operation'],
    atLeast: 8,
    strength: [0.3, 0.6],
    title: (who) => `operations at ${who} were slow`,
    unless: (seen) => (seen.attrs.ms ?? SLOW_MS) < SLOW_MS,
  },
  {
    pattern: 'latency-spike',
    signals: ['lock-wait'],
    atLeast: 1,
    strength: [0.6, 0.7],
    title: (who) => `work at ${who} stood still before a lock`,
    hasReasons: true,
    unless: (seen) => (seen.attrs.ms ?? 0) < LONG_WAIT_MS,
  },
  {
    pattern: 'message-loss',
    signals: ['backlog-dropped'],
    atLeast: 1,
    strength: [0.6, 0.7],
    title: (who) => `${who} throws away messages that a reader did not take in time`,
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
  if (first === undefined) return `a process at ${who}`;
  return `${names.length === 1 ? first : `each of ${names.length} processes (${names.slice(0, 3).join(', ')})`} at ${who}`;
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
