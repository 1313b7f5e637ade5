import type { KnownNormal } from '../../../logs/templates/fingerprint.ts';
import type { Pair } from '../../causes/detectors/detector.ts';
import type { LineRole, Note, PairKind } from '../../causes/detectors/note.ts';
import type { Change, NodeEvent } from '../../changes/change.ts';
import { describeDeviation } from './ids.ts';

const ROLES: Readonly<Record<LineRole, string>> = {
  'last-line': 'last line',
  'before-down': 'last line before it went down',
  'exit-error': 'error before exit',
  restart: 'it starts again',
  'before-gap': 'last line before the gap',
  'after-gap': 'first line after the gap',
  'before-silence': 'last line before the silence',
  'after-silence': 'first line after the silence',
  recovery: 'recovery',
  change: 'the change',
  'previous-leader': 'previous leader',
  'before-jump': 'last line before the clock jump',
  'jumped-back': 'the clock jumped back',
  'jumped-forward': 'the clock jumped forward',
  'task-taken': 'takes the task',
  'task-done': 'completes the task',
  'task-failed': 'fails the task',
  'claim-expired': 'the claim expires',
  'task-last-seen': 'last mention of the task',
  'last-task': 'its last task',
  'peer-works': 'a peer still works',
  'first-attempt': 'first attempt',
  'never-processed': 'sent, never processed',
};

/** The notes on both lines of each kind of pair. The later note is followed by the place of the earlier line. */
const PAIRS: Readonly<Record<PairKind, readonly [earlier: string, later: string]>> = {
  'no-progress': ['start of the stall', 'no progress since'],
  'double-claim': ['first claim', 'claims the same task as'],
  'repeated-effect': ['done once', 'done again after'],
  divergence: ['one replica', 'same version, other data than'],
  regression: ['before', 'lower than'],
  growth: ['before the growth', 'higher than'],
  'lost-update': ['one update', 'starts from the same value as'],
  slowdown: ['typical', 'slower than'],
  'stale-version': ['newer version', 'older version than'],
  duplicate: ['first occurrence', 'duplicate of'],
  reordering: ['arrived first', 'belongs before'],
  'late-arrival': ['sent', 'arrival of'],
  'late-processing': ['sent', 'processed late, sent in'],
};

const EVENTS: Readonly<Record<NodeEvent, string>> = {
  silent: 'last line; the node logged nothing more',
  paused: 'the node logged nothing in this time',
  exited: 'the node exited',
  restarted: 'last line before a restart',
  shutdown: 'the node shut down',
};

const VERSUS_BASELINE: Readonly<Record<NonNullable<Change['versusBaseline']>, string>> = {
  new: 'not in the baseline',
  gone: 'only in the baseline; file and line refer to it',
  same: 'also in the baseline',
  median: 'medians; before is the baseline',
};

/** What a change was compared with, or what happened to its node. */
export function describeChangeNote({
  isOutlier,
  untested,
  event,
  versusBaseline,
  isInTraces,
  ids,
  estimated,
}: Change): string | undefined {
  if (ids) return describeDeviation(ids);
  if (estimated)
    return estimated === 'count' ? 'the count and shares are estimates' : 'the shares are estimates';
  if (isInTraces) return 'logged in the same traces';
  if (event) return EVENTS[event];
  if (isOutlier) return 'at the start of its log, but not on its peers';
  return untested === 'startup' && !versusBaseline
    ? 'at the start of its log'
    : versusBaseline && VERSUS_BASELINE[versusBaseline];
}

/** The id of a memory, and whether it came from a repository. */
export function memoryName({ id, isShared }: KnownNormal): string {
  return `${isShared ? 'shared memory ' : ''}${id}`;
}

/** The words for the note on a single line. */
export function describeNote(note: Note): string {
  return typeof note === 'string' ? ROLES[note] : `never reached ${note.receiver}`;
}

/** The notes on the lines of a pair. The later one refers to the earlier line, which a short answer may leave out. */
export function describePair({ kind, lines: [earlier, later] }: Pair): [earlier: string, later: string] {
  const [first, second] = PAIRS[kind];
  const where = earlier.file === later.file ? '' : ` of ${earlier.stream}`;
  return [first, `${second} line ${earlier.line}${where}`];
}
