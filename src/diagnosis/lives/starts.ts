import { CRASH_REPORT, FIRST_LINES, FIRST_LINES_AGAIN, NEW_PROCESS } from '../../scan/unworded-excerpt.ts';
import { isKnown } from '../../scan/words-before.ts';
import { STARTS } from '../../signals/starts.ts';
import { type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { beginsInRounds } from './begins-in-rounds.ts';
import { CHATTER_MS, leadsUpTo, otherStopped } from './chatter.ts';
import { earlierTries } from './earlier-tries.ts';
import { STOP_BEFORE_END_MS } from './ending-of.ts';
import {
  beginsAnew,
  firstKindsIn,
  GAP_MS,
  isAfterDeath,
  isOpening,
  isSinceLost,
  LONG_QUIET_MS,
  SURE_FIRST,
} from './first-lines-again.ts';
import { HAS_RUN } from './has-run.ts';
import { isFurtherProgram } from './is-further-program.ts';
import { isOfSideLog } from './is-of-side-log.ts';
import { isStillStarting } from './is-still-starting.ts';
import { lacksBanner } from './lacks-banner.ts';
import { routineKinds } from './routine-kinds.ts';
import { firstBannerTest } from './setting-up.ts';
import { stoppingKinds } from './stopping-kinds.ts';
import { streamsAmid } from './streams-amid.ts';

const SAME_START_MS = 3_000;
/** A pause within start-up lines that makes the next line a new start. */
const QUIET_MS = 900;
/** The log's own beginning. */
const OPENING_MS = 5_000;
/** A kind of line that comes more often is no sign of a start. */
const MAX_RESTARTS = 30;
const TOGETHER_MS = 8_000;

/** Several processes of one node start together: another banner soon after the first is the same start. */
function oneANode(own: readonly Observation[], starts: readonly Observation[]): Observation[] {
  const kept: Observation[] = [];
  for (const start of starts) {
    const last = kept.at(-1);
    const span = { fromMs: last?.timeMs ?? 0, toMs: start.timeMs };
    const other =
      last !== undefined &&
      last.templateId !== start.templateId &&
      (start.timeMs - last.timeMs < TOGETHER_MS || isStillStarting(own, last, start));
    const ended =
      observationsOf({ observations: own }, ['panic', 'startup-failed', 'process-stopping'], span).length > 0;
    // A server says that it is ready once for each of its addresses.
    const isEcho = start.signal === 'process-ready' && start.timeMs === last?.timeMs;
    if (!(other || isEcho || isFurtherProgram(own, start)) || ended) kept.push(start);
  }
  return kept;
}

/** What a member says at its start and whenever a leader is chosen: a log that begins with it begins anywhere. */
const ELECTIONS = [
  'role-replica',
  'role-primary',
  'leader-elected',
  'leader-lost',
  'leader-stepped-down',
  'election-started',
  'vote-granted',
  'higher-term-seen',
];

/** Nor does a member that does not reach others say so only at its start; and a part's goodbye may look like its hello. */
const TROUBLES = [...UNREACHABLE, 'request-failed', 'member-left', 'process-stopping'];

/**
 * The first line of each start that a log shows. `own`: what the node states; `firstMs`: when its log begins;
 * `complaints`: what others say ill of it; `wasAway`: whether it was away before such lines; `opensWithStart`: whether
 * what the log begins with is known to be a start.
 */
export function startsOf(
  own: readonly Observation[],
  firstMs: number,
  complaints: readonly Observation[],
  wasAway: (cluster: readonly Observation[]) => boolean,
  opensWithStart = false,
): Observation[] {
  if (new Set(own.map(({ stream }) => stream.split('\0', 1)[0])).size >= PROGRAMS) return [];
  const starts = oneANode(own, clustersOf(own, firstMs, complaints, wasAway, opensWithStart));
  return [...starts, ...earlierTries(own, starts, complaints)].sort((a, b) => a.timeMs - b.timeMs);
}

/** A machine on which so many programs write a log each is not started when one of them is. */
const PROGRAMS = 8;

/** First line of each start: banner lines close together, the lines before them that the log also began with included. */
function clustersOf(
  own: readonly Observation[],
  firstMs: number,
  complaints: readonly Observation[],
  wasAway: (cluster: readonly Observation[]) => boolean,
  opensWithStart: boolean,
): Observation[] {
  const elections = placesOf(observationsOf({ observations: own }, ELECTIONS));
  const troubles = placesOf(observationsOf({ observations: own }, TROUBLES));
  const lines = observationsOf({ observations: own }, [
    'process-started',
    'process-ready',
    FIRST_LINES_AGAIN,
    NEW_PROCESS,
  ]);
  const isFirstBanner = firstBannerTest(lines, firstMs);
  const again = new Map<number, number>();
  for (const seen of lines)
    if (seen.signal === FIRST_LINES_AGAIN)
      again.set(seen.templateId, (again.get(seen.templateId) ?? 0) + seen.weight);
  const amid = streamsAmid(own);
  // Nothing of a start comes before the line with which the first one began.
  const opening = observationsOf({ observations: own }, STARTS, {
    toMs: firstMs + OPENING_MS,
  });
  const [veryFirst] = opening.length > 0 ? observationsOf({ observations: own }, [FIRST_LINES]) : [];
  const others = new Set([...routineKinds(lines, opening), ...stoppingKinds(own)]);
  const rare = lines.filter(
    (seen) =>
      seen.signal !== FIRST_LINES_AGAIN ||
      ((again.get(seen.templateId) ?? 0) <= MAX_RESTARTS &&
        !others.has(seen.templateId) &&
        !amid.has(seen.stream) &&
        !elections.has(placeOf(seen)) &&
        !troubles.has(placeOf(seen))),
  );
  // Times to the second leave gaps of a second between lines that follow each other at once.
  const coarseMs = own.every((seen) => seen.timeMs % 1_000 === 0) ? 1_200 : 0;
  const starts: Observation[] = [];
  /** First lines of the log come again that are no start by themselves: the chatter before a banner. */
  const chatter: Observation[] = [];
  let cluster: Observation[] = [];
  const close = (): void => {
    const [first] = cluster;
    const begins =
      isStart(own, cluster, isFirstBanner, coarseMs, starts.at(-1)?.timeMs) ||
      isAfterDeath(own, cluster, complaints) ||
      isSinceLost(own, cluster, complaints) ||
      wasAway(cluster) ||
      (opensWithStart && firstKindsIn(cluster) >= SURE_FIRST);
    if (first && begins && !lacksBanner(own, cluster, opening) && !isOfSideLog(own, cluster)) {
      const talk = isKnown(first.before) || first.templateId === veryFirst?.templateId ? [] : chatter;
      starts.push(talk.find((seen) => leadsUpTo(own, seen, first, complaints)) ?? first);
      chatter.length = 0;
    } else if (first?.signal === FIRST_LINES_AGAIN) chatter.push(first);
    cluster = [];
  };
  // A slow start leaves long between the lines that the log began with.
  const goesOn = (last: Observation, seen: Observation): boolean =>
    [last, seen].every(
      ({ signal, templateId }) => signal === FIRST_LINES_AGAIN && again.get(templateId) === 1,
    ) &&
    seen.file === last.file &&
    seen.position - last.position <= SURE_FIRST &&
    seen.timeMs - last.timeMs < CHATTER_MS;
  for (const seen of rare) {
    const last = cluster.at(-1);
    if (last && last.line === seen.line && last.file === seen.file) {
      cluster.push(seen);
      continue;
    }
    const quietMs = seen.timeMs - (seen.previous?.timeMs ?? seen.timeMs);
    if (
      last &&
      !goesOn(last, seen) &&
      (seen.timeMs - last.timeMs > SAME_START_MS ||
        quietMs > QUIET_MS + coarseMs ||
        stoppedBetween(own, last, seen) ||
        otherStopped(own, last, seen))
    )
      close();
    cluster.push(seen);
  }
  close();
  return starts;
}

/**
 * Whether a goodbye stands between the word that a process is ready and a banner, or behind one of a log's first
 * lines: however soon the second comes, the two are of different lives.
 */
function stoppedBetween(own: readonly Observation[], last: Observation, next: Observation): boolean {
  const isBanner = next.signal === 'process-started';
  const mayPart =
    last.signal === FIRST_LINES_AGAIN
      ? isBanner || next.signal === FIRST_LINES_AGAIN
      : isBanner && last.signal === 'process-ready';
  if (!mayPart) return false;
  const between = { fromMs: last.timeMs, toMs: next.timeMs };
  return observationsOf({ observations: own }, ['process-stopping'], between).some(
    ({ file, position }) => file === next.file && position > last.position && position < next.position,
  );
}

/** Whether lines that look like a start are one: the log begins with such lines too, or something ended before them. */
function isStart(
  own: readonly Observation[],
  cluster: readonly Observation[],
  isFirstBanner: (banner: Observation) => boolean,
  coarseMs: number,
  lastStartMs = 0,
): boolean {
  const [first] = cluster;
  if (!first) return false;
  if (cluster.some((seen) => seen.signal === NEW_PROCESS && !isNeighbour(own, seen))) return true;
  const again = cluster.some((seen) => seen.signal === FIRST_LINES_AGAIN);
  if (again && isAfterReport(own, first)) return true;
  const quietMs = first.timeMs - (first.previous?.timeMs ?? first.timeMs);
  const gap = quietMs >= GAP_MS || quietMs < 0;
  const banner = cluster.find((seen) => seen.signal === 'process-started');
  // An end is followed by one start: what comes again after that is everyday talk.
  const before = { fromMs: Math.max(lastStartMs, endsSince(first)), toMs: first.timeMs };
  const ended =
    observationsOf({ observations: own }, ['process-stopping', 'panic', 'startup-failed'], before).length > 0;
  // One process does not start twice, unless the id is the envelope's (a forwarder, a container) and the log says so.
  const sameProcess = cluster.every(
    (seen) => seen.pid !== undefined && seen.pid > 10 && seen.pid === first.previousPid,
  );
  if (sameProcess && !ended && (!again || getsNewIds(own, first))) return false;
  if (banner && (isFirstBanner(banner) || again || gap)) return true;
  if (again && beginsAnew(own, cluster, quietMs)) return true;
  if (firstKindsIn(cluster) >= SURE_FIRST && beginsInRounds(own, first)) return true;
  if (gap && cluster.some((seen) => isOpening(own, seen))) return true;
  const ready = cluster.some((seen) => seen.signal === 'process-ready');
  if (
    ready &&
    ended &&
    observationsOf({ observations: own }, ['unclean-shutdown-recovery'], before).length > 0
  )
    return true;
  return (
    again &&
    ((ready && (quietMs >= GAP_MS + coarseMs || quietMs < 0)) ||
      (ended && endedHere(own, first)) ||
      (ready && banner !== undefined))
  );
}

/** Whether a start in the same log is seen to come with another process id: then that is no envelope's. */
function getsNewIds(own: readonly Observation[], { file }: Observation): boolean {
  return observationsOf({ observations: own }, ['process-started']).some(
    (banner) => banner.file === file && banner.pid !== (banner.previousPid ?? banner.pid),
  );
}

/** Whether a process that is new to a log has only been quiet there so far: several programs of a machine share the log. */
function isNeighbour(own: readonly Observation[], first: Observation): boolean {
  const then = { fromMs: first.timeMs, toMs: first.timeMs };
  return placesOf(observationsOf({ observations: own }, [...HAS_RUN, 'replication-resumed'], then)).has(
    placeOf(first),
  );
}

/**
 * Whether the record before is the last word of a process: what its runtime reports of an error that nobody handled. Behind
 * a record of the program's own it may have been logged and survived: only a silence after it shows an end.
 */
function isAfterReport(own: readonly Observation[], { previous, timeMs }: Observation): boolean {
  return observationsOf({ observations: own }, [CRASH_REPORT]).some(
    (report) =>
      report.file === previous?.file &&
      report.line === previous.line &&
      (report.untimed ? report.level === 'fatal' : timeMs - report.timeMs >= LONG_QUIET_MS),
  );
}

/** Since when an end belongs to a start. However long a process took to come back, its last words stand before its first. */
function endsSince({ timeMs, previous }: Observation): number {
  return Math.min(timeMs, previous?.timeMs ?? timeMs) - STOP_BEFORE_END_MS;
}

/** Whether what ended before is of the same log, or that log begins here: one process of a node ends, another goes on. */
function endedHere(own: readonly Observation[], first: Observation): boolean {
  const { file, line, timeMs, stream } = first;
  const before = { fromMs: endsSince(first), toMs: timeMs };
  const ends = observationsOf({ observations: own }, ['process-stopping', 'panic', 'startup-failed'], before);
  return (
    line <= 1 ||
    ends.some((end) => end.file === file || end.stream === stream) ||
    !own.some((seen) => seen.file === file && seen.timeMs < timeMs)
  );
}
