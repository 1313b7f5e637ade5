import type { Node } from '../../nodes/node-directory.ts';
import { CRASH_REPORT, FIRST_LINES, FIRST_LINES_AGAIN, NEW_PROCESS } from '../../scan/unworded-excerpt.ts';
import { STARTS } from '../../signals/starts.ts';
import { groupBy } from '../../statistics/group-by.ts';
import {
  type Case,
  factsOf,
  isAfter,
  type Observation,
  observationsAbout,
  observationsBy,
  observationsOf,
} from '../case.ts';
import { beginsInRounds } from './begins-in-rounds.ts';
import { firstKindsIn, SURE_FIRST } from './first-lines-again.ts';
import { beginsAmid, beginsLikeFellows } from './opening-start.ts';
import { isOnlyOfStart, startWordsOf } from './start-words.ts';

/** The lines of one start follow each other within so long; a slow one is ready after the second. */
const NEAR_MS = 3_000;
const STARTING_MS = 20_000;
/** An end belongs to a start within so long of the silence before it. */
const ENDED_MS = 30_000;
/** A process that begins its work anew after so long had been away. */
const AWAY_MS = 15_000;
const SURPRISING = 1;
const ENDS = ['process-stopping', 'panic', 'startup-failed', 'process-killed', CRASH_REPORT];

/**
 * What a node states, without the returns of its first lines that are no start. Most logs begin amid a life, with whatever
 * was said then: a checkpoint, a job, a client. That comes again by itself.
 */
export function withoutMereReturns(input: Case, node: Node): readonly Observation[] {
  const own = withoutNeighbours(observationsBy(input, node));
  const returns = observationsOf(input, [FIRST_LINES_AGAIN], { observer: node });
  if (returns.length === 0) return own;
  const starts = observationsOf(input, STARTS, { observer: node });
  // They may be those of a start in vain, which never came as far as the words that its software has for one.
  const areOfStart = starts.some((seen) => isBeside(returns, seen));
  const mere = new Set(!areOfStart && beginsAmid(input, node) ? returns : everydayOf(input, node, returns));
  return own.filter((seen) => !mere.has(seen));
}

/** In a container each start gets the same small ids. */
const REUSED_PIDS = 10;

/** Without new processes after which the one before writes on: they share its log, and had been quiet so far. */
function withoutNeighbours(own: readonly Observation[]): readonly Observation[] {
  const isOutlived = ({ previousPid = 0, file, timeMs }: Observation): boolean =>
    previousPid > REUSED_PIDS &&
    own.some((seen) => seen.file === file && seen.timeMs > timeMs + NEAR_MS && seen.pid === previousPid);
  const neighbours = observationsOf({ observations: own }, [NEW_PROCESS]).filter(
    (seen) => isOutlived(seen) || answersToEnd(own, seen),
  );
  return neighbours.length === 0 ? own : own.filter((seen) => !neighbours.includes(seen));
}

/** No program is started so soon after the last words of the one before. */
const AT_ONCE_MS = 50;

/** Whether a process first writes in the very moment in which another ends, and has no word of a start: it is its parent or its child. */
function answersToEnd(own: readonly Observation[], { timeMs, previous, pid }: Observation): boolean {
  // Times to the second do not tell a moment.
  if (timeMs % 1_000 === 0 || Math.abs(timeMs - (previous?.timeMs ?? 0)) > AT_ONCE_MS) return false;
  const soon = { fromMs: timeMs, toMs: timeMs + NEAR_MS };
  return !observationsOf(
    { observations: own },
    ['process-started', FIRST_LINES_AGAIN, 'startup-failed'],
    soon,
  ).some((seen) => seen.pid === pid);
}

/** Of logs that do not open like a start, the kinds that mostly come again where nothing else speaks for one. */
function everydayOf(input: Case, node: Node, returns: readonly Observation[]): Observation[] {
  const words = startWordsOf(input, node);
  const isLikeFellows = beginsLikeFellows(input, node);
  const telling = words.filter((word) => isLikeFellows || isOnlyOfStart(word));
  const opened = new Set(
    observationsOf(input, [FIRST_LINES], { observer: node })
      .filter((first) => opensStart(input, first, telling))
      .map(({ stream }) => stream),
  );
  const doubtful = returns.filter(({ stream }) => !opened.has(stream));
  const borneOut = doubtful.filter(
    (seen) =>
      followsEnd(input, seen) ||
      followsBreak(input, seen, words, doubtful) ||
      beginsInRounds(observationsBy(input, node), seen),
  );
  return [...groupBy(doubtful, ({ templateId }) => templateId).values()].flatMap((ofKind) => {
    const alone = ofKind.filter((seen) => !isBeside(borneOut, seen));
    return alone.length * 2 >= ofKind.length ? ofKind : alone;
  });
}

function isBeside(others: readonly Observation[], { timeMs }: Observation): boolean {
  return others.some((seen) => Math.abs(seen.timeMs - timeMs) <= NEAR_MS);
}

/** Whether words of a start follow a first line, and no goodbye stands between. */
function opensStart(input: Case, { observer, timeMs }: Observation, words: readonly Observation[]): boolean {
  const [goodbye] = observationsOf(input, ['process-stopping'], { observer, fromMs: timeMs });
  return words.some(
    (word) =>
      word.timeMs > timeMs - NEAR_MS &&
      word.timeMs <= timeMs + (STARTS.includes(word.signal) ? STARTING_MS : NEAR_MS) &&
      word.timeMs <= (goodbye?.timeMs ?? word.timeMs),
  );
}

/** Whether a process may have ended before a record: by its own words, or because nobody served its port. */
function followsEnd(input: Case, seen: Observation): boolean {
  const { observer, timeMs, previous } = seen;
  const lastMs = previous?.timeMs;
  // A runtime's report of a crash has no time.
  if (lastMs === undefined || seen.untimed || seen.before === 'farewell' || seen.level === 'fatal')
    return true;
  const before = { observer, fromMs: lastMs - ENDED_MS, toMs: timeMs };
  const last = observationsOf(input, [...ENDS, ...STARTS], before).findLast((other) => isAfter(seen, other));
  return (
    ENDS.includes(last?.signal ?? '') ||
    observationsAbout(input, observer).some(
      (other) => other.signal === 'connection-refused' && other.timeMs >= lastMs && other.timeMs <= timeMs,
    )
  );
}

/**
 * Whether a record breaks a silence that is against the habit of its log; or begins all the first lines, or words of a start,
 * after a long one or in another process.
 */
function followsBreak(
  input: Case,
  { observer, timeMs, previous, pid, previousPid = pid }: Observation,
  words: readonly Observation[],
  returns: readonly Observation[],
): boolean {
  const isSilence = ({ node, endMs, surprise }: { node: Node; endMs: number; surprise: number }): boolean =>
    node === observer && endMs === timeMs && surprise >= SURPRISING;
  const hasWritten = observationsBy(input, observer).some(
    (seen) => seen.pid === pid && seen.timeMs < timeMs - NEAR_MS,
  );
  if (hasWritten && (pid ?? 0) > REUSED_PIDS) return false;
  if (factsOf(input, 'silence').some(isSilence)) return true;
  const follows = (next: Observation): boolean => next.timeMs >= timeMs && next.timeMs <= timeMs + NEAR_MS;
  const isNewPid = pid !== previousPid && !hasWritten;
  const isAnew = timeMs - (previous?.timeMs ?? timeMs) >= AWAY_MS || isNewPid;
  return isAnew && (words.some(follows) || firstKindsIn(returns.filter(follows)) >= SURE_FIRST);
}
